package import API
import Simulation

/// One watch of an actor: the events that are on their way, and the objects that have arrived.
///
/// ```
///   API server ──▶ receive ──▶ events ──deliver────────▶ the actor's cache and handlers
///                     └────────── outside the scope ───────────▲
/// ```
package final class RaceWatch: Sendable {
    package let resource: GroupVersionResource
    package let isNamespaced: Bool

    /// Puts one event into the cache.
    package typealias Delivery = @Sendable (WatchEvent) -> Void

    private let scope: RaceScope
    private let hasHandlers: @Sendable () -> Bool
    private let delivery: Delivery
    private let state: Confined<EventLane>

    init(
        of resource: GroupVersionResource, isNamespaced: Bool, scope: RaceScope,
        _ simulation: Simulation, hasHandlers: @escaping @Sendable () -> Bool,
        delivery: @escaping Delivery
    ) {
        self.resource = resource
        self.isNamespaced = isNamespaced
        self.scope = scope
        self.hasHandlers = hasHandlers
        self.delivery = delivery
        state = Confined(simulation, EventLane(of: resource))
    }

    /// Whether events wait for a move. False if the resource is outside the scope, or if the events never make the
    /// component act.
    var isHeld: Bool {
        hasHandlers() && scope.covers(resource.resource, isNamespaced: isNamespaced)
    }

    /// The objects of the scope that the actor has heard of, and the events on their way.
    package var lane: EventLane { state.value }

    /// Whether `object` is hidden from the actor. A closed puzzle hides objects that are not part of the puzzle.
    func hides(_ object: Value) -> Bool { scope.hides(object) }

    /// Replaces the cache with the result of a list request, and drops the events on their way.
    package func noteList(_ objects: [Value]) {
        state.value = EventLane(of: resource, listing: objects.filter(isInScope))
    }

    /// Receives an event from the API server, and holds the event if its object is part of the race.
    package func receive(_ event: WatchEvent) {
        if hides(event.object) { return }
        guard isInScope(event.object) else { return delivery(event) }
        if !isHeld { state.value.noteArrival(of: event) } else if state.value.hold(event) { return }
        delivery(event)
    }

    /// Delivers the oldest event. If `asNewList` is true, instead delivers the changes that a new list would show,
    /// followed by a bookmark with that list's version.
    func deliver(asNewList: Bool) {
        let bookmark = lane.events.last.map { WatchEvent(type: .bookmark, object: $0.object) }
        let events =
            asNewList
            ? state.value.takeNewList() + [bookmark].compactMap(\.self) : state.value.takeOldest()
        for event in events { delivery(event) }
    }

    private func isInScope(_ object: Value) -> Bool {
        scope.contains(NamespacedName(of: object), of: resource.resource)
    }
}
