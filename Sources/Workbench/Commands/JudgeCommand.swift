import API
import ArgumentParser
import Evidence
import Foundation
import Grading
import Judging
import LabPrompt
import Labs
import Migration
import PageData
import Platform
import Practice
import SavedWork
import Session
import Tutor

/// `kubarium judge`: answers one `JudgeRequest` from a class's server.
struct JudgeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "judge", shouldDisplay: false)

    @OptionGroup var state: StateOptions
    @OptionGroup var language: LanguageOptions

    /// A shell's exit code for a syntax error.
    private static let misuse: Int32 = 2
    /// A shell's exit code for an unknown command.
    private static let notFound: Int32 = 127

    func run() throws {
        let input = try FileHandle.standardInput.readToEnd() ?? Data()
        let reply: JudgeReply =
            switch try JSONDecoder().decode(JudgeRequest.self, from: input) {
            case .handIn(let bytes, let lab, let learner, let seedWord):
                try judge(HandInFile(bytes, path: "0-\(learner).txt"), in: lab, seedWord: seedWord)
            case .endedExams: .problems(judgeEndedExams())
            case .moment(let name): .problems(try problems(ofMoment: name))
            case .replay(let lab, let step): .replay(JSONWriter.text(try replay(step, of: lab)))
            }
        try FileHandle.standardOutput.write(contentsOf: JSONEncoder().encode(reply))
    }

    /// Limits processor time, because a learner's command may never finish.
    private func limitProcessorTime(replays: Int = 1) {
        OwnProcess.limitProcessorTime(seconds: UInt(replays * Judge.secondsPerFile))
    }

    private func judge(_ file: HandInFile, in name: String, seedWord: String?) throws -> JudgeReply
    {
        let texts = language.texts
        let (library, lab) = try language.lab(name)
        var choice = HandInCollection.Choice()
        choice.labs = [lab]
        let handIns = HandInCollection([file], labs: [lab], choice: choice) {
            Migrator.label(of: $0, among: [lab])
        }
        var workbench = LabWorkbench(library: library, texts: texts)
        workbench.trust = .knownVersions
        var options = Grader.Options()
        options.jobs = 1
        let report = try GradeCommand.grade(
            handIns, labs: [lab], accepting: [file.path], word: seedWord.map(LearnerSeed.init),
            workbench, options)
        return JudgeReply(report.rows[0], texts)
    }

    private func judgeEndedExams() -> [String] {
        limitProcessorTime(replays: 5)
        do {
            return try ExamCloser(
                language.library(), state.requiredStore(), now: StateOptions.now()
            )
            .judgeEndedExams().lines
        } catch { return [error.message] }
    }

    private func problems(ofMoment name: String) throws -> [String] {
        limitProcessorTime()
        let (library, lab) = try language.lab(name)
        guard case .script(let script)? = lab.step(at: 0)?.checker, lab.source == nil else {
            return []
        }
        let labSession = try LabSession(
            LabWorkbench(library: library, texts: language.texts), recording: lab.start)
        let outcome = SessionConsole(labSession.session).run(checker: script)
        switch outcome?.status {
        case 0: return ["Your command succeeds already, so there would be nothing to do."]
        case Self.notFound,
            Self.misuse where outcome?.output.last?.contains("syntax error") == true:
            return ["Your command cannot run: " + (outcome?.output.last ?? "")]
        default: return []
        }
    }

    private func replay(_ step: Int, of name: String) throws -> Value {
        limitProcessorTime()
        let (library, lab) = try language.lab(name)
        let attempts = try state.requiredStore().attempts(at: lab)
        // Choose the newest attempt that finished the step, or else the newest attempt that reached it.
        let summaries = attempts.numbers.compactMap { number in
            attempts.summary(of: number).map { (number, $0) }
        }
        guard
            let (number, _) = summaries.last(where: { $0.1.steps > step })
                ?? summaries.last(where: { $0.1.steps == step })
        else { return ["turns": []] }
        let replay = try AttemptReplay(
            attempts.session(number).recording, of: lab,
            LabWorkbench(library: library, texts: language.texts))
        return ["attempt": Value(count: number), "turns": replay.commands(inStep: step)]
    }
}
