import TestSupport
import Testing

@testable import Scheduler

@Suite("The search for feasible nodes", .contained)
struct NodeSearchTests {
    @Test("a small cluster is searched fully; in a large one, only some or named nodes are tested")
    func turns() {
        var search = NodeSearch()
        func tested(_ count: Int, named: [Int] = []) -> [Int] {
            search.run(count: count, named: named) { _ in nil }.map(\.index)
        }
        #expect(tested(100, named: [7]) == Array(0..<100))
        #expect(tested(1000) == Array(0..<420))
        #expect(tested(1000) == Array(420..<840))
        #expect(tested(1000, named: [7]) == [7])
    }
}
