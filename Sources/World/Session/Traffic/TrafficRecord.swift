package import Simulation

/// The outcomes of a series of requests, which are `interval` apart and numbered from 0.
///
/// ```
///   request   0 1 2 3 4 5 6 7 8 9 ...       684000
///   stretch   a b x a b │ a b a b a b ... a b │ x
///             sent        counted: repeats the last sent ones
/// ```
package struct TrafficRecord: Sendable {
    package static let requestsPerSecond = 10
    package static let interval: Duration = .seconds(1) / requestsPerSecond
    /// Failures that are at most this many requests apart belong to one outage.
    private static let outageGap = 3 * requestsPerSecond

    /// Requests whose outcomes repeat `pattern`.
    private struct Stretch {
        var requests: Range<Int>
        let pattern: [TrafficOutcome]
    }

    /// The requests that had the same outcome.
    package struct Tally: Sendable {
        package let outcome: TrafficOutcome
        package var count: Int
        /// The range from the first to the last of these requests.
        package var requests: ClosedRange<Int>
    }

    package let start: SimulatedInstant
    private var stretches: [Stretch] = []

    init(start: SimulatedInstant) { self.start = start }

    /// The number of requests in the record.
    package var count: Int { stretches.last?.requests.upperBound ?? 0 }

    package func instant(of request: Int) -> SimulatedInstant {
        start.advanced(by: Self.interval * request)
    }

    /// The number of the first request that is due at `instant` or later.
    func request(dueFrom instant: SimulatedInstant) -> Int {
        let step = Self.interval.nanoseconds
        return Int((start.duration(to: instant).nanoseconds + step - 1) / step)
    }

    /// Starts a stretch at `request`, and extends the previous stretch up to that request.
    mutating func begin(_ pattern: [TrafficOutcome], at request: Int) {
        extend(to: request)
        stretches.append(Stretch(requests: request..<request + 1, pattern: pattern))
    }

    /// Extends the last stretch up to `request`, exclusive.
    mutating func extend(to request: Int) {
        guard let last = stretches.last, request > count else { return }
        stretches[stretches.count - 1].requests = last.requests.lowerBound..<request
    }

    // MARK: - Reading

    /// The outcome of the last request.
    package var latest: TrafficOutcome? {
        stretches.last.map { $0.pattern[($0.requests.count - 1) % $0.pattern.count] }
    }

    /// One tally for each outcome among `requests`, in the order of first occurrence.
    package func tallies(in requests: Range<Int> = 0..<Int.max) -> [Tally] {
        var tallies: [Tally] = []
        var positions: [TrafficOutcome: Int] = [:]
        for stretch in stretches where stretch.requests.overlaps(requests) {
            for part in Self.tallies(of: stretch, in: requests) {
                guard let position = positions[part.outcome] else {
                    positions[part.outcome] = tallies.count
                    tallies.append(part)
                    continue
                }
                tallies[position].count += part.count
                let known = tallies[position].requests
                tallies[position].requests =
                    known.lowerBound...max(known.upperBound, part.requests.upperBound)
            }
        }
        return tallies
    }

    /// Returns one tally for each position in the stretch's pattern, if that position occurs among `requests`.
    private static func tallies(of stretch: Stretch, in requests: Range<Int>) -> [Tally] {
        let shared = stretch.requests.clamped(to: requests)
        let period = stretch.pattern.count
        return shared.prefix(period).map { first in
            let repeats = (shared.upperBound - 1 - first) / period
            return Tally(
                outcome: stretch.pattern[(first - stretch.requests.lowerBound) % period],
                count: repeats + 1, requests: first...first + repeats * period)
        }
    }

    /// The spans in which requests failed, each from its first failure to its last. Some requests
    /// within a span may have succeeded.
    package var outages: [ClosedRange<Int>] {
        var outages: [ClosedRange<Int>] = []
        for stretch in stretches {
            for part in Self.tallies(of: stretch, in: stretch.requests)
            where part.outcome.cause != nil {
                let span = part.requests
                guard let last = outages.last, span.lowerBound - last.upperBound <= Self.outageGap
                else {
                    outages.append(span)
                    continue
                }
                outages[outages.count - 1] = last.lowerBound...max(last.upperBound, span.upperBound)
            }
        }
        return outages
    }
}
