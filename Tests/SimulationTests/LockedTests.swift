import Dispatch
import Simulation
import TestSupport
import Testing

@Suite("Locked", .contained)
struct LockedTests {
    @Test("threads that change the value at the same time lose no change")
    func threads() {
        let count = Locked(0)
        DispatchQueue.concurrentPerform(iterations: 4) { _ in
            for _ in 0..<50_000 { count.withLock { $0 += 1 } }
        }
        #expect(count.withLock { $0 } == 200_000)
    }
}
