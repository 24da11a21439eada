/// Chooses the nodes that a cycle looks at. In a large cluster it stops when enough are feasible, and
/// the next cycle goes on from there.
///
/// Upstream: kubernetes pkg/scheduler/schedule_one.go numFeasibleNodesToFind, findNodesThatPassFilters.
struct NodeSearch: Sendable {
    private var start = 0

    /// How many feasible nodes are enough: all of up to 100 nodes. In larger clusters it is 50%,
    /// falling to 5%, but at least 100.
    static func enough(of count: Int) -> Int { max(100, count * max(5, 50 - count / 125) / 100) }

    /// The positions that were tested, ascending, with their rejections. `named` are the nodes that
    /// the pod requires by name.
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
