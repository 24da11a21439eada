package import API
package import Kinds

/// The user and options of a write request, as the registry needs them.
package struct WriteOptions: Sendable {
    package var user: UserInfo
    package var isDryRun: Bool
    /// The writer's name in `managedFields`; nil to leave `managedFields` unchanged.
    package var fieldManager: String?
    /// Whether this is a server-side apply, which updates `managedFields` itself and may create the object.
    package var isApply = false
    /// The options that webhooks and policies receive in addition to `dryRun`.
    var operationOptions: Value = [:]
    /// Called when an update would create the object. Throws if the user lacks `create` permission.
    var mayCreate: @Sendable () async throws(Status) -> Void = {}
    /// Collects warnings for the client; nil for the server's own writes.
    package var warnings: WarningRecorder?
    /// Nil if the request is not audited.
    var audit: AuditAnnotations?
    /// Records what each stage does; nil for most requests.
    package var trace: RequestTrace?

    package init(user: UserInfo, isDryRun: Bool = false, fieldManager: String? = nil) {
        self.user = user
        self.isDryRun = isDryRun
        self.fieldManager = fieldManager
    }
}

/// The result of a write.
package struct WriteResult: Sendable {
    package var object: Value
    package var isCreated: Bool

    package init(object: Value, isCreated: Bool = false) {
        self.object = object
        self.isCreated = isCreated
    }
}

/// The options of a deletion, from `meta/v1.DeleteOptions` and from the query.
package struct DeleteOptions: Sendable {
    package enum Propagation: String, Sendable, CaseIterable {
        case foreground = "Foreground"
        case background = "Background"
        case orphan = "Orphan"
    }
    /// The grace period; nil to use the kind's default.
    package var gracePeriodSeconds: Int?
    package var propagation: Propagation?
    /// Whether the client sent the deprecated `orphanDependents: false`. The response is then 202
    /// if the object is not removed at once.
    package var wantsDependentsGone = false
    package var preconditionUID: String?
    package var preconditionResourceVersion: String?
    package var isDryRun = false
    /// The options that webhooks and policies receive in addition to `dryRun`.
    var operationOptions: Value = [:]
    /// Whether admission has already run. It runs for an eviction, but not again for the resulting
    /// deletion.
    var isAdmitted = false
    /// Collects warnings for the client; nil for the server's own writes.
    package var warnings: WarningRecorder?
    /// Nil if the request is not audited.
    var audit: AuditAnnotations?
    /// Records what each stage does; nil for most requests.
    package var trace: RequestTrace?

    package init() {}

    func write(by user: UserInfo) -> WriteOptions {
        var write = WriteOptions(user: user, isDryRun: isDryRun)
        write.operationOptions = operationOptions
        write.warnings = warnings
        write.audit = audit
        write.trace = trace
        return write
    }
}
