import API

/// A strategy put together from parts, for kinds whose rules are only defaults and checks.
///
/// Kinds that need more (`PodStrategy`, `ServiceStrategy`, ...) implement `Strategy` themselves.
struct KindRules: Strategy {
    typealias Defaults = @Sendable (inout Object) -> Void
    typealias Stamp = @Sendable (inout Value, _ old: Value?, StrategyContext) -> Void
    typealias Validation = @Sendable (Value) -> [FieldError]
    typealias UpdateValidation = @Sendable (_ new: Value, _ old: Value) -> [FieldError]

    var hasStatus = true
    /// The status of a new object; nil for kinds without one.
    var initialStatus: Value?
    var metadataKeptByStatus: [String] = []
    var generationMembers: [String] = []
    /// The metadata fields that also increase the generation when they change.
    var generationMetadata: [String] = []
    var allowsCreateOnUpdate = false
    var allowsUnconditionalUpdate = true
    var orphansByDefault = false
    var nameRule: @Sendable (String) -> [String] = { Names.dns1123Subdomain($0) }
    /// Modifies a new object just before it is validated.
    var preparation: Defaults?
    /// Sets values that only the server knows, such as the time of a change. `old` is nil for a new object.
    var stamp: Stamp?
    var defaults: Defaults?
    var validation: Validation?
    /// Checks that apply only when an object is created.
    var creationValidation: Validation?
    /// Checks that compare an update with the old object. `validation` also runs for updates.
    var updateValidation: UpdateValidation?
    var statusValidation: UpdateValidation?
    var warningTexts: (@Sendable (_ new: Value, _ old: Value?) -> [String])?

    func makesNewGeneration(_ object: Value, old: Value) -> Bool {
        // An empty list is stored as null.
        func stored(_ member: Value?) -> Value? { member.array?.isEmpty == true ? .null : member }
        return generationMembers.contains { stored(object[$0]) != stored(old[$0]) }
            || generationMetadata.contains { object["metadata"][$0] != old["metadata"][$0] }
    }

    func setDefaults(_ object: inout Value) {
        if let defaults { object.editObject(defaults) }
    }

    func prepareForCreate(_ object: inout Value, _ context: StrategyContext) {
        if let initialStatus { object["status"] = initialStatus }
        if let preparation { object.editObject(preparation) }
        stamp?(&object, nil, context)
    }

    func prepareForUpdate(_ object: inout Value, old: Value, _ context: StrategyContext) {
        stamp?(&object, old, context)
    }

    func validate(_ object: Value, _ context: StrategyContext) -> [FieldError] {
        (validation?(object) ?? []) + (creationValidation?(object) ?? [])
    }

    func validateUpdate(
        _ object: Value, old: Value, _ context: StrategyContext
    ) -> [FieldError] {
        if context.subresource == "status" { return statusValidation?(object, old) ?? [] }
        return (validation?(object) ?? []) + (updateValidation?(object, old) ?? [])
    }

    func warnings(for object: Value, old: Value?, _ context: StrategyContext) -> [String] {
        if context.subresource == "status" { return [] }
        // Do not repeat the warnings if the update leaves the generation unchanged.
        if let old, !generationMembers.isEmpty, !makesNewGeneration(object, old: old) { return [] }
        return warningTexts?(object, old) ?? []
    }

    func nameProblems(_ name: String, isPrefix: Bool) -> [String] {
        nameRule(NamePrefix.masked(name, isPrefix: isPrefix))
    }
}

/// Helps to validate name prefixes (`generateName`).
package enum NamePrefix {
    /// Replaces a prefix's trailing dash with a letter for validation, because the server will append a suffix.
    package static func masked(_ name: String, isPrefix: Bool) -> String {
        isPrefix && name.utf8.count > 1 && name.hasSuffix("-") ? name.dropLast() + "a" : name
    }
}
