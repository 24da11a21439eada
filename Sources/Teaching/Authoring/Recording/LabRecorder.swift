package import Labs
package import Tutor
import Cluster
import Session
import Simulation
import Transcript

/// Turns a session into a lab: replays it with several seeds, puts holes where the outputs differ,
/// and verifies the lab with new seeds.
///
/// ```
/// what was typed ─▶ commands, steps, waits (one replay, at the session's own times)
///                          │
///                          ├─▶ takes: seed, other seeds, other speeds ─▶ HoleFinder
///                          └─▶ lab.md and transcript ─▶ LabRunner from three more seeds
/// ```
package struct LabRecorder {
    private let workbench: LabWorkbench
    private let seed: UInt64
    private var texts: Texts { workbench.texts }
    private let onProgress: (_ done: Int, _ total: Int) -> Void

    /// `onProgress` hears how many replays of the current round are done.
    package init(
        _ workbench: LabWorkbench, seed: UInt64,
        onProgress: @escaping (_ done: Int, _ total: Int) -> Void = { _, _ in }
    ) {
        (self.workbench, self.seed, self.onProgress) = (workbench, seed, onProgress)
    }

    /// A lab as it was recorded.
    package struct Recording: Sendable {
        package var transcript: String
        package var markdown: String
        /// What could not become part of the lab, a sentence each.
        package var remarks: [String]
        /// What is not as the lab says when it is typed again from other seeds; nil if all is.
        package var finding: Finding?
    }

    /// **Throws** a sentence if nothing was typed or no cluster can be made.
    package func record(
        _ inputs: [TypedInput], name: String
    ) throws(LabError) -> Recording {
        var remarks: [String] = []
        onProgress(0, firstTakes.count + 1)
        let draft = try replay(inputs, &remarks)
        guard !draft.steps.isEmpty else { throw LabError(texts.nothingRecorded) }
        var takes = firstTakes
        var recording = try recording(draft, takes, name)
        for round in 1...Self.mostRounds {
            guard let (seed, finding) = try disproof(recording, name, round) else { break }
            recording.finding = finding
            if round == Self.mostRounds { break }
            // The seed that failed verification is used to find holes in the next round.
            takes.append(Take(seed: seed, pause: .zero))
            recording = try self.recording(draft, takes, name)
        }
        recording.remarks = remarks + recording.remarks
        return recording
    }

    private func recording(
        _ draft: LabDraft, _ takes: [Take], _ name: String
    ) throws(LabError) -> Recording {
        var draft = draft
        let deeds = try makeHoles(&draft, takes)
        let leftOut = draft.chooseGoals(from: deeds, texts).compactMap(\.input.first)
        onProgress(takes.count, takes.count + 1)
        let guesses = draft.steps.flatMap { step in
            step.facts.filter(\.isGuess).map { texts.guessed($0.text, in: step.name) }
        }
        return Recording(
            transcript: draft.transcript.rendered,
            markdown: draft.markdown(
                title: draft.title ?? name, seed: seed, etcdMembers: workbench.topology.etcdMembers,
                texts: texts),
            remarks: leftOut.map(texts.leadsToNoGoal) + guesses, finding: nil)
    }

    private func console(_ seed: UInt64) throws(LabError) -> SessionConsole {
        do {
            return SessionConsole(try workbench.session(seed: seed, pace: .instant).session)
        } catch { throw LabError(error.description) }
    }

    // MARK: - The session again, at its own times

    private func replay(
        _ inputs: [TypedInput], _ remarks: inout [String]
    ) throws(LabError) -> LabDraft {
        let console = try console(seed)
        defer { console.session.shutDown() }
        var draft = LabDraft()
        var begun: [StateCondition] = []
        var open: Transcript.Command?
        for input in inputs {
            console.session.simulation.advance(to: input.instant)
            if open == nil {
                // What the learner has waited for, the lab waits for.
                let reached = begun.filter { console.holds($0) == .holds }
                draft.wait(for: reached)
                if !reached.isEmpty { draft.begin() }
                begun.removeAll { reached.contains($0) }
            }
            let standing = console.prompt(of: input.terminal)
            guard let line = line(of: input, at: standing, &remarks) else { continue }
            if open == nil, line.hasPrefix("#") {
                draft.begin(line.drop { $0 == "#" || $0 == " " }.description)
                continue
            }
            let command = join(line, to: open, standing, input.terminal)
            guard let command else {
                remarks.append(texts.notRecorded(line))
                _ = console.run(ConsoleCommand(terminal: input.terminal, input: [line]))
                continue
            }
            let result = console.run(
                ConsoleCommand(
                    terminal: input.terminal, input: [line], editorText: input.editorText))
            open = finish(command, result, &draft, &begun, &remarks)
        }
        return draft
    }

    /// The line that stands for what was typed; nil if nothing of it can be in a transcript.
    private func line(
        of input: TypedInput, at prompt: String, _ remarks: inout [String]
    ) -> String? {
        switch input.key {
        case .line(let line):
            // Our own words are about a lesson, not a part of one.
            let isOwn = Prompt.split(prompt).map {
                $0.prompt.readsWord(in: line, besides: ["resume"])
            }
            return line.isEmpty || isOwn == true ? nil : line
        case .endOfFile:
            guard let found = Prompt.split(prompt)?.prompt else { return nil }
            return found.isHost ? nil : "exit"
        case .interrupt, .suspend:
            remarks.append(texts.notRecorded(input.key == .interrupt ? "Ctrl-C" : "Ctrl-Z"))
            return nil
        }
    }

    /// The command that a line begins or goes on; nil for a line that some program reads.
    private func join(
        _ line: String, to open: Transcript.Command?, _ standing: String, _ terminal: String
    ) -> Transcript.Command? {
        if standing == "> ", var command = open {
            command.input.append(line)
            return command
        }
        return Prompt.split(standing).map { Transcript.Command(prompt: $0.prompt, input: [line]) }
    }

    /// The command if it goes on; else it is entered.
    private func finish(
        _ command: Transcript.Command, _ result: ConsoleResult, _ draft: inout LabDraft,
        _ begun: inout [StateCondition], _ remarks: inout [String]
    ) -> Transcript.Command? {
        if result.prompt == "> " { return command }
        guard !result.wasInterrupted else {
            remarks.append(texts.notRecorded(command.input.joined(separator: " ")))
            return nil
        }
        var done = command
        done.output = result.output
        draft.add(done)
        begun += LabDraft.outcomes(of: result.output)
        return nil
    }

    // MARK: - Holes

    /// One run of all commands: from which seed, and how long it waits before each.
    private struct Take {
        var seed: UInt64
        var pause: Duration
    }

    private var firstTakes: [Take] {
        [
            Take(seed: seed, pause: .zero), Take(seed: seed &+ 101, pause: .seconds(37)),
            Take(seed: seed &+ 202, pause: .seconds(203)),
        ]
    }

    /// How often a proof may fail and become a take.
    private static let mostRounds = 8

    /// Returns what each command has done.
    private func makeHoles(_ draft: inout LabDraft, _ takes: [Take]) throws(LabError)
        -> [LabDraft.Deed]
    {
        var deeds: [LabDraft.Deed] = []
        var outputs: [[[String]]] = []
        var codes: [Int?] = []
        var nodes: [String] = []
        for take in takes {
            // The last part is the proof.
            onProgress(outputs.count, takes.count + 1)
            let console = try console(take.seed)
            defer { console.session.shutDown() }
            nodes = console.session.cluster.nodes.map(\.plan.name)
            let (shown, done) = type(draft, on: console, pause: take.pause)
            if deeds.isEmpty { deeds = done }
            for index in deeds.indices {
                deeds[index].states.removeAll { !done[index].states.contains($0) }
                deeds[index].values.removeAll { !done[index].values.contains($0) }
            }
            outputs.append(shown.map(\.output))
            if codes.isEmpty { codes = shown.map(\.exitCode) }
        }
        let inputs = draft.transcript.commands.map { $0.input.joined(separator: "\n") }
        var finder = HoleFinder(nodes: nodes)
        let found = finder.outputs(outputs, inputs: inputs)
        var position = 0
        for step in draft.steps.indices {
            for index in draft.steps[step].commands.indices {
                let (command, lines) = (draft.steps[step].commands[index], found[position].lines)
                if !command.isEditor {
                    // The output of a word such as `clock` is not judged.
                    draft.steps[step].commands[index].output =
                        command.isOwn && !lines.isEmpty ? ["..."] : lines
                }
                draft.steps[step].commands[index].exitCode = codes[position]
                position += 1
            }
        }
        draft.split(at: found.map(\.words))
        return deeds
    }

    /// Types a draft as a lab is typed; gives the commands as they were shown, and what they did.
    private func type(
        _ draft: LabDraft, on console: SessionConsole, pause: Duration
    ) -> ([Transcript.Command], [LabDraft.Deed]) {
        var shown: [Transcript.Command] = []
        var deeds: [LabDraft.Deed] = []
        var typed: [String] = []
        let history = console.session.simulation.history
        for step in draft.steps {
            let first = deeds.count
            for command in step.commands {
                console.session.advance(until: { false }, limit: pause)
                let (done, result) = type(command, on: console)
                let record = result.record
                // An earlier command's arguments say nothing about this object; a file may.
                typed += command.isEditor ? command.output : Array(command.input.dropFirst())
                let states = record.writes.compactMap { history[$0]?.write }.flatMap {
                    ChangedFields.states(of: $0, typed: typed + command.input)
                }
                shown.append(done)
                deeds.append(
                    LabDraft.Deed(
                        record: record, states: states,
                        values: ShownValue.all(in: result, of: console.session.cluster)))
            }
            for wait in step.waits { _ = console.wait(until: wait, within: .seconds(120)) }
            // What a step both creates and deletes is gone before it, too.
            let created = deeds[first...].flatMap(\.states).filter { $0.test == .exists }
            for index in first..<deeds.count {
                deeds[index].states.removeAll { state in
                    console.holds(state) != .holds
                        || state.test == .isGone
                            && created.contains { ($0.kind, $0.name) == (state.kind, state.name) }
                }
            }
        }
        return (shown, deeds)
    }

    private func type(
        _ command: Transcript.Command, on console: SessionConsole
    ) -> (Transcript.Command, ConsoleResult) {
        ConsoleAligner(console).align(to: command.prompt)
        let result = console.run(
            ConsoleCommand(
                terminal: command.prompt.terminal, input: command.input,
                editorText: command.isEditor ? command.output.droppingEmptyEnd : nil))
        var shown = command
        shown.output = result.output
        // Stated where it says something: failure.
        shown.exitCode = result.exitCode == 0 ? nil : result.exitCode
        return (shown, result)
    }

    // MARK: - Proof

    /// Reads the lab as its files will be read, and types it from its own seed and from two that
    /// have made no hole: the first seed at which it does not hold.
    private func disproof(
        _ recording: Recording, _ name: String, _ round: Int
    ) throws(LabError) -> (seed: UInt64, finding: Finding)? {
        let transcript: Transcript
        do { transcript = try Transcript(parsing: recording.transcript) } catch {
            throw LabError("\(error)")
        }
        let lab = try LabParser.parse(
            recording.markdown, file: "lab.md",
            name: name.first?.isNumber == true ? name : "0-" + name, transcript: transcript,
            files: [:])
        for proof in [seed, seed &+ UInt64(round) &* 7, seed &+ UInt64(round) &* 90_001] {
            let console = try console(proof)
            defer { console.session.shutDown() }
            if let finding = LabRunner(lab, on: console, texts: texts).run() {
                return (proof, finding)
            }
        }
        return nil
    }
}

