/// Devices that a driver offers to one node or to several nodes.
package struct ResourceSlice: APIObject {
    package static let resource = GroupVersionResource(
        group: "resource.k8s.io", version: "v1", resource: "resourceslices")
    package static let kind = "ResourceSlice"
    package static let isNamespaced = false

    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var driver: String { value["spec"]["driver"].string ?? "" }
    package var pool: String { value["spec"]["pool"]["name"].string ?? "" }
    /// The generation of the slice's pool. Slices from older generations of the pool are ignored.
    package var generation: Int { value["spec"]["pool"]["generation"].int ?? 0 }
    package var devices: [Value] { value["spec"]["devices"].array ?? [] }

    /// Where the devices can be used; nil if they can be used on every node.
    package var place: Place? {
        if let name = value["spec"]["nodeName"].string { return .node(name) }
        return value["spec"]["nodeSelector"].map { .selector($0) }
    }

    package enum Place: Hashable, Sendable {
        case node(String)
        case selector(Value)

        package func includes(_ node: Node) -> Bool {
            switch self {
            case .node(let name): node.metadata.name == name
            case .selector(let selector):
                (selector["nodeSelectorTerms"].array ?? [])
                    .contains { NodeSelectorTerm($0).matches(node) }
            }
        }

        /// This place as a node selector.
        package var nodeSelector: Value {
            switch self {
            case .selector(let selector): selector
            case .node(let name):
                [
                    "nodeSelectorTerms": [
                        [
                            "matchFields": [
                                [
                                    "key": "metadata.name", "operator": "In",
                                    "values": [.string(name)],
                                ]
                            ]
                        ]
                    ]
                ]
            }
        }
    }
}
