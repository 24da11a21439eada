import ArgumentParser
import Foundation
import Labs

/// `kubarium submit N`: what a learner hands in.
struct SubmitCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "submit", abstract: "Write the proof of your last session of lab N to a file.",
        discussion: """
            The file says what you typed, and when. `kubarium verify N FILE` shows what it is worth; \
            your teacher reads it with `kubarium grade`.
            """)

    @Argument(help: "The lab's number.")
    var lab: String
    @Argument(help: "The file; without it, NN-name.proof here.")
    var file: String?
    @OptionGroup var state: StateOptions
    @OptionGroup var language: LanguageOptions

    func run() throws {
        let found: Lab
        let library = try language.library()
        do { found = try library.lab(lab) } catch { throw Failure(error.description) }
        guard let store = state.store else {
            throw Failure("without state (--no-state) nothing is kept")
        }
        guard let proof = store.proof(of: found) else {
            throw Failure(
                "no step of lab \(found.number) was done here yet; start with: "
                    + "kubarium run \(found.number)", code: 1)
        }
        let path = file ?? found.name + ".proof"
        try OutputFile(path: path, kind: .proof, texts: language.texts).write(proof)
        print(language.texts.handIn(path))
    }
}
