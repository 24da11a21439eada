import Encoding
import Foundation
import Labs
import Session

/// A file that a command writes. It replaces an earlier one of its kind, and no other.
///
/// An empty file, a device and a pipe are written to as they are.
struct OutputFile {
    /// What the file holds.
    enum Kind { case proof, cast, progress }

    let path: String
    let kind: Kind
    let texts: Texts

    /// How much of a file is read to tell its kind. **Unit**: bytes.
    private static let headBytes = 4096

    /// **Throws** if writing would destroy a file of another kind.
    func checkPlace() throws(Failure) {
        guard !isStream, let status, status.st_mode & S_IFMT == S_IFREG, status.st_size > 0 else {
            return
        }
        let head = try? FileHandle(forReadingAtPath: path)?.read(upToCount: Self.headBytes)
        if let head, isOfKind(SavedText.text(Array(head))) { return }
        throw Failure(
            texts.language == .chinese
                ? "\(path) 已存在，且内容属于其他类型；请换一个文件名，或先删除它"
                : "\(path) exists and holds something else; name another file, or delete it first")
    }

    /// **Throws** if a file of another kind is there, or if the file cannot be written.
    func write(_ text: String) throws(Failure) {
        try checkPlace()
        do {
            if isStream {
                try write(text, to: path, flags: O_APPEND)
            } else {
                try replace(with: text)
            }
        } catch {
            throw Failure("\(path) cannot be written: \(error.localizedDescription)", code: 1)
        }
    }

    /// Nil if there is no such file.
    private var status: stat? {
        var status = stat()
        return stat(path, &status) == 0 ? status : nil
    }

    /// Whether the path names a device, a pipe or an open descriptor: those cannot be replaced.
    private var isStream: Bool {
        ["/dev/stdout", "/dev/stderr"].contains(path) || path.hasPrefix("/dev/fd/")
            || status.map { $0.st_mode & S_IFMT != S_IFREG } ?? false
    }

    private func isOfKind(_ head: String) -> Bool {
        let head = head.drop(while: \.isWhitespace)
        func isJSON(with keys: [String]) -> Bool {
            head.hasPrefix("{") && keys.allSatisfy { head.contains("\"\($0)\"") }
        }
        return switch kind {
        case .proof: head.hasPrefix(RecordingText.magic)
        case .cast: isJSON(with: ["version", "width", "height"])
        case .progress: isJSON(with: ["kubarium", "labs"])
        }
    }

    /// Writes a draft beside the file and renames it, so that a failure leaves the old file.
    private func replace(with text: String) throws {
        let draft = "\(path).\(getpid()).part"
        do {
            try write(text, to: draft, flags: O_CREAT | O_EXCL)
            guard rename(draft, path) == 0 else { throw Self.systemError }
        } catch {
            unlink(draft)
            throw error
        }
    }

    private func write(_ text: String, to path: String, flags: Int32) throws {
        // A proof has every line that was typed, passwords included.
        let mode = kind == .proof ? 0o600 : (status?.st_mode ?? 0o666) & 0o777
        let descriptor = open(path, O_WRONLY | O_CLOEXEC | flags, mode)
        guard descriptor >= 0 else { throw Self.systemError }
        defer { close(descriptor) }
        try FileHandle(fileDescriptor: descriptor).write(contentsOf: Data(text.utf8))
    }

    /// Why the last system call failed.
    private static var systemError: NSError {
        let number = errno
        return NSError(
            domain: NSPOSIXErrorDomain, code: Int(number),
            userInfo: [NSLocalizedDescriptionKey: String(cString: strerror(number)).lowercased()])
    }
}
