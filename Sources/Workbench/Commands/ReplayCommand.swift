import API
import ArgumentParser
import Foundation
import Grading
import Labs
import PageData
import Platform
import SavedWork
import Tutor

/// `kubarium replay N --step K`: a class's server runs it on a learner's folder, and shows the JSON to the teacher.
struct ReplayCommand: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "replay", shouldDisplay: false)

    @Argument var lab: String
    /// Counted from 0.
    @Option var step: Int
    @OptionGroup var state: StateOptions
    @OptionGroup var language: LanguageOptions

    /// Limits this process's processor time, because a learner's command may never finish.
    static func limitProcessorTime(replays: Int = 1) {
        OwnProcess.limitProcessorTime(seconds: UInt(replays * Judge.secondsPerFile))
    }

    func run() throws {
        Self.limitProcessorTime()
        let (library, found) = try language.lab(lab)
        let attempts = try state.requiredStore().attempts(at: found)
        // The newest attempt that has finished the step, or else the newest that has come to it.
        let summaries = attempts.numbers.compactMap { number in
            attempts.summary(of: number).map { (number, $0) }
        }
        guard
            let (number, _) = summaries.last(where: { $0.1.steps > step })
                ?? summaries.last(where: { $0.1.steps == step })
        else {
            return print(JSONWriter.text(["turns": []]))
        }
        do {
            let replay = try AttemptReplay(
                attempts.session(number).recording, of: found,
                LabWorkbench(library: library, texts: language.texts))
            print(
                JSONWriter.text([
                    "attempt": Value(count: number), "turns": replay.commands(inStep: step),
                ]))
        } catch { throw Failure("\(error)", code: 1) }
    }
}
