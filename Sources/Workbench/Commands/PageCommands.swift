import API
package import ArgumentParser
import Encoding
import Labs
import PageBridge
import Tutor

/// `kubarium seat`: a learner's session, whose only keyboard and screen is a page. A class's server starts it.
struct SeatCommand: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "seat", shouldDisplay: false)

    /// The lab to open. Without it, the session goes on where the learner was.
    @Option var lab: String?
    /// Whether the seat is that of `kubarium web`.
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

/// `kubarium deck N`: prints a lab's slides as JSON. A class's server starts it for its projector.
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

/// `kubarium picture`: the server of the page that `--page` opens. The session at the terminal starts it.
package struct PictureCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "picture", shouldDisplay: false)

    @OptionGroup package var language: LanguageOptions

    package init() {}

    package func run() throws { try ServerProgram.require().showPicture(self) }
}
