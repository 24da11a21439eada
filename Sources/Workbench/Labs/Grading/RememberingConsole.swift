import Session
import Simulation
import Transcript

/// A console that answers from a cache as long as its calls match those of an earlier console.
///
/// At the first cache miss, it repeats all calls so far on the real console.
final class RememberingConsole: Console {
    private let console: any Console
    private let memory: ConsoleMemory
    private var place = ConsoleMemory.Place()
    /// The calls that memory has answered; nil since the console itself is asked.
    private var calls: [ConsoleMemory.Call]? = []
    /// What was not in the memory.
    private(set) var learned = ConsoleMemory()

    /// **Order**: `console` is fresh, as that was whose answers `memory` has.
    init(_ console: any Console, memory: ConsoleMemory) {
        (self.console, self.memory) = (console, memory)
    }

    var origin: SessionOrigin { console.origin }

    func run(_ command: ConsoleCommand) -> ConsoleResult {
        result(.run(command)) ?? ConsoleResult()
    }

    func runAgain(_ command: ConsoleCommand, after pause: Duration) -> ConsoleResult? {
        result(.runAgain(command, after: pause))
    }

    func idle(for pause: Duration, at terminal: String) -> [String] {
        result(.idle(pause, terminal: terminal))?.output ?? []
    }

    func result(ofCommandAt start: SimulatedInstant, withPausesOf pause: Duration) -> ConsoleResult?
    {
        result(.paced(start, pause))
    }

    func prompt(of terminal: String) -> String {
        guard case .prompt(let prompt) = answer(.prompt(terminal: terminal)) else { return "" }
        return prompt
    }

    func leaveShell(of terminal: String) { _ = answer(.leaveShell(terminal: terminal)) }

    func holds(_ condition: StateCondition) -> ConditionOutcome { outcome(.holds(condition)) }

    func value(of reference: FieldReference) -> String? {
        guard case .value(let text) = answer(.value(reference)) else { return nil }
        return text
    }

    func wait(until condition: StateCondition, within limit: Duration) -> ConditionOutcome {
        outcome(.wait(condition, within: limit))
    }

    private func result(_ call: ConsoleMemory.Call) -> ConsoleResult? {
        if case .result(let result) = answer(call) { result } else { nil }
    }

    private func outcome(_ call: ConsoleMemory.Call) -> ConditionOutcome {
        guard case .outcome(let outcome) = answer(call) else { return .differs("") }
        return outcome
    }

    private func answer(_ call: ConsoleMemory.Call) -> ConsoleMemory.Answer {
        place = place.behind(call)
        if calls != nil, let known = memory[place] {
            calls?.append(call)
            return known
        }
        for past in calls ?? [] { _ = console.answer(past) }
        calls = nil
        let answer = console.answer(call)
        learned.keep(answer, at: place)
        return answer
    }
}

extension Console {
    fileprivate func answer(_ call: ConsoleMemory.Call) -> ConsoleMemory.Answer {
        switch call {
        case .run(let command): return .result(run(command))
        case .runAgain(let command, let pause):
            return runAgain(command, after: pause).map { .result($0) } ?? .nothing
        case .idle(let pause, let terminal):
            return .result(ConsoleResult(output: idle(for: pause, at: terminal)))
        case .paced(let start, let pause):
            return result(ofCommandAt: start, withPausesOf: pause).map { .result($0) } ?? .nothing
        case .prompt(let terminal): return .prompt(prompt(of: terminal))
        case .leaveShell(let terminal):
            leaveShell(of: terminal)
            return .nothing
        case .holds(let condition): return .outcome(holds(condition))
        case .value(let reference): return .value(value(of: reference))
        case .wait(let condition, let limit):
            return .outcome(wait(until: condition, within: limit))
        }
    }
}
