import API
import Simulation

let certManagerGroup = "cert-manager.io"

/// Requests a Secret that holds a key and an automatically renewed certificate.
struct Certificate: APIObject {
    static let resource = GroupVersionResource(
        group: certManagerGroup, version: "v1", resource: "certificates")
    static let kind = "Certificate"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// A request to an issuer to sign one key, once.
struct SigningRequest: APIObject {
    static let resource = GroupVersionResource(
        group: certManagerGroup, version: "v1", resource: "certificaterequests")
    static let kind = "CertificateRequest"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// Signs certificates for the Certificates in its own namespace.
struct Issuer: APIObject {
    static let resource = GroupVersionResource(
        group: certManagerGroup, version: "v1", resource: "issuers")
    static let kind = "Issuer"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// Signs certificates for the Certificates in all namespaces.
struct ClusterIssuer: APIObject {
    static let resource = GroupVersionResource(
        group: certManagerGroup, version: "v1", resource: "clusterissuers")
    static let kind = "ClusterIssuer"
    static let isNamespaced = false
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// An Ingress. The real cert-manager acts on the annotations of this kind and of the three kinds below.
struct AnnotatedIngress: APIObject {
    static let resource = GroupVersionResource(
        group: "networking.k8s.io", version: "v1", resource: "ingresses")
    static let kind = "Ingress"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// See `AnnotatedIngress`.
struct ValidatingWebhooks: APIObject {
    static let resource = GroupVersionResource(
        group: "admissionregistration.k8s.io", version: "v1",
        resource: "validatingwebhookconfigurations")
    static let kind = "ValidatingWebhookConfiguration"
    static let isNamespaced = false
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// See `AnnotatedIngress`.
struct MutatingWebhooks: APIObject {
    static let resource = GroupVersionResource(
        group: "admissionregistration.k8s.io", version: "v1",
        resource: "mutatingwebhookconfigurations")
    static let kind = "MutatingWebhookConfiguration"
    static let isNamespaced = false
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// See `AnnotatedIngress`.
struct AnnotatedDefinition: APIObject {
    static let resource = GroupVersionResource(
        group: "apiextensions.k8s.io", version: "v1", resource: "customresourcedefinitions")
    static let kind = "CustomResourceDefinition"
    static let isNamespaced = false
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// The reason and the message of a condition.
struct Cause: Error {
    let reason: String
    let message: String

    init(_ reason: String, _ message: String) {
        self.reason = reason
        self.message = message
    }
}

/// The issuer that a Certificate or a request names.
struct IssuerReference: Equatable {
    let name: String
    let kind: String
    let group: String

    init(name: String, kind: String, group: String) {
        self.name = name
        self.kind = kind.isEmpty ? Issuer.kind : kind
        self.group = group.isEmpty ? certManagerGroup : group
    }

    init(of object: some APIObject) {
        let field = object.value["spec"]["issuerRef"] ?? [:]
        self.init(name: field.text("name"), kind: field.text("kind"), group: field.text("group"))
    }
}

/// The conditions in the status of cert-manager's kinds.
extension APIObject {
    func condition(_ type: String) -> Value? {
        value["status"]["conditions"].array?.first { $0["type"].string == type }
    }

    func holds(_ type: String) -> Bool { condition(type)["status"] == "True" }

    mutating func set(_ type: String, _ holds: Bool, _ cause: Cause, at now: SimulatedInstant) {
        let status: Value = holds ? "True" : "False"
        let since =
            condition(type)["status"] == status ? condition(type)["lastTransitionTime"] : nil
        var new: Value = [
            "lastTransitionTime": since ?? .string(CivilTime(now).rfc3339),
            "message": .string(cause.message), "reason": .string(cause.reason), "status": status,
            "type": .string(type),
        ]
        if Self.kind != SigningRequest.kind {
            new["observedGeneration"] = value["metadata"]["generation"]
        }
        var all = value["status"]["conditions"].array ?? []
        if let place = all.firstIndex(where: { $0["type"].string == type }) {
            all[place] = new
        } else {
            all.append(new)
        }
        setStatus("conditions", .array(all))
    }

    mutating func removeCondition(_ type: String) {
        let all = value["status"]["conditions"].array ?? []
        setStatus("conditions", .array(all.filter { $0["type"].string != type }))
    }

    mutating func setStatus(_ name: String, _ field: Value?) {
        var status = value["status"] ?? [:]
        status[name] = field
        value["status"] = status
    }
}

extension Secret {
    func text(_ key: String) -> String { String(decoding: bytes(key) ?? [], as: UTF8.self) }
}
