import Encoding
import Foundation
import Labs

/// Files that are named on the command line; `-` is standard input.
enum UserFile {
    /// The text of a file in whatever form it was saved. A pipe, as `<(...)` gives it, is one, too.
    static func text(_ path: String) throws(Failure) -> String {
        let handle =
            path == "-" ? FileHandle.standardInput : FileHandle(forReadingAtPath: path)
        guard let handle, let data = try? handle.readToEnd() ?? Data() else {
            throw Failure("\(path) cannot be read")
        }
        return SavedText.text(Array(data))
    }
}
