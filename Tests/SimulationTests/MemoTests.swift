import Simulation
import Synchronization
import TestSupport
import Testing

@Suite("Memo", .contained)
struct MemoTests {
    private final class Calls: Sendable { let count = Atomic(0) }

    @Test("Memo computes each result once, even nil, until newer results evict it")
    func once() {
        let calls = Calls()
        let halves = Memo<Int, Int?>(capacity: 4) {
            calls.count.add(1, ordering: .relaxed)
            return $0.isMultiple(of: 2) ? $0 / 2 : nil
        }
        #expect([6, 7, 6, 7].map { halves[$0] } == [3, nil, 3, nil])
        #expect(calls.count.load(ordering: .relaxed) == 2)
        for number in 10..<18 { _ = halves[number] }
        #expect(halves[6] == 3)
        #expect(calls.count.load(ordering: .relaxed) == 11)
    }
}
