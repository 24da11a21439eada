package import API
package import Simulation

/// Helpers shared by all writers of Events.
extension Event {
    /// A reference to the object that an Event is about, at the object's current version.
    package static func reference<Kind: APIObject>(to object: Kind) -> Value {
        let metadata = object.metadata
        // Use the schema's field order, so that the API server need not rebuild the object.
        var reference: Value = ["kind": .string(Kind.kind)]
        if !metadata.namespace.isEmpty { reference["namespace"] = .string(metadata.namespace) }
        reference["name"] = .string(metadata.name)
        if !metadata.uid.isEmpty { reference["uid"] = .string(metadata.uid) }
        reference["apiVersion"] = .string(Kind.resource.groupVersion.description)
        if !metadata.resourceVersion.isEmpty {
            reference["resourceVersion"] = .string(metadata.resourceVersion)
        }
        return reference
    }

    /// The namespace of the Event. This is the object's namespace, or `default` for a cluster-scoped object.
    package static func namespace(of reference: Value) -> String {
        reference["namespace"].string ?? "default"
    }

    package static func about(_ reference: Value, _ names: EventNames) -> Event {
        var event = Event(
            namespace: namespace(of: reference),
            name: names.next(for: reference["name"].string ?? ""))
        event.value["involvedObject"] = reference
        return event
    }
}

/// Names the Events of one writer: the object's name plus the creation time in nanoseconds.
///
/// Lists are sorted by name, so Events of the same simulated instant appear in the order in which
/// they were recorded.
package struct EventNames: Sendable {
    private let simulation: Simulation
    private let last: Confined<UInt64>

    package init(_ simulation: Simulation) {
        self.simulation = simulation
        last = Confined(simulation, 0)
    }

    func next(for object: String) -> String {
        let now = UInt64(bitPattern: simulation.now.nanosecondsSinceEpoch)
        // Add a random delay of up to 1 ms, so that two writers rarely produce the same name.
        let pause = UInt64(simulation.random("event names").int(in: 1..<1_000_000))
        last.value = max(last.value, now) + pause
        return "\(object).\(String(last.value, radix: 16))"
    }
}
