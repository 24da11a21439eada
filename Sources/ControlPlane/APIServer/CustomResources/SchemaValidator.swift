import API
import Encoding

/// Validates a value against a schema, with the messages of upstream's OpenAPI validation.
///
/// Values that an update does not change are not validated again ("ratcheting"): a stricter schema
/// does not make it impossible to change another field.
///
/// Upstream: kube-openapi pkg/validation/validate;
/// apiextensions-apiserver/pkg/apiserver/validation.
struct SchemaValidator {
    private(set) var errors: [FieldError] = []

    /// All validation errors of `value`. `path` is its location, and is empty for a whole object.
    static func problems(
        _ value: Value, _ schema: StructuralSchema, at path: FieldPath = "", old: Value? = nil
    ) -> [FieldError] {
        var validator = SchemaValidator()
        validator.check(value, schema, path, old: old)
        return validator.errors
    }

    private mutating func check(
        _ value: Value, _ schema: StructuralSchema, _ path: FieldPath, old: Value?
    ) {
        if let old, old == value { return }
        // After a type error, the checks that apply to the value's actual type still run.
        checkType(value, schema, path)
        if value.isNull { return schema.isNullable ? checkEnum(value, schema, path) : () }
        checkJunctors(value, schema, path)
        switch value {
        case .string(let text): checkString(text, schema, path)
        case .int(let number): checkNumber(Double(number), value, schema, path)
        case .double(let number): checkNumber(number, value, schema, path)
        case .array(let items): checkItems(items, schema, path, old: old?.array)
        default: break
        }
        checkEnum(value, schema, path)
        if case .object(let object) = value { checkMembers(object, schema, path, old: old?.object) }
    }

    private mutating func invalid(_ path: FieldPath, _ value: Value, _ text: String) {
        errors.append(.invalid(path, value, "\(path) in body \(text)"))
    }

    // MARK: - Types

    private mutating func checkType(
        _ value: Value, _ schema: StructuralSchema, _ path: FieldPath
    ) {
        let wanted = schema.isIntOrString ? ["integer", "string"] : [schema.type]
        if wanted == [""] || (value.isNull && schema.isNullable) { return }
        let given = Self.typeName(value)
        let fits = wanted.contains(given) || (given == "integer" && wanted.contains("number"))
        let isNumeric = schema.type == "integer" || schema.type == "number"
        switch (value, schema.knownFormat) {
        case (.string, _?) where !isNumeric, (.array, _?) where !isNumeric:
            // Strings are left to the format check, and lists are accepted.
            return
        case (.string, _), (.array, _), (_, nil):
            if !fits { wrongType(path, wanted.joined(separator: ","), given) }
        case (_, let format?):
            if !fits { wrongType(path, format, Self.formatName(value)) }
        }
    }

    private mutating func wrongType(_ path: FieldPath, _ wanted: String, _ given: String) {
        errors.append(
            .typeInvalid(
                path, .string(given),
                "\(path) in body must be of type \(wanted): \(GoText.quoted(given))"))
    }

    private static func typeName(_ value: Value) -> String {
        switch value {
        case .null: "null"
        case .bool: "boolean"
        case .int: "integer"
        case .double(let number): isWhole(number) ? "integer" : "number"
        case .string: "string"
        case .array: "array"
        case .object: "object"
        }
    }

    /// The name of a value's Go type in error messages about formats.
    private static func formatName(_ value: Value) -> String {
        switch value {
        case .int: "int64"
        case .double: "float64"
        default: ""
        }
    }

    /// Whether `number` is an integer in the range where floating-point numbers represent integers exactly.
    private static func isWhole(_ number: Double) -> Bool {
        number == number.rounded() && number.magnitude < 9_007_199_254_740_992
    }

    private mutating func checkEnum(
        _ value: Value, _ schema: StructuralSchema, _ path: FieldPath
    ) {
        guard let allowed = schema.source["enum"].array, !allowed.contains(value) else { return }
        errors.append(
            .notSupported(
                path, value, supported: allowed.map { $0.string ?? GoText.json($0) }))
    }

