import Foundation

/// Reads what a real cluster answered, from `Tests/Recordings`. Anything that is missing throws.
package enum Recordings {
    /// One recorded command.
    package struct Exchange: Sendable {
        package var command: String
        /// The output, including its final newline and the marks `[stderr]` and `[exit N]`.
        package var output: String

        /// The output up to the first mark.
        package var standardOutput: String {
            let mark = output.firstRange(of: /(?m)^\[(stderr\]|exit |no newline)/)
            return String(output[..<(mark?.lowerBound ?? output.endIndex)])
        }
    }

    struct Missing: Error {
        var command: String
        var file: String
    }

    private static let folder = URL(filePath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().appending(path: "Recordings")

    /// The text of the file at `path` below `Tests/Recordings`.
    package static func text(_ path: String) throws -> String {
        try String(contentsOf: folder.appending(path: path), encoding: .utf8)
    }

    /// The sorted names of the files in `subfolder`.
    package static func names(in subfolder: String) throws -> [String] {
        let path = folder.appending(path: subfolder).path
        return try FileManager.default.contentsOfDirectory(atPath: path).sorted()
    }

    /// The commands of one console recording, in order.
    package static func exchanges(in file: String) throws -> [Exchange] {
        try ("\n" + text("console/" + file)).components(separatedBy: "\n$ ").dropFirst().map {
            let command = $0.prefix { $0 != "\n" }
            return Exchange(
                command: String(command), output: String($0[command.endIndex...].dropFirst()))
        }
    }

    /// What `command` printed; `occurrence` counts from 0 if it was run several times.
    package static func output(
        of command: String, in file: String, occurrence: Int = 0
    ) throws -> String {
        let found = try exchanges(in: file).filter { $0.command == command }
        guard occurrence < found.count else { throw Missing(command: command, file: file) }
        return found[occurrence].output
    }

    /// The JSON bodies that the API server itself wrote: those indented by two spaces.
    package static func bodies(in file: String) throws -> [String] {
        var bodies: [String] = []
        var lines = try text("console/" + file).components(separatedBy: "\n")[...]
        while let line = lines.popFirst() {
            guard line == "{", lines.first?.hasPrefix("  \"") == true else { continue }
            let body = lines.prefix { $0 != "}" }
            bodies.append((["{"] + body + ["}"]).joined(separator: "\n"))
            lines = lines.dropFirst(body.count + 1)
        }
        return bodies
    }
}
