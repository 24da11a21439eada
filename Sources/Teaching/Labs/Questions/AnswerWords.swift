/// A typed answer as words, without case, quotes or punctuation. Each Chinese character is a word.
struct AnswerWords {
    let text: String
    private(set) var words: [String]

    /// Words that add nothing to an answer.
    static let fillers = Set(
        "a an the it its s ll is are will be gets get on in at to of i think option answer called named about roughly around just 约 应 该 是 在 的 个 选 我 觉 得 它 上 叫 都 也 还"
            .split(separator: " ").map(String.init))
    static let no: Set = [
        "n", "no", "nope", "not", "never", "neither", "false", "不", "否", "没", "无",
    ]
    private static let nothing: Set = ["no", "none", "nothing", "nobody", "neither", "没", "无"]
    /// Beside a value, these make it a guess or its opposite. `t` is the end of "isn't".
    private static let doubts: Set = no.union([
        "or", "either", "maybe", "perhaps", "except", "than", "t", "或", "非", "除",
    ])
    /// With one of these, a "no" or a 0 is the size of a change, and not the number itself.
    private static let changes: Set = [
        "new", "more", "change", "changes", "difference", "additional", "extra", "further", "新",
        "变", "少", "fewer", "less",
    ]
    private static let numerals = [
        ["zero", "零"], ["one", "once", "一"], ["two", "twice", "both", "二", "两"], ["three", "三"],
        ["four", "四"],
        ["five", "五"], ["six", "六"], ["seven", "七"], ["eight", "八"], ["nine", "九"], ["ten", "十"],
    ]
    private static let bounds: Set = ["not", "t", "never", "than", "least", "不", "超"]
    /// Behind one of these, "one" is a pronoun.
    private static let pointers: Set = [
        "that", "new", "old", "same", "existing", "original", "那", "这",
    ]
    /// These begin with a numeral, but are no number.
    private static let idioms: Set = [
        "一 共", "一 样", "一 直", "一 定", "一 般", "一 起", "一 些", "一 半", "one per",
    ]

    init(_ typed: String) {
        // A Chinese keyboard types full-width letters, digits and signs.
        let scalars = typed.lowercased().unicodeScalars.map {
            (0xFF01...0xFF5E).contains($0.value) ? Unicode.Scalar($0.value - 0xFEE0) ?? $0 : $0
        }
        // A remark in brackets after the answer is no second answer, and neither is a reason or a contrast.
        text = String(String.UnicodeScalarView(scalars)).replacing(/(\S)\s*\([^()]*\)\W*$/) { $0.1 }
            .replacing(
                /([^\s,])(?:,?\s+(?:because|since|instead of)\s|,\s*(?:as(?! well)|not|although|though)\s|,?因为|,(?:而不是|不是|不会)).*/
            ) { $0.1 }
            .replacing(/^\s*(?:not\s.+?(?:,?\s+but|,\s*only)\s|不是.+?(?:,?而|,)是)/, with: "")
            // Of a calculation, the result is the answer.
            .replacing(/^\s*\d+(?:\s*[-+*\/x×÷加减]\s*\d+)+\s*(?:=|等于)\s*/, with: "")
        words = text.matches(of: /[a-z0-9]+(?:[-._:@=]+[a-z0-9]+)*|\p{Ideographic}/).map {
            String($0.output).replacing(/^v(?=\d+\.\d)/, with: "")
        }
    }

    private var meant: [String] { words.filter { !Self.fillers.contains($0) } }

    /// Whether it is a single value as a cluster could have it, and neither a phrase nor a word of Chinese.
    var isOneValue: Bool {
        text.split(separator: " ").count { !AnswerWords(String($0)).meant.isEmpty } == 1
            && meant.allSatisfy { $0.allSatisfy(\.isASCII) }
    }

