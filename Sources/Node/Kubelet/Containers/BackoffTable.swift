import Simulation

/// Exponential back-off per key. The delay doubles with each failure, up to a limit. The delay is reset if no failure
/// occurs for twice as long as that limit.
///
/// Upstream: kubernetes client-go/util/flowcontrol/backoff.go.
struct BackoffTable<Key: Hashable & Sendable>: Sendable {
    private struct Entry {
        var delay: Duration
        var updated: SimulatedInstant
    }
    let first: Duration
    let limit: Duration
    private var entries: [Key: Entry] = [:]

    init(first: Duration, limit: Duration) {
        self.first = first
        self.limit = limit
    }

    /// The remaining back-off for a failure that occurred at the time `failure`; nil if a retry is allowed.
    func remaining(
        _ key: Key, since failure: SimulatedInstant, now: SimulatedInstant
    ) -> Duration? {
        guard let entry = entries[key], !hasExpired(entry, at: failure) else { return nil }
        let rest = now.duration(to: failure.advanced(by: entry.delay))
        return rest > .zero ? rest : nil
    }

    /// The full back-off that another failure would cause.
    func delay(_ key: Key) -> Duration { entries[key]?.delay ?? first }

    /// Counts an attempt, which increases the next back-off.
    mutating func next(_ key: Key, now: SimulatedInstant) {
        guard let entry = entries[key], !hasExpired(entry, at: now) else {
            entries[key] = Entry(delay: first, updated: now)
            return
        }
        entries[key] = Entry(delay: min(entry.delay * 2, limit), updated: now)
    }

    mutating func forget(where isOld: (Key) -> Bool) {
        entries = entries.filter { !isOld($0.key) }
    }

    private func hasExpired(_ entry: Entry, at instant: SimulatedInstant) -> Bool {
        entry.updated.duration(to: instant) > limit * 2
    }
}
