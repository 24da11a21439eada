import Encoding

/// A learner's answer, split into lowercase words without quotes or punctuation. Each Chinese
/// character is a word.
///
/// Kubarium does not analyse grammar. It only searches the words for the expected value.
struct TypedAnswer {
    private let text: String
    let words: [String]

    private static let yes = Set("y yes 是 是的 对 会 能 可以 有 需要".parts(between: " "))
    private static let no = Set("n no 否 不 不是 不对 不会 不能 不可以 没有 不需要".parts(between: " "))
    /// Words that negate an answer or make the answer ambiguous. `t` is listed because "isn't" is
    /// split into `isn` and `t`.
    private static let doubts = Set(
        "no not t cannot never neither or but except than 不 没 无 非 或 除".parts(between: " "))
    private static let numerals = [
        "zero one two three four five six seven eight nine ten", "零 一 二 三 四 五 六 七 八 九 十",
    ].map { $0.parts(between: " ") }

    init(_ typed: String) {
        // A Chinese input method types full-width letters, digits and punctuation. Convert those to
        // ASCII.
        let scalars = typed.lowercased().unicodeScalars.map {
            (0xFF01...0xFF5E).contains($0.value) ? Unicode.Scalar($0.value - 0xFEE0) ?? $0 : $0
        }
        text = String(String.UnicodeScalarView(scalars))
        words = text.matches(of: /[a-z0-9]+(?:[-._:@\/]+[a-z0-9]+)*|\p{Ideographic}/).map {
            String($0.output).replacing(/^v(?=\d+\.\d)/, with: "")
        }
    }

    /// The option that the learner chose, such as `b` for `b`, `option b` or `b) the kubelet`; nil
    /// if the answer names no option.
    var letter: String? {
        let named = words.drop { ["option", "选"].contains($0) }
        guard let first = named.first, LabQuestion.letters.contains(first) else { return nil }
        if named.count == 1 { return first }
        let isList = named.allSatisfy(LabQuestion.letters.contains)
        return !isList && text.prefixMatch(of: /\W*[a-z][).:,]/) != nil ? first : nil
    }

    /// True if the answer means yes, false if it means no, and otherwise nil. A remark may follow a
    /// comma or a full stop.
    var isYes: Bool? {
        let head = TypedAnswer(String(text.prefix { !",;.。".contains($0) })).words.joined()
        return Self.yes.contains(head) ? true : Self.no.contains(head) ? false : nil
    }

    /// Whether the answer is a single ASCII word that could be a value from the cluster.
    var isOneValue: Bool {
        words.count == 1 && words[0].allSatisfy(\.isASCII) && letter == nil && isYes == nil
    }

    /// The number in the answer, with its unit; nil if the answer has no number, several numbers,
    /// or a negation.
    var amount: Amount? {
        if let number = Self.numerals.lazy.compactMap({ $0.firstIndex(of: words.joined()) }).first {
            return Amount(String(number))
        }
        guard let place = words.firstIndex(where: { Amount($0) != nil }),
            isPlain(beside: [place..<place + 1])
        else { return nil }
        let withUnit = Amount(words[place...].prefix(2).joined())
        return Amount(words[place])?.hasUnit == false && withUnit != nil
            ? withUnit : Amount(words[place])
    }

    /// Finds `value` among the words. `node2` and `node/server6-node2` both match `server6-node2`.
    func range(of value: TypedAnswer) -> Range<Int>? {
        guard value.words.count == 1, let name = value.words.first else {
            return value.words.isEmpty ? nil : words.firstRange(of: value.words)
        }
        return words.firstIndex { word in
            word == name || word.count > 4 && name.hasSuffix("-" + word)
                || word.hasSuffix("/" + name) && (!name.contains("/") || word.contains(":"))
        }.map { $0..<$0 + 1 }
    }

    /// Whether the words outside `ranges` contain no digit and no word such as "not" or "or". A
    /// digit could be a second answer.
    func isPlain(beside ranges: [Range<Int>]) -> Bool {
        words.indices.allSatisfy { index in
            ranges.contains { $0.contains(index) }
                || !Self.doubts.contains(words[index])
                    && !words[index].contains { $0.isASCII && $0.isNumber }
        }
    }

    /// Whether the answer gives the `value` that a goal expects. If the value has several words,
    /// any other words may surround it, so that the learner can paste a whole error message.
    func states(_ value: String) -> Bool {
        let value = TypedAnswer(value)
        if let range = range(of: value) { return range.count > 1 || isPlain(beside: [range]) }
        guard let expected = Amount(value.words.joined(separator: " ")) else { return false }
        return amount?.equals(expected) == true
    }
}
