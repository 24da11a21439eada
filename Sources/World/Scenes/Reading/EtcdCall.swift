import Phrases
import Simulation

/// The result of one run of `etcdctl`.
struct EtcdCall {
    let command: Int
    let run: Int
    let historyMark: Int
    /// `HOST:PORT`, as the client has dialled it.
    let endpoint: String
    let outcome: Effect.Outcome

    /// Returns the calls of the last command that ran `etcdctl`, oldest first.
    static func latest(in trail: Trail) -> [EtcdCall] {
        let all = trail.entries.compactMap { entry -> EtcdCall? in
            guard case .etcd(let endpoint, let outcome) = entry.event else { return nil }
            return EtcdCall(
                command: entry.command, run: entry.run, historyMark: entry.historyMark,
                endpoint: endpoint, outcome: outcome)
        }
        let command = all.map(\.command).max()
        let own = all.filter { $0.command == command }
        return Dictionary(grouping: own, by: \.run).values.compactMap(\.last).sorted {
            $0.run < $1.run
        }
    }

    var isAnswered: Bool { outcome == .ok || outcome == .notFound }

    var answer: Phrase {
        isAnswered ? "OK" : outcome == .timedOut ? Phrase("timeout", "超时") : Phrase("fails", "失败")
    }

    var details: [String] { ["etcdctl -> \(endpoint): \(outcome.rawValue)"] }
}
