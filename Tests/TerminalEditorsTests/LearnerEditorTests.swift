import TestSupport
import Testing

@testable import TerminalEditors

@Suite("The learner's own editor", .contained)
struct LearnerEditorTests {
    private func choice(
        _ word: String, _ environment: [String: String] = [:], installed: [String] = []
    ) -> String? {
        LearnerEditor.choose(word, environment: environment) { installed.contains($0) }
    }

    @Test("nano opens nano, vi opens VISUAL or EDITOR, and empty variables are ignored")
    func chooses() {
        #expect(choice("nano", ["EDITOR": "ed"], installed: ["nano", "vi"]) == "nano")
        #expect(choice("nano", installed: ["vi"]) == nil)
        #expect(choice("vi", ["VISUAL": "", "EDITOR": "code -w"]) == "code -w")
        #expect(choice("vi", ["VISUAL": "", "EDITOR": " "], installed: ["vi"]) == "vi")
        #expect(choice("vi", installed: ["vim"]) == "vim")
        #expect(choice("vi") == nil)
    }
}
