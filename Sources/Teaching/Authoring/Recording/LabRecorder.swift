package import Labs
package import Tutor
import Cluster
import Encoding
package import Session
import Simulation
import Transcript

/// Turns a teacher's session into a lab, as `kubarium record` does.
///
/// 1. It replays the session with its original timing, and drafts goals for each step.
/// 2. It types the solution with another seed, turns the demonstrations into tests, and drops each
///    goal that the solution does not reach.
/// 3. It types the solution with each `Mistake`, and asks the teacher about those that pass (`MistakeReview`).
/// 4. It types the solution again, to find the goals that still hold at the end and those that hold too early.
/// 5. `LessonWriter` writes the lab as Markdown.
///
/// - Precondition: The process has a single thread, because each mistake is tried in a forked copy.
package struct LabRecorder {
    private let workbench: LabWorkbench
    /// The teacher's session.
    private let session: SessionRecording
    private var seed: UInt64 { session.seed }
    var texts: Texts { workbench.texts }
    private let onProgress: (_ done: Int, _ total: Int) -> Void

    /// `onProgress` is called with the number of replays that are done.
    package init(
        _ workbench: LabWorkbench, session: SessionRecording,
        onProgress: @escaping (_ done: Int, _ total: Int) -> Void = { _, _ in }
    ) {
        self.workbench = workbench
        self.session = session
        self.onProgress = onProgress
    }

    /// The lab that a recording has produced, and the messages about it for the teacher.
    package struct Recording: Sendable {
        package var title: String
        package var markdown: String
        /// For each step, a line that lists its goals.
        package var demands: [String]
        /// A sentence for each command or step that was left out of the lab.
        package var remarks: [String]
        /// Why the recorded solution fails in the finished lab. Nil if the solution passes.
        package var finding: Finding?
    }

    /// How many times the solution is typed, not counting the runs that try mistakes.
    private static let replays = 3

    /// Makes a lab from the teacher's session.
    ///
    /// - Throws: If no step gets a goal, or if no cluster can be started.
    package func record(name: String, asking teacher: any MistakeReviewer)
        throws(LabError) -> Recording
    {
        var remarks: [String] = []
        onProgress(0, Self.replays)
        var draft = try replay(&remarks)
        if draft.steps.isEmpty { throw LabError(texts.nothingRecorded) }
        onProgress(1, Self.replays)
        try calibrate(&draft, seed: seed &+ 1)
        var done = Self.replays
        let total = done + draft.steps.flatMap(\.mistakes).count(where: \.isTried)
        try tryMistakes(of: &draft, seed: seed &+ 1) {
            done += 1
            onProgress(done, total)
        }
        MistakeReview(teacher: teacher, texts: texts).review(&draft)
        try settleOrder(of: &draft, seed: seed)
        remarks += draft.steps.flatMap(\.unjudged).distinct.map(texts.isNoTest)
        repeat {
            remarks += draft.removeStepsWithoutGoals().compactMap(\.comments.last).map(
                texts.hasNoGoal)
            if draft.steps.isEmpty { throw LabError(texts.nothingRecorded) }
        } while try dropFalseFacts(of: &draft, name: name)
        let (lab, markdown) = try lesson(of: draft, name: name)
        let console = try console(seed)
        defer { console.session.shutDown() }
        return Recording(
            title: lab.title, markdown: markdown,
            demands: LessonWriter(draft, name: name, texts).report,
            remarks: remarks, finding: LabRunner(lab, on: console, texts: texts).run())
    }

    func console(_ seed: UInt64) throws(LabError) -> SessionConsole {
        do {
            return SessionConsole(try workbench.session(seed: seed, pace: .instant).session)
        } catch { throw LabError(error.description) }
    }

    /// Writes `draft` as Markdown, and parses that text again. Returns the parsed lab and the text.
    private func lesson(of draft: LabDraft, name: String) throws(LabError) -> (Lab, String) {
        let topology = workbench.topology
        var head = ["seed: \(seed)"]
        if topology.nodeCount != Topology.document.nodeCount {
            head.append("nodes: \(topology.nodeCount)")
        }
        if topology.etcdMembers != 1 { head.append("etcd-members: \(topology.etcdMembers)") }
        head += session.options.values.map { "\($0.name.rawValue): \($0.list)" }
        let markdown = LessonWriter(draft, name: name, texts).markdown(head: head)
        let lab = try LabParser(name: name, isLoose: true).lab(
            ofLesson: LabSource(markdown, path: name))
        return (lab, markdown)
    }

    // MARK: - Replaying the session with its original timing

    private func replay(_ remarks: inout [String]) throws(LabError) -> LabDraft {
        let console = try console(seed)
        defer { console.session.shutDown() }
        var draft = LabDraft(texts)
        var unfinished: Transcript.Command?
        for input in TypedInput.all(of: session) {
            console.session.simulation.advance(to: input.instant)
            let standing = console.prompt(of: input.terminal)
            guard let line = Self.line(of: input, at: standing) else { continue }
            var command = unfinished.take()
            command?.input.append(line)
            if command == nil, let prompt = Self.prompt(standing, at: input.terminal) {
                command = Transcript.Command(prompt: prompt, input: [line])
            }
            let result = console.run(
                ConsoleCommand(
                    terminal: input.terminal, input: [line], editorText: input.editorText))
            if result.prompt == "> " {
                unfinished = command
            } else if let command, !result.wasInterrupted {
                draft.take(command, result, written: input.editorText ?? [], in: console.session)
            } else {
                remarks.append(
                    texts.either(
                        "left out, because it did not end by itself, or a program has read it: \(line)",
                        "已略去，因为它没有自行结束，或者是被某个程序读取的：\(line)"))
            }
        }
        draft.closeStep(in: console.session)
        return draft
    }

    /// Parses `standing`, the prompt that `terminal` currently shows. Returns nil if there is no
    /// prompt, because a program is reading the input.
    private static func prompt(_ standing: String, at terminal: String) -> Prompt? {
        standing.isEmpty
            ? nil : Prompt.split(standing)?.prompt ?? Prompt(terminal: terminal, text: standing)
    }

    /// Returns the line to replay for `input`; nil if the input does not belong in a solution.
    private static func line(of input: TypedInput, at standing: String) -> String? {
        let prompt = prompt(standing, at: input.terminal)
        guard let line = input.line else { return prompt?.isHost == false ? "exit" : nil }
        // Leave Kubarium commands such as `hint` out of the solution.
        let isOwn = prompt?.readsWord(in: line, besides: ["resume"]) == true
        return line.trimmed.isEmpty && standing != "> " || isOwn ? nil : line
    }

    // MARK: - Trying the goals to show or do something

    /// The simulated pause before each command of the solution.
    private static let typingPause = Duration.seconds(10)

    /// Plays the lab with another seed, and checks the goals that require showing or doing something. If the
    /// solution misses such a goal, the goal is replaced by its fallback, or removed.
    ///
    /// - Returns: Whether the solution has missed any such goal.
    private func dropFalseFacts(of draft: inout LabDraft, name: String) throws(LabError) -> Bool {
        let lab = try lesson(of: draft, name: name).0
        guard lab.steps.contains(where: { !$0.facts.isEmpty }) else { return false }
        let console = try console(seed &+ 2)
        defer { console.session.shutDown() }
        var rehearser = Rehearser(lab, on: console, looks: true) {
            console.session.advance(until: { false }, limit: Self.typingPause)
        }
        let seen = rehearser.run().steps
        for index in draft.steps.indices {
            // The parsed lab lists these goals in the same order as the draft, so pair them by
            // position.
            var facts = lab.steps[index].facts[...]
            draft.steps[index].goals =
                draft.steps[index].goals.compactMap { goal in
                    guard goal.state == nil, let fact = facts.popFirst() else { return goal }
                    return seen[index].unseen.contains(fact) ? goal.fallbacks.first : goal
                }.withoutRedundant
        }
        return seen.contains { !$0.unseen.isEmpty }
    }
}
