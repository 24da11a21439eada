import Encoding
import Foundation
import Linux
import Phrases
import UserFiles

/// Files that are named on the command line; `-` is standard input.
enum UserFile {
    /// The size limit in bytes for a file that can hold several proofs or a long session.
    static let mostStoredBytes = 128 << 20

    /// The text of a file, or of a pipe such as `<(...)`.
    ///
    /// - Throws: If the file cannot be read, has more than `limit` bytes, or is not UTF-8.
    static func text(
        _ path: String, limit: Int = RealFile.mostBytes,
        in language: Language = LanguageOptions.ofLocale
    ) throws(Failure) -> String {
        let bytes = try bytes(path, limit: limit, in: language)
        do { return try TextFile.text(bytes, named: name(of: path)) } catch {
            throw Failure(error.description)
        }
    }

    /// The content of a file or a pipe.
    ///
    /// - Throws: If the file cannot be read, or has more than `limit` bytes.
    static func bytes(
        _ path: String, limit: Int = RealFile.mostBytes,
        in language: Language = LanguageOptions.ofLocale
    ) throws(Failure) -> [UInt8] {
        do throws(FileProblem) {
            if path == "-" { return try LinuxComputer.read(descriptor: STDIN_FILENO, limit: limit) }
            return try RealFile(path).read(limit: limit)
        } catch {
            guard error == .tooBig else { throw Failure("\(path) cannot be read") }
            throw Failure(
                Phrase(
                    "\(name(of: path)) is larger than \(limit >> 20) MiB, the most that this command reads; check that it is the right file",
                    "\(name(of: path)) 超过了此命令可读取的上限 \(limit >> 20) MiB；请检查是否选对了文件")[language])
        }
    }

    private static func name(of path: String) -> String { path == "-" ? "standard input" : path }
}
