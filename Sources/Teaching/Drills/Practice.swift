/// What a learner has done so far, as far as the choice of the next drill depends on it.
package struct Practice: Sendable {
    /// How a drill has gone.
    package struct Outcome: Codable, Hashable, Sendable {
        /// A `DrillName`.
        package let name: String
        /// Whether it got all its points without its solution.
        package let isSolved: Bool
        package let hints: Int

        package init(name: String, isSolved: Bool = false, hints: Int = 0) {
            (self.name, self.isSolved, self.hints) = (name, isSolved, hints)
        }

        var wentWell: Bool { isSolved && hints == 0 }
    }

    /// **Order**: oldest first.
    private let outcomes: [Outcome]
    private let finishedLabs: Set<Int>
    /// The finished labs in which a solution was shown, or a question missed.
    private let weakLabs: Set<Int>

    package init(outcomes: [Outcome] = [], finishedLabs: Set<Int> = [], weakLabs: Set<Int> = []) {
        (self.outcomes, self.finishedLabs, self.weakLabs) = (outcomes, finishedLabs, weakLabs)
    }

    /// The least seed that no drill has had.
    var nextSeed: UInt64 {
        let used = Set(outcomes.compactMap { DrillName($0.name)?.seed })
        return (1...).first { !used.contains($0) } ?? 1
    }

    /// Those of `entries` that a finished lab has prepared for; all if there are none.
    func learnt(among entries: [CatalogEntry]) -> [CatalogEntry] {
        let learnt = entries.filter { $0.labs.contains(where: finishedLabs.contains) }
        return learnt.isEmpty ? entries : learnt
    }

    /// How many drills must lie between two with the same fault or task.
    private static let rest = 6

    /// Those of `entries` that the learner has not just had. Each rule applies only if it leaves something.
    func fresh(among entries: [CatalogEntry], in catalog: FaultCatalog) -> [CatalogEntry] {
        let recent = outcomes.suffix(Self.rest).compactMap { DrillName($0.name) }
            .compactMap { catalog.entries(of: $0).first }
        let faults = recent.compactMap(catalog.fault)
        let rules: [(CatalogEntry) -> Bool] =
            recent.reversed().map { had in { $0 != had } } + [
                { $0.topic != recent.last?.topic },
                { entry in
                    let next = catalog.fault(of: entry)?.application
                    return faults.suffix(2).count { $0.application == next } < 2
                },
                { entry in
                    catalog.fault(of: entry).map { $0.symptomName != faults.last?.symptomName }
                        ?? true
                },
            ]
        return rules.reduce(entries) { left, rule in
            left.contains(where: rule) ? left.filter(rule) : left
        }
    }

    /// How likely each fault and task is to come next, by its key.
    ///
    /// | its last drill | weight |
    /// | --- | --- |
    /// | went well | 1 |
    /// | none | 8; 24 if its lab, or the last drill of its topic, went badly |
    /// | went badly | 64 |
    func weights(in catalog: FaultCatalog) -> [String: Int] {
        var (ofEntry, ofTopic): ([String: Bool], [String: Bool]) = ([:], [:])
        for (entry, outcome) in history(in: catalog) {
            (ofEntry[entry.key], ofTopic[entry.topic]) = (outcome.wentWell, outcome.wentWell)
        }
        return Dictionary(
            uniqueKeysWithValues: (catalog.faults.map(\.entry) + catalog.tasks.map(\.entry)).map {
                let isWeak =
                    ofTopic[$0.topic] == false || $0.labs.contains(where: weakLabs.contains)
                return ($0.key, ofEntry[$0.key].map { $0 ? 1 : 64 } ?? (isWeak ? 24 : 8))
            })
    }

    /// The faults and tasks that the learner has solved at least once.
    package func solved(in catalog: FaultCatalog) -> Set<CatalogEntry> {
        Set(history(in: catalog).filter(\.outcome.isSolved).map(\.entry))
    }

    /// The first of `labs` that the learner has not finished.
    package func firstOpen(of labs: [Int]) -> Int? { labs.first { !finishedLabs.contains($0) } }

    private func history(in catalog: FaultCatalog) -> [(entry: CatalogEntry, outcome: Outcome)] {
        outcomes.flatMap { outcome in
            (DrillName(outcome.name).map(catalog.entries(of:)) ?? []).map { ($0, outcome) }
        }
    }
}
