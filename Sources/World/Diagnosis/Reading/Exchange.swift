package import APIServer
import Encoding
package import PodNetwork
package import Simulation

/// The network traffic of one run of a program, such as one `curl` or one `kubectl get`.
package struct Exchange: Sendable {
    /// The entries in time order. Never empty.
    private let entries: [Trail.Entry]

    /// A request, and its trace through the API server.
    package struct Request: Sendable {
        package let effect: Effect.Request
        package let trace: RequestTrace?
        /// `History` entries with a lower ID happened before the response.
        package let historyMark: Int

        package var isWrite: Bool { effect.method != "GET" && effect.method != "HEAD" }

        /// The server's message for a refusal.
        package var error: String { trace?.steps.last { $0.stage == "error" }?.text ?? "" }
    }

    /// Returns the exchanges in the trail, sorted by command and then by the time of each exchange's last event.
    package static func all(in simulation: Simulation) -> [Exchange] {
        all(of: simulation.trail.entries)
    }

    /// Groups `entries` of the trail into exchanges, sorted like the result of `all(in:)`.
    package static func all(of entries: [Trail.Entry]) -> [Exchange] {
        func rank(_ places: [Int]) -> (Int, Int) {
            (entries[places[0]].command, places[places.count - 1])
        }
        return Array(Dictionary(grouping: entries.indices) { entries[$0].run }.values)
            .sorted(on: rank, by: <)
            .map { Exchange(entries: $0.map { entries[$0] }) }
    }

    /// The latest exchange that has failed.
    package static func lastFailed(in simulation: Simulation) -> Exchange? {
        all(in: simulation).last { $0.failure != nil }
    }

    /// Identifies this run of the program.
    package var run: Int { entries[0].run }
    package var command: Int { entries[0].command }
    package var terminal: String { entries[0].terminal }
    package var host: String { entries[0].host }
    package var program: String { entries[0].program }
    /// `History` entries with a lower ID happened before the end of this exchange.
    package var historyMark: Int { entries[entries.count - 1].historyMark }

    package var requests: [Request] {
        entries.compactMap { entry in
            guard case .request(let effect, let trace) = entry.event else { return nil }
            return Request(
                effect: effect, trace: trace as? RequestTrace, historyMark: entry.historyMark)
        }
    }

    /// The program's main request. In order of preference: a rejected write, any write, a read of a
    /// resource, and one of kubectl's discovery requests.
    package var request: Request? {
        let all = requests
        return all.last { $0.isWrite && $0.effect.status >= 400 } ?? all.last(where: \.isWrite)
            ?? all.last { !$0.effect.resource.isEmpty } ?? all.last
    }

    private var journeys: [Journey] {
        entries.compactMap {
            if case .packet(let journey) = $0.event { journey as? Journey } else { nil }
        }
    }

    private static let dnsPort = 53

    /// The program's last connection, followed by the connections that a proxy opened for it.
    package var connections: [Journey] {
        let all = journeys.filter { $0.dialled.port != Self.dnsPort }
        let own = all.lastIndex { !$0.isRelayed }
        return own.map { Array(all[$0...]) } ?? all
    }

    /// The program's last DNS query. Queries that the name server forwarded are ignored.
    package var question: Journey? {
        let all = journeys.filter { $0.dialled.port == Self.dnsPort }
        return all.last { $0.source.address == all[0].source.address }
    }

    /// The names that the program looked up, each listed once with its best result.
    package var lookups: [(name: String, address: String?, outcome: Effect.Outcome)] {
        var found: [(name: String, address: String?, outcome: Effect.Outcome)] = []
        for case .lookup(let name, let address, let outcome) in entries.map(\.event) {
            guard let known = found.firstIndex(where: { $0.name == name }) else {
                found.append((name, address, outcome))
                continue
            }
            if found[known].address == nil, outcome == .ok {
                found[known] = (name, address, outcome)
            }
        }
        return found
    }

    /// Why the program has refused a server's certificate; nil if it has not.
    package var distrust: String? {
        if case .distrust(let reason) = entries[entries.count - 1].event { reason } else { nil }
    }

    /// What went wrong in the end.
    package enum Failure: Sendable {
        case request(Request)
        case noAnswer(String)
        case connection(Journey)
        case lookup
        case distrust(String)
        case etcd(endpoint: String)
    }

    /// The final failure. Nil if the program got what it asked for, even if earlier attempts failed.
    package var failure: Failure? {
        switch entries[entries.count - 1].event {
        case .noAnswer(let reason): return .noAnswer(reason)
        case .distrust(let reason): return .distrust(reason)
        case .request: return request.flatMap { $0.effect.status >= 400 ? .request($0) : nil }
        case .lookup: return lookups.contains { $0.outcome == .ok } ? nil : .lookup
        case .packet: return journeys.last.flatMap { $0.hasArrived ? nil : .connection($0) }
        case .etcd(let endpoint, let outcome):
            return outcome == .ok || outcome == .notFound ? nil : .etcd(endpoint: endpoint)
        }
    }
}
