import PodNetwork

/// The plugin `rewrite` for names: looks up the rewritten name, and answers with the original one.
struct NameRewrite: Sendable {
    private enum Match: String {
        case exact, prefix, suffix, substring
    }

    private let match: Match
    private let from: String
    private let to: String

    /// Reads `rewrite name [exact|prefix|suffix|substring] FROM TO`.
    init(_ directive: Corefile.Directive) throws(CorefileError) {
        var words = directive.arguments[...]
        if words.first == "stop" || words.first == "continue" { words.removeFirst() }
        guard words.popFirst() == "name" else {
            throw CorefileError(plugin: directive.name, "only names can be rewritten by Kubarium")
        }
        match = words.first.flatMap(Match.init) ?? .exact
        if words.count > 2, Match(rawValue: words[words.startIndex]) != nil { words.removeFirst() }
        guard words.count >= 2, words.first != "regex" else {
            throw CorefileError(
                plugin: directive.name,
                "name rules are exact, prefix, suffix or substring, with FROM and TO")
        }
        (from, to) = (Self.bare(words[words.startIndex]), Self.bare(words[words.startIndex + 1]))
    }

    private static func bare(_ name: String) -> String {
        (name.hasSuffix(".") ? String(name.dropLast()) : name).lowercased()
    }

    /// The name to look up instead; nil if the rule is not about this one.
    func apply(to name: DNSName) -> DNSName? {
        let text = name.lowercased.description
        switch match {
        case .exact: return text == from ? DNSName(to) : nil
        case .prefix: return text.hasPrefix(from) ? DNSName(to + text.dropFirst(from.count)) : nil
        case .suffix: return text.hasSuffix(from) ? DNSName(text.dropLast(from.count) + to) : nil
        case .substring:
            return text.contains(from) ? DNSName(text.replacing(from, with: to)) : nil
        }
    }
}
