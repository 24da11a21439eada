package import API

/// The events of one resource that are on their way to an actor, and the objects that have arrived.
///
/// Consecutive status changes of one pod arrive together, so that starting a pod takes one move
/// instead of five.
package struct EventLane: Sendable {
    /// The events of one object that a single move delivers.
    private struct Group {
        /// The type of the first event, with the object of the last.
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

    /// The objects that the actor has heard of, in the order of their names.
    package var cache: [Value] { objects.sorted { $0.key < $1.key }.map(\.value) }

    /// The events that the actor has not heard yet, one for each move, the oldest first.
    package var events: [WatchEvent] { groups.map(\.summary) }

    /// The object as the actor last heard of it.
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

    /// Lets the first of ``events`` arrive, and returns all watch events that it stands for.
    package mutating func takeOldest() -> [WatchEvent] {
        guard !groups.isEmpty else { return [] }
        let events = groups.removeFirst().events
        for event in events { noteArrival(of: event) }
        return events
    }

    /// Whether a new list would hide an event, because one object has changed more than once.
    package var canHideEvent: Bool {
        Set(groups.map { NamespacedName(of: $0.summary.object) }).count < groups.count
    }

    /// Drops all events, as an expired watch does. Returns how a new list differs from the cache.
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

    /// Adds the events on their way to `hasher`.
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

    /// Whether a pod has changed, but has kept its labels and owners, and its deletion has not begun.
    private func isPodProgress(_ event: WatchEvent, after previous: Value?) -> Bool {
        resource == Pod.resource && event.type == .modified
            && ["labels", "ownerReferences", "deletionTimestamp"].allSatisfy {
                event.object["metadata"][$0] == previous["metadata"][$0]
            }
    }
}