    // MARK: - Scalars

    private mutating func checkString(
        _ text: String, _ schema: StructuralSchema, _ path: FieldPath
    ) {
        let source = schema.source
        let length = text.unicodeScalars.count
        // Only the first of these errors is reported.
        if let most = source["maxLength"].int, length > most {
            errors.append(.tooLong(path, limit: most))
        } else if let least = source["minLength"].int, length < least {
            invalid(path, .string(text), "should be at least \(least) chars long")
        } else if let pattern = schema.pattern, !pattern.matches(text) {
            invalid(path, .string(text), "should match '\(pattern.source)'")
        }
        if let format = schema.knownFormat, !StringFormat.accepts(text, format: format) {
            wrongType(path, format, text)
        }
    }

    private mutating func checkNumber(
        _ number: Double, _ value: Value, _ schema: StructuralSchema, _ path: FieldPath
    ) {
        let source = schema.source
        checkRange(number, schema, path)
        if let limit = Self.number(source["maximum"]) {
            let isExclusive = source["exclusiveMaximum"].bool ?? false
            if isExclusive ? number >= limit : number > limit {
                let words = isExclusive ? "less than" : "less than or equal to"
                invalid(path, value, "should be \(words) \(Self.shown(source["maximum"]))")
            }
        }
        if let limit = Self.number(source["minimum"]) {
            let isExclusive = source["exclusiveMinimum"].bool ?? false
            if isExclusive ? number <= limit : number < limit {
                let words = isExclusive ? "greater than" : "greater than or equal to"
                invalid(path, value, "should be \(words) \(Self.shown(source["minimum"]))")
            }
        }
        if let factor = Self.number(source["multipleOf"]), factor != 0 {
            let quotient = number / factor
            if quotient != quotient.rounded() {
                invalid(path, value, "should be a multiple of \(Self.shown(source["multipleOf"]))")
            }
        }
    }

    /// Checks that an integer is within the range that its format allows.
    private mutating func checkRange(
        _ number: Double, _ schema: StructuralSchema, _ path: FieldPath
    ) {
        guard schema.type == "integer" else { return }
        let format = schema.knownFormat
        let fits = format == "int32" ? Int32(exactly: number) != nil : Int64(exactly: number) != nil
        guard !fits else { return }
        let shown = format.map { "with format \($0)" } ?? "(default format)"
        errors.append(
            .invalid("<nil>", "", "Checked value must be of type integer \(shown) in \(path)"))
    }

    private static func number(_ value: Value?) -> Double? {
        switch value {
        case .int(let number): Double(number)
        case .double(let number): number
        default: nil
        }
    }

    private static func shown(_ value: Value?) -> String { value.map(GoText.plain) ?? "" }

    // MARK: - Lists

    private mutating func checkItems(
        _ items: [Value], _ schema: StructuralSchema, _ path: FieldPath, old: [Value]?
    ) {
        let source = schema.source
        for (index, item) in items.enumerated() {
            guard let itemSchema = schema.items else { break }
            let before = Self.counterpart(of: item, in: old, schema)
            check(item, itemSchema, path.index(index), old: before)
        }
        if let least = source["minItems"].int, items.count < least {
            invalid(path, .int(Int64(items.count)), "should have at least \(least) items")
        }
        if let most = source["maxItems"].int, items.count > most {
            errors.append(.tooMany(path, count: items.count, limit: most))
        }
        checkUnique(items, schema, path)
    }

    /// Finds the item in the old list that has the same keys as the new item. Only lists of type `map` have keys.
    static func counterpart(
        of item: Value, in old: [Value]?, _ schema: StructuralSchema
    ) -> Value? {
        guard let old, schema.listType == "map" else { return nil }
        return old.first { candidate in
            schema.listMapKeys.allSatisfy { candidate[$0] == item[$0] }
        }
    }

