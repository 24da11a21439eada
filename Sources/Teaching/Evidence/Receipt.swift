package import Session
package import Simulation

/// Says that a step was finished, and what it was worth at that time.
package struct Receipt: Hashable, Sendable {
    /// Stands in the place of a step's name for the partial credit of a building task, until the task is done.
    package static let part = "part"

    package var step: String
    /// What the step was worth.
    package var points: Int
    /// Whether its solution was shown first, so that it earned nothing.
    package var isShown: Bool
    /// The instant of the recording's entry that finished it.
    package var instant: SimulatedInstant
    /// The release in which the step was done, if it was taken over from an earlier attempt.
    package var carriedFrom: Int?

    package init(
        step: String, points: Int, isShown: Bool, instant: SimulatedInstant, carriedFrom: Int? = nil
    ) {
        (self.step, self.points, self.isShown) = (step, points, isShown)
        (self.instant, self.carriedFrom) = (instant, carriedFrom)
    }

    /// The receipt for the entry `step` at `instant`.
    package init(_ step: CarriedStep, at instant: SimulatedInstant) {
        self.init(
            step: step.name, points: step.points, isShown: step.isShown, instant: instant,
            carriedFrom: step.release)
    }

    package var earned: Int { isShown ? 0 : points }
}

extension [Receipt] {
    /// What these are worth in a lab of `most` points. A lab that has lost points since gives no more than it has.
    package func earned(of most: Int) -> Int { Swift.min(most, reduce(0) { $0 + $1.earned }) }
}

extension Receipt {
    /// As a seal writes it: `create 3 done 1678918209120000000`, and the release of a carried step.
    package var words: [String] {
        [step, String(points), isShown ? "shown" : "done", String(instant.nanosecondsSinceEpoch)]
            + (carriedFrom.map { [String($0)] } ?? [])
    }

    /// Nil if `words` are not those of a receipt.
    package init?(words: [String]) {
        guard (4...5).contains(words.count), let points = Int(words[1]),
            (0...Session.Defaults.mostPoints).contains(points),
            ["done", "shown"].contains(words[2]), let nanoseconds = Int64(words[3])
        else { return nil }
        self.init(
            step: words[0], points: points, isShown: words[2] == "shown",
            instant: SimulatedInstant(nanosecondsSinceEpoch: nanoseconds),
            carriedFrom: words.dropFirst(4).first.flatMap { Int($0) })
    }
}
