import API
import Encoding
import Simulation

/// Issues a token for a service account, as requested by kubelets and by `kubectl create token`.
///
/// Upstream: kubernetes pkg/registry/core/serviceaccount/storage/token.go.
struct TokenRequestHandler: Sendable {
    let registry: Registry
    let writer: ResponseWriter
    let simulation: Simulation
    let issuer: TokenIssuer

    func handle(
        _ context: RequestContext, _ target: ResourceHandler.Target
    ) async throws(Status) -> APIResponse {
        let options = try RequestOptions(context.request, kind: "CreateOptions")
        let posted = try BodyDecoder(
            kind: Self.resource.groupVersionKind, validation: options.validation,
            warnings: context.warnings
        ).decode(context.request)
        let account = try await target.store.get(namespace: target.namespace, name: target.name)
        var answer = try await SubresourceAdmission.check(
            context, target, "token", kind: Self.resource.groupVersionKind,
            body: try filled(posted, context, target, options), options: options)
        let spec = answer["spec"]
        let lifetime = try lifetime(spec)
        var subject = TokenIssuer.Subject(
            namespace: target.namespace, serviceAccount: target.name,
            serviceAccountUID: account["metadata"]["uid"].string ?? "")
        try await bind(&subject, to: spec["boundObjectRef"], account: target.name)
        try NodeRestriction.checkToken(subject, for: context.user, target.resource)
        let audiences = spec["audiences"].array?.compactMap(\.string) ?? []
        let (token, end) = try issuer.issue(to: subject, audiences: audiences, lifetime: lifetime)
        answer["status"] = [
            "token": .string(token), "expirationTimestamp": .string(CivilTime(end).rfc3339),
        ]
        return writer.object(
            answer, status: 201, negotiation: target.negotiation)
    }

    /// The resource that field tracking uses for a TokenRequest. A TokenRequest is never stored.
    private static let resource = ServedResource(
        resource: GroupVersionResource(
            group: "authentication.k8s.io", version: "v1", resource: "tokenrequests"),
        kind: "TokenRequest", isNamespaced: true, verbs: ["create"])

    /// The request with defaults for the fields that the client omitted.
    private func filled(
        _ posted: Value, _ context: RequestContext, _ target: ResourceHandler.Target,
        _ options: RequestOptions
    ) throws(Status) -> Value {
        var request = posted
        try MetadataRules.requireNamespace(
            posted["metadata"]["namespace"].string ?? "", is: target.namespace)
        let name = posted["metadata"]["name"].string ?? ""
        guard name.isEmpty || name == target.name else {
            throw .invalid(
                Self.resource.groupVersionKind, target.name,
                [
                    .invalid(
                        "metadata.name", .string(name),
                        "must match the service account name if specified")
                ])
        }
        var spec = posted["spec"] ?? [:]
        if spec["expirationSeconds"] == nil {
            spec["expirationSeconds"] = .int(Int64(APIServerDefaults.tokenExpirationDefault))
        }
        request["spec"] = spec
        FieldTracking.record(
            &request, old: nil, options: writeOptions(context, options), resource: Self.resource,
            subresource: "token", now: CivilTime(simulation.now).rfc3339)
        let managers = request["metadata"]["managedFields"]
        request["metadata"] = [
            "name": .string(target.name), "namespace": .string(target.namespace),
            "uid": .string(simulation.random("token requests").uuid()),
            "creationTimestamp": .string(CivilTime(simulation.now).rfc3339),
        ]
        request["metadata"]["managedFields"] = managers
        let audiences = spec["audiences"].array ?? []
        request["spec"] = [
            "audiences": .array(audiences.isEmpty ? [.string(issuer.issuer)] : audiences),
            "expirationSeconds": spec["expirationSeconds"] ?? .null,
            "boundObjectRef": spec["boundObjectRef"] ?? .null,
        ]
        request["status"] = ["token": "", "expirationTimestamp": .null]
        return request
    }

    private func lifetime(_ spec: Value?) throws(Status) -> Int {
        let seconds = spec["expirationSeconds"].int ?? APIServerDefaults.tokenExpirationDefault
        var problem: String?
        if seconds < APIServerDefaults.tokenExpirationMin {
            problem = "may not specify a duration less than 10 minutes"
        } else if seconds > APIServerDefaults.tokenExpirationMax {
            problem = "may not specify a duration larger than 2^32 seconds"
        }
        guard let problem else { return seconds }
        throw .invalid(
            group: "authentication.k8s.io", kind: "TokenRequest", name: "",
            [.invalid("spec.expirationSeconds", .int(Int64(seconds)), problem)])
    }

    /// Binds the token to a secret, a node, or a pod that uses the account. The token is valid only
    /// while that object exists.
    private func bind(
        _ subject: inout TokenIssuer.Subject, to reference: Value?, account: String
    ) async throws(Status) {
        guard let reference, !reference.isNull else { return }
        let kind = reference["kind"].string ?? ""
        switch (reference["apiVersion"].string ?? "v1", kind) {
        case ("v1", "Pod"):
            let pod = try await find("pods", reference, in: subject.namespace)
            try tie(&subject, to: pod, account: account)
        case ("v1", "Secret"):
            subject.secret = Self.identity(
                try await find("secrets", reference, in: subject.namespace))
        case ("v1", "Node"):
            subject.node = Self.identity(try await find("nodes", reference, in: ""))
        default:
            let type = GroupVersionKind(
                apiVersion: reference["apiVersion"].string ?? "", kind: kind)
            throw .badRequest("cannot bind token to object of type \(type)")
        }
    }

    private static func identity(_ object: Value) -> (name: String, uid: String) {
        (object["metadata"]["name"].string ?? "", object["metadata"]["uid"].string ?? "")
    }

    /// - Throws: 404 if the object does not exist, and 409 if the reference specifies a different uid.
    private func find(
        _ name: String, _ reference: Value, in namespace: String
    ) async throws(Status) -> Value {
        let resource = GroupVersionResource(group: "", version: "v1", resource: name)
        let wantedName = reference["name"].string ?? ""
        if wantedName.isEmpty { throw .badRequest("Name parameter required.") }
        guard
            let found = try await registry.newest(
                resource, namespace: namespace, name: wantedName)
        else { throw .notFound(resource.groupResource, wantedName) }
        let uid = Self.identity(found).uid
        if let wanted = reference["uid"].string, !wanted.isEmpty, wanted != uid {
            throw .conflict(
                GroupResource(group: "", resource: reference["kind"].string ?? ""), wantedName,
                "the UID in the bound object reference (\(wanted)) does not match the UID in "
                    + "record. The object might have been deleted and then recreated")
        }
        return found
    }

    private func tie(
        _ subject: inout TokenIssuer.Subject, to pod: Value, account: String
    ) throws(Status) {
        guard pod["spec"]["serviceAccountName"].string == account else {
            throw .badRequest(
                "cannot bind token for serviceaccount \(GoText.quoted(account)) to pod running "
                    + "with different serviceaccount name.")
        }
        subject.pod = Self.identity(pod)
        subject.podNode = pod["spec"]["nodeName"].string
        let nodes = GroupVersionResource(group: "", version: "v1", resource: "nodes")
        if let nodeName = pod["spec"]["nodeName"].string, !nodeName.isEmpty {
            subject.node = registry.cached(nodes, name: nodeName).map(Self.identity)
        }
    }
}
