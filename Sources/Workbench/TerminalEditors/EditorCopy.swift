import Foundation
import Machine
import UserFiles
import Userland

/// A copy of a simulated machine's file, kept in a private folder on the learner's machine so that a real editor can
/// open it. Saved changes are passed to the session while the editor is still running.
final class EditorCopy {
    /// The path of the copy.
    let path: String
    /// The content that the editor last saved.
    private(set) var contents: [UInt8]
    private let request: EditRequest
    private let folder: PrivateFolder
    private let name: String
    /// The version of each file in the folder at the last check, by name.
    private var seen: [String: FileVersion] = [:]
    private var taken: [String: FileVersion] = [:]

    /// Nil if the copy cannot be made.
    init?(_ request: EditRequest) {
        var template = Array((NSTemporaryDirectory() + "/kubarium-XXXXXX").utf8CString)
        guard mkdtemp(&template) != nil else { return nil }
        folder = PrivateFolder(
            String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self))
        self.request = request
        name = Path.name(request.path)
        contents = request.contents ?? []
        path = folder.path + "/" + name
        guard (try? folder.write(contents, to: name)) != nil else {
            folder.removeWhole()
            return nil
        }
    }

    /// Passes each changed file to the session, but only once the file has stayed the same for two
    /// consecutive calls, because the editor may be in the middle of a write.
    func takeWrites() {
        let before = seen
        seen = [:]
        for file in savedFiles {
            guard let status = (try? folder.place(file))?.status else { continue }
            let version = status.version
            seen[file] = version
            guard version == before[file], version != taken[file], status.isSettled else {
                continue
            }
            taken[file] = version
            _ = take(file)
        }
    }

    /// Passes on the last writes, and removes the folder. Returns the files that could not be written to the simulated
    /// machine.
    func close() -> [(path: String, contents: [UInt8])] {
        defer { folder.removeWhole() }
        return savedFiles.filter { !take($0) }.compactMap { file in
            (try? folder.read(file)).map { (target(file), $0) }
        }
    }

    /// The names of the files in the folder, without the swap files and backups of vi and Emacs.
    private var savedFiles: [String] {
        folder.names.filter {
            $0 == name || !$0.hasSuffix("~") && !$0.contains(/^\..*\.sw[a-z]$|^\.?#/)
        }
    }

    private func target(_ file: String) -> String { Path.join(Path.parent(request.path), file) }

    /// Writes `file` to the simulated machine. Returns false if that is not possible.
    private func take(_ file: String) -> Bool {
        guard let saved = try? folder.read(file) else { return file == name }
        guard file != name else {
            guard saved != contents else { return true }
            guard request.canWrite(request.path) else { return false }
            contents = saved
            request.save(request.path, saved)
            return true
        }
        // Never overwrite another file on the machine, because the editor could not warn about it.
        guard request.canWrite(target(file)), request.read(target(file)) == nil else {
            return false
        }
        request.save(target(file), saved)
        return true
    }
}
