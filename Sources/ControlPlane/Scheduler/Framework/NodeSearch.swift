/// Chooses the nodes that a cycle examines. In a large cluster, the search stops when it has found enough feasible
/// nodes, and the next cycle continues from that position.
///
/// Upstream: kubernetes pkg/scheduler/schedule_one.go numFeasibleNodesToFind, findNodesThatPassFilters.
struct NodeSearch: Sendable {
    private var start = 0

    /// The number of feasible nodes after which the search stops. The number falls from 50% of the nodes to 5% as the
    /// cluster grows, but is never below 100. A cluster of up to 100 nodes is therefore searched completely.
    static func enough(of count: Int) -> Int { max(100, count * max(5, 50 - count / 125) / 100) }

    /// Tests nodes and returns their positions in ascending order, each with its rejection. If the pod requires
    /// specific nodes by name, `named` has their positions.
    mutating func run(count: Int, named: [Int], test: (Int) -> Rejection?) -> [(
        index: Int, rejection: Rejection?
    )] {
        var missing = Self.enough(of: count)
        if count > missing, named.contains(where: { test($0) == nil }) {
            return named.sorted().map { ($0, test($0)) }
        }
        var tested: [(index: Int, rejection: Rejection?)] = []
        while tested.count < count, missing > 0 {
            let index = (start + tested.count) % count
            tested.append((index, test(index)))
            if tested.last?.rejection == nil { missing -= 1 }
        }
        start = (start + tested.count) % max(1, count)
        // The search may have wrapped around from the last node to the first.
        let wrap = tested.firstIndex { $0.index == 0 } ?? 0
        return Array(tested[wrap...] + tested[..<wrap])
    }
}
