import Encoding

/// The fields that a field selector supports for each kind, and how their values are read.
///
/// Upstream: kubernetes pkg/apis/core/v1/conversion.go and the registries' `ToSelectableFields`.
package enum SelectableFields {
    private static let byKind: [String: [String]] = [
        "Pod": [
            "spec.nodeName", "spec.restartPolicy", "spec.schedulerName", "spec.serviceAccountName",
            "spec.hostNetwork", "status.phase", "status.podIP", "status.podIPs",
            "status.nominatedNodeName",
        ],
        "Node": ["spec.unschedulable"],
        "Namespace": ["status.phase"],
        "Secret": ["type"],
        "Service": ["spec.clusterIP", "spec.type"],
        "ReplicationController": ["status.replicas"],
        "Job.batch": ["status.successful"],
        "Event": eventFields,
        "Event.events.k8s.io": newEventFields,
        "CertificateSigningRequest.certificates.k8s.io": ["spec.signerName"],
        "ResourceSlice.resource.k8s.io": ["spec.driver", "spec.nodeName"],
    ]

    private static let eventFields = [
        "involvedObject.kind", "involvedObject.namespace", "involvedObject.name",
        "involvedObject.uid", "involvedObject.apiVersion", "involvedObject.resourceVersion",
        "involvedObject.fieldPath", "reason", "reportingComponent", "source", "type",
    ]

    /// The selectable fields of Events, under their names in `events.k8s.io`.
    private static let newEventFields = [
        "regarding.kind", "regarding.namespace", "regarding.name", "regarding.uid",
        "regarding.apiVersion", "regarding.resourceVersion", "regarding.fieldPath", "reason",
        "reportingController", "type",
    ]

    /// - Throws: A bad request for the first field that is not selectable for `kind`. `own` lists the additional fields
    /// of a custom resource.
    package static func check(
        _ selector: FieldSelector, for kind: GroupVersionKind, beside own: [String] = []
    ) throws(Status) {
        let key = kind.group.isEmpty ? kind.kind : "\(kind.kind).\(kind.group)"
        for requirement in selector.requirements {
            let field = requirement.field
            if field == "metadata.name" || field == "metadata.namespace" { continue }
            if kind.kind == "Namespace", field == "name" { continue }
            guard byKind[key]?.contains(field) ?? own.contains(field) else {
                throw .badRequest(refusal(of: field, for: kind, hasFields: byKind[key] != nil))
            }
        }
    }

    /// The message for an unsupported field. For a kind without selectable fields of its own, the message lists the
    /// fields that all kinds support. Job and ResourceSlice have their own messages.
    private static func refusal(
        of field: String, for kind: GroupVersionKind, hasFields: Bool
    ) -> String {
        let quoted = GoText.quoted(field)
        switch (kind.group, kind.kind) {
        case ("batch", "Job"): return "field label \(quoted) not supported for Job"
        case ("resource.k8s.io", "ResourceSlice"):
            return "field label not supported for \(kind.apiVersion), Kind=ResourceSlice: \(field)"
        default: break
        }
        let isCustom = Schema.shared.type(of: kind) == nil
        return hasFields || isCustom
            ? "field label not supported: \(field)"
            : "\(quoted) is not a known field selector: only \"metadata.name\", "
                + "\"metadata.namespace\""
    }

    /// The text of `field`; empty if the object does not have it.
    package static func text(of field: String, in object: Value) -> String {
        switch field {
        case "status.successful": return text(of: "status.succeeded", in: object, default: "0")
        case "spec.unschedulable", "spec.hostNetwork":
            return text(of: field, in: object, default: "false")
        case "status.replicas": return text(of: field, in: object, default: "0")
        case "status.podIPs":
            let addresses = object["status"]["podIPs"].array ?? []
            return addresses.compactMap { $0["ip"].string }.joined(separator: ",")
        case "source":
            let names = [
                object["source"]["component"], object["deprecatedSource"]["component"],
                object["reportingComponent"], object["reportingController"],
            ]
            return names.lazy.compactMap(\.string).first { !$0.isEmpty } ?? ""
        case "reportingComponent" where object["reportingComponent"] == nil:
            return text(of: "reportingController", in: object, default: "")
        case "reportingController" where object["reportingController"] == nil:
            return text(of: "reportingComponent", in: object, default: "")
        default: break
        }
        if field.hasPrefix("regarding."), object["regarding"] == nil {
            return text(
                of: "involvedObject." + field.dropFirst("regarding.".count), in: object, default: ""
            )
        }
        if field.hasPrefix("involvedObject."), object["involvedObject"] == nil {
            return text(
                of: "regarding." + field.dropFirst("involvedObject.".count), in: object, default: ""
            )
        }
        return text(of: field, in: object, default: "")
    }

    private static func text(of path: String, in object: Value, default fallback: String) -> String
    {
        var value: Value? = object
        for name in path.split(separator: ".") { value = value[String(name)] }
        switch value {
        case .string(let text): return text
        case .int(let number): return String(number)
        case .bool(let flag): return flag ? "true" : "false"
        default: return fallback
        }
    }
}
