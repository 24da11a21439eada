import API
import Encoding
import Userland

/// A chart's `values.schema.json`.
///
/// Source: JSON Schema 2020-12 and draft 7, in which `format` is not validated. The error messages are Helm's.
///
/// When an `anyOf` or `oneOf` fails, Helm also lists why each alternative failed.
struct ValuesSchema {
    private let root: Value
    private var budget = WorkBudget()
    private static let refused = [
        "unevaluatedProperties", "unevaluatedItems", "dependentSchemas", "$dynamicRef",
        "prefixItems", "minContains", "maxContains",
    ]

    init(_ file: [UInt8]) throws {
        do { root = try JSONParser.parse(Manifest.text(of: file)) } catch {
            throw HelmError("cannot load values.schema.json: \(error)")
        }
    }

    func problems(of values: Value) throws -> [String] {
        var copy = self
        return try copy.check(ChartValues.plain(values), root, at: "")
    }

    private mutating func check(_ value: Value, _ schema: Value, at path: String) throws -> [String]
    {
        try budget.enter()
        defer { budget.leave() }
        if let keyword = Self.refused.first(where: { schema[$0] != nil }) {
            throw HelmError("\(keyword) in values.schema.json is not supported by Kubarium")
        }
        var own = try Self.ownProblems(value, schema)
        var inner: [String] = []
        for (member, rule, name) in try parts(of: value, schema) {
            inner += try check(member, rule, at: name.map { "\(path)/\($0)" } ?? path)
        }
        if let choices = schema["anyOf"].array,
            try !choices.contains(where: { try accepts(value, $0) })
        {
            own.append("'anyOf' failed")
        }
        if let choices = schema["oneOf"].array,
            try choices.filter({ try accepts(value, $0) }).count != 1
        {
            own.append("'oneOf' failed")
        }
        if let rule = schema["not"], try accepts(value, rule) { own.append("'not' failed") }
        if let rule = schema["contains"],
            try value.array?.contains(where: { try accepts($0, rule) }) == false
        {
            own.append("no items match contains schema")
        }
        if let condition = schema["if"],
            let rule = schema[try accepts(value, condition) ? "then" : "else"]
        {
            inner += try check(value, rule, at: path)
        }
        return own.map { "- at '\(path)': \($0)" } + inner
    }

    private mutating func accepts(_ value: Value, _ schema: Value) throws -> Bool {
        try check(value, schema, at: "").isEmpty
    }

    /// The additional schemas that the value, or one of its members, must satisfy.
    private func parts(of value: Value, _ schema: Value) throws -> [(Value, Value, name: String?)] {
        var parts: [(Value, Value, name: String?)] = schema.list("allOf").map { (value, $0, nil) }
        if let reference = schema["$ref"].string {
            guard reference.hasPrefix("#"),
                let rule = reference.dropFirst().split(separator: "/").reduce(
                    root as Value?, { $0[String($1)] })
            else {
                throw HelmError(
                    "the reference \(reference) is not in values.schema.json, and other files are not supported by Kubarium"
                )
            }
            parts.append((value, rule, nil))
        }
        for (name, member) in (value.object ?? Object()).sorted {
            let rules = try Self.rules(for: name, in: schema)
            parts +=
                (rules.isEmpty
                ? [schema["additionalProperties"]].compactMap(\.self).filter { $0 != false }
                : rules).map { (member, $0, name) }
            if let rule = schema["propertyNames"] { parts.append((.string(name), rule, nil)) }
        }
        for (index, item) in (value.array ?? []).enumerated() {
            if let rule = schema["items"].array.map({ $0.dropFirst(index).first })
                ?? schema["items"]
            {
                parts.append((item, rule, String(index)))
            }
        }
        return parts
    }

    private static func rules(for name: String, in schema: Value) throws -> [Value] {
        try [schema["properties"][name]].compactMap(\.self)
            + (schema["patternProperties"].object ?? Object()).filter {
                try LinearPattern($0.name).matches(name)
            }.map(\.value)
    }

    private static func ownProblems(_ value: Value, _ schema: Value) throws -> [String] {
        func shown(_ value: Value) -> String {
            value.string.map { "'\($0)'" } ?? JSONWriter.text(value)
        }
        func listed(_ names: [String]) -> String { names.map { "'\($0)'" }.joined(separator: ", ") }
        guard schema != false else { return ["false schema"] }
        let types = schema["type"].string.map { [$0] } ?? schema.texts("type")
        guard
            types.isEmpty || types.contains(type(of: value))
                || types.contains("integer") && value.int != nil
        else {
            return ["got \(type(of: value)), want \(types.joined(separator: " or "))"]
        }
        var problems = limitProblems(value, schema)
        if let allowed = schema["enum"].array ?? schema["const"].map({ [$0] }),
            !allowed.contains(value)
        {
            problems.append(
                "value must be " + (allowed.count > 1 ? "one of " : "")
                    + allowed.map(shown).joined(separator: ", "))
        }
        if let text = value.string, let pattern = schema["pattern"].string,
            try !LinearPattern(pattern).matches(text)
        {
            problems.append("'\(text)' does not match pattern '\(pattern)'")
        }
        if let items = value.array, schema["uniqueItems"] == true, Set(items).count < items.count {
            problems.append("two items are equal")
        }
        guard let names = value.object?.sorted.map(\.0) else { return problems }
        let needed =
            schema.texts("required")
            + names.flatMap {
                (schema["dependentRequired"] ?? schema["dependencies"])?.texts($0) ?? []
            }
        let missing = needed.filter { !names.contains($0) }
        if !missing.isEmpty {
            problems.append(
                "missing \(missing.count == 1 ? "property" : "properties") \(listed(missing))")
        }
        let extra = try names.filter {
            try schema["additionalProperties"] == false && rules(for: $0, in: schema).isEmpty
        }
        return problems
            + (extra.isEmpty ? [] : ["additional properties \(listed(extra)) not allowed"])
    }

    private static func limitProblems(_ value: Value, _ schema: Value) -> [String] {
        typealias Limit = (keyword: String, measure: Double?, holds: (Double, Double) -> Bool)
        var limits: [Limit] = [
            ("minimum", value.real, { $0 >= $1 }), ("maximum", value.real, { $0 <= $1 }),
            ("exclusiveMinimum", value.real, { $0 > $1 }),
            ("exclusiveMaximum", value.real, { $0 < $1 }),
            ("multipleOf", value.real, { ($0 / $1).rounded() == $0 / $1 }),
        ]
        for (noun, count) in [
            ("Length", value.string?.unicodeScalars.count), ("Items", value.array?.count),
            ("Properties", value.object?.count),
        ] {
            limits.append(("min" + noun, count.map(Double.init), { $0 >= $1 }))
            limits.append(("max" + noun, count.map(Double.init), { $0 <= $1 }))
        }
        return limits.compactMap { limit in
            guard let measure = limit.measure, let bound = schema[limit.keyword]?.real,
                !limit.holds(measure, bound)
            else { return nil }
            return
                "\(limit.keyword): got \(JSONWriter.text(Value(real: measure))), want \(JSONWriter.text(Value(real: bound)))"
        }
    }

    private static func type(of value: Value) -> String {
        switch value {
        case .null: "null"
        case .bool: "boolean"
        case .int, .double: "number"
        case .string: "string"
        case .array: "array"
        case .object: "object"
        }
    }
}
