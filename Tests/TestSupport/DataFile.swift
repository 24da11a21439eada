package import Foundation

/// A file of prose and test cases. Each case has a command line, `----`, the expected output, and an empty line.
///
/// With `REWRITE=1`, the test writes the actual output into the file, and then fails.
package struct DataFile {
    package var url: URL

    /// The cases whose answers were not the expected ones.
    package struct Mismatch: Error, CustomStringConvertible {
        package var description: String
    }

    package init(_ name: String, beside file: String = #filePath) {
        url = URL(filePath: file).deletingLastPathComponent().appending(path: "testdata/\(name)")
    }

    /// Runs each command of the file. Throws a `Mismatch` that lists those with unexpected output.
    package func check(_ carryOut: (_ command: String) throws -> String) throws {
        let text = try String(contentsOf: url, encoding: .utf8)
        var rewritten: [String] = []
        var lines = text.components(separatedBy: "\n")[...]
        var mismatches: [String] = []
        while let line = lines.popFirst() {
            rewritten.append(line)
            guard lines.first == "----" else { continue }
            lines.removeFirst()
            let expected = Array(lines.prefix { !$0.isEmpty })
            lines = lines.dropFirst(expected.count)
            let found = try carryOut(line).components(separatedBy: "\n")
            rewritten += ["----"] + found
            if found != expected {
                mismatches += ["\(url.lastPathComponent): \(line)", "expected:"] + expected
                mismatches += ["found:"] + found
            }
        }
        guard !mismatches.isEmpty else { return }
        if ProcessInfo.processInfo.environment["REWRITE"] != nil {
            try rewritten.joined(separator: "\n").write(to: url, atomically: true, encoding: .utf8)
        }
        throw Mismatch(description: mismatches.joined(separator: "\n"))
    }
}
