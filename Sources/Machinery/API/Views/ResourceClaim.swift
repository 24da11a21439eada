/// A request for devices, such as GPUs, and the devices allocated to it.
package struct ResourceClaim: APIObject {
    package static let resource = GroupVersionResource(
        group: "resource.k8s.io", version: "v1", resource: "resourceclaims")
    package static let kind = "ResourceClaim"
    package static let isNamespaced = true

    /// The finalizer that keeps a claim from being deleted while it holds devices.
    package static let finalizer = "resource.kubernetes.io/delete-protection"

    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var requests: [DeviceRequest] {
        (value["spec"]["devices"]["requests"].array ?? []).map { DeviceRequest($0) }
    }
    /// The allocated devices; nil until the claim is allocated.
    package var allocation: Value? {
        get { value["status"]["allocation"] }
        set { value["status"]["allocation"] = newValue }
    }
    /// The pods that may use the claim.
    package var reservedFor: [ResourceClaimConsumer] {
        get { (value["status"]["reservedFor"].array ?? []).map { ResourceClaimConsumer($0) } }
        set {
            value["status"]["reservedFor"] =
                newValue.isEmpty ? nil : .array(newValue.map(\.value))
        }
    }
}

/// A pod that uses a claim.
package struct ResourceClaimConsumer: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package init(_ pod: Pod) {
        value = [
            "resource": "pods", "name": .string(pod.metadata.name),
            "uid": .string(pod.metadata.uid),
        ]
    }

    package var name: String { value["name"].string ?? "" }
    package var uid: String { value["uid"].string ?? "" }
}

/// One device request of a claim. It has either `exactly`, or `firstAvailable` with several alternatives.
package struct DeviceRequest: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var name: String { value["name"].string ?? "" }

    /// The acceptable alternatives, in order of preference.
    package var alternatives: [Alternative] {
        if let exactly = value["exactly"] { return [Alternative(name: name, exactly)] }
        return (value["firstAvailable"].array ?? []).map {
            Alternative(name: "\(name)/\($0["name"].string ?? "")", $0)
        }
    }

    package struct Alternative: Sendable {
        /// The name in allocation results: `gpu`, or `gpu/large` for one of several alternatives.
        package let name: String
        package let className: String
        /// Expressions that a device must meet.
        package let selectors: [String]
        /// The number of devices; nil for all devices that match the selectors.
        package let count: Int?

        init(name: String, _ value: Value) {
            self.name = name
            className = value["deviceClassName"].string ?? ""
            selectors = DeviceClass.expressions(value["selectors"])
            count = value["allocationMode"].string == "All" ? nil : value["count"].int ?? 1
        }
    }
}

/// A named category of devices that an administrator defines.
package struct DeviceClass: APIObject {
    package static let resource = GroupVersionResource(
        group: "resource.k8s.io", version: "v1", resource: "deviceclasses")
    package static let kind = "DeviceClass"
    package static let isNamespaced = false

    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var selectors: [String] { Self.expressions(value["spec"]["selectors"]) }

    static func expressions(_ selectors: Value?) -> [String] {
        (selectors.array ?? []).compactMap { $0["cel"]["expression"].string }
    }
}

extension Pod {
    /// The claims that the pod uses. `claim` is nil if it has not been created from its template yet.
    ///
    /// ```
    ///   resourceClaimName: shared                        ──▶ shared
    ///   resourceClaimTemplateName: gpu, name: g          ──▶ status.resourceClaimStatuses of g
    /// ```
    package var resourceClaims: [(name: String, claim: String?)] {
        let made = value["status"]["resourceClaimStatuses"].array ?? []
        return (value["spec"]["resourceClaims"].array ?? []).map { entry in
            let name = entry["name"].string ?? ""
            if let claim = entry["resourceClaimName"].string { return (name, claim) }
            let status = made.first { $0["name"].string == name }
            return (name, status["resourceClaimName"].string)
        }
    }
}
