import Encoding

/// Reads the compact form in which `SchemaData` keeps the types of a group.
///
/// ```
/// PodSpec
///  volumes 1 []Volume map:name patch:merge,retainKeys:name
///  restartPolicy 3 string omit enum:Always|Never|OnFailure
/// ```
///
/// An unindented line names a type, with `whole` if server-side apply replaces the type as a whole. A field line has a
/// name, a protobuf path or `-`, a type and options. The type `[]T` is a list, `{}T` is a map, and a bare name is a
/// type of the same group. `schemaOrArray` and `any` are `FieldSchema.Message`s. The options are `!` (required),
/// `atomic`/`set`/`map:keys` (kind of list), `patch:strategy:key`, `whole`/`parts` (how server-side apply merges the
/// field), `omit`/`zero`/`null`/`keep` (rule for zero values), `enum:values` and `default:json`.
struct SchemaText {
    private let group: String

    /// Returns the types in `text`. Only their names are parsed at this point.
    static func entries(group: String, text: String) -> [SchemaEntry] {
        let reader = SchemaText(group: group)
        let bytes = Array(text.utf8)
        let newline = UInt8(ascii: "\n")
        let space = UInt8(ascii: " ")
        let starts = bytes.indices.filter {
            ($0 == 0 || bytes[$0 - 1] == newline) && bytes[$0] > space
        }
        return zip(starts, starts.dropFirst() + [bytes.count]).map { start, end in
            let lines = bytes[start..<end]
            let name = group + "." + String(decoding: lines.prefix { $0 > space }, as: UTF8.self)
            return SchemaEntry(name) {
                reader.type(name, lines: String(decoding: lines, as: UTF8.self))
            }
        }
    }

    private func type(_ name: String, lines: String) -> TypeSchema {
        let words = lines.parts(between: "\n", omittingEmpty: true).map {
            $0.parts(between: " ", omittingEmpty: true)
        }
        return TypeSchema(
            name: name, fields: words.dropFirst().filter { $0.count >= 3 }.map(field),
            isAtomic: words[0].count > 1)
    }

    private func field(_ words: [String]) -> FieldSchema {
        let type = type(words[2])
        let options = words.dropFirst(3)
        /// What follows `name:` in one of the options.
        func detail(_ name: String) -> String? {
            options.first { $0.hasPrefix(name) }.map { String($0.dropFirst(name.count)) }
        }
        let list: FieldSchema.ListKind? =
            options.contains("atomic")
            ? .atomic
            : options.contains("set")
                ? .set : detail("map:").map { .map(keys: $0.parts(between: ",")) }
        return FieldSchema(
            name: words[0], type: type,
            protobufPath: words[1].parts(between: "/").compactMap { Int($0) },
            isRequired: options.contains("!"), list: list,
            patch: detail("patch:").map(Self.patchRule),
            allowed: detail("enum:")?.parts(between: "|") ?? [],
            defaultValue: detail("default:").flatMap { try? JSONParser.parse($0) },
            isAtomic: options.contains("whole"), isGranular: options.contains("parts"),
            zero: Self.zeroRule(of: type, options), message: FieldSchema.Message(rawValue: words[2])
        )
    }

    private static func zeroRule(
        of type: FieldType, _ options: ArraySlice<String>
    ) -> FieldSchema.ZeroRule {
        if options.contains("omit") { return .omitted }
        if options.contains("zero") { return .written }
        if options.contains("null") { return .writtenAsNull }
        switch type {
        case .array, .map:
            return options.contains("!") || options.contains("keep") ? .kept : .omitted
        default: return .kept
        }
    }

    /// Reads `merge,retainKeys:name`.
    private static func patchRule(_ text: String) -> FieldSchema.PatchRule {
        let parts = text.parts(between: ":")
        let strategies = parts[0].parts(between: ",")
        return FieldSchema.PatchRule(
            merges: strategies.contains("merge"), retainsKeys: strategies.contains("retainKeys"),
            mergeKey: parts.dropFirst().first)
    }

    private func type(_ text: String) -> FieldType {
        switch text.utf8.first {
        case UInt8(ascii: "["): return .array(type(String(text.dropFirst(2))))
        case UInt8(ascii: "{"): return .map(type(String(text.dropFirst(2))))
        default: break
        }
        switch text {
        case "string": return .string
        case "bool": return .bool
        case "int32": return .int32
        case "int64": return .int64
        case "double": return .double
        case "bytes": return .bytes
        case "quantity": return .quantity
        case "intOrString": return .intOrString
        case "time": return .time
        case "microTime": return .microTime
        case "raw", "fieldsV1", "json", "any", "schemaOrArray", "schemaOrBool": return .any
        default:
            let isQualified = text.utf8.contains(UInt8(ascii: "/"))
            return .object(isQualified ? text : "\(group).\(text)")
        }
    }
}
