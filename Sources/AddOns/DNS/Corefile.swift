/// A Corefile as it is written: server blocks, each with its directives.
///
/// ```
/// .:53 {                              block, its keys: [".:53"]
///     forward . /etc/resolv.conf {    directive, its words: ["forward", ".", "/etc/resolv.conf"]
///        max_concurrent 1000          one of its own lines
///     }
/// }
/// ```
/// `ServerBlock` interprets the directives.
///
/// Upstream: coredns/caddy caddyfile/parse.go.
struct Corefile: Sendable {
    struct Block: Sendable {
        var keys: [String]
        var directives: [Directive] = []
    }

    struct Directive: Sendable {
        var words: [String]
        /// The words of each line in the directive's braces.
        var lines: [[String]] = []
        /// The line number at which the directive starts, counted from 1.
        var number: Int

        var name: String { words[0] }
        var arguments: [String] { Array(words.dropFirst()) }
    }

    static let path = "/etc/coredns/Corefile"
    private(set) var blocks: [Block] = []

    /// - Throws: A syntax error with its line number, worded as in CoreDNS.
    init(_ text: String) throws(CorefileError) {
        var lines = text.split(separator: "\n", omittingEmptySubsequences: false).enumerated()
            .map { (number: $0 + 1, words: Self.words(of: $1)) }
            .filter { !$0.words.isEmpty }[...]
        let end = CorefileError(
            line: text.split(separator: "\n").count, "Unexpected EOF")
        while let (number, words) = lines.popFirst() {
            guard words.last == "{", words.count > 1 else {
                throw CorefileError(
                    line: number,
                    "Syntax error: Unexpected token '\(words.last ?? "")', expecting '{'")
            }
            var block = Block(keys: words.dropLast().map { $0.trimmingSuffix(",") })
            while true {
                guard let (number, words) = lines.popFirst() else { throw end }
                if words == ["}"] { break }
                var directive = Directive(words: words, number: number)
                if words.last == "{" {
                    directive.words.removeLast()
                    while true {
                        guard let (_, words) = lines.popFirst() else { throw end }
                        if words == ["}"] { break }
                        directive.lines.append(words)
                    }
                }
                guard !directive.words.isEmpty else {
                    throw CorefileError(line: number, "Unknown directive '{'")
                }
                block.directives.append(directive)
            }
            blocks.append(block)
        }
    }

    private static func words(of line: Substring) -> [String] {
        let words = line.split { $0 == " " || $0 == "\t" || $0 == "\r" }
        return words.prefix { !$0.hasPrefix("#") }.map { word in
            let isQuoted = word.count > 1 && word.hasPrefix("\"") && word.hasSuffix("\"")
            return String(isQuoted ? word.dropFirst().dropLast() : word)
        }
    }
}

/// An error in a Corefile that prevents CoreDNS from starting.
struct CorefileError: Error, CustomStringConvertible {
    let description: String

    /// A syntax error.
    init(line: Int, _ problem: String) {
        description = "\(Corefile.path):\(line) - Error during parsing: \(problem)"
    }

    /// An error in a plugin's settings.
    init(plugin: String, _ problem: String) { description = "plugin/\(plugin): \(problem)" }
}

extension String {
    fileprivate func trimmingSuffix(_ suffix: String) -> String {
        hasSuffix(suffix) ? String(dropLast(suffix.count)) : self
    }
}
