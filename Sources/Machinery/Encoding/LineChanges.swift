/// One step of the shortest edit script between two lists of lines, as `diff` finds it.
///
/// Source: Myers, An O(ND) Difference Algorithm and Its Variations. If two texts differ in more than `distanceMax`
/// lines, everything between their common prefix and suffix is treated as replaced.
package enum LineChange: Sendable {
    case same, removed, added

    private static let distanceMax = 2000

    /// Returns one change for each line of `old` and `new`. In a run of changes, the removals come first.
    package static func script<Line: Equatable>(from old: [Line], to new: [Line]) -> [LineChange] {
        let start = zip(old, new).prefix { $0 == $1 }.count
        let end = zip(old.dropFirst(start).reversed(), new.dropFirst(start).reversed()).prefix {
            $0 == $1
        }.count
        let middle = search(
            Array(old[start..<old.count - end]), Array(new[start..<new.count - end]))
        var script = [LineChange](repeating: .same, count: start)
        var added = 0
        for change in middle + [.same] {
            if change == .added { added += 1; continue }
            if change == .same { script += repeatElement(.added, count: exchange(&added, with: 0)) }
            script.append(change)
        }
        return script.dropLast() + repeatElement(.same, count: end)
    }

    private static func search<Line: Equatable>(_ old: [Line], _ new: [Line]) -> [LineChange] {
        // rows[d][i]: the furthest position in `old` after d changes, of which i are removals.
        var rows: [[Int]] = []
        func isAddition(_ distance: Int, _ removals: Int) -> Bool {
            removals == 0
                || removals < distance
                    && rows[distance - 1][removals - 1] < rows[distance - 1][removals]
        }
        for distance in 0...min(old.count + new.count, distanceMax) {
            rows.append([])
            for removals in 0...distance {
                var left =
                    distance == 0
                    ? 0
                    : isAddition(distance, removals)
                        ? rows[distance - 1][removals] : rows[distance - 1][removals - 1] + 1
                var right = left - 2 * removals + distance
                while left < old.count, right < new.count, old[left] == new[right] {
                    left += 1
                    right += 1
                }
                rows[distance].append(left)
                guard left == old.count, right == new.count else { continue }
                var script = [LineChange]()
                var removals = removals
                for step in (0..<distance).reversed() {
                    let adds = isAddition(step + 1, removals)
                    if !adds { removals -= 1 }
                    script += repeatElement(
                        .same, count: left - rows[step][removals] - (adds ? 0 : 1))
                    script.append(adds ? .added : .removed)
                    left = rows[step][removals]
                }
                return (script + repeatElement(.same, count: left)).reversed()
            }
        }
        return Array(repeating: .removed, count: old.count)
            + Array(repeating: .added, count: new.count)
    }
}