    /// Checks that a set has no duplicate items, and a map list has no duplicate keys.
    private mutating func checkUnique(
        _ items: [Value], _ schema: StructuralSchema, _ path: FieldPath
    ) {
        guard ["set", "map"].contains(schema.listType) else { return }
        var seen: Set<Value> = []
        for (index, item) in items.enumerated() {
            var key = item
            if schema.listType == "map" {
                guard item.object != nil else {
                    errors.append(
                        .invalid(
                            path.index(index), item,
                            "must be an object for an array of list-type map"))
                    return
                }
                key = .object(
                    Object(
                        schema.listMapKeys.sorted().compactMap { name in
                            (item[name] ?? schema.items?.property(name)?.defaultValue)
                                .map { (name, $0) }
                        }))
            }
            if !seen.insert(key).inserted { errors.append(.duplicate(path.index(index), key)) }
        }
    }

    // MARK: - Objects

    private mutating func checkMembers(
        _ object: Object, _ schema: StructuralSchema, _ path: FieldPath, old: Object?
    ) {
        let source = schema.source
        if let least = source["minProperties"].int, object.count < least {
            invalid(path, .int(Int64(object.count)), "should have at least \(least) properties")
        }
        if let most = source["maxProperties"].int, object.count > most {
            errors.append(.tooMany(path, count: object.count, limit: most))
        }
        for (name, value) in object.sorted {
            guard let known = schema.member(name) else { continue }
            check(value, known, path.child(name), old: old?[name])
        }
        for name in (source["required"].array ?? []).compactMap(\.string)
        where object[name] == nil {
            errors.append(.required(path.child(name)))
        }
        if schema.isEmbeddedResource { checkEmbedded(object, path) }
    }

    private mutating func checkEmbedded(_ object: Object, _ path: FieldPath) {
        for name in ["apiVersion", "kind"] where object[name].string ?? "" == "" {
            errors.append(.required(path.child(name)))
        }
        if let version = object["apiVersion"].string, version.count(where: { $0 == "/" }) > 1 {
            errors.append(
                .invalid(
                    path.child("apiVersion"), .string(version),
                    "unexpected GroupVersion string: \(version)"))
        }
        errors += MetadataRules.labelProblems(
            object["metadata"]["labels"], path.child("metadata").child("labels"))
    }

    // MARK: - allOf, anyOf, oneOf, not

    /// Adds an error about `allOf`, `anyOf`, `oneOf` or `not`. Upstream gives it the field path `<nil>`.
    private mutating func junctor(_ path: FieldPath, _ text: String) {
        errors.append(.invalid("<nil>", "", "\(GoText.quoted(path.description)) must \(text)"))
    }

    private mutating func checkJunctors(
        _ value: Value, _ schema: StructuralSchema, _ path: FieldPath
    ) {
        func tried(_ schemas: [StructuralSchema]) -> [[FieldError]] {
            schemas.map { Self.problems(value, $0, at: path) }
        }
        if !schema.anyOf.isEmpty {
            let results = tried(schema.anyOf)
            if !results.contains(where: \.isEmpty) {
                junctor(path, "validate at least one schema (anyOf)")
                errors += Self.nearest(results)
            }
        }
        if !schema.oneOf.isEmpty {
            let results = tried(schema.oneOf)
            let valid = results.count { $0.isEmpty }
            if valid != 1 {
                let found = valid == 0 ? "Found none valid" : "Found \(valid) valid alternatives"
                junctor(path, "validate one and only one schema (oneOf). \(found)")
                if valid == 0 { errors += Self.nearest(results) }
            }
        }
        if !schema.allOf.isEmpty {
            let results = tried(schema.allOf)
            errors += results.flatMap { $0 }
            let valid = results.count { $0.isEmpty }
            if valid < results.count {
                junctor(
                    path,
                    "validate all the schemas (allOf)" + (valid == 0 ? ". None validated" : ""))
            }
        }
        if let not = schema.not, Self.problems(value, not, at: path).isEmpty {
            junctor(path, "not validate the schema (not)")
        }
    }

    /// The errors of the alternative with the fewest errors. If there is a tie, the first alternative is used.
    private static func nearest(_ results: [[FieldError]]) -> [FieldError] {
        results.min { $0.count < $1.count } ?? []
    }
}
