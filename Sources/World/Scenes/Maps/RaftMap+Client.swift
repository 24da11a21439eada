import Cluster
import Diagnosis
import Encoding
import Phrases
import PodNetwork
import Simulation

/// `etcdctl` in the scene `raft`: the member that it has called, and the answer.
extension RaftMap {
    /// The calls of the last command that concerns etcd; empty if that command was not `etcdctl`.
    var calls: [EtcdCall] {
        let cause = lastCause ?? 0
        return EtcdCall.latest(in: maker.cluster.simulation.trail).filter {
            $0.command >= cause && member(of: $0) != nil
        }
    }

    private func member(of call: EtcdCall) -> String? {
        let host = String(call.endpoint.prefix { $0 != ":" })
        let name = IPv4Address(host).flatMap(maker.cluster.network.owner)?.name ?? host
        return sides.voters.contains(name) ? name : nil
    }

    func hasQuorum(_ member: String, in state: RaftRecord.State) -> Bool {
        sides.at(state).sides.contains { $0.contains(member) && $0.count >= sides.quorum }
    }

    /// Whether the answer came from a member without a quorum, which can answer only from its local data.
    private func mayBeStale(_ call: EtcdCall) -> Bool {
        let before = group.record.entries.last { $0.historyMark <= call.command }?.state
        return call.isAnswered
            && [before, group.presentState].allSatisfy { state in
                state.map { !hasQuorum(member(of: call) ?? "", in: $0) } == true
            }
    }

    private func verdict(on call: EtcdCall) -> (label: Phrase, state: Shape.State) {
        mayBeStale(call)
            ? (Phrase("may be stale", "可能过时"), .busy)
            : (call.answer, call.isAnswered ? .good : .bad)
    }

    /// The client and its wire; with `isOver`, also the answer.
    func client(_ call: EtcdCall, in state: RaftRecord.State, isOver: Bool) -> [Shape] {
        let (box, way) = Seating(sides.voters, state).client(of: member(of: call) ?? "")
        let (label, tone) = verdict(on: call)
        let answer = Shape(
            .chip, "answer", Rect(box.x, box.y - 27, box.width, 24), label, state: tone)
        return [
            Shape(.terminal, "client", box, "$ etcdctl", names: ["etcdctl"]),
            Shape(wire: "call", Path(way), isOver ? tone : .plain),
        ] + (isOver ? [answer] : [])
    }

    func request(_ call: EtcdCall, _ state: RaftRecord.State, at number: Int?) -> Hop {
        let name = member(of: call) ?? ""
        let way = Seating(sides.voters, state).client(of: name).way
        return Hop(
            key: "call \(call.run)",
            caption: Phrase("etcdctl sends its request to \(name).", "etcdctl 把请求发给 \(name)。"),
            shapes: shapes(of: state, at: number) + client(call, in: state, isOver: false),
            flights: [
                Flight([Path(way)], Phrase("request", "请求"), rest: way[0].moved(x: 46, y: -4))
                    .marked(at: nil)
            ],
            lit: ["client", "etcd/\(name)"], details: call.details)
    }

    func answer(_ call: EtcdCall, _ state: RaftRecord.State) -> Hop {
        let name = member(of: call) ?? ""
        let way = Seating(sides.voters, state).client(of: name).way
        let caption =
            if mayBeStale(call) {
                Phrase(
                    "\(name) has no quorum. It answers from its own data, which may be old.",
                    "\(name) 不足法定人数，只用自己的数据应答，而这些数据可能已经过时。")
            } else if call.isAnswered {
                Phrase("\(name) answers etcdctl: OK.", "\(name) 应答 etcdctl：OK。")
            } else if call.outcome == .timedOut {
                Phrase(
                    "etcdctl gets no answer from \(name) in time, and gives up.",
                    "etcdctl 没有及时得到 \(name) 的应答，只好放弃。")
            } else {
                Phrase("The request of etcdctl to \(name) fails.", "etcdctl 发给 \(name) 的请求失败了。")
            }
        let (label, tone) = verdict(on: call)
        return Hop(
            key: "answer \(call.run)", caption: caption,
            shapes: shapes(of: state) + client(call, in: state, isOver: false),
            flights: [
                Flight(
                    [Path(way.reversed())], label, state: tone,
                    head: call.isAnswered ? .arrow : .cross, rest: way[0].moved(x: 60, y: -4)
                ).marked(at: nil)
            ],
            lit: ["client"], details: call.details)
    }
}
