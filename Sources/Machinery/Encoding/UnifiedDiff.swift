/// The difference of two texts, as `diff -u` prints it.
///
/// ```
/// @@ -6,3 +6,3 @@
///    generation: 1
/// -  replicas: 2
/// +  replicas: 3
/// ```
package struct UnifiedDiff {
    private enum Line {
        case same(String)
        case removed(String)
        case added(String)

        var text: String {
            switch self {
            case .same(let text): " " + text
            case .removed(let text): "-" + text
            case .added(let text): "+" + text
            }
        }
        var isSame: Bool { if case .same = self { true } else { false } }
        var isRemoved: Bool { if case .removed = self { true } else { false } }
        var isAdded: Bool { if case .added = self { true } else { false } }
    }

    /// The number of unchanged lines that are shown around a change.
    private let context: Int
    private let lines: [Line]

    package init(from old: String, to new: String) {
        let old = Self.lines(old)
        let new = Self.lines(new)
        self.init(LineChange.script(from: old, to: new), old: old, new: new, context: 3)
    }

    /// The lines of `old` and `new` in the order of `script`.
    package init(_ script: [LineChange], old: [String], new: [String], context: Int) {
        var old = old[...]
        var new = new[...]
        self.context = context
        lines = script.map { change in
            if change == .added { return .added(new.removeFirst()) }
            if change == .removed { return .removed(old.removeFirst()) }
            new.removeFirst()
            return .same(old.removeFirst())
        }
    }

    package var isEmpty: Bool { lines.allSatisfy(\.isSame) }

    private static func lines(_ text: String) -> [String] {
        var lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        if lines.last == "" { lines.removeLast() }
        return lines
    }

    // MARK: - Printing

    /// The hunks, each with its `@@` header.
    package var text: String {
        var result = ""
        var next = 0
        while let first = lines[next...].firstIndex(where: { !$0.isSame }) {
            let start = max(next, first - context)
            var last = first
            // Changes form one hunk if their context lines touch or overlap.
            while let other = lines[(last + 1)...].firstIndex(where: { !$0.isSame }),
                other - last <= 2 * context + 1
            { last = other }
            let end = min(lines.count, last + context + 1)
            result += head(start..<end)
            for line in lines[start..<end] { result += line.text + "\n" }
            next = end
        }
        return result
    }

    private func head(_ hunk: Range<Int>) -> String {
        let before = lines[..<hunk.lowerBound]
        let old = Self.range(
            before.count { !$0.isAdded }, lines[hunk].count { !$0.isAdded })
        let new = Self.range(
            before.count { !$0.isRemoved }, lines[hunk].count { !$0.isRemoved })
        return "@@ -\(old) +\(new) @@\n"
    }

    /// Formats a hunk range as `start,count`, or `start` for one line. An empty range uses the preceding line's number.
    private static func range(_ skipped: Int, _ count: Int) -> String {
        count == 1 ? "\(skipped + 1)" : "\(count == 0 ? skipped : skipped + 1),\(count)"
    }
}
