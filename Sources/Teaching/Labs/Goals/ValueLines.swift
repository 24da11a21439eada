import Session

/// Tells a value on the line that a goal asks about from the same value on another line of the reply.
///
/// ```
/// goal: find 0
/// line: workqueue_depth deployment
///
/// workqueue_depth{name="deployment"} 0      counts
/// workqueue_depth{name="job"} 0             does not
/// ```
struct ValueLines {
    private typealias Words = Set<Substring>

    /// The lines of the replies that have had a value of the goal, with the words of a `line:` and without them.
    private var right: [String] = []
    private var others: [String] = []

    /// How many lines of each kind are kept and compared. **Unit**: lines.
    private static let mostLines = 500

    mutating func take(_ reply: [String], for fact: Fact, in view: any ClusterView) {
        if reply.isEmpty { return }
        let marks = fact.lineMarks.compactMap { Fact.words(of: $0, in: view) }
        let values = fact.signs.compactMap(\.shown).compactMap { Fact.words(of: $0, in: view) }
        for line in reply where values.contains(where: { Fact.shows(line, $0) }) {
            if marks.contains(where: { Fact.shows(line, $0) }) {
                right.append(line)
            } else {
                others.append(line)
            }
        }
        (right, others) = (right.suffix(Self.mostLines), others.suffix(Self.mostLines))
    }

    /// Whether one of the right lines has had `value`.
    func has(_ value: [String]) -> Bool { right.contains { Fact.shows($0, value) } }

    /// Whether `output` has `value` from a right line.
    ///
    /// A filter may drop words and add its own. So a line is put down to the reply's line with which it shares most words.
    /// If that can be a right line or another one, the learner has to use `answer`.
    func isShown(_ value: [String], in output: [String]) -> Bool {
        func words(_ lines: [String]) -> [Words] {
            lines.filter { Fact.shows($0, value) }.map {
                Words($0.split { !$0.isLetter && !$0.isNumber && !"._-".contains($0) })
            }
        }
        let (right, shown) = (words(right), words(output))
        if right.isEmpty { return false }
        if !Set(right).isDisjoint(with: shown) { return true }
        let others = words(others)
        return shown.suffix(Self.mostLines).contains { line in
            let shared = right.map { $0.intersection(line).count }.max() ?? 0
            return others.allSatisfy { $0.intersection(line).count < shared }
        }
    }
}
