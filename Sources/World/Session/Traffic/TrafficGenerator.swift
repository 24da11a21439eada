package import Cluster
import Diagnosis
package import Encoding
import Machine
import PodNetwork
import Simulation

/// Sends requests to one Service at a constant rate, and records their outcomes.
///
/// ```
///   change on the network            no change for 5 s                          change
///     │── every request is sent ──────────│── the last 50 outcomes repeat ──────────│── sent ──
///                                          ▴ ▴   ▴       ▴               ▴  single checks
/// ```
/// If a check has a new kind of outcome, it is treated as a change. The pause between checks doubles each time, and is
/// reset after each typed command. `TrafficLoad` charges the pods' CPU for the requests that are not sent.
///
/// Differs: in a steady stretch, `traffic` counts requests without sending them, so pods do not log them, and
/// their own metrics do not count them.
package final class TrafficGenerator: Sendable {
    /// How many requests are really sent after a change. Their outcomes then repeat until the next change.
    private static let patternLength = 5 * TrafficRecord.requestsPerSecond
    private static let shortestPause: Duration = .seconds(1)
    private static let longestPause: Duration = .minutes(5)

    private struct State {
        var record: TrafficRecord
        /// The outcomes since the last change.
        var pattern: [TrafficOutcome] = []
        var load = TrafficLoad()
        var pause = TrafficGenerator.shortestPause
        /// Nil after the generator has been stopped.
        var task: Task<Void, Never>?
    }

    package let target: TrafficTarget
    private let simulation: Simulation
    private let source: NetworkNamespace
    private let state: Confined<State>
    private let alarms: WaitQueue

    /// Starts sending to `address`, the Service's cluster IP, from a node of the control plane.
    package init(_ target: TrafficTarget, at address: IPv4Address, in cluster: Cluster) {
        self.target = target
        simulation = cluster.simulation
        source = (cluster.servingMachines.first ?? cluster.controlPlane).network
        state = Confined(simulation, State(record: TrafficRecord(start: simulation.now)))
        alarms = WaitQueue(simulation)
        let client = TrafficClient(
            target, at: address, from: source, reader: ClusterReader(cluster))
        // The requests outlive the command that starts them, and are not recorded as that command's effects.
        state.value.task = TypedWork.apart {
            Peek.$current.withValue(nil) {
                simulation.spawn("traffic") { [self] in
                    await run(client)
                }
            }
        }
    }

    package var isRunning: Bool { state.value.task != nil }

    /// The requests so far.
    package var record: TrafficRecord {
        var record = state.value.record
        if isRunning { record.extend(to: record.request(dueFrom: simulation.now)) }
        return record
    }

    package func stop() {
        guard isRunning else { return }
        state.value.record = record
        state.value.task.take()?.cancel()
        state.value.load.spread(rate: 0)
    }

    /// Schedules the next check soon, because a command may have changed how a server responds.
    func checkSoon() {
        state.value.pause = Self.shortestPause
        alarms.wakeAll()
    }

    // MARK: - Sending

    private func run(_ client: TrafficClient) async {
        let watcher = simulation.spawn("traffic changes") { [self] in
            while (try? await source.network.changes.wait()) != nil {
                state.value.pattern = []
                alarms.wakeAll()
            }
        }
        defer { watcher.cancel() }
        var client = client
        while let request = try? await waitForNextRequest() {
            let outcome = await client.send()
            if Task.isCancelled { return }
            take(outcome, of: request, cost: client.takeCost())
        }
    }

    private var hasPattern: Bool { state.value.pattern.count == Self.patternLength }

    /// Waits until the next real request is due, and returns its number.
    private func waitForNextRequest() async throws(CancellationError) -> Int {
        if hasPattern {
            let pause = state.value.pause
            state.value.pause = min(max(pause * 2, Self.shortestPause), Self.longestPause)
            _ = try await alarms.wait(for: pause)
        }
        let record = state.value.record
        let request = max(record.count, record.request(dueFrom: simulation.now))
        try await simulation.sleep(until: record.instant(of: request))
        return request
    }

    private func take(_ outcome: TrafficOutcome, of request: Int, cost: RequestCost?) {
        if hasPattern {
            if state.value.pattern.contains(where: { $0.cause == outcome.cause }) { return }
            state.value.pattern = []
        }
        if state.value.pattern.isEmpty { state.value.load.sample = [] }
        state.value.load.sample.append(cost)
        state.value.pattern.append(outcome)
        // The new stretch begins with this request, so its outcome is the first of the pattern.
        let pattern = hasPattern ? [outcome] + state.value.pattern.dropLast() : [outcome]
        state.value.record.begin(pattern, at: request)
        state.value.pause = Self.shortestPause
        // Requests that became due while a slow server was answering also count as unsent.
        let due = max(1, state.value.record.request(dueFrom: simulation.now) - request)
        let unsent = hasPattern ? 1 : Double(due - 1) / Double(due)
        state.value.load.spread(rate: unsent * Double(TrafficRecord.requestsPerSecond))
    }
}
