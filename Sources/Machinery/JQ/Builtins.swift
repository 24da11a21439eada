import API
import CStandard
import Encoding
import Simulation

/// The jq functions that produce exactly one output from their input and their argument values.
struct Builtins {
    typealias Builtin = @Sendable (_ input: JQValue, _ arguments: [JQValue]) throws -> JQValue

    /// All functions, by signature.
    static let all = Builtins().table
    /// The functions that do not read the values inside their input.
    static let shallow: Set = [
        "type/0", "length/0", "has/1", "keys_unsorted/0", "error/0", "not/0", "_tag/0",
    ]

    var table: [String: Builtin] = [:]

    private init() {
        addStructures()
        addNumbers()
        addFormats()
        addStrings()
        addYQ()
    }

    mutating func add(_ name: String, _ body: @escaping @Sendable (JQValue) throws -> JQValue) {
        table[name + "/0"] = { input, _ in try body(input) }
    }

    private mutating func addStructures() {
        add("error") { throw JQError(value: $0) }
        add("not") { .bool(!$0.isTruthy) }
        add("type") { .string($0.type) }
        add("builtins") { _ in JQValue(Prelude.signatures.map(JQValue.string)) }
        add("length") {
            if case .bool = $0 { throw JQError("\($0.described) has no length") }
            return $0.number.map { .number(Swift.abs($0)) }
                ?? JQValue(
                    $0.text?.unicodeScalars.count ?? $0.items?.count ?? $0.members?.names.count ?? 0
                )
        }
        add("keys_unsorted") {
            guard let entries = try? $0.entries() else {
                throw JQError("\($0.described) has no keys")
            }
            return JQValue(entries.map(\.key))
        }
        add("sort") {
            JQValue(
                try $0.asItems("\($0.described) cannot be sorted, as it is not an array").sorted())
        }
        add("add") { try Self.sum($0.entries().map(\.value)[...]) }
        table["has/1"] = { input, keys in
            if let items = input.items, let number = keys[0].number {
                return .bool(number >= 0 && number < Double(items.count))
            }
            if let members = input.members, let name = keys[0].text {
                return .bool(members[name] != nil)
            }
            guard input.isNull else {
                throw JQError("Cannot check whether \(input.type) has a \(keys[0].type) key")
            }
            return .bool(false)
        }
        table["_grouped/1"] = { input, keys in
            let pairs = try zip(
                keys[0].items ?? [],
                input.asItems(
                    "\(input.described) and \(keys[0].described) cannot be sorted, as they are not both arrays"
                ))
            var groups = [[JQValue]]()
            var last = JQValue?.none
            for (key, item) in pairs.sorted(by: { $0.0 < $1.0 }) {
                if exchange(&last, with: key) == key {
                    groups[groups.count - 1].append(item)
                } else {
                    groups.append([item])
                }
            }
            return JQValue(groups.map(JQValue.init))
        }
        table["bsearch/1"] = { input, wanted in
            let items = try input.asItems("\(input.described) cannot be searched from")
            return JQValue(items.firstIndex(of: wanted[0]) ?? -1 - items.count { $0 < wanted[0] })
        }
    }

    /// Sums each half recursively, so that joining many strings or arrays does not copy each of them many times.
    private static func sum(_ values: ArraySlice<JQValue>) throws -> JQValue {
        guard values.count > 8, !values.contains(where: { $0.number != nil }) else {
            return try values.reduce(.null) { try $0.combined(.add, $1) }
        }
        return try sum(values.prefix(values.count / 2)).combined(
            .add, sum(values.dropFirst(values.count / 2)))
    }

