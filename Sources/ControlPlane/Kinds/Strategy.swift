package import API
package import Simulation

/// The rules that the registry applies to one kind: defaults, validation, updates and deletion.
///
/// The generic store (`ResourceStore`) handles what all kinds share: names, uids, versions, generations, finalizers and
/// graceful deletion. It calls the strategy in this order:
/// ```
/// create   setDefaults, (mutating admission, setDefaults), prepareForCreate, validate, warnings
/// update   setDefaults, (mutating admission, setDefaults), prepareForUpdate, validateUpdate, warnings
/// delete   gracePeriodSeconds
/// ```
/// Objects arrive decoded and canonical (fields in the schema's order), and a strategy must keep them that
/// way. Every requirement has a default, so a kind implements only what is special about it.
package protocol Strategy: Sendable {
    /// Fills in what the client left out. Called on both create and update.
    func setDefaults(_ object: inout Value)

    /// Clears or sets the fields that a client may not control. The name, namespace, uid, creationTimestamp and
    /// generation are already set. If `hasStatus` is true, `status` has already been dropped.
    func prepareForCreate(_ object: inout Value, _ context: StrategyContext)

    /// The validation errors of a new object, apart from its metadata, which has already been checked.
    func validate(_ object: Value, _ context: StrategyContext) -> [FieldError]

    /// Restores the fields that an update may not change. For an ordinary update, `status` has already been
    /// restored. For a status update, everything except `status` and some metadata has already been restored.
    func prepareForUpdate(_ object: inout Value, old: Value, _ context: StrategyContext)

    /// The validation errors of an update. The metadata has already been checked. For an update of
    /// the status, `context.subresource` is `status`.
    func validateUpdate(_ object: Value, old: Value, _ context: StrategyContext) -> [FieldError]

    /// Texts for `Warning` headers.
    func warnings(for object: Value, old: Value?, _ context: StrategyContext) -> [String]

    /// Validates `metadata.name` and returns the error messages. By default it must be a DNS
    /// subdomain.
    func nameProblems(_ name: String, isPrefix: Bool) -> [String]

    /// Whether a finalizer's name may omit the domain, as it may for custom resources.
    var allowsPlainFinalizers: Bool { get }

    /// Whether a PUT creates the object if the object does not exist.
    var allowsCreateOnUpdate: Bool { get }

    /// Whether a PUT without a resourceVersion overwrites the stored object unconditionally.
    var allowsUnconditionalUpdate: Bool { get }

    /// Whether `status` is written separately. If so, a create drops it and an update of the object preserves it.
    var hasStatus: Bool { get }

    /// The metadata fields that a status update cannot change. For most kinds the list is empty.
    var metadataKeptByStatus: [String] { get }

    /// The top-level fields that are never tracked in `managedFields`.
    ///
    /// Upstream: `GetResetFields`, without the fields that `hasStatus` covers.
    var unmanagedMembers: [String] { get }

    /// The top-level fields that increase `metadata.generation` when they change. Empty for kinds that have no
    /// generation, such as ConfigMap and Service.
    var generationMembers: [String] { get }

    /// Whether an update raises `metadata.generation`: by default if one of `generationMembers`
    /// has changed.
    func makesNewGeneration(_ object: Value, old: Value) -> Bool

    /// Changes an object when its deletion is requested; a finalizer added here delays the removal.
    func prepareForDelete(_ object: inout Value, now: SimulatedInstant)

    /// Whether something other than `metadata.finalizers` delays the removal of a deleted object.
    func isHeld(_ object: Value) -> Bool

    /// Marks an object whose deletion is blocked by finalizers. Return false to use the generic marking.
    func markDeleted(_ object: inout Value, at timestamp: String) -> Bool

    /// The grace period for deleting `object`; nil to delete it immediately. `requested` is
    /// `gracePeriodSeconds` of the delete options.
    func gracePeriodSeconds(for object: Value, requested: Int?) -> Int?

    /// Whether a delete without a propagation policy orphans the dependents.
    var orphansByDefault: Bool { get }

    /// The fields that a field selector may use besides `metadata.name` and `metadata.namespace`, such as
    /// `spec.nodeName` and `status.phase`.
    var selectableFields: [String] { get }

    /// The value of a selectable field; by default the string at that path, or "".
    func selectableField(_ field: String, of object: Value) -> String
}

/// The request for which a strategy is called.
package struct StrategyContext: Sendable {
    package var now: SimulatedInstant
    package var user: UserInfo
    package var resource: GroupVersionResource
    /// The subresource, such as `status`, `scale` or `binding`; empty for the object itself.
    package var subresource: String
    /// A new object as the client sent it, before defaulting; nil on update.
    package var sent: Value?
    /// Collects warnings for the client; nil if they are not needed.
    package var warnings: WarningRecorder?
    /// The source of random numbers for values that the server chooses, such as names and ports.
    package var random: RandomStream

    package init(
        now: SimulatedInstant, user: UserInfo, resource: GroupVersionResource,
        subresource: String = "", random: RandomStream
    ) {
        self.now = now
        self.user = user
        self.resource = resource
        self.subresource = subresource
        self.random = random
    }
}

extension Strategy {
    package func setDefaults(_ object: inout Value) {}
    package func prepareForCreate(_ object: inout Value, _ context: StrategyContext) {}
    package func validate(_ object: Value, _ context: StrategyContext) -> [FieldError] { [] }
    package func prepareForUpdate(
        _ object: inout Value, old: Value, _ context: StrategyContext
    ) {}
    package func validateUpdate(
        _ object: Value, old: Value, _ context: StrategyContext
    ) -> [FieldError] { [] }
    package func warnings(
        for object: Value, old: Value?, _ context: StrategyContext
    ) -> [String] { [] }
    package func nameProblems(_ name: String, isPrefix: Bool) -> [String] {
        Names.dns1123Subdomain(isPrefix && name.hasSuffix("-") ? name + "x" : name)
    }
    package var allowsPlainFinalizers: Bool { false }
    package var allowsCreateOnUpdate: Bool { false }
    package var allowsUnconditionalUpdate: Bool { true }
    package var hasStatus: Bool { false }
    package var metadataKeptByStatus: [String] { [] }
    package var unmanagedMembers: [String] { [] }
    package var generationMembers: [String] { [] }
    package func makesNewGeneration(_ object: Value, old: Value) -> Bool {
        generationMembers.contains { object[$0] != old[$0] }
    }
    package func prepareForDelete(_ object: inout Value, now: SimulatedInstant) {}
    package func gracePeriodSeconds(for object: Value, requested: Int?) -> Int? { nil }
    package func isHeld(_ object: Value) -> Bool { false }
    package func markDeleted(_ object: inout Value, at timestamp: String) -> Bool { false }
    package var orphansByDefault: Bool { false }
    package var selectableFields: [String] { [] }
    package func selectableField(_ field: String, of object: Value) -> String {
        var value: Value? = object
        for step in field.split(separator: ".") { value = value[String(step)] }
        return value.string ?? ""
    }
}
