import Encoding
import Patterns

/// Functions on strings, and the search for regular expressions.
extension Builtins {
    mutating func addStrings() {
        add("utf8bytelength") {
            JQValue(try $0.asText("\($0.described) only strings have UTF-8 byte length").utf8.count)
        }
        for (name, letters) in [
            ("ascii_downcase", 65...90 as ClosedRange<UInt8>), ("ascii_upcase", 97...122),
        ] {
            add(name) {
                .string(
                    String(
                        decoding: try $0.asText("explode input must be a string").utf8.map {
                            letters.contains($0) ? $0 ^ 32 : $0
                        }, as: UTF8.self))
            }
        }
        add("explode") {
            JQValue(
                try $0.asText("explode input must be a string").unicodeScalars.map {
                    JQValue(Int($0.value))
                })
        }
        add("implode") {
            let codes = try $0.asItems("implode input must be an array").map {
                try $0.asNumber(
                    "\($0.described) can't be imploded, unicode codepoint needs to be numeric")
            }
            return .string(
                String(
                    String.UnicodeScalarView(
                        codes.map { Unicode.Scalar(UInt32(clamping: $0.whole)) ?? "\u{FFFD}" })))
        }
        for name in ["trim", "ltrim", "rtrim"] {
            add(name) {
                var scalars = ArraySlice(
                    try $0.asText("trim input must be a string").unicodeScalars)
                while name != "rtrim", scalars.first?.properties.isWhitespace == true {
                    scalars.removeFirst()
                }
                while name != "ltrim", scalars.last?.properties.isWhitespace == true {
                    scalars.removeLast()
                }
                return .string(String(String.UnicodeScalarView(scalars)))
            }
        }
        for name in ["startswith", "endswith"] {
            table[name + "/1"] = {
                let texts = try [$0, $1[0]].map {
                    Array(try $0.asText("\(name)() requires string inputs").utf8)
                }
                return .bool(
                    name == "startswith"
                        ? texts[0].starts(with: texts[1])
                        : texts[0].reversed().starts(with: texts[1].reversed()))
            }
        }
        table["split/1"] = {
            guard $0.text != nil, $1[0].text != nil else {
                throw JQError("split input and separator must be strings")
            }
            return try $0.combined(.divide, $1[0])
        }
        table["_matches/2"] = { JQValue(try Self.matches($0, pattern: $1[0], flags: $1[1])) }
    }

    private static func matches(_ input: JQValue, pattern: JQValue, flags: JQValue) throws
        -> [JQValue]
    {
        let bytes = Array(
            try input.asText("\(input.described) cannot be matched, as it is not a string").utf8)
        let (source, letters) = try (
            pattern.asText("\(pattern.described) is not a string"),
            flags.isNull ? "" : flags.asText("\(flags.described) is not a string")
        )
        guard letters.allSatisfy("gimnpslx".contains) else {
            throw JQError("\(letters) is not a valid modifier string")
        }
        if letters.contains("l") { throw JQStop.unsupported("the flag l") }
        var options = RegularExpression.Flags(ignoresCase: letters.contains("i"))
        options.isSpaced = letters.contains("x")
        options.dotMatchesNewline = letters.contains(where: "mp".contains)
        let (expression, found): (RegularExpression, [RegularExpression.Match])
        do throws(RegularExpression.Failure) {
            expression = try RegularExpression(source, syntax: .perl, flags: options)
            if letters.contains(where: "gn".contains) {
                found = try expression.matches(in: bytes, skipsAdjacent: false).filter {
                    !letters.contains("n") || !$0.range.isEmpty
                }
            } else {
                found = try expression.firstMatch(in: bytes).map { [$0] } ?? []
            }
        } catch {
            if case .unsupported = error { throw JQStop.refusal(error.text) }
            throw JQError("Regex failure: \(error.text)")
        }
        // For each byte offset, the number of characters before it.
        let offsets = bytes.reduce(into: [0]) {
            $0.append($0[$0.count - 1] + ($1 & 0xc0 == 0x80 ? 0 : 1))
        }
        func piece(_ range: Range<Int>?) -> [(String, JQValue)] {
            guard let range else {
                return [("offset", JQValue(-1)), ("string", .null), ("length", JQValue(0))]
            }
            return [
                ("offset", JQValue(offsets[range.lowerBound])),
                ("length", JQValue(offsets[range.upperBound] - offsets[range.lowerBound])),
                ("string", .string(String(decoding: bytes[range], as: UTF8.self))),
            ]
        }
        return found.prefix(letters.contains("g") ? .max : 1).map { match in
            let captures = zip(match.groups.dropFirst(), expression.groupNames).map {
                JQValue(JQValue.Members(piece($0) + [("name", $1.map(JQValue.string) ?? .null)]))
            }
            return JQValue(JQValue.Members(piece(match.range) + [("captures", JQValue(captures))]))
        }
    }
}
