import API
import Diagnosis
import Phrases
import Simulation

/// The film of the map while its control plane is folded. This film omits component names and watch events.
extension ClusterMap {
    /// Returns the hop for `step`, or nil if the step changes neither a card nor a pod.
    func plainHop(of step: Plot.Step, from before: Census, to after: Census) -> Hop? {
        if step.actor != .user, step.kind == EndpointSlice.kind {
            return endpointsHop(of: step, from: before, to: after)
        }
        guard step.actor == .user || step.kind == Pod.kind && step.deed != .starts else {
            return nil
        }
        let old = shapes(of: before).forPage
        let new = shapes(of: after).forPage
        let ids = step.writes.prefix(12).map(\.subject.argument)
        func box(_ id: String, in shapes: [Shape]) -> Rect? { shapes.first { $0.id == id }?.box }
        var flights: [Flight] = []
        let start = Floor.user.right.moved(y: -8)
        if step.actor == .user, step.kind == Pod.kind,
            let pod = ids.first.flatMap({ box($0, in: old) })
        {
            // A command that changes or deletes a pod is animated towards that pod, and not towards its owner's card.
            let way = Path(from: start, to: pod.centre.moved(x: -22))
            flights = [Flight([way], step.objects, cargo: step.verb).marked(at: nil)]
        } else if step.actor == .user {
            let x = Floor.user.maxX + 22
            let way = Path(start, Point(x, start.y), Point(x, floor.wishes.maxY))
            flights = [
                Flight([way], step.objects, cargo: step.verb, rest: Point(x, 296)).marked(at: nil)
            ]
        } else if step.deed == .binds {
            flights = ids.compactMap { box($0, in: new) }.prefix(6).map {
                let queue = floor.waiting(0).centre.moved(x: 22)
                return Flight([Path(from: queue, to: $0.centre.moved(x: -22))]).marked(at: nil)
            }
        }
        guard old != new || step.actor == .user else { return nil }
        return Hop(
            key: "write \(step.entries[0].id)", caption: step.plainCaption, shapes: new,
            flights: flights, lit: ids + ids.map { "wish " + $0 }, details: step.details)
    }

    /// Returns the hop for an endpoint change, or nil if every Service leads to the same pods as before.
    private func endpointsHop(of step: Plot.Step, from before: Census, to after: Census) -> Hop? {
        func ready(_ service: Item, _ census: Census) -> [Value?] {
            census.endpoints(of: service).filter(\.isReadyEndpoint).map { $0["addresses"] }
        }
        guard
            let service = Self.services(in: after).first(where: {
                ready($0, before) != ready($0, after)
            })
        else { return nil }
        let count: Int = ready(service, after).count
        let pods: String = count == 0 ? "no pod" : count == 1 ? "1 pod" : "\(count) pods"
        return Hop(
            key: "write \(step.entries[0].id)",
            caption: Phrase(
                "The Service \(service.name) now leads to \(pods).",
                "Service \(service.name) 现在指向 \(count) 个 Pod。"),
            shapes: shapes(of: after), lit: [service.argument], details: step.details)
    }

}
