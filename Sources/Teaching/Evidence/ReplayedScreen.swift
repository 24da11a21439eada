/// The terminal output of a proof's replay. `submit N FILE.txt` writes this output above the proof.
package struct ReplayedScreen: Sendable, Hashable, Codable {
    package let text: String
    /// For each finished step, the number of lines up to the end of that step.
    package let stepEnds: [Int]

    package init(text: String, stepEnds: [Int]) {
        self.text = text
        self.stepEnds = stepEnds
    }
}
