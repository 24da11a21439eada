import Encoding
import Foundation
import Labs
import Linux
import Platform
import Session
import Simulation
import UserFiles

/// One file in the folder or zip archive that a teacher is grading.
package struct HandInFile: Sendable, Hashable {
    private enum Content: Sendable, Hashable {
        /// The file's path as a C string.
        case onDisk([CChar])
        case unpacked([UInt8])
        case refused(HandInText.Refusal)
    }

    /// The path below the folder, or in the archive.
    package let path: String
    /// When the file was last changed, in seconds since 1970.
    private let modified: Int
    private let content: Content

    /// The greatest depth of subfolders that is searched for files.
    private static let mostDepth = 5
    /// The maximum number of bytes that one run of `grade` unpacks from all zip archives together.
    private static let mostUnpackedBytes = 512 << 20

    /// The hidden file in which a class server stores its class word, from which the server derives
    /// the learners' seeds.
    package static let seedWord = ".seed-word"
    /// The hidden file in which a class server lists the proofs that the teacher has accepted.
    package static let acceptedProofs = ".accepted-proofs"
    static let classFiles = [seedWord, acceptedProofs]

    /// The day of the last change in the teacher's time zone, such as `2026-03-15`.
    var day: String {
        var time = tm()
        localtime_r([modified], &time)
        let month = padded(Int(time.tm_mon) + 1, 2)
        return "\(time.tm_year + 1900)-\(month)-\(padded(Int(time.tm_mday), 2))"
    }

    /// Returns the hand-ins in the file: each of its proofs, or else its whole text.
    package func texts() throws(HandInText.Refusal) -> [String] {
        try HandInText.texts(in: bytes(), named: path)
    }

    /// Whether the learner has added text below the proof in the file.
    var hasAddedLines: Bool { HandInText.hasAddedLines((try? bytes()) ?? []) }

    private func bytes() throws(HandInText.Refusal) -> [UInt8] {
        switch content {
        case .onDisk(let path): try HandInText.bytes(at: path, limit: HandInText.mostBytes)
        case .unpacked(let bytes): bytes
        case .refused(let refusal): throw refusal
        }
    }

    /// Returns the files in the folder or zip archive at `path`, sorted by path. Zip archives among
    /// the files are unpacked.
    ///
    /// Hidden files are left out, except for `.seed-word` and `.accepted-proofs` at the top level.
    package static func all(at path: String) throws(HandInText.Refusal) -> [HandInFile] {
        var budget = mostUnpackedBytes
        let files =
            if let listed = list(Array(path.utf8), as: "", depth: 0) { listed } else {
                try archive(at: path, budget: &budget)
            }
        return files.flatMap { $0.expanded(budget: &budget) }
            .filter { classFiles.contains($0.path) || !isHidden($0.path) }
            .sorted { $0.path < $1.path }
    }

    private static func isHidden(_ path: String) -> Bool {
        path.split(separator: "/").contains { $0.hasPrefix(".") || $0 == "__MACOSX" }
    }

    // MARK: - Archives

    private static func archive(at path: String, budget: inout Int) throws(HandInText.Refusal)
        -> [HandInFile]
    {
        let bytes = try HandInText.bytes(
            at: Array((RealFile(path).realPath ?? path).utf8CString), limit: budget)
        guard ZipArchive.isZip(bytes) else { throw .unreadable }
        let name = URL(fileURLWithPath: path).deletingPathExtension().lastPathComponent
        return withoutTopFolder(try unpack(bytes, as: "", budget: &budget), archive: name)
    }

    /// If one folder contains all `files`, removes that folder from their paths. For example,
    /// `hw/ann/03.txt` becomes `ann/03.txt`.
    ///
    /// The folder is kept if it is needed to name the learner, as in `ann/03.txt`.
    private static func withoutTopFolder(_ files: [HandInFile], archive: String) -> [HandInFile] {
        guard let top = files.first?.path.splitOnce("/")?.0, Upload(top) == nil,
            files.allSatisfy({ $0.path.hasPrefix(top + "/") })
        else { return files }
        let inner = files.map {
            HandInFile(
                path: String($0.path.dropFirst(top.count + 1)), modified: $0.modified,
                content: $0.content)
        }
        return top == archive || !inner.contains(where: \.namesNoLearner) ? inner : files
    }

    /// Whether the path names only a lab and no learner, as `03.txt` does.
    private var namesNoLearner: Bool {
        let name = HandInPath(path)
        guard name.isFromStem else { return false }
        return name.stem.count <= 2 && Int(name.stem) != nil
            || (try? texts().first).flatMap(RecordingText.lab) == name.stem
    }

    /// If this file is a zip archive, returns the files inside it. Otherwise returns this file.
    private func expanded(budget: inout Int) -> [HandInFile] {
        guard path.lowercased().hasSuffix(".zip") else { return [self] }
        // Limit each archive, so that one learner's upload cannot use up the bytes allowed for all
        // uploads.
        let share = min(budget, 4 * HandInText.mostBytes)
        var rest = share
        defer { budget -= share - rest }
        do throws(HandInText.Refusal) {
            let files = try Self.unpack(bytes(), as: path.dropLast(4) + "/", budget: &rest)
            guard !files.isEmpty else { throw .empty }
            return files
        } catch { return [HandInFile(path: path, modified: modified, content: .refused(error))] }
    }

    private static func unpack(_ bytes: [UInt8], as folder: String, budget: inout Int)
        throws(HandInText.Refusal) -> [HandInFile]
    {
        let files: [ZipArchive.File]
        do {
            files = try ZipArchive.files(
                in: bytes, fileLimit: HandInText.mostBytes, budget: &budget,
                where: { !isHidden($0) || classFiles.contains(where: $0.hasSuffix) })
        } catch { throw .archive(error) }
        return files.map { file in
            let content: Content =
                switch file.content {
                case .success(let bytes): .unpacked(bytes)
                case .failure(let failure): .refused(.archive(failure))
                }
            return HandInFile(path: folder + file.path, modified: file.modified, content: content)
        }
    }

    // MARK: - Folders

    /// Returns the files below `folder`, or nil if it cannot be read. Links are not followed.
    ///
    /// Paths are bytes here, because `FileManager` cannot open a file whose name is not UTF-8.
    private static func list(_ folder: [UInt8], as prefix: String, depth: Int) -> [HandInFile]? {
        func cString(_ bytes: [UInt8]) -> [CChar] {
            bytes.map { CChar(truncatingIfNeeded: $0) } + [0]
        }
        guard let stream = opendir(cString(folder)) else { return nil }
        defer { closedir(stream) }
        var files: [HandInFile] = []
        while let entry = readdir(stream) {
            let name = withUnsafeBytes(of: &entry.pointee.d_name) { Array($0.prefix { $0 != 0 }) }
            let path = prefix + String(decoding: name, as: UTF8.self)
            guard classFiles.contains(path) || !isHidden(path) else { continue }
            let place = folder + [UInt8(ascii: "/")] + name
            var status = stat()
            lstat(cString(place), &status)
            let content: Content
            if status.st_mode & S_IFMT != S_IFDIR {
                content = .onDisk(cString(place))
            } else if depth == mostDepth {
                content = .refused(.tooDeep)
            } else if let inner = list(place, as: path + "/", depth: depth + 1) {
                files += inner
                continue
            } else {
                content = .refused(.unreadable)
            }
            files.append(HandInFile(path: path, modified: status.modified.tv_sec, content: content))
        }
        return files
    }
}

extension HandInFile {
    /// Makes a file that exists only in memory.
    package init(_ bytes: [UInt8], path: String) {
        let isLarge = bytes.count > HandInText.mostBytes
        self.init(
            path: path, modified: 0,
            content: isLarge ? .refused(.large(bytes: bytes.count)) : .unpacked(bytes))
    }
}
