import API
package import Scenes
import Simulation

/// The traffic generators of a session, one for each Service. Goals can check each one as an object.
///
/// ```
/// traffic/web has {.failed} = 0
/// traffic/web in shop has {.cause.podEnded} = true
/// ```
package final class TrafficBoard: Sendable {
    static let kind = "traffic"

    private let state: Confined<[TrafficGenerator]>

    init(_ simulation: Simulation) { state = Confined(simulation, []) }

    /// The running and the stopped generators, in the order in which they were started.
    package var generators: [TrafficGenerator] { state.value }

    /// The generators that run, for the page's map.
    package var flows: [Flow] {
        generators.filter(\.isRunning).map { generator in
            let target = generator.target
            let record = generator.record
            return Flow(
                to: History.Subject(
                    kind: "Service", namespace: target.namespace, name: target.service)
            ) { instant in
                let end = max(0, min(record.count, instant.map(record.request(dueFrom:)) ?? .max))
                let latest = record.tallies(in: max(0, end - TrafficRecord.requestsPerSecond)..<end)
                let failures = record.tallies(in: 0..<end).filter { $0.outcome.cause != nil }
                return Flow.Reading(
                    isAnswered: latest.contains { $0.outcome.cause == nil },
                    isFailing: latest.contains { $0.outcome.cause != nil },
                    failed: failures.map(\.count).reduce(0, +))
            }
        }
    }

    /// Adds `generator` in place of an earlier one for its Service.
    func add(_ generator: TrafficGenerator) {
        let old = self.generator(for: generator.target.service, in: generator.target.namespace)
        old?.stop()
        state.value = generators.filter { $0 !== old } + [generator]
    }

    private func generator(for service: String, in namespace: String) -> TrafficGenerator? {
        generators.first { $0.target.service == service && $0.target.namespace == namespace }
    }

    /// Returns the traffic to the Service `name` as an object; nil if no traffic has been sent to it.
    func object(named name: String, in namespace: String) -> Value? {
        guard let generator = generator(for: name, in: namespace) else { return nil }
        let record = generator.record
        let summary = TrafficSummary(record)
        let causes = summary.failures.map(\.cause)
        var hasCause: Value = [:]
        for cause in TrafficOutcome.Cause.allCases {
            hasCause[cause.rawValue] = .bool(causes.contains(cause))
        }
        let latest = record.latest.map { $0.cause == nil ? "answered" : "failed" }
        return [
            "running": .bool(generator.isRunning),
            "answered": .string(String(summary.answered)),
            "failed": .string(String(summary.failed)),
            "anyAnswered": .bool(summary.answered > 0),
            "anyFailed": .bool(summary.failed > 0),
            "latest": .string(latest ?? "none"),
            "causes": Self.list(causes.map(\.rawValue)),
            "cause": hasCause,
            "pods": .string(String(Set(summary.backends.map(\.pod)).count)),
            "versions": Self.list(summary.versions),
            "versionCount": .string(String(summary.versions.count)),
        ]
    }

    private static func list(_ names: [String]) -> Value {
        .string(names.isEmpty ? "none" : names.sorted().joined(separator: ","))
    }
}
