/// The points that an attempt has earned, out of the total of the lab version that the learner
/// used.
package struct Share: Hashable, Sendable {
    package let earned: Int
    package let total: Int

    package init(_ earned: Int, of total: Int) {
        self.earned = min(earned, total)
        self.total = total
    }

    /// Scales the earned points to a total of `most`, and rounds. For example, 4 of 10 becomes 2 of
    /// 5. An attempt without full points is never rounded up to `most`.
    package func points(of most: Int) -> Int {
        guard earned > 0 else { return 0 }
        guard earned < total else { return most }
        return min(Self.rounded(earned * most, over: total), max(0, most - 1))
    }

    /// Divides `sum` into whole numbers in proportion to `weights`. For example, 6 with the weights
    /// `[1, 2]` gives `[2, 4]`.
    static func spread(_ sum: Int, like weights: [Int]) -> [Int] {
        let weights = weights.allSatisfy { $0 == 0 } ? weights.map { _ in 1 } : weights
        let whole = weights.reduce(0, +)
        var passed = 0
        return weights.map { weight in
            let before = rounded(passed * sum, over: whole)
            passed += weight
            return rounded(passed * sum, over: whole) - before
        }
    }

    private static func rounded(_ number: Int, over divisor: Int) -> Int {
        (2 * number + divisor) / (2 * divisor)
    }
}
