import API
import Encoding
import Machine

/// One directive of `nginx.conf`, with the directives in its block.
///
/// Upstream: nginx src/core/ngx_conf_file.c.
struct SiteConfiguration: Sendable {
    var name = ""
    var words: [String] = []
    var block: [SiteConfiguration] = []
    /// The file and the line, as in `/etc/nginx/nginx.conf:3`.
    var place = ""

    func all(_ name: String) -> [SiteConfiguration] { block.filter { $0.name == name } }
    subscript(name: String) -> [String]? { all(name).last?.words }

    /// The name of an `upstream`, the target of an `error_page`, or the only word of a directive.
    var lastWord: String { words.last ?? "" }

    /// All nested directives, at any depth. The lines of `map` and `types` are data, not directives.
    var descendants: [SiteConfiguration] {
        ["map", "types"].contains(name) ? [] : block.flatMap { [$0] + $0.descendants }
    }

    /// The error with which nginx refuses to start because of this directive.
    func failure(_ text: String) -> AppletFailure { AppletFailure("[emerg] \(text) in \(place)") }

    // MARK: - Locations

    /// The path or the pattern of a location.
    var prefix: String { lastWord }

    /// The source of the regular expression of a location or a rewrite; nil for other directives.
    var patternSource: String? {
        if name == "rewrite" { return words.first }
        guard name == "location", words.count == 2 else { return nil }
        return ["~": prefix, "~*": "(?i)" + prefix][words[0]]
    }

    /// The capture groups of the directive's regular expression, if it matches `path`.
    func captures(in path: String) -> [String?]? {
        patternSource.flatMap { try? LinearPattern($0) }?.allMatches(in: path, limit: 1).first?
            .groups
    }

    /// The location for `path`, with its inherited settings. The order is: exact match, first matching
    /// regular expression, longest prefix. A longest prefix with `^~` wins over regular expressions.
    func location(for path: String) -> SiteConfiguration? {
        let locations = all("location")
        if let exact = locations.first(where: { $0.words == ["=", path] }) {
            return narrowed(to: exact)
        }
        let longest = locations.filter {
            $0.words.first != "=" && $0.patternSource == nil && path.hasPrefix($0.prefix)
        }.max { $0.prefix.count < $1.prefix.count }.map(narrowed)
        let nested = longest?.location(for: path)
        if let nested, nested.patternSource != nil || nested.words.first == "=" { return nested }
        guard longest?.words.first != "^~",
            let matching = locations.first(where: { $0.captures(in: path) != nil }).map(narrowed)
        else { return nested ?? longest }
        return matching.location(for: path) ?? matching
    }

    /// The directives that nested blocks do not inherit.
    private static let uninherited: Set = [
        "server", "location", "return", "rewrite", "set", "try_files", "proxy_pass", "stub_status",
    ]

    /// `inner` with its inherited settings. A block inherits `allow` and `deny` only if it has neither of them.
    func narrowed(to inner: SiteConfiguration) -> SiteConfiguration {
        func group(_ name: String) -> String { ["deny": "allow", "alias": "root"][name] ?? name }
        let replaced = Set(inner.block.map { group($0.name) }).union(Self.uninherited)
        var result = inner
        result.block = block.filter { !replaced.contains(group($0.name)) } + inner.block
        return result
    }

    // MARK: - Values

    /// The time that the directive `name` gives, as in `30s` or `1m`.
    func duration(_ name: String) -> Duration? {
        let milliseconds = [
            "ms": 1, "": 1000, "s": 1000, "m": 60_000, "h": 3_600_000, "d": 86_400_000,
        ]
        return quantity(name, units: milliseconds).map { .milliseconds($0) }
    }

    /// The size in bytes that the directive `name` specifies with a value such as `10m`.
    func size(_ name: String) -> Int? {
        quantity(name, units: ["": 1, "k": 1 << 10, "m": 1 << 20, "g": 1 << 30])
    }

    private func quantity(_ name: String, units: [String: Int]) -> Int? {
        guard let word = self[name]?.first?.lowercased() else { return nil }
        let digits = word.prefix(while: \.isNumber)
        guard let number = Int32(digits), let unit = units[String(word.dropFirst(digits.count))]
        else { return nil }
        return Int(number) * unit
    }
}

