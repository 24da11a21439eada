import API
import Encoding

/// The compiled definition of one served version of a custom resource.
///
/// Rebuilt whenever the definition changes; requests in flight keep the old one.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/customresource_handler.go crdInfo.
final class CustomKind: Sendable {
    let resource: GroupVersionResource
    let kind: String
    let listKind: String
    let isNamespaced: Bool
    let schema: StructuralSchema
    /// The schema's CEL validation rules; nil if it has none.
    let rules: RuleTree?
    let hasStatus: Bool
    let scale: ScalePaths?
    let columns: CustomColumns
    /// The fields that field selectors may use, such as `spec.color`.
    let selectableFields: [String]
    /// The warning for clients of a deprecated version; nil for other versions.
    let deprecationWarning: String?
    /// Whether the definition is being deleted. No new objects can be created then.
    let isTerminating: Bool

    /// `version` is a member of `spec.versions` of `definition`.
    init(_ definition: CustomDefinition, version: Value) {
        let name = version["name"].string ?? ""
        resource = GroupVersionResource(
            group: definition.group, version: name, resource: definition.names.plural)
        kind = definition.names.kind
        listKind = definition.names.listKind
        isNamespaced = definition.isNamespaced
        schema = StructuralSchema(version["schema"]["openAPIV3Schema"] ?? .object(Object()))
        rules = RuleTree(schema)
        hasStatus = version["subresources"]["status"].object != nil
        scale = version["subresources"]["scale"].map { ScalePaths($0) }
        columns = CustomColumns(version["additionalPrinterColumns"].array ?? [])
        selectableFields = (version["selectableFields"].array ?? []).compactMap {
            $0["jsonPath"].string.map { String($0.drop { $0 == "." }) }
        }
        let isDeprecated = version["deprecated"].bool ?? false
        let said = version["deprecationWarning"].string
        deprecationWarning =
            isDeprecated ? said ?? "\(definition.group)/\(name) \(kind) is deprecated" : nil
        isTerminating = definition.isTerminating
    }

    var groupVersionKind: GroupVersionKind { GroupVersionKind(resource.groupVersion, kind: kind) }

    // MARK: - Objects on their way in and out

    /// Decodes a received object: checks its kind, normalizes its metadata, removes unknown fields,
    /// and sorts all fields.
    ///
    /// - Throws: 400 if the value is not an object of this version.
    func decode(_ value: Value, duplicates: [String] = []) throws(Status) -> DecodedObject {
        guard value.object != nil else {
            throw .badRequest(
                "the object provided is unrecognized (must be of type \(kind)): couldn't get "
                    + "version/kind; json parse error: not an object")
        }
        guard let given = value["kind"].string, !given.isEmpty else {
            throw .badRequest("Object 'Kind' is missing in '\(GoText.json(value))'")
        }
        let version = value["apiVersion"].string ?? ""
        guard version == resource.groupVersion.description else {
            throw .badRequest(
                "the API version in the data (\(version)) does not match the expected API version "
                    + "(\(resource.groupVersion))")
        }
        var object = value
        var problems = duplicates.map { "duplicate field \"\($0)\"" }
        if let metadata = value["metadata"] {
            let decoded = try Schema.shared.decodeMetadata(metadata, of: groupVersionKind)
            object["metadata"] = decoded.value
            problems += decoded.strictErrors
        }
        let pruned = schema.pruned(object)
        problems += pruned.unknown.sorted().map { "unknown field \"\($0)\"" }
        return DecodedObject(value: pruned.value.sortedThroughout, strictErrors: problems)
    }

    /// Converts a stored object to the form that this version serves.
    ///
    /// The definition may have changed since the object was stored, so unknown fields are pruned
    /// and defaults are applied again.
    func served(_ stored: Value) -> Value {
        var object = stored
        object["apiVersion"] = .string(resource.groupVersion.description)
        // A bookmark has only a resourceVersion, so it is not pruned or defaulted.
        guard stored["metadata"]["name"] != nil else { return object }
        object = schema.pruned(object).value
        schema.setDefaults(&object)
        return object
    }
}

/// The requested or accepted names of a custom resource.
struct CustomNames: Hashable, Sendable {
    var plural: String
    var singular: String
    var kind: String
    var listKind: String
    var shortNames: [String]
    var categories: [String]

    init(_ value: Value?) {
        func text(_ name: String) -> String { value[name].string ?? "" }
        func list(_ name: String) -> [String] { (value[name].array ?? []).compactMap(\.string) }
        plural = text("plural")
        singular = text("singular")
        kind = text("kind")
        listKind = text("listKind")
        shortNames = list("shortNames")
        categories = list("categories")
    }

    /// The names as a value, in schema order and without empty fields.
    var value: Value {
        var value = Object([("plural", .string(plural))])
        if !singular.isEmpty { value["singular"] = .string(singular) }
        if !shortNames.isEmpty { value["shortNames"] = .array(shortNames.map(Value.string)) }
        value["kind"] = .string(kind)
        if !listKind.isEmpty { value["listKind"] = .string(listKind) }
        if !categories.isEmpty { value["categories"] = .array(categories.map(Value.string)) }
        return .object(value)
    }
}

/// A typed view of a CustomResourceDefinition.
struct CustomDefinition: Sendable {
    let value: Value

    init(_ value: Value) { self.value = value }

    static let resource = GroupVersionResource(
        group: "apiextensions.k8s.io", version: "v1", resource: "customresourcedefinitions")
    /// The finalizer that keeps a definition until all its objects are deleted.
    static let finalizer = "customresourcecleanup.apiextensions.k8s.io"

    var name: String { value["metadata"]["name"].string ?? "" }
    var group: String { value["spec"]["group"].string ?? "" }
    var isNamespaced: Bool { value["spec"]["scope"].string == "Namespaced" }
    /// The accepted names.
    var names: CustomNames { CustomNames(value["status"]["acceptedNames"]) }
    var requestedNames: CustomNames { CustomNames(value["spec"]["names"]) }
    var versions: [Value] { value["spec"]["versions"].array ?? [] }
    var storageVersion: String {
        versions.first { $0["storage"].bool == true }.flatMap { $0["name"].string } ?? ""
    }
    var isTerminating: Bool { value["metadata"]["deletionTimestamp"].string != nil }
    var isEstablished: Bool { condition("Established") == "True" }

    func condition(_ type: String) -> String? {
        value["status"]["conditions"]?.item(where: "type", is: type)
            .flatMap { $0["status"].string }
    }

    /// The schemas of the versions that have one.
    var schemas: [StructuralSchema] {
        versions.compactMap { $0["schema"]["openAPIV3Schema"].map(StructuralSchema.init) }
    }

    /// The unrecognized `format` values in the definition's schemas.
    var foreignFormats: [String] { schemas.flatMap(\.foreignFormats) }

    /// The kinds that are served, in the order of the versions.
    var kinds: [CustomKind] {
        versions.filter { $0["served"].bool == true }.map { CustomKind(self, version: $0) }
    }
}
