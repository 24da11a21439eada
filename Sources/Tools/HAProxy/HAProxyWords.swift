import Encoding
import GoCommandLine

/// The keywords of `haproxy.cfg`, from `haproxy-words.txt`, to distinguish a typo from an unsupported keyword.
enum HAProxyWords {
    /// The part of a proxy to which a keyword belongs. A `listen` has both.
    enum Side: String, CaseIterable { case frontend, backend }

    /// Shape: the text before a line's colon, to the words after it.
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

    /// The words that may follow `start` in a proxy, such as `[]` or `["option"]`; empty if the file does not say.
    static func ofProxy(after start: [String]) -> [String] {
        (["proxy"] + Side.allCases.map(\.rawValue)).flatMap { list([$0] + start) }
    }

    /// The side that `word` after `start` requires; nil if both sides allow it.
    static func side(of word: String, after start: [String]) -> Side? {
        Side.allCases.first { list([$0.rawValue] + start).contains(word) }
    }

    /// The end of an error about `word`, with the most similar of `known` if there is one.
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
