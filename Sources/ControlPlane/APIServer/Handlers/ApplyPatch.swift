import API
import Kinds

/// Validates the body of a server-side apply request and applies it to an object.
///
/// Upstream: kubernetes apiserver/pkg/endpoints/handlers/patch.go applyPatcher.
struct ApplyPatch: Sendable {
    /// The applied configuration as the client sent it, without defaults.
    private(set) var config: Value
    /// The error for a duplicate key in the body; nil if the body has no duplicates or validation ignores them.
    private let repeatedKey: String?
    private let validation: BodyDecoder.Validation
    private let warnings: WarningRecorder
    private let resource: ServedResource
    private let subresource: String
    private let manager: String
    private let isForced: Bool
    private let now: String

    /// Pass `kind` if the body's expected kind is not the resource's kind, for example if the body is a Scale.
    ///
    /// - Throws: 400 if the body is not an object of the kind; 500, like upstream, if it has unknown fields.
    init(
        _ context: RequestContext, _ options: RequestOptions, kind: GroupVersionKind? = nil,
        resource: ServedResource, subresource: String, now: String
    ) throws(Status) {
        self.resource = resource
        self.subresource = subresource
        self.now = now
        manager = context.fieldManager
        warnings = context.warnings
        isForced = options.force
        config = try Self.body(context.request)
        let expected = kind ?? resource.groupVersionKind
        let given = GroupVersionKind(
            apiVersion: config["apiVersion"].string ?? "", kind: config["kind"].string ?? "")
        guard given == expected else {
            throw .badRequest("invalid object type: \(given)")
        }
        guard config["metadata"]["managedFields"] ?? .null == .null else {
            throw .badRequest("metadata.managedFields must be nil")
        }
        if config["metadata"]["managedFields"] != nil { config["metadata"]["managedFields"] = nil }
        let shape = kind.map { MergeShape(of: $0) } ?? resource.mergeShape
        if let problem = AppliedObjectCheck(config, shape).text {
            let metadata = ObjectMeta(config["metadata"] ?? .object(Object()))
            throw .plainInternal(
                "failed to create typed patch object (\(metadata.namespace)/\(metadata.name); "
                    + "\(given)): " + problem)
        }
        validation = options.validation
        repeatedKey = validation == .ignore ? nil : Self.repeatedKey(context.request)
    }

    /// A copy of this request with a different body.
    func with(_ config: Value) -> ApplyPatch {
        var patch = self
        patch.config = config
        return patch
    }

    /// A copy without the metadata fields `names`, so that this request cannot own them.
    func without(metadata names: [String]) -> ApplyPatch {
        var patch = self
        for name in names where config["metadata"][name] != nil {
            patch.config["metadata"][name] = nil
        }
        return patch
    }

    /// Applies the configuration to `live` and updates `managedFields`. `live` is nil for a new object.
    ///
    /// - Throws: 409 if other managers own fields that would change; 400 if strict validation finds a duplicate key.
    func apply(to live: Value?) async throws(Status) -> Value {
        let kind = resource.groupVersionKind
        var live =
            live ?? ["kind": .string(kind.kind), "apiVersion": .string(kind.apiVersion)]
        var fields = ManagedFields(live["metadata"]["managedFields"]) ?? ManagedFields()
        if live["metadata"]["managedFields"] != nil { live["metadata"]["managedFields"] = nil }
        if fields.isEmpty { fields = beforeFirstApply(live) }
        let outcome = try await ServerSideApply(
            shape: resource.mergeShape, versions: resource.fieldVersions,
            part: { FieldTracking.part(of: $0, resource, subresource) }
        ).apply(config, to: live, fields, as: entry(of: manager, "Apply", FieldSet()))
        if !isForced, !outcome.conflict.isEmpty {
            let conflict = outcome.conflict.subtracting(fieldsOfKubectl(live))
            if !conflict.isEmpty { throw conflict.status }
        }
        var object = outcome.hasChanged ? outcome.object : live
        if manager == LastApplied.manager, subresource.isEmpty {
            LastApplied.update(&object, with: config)
        }
        var managers = outcome.fields
        managers.capUpdaters()
        object["metadata"]["managedFields"] = managers.value
        if let repeatedKey {
            if validation == .strict {
                throw .badRequest("error strict decoding YAML: \(repeatedKey)")
            }
            warnings.add([repeatedKey])
        }
        return object
    }

    /// If an object has no managers when it is first applied, assigns its existing fields to a
    /// placeholder manager. Changing one of those fields then causes a conflict.
    private func beforeFirstApply(_ live: Value) -> ManagedFields {
        let comparison = FieldComparison(
            from: resource.emptyObject, to: FieldTracking.part(of: live, resource, subresource),
            shape: resource.mergeShape)
        var fields = ManagedFields()
        if !comparison.changed.isEmpty {
            fields.entries = [
                entry(of: "before-first-apply", "Update", comparison.changed)
            ]
        }
        return fields
    }

    private func entry(
        of manager: String, _ operation: String, _ fields: FieldSet
    ) -> ManagedFields.Entry {
        ManagedFields.Entry(
            manager, operation, resource, subresource: subresource, now: now, fields)
    }

    /// The fields that kubectl may change without force, because it set them by client-side apply.
    private func fieldsOfKubectl(_ live: Value) -> FieldSet {
        manager == LastApplied.manager
            ? LastApplied.fields(of: live, resource.mergeShape) : FieldSet()
    }

    // MARK: - The body

    private static func body(_ request: APIRequest) throws(Status) -> Value {
        let value: Value
        switch request.body {
        case .value(let tree): value = tree
        case .none: value = .object(Object())
        case .bytes(let bytes):
            do { value = try YAMLParser.parse(String(decoding: bytes, as: UTF8.self)) } catch {
                throw .badRequest("error decoding YAML: error converting YAML to JSON: \(error)")
            }
        }
        if value.isNull { return .object(Object()) }
        guard value.object != nil else {
            throw .badRequest(
                "error decoding YAML: error unmarshaling JSON: while decoding JSON: "
                    + "json: cannot unmarshal \(value.jsonTypeName) into Go value of type "
                    + "map[string]interface {}")
        }
        return value
    }

    /// The error message for a duplicate key in the body.
    private static func repeatedKey(_ request: APIRequest) -> String? {
        guard case .bytes(let bytes) = request.body else { return nil }
        do {
            _ = try YAMLParser.parse(
                String(decoding: bytes, as: UTF8.self), rejectsDuplicates: true)
            return nil
        } catch { return "error converting YAML to JSON: \(error)" }
    }
}
