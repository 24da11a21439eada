package import API
package import Simulation

/// The rules that the registry applies to one kind: defaults, validation, updates and deletion.
///
/// The generic store (`ResourceStore`) does what is the same for all: names, uids, versions,
/// generations, finalizers, graceful deletion. It asks the strategy in this order:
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

    /// Clears or sets the fields that a client may not control. Name, namespace, uid, creationTimestamp and
    /// generation are set already; `status` is dropped already when `hasStatus`.
    func prepareForCreate(_ object: inout Value, _ context: StrategyContext)

    /// The validation errors of a new object, apart from its metadata, which has already been checked.
    func validate(_ object: Value, _ context: StrategyContext) -> [FieldError]

    /// Restores the fields that an update may not change. `status` has already been restored. For the
    /// subresource `status`, all other fields have been restored instead, apart from some metadata.
    func prepareForUpdate(_ object: inout Value, old: Value, _ context: StrategyContext)

    /// The validation errors of an update. The metadata has already been checked. For an update of
    /// the status, `context.subresource` is `status`.
    func validateUpdate(_ object: Value, old: Value, _ context: StrategyContext) -> [FieldError]

    /// Texts for `Warning` headers.
    func warnings(for object: Value, old: Value?, _ context: StrategyContext) -> [String]

    /// Validates `metadata.name` and returns the error messages. By default it must be a DNS
    /// subdomain.
    func nameProblems(_ name: String, isPrefix: Bool) -> [String]

    /// Whether a finalizer needs no domain, as for custom resources.
    var allowsPlainFinalizers: Bool { get }

    /// Whether a PUT to a name that does not exist creates the object.
    var allowsCreateOnUpdate: Bool { get }

    /// Whether a PUT without a resourceVersion overwrites whatever is there.
    var allowsUnconditionalUpdate: Bool { get }

    /// Whether `status` is kept apart: dropped on create, untouched by an update of the object.
    var hasStatus: Bool { get }

    /// The metadata fields that a status update cannot change. For most kinds the list is empty.
    var metadataKeptByStatus: [String] { get }

    /// The top-level fields that are never tracked in `managedFields`.
    ///
    /// Upstream: `GetResetFields`, apart from what `hasStatus` covers.
    var unmanagedMembers: [String] { get }

    /// The top-level fields whose change increases `metadata.generation`; empty for kinds that have
    /// no generation (ConfigMap, Service, ...).
    var generationMembers: [String] { get }

    /// Whether an update raises `metadata.generation`: by default if one of `generationMembers`
    /// has changed.
    func makesNewGeneration(_ object: Value, old: Value) -> Bool

    /// Changes an object when its deletion is requested; a finalizer added here delays the removal.
    func prepareForDelete(_ object: inout Value, now: SimulatedInstant)

    /// Whether something other than `metadata.finalizers` keeps a deleted object.
    func isHeld(_ object: Value) -> Bool

    /// Marks an object whose deletion is blocked by finalizers. Return false to use the generic marking.
    func markDeleted(_ object: inout Value, at timestamp: String) -> Bool

    /// The grace period for deleting `object`; nil to delete it immediately. `requested` is
    /// `gracePeriodSeconds` of the delete options.
    func gracePeriodSeconds(for object: Value, requested: Int?) -> Int?

    /// Whether a delete without a propagation policy orphans the dependents.
    var orphansByDefault: Bool { get }

    /// What a field selector may ask for, beyond `metadata.name` and `metadata.namespace`:
    /// `spec.nodeName`, `status.phase`.
    var selectableFields: [String] { get }

    /// The value of a selectable field; by default the string at that path, or "".
    func selectableField(_ field: String, of object: Value) -> String
}

/// The request for which a strategy is called.
package struct StrategyContext: Sendable {
    package var now: SimulatedInstant
    package var user: UserInfo
    package var resource: GroupVersionResource
    /// Empty for the object itself; `status`, `scale`, `binding`, ...
    package var subresource: String
    /// A new object as the client sent it, before defaulting; nil on update.
    package var sent: Value?
    /// Collects warnings for the client; nil if they are not needed.
    package var warnings: WarningRecorder?
    /// For names, ports and the like that the server chooses.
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
