import API
import Kinds

/// Checks that a schema is structural: every field has its type outside of `allOf`, `anyOf`,
/// `oneOf` and `not`, which may only restrict it further.
///
/// ```
/// {type: object, properties: {a: {type: string}}, anyOf: [{required: [a]}]}    structural
/// {type: object, anyOf: [{properties: {a: {type: string}}}]}                   not
/// ```
/// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/schema/validation.go, complete.go.
struct StructureRules {
    private var errors: [FieldError] = []

    /// A schema's position in the object. The position determines which keywords the schema must have.
    private enum Level: String {
        case root = "at the root"
        case field = "for specified object fields"
        case item = "for specified array items"
    }

    /// The errors, sorted as upstream sorts them.
    static func problems(_ schema: Value, at path: FieldPath) -> [FieldError] {
        var rules = StructureRules()
        rules.check(Field(schema, path), .root)
        rules.checkCounterparts(of: schema, path, in: Field(schema, path))
        return rules.errors.sorted { $0.description < $1.description }
    }

    private mutating func check(_ schema: Field, _ level: Level, isInMetadata: Bool = false) {
        let isEmbedded = schema["x-kubernetes-embedded-resource"]
        errors += Self.typeProblems(schema, level)
        errors += Self.patternProblems(schema)
        if isInMetadata, isEmbedded.isTrue {
            errors.append(isEmbedded.forbidden("must not be used inside of resource meta"))
        }
        let isResource = level == .root || isEmbedded.isTrue
        if isResource { errors += Self.resourceProblems(schema, level) }
        for name in schema["properties"].keys {
            check(
                schema["properties"].entry(name), .field,
                isInMetadata: isInMetadata || isResource && name == "metadata")
        }
        if schema["items"].value?.object != nil {
            check(schema["items"], .item, isInMetadata: isInMetadata)
        }
        if schema["additionalProperties"].value?.object != nil {
            check(schema["additionalProperties"], .field, isInMetadata: isInMetadata)
        }
        for (nested, path) in Junctors.nested(in: Self.withoutIntOrString(schema), at: schema.path)
        { checkNested(Field(nested, path)) }
    }

    @Findings
    private static func typeProblems(_ schema: Field, _ level: Level) -> [FieldError] {
        let type = schema["type"]
        let isFree = schema["x-kubernetes-preserve-unknown-fields"]
        let isEmbedded = schema["x-kubernetes-embedded-resource"]
        let isIntOrString = schema["x-kubernetes-int-or-string"].isTrue
        if isEmbedded.isTrue, type.text != "object" {
            let detail = "must be object if x-kubernetes-embedded-resource is true"
            type.isEmpty ? type.required(detail) : type.invalid(detail)
        } else if type.isEmpty, !isFree.isTrue, !isIntOrString {
            type.required("must not be empty \(level.rawValue)")
        } else if level == .root, !type.isEmpty, type.text != "object" {
            type.invalid("must be object at the root")
        }
        if type.text == "array", !schema["items"].isSet {
            schema["items"].required("must be specified")
        }
        for flag in [isFree, isEmbedded] where isIntOrString && flag.isTrue {
            flag.invalid("must be false if x-kubernetes-int-or-string is true")
        }
    }

    private static func patternProblems(_ schema: Field) -> [FieldError] {
        let pattern = schema["pattern"]
        guard !pattern.isEmpty else { return [] }
        do throws(LinearPattern.Failure) { _ = try LinearPattern(pattern.text) } catch {
            return [
                pattern.invalid(
                    "must be a valid regular expression, but isn't: \(error.description)")
            ]
        }
        return []
    }

    // MARK: - Whole resources

