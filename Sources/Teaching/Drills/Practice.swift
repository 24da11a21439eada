/// What a learner has done so far, as far as the choice of the next drill depends on it.
package struct Practice: Sendable {
    /// How a drill has gone.
    package struct Outcome: Codable, Hashable, Sendable {
        /// A `DrillName`.
        package let name: String
        /// Whether it was repaired without its solution.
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

    /// Those of `faults` that a finished lab has prepared for; all if there are none.
    func learnt(among faults: [Fault]) -> [Fault] {
        let learnt = faults.filter { $0.labs.contains(where: finishedLabs.contains) }
        return learnt.isEmpty ? faults : learnt
    }

    /// How likely each fault is to come next, by its name.
    ///
    /// | the fault's last drill | weight |
    /// | --- | --- |
    /// | was the very last one, or went well | 1 |
    /// | none | 8; 24 if its lab, or the last drill of its topic, went badly |
    /// | went badly | 64 |
    func weights(in catalog: FaultCatalog) -> [String: Int] {
        var (ofFault, ofTopic, latest): ([String: Bool], [String: Bool], [String]) = ([:], [:], [])
        for outcome in outcomes {
            let faults = DrillName(outcome.name).flatMap(catalog.faults(of:)) ?? []
            for fault in faults {
                (ofFault[fault.name], ofTopic[fault.topic]) = (outcome.wentWell, outcome.wentWell)
            }
            latest = faults.map(\.name)
        }
        return Dictionary(
            uniqueKeysWithValues: catalog.faults.map { fault in
                let isWeak =
                    ofTopic[fault.topic] == false || fault.labs.contains(where: weakLabs.contains)
                let wentWell = latest.contains(fault.name) ? true : ofFault[fault.name]
                return (fault.name, wentWell.map { $0 ? 1 : 64 } ?? (isWeak ? 24 : 8))
            })
    }
}
