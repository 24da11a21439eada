import API
import Encoding
import Simulation

/// The functions of jq that map an input and the values of their arguments to one output.
struct Builtins {
    typealias Builtin = @Sendable (_ input: Value, _ arguments: [Value]) throws -> Value

    /// By signature.
    static let all = Builtins().table

    /// The functions that do not read the values inside their input.
    static let shallow: Set = ["type/0", "length/0", "has/1", "keys_unsorted/0"]

    private var table: [String: Builtin] = [:]

    private init() {
        addStructures()
        addConversions()
        addStrings()
    }

    private mutating func add(_ name: String, _ body: @escaping @Sendable (Value) throws -> Value) {
        table[name + "/0"] = { input, _ in try body(input) }
    }

    private mutating func addStructures() {
        add("error") { throw JQError(value: $0) }
        add("type") { .string($0.jqType) }
        add("length") {
            if let number = $0.real { return Value(real: abs(number)) }
            return Value(
                count: try $0.isNull
                    ? 0
                    : $0.string?.unicodeScalars.count ?? $0.array?.count ?? $0.object?.count
                        ?? $0.entries().count)
        }
        add("keys_unsorted") { .array(try $0.entries().map(\.key)) }
        add("sort") { .array(try $0.asList().sorted { $0.precedes($1) }) }
        add("reverse") {
            try $0.string.map {
                .string(String(String.UnicodeScalarView($0.unicodeScalars.reversed())))
            } ?? .array($0.asList().reversed())
        }
        add("add") { try Self.sum($0.entries().map(\.value)[...]) }
        table["has/1"] = { input, keys in
            if let items = input.array {
                return .bool(keys[0].int.map(items.indices.contains) ?? false)
            }
            if let object = input.object {
                return .bool(keys[0].string.flatMap { object[$0] } != nil)
            }
            guard input.isNull else {
                throw JQError("Cannot check whether \(input.jqType) has a key")
            }
            return false
        }
        table["_grouped/1"] = {
            let groups = try Dictionary(grouping: zip($1[0].asList(), $0.asList()), by: \.0)
            return .array(
                groups.sorted { $0.key.precedes($1.key) }.map { .array($0.value.map(\.1)) })
        }
    }

    /// Adds by halves, so that joining many strings or arrays does not copy each of them many times.
    private static func sum(_ values: ArraySlice<Value>) throws -> Value {
        guard values.count > 1 else { return values.first ?? .null }
        return try sum(values.prefix(values.count / 2)).combined(
            "+", sum(values.dropFirst(values.count / 2)))
    }

    private mutating func addConversions() {
        for name in ["tostring", "@text"] { add(name) { .string($0.jqText) } }
        for name in ["tojson", "@json"] { add(name) { .string($0.json) } }
        add("fromjson") { try Self.parsed($0, as: "JSON", try? JSONParser.parse($0.asText())) }
        add("tonumber") {
            try Self.parsed($0, as: "a number", Double($0.jqText).map(Value.init(real:)))
        }
        add("@base64") { .string(Base64.encode(Array($0.jqText.utf8))) }
        add("@base64d") {
            let bytes = Base64.decode($0.jqText) ?? Base64.decodeURL($0.jqText[...])
            return try Self.parsed(
                $0, as: "base64", bytes.map { .string(String(decoding: $0, as: UTF8.self)) })
        }
        add("@uri") { .string(URLQuery.encode($0.jqText)) }
        addRow("@csv", separator: ",") { "\"" + $0.replacing("\"", with: "\"\"") + "\"" }
        addRow("@tsv", separator: "\t") {
            $0.unicodeScalars.map {
                ["\\": "\\\\", "\t": "\\t", "\n": "\\n", "\r": "\\r"][$0] ?? String($0)
            }.joined()
        }
        addRow("@sh", separator: " ") { "'" + $0.replacing("'", with: "'\\''") + "'" }
        add("fromdate") {
            try Self.parsed(
                $0, as: "a date", CivilTime(rfc3339: $0.asText()).map { .int($0.secondsSinceEpoch) }
            )
        }
        add("todate") {
            .string(
                CivilTime(secondsSinceEpoch: Int64(max(0, min(try $0.asNumber(), 2e11)))).rfc3339)
        }
        for (name, rule) in [
            ("floor", FloatingPointRoundingRule.down), ("ceil", .up),
            ("round", .toNearestOrAwayFromZero),
        ] {
            add(name) { Value(real: try $0.asNumber().rounded(rule)) }
        }
        add("sqrt") { Value(real: try $0.asNumber().squareRoot()) }
    }

    private static func parsed(_ input: Value, as type: String, _ result: Value?) throws -> Value {
        guard let result else { throw JQError("\(input.described) cannot be parsed as \(type)") }
        return result
    }

    private mutating func addRow(
        _ name: String, separator: String, quote: @escaping @Sendable (String) -> String
    ) {
        add(name) { row in
            .string(
                (row.array ?? [row]).map { $0.string.map(quote) ?? ($0.isNull ? "" : $0.json) }
                    .joined(separator: separator))
        }
    }

    private mutating func addStrings() {
        add("ascii_downcase") {
            .string(try $0.asText().map { $0.isASCII ? $0.lowercased() : String($0) }.joined())
        }
        add("ascii_upcase") {
            .string(try $0.asText().map { $0.isASCII ? $0.uppercased() : String($0) }.joined())
        }
        table["startswith/1"] = { .bool(try $0.asText().utf8.starts(with: $1[0].asText().utf8)) }
        table["endswith/1"] = {
            .bool(try $0.asText().utf8.reversed().starts(with: $1[0].asText().utf8.reversed()))
        }
        table["_between/2"] = {
            Value(texts: try LinearPattern.split($0.asText(), at: Self.matches($0, $1)))
        }
        table["_matches/2"] = {
            .array(
                try Self.matches($0, $1).map { match in
                    let groups = match.groups.map { $0.map(Value.string) ?? .null }
                    return [
                        "offset": Value(count: match.range.lowerBound),
                        "length": Value(count: match.range.count), "string": groups[0],
                        "captures": .array(groups.dropFirst().map { ["string": $0] }),
                    ]
                })
        }
    }

    /// `arguments` are a regular expression and its flags.
    private static func matches(_ input: Value, _ arguments: [Value]) throws -> [LinearPattern
        .Match]
    {
        let flags = arguments[1].string ?? ""
        guard
            let pattern = try? LinearPattern(
                (flags.contains("i") ? "(?i)" : "") + arguments[0].asText())
        else { throw JQError("\(arguments[0].jqText) is not a valid regex") }
        return pattern.allMatches(in: try input.asText(), limit: flags.contains("g") ? .max : 1)
    }
}
