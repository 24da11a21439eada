import API
import Encoding
import JQ
package import Phrases
import Simulation

/// What must be true in a puzzle, such as "Never more pods than wanted".
struct Rule: Sendable {
    /// What the rule demands, and when.
    enum Demand: Sendable {
        /// The condition must hold after every choice.
        case always(Condition)
        /// The condition must hold whenever the actors are idle, which means that they have no events and no work left.
        case inTheEnd(Condition)
        /// The command runs after all interventions, while the actors are idle, and must not cause any write.
        case quiet(after: Puzzle.Intervention)
    }

    /// A named jq program over the objects of the cluster.
    struct Expression: Sendable {
        let name: String
        let source: String
        /// The hash of `source`.
        let hash: Int
        private let filter: JQFilter

        /// - Parameter definitions: The jq functions that `source` may call.
        init(_ name: String, _ source: String, definitions: String, variables: [String]) throws {
            self.name = name
            self.source = definitions + source
            hash = self.source.hashValue
            filter = try JQFilter(self.source, variables: variables)
        }

        func values(for input: JQValue, in context: JQContext = .ofPuzzle()) throws(PuzzleError)
            -> [JQValue]
        {
            var values: [JQValue] = []
            do { try filter.run(input, in: context) { value, _ in values.append(value) } } catch {
                throw PuzzleError(
                    Phrase(
                        "the expression `\(name)` of the puzzle has failed: \(error)",
                        "谜题中的表达式 `\(name)` 执行失败：\(error)"))
            }
            return values
        }

        /// Returns the program's outputs, each read as a write. An object's namespace defaults to `namespace`.
        func writes(for input: JQValue, namespace: String, catalog: ResourceCatalog)
            throws(PuzzleError)
            -> [ProgramWrite]
        {
            try values(for: input).map { output throws(PuzzleError) in
                do throws(ProgramProblem) {
                    let value = (try? JSONParser.parse(output.json)) ?? .null
                    return try ProgramWrite(value, namespace: namespace, catalog: catalog)
                } catch { throw PuzzleError(Phrase("\(name): ") + error.sentence) }
            }
        }
    }

    /// A comparison of facts about the cluster.
    struct Condition: Sendable {
        /// Each fact can use the earlier facts as variables.
        var facts: [Expression]
        var holds: Expression
        /// A sentence in which `{NAME}` stands for the value of the fact with that name.
        var finding: Phrase

        /// Returns whether the condition holds for `input`, and the finding with the facts' values.
        func judge(_ input: JQValue, at now: SimulatedInstant) throws(PuzzleError) -> (
            holds: Bool, finding: Phrase
        ) {
            let context = JQContext.ofPuzzle(at: now)
            var finding = finding
            for fact in facts {
                let value = try fact.values(for: input, in: context).first ?? .null
                context.variables[fact.name] = value
                finding = Phrase(
                    finding.english.replacing("{\(fact.name)}", with: value.plain),
                    finding.chinese.replacing("{\(fact.name)}", with: value.plain))
            }
            return (try holds.values(for: input, in: context).first?.isTruthy == true, finding)
        }
    }

    var text: Phrase
    var demand: Demand

    /// The rule's condition; nil for a rule with `quietAfter`.
    var condition: Condition? {
        switch demand {
        case .always(let condition), .inTheEnd(let condition): condition
        case .quiet: nil
        }
    }

    /// The command after which no actor may write; nil for any other rule.
    var probe: Puzzle.Intervention? { if case .quiet(let probe) = demand { probe } else { nil } }

    var isForEnd: Bool { if case .inTheEnd = demand { true } else { false } }

    var isAlwaysDue: Bool { if case .always = demand { true } else { false } }
}

/// A rule that an order has broken.
package struct Breach: Codable, Sendable {
    package var rule: Phrase
    /// The facts that break the rule, such as "web wants 1 pod, and has 2".
    package var finding: Phrase
    /// Whether a learner's program has failed to answer. `finding` then has its error output.
    package var isFailureOfProgram = false
}

extension Breach {
    /// The breach that is reported when a learner's program fails with `problem`.
    init(programHas problem: Phrase) {
        self.init(
            rule: Phrase("The program gives a valid answer to every input", "程序对每个输入都给出有效的回答"),
            finding: problem, isFailureOfProgram: true)
    }
}

extension JQContext {
    static func ofPuzzle(at now: SimulatedInstant = .init(secondsSinceEpoch: 0)) -> JQContext {
        JQContext(now: CivilTime(now)) { time, _ in time.rfc3339 }
    }
}

extension JQValue {
    /// Converts an API object for a rule. `managedFields` is left out, because it makes up half of the object's size.
    init(object value: Value) {
        switch value {
        case .null: self = .null
        case .bool(let flag): self = .bool(flag)
        case .int(let number): self = .number(Double(number))
        case .double(let number): self = .number(number)
        case .string(let text): self = .string(text)
        case .array(let items): self.init(items.map(JQValue.init(object:)))
        case .object(let members):
            let kept = members.filter { $0.name != "managedFields" }
            self.init(Members(kept.map { ($0.name, JQValue(object: $0.value)) }))
        }
    }
}
