import API
package import ArgumentParser
import Encoding
import Labs
import PageBridge
import Tutor

/// `kubarium seat`: a learner's session that uses a web page as its keyboard and screen. A class's server starts it.
struct SeatCommand: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "seat", shouldDisplay: false)

    /// The lab to open. By default, the session resumes where the learner stopped.
    @Option var lab: String?
    /// Whether the seat belongs to `kubarium web`.
    @Flag var alone = false
    @OptionGroup var session: SessionOptions
    @OptionGroup var kept: KeptOptions
    @OptionGroup var language: LanguageOptions

    func run() throws {
        do { try runSession() } catch let failure as Failure {
            SeatFrontend.write("kubarium: \(failure.message)\n")
            throw ExitCode(failure.code)
        }
    }

    private func runSession() throws {
        let found = try lab.map(language.lab)
        try MainActor.assumeIsolated {
            try SessionRunner(
                session, kept, language, .seat(isAlone: alone), library: found?.library
            )
            .run(lab: found?.lab)
        }
    }
}

/// `kubarium deck N`: prints a lab's slides as JSON. A class's server runs this command to supply the projector.
struct DeckCommand: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "deck", shouldDisplay: false)

    @Argument var lab: String
    @OptionGroup var language: LanguageOptions

    func run() throws {
        let (library, found) = try language.lab(lab)
        let workbench = LabWorkbench(library: library, texts: language.texts)
        let deck = try MainActor.assumeIsolated {
            try Deck(found, workbench, showsAll: false).value
        }
        print(JSONWriter.text(deck))
    }
}

/// `kubarium picture`: serves the page that `--page` opens. The terminal session starts this command.
package struct PictureCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "picture", shouldDisplay: false)

    @OptionGroup package var language: LanguageOptions

    package init() {}

    package func run() throws { try ServerProgram.require().showPicture(self) }
}
