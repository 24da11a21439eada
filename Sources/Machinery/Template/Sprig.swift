import API
import Encoding
package import Simulation

/// The functions that Helm's charts use besides Go's own.
///
/// Upstream: Masterminds/sprig; helm pkg/engine funcs.go.
/// Differs: charts have no functions for certificates, passwords' hashes, time zones or TOML, and
/// `lookup` finds nothing; a missing function is reported as not defined.
package struct Sprig {
    private typealias Function = TemplateFunction

    /// By name.
    package private(set) var all: [String: TemplateFunction] = [:]

    /// Dates and random strings come from `simulation`.
    package init(_ simulation: Simulation) {
        addControl()
        addStrings()
        addCutting()
        addEncodings()
        addNumbers()
        addLists()
        addMaps()
        addChanging(simulation)
    }

    private mutating func addControl() {
        all["include"] = .text(2) { try $0.run.include($0.text(0), $0.cell ?? Cell($0[1])) }
        all["tpl"] = .text(2) {
            try $0.run.set.add($0.text(0), as: "tpl")
            return try $0.run.include("tpl", Cell($0[1])).replacing("<no value>", with: "")
        }
        all["required"] = Function(2) {
            if $0[1].isNull || $0[1] == "" { throw TemplateError(try $0.text(0)) }
            return $0[1]
        }
        all["fail"] = Function(1) { throw TemplateError(try $0.text(0)) }
        all["lookup"] = Function(4) { _ in [:] }
        all["default"] = Function(1, orMore: true) { $0.values.last(where: \.isTrue) ?? $0[0] }
        all["empty"] = Function(1) { .bool(!$0[0].isTrue) }
        all["coalesce"] = Function(0, orMore: true) { $0.values.first(where: \.isTrue) ?? .null }
        all["ternary"] = Function(3) { $0[$0[2].isTrue ? 0 : 1] }
        all["typeOf"] = .text(1) { GoText.typeName(of: $0[0]) }
        all["typeIs"] = Function(2) { .bool(try $0.text(0) == GoText.typeName(of: $0[1])) }
        all["kindOf"] = .text(1) { Self.kind(of: $0[0]) }
        all["kindIs"] = Function(2) { .bool(try $0.text(0) == Self.kind(of: $0[1])) }
        all["semverCompare"] = Function(2) {
            .bool(try SemanticVersion($0.text(1)).satisfies($0.text(0)))
        }
    }

    private static func kind(of value: Value) -> String {
        value.isNull
            ? "invalid"
            : value.array != nil
                ? "slice" : value.object != nil ? "map" : GoText.typeName(of: value)
    }

    private static func words(_ values: [Value]) -> [String] {
        values.filter { !$0.isNull }.map(GoText.plain)
    }

    private static func replace(
        _ old: String, with new: String, in text: String, _ call: Function.Arguments
    ) throws -> String {
        try join(text.parts(between: old), new, call)
    }

    /// `fooBar baz` as `foo_bar_baz`, with `separator` between the words.
    private static func lowerWords(_ text: String, separator: String) -> String {
        let letters = Array(text)
        return letters.indices.map { index in
            if " _-".contains(letters[index]) { return separator }
            let before = index > 0 ? letters[index - 1] : " "
            let endsAcronym =
                before.isUppercase && letters.dropFirst(index + 1).first?.isLowercase == true
            let startsWord = letters[index].isUppercase && (before.isLowercase || endsAcronym)
            return (startsWord ? separator : "") + letters[index].lowercased()
        }.joined()
    }

    private static func join(_ parts: [String], _ separator: String, _ call: Function.Arguments)
        throws -> String
    {
        try call.run.budget.charge(bytes: separator.utf8.count, times: parts.count)
        return parts.joined(separator: separator)
    }

    private static func repeated(_ text: String, _ call: Function.Arguments) throws -> String {
        try call.run.budget.charge(bytes: text.utf8.count, times: call.int(0))
        return String(repeating: text, count: max(0, try call.int(0)))
    }

    private mutating func addStrings() {
        all["toString"] = .text(1) { GoText.plain($0[0]) }
        all["quote"] = .text(0, orMore: true) {
            Self.words($0.values).map { GoText.quoted($0) }.joined(separator: " ")
        }
        all["squote"] = .text(0, orMore: true) {
            Self.words($0.values).map { "'\($0)'" }.joined(separator: " ")
        }
        all["cat"] = .text(0, orMore: true) { Self.words($0.values).joined(separator: " ") }
        all["upper"] = .text(1) { try $0.text(0).uppercased() }
        all["lower"] = .text(1) { try $0.text(0).lowercased() }
        all["title"] = .text(1) {
            try zip(" " + $0.text(0), $0.text(0)).map { $0.isLetter ? String($1) : $1.uppercased() }
                .joined()
        }
        all["snakecase"] = .text(1) { Self.lowerWords(try $0.text(0), separator: "_") }
        all["kebabcase"] = .text(1) { Self.lowerWords(try $0.text(0), separator: "-") }
        all["nospace"] = .text(1) { try $0.text(0).filter { !$0.isWhitespace } }
        all["repeat"] = .text(2) { try Self.repeated($0.text(1), $0) }
        all["replace"] = .text(3) {
            try Self.replace($0.text(0), with: $0.text(1), in: $0.text(2), $0)
        }
        for (name, start) in [("indent", ""), ("nindent", "\n")] {
            all[name] = .text(2) {
                let blanks = try Self.repeated(" ", $0)
                return try start + blanks
                    + Self.replace("\n", with: "\n" + blanks, in: $0.text(1), $0)
            }
        }
        all["contains"] = Function(2) {
            .bool(try $0.text(0).isEmpty || $0.text(1).parts(between: $0.text(0)).count > 1)
        }
        all["hasPrefix"] = Function(2) { .bool(try $0.text(1).utf8.starts(with: $0.text(0).utf8)) }
        all["hasSuffix"] = Function(2) {
            .bool(try $0.text(1).utf8.reversed().starts(with: $0.text(0).utf8.reversed()))
        }
        all["regexMatch"] = Function(2) { .bool(try $0.pattern().matches($0.text(1))) }
        all["regexFind"] = .text(2) { try $0.pattern().finds(in: $0.text(1), limit: 1).first ?? "" }
        for (name, expands) in [("regexReplaceAll", true), ("regexReplaceAllLiteral", false)] {
            all[name] = .text(3) { call in
                let (text, new) = try (call.text(1), call.text(2))
                try call.run.budget.charge(bytes: new.utf8.count, times: text.utf8.count)
                return try call.pattern().replacing(in: text) { expands ? $0.expand(new) : new }
            }
        }
    }

    /// These count code points, because to Swift CR LF is one `Character`.
    private mutating func addCutting() {
        @Sendable func trim(_ text: String, _ isCut: (Unicode.Scalar) -> Bool) -> String {
            String(
                String.UnicodeScalarView(
                    text.unicodeScalars.drop(while: isCut).reversed().drop(while: isCut).reversed())
            )
        }
        all["trim"] = .text(1) { trim(try $0.text(0), \.properties.isWhitespace) }
        all["trimAll"] = .text(2) { try trim($0.text(1), Set($0.text(0).unicodeScalars).contains) }
        all["trimPrefix"] = .text(2) {
            let (start, text) = try ($0.text(0).unicodeScalars, $0.text(1).unicodeScalars)
            return String(text.dropFirst(text.starts(with: start) ? start.count : 0))
        }
        all["trimSuffix"] = .text(2) {
            let (end, text) = try ($0.text(0).unicodeScalars, $0.text(1).unicodeScalars)
            return String(
                text.dropLast(text.reversed().starts(with: end.reversed()) ? end.count : 0))
        }
        all["trunc"] = .text(2) {
            let (count, text) = try ($0.int(0), $0.text(1).unicodeScalars)
            return String(
                count < 0 ? text.suffix(Int(clamping: count.magnitude)) : text.prefix(count))
        }
        all["substr"] = .text(3) {
            let (start, end) = try ($0.int(0), $0.int(1))
            return String(
                try $0.text(2).unicodeScalars.prefix(end < 0 ? .max : end).dropFirst(max(0, start)))
        }
        all["base"] = .text(1) { String(try $0.text(0).split(separator: "/").last ?? ".") }
        all["join"] = .text(2) { try Self.join(Self.words($0[1].array ?? [$0[1]]), $0.text(0), $0) }
        all["splitList"] = Function(2) { Value(texts: try $0.text(1).parts(between: $0.text(0))) }
        all["split"] = Function(2) {
            .object(
                Object(
                    uniqueMembers: try $0.text(1).parts(between: $0.text(0)).enumerated().map {
                        ("_\($0)", .string($1))
                    }))
        }
    }

    private mutating func addEncodings() {
        all["toYaml"] = .text(1) { String(YAMLWriter.write($0[0]).dropLast()) }
        all["toJson"] = .text(1) { JSONWriter.text($0[0], sortedKeys: true) }
        all["toRawJson"] = .text(1) { JSONWriter.text($0[0], sortedKeys: true, escapesHTML: false) }
        all["toPrettyJson"] = .text(1) {
            String(decoding: JSONWriter.pretty($0[0], sortedKeys: true), as: UTF8.self)
        }
        all["fromYaml"] = Function(1) { try YAMLParser.parse($0.text(0)) }
        all["fromJson"] = Function(1) { try JSONParser.parse($0.text(0)) }
        all["b64enc"] = .text(1) { Base64.encode(Array(try $0.text(0).utf8)) }
        all["b64dec"] = .base64Decoding
        all["sha1sum"] = .text(1) { Digest.sha1.hex(Array(try $0.text(0).utf8)) }
        all["sha256sum"] = .text(1) { Digest.sha256.hex(Array(try $0.text(0).utf8)) }
    }

    private mutating func addNumbers() {
        @Sendable func real(_ value: Value) -> Double {
            value.real ?? Double(value.string ?? "") ?? 0
        }
        @Sendable func whole(_ value: Value) -> Int {
            value.int ?? Int(exactly: real(value).rounded(.towardZero)) ?? 0
        }
        func fold(_ step: @escaping @Sendable (Int, Int) -> Int?) -> Function {
            Function(1, orMore: true) { call in
                Value(
                    count: try call.values.dropFirst().reduce(whole(call[0])) {
                        guard let next = step($0, whole($1)) else {
                            throw TemplateError("integer divide by zero")
                        }
                        return next
                    })
            }
        }
        for name in ["int", "int64", "atoi"] {
            all[name] = Function(1) { Value(count: whole($0[0])) }
        }
        all["float64"] = Function(1) { Value(real: real($0[0])) }
        all["floor"] = Function(1) { Value(real: real($0[0]).rounded(.down)) }
        all["ceil"] = Function(1) { Value(real: real($0[0]).rounded(.up)) }
        all["add1"] = Function(1) { Value(count: whole($0[0]) &+ 1) }
        all["add"] = fold { $0 &+ $1 }
        all["sub"] = fold { $0 &- $1 }
        all["mul"] = fold { $0 &* $1 }
        all["div"] = fold { $1 == 0 ? nil : $0.dividedReportingOverflow(by: $1).partialValue }
        all["mod"] = fold {
            $1 == 0 ? nil : $0.remainderReportingOverflow(dividingBy: $1).partialValue
        }
        all["max"] = fold { max($0, $1) }
        all["min"] = fold { min($0, $1) }
        all["until"] = Function(1) {
            try $0.run.budget.charge(bytes: 32, times: $0.int(0))
            return .array((0..<max(0, try $0.int(0))).map(Value.init(count:)))
        }
        all["untilStep"] = Function(3) { call in
            guard try call.int(2) != 0 else { return [] }
            let (start, end, step) = try (call.int(0), call.int(1), call.int(2))
            let count = (Double(end) - Double(start)) / Double(step)
            try call.run.budget.charge(bytes: 32, times: Int(max(0, min(count, 1e9))))
            return .array(stride(from: start, to: end, by: step).map(Value.init(count:)))
        }
    }

    private mutating func addLists() {
        for name in ["list", "tuple"] {
            all[name] = Function(0, orMore: true) { .array($0.values) }
        }
        all["first"] = Function(1) { try $0.list(0).first ?? .null }
        all["last"] = Function(1) { try $0.list(0).last ?? .null }
        all["rest"] = Function(1) { .array(Array(try $0.list(0).dropFirst())) }
        all["reverse"] = Function(1) { .array(try $0.list(0).reversed()) }
        all["append"] = Function(2) { .array(try $0.list(0) + [$0[1]]) }
        all["prepend"] = Function(2) { .array(try [$0[1]] + $0.list(0)) }
        all["concat"] = Function(0, orMore: true) { .array(try $0.values.indices.flatMap($0.list)) }
        all["compact"] = Function(1) { .array(try $0.list(0).filter(\.isTrue)) }
        all["has"] = Function(2) { .bool(try $0.list(1).contains($0[0])) }
        all["without"] = Function(1, orMore: true) { call in
            .array(try call.list(0).filter { !call.values.contains($0) })
        }
        all["sortAlpha"] = Function(1) { Value(texts: Self.words(try $0.list(0)).sorted()) }
        all["toStrings"] = Function(1) { Value(texts: Self.words($0[0].array ?? [$0[0]])) }
        all["uniq"] = Function(1) {
            var seen: Set<Value> = []
            return .array(try $0.list(0).filter { seen.insert($0).inserted })
        }
    }

    private mutating func addMaps() {
        all["dict"] = Function(0, orMore: true) { call in
            .object(
                Object(
                    stride(from: 1, to: call.values.count, by: 2).map {
                        (GoText.plain(call[$0 - 1]), call[$0])
                    }))
        }
        all["get"] = Function(2) { try $0.map(0)[$0.text(1)] ?? "" }
        for (name, count) in [("set", 3), ("unset", 2)] {
            all[name] = Function(count) {
                var map = try $0.map(0)
                map[try $0.text(1)] = $0.values.dropFirst(2).first
                return .object(map)
            }
        }
        all["pluck"] = Function(1, orMore: true) { call in
            .array(try call.values.dropFirst().compactMap { $0[try call.text(0)] })
        }
        all["hasKey"] = Function(2) { .bool(try $0.map(0)[$0.text(1)] != nil) }
        all["keys"] = Function(1) { Value(texts: try $0.map(0).sorted.names) }
        all["values"] = Function(1) { .array(try $0.map(0).sorted.map(\.value)) }
        for (name, keeps) in [("pick", true), ("omit", false)] {
            all[name] = Function(1, orMore: true) { call in
                .object(
                    Object(
                        uniqueMembers: try call.map(0).filter {
                            call.values.contains(.string($0.name)) == keeps
                        }))
            }
        }
        all["merge"] = Function(1, orMore: true) {
            $0.values.filter(\.isTrue).reduce([:]) { $1.overlaid(with: $0) }
        }
        all["mergeOverwrite"] = Function(1, orMore: true) {
            $0.values.filter(\.isTrue).reduce([:]) { $0.overlaid(with: $1) }
        }
        all["deepCopy"] = Function(1) { $0[0] }
        all["dig"] = Function(3, orMore: true) { call in
            call.values.dropLast(2).reduce(call.values.last) { $0[GoText.plain($1)] }
                ?? call[call.values.count - 2]
        }
    }

    /// The functions whose result changes from call to call. A time is its RFC 3339 text.
    private mutating func addChanging(_ simulation: Simulation) {
        let (letters, digits) = (
            "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ", "0123456789"
        )
        let random = simulation.random("sprig")
        for (name, signs) in [
            ("randAlphaNum", Array(letters + digits)), ("randAlpha", Array(letters)),
            ("randNumeric", Array(digits)),
        ] {
            all[name] = .text(1) {
                String(try Self.repeated(" ", $0).map { _ in signs[random.int(in: signs.indices)] })
            }
        }
        all["uuidv4"] = .text(0) { _ in random.uuid() }
        all["now"] = .text(0) { _ in CivilTime(simulation.now).rfc3339 }
        all["htmlDate"] = .text(1) { String(try $0.text(0).prefix(10)) }
        all["date"] = .text(2) { call in
            let time = CivilTime(rfc3339: try call.text(1)) ?? CivilTime(simulation.now)
            let parts = [
                "2006": time.year, "01": time.month, "02": time.day, "15": time.hour,
                "04": time.minute, "05": time.second,
            ]
            return try LinearPattern("2006|0[1245]|15").replacing(in: call.text(0)) {
                padded(parts[$0.expand("$0")] ?? 0, 2)
            }
        }
    }
}
