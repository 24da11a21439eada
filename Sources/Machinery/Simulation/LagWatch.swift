/// Detects a cluster that cannot keep up with real time. A cluster that catches up after a laptop's sleep is not slow.
package struct LagWatch: Sendable {
    /// Whether the lag has kept growing, and the cluster has not caught up since.
    package private(set) var isSlow = false
    private var earlier: (lag: Duration, wall: Duration)?

    /// A cluster is slow if it lags behind real time by `tolerated`, and the lag has grown for `gracePeriod`.
    package static let tolerated = Duration.seconds(1)
    private static let gracePeriod = Duration.seconds(3)
    /// How long, in real time, a driver runs a cluster before it checks for keys and requests.
    package static let slice = Duration.milliseconds(50)

    package init() {}

    /// Records the lag after a slice of work. `wall` is the real time at the end of the slice, measured from any fixed
    /// point. Returns true if the cluster has just become slow.
    package mutating func take(lag: Duration, at wall: Duration) -> Bool {
        guard lag >= Self.tolerated / 2 else {
            isSlow = false
            earlier = nil
            return false
        }
        guard let earlier, lag >= earlier.lag else {
            earlier = (lag, wall)
            return false
        }
        guard !isSlow, lag >= Self.tolerated, wall - earlier.wall >= Self.gracePeriod else {
            return false
        }
        isSlow = true
        return true
    }
}