    private mutating func addNumbers() {
        let single: [String: @Sendable (Double) -> Double] = [
            "floor": floor, "ceil": ceil, "round": round, "trunc": trunc, "rint": rint,
            "nearbyint": nearbyint, "fabs": fabs, "sqrt": sqrt, "cbrt": cbrt,
            "exp": exp, "exp2": exp2, "expm1": expm1, "log": log, "log2": log2, "log10": log10,
            "log1p": log1p, "logb": logb,
            "sin": sin, "cos": cos, "tan": tan, "asin": asin, "acos": acos, "atan": atan,
            "sinh": sinh, "cosh": cosh, "tanh": tanh,
            "asinh": asinh, "acosh": acosh, "atanh": atanh, "tgamma": tgamma, "erf": erf,
            "erfc": erfc,
        ]
        for (name, function) in single { add(name) { .number(function(try $0.asNumber())) } }
        let double: [String: @Sendable (Double, Double) -> Double] = [
            "pow": pow, "atan2": atan2, "fmod": fmod, "fmin": fmin, "fmax": fmax, "fdim": fdim,
            "hypot": hypot, "copysign": copysign,
        ]
        for (name, function) in double {
            table[name + "/2"] = { .number(try function($1[0].asNumber(), $1[1].asNumber())) }
        }
        add("infinite") { _ in .number(.infinity) }
        add("nan") { _ in .number(.nan) }
        add("isinfinite") { .bool($0.number?.isInfinite ?? false) }
        add("isnan") { .bool($0.number?.isNaN ?? false) }
        add("isnormal") { .bool($0.number?.isNormal ?? false) }
        add("_negate") {
            guard case .number(let number, let literal) = $0 else {
                throw JQError("\($0.described) cannot be negated")
            }
            return .number(
                literal != nil && number == 0 ? 0 : -number,
                literal: literal.map {
                    $0.hasPrefix("-") || number == 0 ? String($0.drop { $0 == "-" }) : "-" + $0
                })
        }
        add("tonumber") {
            guard let number = $0.number != nil ? $0 : $0.text.flatMap(JQValue.init(literal:))
            else { throw JQError("\($0.described) cannot be parsed as a number") }
            return number
        }
        add("toboolean") {
            guard let flag = Bool($0.plain) else {
                throw JQError("\($0.described) cannot be parsed as a boolean")
            }
            return .bool(flag)
        }
        add("gmtime") { try BrokenTime.parts($0) }
        add("mktime") {
            _ = try $0.asItems("mktime requires array inputs")
            return .number(Double(try BrokenTime.time($0, for: "mktime").secondsSinceEpoch))
        }
        table["strptime/1"] = {
            let complaint = "strptime/1 requires string inputs and arguments"
            return try BrokenTime.parse($0.asText(complaint), as: $1[0].asText(complaint))
        }
    }

    private static func replacing(_ text: String, _ table: [Unicode.Scalar: String]) -> String {
        text.unicodeScalars.map { table[$0] ?? String($0) }.joined()
    }

    private mutating func addFormats() {
        for name in ["tostring", "@text"] { add(name) { .string($0.plain) } }
        for name in ["tojson", "@json"] { add(name) { .string($0.json) } }
        add("fromjson") {
            try JSONReader.value(of: $0.asText("\($0.described) only strings can be parsed"))
        }
        add("@base64") { .string(Base64.encode(Array($0.plain.utf8))) }
        add("@base64d") {
            let digits = $0.plain.prefix { $0 != "=" }
            guard
                let bytes = Base64.decode(
                    digits + String(repeating: "=", count: -digits.utf8.count & 3)),
                !digits.contains(where: \.isWhitespace)
            else {
                throw JQError("\($0.described) is not valid base64 data")
            }
            return .string(String(decoding: bytes, as: UTF8.self))
        }
        add("@html") {
            .string(
                Self.replacing(
                    $0.plain,
                    ["<": "&lt;", ">": "&gt;", "&": "&amp;", "'": "&apos;", "\"": "&quot;"]))
        }
        add("@uri") { .string(URLQuery.encode($0.plain)) }
        add("@urid") { value in
            let parts = value.plain.parts(between: "%")
            let bytes = try parts.dropFirst().flatMap { part in
                guard part.count >= 2, let byte = UInt8(part.prefix(2), radix: 16) else {
                    throw JQError("\(value.described) is not a valid uri encoding")
                }
                return [byte] + part.utf8.dropFirst(2)
            }
            return .string((parts.first ?? "") + String(decoding: bytes, as: UTF8.self))
        }
        addRow("csv", separator: ",") { "\"" + Self.replacing($0, ["\"": "\"\""]) + "\"" }
        addRow("tsv", separator: "\t") {
            Self.replacing($0, ["\\": "\\\\", "\t": "\\t", "\n": "\\n", "\r": "\\r"])
        }
        addRow("sh", separator: " ") { "'" + Self.replacing($0, ["'": "'\\''"]) + "'" }
    }

    private mutating func addRow(
        _ name: String, separator: String, quote: @escaping @Sendable (String) -> String
    ) {
        add("@" + name) { row in
            let cells =
                try name == "sh"
                ? row.items ?? [row]
                : row.asItems("\(row.described) cannot be \(name)-formatted, only array")
            return .string(
                try cells.map {
                    guard $0.items == nil, $0.members == nil else {
                        throw JQError(
                            $0.described
                                + (name == "sh"
                                    ? " can not be escaped for shell"
                                    : " is not valid in a csv row"))
                    }
                    return $0.text.map(quote) ?? ($0.isNull && name != "sh" ? "" : $0.json)
                }.joined(separator: separator))
        }
    }
}
