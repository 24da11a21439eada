import Encoding
import Session
import Simulation
import Transcript

/// Tells a value on the line that a goal asks about from the same value on another line.
///
/// ```
/// workqueue_depth{name="job"} 0                         the line lacks the words of the goal's `line:`
/// kube-proxy-x7k2p   Running                            it names another object of the list
/// { env | grep HOME; kubectl get services; } | tee a    it has only shared a pipe or a file with the source
/// ```
struct ValueLines {
    private let value: [String]
    private let hasMarks: Bool
    /// The lines with the value as programs have printed them, before any filter.
    private var right: [String] = []
    private var others: [String] = []
    /// The other objects in the lists that have had the value's object, and that object.
    private let names: (others: Set<String>, own: Set<String>)

    /// How many lines are compared with each other. **Unit**: lines.
    private static let mostLines = 200
    /// How many of the latest programs that share a pipe or file with a source are looked at. **Unit**: runs.
    private static let mostRuns = 64

    /// `runs` are the sources of `fact`. Files and variables may hold the output of the `earlier` commands.
    init(
        _ value: [String], of fact: Fact, from runs: Set<Int>, in turn: Turn, after earlier: [Turn],
        _ view: any ClusterView
    ) {
        (self.value, hasMarks) = (value, !fact.lineMarks.isEmpty)
        let turns = earlier + [turn]
        let listed = turns.flatMap { fact.references.flatMap($0.names(listedBeside:)) }
        names = (Set(listed).subtracting(value), Set(fact.references.map(\.name)))
        let mixed = turn.record.parts.map(\.origin.runs).filter { !$0.isDisjoint(with: runs) }
        others = Self.bystanderLines(
            with: value, among: Set(mixed.joined()), beside: runs, in: turns)
        guard hasMarks || !others.isEmpty else { return }
        let marks = fact.lineMarks.compactMap { Fact.words(of: $0, in: view) }
        var reply = turns.flatMap { $0.replyLines(from: runs) }
        // What a container prints into its log is not kept, and neither is a very long text.
        if others.isEmpty && !reply.contains(where: { Fact.shows($0, value) })
            || turns.contains(where: { $0.record.passed.lost != nil })
        {
            reply += turn.record.lines(from: runs)
        }
        for line in reply
        where value.allSatisfy(line.hasPart) {
            if Fact.shows(wrapped: [line], value),
                !hasMarks || marks.contains(where: { Fact.shows(line, $0) })
            {
                right.append(line)
            } else {
                others.append(line)
            }
        }
    }

    /// The lines with `value` from those of the `mixed` runs that have nothing to do with the sources `runs`.
    /// There are none if the sources have brought the value into the mix, too, as in `echo $A $B` for two equal versions.
    private static func bystanderLines(
        with value: [String], among mixed: Set<Int>, beside runs: Set<Int>, in turns: [Turn]
    ) -> [String] {
        let latest = mixed.sorted(by: >).prefix(mostRuns)
        var (bystanders, found) = (Set<Int>(), [String]())
        for run in latest where !runs.contains(run) {
            let lines = turns.flatMap { $0.lines(of: run, where: runs.isDisjoint) }.filter {
                Fact.shows($0, value)
            }
            if lines.isEmpty || turns.contains(where: { $0.hasPassedText(of: run, to: runs) }) {
                continue
            }
            bystanders.insert(run)
            found += lines
        }
        if found.isEmpty { return [] }
        // The sources have brought the value if they have had it, and no filter has dropped it.
        var isBrought = false
        for run in latest {
            let all = turns.flatMap { $0.lines(of: run) { !$0.isDisjoint(with: runs) } }
            if !all.isEmpty, !all.contains(where: { Fact.shows($0, value) }) { return found }
            let unmixed = turns.flatMap {
                $0.lines(of: run) { !$0.isDisjoint(with: runs) && $0.isDisjoint(with: bystanders) }
            }
            if unmixed.contains(where: { Fact.shows($0, value) }) { isBrought = true }
        }
        return isBrought ? [] : found
    }

    /// False if only other lines have had the value.
    var mayBeInReply: Bool { !right.isEmpty || !hasMarks && others.isEmpty }

    /// Those lines of an output that can come from a right line.
    ///
    /// A filter may drop words and add its own. So a line is put down to the one with which it shares most words.
    /// If that can be a right line or another one, the learner has to use `answer`.
    func counting(of output: [String]) -> [String] {
        guard mayBeInReply else { return [] }
        let output = output.filter { !isAboutAnotherObject($0) }
        if others.isEmpty { return output }
        let whole = output.filter(Set(right).contains)
        if !whole.isEmpty { return whole }
        let right = right.suffix(Self.mostLines).map(Self.words)
        let others = others.suffix(Self.mostLines).map(Self.words)
        return output.filter { Fact.shows($0, value) }.suffix(Self.mostLines).filter { line in
            let words = Self.words(line)
            if others.contains(words) { return false }
            let shared = right.map { $0.intersection(words).count }.max() ?? 0
            return right.contains { $0.isSubset(of: words) }
                || others.allSatisfy { $0.intersection(words).count < shared }
        }
    }

    private func isAboutAnotherObject(_ line: String) -> Bool {
        guard !names.others.isEmpty, Fact.shows(line, value) else { return false }
        let words = Self.words(line)
        return !words.isDisjoint(with: names.others) && words.isDisjoint(with: names.own)
    }

    /// Each word, and behind a blank each field with its punctuation. So `"a"` is more like `b "a"` than like `b a`.
    private static func words(_ line: String) -> Set<String> {
        let bare = line.split { !$0.isLetter && !$0.isNumber && !"._-".contains($0) }
        return Set(
            bare.map(String.init) + line.split(whereSeparator: \.isWhitespace).map { " " + $0 })
    }
}
