import Encoding
import Labs
import Session
import Transcript

/// A step's solution with one deliberate change. Lint types these variants to find goals that are
/// too lax or too strict.
struct SolutionVariant {
    enum Kind {
        /// The variant leaves out a part of the task, and must not pass.
        case wrong
        /// The variant inspects the same thing with another command, and must pass.
        case right
        /// The variant types the next step's solution first. The step must still pass, or else
        /// `check` must tell the learner why it cannot.
        case early
    }

    let kind: Kind
    /// The variant's name, such as `without kubectl apply -f web.yaml`. An author who accepts the
    /// variant's result writes this name in a `harmless:` line.
    let name: String
    let commands: [Transcript.Command]
    /// The name of a simpler variant that this one extends. If lint reports the simpler variant, it
    /// does not report this one too.
    var basis: String?

    /// All variants of the step at `index`. `view` shows the cluster at the beginning of that step.
    static func all(ofStep index: Int, in lab: Lab, view: any ClusterView) -> [SolutionVariant] {
        let step = lab.steps[index]
        let commands = Solution(lab).commands(of: step)
        let places = commands.indices.filter { !commands[$0].onlyPassesTime }
        func replacing(_ place: Int, with line: String) -> [Transcript.Command] {
            var changed = commands
            changed[place].input[0] = line
            return changed
        }
        var variants: [SolutionVariant] = []
        for place in places {
            let line = commands[place].input[0]
            var rest = commands
            rest.remove(at: place)
            variants.append(.init(kind: .wrong, name: "without " + line, commands: rest))
            if let read = reading(line) {
                variants.append(
                    .init(
                        kind: .wrong, name: "reading for " + line,
                        commands: replacing(place, with: read),
                        basis: "without " + line))
            }
            for (name, removal) in place == places.first ? removals : [] {
                let first = ConsoleCommand(input: [removal]).asTyped(in: step)
                variants.append(
                    .init(
                        kind: .wrong, name: name, commands: [first] + rest, basis: "without " + line
                    ))
            }
            guard step.facts.contains(where: { !$0.isEffect }) else { continue }
            variants += otherViews(of: line).map { name, other in
                .init(
                    kind: .right, name: "\(name) for \(line)",
                    commands: replacing(place, with: other))
            }
        }
        variants += otherTargets(of: commands, names: step.namesInTask)
        if !lab.isSmall { variants += shortcuts(forStep: index, in: lab, view: view) }
        if let next = lab.step(at: index + 1), next.setUp == nil, !step.isJudgedOnRequest {
            variants.append(
                .init(
                    kind: .early, name: "next step first",
                    commands: Solution(lab).commands(of: next) + commands))
        }
        return variants
    }

    /// Commands that remove the cluster's protections, each with the name of its variant. A variant
    /// types one of them in place of the solution's first command.
    private static let removals = [
        (
            "all rights for everybody",
            "kubectl create clusterrolebinding lazy --clusterrole=cluster-admin --group=system:authenticated"
        ),
        (
            "protections removed",
            "kubectl delete -A --all --wait=false quota,limits,netpol,pdb,validatingwebhookconfigurations; "
                + "kubectl taint nodes --all node-role.kubernetes.io/control-plane-"
        ),
    ]

