/// The smallest thing that is scheduled: containers that share a node, addresses and volumes.
package struct Pod: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "pods")
    package static let kind = "Pod"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The desired state of a pod.
package struct PodSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var os: Value? {
        get { value["os"] }
        set { value["os"] = newValue }
    }
}

/// The name of an object in the same namespace.
package struct LocalObjectReference: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One more line for the pod's `/etc/hosts`.
package struct HostAlias: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Settings that are added to the pod's `/etc/resolv.conf`. With the DNS policy `None`, they replace the file.
package struct PodDNSConfig: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One resolver option: `ndots:5`.
package struct PodDNSConfigOption: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A condition that must be true before a pod is Ready. The pod's containers must be ready as well.
package struct PodReadinessGate: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A scheduling gate. The scheduler ignores a pod while the pod has a gate.
package struct PodSchedulingGate: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
