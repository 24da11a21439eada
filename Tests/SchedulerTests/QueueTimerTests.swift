import API
import Simulation
import TestSupport
import Testing

@testable import Scheduler

@Suite("The timers of the scheduling queue", .contained)
struct QueueTimerTests {
    private func time(_ seconds: Int64) -> SimulatedInstant {
        SimulatedInstant(secondsSinceEpoch: seconds)
    }

    /// A queue with the unschedulable pods `p0`, `p1`, ..., refused one second after another.
    /// Only `p1` has pod affinity.
    private func queue(pods count: Int64) throws -> SchedulingQueue {
        var queue = SchedulingQueue()
        for second in 0..<count {
            var pod = Pod(namespace: "default", name: "p\(second)")
            if second == 1 { pod.value["spec"]["affinity"]["podAffinity"] = [:] }
            queue.add(pod, at: time(second))
            let popped = queue.pop(at: time(second))
            queue.putBack(try #require(popped).pod.namespacedName, at: time(second), retries: false)
        }
        return queue
    }

    @Test("an unschedulable pod is retried five minutes after its attempt, unless it was removed")
    func timeouts() throws {
        var queue = try queue(pods: 3)
        queue.remove(NamespacedName(namespace: "default", name: "p0"))
        #expect(queue.nextWakeUp() == time(301))
        let names = [300, 301, 301, 302].map { queue.pop(at: time($0))?.pod.metadata.name }
        #expect(names == [nil, "p1", nil, "p2"])
        #expect(queue.nextWakeUp() == nil)
    }

    @Test("a retry replaces a pod's timeout with its back-off")
    func retry() throws {
        var queue = try queue(pods: 2)
        queue.neighbourChanged(at: time(1))
        #expect(queue.nextWakeUp() == time(2))
        let names = [2, 299, 301, 301].map { queue.pop(at: time($0))?.pod.metadata.name }
        #expect(names == ["p1", nil, "p0", nil])
    }
}
