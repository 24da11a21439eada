import API
import Encoding
import Userland

/// The rules of a `.dockerignore`, which leave files out of the build context.
///
/// A rule matches a path and all that is below it. The last rule that matches decides:
///
/// ```
///   *          leaves out everything
///   !src       except src and what is in it
///   **/*.log   but no log file, at any depth
/// ```
struct IgnoreFile {
    private var rules: [(pattern: LinearPattern, isException: Bool)] = []

    /// - Throws: If a line is not a valid pattern.
    init(_ text: String) throws {
        for line in TextFile.lines(text).map(\.trimmed) where !line.hasPrefix("#") {
            let glob = line.trimmingPrefix("!").split(separator: "/").filter { $0 != "." }
                .joined(separator: "/")
            if glob.isEmpty { continue }
            guard let pattern = try? LinearPattern(whole: Self.expression(glob) + "(/.*)?") else {
                throw AppletFailure(".dockerignore: syntax error in pattern \(line)")
            }
            rules.append((pattern, line.hasPrefix("!")))
        }
    }

    /// Whether `path`, relative to the context, is excluded. The context itself is never excluded.
    func excludes(_ path: String) -> Bool {
        !path.isEmpty && rules.last { $0.pattern.matches(path) }?.isException == false
    }

    /// Converts a glob to a regular expression. Brackets and backslashes mean the same in both notations.
    private static func expression(_ glob: String) -> String {
        let meanings = [("**/", "(.*/)?"), ("**", ".*"), ("*", "[^/]*"), ("?", "[^/]")]
        var rest = glob[...]
        var result = ""
        while let first = rest.first {
            let plain = ".+()|{}$".contains(first) ? "\\\(first)" : String(first)
            let escape = String(rest.prefix(2))
            let (taken, meaning) =
                first == "\\"
                ? (escape, escape)
                : meanings.first { rest.hasPrefix($0.0) } ?? (String(first), plain)
            result += meaning
            rest = rest.dropFirst(taken.count)
        }
        return result
    }
}
