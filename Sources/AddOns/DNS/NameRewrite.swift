import PodNetwork

/// The plugin `rewrite` for names: looks up the rewritten name, and answers with the original one.
struct NameRewrite: Sendable {
    private enum Match: String {
        case exact, prefix, suffix, substring
    }

    private let match: Match
    private let from: String
    private let to: String

    /// The parts of the rule that are not simulated.
    let unsimulated: [String]

    /// Reads `rewrite name [exact|prefix|suffix|substring] FROM TO`, on one line or in braces.
    init(_ directive: Corefile.Directive) throws(CorefileError) {
        var words = (directive.arguments + directive.lines.joined())[...]
        let mode = ["stop", "continue"].contains(words.first) ? words.popFirst() : nil
        guard words.popFirst() == "name", words.first != "regex" else {
            throw CorefileError(
                plugin: directive.name,
                "only the name rules exact, prefix, suffix and substring are supported by Kubarium")
        }
        match = words.first.flatMap(Match.init) ?? .exact
        if words.count > 2, Match(rawValue: words[words.startIndex]) != nil { words.removeFirst() }
        guard let first = words.popFirst(), let second = words.popFirst() else {
            throw CorefileError(plugin: directive.name, "too few arguments for a name rule")
        }
        from = Self.bare(first)
        to = Self.bare(second)
        unsimulated =
            (mode == "continue" ? ["rewrite continue"] : [])
            + ([[], ["answer", "auto"]].contains(words)
                ? [] : ["rewrite " + words.joined(separator: " ")])
    }

    private static func bare(_ name: String) -> String {
        (name.hasSuffix(".") ? String(name.dropLast()) : name).lowercased()
    }

    /// The name to look up instead; nil if the rule does not match `name`.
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
