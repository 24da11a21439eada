import Encoding
import Session
import Simulation
import Transcript

/// Tells the value that a goal asks about from the same value on another line.
///
/// ```
/// workqueue_depth{name="job"} 0                         the line lacks the words of the goal's `line:`
/// kube-proxy-x7k2p   Running                            it names another object of the list
/// { env | grep HOME; kubectl get services; } | tee a    it has only shared a pipe or a file with the source
/// ```
/// It sorts the lines of each source into right ones and others, and then follows them through the `TextFlow`, one program at a time.
struct ValueLines {
    /// The lines with the value in one text.
    private struct Sorted {
        var right: [String] = []
        var others: [String] = []

        static func + (a: Sorted, b: Sorted) -> Sorted {
            Sorted(right: a.right + b.right, others: a.others + b.others)
        }
    }

    private let value: [String]
    /// The words of the goal's `line:`s; nil if it has none.
    private let marks: [[String]]?
    /// Those of its `line: without`s.
    private let exclusions: [[String]]
    /// The other objects that the sources have returned, and the value's own object.
    private let names: (others: Set<String>, own: Set<String>)
    private let sources: Set<Int>
    private let flow: TextFlow
    /// Whether text is missing from the flow: a very long one, or what a container has printed into its log.
    private let hasGaps: Bool
    private var outputs: [Int: Sorted] = [:]
    /// The lines of the sources and of the screen.
    private var (replies, screen) = (Sorted(), Sorted())

    /// How many lines are compared with each other. **Unit**: lines.
    private static let mostLines = 200
    /// Fewer numbers in a row may be data, such as revisions. **Unit**: lines.
    private static let fewestNumbered = 5
    /// How many of the latest programs are followed. **Unit**: runs.
    private static let mostRuns = 256

    /// Files and variables may hold the output of the `earlier` commands.
    init(
        _ value: [String], of fact: Fact, from sources: Set<Int>, in turn: Turn,
        after earlier: [Turn],
        _ view: any ClusterView
    ) {
        (self.value, self.sources) = (value, sources)
        marks =
            fact.lineMarks.isEmpty
            ? nil : fact.lineMarks.compactMap { Fact.words(of: $0, in: view) }
        exclusions = fact.excludedLineMarks.compactMap { Fact.words(of: $0, in: view) }
        // A command from the backlog may be among the earlier ones, too.
        let turns = earlier.filter { $0.record.passed != turn.record.passed } + [turn]
        let listed = turns.flatMap { fact.references.flatMap($0.names(listedBeside:)) }
        names = (Set(listed), Set(fact.references.map(\.name)))
        let parts = turn.record.parts.filter { !$0.origin.runs.isDisjoint(with: sources) }
        let runs = sources.union(parts.flatMap(\.origin.runs)).sorted().suffix(Self.mostRuns)
        flow = TextFlow(of: Set(runs), from: sources, in: turns)
        hasGaps = turns.contains { $0.record.passed.lost != nil }
        for run in runs { _ = output(of: run) }
        for part in parts {
            screen = screen + follow(part.lines, from: flow.last(of: part.origin.runs))
        }
    }

    /// Whether a right line has reached the screen. A phrase that is wrapped has no line of its own.
    var isOnScreen: Bool { !screen.right.isEmpty || marks == nil && screen.others.isEmpty }

    /// False if only other lines have had the value.
    var mayBeInReply: Bool {
        outputs.values.contains { !$0.right.isEmpty } || !replies.right.isEmpty
            || marks == nil && outputs.values.allSatisfy(\.others.isEmpty)
    }

    private mutating func output(of run: Int) -> Sorted {
        guard outputs[run] == nil, let stage = flow.stages[run] else {
            return outputs[run] ?? Sorted()
        }
        // Two jobs can feed each other.
        outputs[run] = Sorted()
        let printed = Self.lines(stage.printed)
        var output: Sorted
        if sources.contains(run) {
            output = sort(reply: Self.lines(stage.read) + (stage.isFilter ? [] : printed))
            replies = replies + output
            if stage.isFilter, !printed.isEmpty {
                output = sort(printed, madeFrom: output, by: stage.start)
            }
        } else {
            var inputs = flow.inputs(of: run)
            // In `echo $(a) $(b)`, the origin of `b` has `a`, too, so `a` does not seem to be an input.
            if printed.contains(where: hasValue),
                inputs.allSatisfy({ self.output(of: $0).right.isEmpty })
            {
                inputs += stage.origin.sorted().filter {
                    flow.stages[$0]?.unrelated.isEmpty == false
                }
            }
            output = follow(printed, from: inputs, by: stage.start)
        }
        output.others += Self.lines(stage.unrelated).filter(hasValue)
        outputs[run] = output
        return output
    }

