import Encoding
import Session
import Simulation
import Transcript

/// The text that programs have returned during one command. Only programs that match a goal's `from:`
/// lines are included. The text does not have to appear on the screen.
///
/// The reply also includes the output of programs that processed the text, such as `wc` or
/// `openssl x509`. The reply excludes the output of a program that had the expected value in its
/// typed arguments, as in `sed 's/.*/Failed/'`.
struct Reply {
    /// The lines of the reply that fit the goal's `line:` conditions.
    private let lines: [String]
    /// Whether a part of the reply is unknown, because the reply was very long or went to a client
    /// outside the simulation.
    private let isIncomplete: Bool
    private let mayBeCounted: Bool

    /// The numbers that a learner can plausibly find by counting lines or items in an output.
    private static let countable = 0..<100

    /// Collects the reply from `execution`.
    ///
    /// - Parameter sources: The IDs of the program runs that matched a `from:` line of `fact`; nil
    ///   if `fact` has no such line.
    init(
        for fact: Fact, with values: [[String]], from sources: Set<Int>?,
        in execution: CommandExecution,
        _ view: any ClusterView
    ) {
        func isFromSource(_ origin: Origin) -> Bool {
            sources.map { !origin.runs.isDisjoint(with: $0) } ?? !origin.isInvented
        }
        let given = TypedText.runs(given: values, in: execution)
        let clients = execution.clients
        let text = execution.record.passed.text { part in
            guard isFromSource(part.origin) else { return false }
            guard let writer = part.writer else {
                // A program has read this text from a file. If that program is an API client, the
                // text is input, such as a manifest for kubectl, and not a reply.
                return part.origin.runs.max().map(clients.contains) != true
            }
            if sources?.contains(writer) == true { return true }
            // If the goal has a `line:` condition, ignore the output of filters such as `cut`. A
            // filter may have removed the words that the condition looks for.
            return !fact.namesLines && part.origin.runs.isDisjoint(with: given)
        }
        let read = execution.variables(readBy: sources ?? [])
        let plain = text.parts(between: "\n", omittingEmpty: true) + read
        lines = (plain + plain.flatMap(Self.decodings)).filter(fact.lineFilter(in: view))
        isIncomplete = execution.hasVisit || execution.record.passed.lost.map(isFromSource) == true
        mayBeCounted = fact.lineMarks.isEmpty
    }

    /// Whether the reply contains `value`, literally or in base64.
    func has(_ value: [String]) -> Bool { Fact.shows(wrapped: lines, value) }

    /// Whether the learner could derive `value` from the reply, for example by counting lines, or
    /// by reading `300` in `300s`.
    func mayHave(_ value: [String]) -> Bool {
        if isIncomplete { return true }
        if mayBeCounted, let number = Int(value.joined()), Self.countable.contains(number) {
            return true
        }
        let text = lines.joined(separator: "\n").lowercased()
        return value.allSatisfy { text.hasPart($0.lowercased()) }
    }

    /// Decodes each word of `line` that is valid base64, and returns the decoded lines.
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
    /// Whether the fact has a `line:` condition.
    fileprivate var namesLines: Bool { !lineMarks.isEmpty || !excludedLineMarks.isEmpty }

    /// Returns a predicate for the lines that fit the fact's `line:` conditions. Without
    /// conditions, every line fits.
    func lineFilter(in view: any ClusterView) -> (String) -> Bool {
        let marks = lineMarks.compactMap { Fact.words(of: $0, in: view) }
        let exclusions = excludedLineMarks.compactMap { Fact.words(of: $0, in: view) }
        return { line in
            (lineMarks.isEmpty || marks.contains { Fact.shows(line, $0) })
                && !exclusions.contains { Fact.shows(line, $0) }
        }
    }
}

extension CommandExecution {
    /// Whether one of `runs` is a successful `kubectl wait --for=jsonpath=...=VALUE` for `value`.
    /// Such a command confirms the value without printing it.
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

    /// The IDs of the program runs that have sent a request to the API server.
    fileprivate var clients: Set<Int> {
        let requests = record.effects.filter {
            if case .request = $0.action { true } else { false }
        }
        return Set(requests.flatMap(record.runs(with:)))
    }

    /// Returns the environment variables that the programs in `runs` have read, each as
    /// `NAME=VALUE`.
    fileprivate func variables(readBy runs: Set<Int>) -> [String] {
        record.effects.compactMap { effect in
            guard case .read(.variable(let name, let value)) = effect.action,
                !record.runs(with: effect).isDisjoint(with: runs)
            else { return nil }
            return "\(name)=\(value)"
        }
    }
}
