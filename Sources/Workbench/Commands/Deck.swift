import API
import Authoring
import Encoding
import Labs
import REPL
import Session
import Transcript
import Tutor

/// A whole lab as the presenter's page shows it: `Deck` in `page/messages.d.ts`.
///
/// The lab is played once. The page cuts the cues into slides, so a presenter moves both ways without a cluster.
struct Deck {
    /// What has gone differently than the lab says.
    private(set) var findings: [Finding] = []
    private let lab: Lab
    private let texts: Texts
    private let rehearsal: Rehearsal
    private var cues: [Value] = []
    private var scenes: [Value] = []
    private var questions: [Value] = []
    /// The open step, and how many items of the script have been played.
    private var (step, played) = (0, 0)

    init(_ lab: Lab, _ workbench: LabWorkbench) throws {
        (self.lab, texts, rehearsal) = (lab, workbench.texts, try Rehearsal(lab, workbench))
        defer { rehearsal.labSession.shutDown() }
        begin(step: 0)
        for item in DemoScript(lab).items {
            played += 1
            switch item.action {
            case .say: break
            case .type(let command): type(command)
            case .settle(let open):
                if let finding = rehearsal.runner.settle(open) { findings.append(finding) }
                takeScene()
                add("wait")
                answerQuestion(.prediction)
                add(prose: open.explanation)
                begin(step: item.step + 1)
            }
        }
    }

    var value: Value {
        [
            "lab": lab.pageKey, "label": .string(lab.label), "title": .string(lab.title),
            "steps": Value(count: lab.steps.count), "pictures": lab.pagePictures,
            "cues": .array(cues), "scenes": .array(scenes), "questions": .array(questions),
        ]
    }

    private mutating func begin(step place: Int) {
        step = place
        takeScene()
        if step == 0 { add(prose: lab.introduction) }
        if let title = lab.step(at: step)?.title, !title.isEmpty {
            add("heading", ["text": .string(title)])
        }
        add(prose: lab.lead(of: step))
        if lab.questions.contains(where: { $0.place == step }) {
            add("question", ["question": Value(count: questions.count)])
        }
        answerQuestion(.question)
        add(prose: lab.prose(belowQuestionOf: step))
        if let task = lab.step(at: step)?.task { add("task", ["text": .string(task)]) }
    }

    /// Judges the question that stands before the open step, if it is of this kind.
    private mutating func answerQuestion(_ kind: LabQuestion.Kind) {
        guard let question = lab.questions.first(where: { $0.place == step }), question.kind == kind
        else { return }
        let key = AnswerKey(question, in: rehearsal.console)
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
        let prompt = rehearsal.runner.standingPrompt(for: command)
        addBackground()
        let output = rehearsal.runner.play(command).output
        takeScene()
        add(
            output, at: command.prompt.terminal, prompt: prompt,
            input: command.input.joined(separator: "\n"))
        addBackground()
    }

    private mutating func add(prose: String) {
        if !prose.isEmpty { add("prose", ["text": .string(prose)]) }
    }

    private mutating func addBackground() {
        for (terminal, lines) in rehearsal.takeBackground() { add(lines, at: terminal) }
    }

    private mutating func add(
        _ output: [String], at terminal: String, prompt: String = "", input: String = ""
    ) {
        add(
            "command",
            [
                "terminal": .string(terminal), "prompt": .string(prompt), "input": .string(input),
                "output": .string(output.joined(separator: "\n").withoutTerminalCodes),
            ])
    }

    private mutating func takeScene() {
        let scene = PageFeed.scene(
            of: lab, at: step, in: rehearsal.labSession.session, texts.language)
        if scene != scenes.last { scenes.append(scene) }
    }

    private mutating func add(_ kind: String, _ members: Value = [:]) {
        var cue = members
        (cue["kind"], cue["step"]) = (.string(kind), Value(count: step))
        (cue["scene"], cue["played"]) = (Value(count: scenes.count - 1), Value(count: played))
        cues.append(cue)
    }
}
