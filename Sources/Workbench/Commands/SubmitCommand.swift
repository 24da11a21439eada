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

    @Argument(help: "The lab's number, or a file that `record` wrote.")
    var lab: String
    @Argument(help: "The file; without it, NN-name.proof here.")
    var file: String?
    @OptionGroup var state: StateOptions
    @OptionGroup var language: LanguageOptions

    func run() throws {
        let found = try language.lab(lab).lab
        guard let store = state.store else {
            throw Failure("without state (--no-state) nothing is kept")
        }
        guard let proof = store.proof(of: found) else {
            throw Failure(
                "no step of lab \(lab) was done here yet; start with: kubarium run \(lab)", code: 1)
        }
        let path = file ?? found.name + ".proof"
        try OutputFile(path: path, kind: .proof, texts: language.texts).write(proof)
        print(language.texts.handIn(path))
    }
}
