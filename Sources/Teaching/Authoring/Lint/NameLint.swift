import Labs
import Session
import Transcript

/// Checks that a lab states each required name before the learner needs it.
///
/// A learner who reads "create a pod" picks any name, and then finds that the lab expects another.
/// The name must appear in the lab's prose, its files, or on the screen. Lint rejects this example:
///
/// ```
/// Create a ConfigMap `shop`.
/// [root@server4-master ~]$ kubectl create configmap shop --from-literal=price=10
/// ```
/// The prose does not mention `price` or `10`. Hints do not count: they are optional.
struct NameLint {
    private let lab: Lab
    private let texts: Texts

    init(_ lab: Lab, _ texts: Texts) {
        self.lab = lab
        self.texts = texts
    }

    var findings: [LintFinding] {
        var mentioned = lab.files.values.reduce(into: Set<String>()) { mentioned, file in
            mentioned.formUnion(Self.names(in: String(decoding: file, as: UTF8.self)))
        }
        let demanded = namesInGoals
        var findings: [LintFinding] = []
        for (index, step) in lab.steps.enumerated() {
            mentioned.formUnion(Self.names(in: lab.prose(before: index) + " " + step.task))
            if step.listsGoals {
                mentioned.formUnion(step.goals.flatMap { Self.names(in: $0.label) })
            }
            let commands = Solution(lab).commands(of: step).filter { !$0.isEditor }
            // Report a name only if it contains a word that a goal needs and that no earlier text mentions.
            let missingInCommands = commands.flatMap { $0.input.flatMap(Self.chosen) }.filter {
                !Self.names(in: $0).intersection(demanded).isSubset(of: mentioned)
            }
            let missingInChecks = checked(step).filter {
                !Self.names(in: $0).isSubset(of: mentioned)
            }
            for name in missingInCommands
                + missingInChecks.filter({ !missingInCommands.contains($0) })
            {
                findings.append(
                    LintFinding(.names, lab.file, step.line, texts.unmentionedName(step.name, name))
                )
            }
            for command in commands {
                mentioned.formUnion(
                    Self.names(in: (command.input + command.output).joined(separator: " ")))
            }
        }
        return findings
    }

    /// The words of all goals of the lab.
    private var namesInGoals: Set<String> {
        let goals = lab.steps.flatMap {
            $0.states.map(\.description) + $0.facts.map(\.text)
        }
        return Self.names(in: goals.joined(separator: " "))
    }

    /// Returns the names of the cluster objects that the step's goals inspect.
    private func checked(_ step: Lab.Step) -> [String] {
        step.checks.filter {
            !["user", "race", "raft", "traffic"].contains($0.kind) && !$0.isGuard
                && $0.preparation?.isEmpty != false
        }.map(
            \.name
        ).filter { !$0.isEmpty }
    }

    /// Returns the names and values that the author has made up in the command `line`. For `kubectl
    /// create configmap shop --from-literal=price=10`, these are `shop` and `price=10`.
    static func chosen(_ line: String) -> [String] {
        CommandWords(line.withoutNamespaceFlag).commands.joined().flatMap { words -> [String] in
            let operands = words.dropFirst().filter { !$0.hasPrefix("-") }
            let program = words.first == "k" ? "kubectl" : words.first
            switch (program, operands.first) {
            case ("kubectl", "create"):
                let values = words.filter { $0.hasPrefix("--from-literal=") }
                    .map { String($0.dropFirst("--from-literal=".count)) }
                let name = operands.dropFirst(2).last.map { [$0] } ?? []
                return words.contains("-f") ? [] : name + values
            case ("kubectl", "label"), ("kubectl", "annotate"):
                return operands.filter { $0.contains("=") }
            case ("etcdctl", "put"): return Array(operands.dropFirst())
            default:
                let name = operands.firstIndex(of: "run").map { operands[($0 + 1)...].prefix(1) }
                return program == "kubectl" ? Array(name ?? []) : []
            }
        }
    }

    /// Splits `text` into lowercase words that could be names or values.
    private static func names(in text: String) -> Set<String> {
        let pieces = text.lowercased().split { character in
            !(character.isASCII
                && (character.isLetter || character.isNumber || "-._".contains(character)))
        }
        return Set(
            pieces.map { piece in
                String(piece.reversed().drop { $0 == "." }.reversed())
            })
    }
}
