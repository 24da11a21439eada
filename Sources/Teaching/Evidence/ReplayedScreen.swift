/// What the terminal shows in the replay of a proof. `submit N FILE.txt` writes it above the proof.
package struct ReplayedScreen: Sendable, Hashable, Codable {
    package let text: String
    /// For each finished step, the number of lines up to the end of that step.
    package let stepEnds: [Int]

    package init(text: String, stepEnds: [Int]) {
        self.text = text
        self.stepEnds = stepEnds
    }
}
