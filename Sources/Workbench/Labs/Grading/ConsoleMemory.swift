import API
import Encoding
import Session
import Simulation
import Transcript

/// A cache of a lab console's responses, keyed by the whole sequence of calls so far.
///
/// The cluster depends only on its seed and its input, so the same calls get the same responses.
/// Most learners type what the lab says, and only the first of them needs a cluster.
struct ConsoleMemory {
    /// A call to a console.
    enum Call: Hashable {
        case run(ConsoleCommand)
        case runAgain(ConsoleCommand, after: Duration)
        case idle(Duration, terminal: String)
        case paced(SimulatedInstant, Duration)
        case prompt(terminal: String)
        case leaveShell(terminal: String)
        case holds(StateCondition)
        case value(FieldReference)
        case wait(StateCondition, within: Duration)
    }

    /// A console's response to a call.
    enum Answer: Hashable {
        case result(ConsoleResult)
        case prompt(String)
        case outcome(ConditionOutcome)
        case value(String?)
        case nothing
    }

    /// The cache key of a call: a digest chained over the calls up to it.
    struct Place: Hashable {
        fileprivate var digest = ""

        func behind(_ call: Call) -> Place {
            Place(digest: Digest.sha256.hex(digest.utf8 + JSONWriter.compact(call.json)))
        }
    }

    /// Beyond it nothing more is kept. **Unit**: lines of output.
    private static let mostLines = 1_000_000

    private var answers: [Place: Answer] = [:]
    private var lines = 0

    subscript(place: Place) -> Answer? { answers[place] }

    mutating func keep(_ answer: Answer, at place: Place) {
        guard lines < Self.mostLines, answers.updateValue(answer, forKey: place) == nil else {
            return
        }
        if case .result(let result) = answer { lines += result.output.count }
        lines += 1
    }

    mutating func merge(_ other: ConsoleMemory) {
        for (place, answer) in other.answers { keep(answer, at: place) }
    }

    // MARK: - Out of the process that has seen it

    init() {}

    /// Nil for invalid data, such as the output of a crashed process.
    init?(_ json: Value) {
        guard let members = json.object else { return nil }
        for member in members {
            guard let answer = Answer(member.value) else { return nil }
            keep(answer, at: Place(digest: member.name))
        }
    }

    var json: Value {
        let members = answers.map { ($0.digest, $1.json) }
        return .object(Object(members.sorted { $0.0 < $1.0 }))
    }
}

extension ConsoleMemory.Call {
    /// Calls that differ have texts that differ.
    fileprivate var json: Value {
        switch self {
        case .run(let command):
            .array([.string("run")] + command.json)
        case .runAgain(let command, let pause):
            .array([.string("again"), .int(pause.nanoseconds)] + command.json)
        case .idle(let pause, let terminal):
            .array([.string("idle"), .int(pause.nanoseconds), .string(terminal)])
        case .paced(let start, let pause):
            .array([.string("paced"), .int(start.nanosecondsSinceEpoch), .int(pause.nanoseconds)])
        case .prompt(let terminal): .strings(["prompt", terminal])
        case .leaveShell(let terminal): .strings(["leave", terminal])
        case .holds(let condition): .strings(["holds", condition.description])
        case .value(let reference): .strings(["value", reference.source])
        case .wait(let condition, let limit):
            .array([.string("wait"), .string(condition.description), .int(limit.nanoseconds)])
        }
    }
}

extension ConsoleCommand {
    fileprivate var json: [Value] {
        [
            .string(terminal), .strings(input), .int(pause.nanoseconds),
            editorText.map { Value.strings($0) } ?? Value.null,
        ] + (linesBeforeInterrupt.map { [Value.int(Int64($0))] } ?? [])
    }
}

extension ConsoleMemory.Answer {
    /// **Shape**: an object for a command's result, an array of a prompt, one of null and a text for
    /// the value of an object, a text for the reason why something is not so, true if it is, null
    /// for no answer.
    fileprivate var json: Value {
        switch self {
        case .result(let result): result.json
        case .prompt(let text): .strings([text])
        case .value(let text): .array([.null, .optional(text)])
        case .outcome(.differs(let reason)): .string(reason)
        case .outcome(.holds): .bool(true)
        case .nothing: .null
        }
    }

    fileprivate init?(_ json: Value) {
        switch json {
        case .object:
            guard let result = ConsoleResult(json) else { return nil }
            self = .result(result)
        case .array(let parts) where parts.count == 2: self = .value(parts[1].string)
        case .array(let parts):
            guard let prompt = parts.first?.string else { return nil }
            self = .prompt(prompt)
        case .string(let reason): self = .outcome(.differs(reason))
        case .bool: self = .outcome(.holds)
        default: self = .nothing
        }
    }
}

extension ConsoleResult {
    fileprivate var json: Value {
        .object(
            Object([
                ("output", .strings(output)), ("code", .optional(exitCode)),
                ("prompt", .string(prompt)), ("limit", .optional(limit?.rawValue)),
                ("start", .int(start.nanosecondsSinceEpoch)),
            ]))
    }

    fileprivate init?(_ json: Value) {
        guard let lines = json["output"].array, let prompt = json["prompt"].string,
            let start = json["start"].int
        else { return nil }
        let output = lines.compactMap(\.string)
        guard output.count == lines.count else { return nil }
        self.init(
            output: output, exitCode: json["code"].int, prompt: prompt,
            limit: json["limit"].string.flatMap(CommandLimit.init),
            start: SimulatedInstant(nanosecondsSinceEpoch: Int64(start)))
    }
}
