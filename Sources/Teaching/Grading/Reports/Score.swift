/// What a hand-in is worth.
package struct Score: Codable, Equatable, Sendable, CustomStringConvertible {
    package let points: Int
    /// The points of the whole lab.
    package let most: Int
    /// The number of finished steps.
    package let steps: Int
    /// The number of questions that were answered correctly.
    package let understood: Int

    package init(points: Int, most: Int, steps: Int, understood: Int = 0) {
        self.points = points
        self.most = most
        self.steps = steps
        self.understood = understood
    }

    package var description: String { "\(points) of \(most) points" }

    /// Whether this score is better than `other`. Compares the points, then the steps, and then the correct answers.
    package func beats(_ other: Score) -> Bool {
        (points, steps, understood) > (other.points, other.steps, other.understood)
    }
}