/// Reads a configuration file and the files that it includes.
struct SiteReader {
    private static let mostFiles = 100
    private static let deepestBlock = 20

    private let process: Process
    private let path: String
    private var openedFiles = 0
    /// The files that have been read, without duplicates.
    private(set) var files: [(path: String, text: String)] = []

    init(path: String, _ process: Process) {
        self.path = path
        self.process = process
    }

    /// The whole configuration. `global` has the directives of the option `-g`.
    mutating func read(global: String) throws -> SiteConfiguration {
        var cursor = TextCursor(global + "\n}")
        let options = try block(&cursor, of: "command line", depth: 0)
        return SiteConfiguration(block: options + (try file(path, depth: 0)))
    }

    private mutating func file(_ path: String, depth: Int) throws -> [SiteConfiguration] {
        openedFiles += 1
        guard openedFiles < Self.mostFiles, let text = process.files.text(path) else {
            throw AppletFailure("[emerg] open() \"\(path)\" failed (2: No such file or directory)")
        }
        if !files.contains(where: { $0.path == path }) { files.append((path, text)) }
        var cursor = TextCursor(text + "\n}")
        let found = try block(&cursor, of: path, depth: depth)
        guard cursor.isAtEnd else {
            throw AppletFailure("[emerg] unexpected \"}\" in \(path):\(cursor.line)")
        }
        return found
    }

    private mutating func block(_ cursor: inout TextCursor, of source: String, depth: Int) throws
        -> [SiteConfiguration]
    {
        var found: [SiteConfiguration] = []
        while true {
            let words = Self.separatingModifier(Self.words(&cursor))
            if words.isEmpty, cursor.take("}") { return found }
            let place = "\(source):\(cursor.line)"
            let opens = cursor.take("{")
            guard let name = words.first, depth < Self.deepestBlock, opens || cursor.take(";")
            else {
                let seen = cursor.peek(1) == "\0" ? "end of file" : "\"\(cursor.peek())\""
                throw AppletFailure(
                    "[emerg] unexpected \(seen), expecting \";\" or \"}\" in \(place)")
            }
            if name == "include" {
                for word in words.dropFirst() {
                    let pattern = word.hasPrefix("/") ? word : Path.join(Path.parent(path), word)
                    let paths =
                        Glob(pattern).hasWildcards ? process.paths(matching: pattern) : [pattern]
                    for included in paths { found += try file(included, depth: depth + 1) }
                }
            } else {
                let inner = opens ? try block(&cursor, of: source, depth: depth + 1) : []
                found.append(
                    SiteConfiguration(
                        name: name, words: Array(words.dropFirst()), block: inner, place: place))
            }
        }
    }

    /// Separates a location's modifier from its path, because `location =/path` means `location = /path`.
    private static func separatingModifier(_ words: [String]) -> [String] {
        guard words.count == 2, words[0] == "location",
            let modifier = ["=", "^~", "~*", "~"].first(where: words[1].hasPrefix)
        else { return words }
        return [words[0], modifier, String(words[1].dropFirst(modifier.count))]
    }

    private static func words(_ cursor: inout TextCursor) -> [String] {
        var words: [String] = []
        while true {
            cursor.skipSpace()
            if cursor.isAtEnd || ";{}".contains(cursor.peek()) { return words }
            if cursor.take("#") {
                cursor.take(upTo: "\n")
            } else {
                words.append("\"'".contains(cursor.peek()) ? quoted(&cursor) : bare(&cursor))
            }
        }
    }

    private static func bare(_ cursor: inout TextCursor) -> String {
        var word = ""
        while true {
            word += cursor.take { !$0.isWhitespace && !";{}".contains($0) }
            guard word.hasSuffix("$"), cursor.take("{") else { return word }
            word += "{" + cursor.name() + (cursor.take("}") ? "}" : "")
        }
    }

    /// Reads a quoted string. Unknown escapes keep their backslash, because regular expressions need it.
    private static func quoted(_ cursor: inout TextCursor) -> String {
        let quote = cursor.peek()
        cursor.advance()
        var word = ""
        while true {
            word += cursor.take { $0 != quote && $0 != "\\" }
            if cursor.isAtEnd || cursor.take(String(quote)) { return word }
            if "\"'\\ntr".contains(cursor.peek(1)) {
                word += cursor.escape()
            } else {
                word += "\\"
                cursor.advance()
            }
        }
    }
}
