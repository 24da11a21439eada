/// A machine that runs pods.
package struct Node: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "nodes")
    package static let kind = "Node"
    package static let isNamespaced = false

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The desired state of a node.
package struct NodeSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The state of a node, as its kubelet reports it.
package struct NodeStatus: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var daemonEndpoints: Value? {
        get { value["daemonEndpoints"] }
        set { value["daemonEndpoints"] = newValue }
    }

    /// The condition called `type`; assigning replaces it in place or appends it.
    package subscript(condition type: String) -> NodeCondition? {
        get { value["conditions"]?.item(where: "type", is: type).map { NodeCondition($0) } }
        set { conditions.replace(newValue, where: { $0.type == type }) }
    }

    /// Whether two statuses differ only in `lastHeartbeatTime`.
    package func isSameButForHeartbeats(as other: NodeStatus) -> Bool {
        func timeless(_ status: NodeStatus) -> Value {
            var status = status
            status.conditions = status.conditions.map { condition in
                var condition = condition
                condition.lastHeartbeatTime = nil
                return condition
            }
            return status.value
        }
        return self == other || timeless(self) == timeless(other)
    }

    /// The address of this type (`InternalIP`, `Hostname`).
    package func address(_ type: String) -> String? { addresses.first { $0.type == type }?.address }
}

/// One condition of a node: `Ready`, `MemoryPressure`, ...
package struct NodeCondition: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One address of a node: `InternalIP`, `Hostname`, ...
package struct NodeAddress: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Versions and ids of a node.
package struct NodeSystemInfo: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// An image that a node has pulled.
package struct ContainerImage: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

extension Node {
    /// The port of every kubelet's HTTPS server. Upstream: `KubeletPort`.
    package static let kubeletPort = 10_250

    package func isHeartbeat(after old: Node) -> Bool {
        func fixed(_ node: Node) -> [Object.Member] {
            (node.value["metadata"].object ?? Object()).filter {
                $0.name != "resourceVersion" && $0.name != "managedFields"
            }
        }
        return spec == old.spec && status.isSameButForHeartbeats(as: old.status)
            && fixed(self).elementsEqual(fixed(old), by: ==)
    }
}
