import Encoding
import GoCommandLine

/// The keywords of `haproxy.cfg`, from `haproxy-words.txt`, to distinguish a typo from an unsupported keyword.
enum HAProxyWords {
    /// The part of a proxy to which a keyword belongs. A `listen` has both.
    enum Side: String, CaseIterable { case frontend, backend }

    /// Maps the text before each line's colon to the words after the colon.
    private static let lists: [String: [String]] = TextFile.lines(Embedded.haproxyWords)
        .filter { !$0.hasPrefix("#") }.reduce(into: [:]) { lists, line in
            let parts = line.split(separator: ":")
            guard parts.count == 2 else { return }
            lists[String(parts[0]), default: []] += parts[1].split(separator: " ").map(String.init)
        }

    static let sections = list("section")
    static let global = list("global")
    static let algorithms = list("balance")
    static let ofBind = list("bind")
    static let ofServer = list("server")

    /// The words that may follow `start` (such as `[]` or `["option"]`) in a proxy; empty if the file lists none.
    static func ofProxy(after start: [String]) -> [String] {
        (["proxy"] + Side.allCases.map(\.rawValue)).flatMap { list([$0] + start) }
    }

    /// The side on which `word` is allowed after `start`; nil if it is allowed on both sides.
    static func side(of word: String, after start: [String]) -> Side? {
        Side.allCases.first { list([$0.rawValue] + start).contains(word) }
    }

    /// The end of the error message for `word`. It suggests the most similar word in `known`, if one is close.
    static func suggestion(for word: String, among known: [String]) -> String {
        let distances = known.map { (word: $0, distance: Suggestion.distance(word, $0)) }
        guard let nearest = distances.min(by: { $0.distance < $1.distance }),
            nearest.distance <= word.count / 3
        else { return "." }
        return "; did you mean '\(nearest.word)' maybe ?"
    }

    private static func list(_ name: String) -> [String] { lists[name] ?? [] }
    private static func list(_ name: [String]) -> [String] { list(name.joined(separator: " ")) }
}
