import Encoding
import Session

/// Parses the lines that define tests, and the lines that say how steps affect each other.
///
/// ```
/// test: run kubectl exec db-0 -- cat /data/list     a test: a command, or a state
/// first: kubectl delete pod db-0                    typed on the copy before it
/// shows: milk                                       what the command must print
/// lasts: unless backup                              the goal must still hold at the end
/// depends: database                                 while this step is lost, ...
/// otherwise: service/db sets spec.ports.port to 5432    ... this stands in for the tests
/// ```
extension StepParser {
    static let linesOfTests = [
        "test:", "first:", "shows:", "fails:", "lasts:", "depends:", "otherwise:",
    ]

    /// Parses a line that begins with one of `linesOfTests`. Returns false for any other line.
    mutating func takeLineOfTest(_ text: String, _ number: Int) throws(LabError) -> Bool {
        guard let word = Self.linesOfTests.first(where: text.hasPrefix) else { return false }
        let rest = String(text.dropFirst(word.count)).trimmed
        guard !rest.isEmpty else { throw error(number, "\(word) has no text") }
        switch word {
        case "test:": try takeTest(rest, number)
        case "first:":
            guard currentState?.isTest == true else {
                throw error(number, "first: follows a test:")
            }
            currentState?.preparation?.append([rest])
            open = .preparation
        case "shows:", "fails:":
            guard currentDemonstration != nil, word == "shows:" || rest == "yes" else {
                throw error(
                    number, "`shows: WORDS` and `fails: yes` follow a line `test: run COMMAND`")
            }
            if word == "shows:" {
                currentDemonstration?.shown.append(rest)
            } else {
                currentDemonstration?.fails = true
            }
        case "lasts:":
            guard let current, currentState != nil, rest == "yes" || rest.hasPrefix("unless ")
            else {
                throw error(number, "`lasts: yes` or `lasts: unless STEP, STEP` follows a state")
            }
            step.goals[current].excusingSteps =
                rest == "yes" ? [] : Self.names(in: String(rest.dropFirst("unless ".count)))
        case "depends:": step.dependencies += Self.names(in: rest)
        default: step.substitutes.append(try condition(rest, "checked", number))
        }
        return true
    }

    private mutating func takeTest(_ text: String, _ number: Int) throws(LabError) {
        var state: StateCondition
        if let command = text.wholeMatch(of: /run (.+)/)?.1 {
            state = StateCondition(test: .gives(Demonstration(input: [String(command)])))
            open = .demonstration
        } else {
            state = try condition(text, "tested", number)
        }
        state.preparation = []
        current = step.goals.count
        step.goals.append(Goal(.state(state)))
    }

    /// Adds `line` to the command of the latest `first:` line.
    mutating func continuePreparation(with line: String) {
        guard var commands = currentState?.preparation, let last = commands.popLast() else {
            return
        }
        currentState?.preparation = commands + [last + [line]]
    }

    private static func names(in list: String) -> [String] {
        list.parts(between: ",").map(\.trimmed)
    }

    private var currentState: StateCondition? {
        get { current.flatMap { step.goals[$0].state } }
        set { if let current, let newValue { step.goals[current].rule = .state(newValue) } }
    }

    var currentDemonstration: Demonstration? {
        get {
            if case .gives(let demonstration)? = currentState?.test { demonstration } else { nil }
        }
        set { if let newValue { currentState?.test = .gives(newValue) } }
    }
}
