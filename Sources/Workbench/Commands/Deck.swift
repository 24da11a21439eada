import API
import Authoring
import Encoding
import LabPrompt
import Labs
import PageData
import REPL
import Session
import Simulation
import Transcript
import Tutor

/// A whole lab as the presenter's page shows it: `Deck` in `page/messages.d.ts`.
///
/// The lab is played once. The page splits the cues into slides, so going forward and back needs no cluster.
@MainActor
struct Deck {
    /// The differences between the lab's expectations and the results of playing the lab.
    private(set) var findings: [Finding] = []
    private let lab: Lab
    private let texts: Texts
    private let demoRun: DemoRun
    private var cues: [Value] = []
    private var scenes: [Value] = []
    private var questions: [Value] = []
    /// The picture of the title slide.
    private var cover = Value.null
    private let showsAll: Bool
    /// The index of the open step.
    private var step = 0
    /// How many items of the script have been played.
    private var played = 0

    /// With `showsAll`, the page shows every sentence, command and hop instead of the shorter lecture.
    init(_ lab: Lab, _ workbench: LabWorkbench, showsAll: Bool) throws {
        self.lab = lab.withLectureScenes
        self.showsAll = showsAll
        texts = workbench.texts
        demoRun = try DemoRun(lab, workbench)
        defer { demoRun.labSession.shutDown() }
        takeCover()
        begin(step: 0)
        for item in DemoScript(lab).items {
            played += 1
            switch item.action {
            case .say: break
            case .type(let command): type(command)
            case .settle(let open):
                if let finding = demoRun.runner.settle(open) { findings.append(finding) }
                takeScene()
                add("wait")
                if step == 0, question?.kind != .prediction { takeCover() }
                answerQuestion(.prediction)
                add("explanation", text: open.explanation)
                begin(step: item.step + 1)
            }
        }
    }

    var value: Value {
        [
            "lab": lab.pageKey, "label": .string(lab.label), "title": .string(lab.title),
            "steps": .array(lab.steps.map(Self.value)), "pictures": lab.pagePictures,
            "introduction": .string(lab.introduction), "summary": .string(lab.summary),
            "showsAll": .bool(showsAll), "cover": cover,
            "cues": .array(cues), "scenes": .array(scenes), "questions": .array(questions),
        ]
    }

    private static func value(of step: Lab.Step) -> Value {
        let marks = step.lecture
        return [
            "title": .string(step.title), "skips": .bool(marks.skips),
            "before": .string(marks.before ?? ""), "after": .string(marks.after ?? ""),
            "hops": Value(count: marks.hops), "hasShowLines": .bool(!marks.shown.isEmpty),
        ]
    }

    /// The question that is asked before the open step.
    private var question: LabQuestion? { lab.questions.first { $0.place == step } }

    private mutating func begin(step place: Int) {
        step = place
        takeScene()
        add("lead", ["text": .string(lab.lead(of: step))])
        if question != nil { add("question", ["question": Value(count: questions.count)]) }
        answerQuestion(.question)
        guard let open = lab.step(at: step) else { return }
        add("instructions", text: open.instructions)
        add("task", text: open.task)
    }

    /// Judges the question that precedes the open step, if that question is of the given `kind`.
    private mutating func answerQuestion(_ kind: LabQuestion.Kind) {
        guard let question, question.kind == kind else { return }
        let key = AnswerKey(question, in: demoRun.console)
        add("answer", ["question": Value(count: questions.count)])
        questions.append([
            "isPrediction": .bool(kind == .prediction), "hidesMap": .bool(question.hidesMap),
            "text": .string(question.text), "options": Value(texts: question.options),
            "form": .string(key.form.rawValue), "reason": .string(question.reason),
            "answer": .string(key.rightAnswer(texts) ?? ""), "right": Value(texts: key.right),
            "wrong": .array(key.wrong.map { Value(texts: $0) }),
        ])
    }

    private mutating func type(_ command: Transcript.Command) {
        let prompt = demoRun.runner.standingPrompt(for: command)
        addBackground()
        let (shown, result) = ConsoleTypist(demoRun.console).type(command)
        takeScene()
        add(shown, result.record, behind: prompt, at: command.prompt.terminal)
        addBackground()
    }

    private mutating func add(_ kind: String, text: String) {
        if !text.isEmpty { add(kind, ["text": .string(text)]) }
    }

    private mutating func addBackground() {
        for (terminal, lines) in demoRun.takeBackground() {
            let printed = Transcript.Command(
                prompt: Prompt(terminal: terminal, text: ""), input: [], output: lines)
            add(printed, .empty, behind: "", at: terminal)
        }
    }

    private mutating func add(
        _ shown: Transcript.Command, _ record: CommandRecord, behind prompt: String,
        at terminal: String
    ) {
        guard let open = lab.step(at: step) else { return }
        var command = shown
        command.output = shown.output.droppingEmptyEnd.map(\.withoutTerminalCodes)
        let cut = LectureCommand(command, record, of: open, in: demoRun.console)
        add(
            "command",
            [
                "terminal": .string(terminal), "prompt": .string(prompt),
                "input": Value(texts: command.input), "output": Value(texts: cut.output),
                "role": .string(cut.role.rawValue),
                "marked": .array(cut.marked.map { Value(count: $0) }),
            ])
    }

    /// Draws the lab's first scene for the title slide, using the cluster's current state.
    private mutating func takeCover() {
        let place = lab.steps.firstIndex { $0.scene != nil } ?? 0
        cover = PageFeed.scene(of: lab, at: place, in: demoRun.labSession.session, texts.language)
    }

    private mutating func takeScene() {
        let scene = PageFeed.scene(
            of: lab, at: step, in: demoRun.labSession.session, texts.language)
        if scene != scenes.last { scenes.append(scene) }
    }

    private mutating func add(_ kind: String, _ members: Value = [:]) {
        var cue = members
        cue["kind"] = .string(kind)
        cue["step"] = Value(count: step)
        cue["scene"] = Value(count: scenes.count - 1)
        cue["played"] = Value(count: played)
        cues.append(cue)
    }
}