    @Findings
    private static func resourceProblems(_ schema: Field, _ level: Level) -> [FieldError] {
        let additional = schema["additionalProperties"]
        if additional.isSet {
            additional.forbidden(
                level == .root
                    ? "must not be used at the root"
                    : "must not be used if x-kubernetes-embedded-resource is set")
        }
        if schema["x-kubernetes-embedded-resource"].isTrue, schema["properties"].isEmpty,
            !schema["x-kubernetes-preserve-unknown-fields"].isTrue
        {
            schema["properties"].required(
                "must not be empty if x-kubernetes-embedded-resource is true without "
                    + "x-kubernetes-preserve-unknown-fields")
        }
        for (name, wanted) in [
            ("apiVersion", "string"), ("kind", "string"), ("metadata", "object"),
        ] {
            let member = schema["properties"].entry(name)
            if member.isSet, member["type"].text != wanted {
                member["type"].invalid("must be \(wanted)", showing: .string(member["type"].text))
            }
        }
        if level == .root, !isPlain(metadata: schema["properties"].entry("metadata")) {
            schema["properties"].entry("metadata").forbidden(
                "must not specify anything other than name and generateName, but metadata is "
                    + "implicitly specified")
        }
    }

    private static func isPlain(metadata: Field) -> Bool {
        Set(metadata.keys).isSubset(of: ["type", "properties", "default"])
            && Set(metadata["properties"].keys).isSubset(of: ["name", "generateName"])
    }

    // MARK: - Inside of allOf, anyOf, oneOf and not

    /// The only alternatives that may specify types. These alternatives accompany
    /// `x-kubernetes-int-or-string`, for the benefit of clients that do not support that extension.
    private static let intOrString: Value = [["type": "integer"], ["type": "string"]]

    private static func withoutIntOrString(_ schema: Field) -> Value {
        var rest = schema.value ?? .null
        if rest["anyOf"] == intOrString { rest["anyOf"] = nil }
        if var all = rest["allOf"].array, all.first?["anyOf"] == intOrString {
            all[0]["anyOf"] = nil
            rest["allOf"] = .array(all)
        }
        return rest
    }

    /// The keywords that are forbidden inside `allOf`, `anyOf`, `oneOf` and `not`, grouped by the
    /// word that their error message uses.
    private static let outside: KeyValuePairs = [
        "empty": [
            "type", "title", "description", "x-kubernetes-list-map-keys",
            "x-kubernetes-validations",
        ],
        "undefined": [
            "default", "x-kubernetes-list-type", "x-kubernetes-map-type",
        ],
        "false": [
            "nullable", "x-kubernetes-preserve-unknown-fields", "x-kubernetes-embedded-resource",
            "x-kubernetes-int-or-string",
        ],
    ]

    private mutating func checkNested(_ schema: Field) {
        for (wanted, names) in Self.outside {
            errors += names.map { schema[$0] }.filter(\.isSet)
                .map { $0.forbidden("must be \(wanted) to be structural") }
        }
        let additional = schema["additionalProperties"]
        if additional.isSet, additional.value != false {
            errors.append(additional.forbidden("must be undefined to be structural"))
        }
        errors += Self.patternProblems(schema)
        for name in schema["properties"].keys {
            let property = schema["properties"].entry(name)
            if name == "metadata" {
                errors.append(property.forbidden("must not be specified in a nested context"))
            }
            checkNested(property)
        }
        if schema["items"].isSet { checkNested(schema["items"]) }
        for (nested, path) in Junctors.nested(in: schema.value ?? .null, at: schema.path) {
            checkNested(Field(nested, path))
        }
    }

    /// Checks that each field in a root-level `allOf`, `anyOf`, `oneOf` or `not` is also declared in the root schema.
    private mutating func checkCounterparts(
        of schema: Value, _ path: FieldPath, in structure: Field
    ) {
        for (nested, path) in Junctors.nested(in: schema, at: path) {
            checkMembers(of: Field(nested, path), in: structure)
            checkCounterparts(of: nested, path, in: structure)
        }
    }

    private mutating func checkMembers(of nested: Field, in structure: Field) {
        var members = nested["properties"].keys.map {
            (nested["properties"].entry($0), structure["properties"].entry($0))
        }
        if nested["items"].isSet { members.append((nested["items"], structure["items"])) }
        for (member, counterpart) in members {
            guard counterpart.isSet else {
                errors.append(
                    counterpart.required("because it is defined in \(member.path)"))
                continue
            }
            checkMembers(of: member, in: counterpart)
            checkCounterparts(of: member.value ?? .null, member.path, in: counterpart)
        }
    }
}
