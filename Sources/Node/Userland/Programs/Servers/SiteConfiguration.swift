import API
import Encoding
import Machine

/// One directive of `nginx.conf`, with those in its block.
///
/// Differs: nginx acts on `include`, `listen`, `server_name`, `ssl_certificate`, `location`, `root`, `alias`,
/// `index`, `return`, `add_header`, `proxy_pass`, `upstream` (its first server) and `access_log`, and
/// ignores other directives.
struct SiteConfiguration: Sendable {
    var name = ""
    var words: [String] = []
    var block: [SiteConfiguration] = []

    func all(_ name: String) -> [SiteConfiguration] { block.filter { $0.name == name } }
    subscript(name: String) -> [String]? { all(name).last?.words }

    /// The servers, each with the settings that it inherits.
    var servers: [SiteConfiguration] {
        all("http").flatMap { http in http.all("server").map(http.narrowed) }
    }

    /// The ports of a server.
    var ports: [Int] {
        self["listen"] == nil
            ? [80]
            : all("listen").compactMap { UInt16($0.words.first?.split(separator: ":").last ?? "") }
                .map(Int.init)
    }

    /// The settings of a server for `path`: an exact location, else a pattern, else the longest prefix.
    func location(_ path: String) -> SiteConfiguration {
        let locations = all("location")
        let found =
            locations.first { $0.words == ["=", path] }
            ?? locations.first {
                $0.words.first?.first == "~"
                    && (try? LinearPattern($0.prefix))?.matches(path) == true
            }
            ?? locations.filter { $0.words.first != "=" && path.hasPrefix($0.prefix) }.max {
                $0.prefix.count < $1.prefix.count
            }
        return found.map(narrowed) ?? self
    }

    /// The path of a location.
    var prefix: String { words.last ?? "" }

    private func narrowed(to inner: SiteConfiguration) -> SiteConfiguration {
        SiteConfiguration(
            name: inner.name, words: inner.words,
            block: block.filter { $0.name != inner.name } + inner.block)
    }

    /// Reads a file and those that it includes.
    static func read(_ path: String, _ process: Process) throws -> (
        servers: [SiteConfiguration], files: [(path: String, text: String)]
    ) {
        var filesLeft = 100
        var files: [(path: String, text: String)] = []
        func file(_ path: String, depth: Int) throws -> [SiteConfiguration] {
            filesLeft -= 1
            guard filesLeft > 0, let text = process.files.text(path) else {
                throw AppletFailure(
                    "[emerg] open() \"\(path)\" failed (2: No such file or directory)")
            }
            if !files.contains(where: { $0.path == path }) { files.append((path, text)) }
            var cursor = TextCursor(text + "\n}")
            let found = try block(&cursor, of: path, depth: depth)
            guard cursor.isAtEnd else {
                throw AppletFailure("[emerg] unexpected \"}\" in \(path):\(cursor.line)")
            }
            return found
        }
        func block(_ cursor: inout TextCursor, of path: String, depth: Int) throws
            -> [SiteConfiguration]
        {
            var found: [SiteConfiguration] = []
            while true {
                let words = Self.words(&cursor)
                if words.isEmpty, cursor.take("}") { return found }
                let opens = cursor.take("{")
                guard let name = words.first, depth < 20, opens || cursor.take(";") else {
                    throw AppletFailure(
                        "[emerg] unexpected \(cursor.peek(1) == "\0" ? "end of file" : "\"\(cursor.peek())\""), expecting \";\" or \"}\" in \(path):\(cursor.line)"
                    )
                }
                if name == "include" {
                    for included in words.dropFirst().flatMap(process.paths) {
                        found += try file(included, depth: depth + 1)
                    }
                } else {
                    found.append(
                        SiteConfiguration(
                            name: name, words: Array(words.dropFirst()),
                            block: opens ? try block(&cursor, of: path, depth: depth + 1) : []))
                }
            }
        }
        let whole = SiteConfiguration(block: try file(path, depth: 0))
        return (whole.servers, files)
    }

    private static func words(_ cursor: inout TextCursor) -> [String] {
        var words: [String] = []
        while true {
            cursor.skipSpace()
            if cursor.isAtEnd || ";{}".contains(cursor.peek()) { return words }
            if cursor.take("#") {
                cursor.take(upTo: "\n")
            } else {
                words.append(
                    "\"'".contains(cursor.peek())
                        ? cursor.quoted() ?? ""
                        : cursor.take { !$0.isWhitespace && !";{}".contains($0) })
            }
        }
    }
}
