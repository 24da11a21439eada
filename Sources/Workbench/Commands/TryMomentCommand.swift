import ArgumentParser
import LabPrompt
import Labs
import Session
import Tutor

/// `kubarium try-moment NAME`: prints `good`, or why the moment is unusable. A class's server runs it.
struct TryMomentCommand: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "try-moment", shouldDisplay: false)

    @Argument var lab: String
    @OptionGroup var language: LanguageOptions

    /// A shell's exit code for a syntax error.
    private static let misuse: Int32 = 2
    /// A shell's exit code for an unknown command.
    private static let notFound: Int32 = 127

    func run() throws {
        ReplayCommand.limitProcessorTime()
        let (library, found) = try language.lab(lab)
        guard case .script(let script)? = found.step(at: 0)?.checker, found.source == nil else {
            return print("good")
        }
        let labSession = try LabSession(
            LabWorkbench(library: library, texts: language.texts), recording: found.start)
        let outcome = SessionConsole(labSession.session).run(checker: script)
        switch outcome?.status {
        case 0: print("Your command succeeds already, so there would be nothing to do.")
        case Self.notFound,
            Self.misuse where outcome?.output.last?.contains("syntax error") == true:
            print("Your command cannot run: " + (outcome?.output.last ?? ""))
        default: print("good")
        }
    }
}
