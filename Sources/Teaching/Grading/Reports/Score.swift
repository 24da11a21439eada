/// What a hand-in is worth.
package struct Score: Codable, Equatable, Sendable, CustomStringConvertible {
    package let points: Int
    /// The points of the whole lab.
    package let most: Int
    /// The steps that are done.
    package let steps: Int
    /// The questions that were answered right.
    package let understood: Int

    package init(points: Int, most: Int, steps: Int, understood: Int = 0) {
        self.points = points
        self.most = most
        self.steps = steps
        self.understood = understood
    }

    package var description: String { "\(points) of \(most) points" }

    /// More points win; with equal points, more steps do, and then more right answers.
    package func beats(_ other: Score) -> Bool {
        (points, steps, understood) > (other.points, other.steps, other.understood)
    }
}
