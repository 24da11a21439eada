import API
import Simulation

/// How many requests of a priority level may run at once, and how many may wait for a seat.
///
/// Upstream: kubernetes apiserver/pkg/util/flowcontrol/fairqueuing/queueset/queueset.go.
struct SeatLimit: Sendable {
    let level: String
    let seats: Int
    /// How many requests may wait; 0 for a level that rejects at once.
    let queueLength: Int

    /// Returns nil if the level is exempt or is maintained by the API server.
    init?(_ object: Value, nominalSeats: @autoclosure () -> Int) {
        guard let limited = object["spec"]["limited"],
            object["metadata"]["annotations"]["apf.kubernetes.io/autoupdate-spec"] != "true"
        else { return nil }
        level = object["metadata"]["name"].string ?? ""
        let nominal = nominalSeats()
        let borrowed = nominal * (limited["borrowingLimitPercent"].int ?? 0) / 100
        // A level without seats still runs one request at a time.
        seats = max(1, nominal + borrowed)
        let queuing = limited["limitResponse"]["queuing"]
        queueLength = (queuing["handSize"].int ?? 0) * (queuing["queueLengthLimit"].int ?? 0)
    }
}

/// The seats that requests hold now, by priority level.
final class Seats: Sendable {
    private let simulation: Simulation
    private let taken: Confined<[String: Int]>
    private let waiting: Confined<[String: Int]>
    private let releases: WaitQueue

    init(_ simulation: Simulation) {
        self.simulation = simulation
        taken = Confined(simulation, [:])
        waiting = Confined(simulation, [:])
        releases = WaitQueue(simulation)
    }

    /// Takes a seat, waiting for one if the level has a queue. Returns false if the request is rejected.
    func take(_ limit: SeatLimit) async -> Bool {
        if isFull(limit) {
            guard waiting.value[limit.level, default: 0] < limit.queueLength else { return false }
            waiting.value[limit.level, default: 0] += 1
            defer { waiting.value[limit.level, default: 0] -= 1 }
            let deadline = simulation.now.advanced(by: APIServerDefaults.seatWaitMax)
            while isFull(limit) {
                let left = simulation.now.duration(to: deadline)
                guard left > .zero, (try? await releases.wait(for: left)) == true else {
                    return false
                }
            }
        }
        taken.value[limit.level, default: 0] += 1
        return true
    }

    func release(_ limit: SeatLimit) {
        taken.value[limit.level, default: 0] -= 1
        releases.wakeAll()
    }

    private func isFull(_ limit: SeatLimit) -> Bool {
        taken.value[limit.level, default: 0] >= limit.seats
    }
}