extension Texts {
    var nothingRecorded: String {
        pick("nothing was typed that could be a lab", "没有输入可以录制的命令")
    }
    func notRecorded(_ line: String) -> String {
        pick(
            "left out because a transcript cannot show it: \(line)",
            "已略去，因为无法写入记录：\(line)")
    }
    func guessed(_ goal: String, in step: String) -> String {
        pick(
            "the recorder had to guess a goal of step \(step): \(goal); correct it if the task asks for something else, and remove the line `guessed: yes`",
            "步骤 \(step) 的一个目标是录制时猜的：\(goal)；如果任务要的不是它，请修改，然后删除 `guessed: yes` 这一行")
    }
    func leadsToNoGoal(_ line: String) -> String {
        pick("left out because it leads to no goal: \(line)", "已略去，因为它不对应任何目标：\(line)")
    }
    package var recordingBegins: String {
        pick(
            """
            ## What you type here becomes a lab.
            ## A line that begins with # starts a step, and says what to do in it.
            ## exit ends the recording and writes the lab.
            """,
            """
            ## 你在这里输入的内容会被录制成实验。
            ## 以 # 开头的行开始一个新步骤，并说明这一步要做什么。
            ## 输入 exit 结束录制并写出实验。
            """)
    }
    package func runRecorded(_ lab: String) -> String {
        pick("try it with: kubarium run \(lab)", "试运行：kubarium run \(lab)")
    }
    package func recorded(_ file: String, _ lab: String) -> String {
        pick(
            "recorded \(file) and \(lab); the lab holds at 3 seeds",
            "已录制 \(file) 和 \(lab)；在 3 个种子下通过")
    }
    package var recordingDiffers: String {
        pick(
            "the lab does not hold at every seed; edit the transcript there",
            "实验并非在每个种子下都通过；请修改该处")
    }
}
