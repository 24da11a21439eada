package import API

/// An actor's view of one resource: the events that are still pending, and the objects that the actor has received.
///
/// Consecutive status changes of one pod arrive together, so that starting a pod takes one move
/// instead of five.
package struct EventLane: Sendable {
    /// The events of one object that a single move delivers.
    private struct Group {
        /// An event that combines the type of the group's first event with the object of its last event.
        var summary: WatchEvent
        var events: [WatchEvent]
    }

    package let resource: GroupVersionResource
    private var objects: [NamespacedName: Value] = [:]
    private var groups: [Group] = []

    /// A lane without events, whose actor has listed `objects`.
    package init(of resource: GroupVersionResource, listing objects: [Value] = []) {
        self.resource = resource
        for object in objects { self.objects[NamespacedName(of: object)] = object }
    }

    /// The objects that the actor has received, sorted by name.
    package var cache: [Value] { objects.sorted { $0.key < $1.key }.map(\.value) }

    /// The events that the actor has not received yet, oldest first. Each takes one move.
    package var events: [WatchEvent] { groups.map(\.summary) }

    /// The latest version of the object that the actor has received.
    package subscript(name: NamespacedName) -> Value? { objects[name] }

    /// Queues an event from the API server. Returns false if the event needs no move and was delivered at once.
    package mutating func hold(_ event: WatchEvent) -> Bool {
        let name = NamespacedName(of: event.object)
        let earlier = groups.lastIndex { NamespacedName(of: $0.summary.object) == name }
        let previous = earlier.map { groups[$0].summary.object } ?? objects[name]
        if isHeartbeat(event, after: previous) {
            guard let earlier else {
                noteArrival(of: event)
                return false
            }
            add(event, toGroup: earlier)
        } else if let earlier, earlier == groups.count - 1, isPodProgress(event, after: previous) {
            add(event, toGroup: earlier)
        } else {
            groups.append(Group(summary: event, events: [event]))
        }
        return true
    }

    /// Delivers the first of ``events``, and returns all the watch events that it summarizes.
    package mutating func takeOldest() -> [WatchEvent] {
        guard !groups.isEmpty else { return [] }
        let events = groups.removeFirst().events
        for event in events { noteArrival(of: event) }
        return events
    }

    /// Whether a relist would skip an event, which happens if one object has changed more than once.
    package var canHideEvent: Bool {
        Set(groups.map { NamespacedName(of: $0.summary.object) }).count < groups.count
    }

    /// Drops all events, as an expired watch does. Returns the differences between the cache and a new list, as events.
    package mutating func takeNewList() -> [WatchEvent] {
        let old = cache
        while !groups.isEmpty { _ = takeOldest() }
        return Self.changes(from: old, to: cache)
    }

    /// The events that turn the cache `old` into the list `new`, with the deletions first.
    package static func changes(from old: [Value], to new: [Value]) -> [WatchEvent] {
        let before = Dictionary(old.map { (NamespacedName(of: $0), $0) }) { $1 }
        let names = Set(new.map(NamespacedName.init(of:)))
        return old.filter { !names.contains(NamespacedName(of: $0)) }.map {
            WatchEvent(type: .deleted, object: $0)
        }
            + new.filter { before[NamespacedName(of: $0)] != $0 }.map {
                WatchEvent(
                    type: before[NamespacedName(of: $0)] == nil ? .added : .modified, object: $0)
            }
    }

    /// Adds the pending events to `hasher`.
    package func hashEvents(into hasher: inout Hasher) { hasher.combine(groups.map(\.events)) }

    mutating func noteArrival(of event: WatchEvent) {
        objects[NamespacedName(of: event.object)] = event.type == .deleted ? nil : event.object
    }

    private mutating func add(_ event: WatchEvent, toGroup index: Int) {
        groups[index].summary.object = event.object
        groups[index].events.append(event)
    }

    private func isHeartbeat(_ event: WatchEvent, after previous: Value?) -> Bool {
        guard resource == Node.resource, event.type == .modified, let previous else { return false }
        return Node(event.object).isHeartbeat(after: Node(previous))
    }

    /// Whether the event modifies a pod without changing its labels, its owners or its deletion timestamp.
    private func isPodProgress(_ event: WatchEvent, after previous: Value?) -> Bool {
        resource == Pod.resource && event.type == .modified
            && ["labels", "ownerReferences", "deletionTimestamp"].allSatisfy {
                event.object["metadata"][$0] == previous["metadata"][$0]
            }
    }
}
