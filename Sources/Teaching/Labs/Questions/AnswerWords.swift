/// A typed answer as words, without case, quotes or punctuation. Each Chinese character is a word.
struct AnswerWords {
    private let text: String
    private var words: [String]

    /// Words that add nothing to an answer.
    private static let fillers = Set(
        "a an the it its s ll is are will be gets get on in at to of i think option answer called named about roughly around 约 应 该 是 在 的 个 选 我 觉 得 它 上 叫 都 也 还"
            .split(separator: " ").map(String.init))
    private static let yes: Set = [
        "y", "yes", "yeah", "yep", "sure", "true", "是", "会", "能", "对", "有", "可", "要", "需",
    ]
    private static let no: Set = [
        "n", "no", "nope", "not", "never", "neither", "false", "不", "否", "没", "无",
    ]
    private static let nothing: Set = ["no", "none", "nothing", "nobody", "neither", "没", "无"]
    /// Beside a value, these make it a guess or its opposite. `t` is the end of "isn't".
    private static let doubts: Set = no.union([
        "or", "either", "maybe", "perhaps", "except", "than", "t", "或", "非", "除",
    ])
    /// After one of these, a "no" is an answer. Before any other word, it may belong to that word, as in "no problem".
    private static let clauseStarts = Set(
        "it its they the a an i we you he she there that this these not never no only but because since"
            .split(separator: " ").map(String.init))
    /// With one of these, a "no" or a 0 is the size of a change, and not the number itself.
    private static let changes: Set = [
        "new", "more", "change", "changes", "difference", "additional", "extra", "further", "新",
        "变",
    ]
    private static let numerals = [
        ["zero", "零"], ["one", "once", "一"], ["two", "twice", "both", "二", "两"], ["three", "三"],
        ["four", "四"],
        ["five", "五"], ["six", "六"], ["seven", "七"], ["eight", "八"], ["nine", "九"], ["ten", "十"],
    ]

    init(_ typed: String) {
        // A Chinese keyboard types full-width letters, digits and signs.
        let scalars = typed.lowercased().unicodeScalars.map {
            (0xFF01...0xFF5E).contains($0.value) ? Unicode.Scalar($0.value - 0xFEE0) ?? $0 : $0
        }
        // A remark in brackets after the answer is no second answer, and neither is a reason or a contrast.
        text = String(String.UnicodeScalarView(scalars)).replacing(/(\S)\s*\([^()]*\)\W*$/) { $0.1 }
            .replacing(
                /([^\s,])(?:,?\s+because\s|,\s*(?:since|as(?! well)|not|although|though)\s|,?因为|,(?:而不是|不是|不会)).*/
            ) { $0.1 }
            .replacing(/^\s*(?:not\s.+?(?:,?\s+but|,\s*only)\s|不是.+?,?而是)/, with: "")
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

    /// Nil unless it begins with a yes or a no, or is a short answer such as "it does" or "it can't".
    ///
    /// In Chinese, a yes or a no repeats the verb of the `question`. With another verb, as in 会被拒绝 ("it will be refused"), it can mean either.
    func isYes(to question: String) -> Bool? {
        let clause = AnswerWords(
            String(text.drop { !$0.isLetter }.prefix { !",;.!。、".contains($0) })
        ).words
        let chinese = clause.prefix { !$0.allSatisfy(\.isASCII) }
        let particles = Self.fillers.union(Self.yes).union(Self.no).union(
            "以行用了啊吧呀法必须被".map(String.init))
        let verb = chinese.drop(while: particles.contains)
        // The 不 of 不止 ("more than") is the question's own.
        if let first = verb.first, !question.contains(first) || question.contains("不" + first) {
            return nil
        }
        let short =
            /(?:i think )?(?:it|they|he|she) (?:does|do|can|will|wo|would|is|are|has|have)(n? t| ?not)?/
        if let match = clause.joined(separator: " ").wholeMatch(of: short) { return match.1 == nil }
        if let match = words.joined(separator: " ").wholeMatch(of: /i (don t )?think so/) {
            return match.1 == nil
        }
        if let match = text.prefixMatch(of: /\W*no +([a-z]+)/),
            !Self.clauseStarts.contains(String(match.1))
        {
            return nil
        }
        let first = words.first { Self.yes.contains($0) || !Self.fillers.contains($0) } ?? ""
        return Self.yes.contains(first) ? true : Self.no.contains(first) ? false : nil
    }

    /// Whether it is a yes or a no, and nothing else.
    var isOnlyYesOrNo: Bool {
        ["yes", "no", "y", "n", "是", "否"].contains(words.joined())
    }

    /// Whether it only joins words of `own` with words of `others`, as "restarting the shell" joins two options.
    func mixes(_ own: [AnswerWords], with others: [AnswerWords]) -> Bool {
        let foreign = meant.filter { word in
            word != "and" && !own.contains { $0.words.contains(word) }
        }
        return !foreign.isEmpty
            && foreign.allSatisfy { word in others.contains { $0.words.contains(word) } }
    }

    /// The one number that it has, with its unit.
    var amount: Amount? {
        let amounts = words.indices.compactMap { index in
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
        let isZero = Amount("0").map(amount.equals) == true
        return isZero && words.contains(where: Self.changes.contains) ? nil : amount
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
                    amount?.equals($0) == true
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

/// A number with the unit of a time or a size, or without one.
struct Amount {
    private let number: Double
    /// How many seconds or bytes the unit is; nil without a unit.
    private let factor: Double?

    private static let units: [(names: [String], factor: Double)] = [
        (["s", "sec", "secs", "second", "seconds", "秒"], 1),
        (["m", "min", "mins", "minute", "minutes", "分"], 60),
        (["h", "hour", "hours", "小"], 3600), (["k", "ki", "kb", "kib"], 0x1p10),
        (["mi", "mb", "mib"], 0x1p20),
        (["g", "gi", "gb", "gib"], 0x1p30),
    ]

    init?(_ text: String) {
        guard let parts = text.lowercased().wholeMatch(of: /([0-9]+(?:\.[0-9]+)?)(\p{L}*)/),
            let number = Double(parts.1)
        else { return nil }
        (self.number, factor) = (
            number, Self.units.first { $0.names.contains(String(parts.2)) }?.factor
        )
        if factor == nil, !parts.2.isEmpty { return nil }
    }

    var hasUnit: Bool { factor != nil }

    /// Without a unit of its own, it has that of the `expected` amount. A bare expected number is in seconds or bytes.
    func equals(_ expected: Amount) -> Bool {
        guard let factor else { return number == expected.number }
        guard let other = expected.factor else { return number * factor == expected.number }
        return number * factor == expected.number * other
    }
}
