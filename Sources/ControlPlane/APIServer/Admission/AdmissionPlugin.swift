package import API
package import Kinds
package import Simulation

/// The input to admission plugins: the operation, the user, and the new and old object.
package struct AdmissionRequest: Sendable {
    package enum Operation: String, Sendable {
        case create = "CREATE"
        case update = "UPDATE"
        case delete = "DELETE"
        case connect = "CONNECT"
    }
    package var operation: Operation
    package var resource: GroupVersionResource
    package var kind: String
    /// The kind that webhooks and policies see, if it differs from the resource's kind. Examples: a
    /// pod's Eviction, a Deployment's Scale.
    package var bodyKind: GroupVersionKind?
    package var isNamespaced: Bool
    /// The subresource; empty for a request to the object itself.
    package var subresource: String
    package var namespace: String
    /// The object's name. It may be empty if the name has not been generated yet.
    package var name: String
    package var user: UserInfo
    /// The object to be written, in the served version; nil on delete.
    package var object: Value?
    /// The currently stored object; nil on create.
    package var oldObject: Value?
    package var isDryRun: Bool
    /// The request's options, such as `{"fieldManager":"kubectl","fieldValidation":"Strict"}`.
    var operationOptions: Value
    package var now: SimulatedInstant
    /// Collects the plugins' warnings for the client; nil for the server's own writes.
    package var warnings: WarningRecorder?
    /// Collects the plugins' annotations for the audit event; nil if the request is not audited.
    var audit: AuditAnnotations?
    /// Records what each plugin did; nil for most requests.
    package var trace: RequestTrace?

    package init(
        operation: Operation, resource: ServedResource, subresource: String = "",
        namespace: String, name: String, object: Value? = nil, oldObject: Value? = nil,
        options: WriteOptions, now: SimulatedInstant
    ) {
        self.operation = operation
        self.resource = resource.resource
        self.kind = resource.kind
        self.isNamespaced = resource.isNamespaced
        self.subresource = subresource
        self.namespace = namespace
        self.name = name
        self.object = object
        self.oldObject = oldObject
        self.now = now
        user = options.user
        isDryRun = options.isDryRun
        operationOptions = options.operationOptions
        warnings = options.warnings
        audit = options.audit
        trace = options.trace
    }

    /// The kind that webhooks and policies see.
    var shownKind: GroupVersionKind {
        bodyKind
            ?? GroupVersionKind(group: resource.group, version: resource.version, kind: kind)
    }

    /// Whether the request is for `resource` itself, such as `pods`, and not for one of its subresources.
    package func isFor(_ resource: String, group: String = "") -> Bool {
        self.resource.resource == resource && self.resource.group == group && subresource.isEmpty
    }

    /// The 403 error with which a plugin rejects the request. `message` follows the text "is forbidden: ".
    package func forbidden(_ message: String) -> Status {
        .forbidden(resource.groupResource, name, message)
    }
}

/// The two passes of admission, before and after validation.
package enum AdmissionPhase: Sendable { case mutating, validating }

/// An admission plugin: it may mutate an object, and later reject it in the validating phase.
///
/// Upstream: kubernetes apiserver/pkg/admission.
package protocol AdmissionPlugin: Sendable {
    /// The plugin's name in `--enable-admission-plugins`.
    var name: String { get }
    /// Whether the plugin also sees bodies that are not stored: evictions, bindings, tokens,
    /// streams, reviews.
    var seesParts: Bool { get }
    /// The names of the resources that the plugin is limited to; nil if the plugin may act on any resource.
    var resources: [String]? { get }
    /// Whether the plugin acts on `request` in `phase`. Returning false saves the chain an asynchronous call.
    func handles(_ request: AdmissionRequest, in phase: AdmissionPhase) -> Bool

    /// Changes the object before it is validated.
    ///
    /// - Throws: The error that rejects the request.
    func mutate(_ request: inout AdmissionRequest) async throws(Status)
    /// Checks the object as it will be stored.
    ///
    /// - Throws: The error that rejects the request.
    func validate(_ request: inout AdmissionRequest) async throws(Status)
}

extension AdmissionPlugin {
    package var seesParts: Bool { false }
    package var resources: [String]? { nil }
    package func handles(_ request: AdmissionRequest, in phase: AdmissionPhase) -> Bool { true }
    package func mutate(_ request: inout AdmissionRequest) async throws(Status) {}
    package func validate(_ request: inout AdmissionRequest) async throws(Status) {}
}