    private mutating func follow(
        _ lines: [String], from inputs: [Int], by filter: Effect.Run? = nil
    ) -> Sorted {
        guard lines.contains(where: hasValue) else { return Sorted() }
        let input = inputs.reduce(Sorted()) { $0 + output(of: $1) }
        // If the input has had the value, a line's number is not the result of counting.
        let numbered = input.right.isEmpty ? nil : line(numberedWithValueAmong: lines)
        let isOwn = input.right.contains { $0.trimmed.hasPrefix(value[0]) }
        guard let numbered, !isOwn else { return sort(lines, madeFrom: input, by: filter) }
        return sort(lines.filter { $0 != numbered }, madeFrom: input, by: filter)
            + Sorted(others: [numbered])
    }

    /// The line that has the value only as its number, if all `lines` are numbered as `cat -n` does it.
    private func line(numberedWithValueAmong lines: [String]) -> String? {
        guard let number = Int(value.joined()), lines.count >= Self.fewestNumbered,
            (1...lines.count).contains(number),
            zip(1..., lines).allSatisfy({ Int($1.trimmed.prefix(while: \.isNumber)) == $0 })
        else { return nil }
        let rest = String(lines[number - 1].trimmed.drop(while: \.isNumber))
        return rest.isEmpty || hasValue(rest) ? nil : lines[number - 1]
    }

    /// Sorts lines by what they say themselves.
    private func sort(reply: [String]) -> Sorted {
        func isRight(_ line: String) -> Bool {
            marks?.contains { Fact.shows(line, $0) } != false && !isAboutAnotherObject(line)
                && !exclusions.contains { Fact.shows(line, $0) } && !isOnlyInTimeOfDay(line)
        }
        var sorted = Sorted()
        for line in reply where hasValue(line) {
            // Compact JSON has all its fields on one line.
            let fields =
                marks == nil ? [] : line.split(separator: ",\"").map(String.init).filter(hasValue)
            for line in fields.contains(where: isRight) ? fields : [line] {
                if isRight(line) { sorted.right.append(line) } else { sorted.others.append(line) }
            }
        }
        return sorted
    }

    /// A filter may drop words and add its own. So each of its lines is put down to the line of its input that is most alike.
    /// If that can be a right line or another one, the learner has to use `answer`.
    private func sort(_ lines: [String], madeFrom input: Sorted, by filter: Effect.Run?) -> Sorted {
        // The filter has counted or decoded the value, or its input is not known.
        if input.right.isEmpty, input.others.isEmpty || hasGaps { return sort(reply: lines) }
        let (right, others) = (Set(input.right), Set(input.others))
        let likeness = Likeness(
            right: input.right.suffix(Self.mostLines), others: input.others.suffix(Self.mostLines),
            script: filter?.kind == .text ? filter?.arguments.dropFirst() ?? [] : [])
        var (sorted, unclear, compared) = (Sorted(), [String](), 0)
        for line in lines.reversed() where hasValue(line) {
            var isRight: Bool? = right.contains(line)
            if isRight == false, !others.contains(line), !isAboutAnotherObject(line) {
                compared += 1
                isRight = compared > Self.mostLines ? nil : likeness.isRight(line)
            }
            switch isRight {
            case true?: sorted.right.append(line)
            case false?: sorted.others.append(line)
            case nil: unclear.append(line)
            }
        }
        // If the other lines are too few to explain them, as in a whole column, a right line is among them.
        let hasRight = !right.isEmpty && unclear.count > input.others.count
        return sorted + (hasRight ? Sorted(right: unclear) : Sorted(others: unclear))
    }

    private func hasValue(_ line: String) -> Bool {
        value.allSatisfy { line.hasPart($0) || line.hasPart("\\") }
            && Fact.shows(wrapped: [line], value)
    }

    private func isOnlyInTimeOfDay(_ line: String) -> Bool {
        value.joined().utf8.count == 2 && !hasValue(line.replacing(/\d\d:\d\d:\d\d/, with: ""))
    }

    private func isAboutAnotherObject(_ line: String) -> Bool {
        if names.others.isEmpty { return false }
        let words = Likeness.words(line)
        // A value can be the name of an object, such as a pod's node. That object's own row begins with its kind.
        let subject = line.prefixMatch(of: /[a-z.0-9]+\/(\S+)/).map { String($0.1) }
        return words.isDisjoint(with: names.own)
            && (!words.subtracting(value).isDisjoint(with: names.others)
                || subject.map(names.others.contains) == true)
    }

    private static func lines(_ bytes: [UInt8]) -> [String] {
        String(decoding: bytes, as: UTF8.self).parts(between: "\n", omittingEmpty: true)
    }
}
