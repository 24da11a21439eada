import API
import Encoding

/// The type of a kustomization file, or of one of its fields.
///
/// Upstream: kubernetes-sigs/kustomize api/types. Kustomize's error messages mention Go types, so each record is named
/// after its Go struct. A field's name is prefixed with the embedded structs that contain the field.
indirect enum KustomizationType: Sendable {
    case text, flag, integer, textMap
    case list(KustomizationType)
    case record(String, [String: KustomizationType])
    /// A field that Kustomize has and Kubarium refuses.
    case unsupported

    static let file = record(
        "Kustomization",
        [
            "TypeMeta.apiVersion": text, "TypeMeta.kind": text,
            "metadata": record(
                "ObjectMeta",
                ["name": text, "namespace": text, "labels": textMap, "annotations": textMap]),
            "resources": list(text), "bases": list(text), "components": list(text),
            "configMapGenerator": list(record("ConfigMapArgs", generator)),
            "secretGenerator": list(record("SecretArgs", generator.merging(["type": text]) { $1 })),
            "generatorOptions": generatorOptions,
            "patches": list(patch), "patchesJson6902": list(patch),
            "patchesStrategicMerge": list(text),
            "namespace": text, "namePrefix": text, "nameSuffix": text,
            "labels": list(label), "commonLabels": textMap, "commonAnnotations": textMap,
            "replicas": list(record("Replica", ["name": text, "count": integer])),
            "images": list(image),
            "buildMetadata": unsupported, "configurations": unsupported, "crds": unsupported,
            "generators": unsupported, "helmChartInflationGenerator": unsupported,
            "helmCharts": unsupported, "helmGlobals": unsupported, "imageTags": unsupported,
            "openapi": unsupported, "replacements": unsupported, "sortOptions": unsupported,
            "transformers": unsupported, "validators": unsupported, "vars": unsupported,
        ])

    private static let generator = [
        "GeneratorArgs.name": text, "GeneratorArgs.namespace": text, "GeneratorArgs.behavior": text,
        "GeneratorArgs.options": generatorOptions,
        "GeneratorArgs.KvPairSources.literals": list(text),
        "GeneratorArgs.KvPairSources.files": list(text),
        "GeneratorArgs.KvPairSources.envs": list(text),
        "GeneratorArgs.KvPairSources.env": unsupported,
    ]
    private static let generatorOptions = record(
        "GeneratorOptions",
        [
            "labels": textMap, "annotations": textMap, "disableNameSuffixHash": flag,
            "immutable": flag,
        ])
    private static let patch = record(
        "Patch", ["path": text, "patch": text, "target": selector, "options": unsupported])
    private static let selector = record(
        "Selector",
        [
            "ResId.Gvk.group": text, "ResId.Gvk.version": text, "ResId.Gvk.kind": text,
            "ResId.name": text, "ResId.namespace": text, "labelSelector": text,
            "annotationSelector": text,
        ])
    private static let label = record(
        "Label",
        [
            "pairs": textMap, "includeSelectors": flag, "includeTemplates": flag,
            "fields": unsupported,
        ])
    private static let image = record(
        "Image",
        ["name": text, "newName": text, "newTag": text, "digest": text, "tagSuffix": unsupported])

    /// Decodes `value` as Go does: field names are case-insensitive, and a field without a value is treated as absent.
    ///
    /// - Throws: If a field is unknown or a value has the wrong type. `owner` and `path` give the location of `value`.
    func decode(_ value: Value, owner: String = "", path: [String] = []) throws(KubectlError)
        -> Value
    {
        switch (self, value) {
        case (.text, .string), (.flag, .bool), (.integer, .int): return value
        case (.text, .null): return ""
        case (.list(let type), .array(let items)):
            var decoded: [Value] = []
            for item in items { decoded.append(try type.decode(item, owner: owner, path: path)) }
            return .array(decoded)
        case (.textMap, .object(let members)):
            var decoded: Value = [:]
            for (key, member) in members {
                decoded[key] = try Self.text.decode(member, owner: owner, path: path)
            }
            return decoded
        case (.record(let name, let fields), .object(let members)):
            var decoded: Value = [:]
            for (key, member) in members.sorted {
                guard
                    let (field, type) = fields.first(where: {
                        Self.key(of: $0.key).lowercased() == key.lowercased()
                    })
                else { throw Self.invalid("unknown field " + GoText.quoted(key)) }
                if member.isNull { continue }
                decoded[Self.key(of: field)] = try type.decode(
                    member, owner: name, path: path + [field])
            }
            return decoded
        case (.unsupported, _):
            let field = path.map(Self.key).joined(separator: ".")
            throw .message("the field \(field) of a kustomization is not supported by Kubarium")
        default:
            let place = ([owner] + path).joined(separator: ".")
            throw Self.invalid(
                "cannot unmarshal \(jsonName(of: value)) into Go "
                    + (path.isEmpty ? "value" : "struct field " + place) + " of type " + goName)
        }
    }

    private static func key(of field: String) -> String {
        String(field.split(separator: ".").last ?? "")
    }

    private static func invalid(_ reason: String) -> KubectlError {
        .message("invalid Kustomization: json: " + reason)
    }

    private func jsonName(of value: Value) -> String {
        switch (value, self) {
        case (.double(let number), .integer): "number \(number)"
        case (.int, _), (.double, _): "number"
        case (.null, _): "null"
        case (.bool, _): "bool"
        case (.string, _): "string"
        case (.array, _): "array"
        case (.object, _): "object"
        }
    }

    private var goName: String {
        switch self {
        case .text: "string"
        case .flag: "bool"
        case .integer: "int64"
        case .textMap: "map[string]string"
        case .list(let type): "[]" + type.goName
        case .record(let name, _): "types." + name
        case .unsupported: "interface {}"
        }
    }
}
