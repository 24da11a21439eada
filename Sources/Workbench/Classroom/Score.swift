/// What a hand-in is worth.
struct Score: Equatable, Sendable, CustomStringConvertible {
    let points: Int
    /// The points of the whole lab.
    let most: Int
    /// The steps that are done.
    let steps: Int

    var description: String { "\(points) of \(most) points" }

    /// More points win; with equal points, more steps do.
    func beats(_ other: Score) -> Bool { (points, steps) > (other.points, other.steps) }
}
