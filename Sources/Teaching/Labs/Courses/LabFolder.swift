import Encoding
import UserFiles

/// A folder from which labs are read. File names are relative to the folder, and may contain `..`.
///
/// - Invariant: If `isConfined` is true, neither a name nor a symbolic link can reach a file
///   outside the folder.
package struct LabFolder: Sendable {
    package let path: String
    private let isConfined: Bool
    /// Converts text files to UTF-8 if the folder is a copy that `course add` has stored; nil for
    /// any other folder.
    private let formats: (any StoredFormats)?

    /// The maximum size of one file, in bytes.
    package static let mostBytes = 16 << 20
    /// The maximum number of files in a folder and its subfolders.
    package static let mostFiles = 20_000

    /// Opens a course's folder. No file outside that folder can be read.
    package init(confinedTo path: String, formats: (any StoredFormats)? = nil) {
        self.path = RealFile(path).realPath ?? path
        self.formats = formats
        isConfined = true
    }

    /// Opens a folder whose links may lead anywhere, such as the folder of the built-in labs.
    init(trusted path: String) {
        self.path = path
        isConfined = false
        formats = nil
    }

    /// The path of the file `name`, for use in messages.
    package func path(of name: String) -> String { name.isEmpty ? path : path + "/" + name }

    package func has(_ name: String) -> Bool { RealFile(path(of: name)).exists }

    /// Resolves the links and `..` in `name`.
    ///
    /// - Throws: If the file is missing or outside this folder.
    func resolve(_ name: String) throws(LabError) -> String {
        guard let real = RealFile(path(of: name)).realPath else {
            throw LabError("\(path(of: name)) cannot be read")
        }
        guard real == path || real.hasPrefix(path + "/") else {
            throw LabError(
                "\(path(of: name)) lies outside \(path); move it inside, or name a folder that holds both"
            )
        }
        return String(real.dropFirst(path.count + 1))
    }

    package func bytes(_ name: String) throws(LabError) -> [UInt8] {
        let file = RealFile(path(of: isConfined ? try resolve(name) : name))
        do throws(FileProblem) {
            // Reject anything but a regular file, because opening a pipe would block.
            guard file.status?.kind == .file else { throw .notAFile }
            return try file.read(limit: Self.mostBytes)
        } catch {
            let reason =
                error == .tooBig ? "is larger than \(Self.mostBytes >> 20) MiB" : "cannot be read"
            throw LabError("\(path(of: name)) \(reason)")
        }
    }

    /// Returns the bytes of a text file. If the folder has `formats`, the bytes are converted to
    /// UTF-8.
    func textBytes(_ name: String) throws(LabError) -> [UInt8] {
        let bytes = try bytes(name)
        return formats?.courseText(bytes) ?? bytes
    }

    /// The file's text, in which each line ends with a line feed.
    ///
    /// - Throws: If the file cannot be read or is not UTF-8.
    func text(_ name: String) throws(LabError) -> String {
        let bytes = try textBytes(name)
        do {
            let text = try TextFile.text(bytes, named: path(of: name))
            return TextFile.lines(text).map { $0 + "\n" }.joined()
        } catch { throw LabError(encodingError: error.description) }
    }

    /// Whether the file `name` is a complete lab, that is, Markdown with a `goals` code block.
    ///
    /// The result is also true if such a file is not UTF-8. The caller then tries to read the file,
    /// and reports the wrong encoding.
    func isLesson(_ name: String) -> Bool {
        guard let text = try? text(name) else {
            let ascii = ((try? bytes(name)) ?? []).filter { (1..<0x80).contains($0) }
            return TextFile.lossyText(ascii).hasPart("```goals")
        }
        return LabSource.isLesson(text) && text.hasPart("\n```goals")
    }

    /// Returns the sorted names of the subfolders of `name`. Links and hidden folders are left out.
    func folders(in name: String) -> [String] {
        entries(below: name) { _ in false }.filter { $0.isFolder && !$0.name.hasPrefix(".") }.map(
            \.name)
    }

    /// Returns the relative paths of all files below `name`, sorted within each folder. The content
    /// of `.git` is left out.
    package func files(below name: String) -> [String] {
        entries(below: name) { !("/" + $0).hasSuffix("/.git") }.filter { !$0.isFolder }.map(\.name)
    }

    /// Lists the folder `name` without its `StrayFiles`.
    private func entries(below name: String, enters: (String) -> Bool) -> [SafeFolder.Entry] {
        guard let inner = isConfined ? try? resolve(name) : name else { return [] }
        let all = SafeFolder(path: path(of: inner))?.entries(limit: Self.mostFiles) {
            enters($0) && !StrayFiles.includes($0)
        }
        return (all ?? []).filter { !StrayFiles.includes($0.name) }
    }
}

extension String {
    /// Whether this file name was invalid UTF-8, so that decoding has replaced some of its bytes.
    package var hasLostBytes: Bool { unicodeScalars.contains("\u{FFFD}") }
}