    /// `b`, `option b`, or `b) the kubelet`.
    var letter: String? {
        if let head = text.prefixMatch(of: /\W*([a-z])(?:[).:]|(?:,| -) *(?=\S ?\S))/) {
            return String(head.1)
        }
        let rest = words.filter { $0 == "a" || !Self.fillers.contains($0) }
        return rest.count == 1 && rest[0].utf8.count == 1 && rest[0].allSatisfy(\.isLetter)
            ? rest[0] : nil
    }

    /// What stands before a comma, if the rest is a remark that neither doubts it nor adds a second answer.
    var beforeRemark: AnswerWords? {
        guard let comma = text.firstIndex(of: ",") else { return nil }
        let remark = AnswerWords(String(text[comma...]))
        let joints = Self.doubts.union([
            "and", "but", "also", "too", "then", "well", "plus", "和", "也", "但",
        ])
        return remark.meant.count > 1 && joints.isDisjoint(with: remark.words)
            ? AnswerWords(String(text[..<comma])) : nil
    }

    /// Whether it only joins words of `own` with words of `others`, as "restarting the shell" joins two options.
    func mixes(_ own: [AnswerWords], with others: [AnswerWords]) -> Bool {
        let foreign = meant.filter { word in
            word != "and" && !own.contains { $0.words.contains(word) }
        }
        return !foreign.isEmpty
            && foreign.allSatisfy { word in others.contains { $0.words.contains(word) } }
    }

    /// The one number that it states as an answer to `question`, with its unit.
    func amount(for question: String = "") -> Amount? {
        let amounts = words.indices.compactMap { index -> Amount? in
            if Self.idioms.contains(words[index...].prefix(2).joined(separator: " ")) { return nil }
            if ["one", "一"].contains(words[index]),
                words[..<index].last.map(Self.pointers.contains) == true
            {
                return nil
            }
            let word =
                Self.numerals.firstIndex { $0.contains(words[index]) }.map(String.init)
                ?? words[index]
            return words.dropFirst(index + 1).first.flatMap { Amount(word + $0) }.flatMap {
                $0.hasUnit && Amount(word)?.hasUnit == false ? $0 : nil
            } ?? Amount(word)
        }
        // "Not one" is no number but 0.
        let isNone =
            (words.contains(where: Self.nothing.contains) || text.contains(/都不|一.也不/))
            && amounts.allSatisfy { Amount("1").map($0.equals) == true }
        guard let amount = isNone ? Amount("0") : amounts.count == 1 ? amounts[0] : nil else {
            return nil
        }
        if !isNone, hasBoundForNumber { return nil }
        let changes = Self.changes.subtracting(AnswerWords(question).words)
        let isZero = Amount("0").map(amount.equals) == true
        return isZero && words.contains(where: changes.contains) ? nil : amount
    }

    /// Whether its number is denied or only a limit, as in "not all three" and "more than 7".
    private var hasBoundForNumber: Bool {
        text.split { ",;。".contains($0) }.contains { clause in
            AnswerWords(String(clause)).words.drop { !Self.bounds.contains($0) }.contains {
                Amount($0) != nil || Self.numerals.joined().contains($0)
            }
        }
    }

    func isSame(as other: AnswerWords) -> Bool { meant == other.meant }

    func hasAll(of other: AnswerWords) -> Bool {
        !other.meant.isEmpty && other.meant.allSatisfy(words.contains)
    }

    func contains(_ value: AnswerWords) -> Bool { range(of: value) != nil }

    /// Whether it states `value` as `means` does, is that number in a word, such as `zero`, or quotes a message with that phrase.
    func states(_ value: String) -> Bool {
        means(AnswerWords(value), among: [])
            || value.contains(/^[A-Za-z]+( [A-Za-z]+)+$/) && contains(AnswerWords(value))
                && !words.contains("or")
                && words.first != "not"
            || (isOneValue || meant.count == 1)
                && Amount(AnswerWords(value).words.joined(separator: " ")).map {
                    amount()?.equals($0) == true
                } == true
    }

    /// Whether it states `value`, in whichever sentence: without a doubt, a second name, or one of `rivals`.
    func means(_ value: AnswerWords, among rivals: [AnswerWords]) -> Bool {
        guard let range = range(of: value) else { return false }
        var rest = self
        rest.words.removeSubrange(range)
        // In `node/NAME` the slash leads to the value; behind a path, it makes another path.
        let isLongerPath =
            value.text.contains("/")
            && text.count { $0 == "/" } > value.text.count { $0 == "/" }
                + (text.hasSuffix("/") ? 1 : 0)
        let isWithinRival = rivals.contains {
            self.range(of: $0).map { $0.overlaps(range) && $0.count > range.count } == true
        }
        return !isLongerPath && !isWithinRival && !text.contains(/(thing|all) but/)
            && !rivals.contains(where: rest.contains)
            && !rest.words.contains {
                Self.doubts.contains($0)
                    || $0.contains(where: \.isNumber) && $0.allSatisfy(\.isASCII)
            }
    }

    /// The end of a long name, such as `node2`, stands for all of it, and `NAME=VALUE` for the value.
    private func range(of value: AnswerWords) -> Range<Int>? {
        if value.words.count == 1,
            let index = words.firstIndex(where: {
                $0.count > 4 && value.words[0].hasSuffix("-" + $0)
                    || $0.hasSuffix("=" + value.words[0])
            })
        {
            return index..<index + 1
        }
        return value.words.isEmpty ? nil : words.firstRange(of: value.words)
    }
}
