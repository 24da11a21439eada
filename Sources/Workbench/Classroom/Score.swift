/// What a hand-in is worth.
struct Score: Equatable, Sendable, CustomStringConvertible {
    let points: Int
    /// The points of the whole lab.
    let most: Int
    /// The steps that are done.
    let steps: Int
    /// The questions that were answered right.
    var understood = 0

    var description: String { "\(points) of \(most) points" }

    /// More points win; with equal points, more steps do, and then more right answers.
    func beats(_ other: Score) -> Bool {
        (points, steps, understood) > (other.points, other.steps, other.understood)
    }
}
