import Encoding
import Labs

/// A teacher's tasks or commands, with methods to search them for words. Case does not matter.
struct Wording {
    private let text: String

    /// Common words that are ignored when texts are compared.
    static let fillers = Set(
        "a an the it its of to in on at out and which what is called".parts(between: " "))

    private static let numbers = [
        "zero 零", "one 一", "two 两", "three 三", "four 四", "five 五", "six 六", "seven 七", "eight 八",
        "nine 九", "ten 十",
    ]

    init(_ lines: [String]) { text = lines.joined(separator: " ").lowercased() }

    /// Whether the text has each word of `value` as a whole word.
    func has(_ value: String) -> Bool {
        let words = value.lowercased().split(whereSeparator: \.isWhitespace)
        return !words.isEmpty && words.allSatisfy { Fact.shows(text, [String($0)]) }
    }

    func hasAny(of values: [String]) -> Bool { values.contains(where: has) }

    /// Whether the text contains `phrase`, even as a part of a word.
    func hasPart(_ phrase: String) -> Bool { text.hasPart(phrase.lowercased()) }

    /// Whether the text has the name of the field `key`. For example, "readiness probe" names
    /// `readinessProbe`, and "limit" names `limits`.
    func names(_ key: String) -> Bool {
        has(key)
            || key.wholeMatch(of: /[A-Za-z]+/) != nil
                && Self.words(inKey: key).allSatisfy {
                    hasAny(of: [$0.droppingSuffix("s"), $0.droppingSuffix("s") + "s"])
                }
    }

    /// Whether `name` appears in the text directly after one of `nouns`, or after a word such as "called".
    func introduces(_ name: String, as nouns: [String]) -> Bool {
        let words = (nouns + ["called", "named", "name", "名为"]).map { $0.lowercased() }
        return text.matches(of: /([a-z]+|\p{Han}{2}) (?=[`"']?([a-z0-9.:-]*[a-z0-9]))/).contains {
            match in
            match.2 == name.lowercased() && words.contains(where: match.1.hasSuffix)
        }
    }

    /// Splits a key such as `httpGet` into its words.
    static func words(inKey key: String) -> [String] {
        key.matches(of: /[A-Z]*[a-z]+|[A-Z]+/).map { String($0.output) }
    }

    /// Whether the text has `value`, possibly in another spelling. For example, "two" matches `2`,
    /// and "128 MiB" matches `128Mi`.
    func states(_ value: String) -> Bool {
        guard let match = value.wholeMatch(of: /(\d+)([A-Za-z%]{0,2})/), let number = Int(match.1)
        else { return has(value) }
        if !match.2.isEmpty { return hasPart(value) || has(String(number)) }
        let words =
            Self.numbers.indices.contains(number) ? Self.numbers[number].parts(between: " ") : []
        return hasAny(of: [value, value + "%", value + "s"] + words.prefix(1))
            || words.last.map { hasPart($0 + "个") } == true
    }

    /// Returns the words of `value` that also occur in the text, except for `fillers`.
    func sharedWords(with value: String) -> [String] {
        value.split { !$0.isLetter && !$0.isNumber && $0 != "_" }.map(String.init)
            .filter { has($0) && !Self.fillers.contains($0.lowercased()) }
    }
}
