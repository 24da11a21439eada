import Labs
import Simulation
import Encoding
import Session
import Transcript

/// Gives the steps of a recorded session their goals, tasks and hints.
///
/// ```
/// # Find the pod's node.                    do: Find the pod's node.
/// $ kubectl get po -o wide                  goal: find ${pod/web .spec.nodeName}
/// ```
extension LabDraft {
    /// How many words of a line a fact has at most.
    private static let mostWords = 12

    /// Chooses the facts of each step. A step without a goal becomes a part of the next one.
    ///
    /// Returns the commands at the end that were left out because no goal follows them.
    /// `deeds` has one for each command. **Order**: the outputs have their holes.
    mutating func chooseGoals(from deeds: [Deed], _ texts: Texts) -> [Transcript.Command] {
        var done: [Step] = []
        var open: Step?
        var typed = TypedText(files: [])
        for next in steps {
            var step = open?.followed(by: next) ?? next
            var typedAfter = typed
            let own = Array(deeds.dropFirst(done.flatMap(\.commands).count))
            Self.chooseFacts(of: &step, own, &typedAfter, texts)
            open = step.hasGoal ? nil : step
            guard step.hasGoal else { continue }
            done.append(step)
            typed = typedAfter
        }
        guard let last = done.last else { return [] }
        steps = done
        guard var rest = open else { return [] }
        (closing, rest.prose) = (rest.prose, [])
        // They may need what the last step waits for, and that comes after its commands.
        guard last.waits.isEmpty else { return rest.commands }
        steps[steps.count - 1].commands += rest.commands
        steps[steps.count - 1].words = last.followed(by: rest).words
        return []
    }

    /// Takes one goal from each output: the refusal of a request, a value of an object, or else a line of text.
    private static func chooseFacts(
        of step: inout Step, _ deeds: [Deed], _ typed: inout TypedText, _ texts: Texts
    ) {
        step.take(deeds.prefix(step.commands.count).flatMap(\.states))
        let (prose, task) = step.wording(texts)
        let known = prose + [task]
        var shown: [String] = []
        for (index, (command, deed)) in zip(step.commands, deeds).enumerated() {
            let (input, record) = (command.input, deed.record)
            defer { typed.add(input, record, written: command.isEditor ? command.output : []) }
            if command.isEditor { continue }
            // What a program says about its own write is only one program's wording.
            let created = outcomes(of: command.output.filter { $0.hasSuffix(" created") })
            let hasWaited = step.hasGoal && record.hasWaitedForObjects
            if hasWaited {
                step.waitForReplicas()
                let later = deeds.prefix(step.commands.count).dropFirst(index + 1)
                step.demandRollouts(
                    reportedIn: command.output, before: later.flatMap(\.states), texts)
            }
            let isTold =
                !deed.states.isEmpty || hasWaited
                || !created.isEmpty && created.allSatisfy(step.waits.contains)
            let fact = candidates(of: command).first { words in
                !typed.explains(words, input, record)
                    && !(known + shown + record.inventedLines).contains { Fact.shows($0, words) }
            }
            shown += command.output
            guard step.isMeant(at: index), !isTold, !command.isOwn else { continue }
            // A look at what the step has changed is no task of its own, unless the task names the value.
            let chosen = ShownValue.choose(among: deed.values, for: task)
            let isLookAtChange = !(step.checks + step.waits).isEmpty && !deed.values.isEmpty
            let goal: Goal? =
                if let request = record.refusedRequest {
                    Goal(
                        text:
                            "did request verb=\(request.verb) resource=\(request.resource) status=\(request.status)",
                        name: texts.refusedName(request))
                } else if let (value, isGuess) = chosen, !isGuess || !isLookAtChange {
                    Goal(
                        text: "find ${\(value.reference.source)}",
                        name: texts.name(of: value.reference),
                        source: "did request resource=\(value.resource)", isGuess: isGuess)
                } else if let fact, !isLookAtChange {
                    Goal(
                        text: "seen " + fact.joined(separator: " "), name: texts.readOutput,
                        isGuess: true)
                } else {
                    nil
                }
            if let goal, !step.facts.contains(where: { $0.text == goal.text }) {
                step.facts.append(goal)
            }
        }
    }

