package import Simulation

/// The totals of a `TrafficRecord`.
package struct TrafficSummary: Sendable {
    package private(set) var answered = 0
    /// The pods that have answered, in the order of their first answer.
    package private(set) var backends: [TrafficOutcome.Backend] = []
    /// How many requests have failed for each cause, in the order of the first failure.
    package private(set) var failures: [(cause: TrafficOutcome.Cause, count: Int)] = []
    /// The longest outage; nil if no request has failed.
    package let longestOutage: (start: SimulatedInstant, length: Duration)?

    package init(_ record: TrafficRecord) {
        longestOutage = record.outages.max { $0.count < $1.count }.map {
            (record.instant(of: $0.lowerBound), TrafficRecord.interval * $0.count)
        }
        for tally in record.tallies() {
            switch tally.outcome {
            case .answered(let backend):
                answered += tally.count
                backends.append(backend)
            case .failed(let cause): failures.append((cause, tally.count))
            }
        }
    }

    package var failed: Int { failures.reduce(0) { $0 + $1.count } }

    /// The images that have answered, in the order of their first answer.
    package var versions: [String] {
        var seen: Set<String> = []
        return backends.map(\.version).filter { seen.insert($0).inserted }
    }
}
