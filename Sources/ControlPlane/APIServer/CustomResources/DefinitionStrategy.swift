import API
import Encoding
import Kinds
import Simulation

/// The strategy for CustomResourceDefinitions.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/registry/customresourcedefinition/strategy.go.
struct DefinitionStrategy: Strategy {
    var hasStatus: Bool { true }
    var generationMembers: [String] { ["spec"] }
    var allowsPlainFinalizers: Bool { true }
    var allowsUnconditionalUpdate: Bool { false }

    private static let spec = DefaultFields("apiextensions/v1.CustomResourceDefinitionSpec")
    private static let names = DefaultFields("apiextensions/v1.CustomResourceDefinitionNames")

    func setDefaults(_ object: inout Value) {
        noteStorage(&object)
        object.editObject { object in
            object.edit("spec") { spec in
                Self.spec.fill(&spec)
                spec.edit("conversion") { conversion in
                    // Upstream's internal type cannot represent an empty `webhook`.
                    if conversion["webhook"] == [:] { conversion["webhook"] = nil }
                    conversion.edit("webhook") { webhook in
                        webhook.edit("clientConfig") { config in
                            config.edit("service") { WebhookKinds.service.fill(&$0) }
                        }
                    }
                }
                spec.edit("names") { names in
                    let kind = names["kind"].string ?? ""
                    guard !kind.isEmpty else { return }
                    Self.names.setDefault("singular", .string(kind.lowercased()), in: &names)
                    Self.names.setDefault("listKind", .string(kind + "List"), in: &names)
                }
            }
        }
    }

    /// If `status.storedVersions` is empty, adds the current storage version.
    private func noteStorage(_ object: inout Value) {
        guard object["status"] != nil, (object["status"]["storedVersions"].array ?? []).isEmpty
        else { return }
        recordStorage(&object)
    }

    /// Records the storage version in the status before any object can be stored.
    func prepareForCreate(_ object: inout Value, _ context: StrategyContext) {
        object["status"] = ["conditions": .null, "acceptedNames": ["plural": "", "kind": ""]]
        recordStorage(&object)
    }

    func prepareForUpdate(_ object: inout Value, old: Value, _ context: StrategyContext) {
        guard context.subresource.isEmpty else { return }
        recordStorage(&object)
    }

    private func recordStorage(_ object: inout Value) {
        let version = CustomDefinition(object).storageVersion
        let stored = object["status"]["storedVersions"].array ?? []
        if !version.isEmpty, !stored.contains(.string(version)) {
            object["status"]["storedVersions"] = .array(stored + [.string(version)])
        }
    }

    func prepareForDelete(_ object: inout Value, now: SimulatedInstant) {
        guard object["metadata"]["deletionTimestamp"] == nil else { return }
        let finalizers = object["metadata"]["finalizers"].array ?? []
        let own = Value.string(CustomDefinition.finalizer)
        if !finalizers.contains(own) {
            object["metadata"]["finalizers"] = .array(finalizers + [own])
        }
        object["status"] = DefinitionStatus.terminating(
            object["status"], isDone: false, "InstanceDeletionPending",
            "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon",
            now: now)
    }

    /// On the first delete request, sets `deletionTimestamp` but no grace period.
    func markDeleted(_ object: inout Value, at timestamp: String) -> Bool {
        guard object["metadata"]["deletionTimestamp"] == nil else { return false }
        object["metadata"]["deletionTimestamp"] = .string(timestamp)
        return true
    }

    func validate(_ object: Value, _ context: StrategyContext) -> [FieldError] {
        let definition = CustomDefinition(object)
        return DefinitionValidation.nameProblems(definition)
            + DefinitionValidation.problems(definition)
    }

    func validateUpdate(
        _ object: Value, old: Value, _ context: StrategyContext
    ) -> [FieldError] {
        let new = CustomDefinition(object)
        let old = CustomDefinition(old)
        guard context.subresource.isEmpty else {
            // Missing names are allowed, because they may not have been accepted yet.
            return DefinitionValidation.namesProblems(new.names, "status.acceptedNames")
                .filter { $0.kind != .required }
        }
        // An unchanged spec is not validated again.
        let problems =
            new.value["spec"] == old.value["spec"] ? [] : DefinitionValidation.problems(new)
        return problems + DefinitionValidation.changes(new, old: old)
    }

    /// Warns once about each unrecognized format, unless the old definition already used it.
    func warnings(for object: Value, old: Value?, _ context: StrategyContext) -> [String] {
        // Most writes change only the status, and parsing a large schema is slow.
        guard object["spec"] != old["spec"] else { return [] }
        var seen = Set(old.map { CustomDefinition($0).foreignFormats } ?? [])
        return CustomDefinition(object).foreignFormats.filter { seen.insert($0).inserted }
            .map { "unrecognized format \(GoText.quoted($0))" }
    }

    /// The name must also be `PLURAL.GROUP`, so `generateName` cannot be used.
    func nameProblems(_ name: String, isPrefix: Bool) -> [String] {
        Names.dns1123Subdomain(NamePrefix.masked(name, isPrefix: isPrefix))
    }
}
