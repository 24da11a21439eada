/// The learner's earlier drills and labs, from which the next drill is selected.
package struct DrillHistory: Sendable {
    /// The result of one drill.
    package struct Outcome: Codable, Hashable, Sendable {
        /// The drill's name, such as `drill-7-2-a9f3c1`.
        package let name: String
        /// Whether the learner earned all points without looking at the solution.
        package let isSolved: Bool
        package let hints: Int

        package init(name: String, isSolved: Bool = false, hints: Int = 0) {
            self.name = name
            self.isSolved = isSolved
            self.hints = hints
        }

        var wentWell: Bool { isSolved && hints == 0 }
    }

    /// The results of the learner's drills, oldest first.
    let outcomes: [Outcome]
    let finishedLabs: Set<Int>
    /// The finished labs in which the learner used a solution or gave a wrong answer.
    let weakLabs: Set<Int>
    /// The name of the exam for which the learner prepares.
    package var curriculum: String?
    /// Whether to select only drills that `curriculum` covers, even if the learner has failed other drills.
    package var keepsToCurriculum = false

    package init(outcomes: [Outcome] = [], finishedLabs: Set<Int> = [], weakLabs: Set<Int> = []) {
        self.outcomes = outcomes
        self.finishedLabs = finishedLabs
        self.weakLabs = weakLabs
    }

    /// The smallest seed that no earlier drill has used.
    var nextSeed: UInt64 {
        let used = Set(outcomes.compactMap { DrillName($0.name)?.seed })
        return (1...).first { !used.contains($0) } ?? 1
    }

    /// The faults and tasks that the learner has solved at least once.
    package func solved(in catalog: FaultCatalog) -> Set<CatalogEntry> {
        Set(DrillPlanner(self, in: catalog).tries.filter(\.outcome.isSolved).map(\.entry))
    }

    /// The faults and tasks that the learner has tried, solved or not.
    package func tried(in catalog: FaultCatalog) -> Set<CatalogEntry> {
        Set(DrillPlanner(self, in: catalog).tries.map(\.entry))
    }

    /// The first of `labs` that the learner has not finished.
    package func firstOpen(of labs: [Int]) -> Int? { labs.first { !finishedLabs.contains($0) } }
}
