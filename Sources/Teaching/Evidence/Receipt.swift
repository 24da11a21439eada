package import Labs
package import Session
package import Simulation

/// A record of one finished step, with the points that the step was worth at that time.
package struct Receipt: Hashable, Sendable {
    /// The value of `step` in a receipt for partial credit, which the learner earns for reaching
    /// only some goals of a drill.
    package static let part = "part"

    /// The release of Kubarium, and the version of the lab, with which the learner did a step.
    package struct Origin: Hashable, Sendable {
        package let release: Int
        /// The lab's version; nil if the version is unknown.
        package let version: LabVersion?
    }

    package var step: String
    /// The points that the step was worth.
    package var points: Int
    /// Whether the step earns no points because the learner saw its solution first. In a `Verdict`,
    /// the judge also sets this for a finished step that earns nothing for any other reason.
    package var isShown: Bool
    /// The simulated time of the input that finished the step.
    package var instant: SimulatedInstant
    /// If the learner finished the step in an earlier attempt, the release and lab version of that
    /// attempt; otherwise nil.
    package var carriedFrom: Origin?

    package init(step: String, points: Int, isShown: Bool, instant: SimulatedInstant) {
        self.step = step
        self.points = points
        self.isShown = isShown
        self.instant = instant
    }

    /// Creates the receipt for a step that the learner finished in an earlier attempt. `instant` is
    /// the time at which the step is carried over into the current attempt.
    package init(_ step: CarriedStep, at instant: SimulatedInstant) {
        self.init(step: step.name, points: step.points, isShown: step.isShown, instant: instant)
        carriedFrom = Origin(release: step.release, version: step.version.map { LabVersion($0) })
    }

    package var earned: Int { isShown ? 0 : points }
}

extension [Receipt] {
    /// The sum of the points that the receipts have earned.
    package var earned: Int { reduce(0) { $0 + $1.earned } }

    /// Returns the points that these finished steps earn in `lab`.
    ///
    /// A step from an earlier attempt may have been scored in another version of the lab. The sum
    /// is therefore capped at the lab's total. If the learner finished every step without seeing
    /// its solution, the result is the lab's total.
    package func earned(in lab: Lab) -> Int {
        let isComplete =
            !isEmpty
            && lab.steps.allSatisfy { step in contains { $0.step == step.name && !$0.isShown } }
        return isComplete ? lab.points : Swift.min(lab.points, earned)
    }

    /// Returns a copy of the receipts in which the points are scaled so that the earned points add
    /// up to `points`.
    package func earning(_ points: Int) -> [Receipt] {
        let places = indices.filter { !self[$0].isShown }
        var receipts = self
        for (place, part) in zip(places, Share.spread(points, like: places.map { self[$0].points }))
        {
            receipts[place].points = part
        }
        return receipts
    }
}

extension Receipt {
    /// The receipt as a proof stores it, such as `create 3 done 1678918209120000000`. A step from
    /// an earlier attempt also has that attempt's release and lab version.
    package var words: [String] {
        [step, String(points), isShown ? "shown" : "done", String(instant.nanosecondsSinceEpoch)]
            + [carriedFrom?.release.description, carriedFrom?.version?.description]
            .compactMap(\.self)
    }

    /// Parses a receipt from its space-separated fields, as the property `words` returns them.
    /// Returns nil if a field is invalid.
    package init?(words: [String]) {
        guard (4...6).contains(words.count), let points = Int(words[1]),
            (0...Session.Defaults.mostPoints).contains(points),
            ["done", "shown"].contains(words[2]), let nanoseconds = Int64(words[3])
        else { return nil }
        self.init(
            step: words[0], points: points, isShown: words[2] == "shown",
            instant: SimulatedInstant(nanosecondsSinceEpoch: nanoseconds))
        guard words.count > 4, let release = Int(words[4]) else { return }
        carriedFrom = Origin(
            release: release, version: words.count > 5 ? LabVersion(parsing: words[5]) : nil)
    }
}

/// In JSON, a receipt is the list of its `words`.
extension Receipt: Codable {
    package init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        guard let receipt = Receipt(words: try container.decode([String].self)) else {
            throw DecodingError.dataCorruptedError(in: container, debugDescription: "not a receipt")
        }
        self = receipt
    }

    package func encode(to encoder: any Encoder) throws { try words.encode(to: encoder) }
}