    /// The words of an output's lines that do not vary, the best first: lines that name what the
    /// command asked for, then lines of several words, and of those the last.
    private static func candidates(of command: Transcript.Command) -> [[String]] {
        func isLiteral(_ word: String) -> Bool { !word.contains("${") && !word.contains("10.244.") }
        let asked = Set(command.input.flatMap { $0.split(separator: " ").map(String.init) })
        let lines = command.output.reversed().map { line in
            let words = line.split(whereSeparator: \.isWhitespace).map(String.init)
            return Array(words.drop { !isLiteral($0) }.prefix(while: isLiteral).prefix(mostWords))
        }
        .filter { $0.joined().contains { $0.isLetter || $0.isNumber } }
        let long = lines.filter { $0.count > 1 }
        return long.filter { $0.contains(where: asked.contains) } + long + lines
    }
}

extension CommandRecord {
    /// The command's last request for an object, if the server has refused it.
    fileprivate var refusedRequest: Effect.Request? {
        let requests = ownEffects.compactMap {
            if case .request(let request) = $0.action, !request.resource.isEmpty {
                request
            } else {
                nil
            }
        }
        return requests.last.flatMap { $0.status >= 400 ? $0 : nil }
    }

    fileprivate var hasWaitedForObjects: Bool {
        runs.contains { run in
            run.arguments.first == "kubectl"
                && (run.arguments.contains("wait")
                    || run.arguments.contains(["rollout", "status"]))
        }
    }
}

extension LabDraft.Step {
    /// That an object is gone is true at the lab's start, so only a wait may ask for it.
    fileprivate mutating func take(_ states: [StateCondition]) {
        for state in states where !(waits + checks).contains(state) {
            if state.test == .isGone { waits.append(state) } else { checks.append(state) }
        }
    }

    /// The replicas that the step has asked for must also be ready.
    fileprivate mutating func waitForReplicas() {
        for var state in checks {
            guard case .has("{.spec.replicas}", let count) = state.test, count != "0" else {
                continue
            }
            state.test = .has(path: "{.status.readyReplicas}", value: count)
            if !waits.contains(state) { waits.append(state) }
        }
    }

    /// If the author has waited for the rollout of a Deployment that the step writes, the learner must finish it, too.
    ///
    /// `later` are the states that the step's later commands bring about, which may begin another rollout.
    fileprivate mutating func demandRollouts(
        reportedIn output: [String], before later: [StateCondition], _ texts: Texts
    ) {
        let done = "successfully rolled out"
        for state in checks
        where state.kind == "deployment" && output.contains("deployment \"\(state.name)\" \(done)")
            && !later.contains(where: { ($0.kind, $0.name) == (state.kind, state.name) })
        {
            let status = StateCondition(
                command:
                    "kubectl rollout status deployment \(state.name) -n \(state.namespace) --watch=false",
                test: .prints("*" + done))
            let goal = LabDraft.Goal(text: status.description, name: texts.rolledOut(state.name))
            if !facts.contains(goal) { facts.append(goal) }
        }
    }

    /// One step with the commands of both.
    fileprivate func followed(by next: Self) -> Self {
        Self(
            name: prose.isEmpty ? next.name : name, prose: prose + next.prose,
            commands: commands + next.commands, waits: waits + next.waits,
            words: words + next.words.filter { !words.contains($0) })
    }

    /// A command that failed was a slip, unless the step ends with it.
    fileprivate func isMeant(at index: Int) -> Bool {
        commands[index].exitCode == nil || index == commands.count - 1
    }

    /// The commands without the slips.
    private var meant: [Transcript.Command] {
        commands.indices.filter(isMeant).map { commands[$0] }
    }

    /// The first line of each command that is no slip.
    private var lines: [String] { meant.compactMap { $0.input.first?.trimmed } }

