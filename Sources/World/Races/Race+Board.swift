import API
import APIServer
import Client
import Cluster
import Phrases
import Simulation

extension Race {
    /// If an actor watches more resources than this, the board leaves out the resources that have no objects.
    private static let resourcesAlwaysShown = 3

    /// The race's current state, without a puzzle's rule; nil unless a race is running.
    package var board: Board? {
        guard let scope = registry.roles.first?.scope else { return nil }
        var board = Board()
        board.truth = shownResources(in: scope).flatMap { truth(of: $0, in: scope) }
        let present = Set(board.truth.map(\.resource))
        board.actors = registry.roles.map { belief(of: $0, present: present) }
        board.moves = moves
        board.story = story
        return board
    }

    private func shownResources(in scope: RaceScope) -> [GroupVersionResource] {
        guard scope.resources.isEmpty else { return scope.resources.map(\.groupVersionResource) }
        var shown: [GroupVersionResource] = []
        let watched = actors.flatMap(\.orderedWatches).map(\.resource)
        for resource in watched + (setup?.electsLeaders == true ? [Lease.resource] : [])
        where !shown.contains(resource) {
            shown.append(resource)
        }
        return shown
    }

    private func truth(of resource: GroupVersionResource, in scope: RaceScope) -> [Board.Item] {
        (cluster.apiServer?.registry.cachedList(resource) ?? [])
            .filter {
                scope.contains(NamespacedName(of: $0), of: resource.resource) && !scope.hides($0)
            }
            .map { Board.Item(resource: resource.resource, object: $0) }
    }

    /// - Parameter present: The resources that have objects in the API server.
    private func belief(of role: RaceActor.Role, present: Set<String>) -> Board.Belief {
        var belief = Board.Belief(
            name: role.name, resources: [], cache: [], events: [], queue: [], notes: [],
            nextWrite: nil, removedSafeguards: role.removedSafeguards.map(\.rawValue).sorted())
        belief.program = registry.title(of: role.name)
        guard let actor = registry.actor(named: role.name) else {
            belief.notes = [Phrase("is not running", "没有运行")]
            return belief
        }
        let watches = actor.orderedWatches
        for watch in watches {
            let resource = watch.resource.resource
            belief.cache += watch.lane.cache.map { Board.Item(resource: resource, object: $0) }
            let isInUse =
                present.contains(resource) || !watch.lane.cache.isEmpty
                || !watch.lane.events.isEmpty
            if isInUse || watches.count <= Self.resourcesAlwaysShown,
                !belief.resources.contains(resource)
            {
                belief.resources.append(resource)
            }
        }
        belief.events = actor.pendingEvents.map {
            let item = Board.Item(resource: $0.watch.resource.resource, object: $0.event.object)
            return Board.Event(type: $0.event.type, item: item)
        }
        belief.queue = actor.queue.map {
            NamespacedName(namespace: $0.namespace, name: $0.name).description
        }
        belief.notes = actor.memory.map(\.note)
        if case .round? = actor.nextStep {
            belief.notes.append(Phrase("its next round is due", "该开始下一轮检查了"))
        }
        belief.nextWrite = Narrator(actor, history: cluster.simulation.history).nextWrite
        return belief
    }
}

/// An event that has not been delivered to an actor yet.
struct PendingEvent {
    var watch: RaceWatch
    var event: WatchEvent

    /// The revision at which etcd has stored the change.
    var revision: Int { Int(event.object["metadata"]["resourceVersion"].string ?? "") ?? 0 }
}

extension RaceActor {
    /// The watches whose events are held back, with the watches of pods last.
    var orderedWatches: [RaceWatch] {
        watches.filter { $0.resource != Pod.resource }
            + watches.filter { $0.resource == Pod.resource }
    }

    /// The undelivered events, oldest first. The order within each watch is preserved.
    var pendingEvents: [PendingEvent] {
        var lanes = orderedWatches.map { watch in
            watch.lane.events.map { PendingEvent(watch: watch, event: $0) }[...]
        }
        var merged: [PendingEvent] = []
        while true {
            lanes.removeAll(where: \.isEmpty)
            let revisions = lanes.map { $0.first?.revision ?? 0 }
            guard let oldest = revisions.min().flatMap(revisions.firstIndex) else { return merged }
            merged.append(lanes[oldest].removeFirst())
        }
    }
}
