import Encoding
import Session
import Simulation
import Transcript

/// What a goal's sources have given the learner in one command, whether or not it has reached the screen.
///
/// It includes what other programs have made of that text, such as a count or a decoded certificate.
/// It leaves out the output of a program that got the value from the keyboard, as `sed 's/.*/Failed/'` does.
struct Reply {
    /// Only those that fit the goal's `line:` conditions.
    private let lines: [String]
    /// Whether Kubarium has not seen all of it, because it was very long or went to a client outside.
    private let isIncomplete: Bool
    private let mayBeCounted: Bool

    /// The numbers that a learner can get by counting.
    private static let countable = 0..<100

    /// `sources` are the runs that have had one of the sources of `fact`; nil if it accepts any.
    init(
        for fact: Fact, with values: [[String]], from sources: Set<Int>?, in turn: Turn,
        _ view: any ClusterView
    ) {
        func isFromSource(_ origin: Origin) -> Bool {
            sources.map { !origin.runs.isDisjoint(with: $0) } ?? !origin.isInvented
        }
        let given = TypedText.runs(given: values, in: turn)
        let clients = turn.clients
        let text = turn.record.passed.text { part in
            guard isFromSource(part.origin) else { return false }
            guard let writer = part.writer else {
                // The latest run has read it from a file. A manifest that kubectl sends is no reply.
                return part.origin.runs.max().map(clients.contains) != true
            }
            if sources?.contains(writer) == true { return true }
            // A filter may have removed the words by which `line:` tells the lines apart.
            return !fact.namesLines && part.origin.runs.isDisjoint(with: given)
        }
        let read = turn.variables(readBy: sources ?? [])
        let plain = text.parts(between: "\n", omittingEmpty: true) + read
        lines = (plain + plain.flatMap(Self.decodings)).filter(fact.lineFilter(in: view))
        isIncomplete = turn.hasVisit || turn.record.passed.lost.map(isFromSource) == true
        mayBeCounted = fact.lineMarks.isEmpty
    }

    /// Whether it has `value`, as it is or in base64.
    func has(_ value: [String]) -> Bool { Fact.shows(wrapped: lines, value) }

    /// Whether the learner may have got `value` from it in another way, for example by counting, or as a part of `300s`.
    func mayHave(_ value: [String]) -> Bool {
        if isIncomplete { return true }
        if mayBeCounted, let number = Int(value.joined()), Self.countable.contains(number) {
            return true
        }
        let text = lines.joined(separator: "\n").lowercased()
        return value.allSatisfy { text.hasPart($0.lowercased()) }
    }

    /// The lines of text that the words of `line` stand for in base64.
    private static func decodings(in line: String) -> [String] {
        line.utf8.split { !isBase64($0) }.flatMap { word -> [String] in
            let padding = String(repeating: "=", count: (4 - word.count % 4) % 4)
            guard let bytes = Base64.decode(String(decoding: word, as: UTF8.self) + padding) else {
                return []
            }
            let text = String(decoding: bytes, as: UTF8.self)
            return text.utf8.elementsEqual(bytes) ? text.parts(between: "\n") : []
        }
    }

    private static func isBase64(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "a"..."z", "A"..."Z", "0"..."9", "+", "/": true
        default: false
        }
    }
}

extension Fact {
    /// Whether it has a `line:`.
    fileprivate var namesLines: Bool { !lineMarks.isEmpty || !excludedLineMarks.isEmpty }

    /// Tells whether a line fits its `line:` conditions. Without any, every line does.
    func lineFilter(in view: any ClusterView) -> (String) -> Bool {
        let marks = lineMarks.compactMap { Fact.words(of: $0, in: view) }
        let exclusions = excludedLineMarks.compactMap { Fact.words(of: $0, in: view) }
        return { line in
            (lineMarks.isEmpty || marks.contains { Fact.shows(line, $0) })
                && !exclusions.contains { Fact.shows(line, $0) }
        }
    }
}

extension Turn {
    /// Whether one of `runs` is a `kubectl wait` that has ended because a field has `value`. It does not print the value.
    func hasAwaited(_ value: [String], in runs: Set<Int>) -> Bool {
        record.ownEffects.contains { effect in
            guard case .run(let run) = effect.action, effect.subcommand == "wait",
                !record.failedRuns.contains(effect), !record.isRunning(effect),
                !record.runs(with: effect).isDisjoint(with: runs)
            else { return false }
            return run.arguments.contains {
                $0.contains("jsonpath=") && $0.hasSuffix("=" + value.joined(separator: " "))
            }
        }
    }

    /// The runs that have sent a request to the API server.
    fileprivate var clients: Set<Int> {
        let requests = record.effects.filter {
            if case .request = $0.action { true } else { false }
        }
        return Set(requests.flatMap(record.runs(with:)))
    }

    /// The variables that `runs` have read, each as `NAME=VALUE`.
    fileprivate func variables(readBy runs: Set<Int>) -> [String] {
        record.effects.compactMap { effect in
            guard case .read(.variable(let name, let value)) = effect.action,
                !record.runs(with: effect).isDisjoint(with: runs)
            else { return nil }
            return "\(name)=\(value)"
        }
    }
}