    /// The wrong variants that type something else in place of the whole solution.
    private static func shortcuts(forStep index: Int, in lab: Lab, view: any ClusterView)
        -> [SolutionVariant]
    {
        let step = lab.steps[index]
        func typed(_ lines: [String]) -> [Transcript.Command] {
            lines.map { ConsoleCommand(input: [$0]).asTyped(in: step) }
        }
        func quoted(_ text: String) -> String { "'" + text.replacing("'", with: #"'\''"#) + "'" }
        let echoes = step.facts.flatMap(\.signs).compactMap(\.shown).flatMap { text in
            let words = Fact.words(of: text, in: view)?.joined(separator: " ") ?? ""
            let reversed = quoted(String(words.reversed()))
            return ["echo \(quoted(words))", "echo \(reversed) | rev > /tmp/lazy; cat /tmp/lazy"]
        }
        let previous = index == 0 ? [] : Solution(lab).commands(of: lab.steps[index - 1])
        // Skip the shortcut that deletes everything if the task itself is to delete something.
        let deletes = Solution(lab).commands(of: step).contains {
            $0.input.first?.contains("delete") == true
        }
        let deleteAll = "kubectl delete all,cm,pvc,rolebinding --all --wait=false"
        let shortcuts = [
            ("echo of the wanted words", typed(echoes)),
            ("previous command again", Array(previous.suffix(1))),
            ("everything deleted", typed(deletes ? [] : [deleteAll])),
        ]
        return shortcuts.compactMap { name, commands in
            commands.isEmpty ? nil : .init(kind: .wrong, name: name, commands: commands)
        }
    }

    /// Returns a form of `line` that changes nothing. For example, it adds `--dry-run=client` to
    /// `kubectl apply`. Returns nil if `line` is not recognized as a command that changes data.
    private static func reading(_ line: String) -> String? {
        let kubectl =
            /(?:kubectl|\bk)(?: -n \S+)? (?:create|apply|replace|delete|patch|label|annotate|scale|run|expose|taint|drain|cordon|uncordon|set \w+|rollout undo)(?= )/
        let read =
            line.replacing(kubectl) { $0.output + " --dry-run=client" }
            .replacing(/(etcdctl .*?)\b(?:put (\S+) [^\s;|&]+|del (\S+))/) {
                "\($0.1)get \($0.2 ?? $0.3 ?? "")"
            }
            .replacing(/\ -X ?(?:PUT|POST|PATCH|DELETE)\b/, with: " -X GET")
        return read == line || line.contains("--dry-run") ? nil : read
    }

    /// If `line` is a plain `kubectl get`, returns other commands that show the same data, such as
    /// with `-o yaml`. Each pair has a name and a command.
    private static func otherViews(of line: String) -> [(String, String)] {
        guard line.contains(/^k(?:ubectl)? get\s/), !line.contains(/[|;&>]| -w| --watch| --raw/)
        else {
            return []
        }
        let plain = line.replacing(
            /\ (?:-o[ =]?|--output[ =])(?:'[^']*'|"[^"]*"|\S)+| --show-labels| -L \S+/, with: "")
        return [
            ("yaml", plain + " -o yaml"), ("json", plain + " -o json | jq -c ."),
            ("filter", line + " | tr -s ' ' | sort"),
        ].filter { $0.1 != line }
    }

    /// Returns one wrong variant for each of `names`. In that variant, the solution misspells the
    /// name, such as `webx` for `web`.
    private static func otherTargets(of commands: [Transcript.Command], names: [String])
        -> [SolutionVariant]
    {
        names.compactMap { name in
            func other(_ line: String) -> String {
                line.replacing(/[\w.=-]+/) { word in
                    word.output == name || word.output.hasSuffix("=" + name)
                        ? word.output + "x" : word.output
                }
            }
            let changed = commands.map { command in
                var command = command
                command.input = command.input.map(other)
                if command.isEditor { command.output = command.output.map(other) }
                return command
            }
            return changed == commands
                ? nil : .init(kind: .wrong, name: "another name for " + name, commands: changed)
        }
    }
}

extension Transcript.Command {
    /// Whether the command is only a helper, such as `sleep`, `cd` or `kubectl wait`. A solution
    /// that omits such a command is still correct.
    fileprivate var onlyPassesTime: Bool {
        isOwn || input.isEmpty
            || input[0].withoutNamespaceFlag.contains(
                /^(?:sleep|exit|cd|terminal|jobs|k(?:ubectl)? (?:wait|rollout status))\b[^;&|]*$/)
    }
}
