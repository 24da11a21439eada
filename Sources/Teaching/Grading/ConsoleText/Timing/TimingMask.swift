import Labs
import Session
import Simulation
import Transcript

/// Compares a learner's output with the replay's, allowing only time-dependent values to differ.
///
/// ```
/// claimed   pod/web   1/1   Running   0     5m10s
/// replayed  pod/web   1/1   Running   0     9s         the same: an age
/// ```
/// **Invariants**
/// 1. All text but tokens, versions, points in time and ages is equal; on a screen of the prompt,
///    `TimingNoise` may differ, too. Uids, names and addresses come from the seed.
/// 2. Blanks are equal, too, unless something in the same table has another width.
/// 3. What may vary is consistent over the whole file: see `TimingLedger`.
struct TimingMask {
    /// A line of the learner's file beside the replay's.
    struct Line: Hashable {
        var claimed: String
        var replayed: String
        /// In the learner's file, counted from 1.
        var number: Int
        /// Which command showed it, counted from 0.
        var command: Int
        var input: String
    }

    /// A command whose claimed output was accepted.
    private struct Output {
        var input: String
        var replayed: [String]
        var start: SimulatedInstant
        /// Those whose values are compared with the rest of the file.
        var lines: [Line] = []
    }
    private var outputs: [Output] = []
    /// Whether the text was copied from the prompt, where a person chooses the pace.
    let isFromPrompt: Bool

    init(isFromPrompt: Bool = false) { self.isFromPrompt = isFromPrompt }

    /// The number of the first line that differs, counted from 0. Nil if all are the same, and only
    /// then is the output kept.
    ///
    /// `command` is what was typed: it says whether bare numbers can be resource versions.
    /// `line` is where the output begins in the learner's file, `start` when the replay began it.
    mutating func firstDifference(
        claimed: [String], replayed: [String], command: String, line: Int = 1,
        start: SimulatedInstant = SimulatedInstant(secondsSinceEpoch: 0)
    ) -> Int? {
        var compared = (claimed: claimed, replayed: replayed)
        if !isFromPrompt, claimed != replayed {
            compared = (claimed.map(Self.withoutFraction), replayed.map(Self.withoutFraction))
        }
        if let index = Self.firstDifference(compared.claimed, compared.replayed, command) {
            guard isFromPrompt else { return index }
            compared = TimingNoise.removed(from: claimed, and: replayed, of: command)
            guard compared != (claimed, replayed),
                Self.firstDifference(compared.claimed, compared.replayed, command, mayShift: true)
                    == nil
            else { return index }
        }
        var output = Output(input: command, replayed: replayed, start: start)
        output.lines = zip(compared.claimed, compared.replayed).enumerated().map { index, pair in
            Line(
                claimed: pair.0, replayed: pair.1, number: line + index, command: outputs.count,
                input: command)
        }
        outputs.append(output)
        return nil
    }

    /// Drops the microseconds from the head of a log line, as in `I0315 22:10:21.758180`. Each look at a step's states
    /// takes some, and the judge looks more often than `demo`.
    private static func withoutFraction(_ line: String) -> String {
        guard line.utf8.dropFirst(14).first == UInt8(ascii: ".") else { return line }
        return line.replacing(/^([IWE]\d{4} [\d:]{8})\.\d{6}/) { $0.1 }
    }

    private static func firstDifference(
        _ claimed: [String], _ replayed: [String], _ command: String, mayShift: Bool = false
    ) -> Int? {
        var shifted: Int?
        var mayShift = mayShift
        for index in 0..<max(claimed.count, replayed.count) {
            guard index < claimed.count, index < replayed.count else { return index }
            if claimed[index] == replayed[index] { continue }
            guard let shape = Shape(claimed[index], replayed[index], command) else { return index }
            if shape.isShifted, shifted == nil { shifted = index }
            mayShift = mayShift || shape.hasOtherWidth
        }
        return mayShift ? nil : shifted
    }

    /// Notes a command whose output was accepted in another way, and whose values are not compared.
    mutating func skip(commandAt start: SimulatedInstant) {
        outputs.append(Output(input: "", replayed: [], start: start))
    }

    /// The same replay beside the outputs of another session, which `claim` gives for each start.
    func beside(_ claim: (SimulatedInstant) -> [String]?) -> TimingMask {
        var other = TimingMask(isFromPrompt: isFromPrompt)
        for output in outputs {
            if !output.lines.isEmpty, let claimed = claim(output.start),
                other.firstDifference(
                    claimed: claimed, replayed: output.replayed, command: output.input,
                    start: output.start) == nil
            {
                continue
            }
            other.skip(commandAt: output.start)
        }
        return other
    }

    /// The first line that contradicts the others; nil if all can be true together.
    ///
    /// The commands in `ignored` are left out.
    func contradiction(origin: SessionOrigin, ignoring ignored: Set<Int> = []) -> Line? {
        let lines = outputs.flatMap(\.lines).filter { !ignored.contains($0.command) }
        if lines.allSatisfy({ $0.claimed == $0.replayed }) { return nil }
        var ledger = TimingLedger(
            origin: origin, starts: outputs.map(\.start), isFromPrompt: isFromPrompt)
        for line in lines {
            let claimed = LineScanner(line.claimed, line.input).segments
            let replayed =
                line.claimed == line.replayed
                ? claimed : LineScanner(line.replayed, line.input).segments
            for case (.varying(let kind, let one), .varying(_, let other))
                in zip(claimed, replayed)
            {
                guard ledger.enter(kind, claimed: one, replayed: other, on: line) else {
                    return line
                }
            }
        }
        return ledger.contradiction
    }

    /// How two lines that are not equal compare.
    private struct Shape {
        /// Whether a run of blanks has another width.
        var isShifted = false
        /// Whether something that may vary has another width.
        var hasOtherWidth = false

        /// Nil if more differs than may.
        init?(_ claimed: String, _ replayed: String, _ command: String) {
            let left = LineScanner(claimed, command).segments
            let right = LineScanner(replayed, command).segments
            guard left.count == right.count else { return nil }
            for (one, other) in zip(left, right) {
                switch (one, other) {
                case (.varying(let kind, let text), .varying(let otherKind, let otherText)):
                    guard kind == otherKind else { return nil }
                    if text.utf8.count != otherText.utf8.count { hasOtherWidth = true }
                case (.blanks(let width), .blanks(let otherWidth)):
                    if width != otherWidth { isShifted = true }
                default: if one != other { return nil }
                }
            }
        }
    }
}
