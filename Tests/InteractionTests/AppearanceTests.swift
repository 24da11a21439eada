import Foundation
import TestSupport
import Testing

@testable import Interaction

@Suite("Appearance", .contained)
struct AppearanceTests {
    private static let screen = ["TERM": "xterm"]

    @Test(
        "colours depend on the option, the environment and the terminal",
        arguments: [
            (Appearance.ColourChoice.auto, false, screen, true, true),
            (.auto, false, screen, false, false), (.auto, false, [:], true, false),
            (.auto, false, ["TERM": "dumb"], true, false),
            (.auto, false, ["TERM": "xterm", "NO_COLOR": "1"], true, false),
            (.auto, false, ["TERM": "xterm", "NO_COLOR": ""], true, true),
            (.always, false, ["NO_COLOR": "1"], false, true), (.never, false, screen, true, false),
            (.always, true, screen, true, false),
            (.always, false, ["KUBARIUM_SCREEN_READER": "1"], true, false),
        ])
    func colours(
        _ choice: Appearance.ColourChoice, _ isPlain: Bool, _ environment: [String: String],
        _ isTerminal: Bool, _ expected: Bool
    ) {
        let appearance = Appearance(
            colour: choice, isPlain: isPlain, environment: environment, isTerminal: isTerminal)
        #expect(appearance.usesColour == expected)
    }

    @Test("only Kubarium's own messages are coloured")
    func paints() {
        let painted = Appearance(usesColour: true).paint("## done\npod/x created\n")
        #expect(painted == "\u{1b}[36m## done\u{1b}[0m\npod/x created\n")
        #expect(Appearance().paint("## done\n") == "## done\n")
    }
}