    /// The text before the step, and its task: the last comment, or else the commands themselves.
    ///
    /// The text also gives the names that a learner could not guess.
    func wording(_ texts: Texts) -> (prose: [String], task: String) {
        var told = prose
        while told.last?.trimmed.isEmpty == true { told.removeLast() }
        let task = told.popLast() ?? texts.runCommands(lines)
        let chosen = meant.flatMap(\.input).flatMap(NameLint.chosen) + (waits + checks).map(\.name)
        var names: [String] = []
        for name in chosen
        where !(told + [task] + names).contains(where: { Fact.shows($0, [name]) }) {
            names.append(name)
        }
        return (told + (names.isEmpty ? [] : [texts.useNames(names)]), task)
    }

    /// Three or more hints, from a nudge to the commands.
    func hints(_ texts: Texts) -> [String] {
        var programs: [String] = []
        for line in lines {
            let words = line.withoutNamespaceFlag.split(separator: " ")
            let program = words.prefix(["kubectl", "k"].contains(words.first) ? 2 : 1).joined(
                separator: " ")
            if !program.isEmpty, !programs.contains(program) { programs.append(program) }
        }
        let hasText = meant.contains { $0.isEditor || $0.input.count > 1 }
        return [texts.askCheck, texts.usePrograms(programs)] + lines.filter { !$0.isEmpty }
            + (hasText ? [texts.askSolution] : [])
    }
}

extension Texts {
    /// What a checklist calls `state`.
    func name(of state: StateCondition) -> String {
        let object = "\(state.kind) \(state.name)"
        return switch state.test {
        case .exists: pick("The \(object) exists", "\(object) 存在")
        case .isGone: pick("The \(object) is gone", "\(object) 已删除")
        case .isInState(let word): pick("The \(object) is \(word)", "\(object) 处于 \(word) 状态")
        case .runs(let image): pick("The \(object) runs \(image)", "\(object) 使用镜像 \(image)")
        case .has(let path, let value):
            pick(
                "The \(object) has \(Self.key(of: path)) = \(value)",
                "\(object) 的 \(Self.key(of: path)) 是 \(value)")
        case .shows, .prints, .kept, .mayOnly: state.description
        }
    }
    fileprivate func name(of field: FieldReference) -> String {
        let (key, object) = (Self.key(of: field.path), "\(field.kind) \(field.name)")
        return pick("Find the \(key) of the \(object)", "找到 \(object) 的 \(key)")
    }
    private static func key(of path: String) -> String {
        path.matches(of: /(?:\\\.|[^.{}])+/).last.map {
            String($0.output).replacing("\\", with: "")
        } ?? path
    }
    fileprivate func refusedName(_ request: Effect.Request) -> String {
        pick(
            "The server refuses to \(request.verb) \(request.resource)",
            "服务器拒绝 \(request.verb) \(request.resource)")
    }
    fileprivate func rolledOut(_ name: String) -> String {
        pick("The rollout of the deployment \(name) has finished", "deployment \(name) 的滚动更新已完成")
    }
    fileprivate var readOutput: String { pick("Read the output", "阅读输出") }
    private func list(_ items: [String]) -> String {
        items.map { "`\($0)`" }.joined(separator: pick(", ", "、"))
    }
    fileprivate func runCommands(_ lines: [String]) -> String {
        pick("Run \(list(lines)).", "执行 \(list(lines))。")
    }
    fileprivate func useNames(_ names: [String]) -> String {
        pick("Use these names and values: \(list(names)).", "请使用这些名称和值：\(list(names))。")
    }
    fileprivate func usePrograms(_ programs: [String]) -> String {
        pick("One way uses \(list(programs)).", "一种做法是使用 \(list(programs))。")
    }
    fileprivate var askCheck: String {
        pick("`check` says what is still missing.", "`check` 会告诉你还缺什么。")
    }
    fileprivate var askSolution: String {
        pick("`solution` also shows the text to write.", "`solution` 还会显示要写的文本。")
    }
}
