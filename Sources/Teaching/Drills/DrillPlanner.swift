/// A fault or a task that is worth practising now, and why.
package struct DrillSuggestion: Sendable {
    /// Why a drill is suggested. The cases are ordered from the most to the least urgent.
    package enum Reason: Comparable, Sendable {
        /// The learner did not solve this drill last time, or needed hints.
        case missed
        /// The learner has never tried this drill, and failed or needed hints in the last drill of
        /// the same topic.
        case weakTopic
        /// The learner has never tried this drill, and had trouble with a lab that teaches its
        /// subject.
        case weakLab
        /// The drill covers a skill that the learner's exam requires and that the learner has never practised.
        case newCompetency
        case new
        case solved
    }

    package let entry: CatalogEntry
    package let reason: Reason
    /// The number of a lab to do first. Set only if the learner has failed the last two drills of
    /// this topic, and has not finished the lab that teaches the topic.
    package let lab: Int?
}

/// Decides what a learner should practise next, based on the learner's earlier results.
///
/// The commands `drill`, `progress` and `exam` all use these rules.
struct DrillPlanner {
    typealias Try = (entry: CatalogEntry, outcome: DrillHistory.Outcome)

    /// Each fault or task that the learner has tried, with its result, oldest first.
    let tries: [Try]
    private let practice: DrillHistory
    private let catalog: FaultCatalog
    /// One element for each skill that the learner's exam requires. `entries` are the faults and tasks that
    /// practise the skill, and `percent` is the weight of the skill's subject area in the exam.
    private let competencies: [(entries: [CatalogEntry], percent: Int)]

    /// The number of other drills that must come before a fault or task is repeated.
    private static let repeatDistance = 6
    /// A new exam tries to avoid a fault or task that the learner has failed recently, that is,
    /// within this many drills. The number equals the default length of an exam such as the CKA.
    private static let repeatDistanceInExams = 20

    init(_ practice: DrillHistory, in catalog: FaultCatalog) {
        self.practice = practice
        self.catalog = catalog
        tries = practice.outcomes.flatMap { outcome in
            (DrillName(outcome.name).map(catalog.entries(of:)) ?? []).map { ($0, outcome) }
        }
        let domains = catalog.curricula.first { $0.name == practice.curriculum }?.domains ?? []
        competencies = domains.flatMap { domain in
            domain.competencies.map { (catalog.entries(for: $0), domain.percent) }
        }
    }

    // MARK: - The next drill

    /// Whether there is a reason to practise `entry`. Either the learner's last try at `entry` or
    /// at its topic went badly, or the learner's exam covers `entry`.
    func calls(for entry: CatalogEntry) -> Bool {
        reason(for: entry) <= .weakTopic || percent(of: entry) > 0
    }

    /// Returns the `entries` that suit the learner: those that the learner's exam covers or, if
    /// there is no exam, those that belong to finished labs. Entries with which the learner had
    /// trouble are also kept, unless `keepsToCurriculum` is true.
    ///
    /// If no entry belongs to the exam or to those labs, all entries are returned.
    func prepared(among entries: [CatalogEntry]) -> [CatalogEntry] {
        func isPrepared(_ entry: CatalogEntry) -> Bool {
            competencies.isEmpty
                ? entry.labs.contains(where: practice.finishedLabs.contains)
                : percent(of: entry) > 0
        }
        guard entries.contains(where: isPrepared) else { return entries }
        return entries.filter { isPrepared($0) || !practice.keepsToCurriculum && calls(for: $0) }
    }

    /// Returns the most urgent of `entries` that the learner has not done recently.
    ///
    /// Among equally urgent entries, the entry that was tried longest ago wins. After that, the
    /// entry whose subject area has the largest share of the exam wins, and then the first in
    /// `entries`.
    func best(of entries: [CatalogEntry]) -> DrillSuggestion? {
        let ranked = withoutRecent(among: entries).map { entry in
            (
                entry: entry,
                rank: (reason(for: entry), lastTryIndex(of: entry) ?? 0, -percent(of: entry))
            )
        }
        guard let (entry, rank) = ranked.min(by: { $0.rank < $1.rank }) else { return nil }
        let misses = tries.filter { $0.entry.topic == entry.topic }.suffix(2)
            .count { !$0.outcome.isSolved }
        let lab = entry.labs.first.flatMap { practice.finishedLabs.contains($0) ? nil : $0 }
        return DrillSuggestion(entry: entry, reason: rank.0, lab: misses == 2 ? lab : nil)
    }

    private func reason(for entry: CatalogEntry) -> DrillSuggestion.Reason {
        if let place = lastTryIndex(of: entry) {
            return tries[place].outcome.wentWell ? .solved : .missed
        }
        if tries.last(where: { $0.entry.topic == entry.topic })?.outcome.wentWell == false {
            return .weakTopic
        }
        if entry.labs.contains(where: practice.weakLabs.contains) { return .weakLab }
        let isUntried = competencies.contains {
            $0.entries.contains(entry) && lastTry(among: $0.entries) == nil
        }
        return isUntried ? .newCompetency : .new
    }

    /// Removes the entries that resemble the learner's most recent drills, for example by having
    /// the same topic or symptom. A filter that would remove all entries is skipped.
    private func withoutRecent(among entries: [CatalogEntry]) -> [CatalogEntry] {
        let recent = tries.suffix(Self.repeatDistance).map(\.entry)
        let faults = recent.compactMap(catalog.fault)
        let rules: [(CatalogEntry) -> Bool] =
            recent.reversed().map { had in { $0 != had } } + [
                { $0.kind == .task || $0.topic != recent.last?.topic },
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

    // MARK: - The next exam

    /// Orders the faults and tasks of one subject area for an exam. Each list in `piles` has the
    /// entries for one skill.
    ///
    /// Entries that are new or were failed long ago come first, then recently failed entries, and
    /// then solved entries. Within each of these groups, the skills take turns: first the untried
    /// skills, then the failed skills, and then the rest.
    func queue(of piles: [[CatalogEntry]]) -> [CatalogEntry] {
        func staleness(_ entry: CatalogEntry) -> Int {
            guard let place = lastTryIndex(of: entry) else { return 0 }
            if tries[place].outcome.isSolved { return 2 }
            return tries.count - place <= Self.repeatDistanceInExams ? 1 : 0
        }
        let ranked = piles.flatMap { pile in
            let mastery = lastTry(among: pile).map { $0.outcome.isSolved ? 2 : 1 } ?? 0
            let sorted = pile.map { (entry: $0, rank: (staleness($0), lastTryIndex(of: $0) ?? -1)) }
                .sorted { $0.rank < $1.rank }
            return sorted.enumerated().map { (entry: $1.entry, rank: ($1.rank.0, $0, mastery)) }
        }
        return ranked.sorted { $0.rank < $1.rank }.map(\.entry)
    }

    // MARK: - Lookups

    private func lastTryIndex(of entry: CatalogEntry) -> Int? {
        tries.lastIndex { $0.entry == entry }
    }

    private func lastTry(among entries: [CatalogEntry]) -> Try? {
        tries.last { entries.contains($0.entry) }
    }

    /// Returns the largest percentage among the exam's subject areas that `entry` practises; 0 if
    /// the learner's exam does not cover `entry`.
    private func percent(of entry: CatalogEntry) -> Int {
        competencies.filter { $0.entries.contains(entry) }.map(\.percent).max() ?? 0
    }
}
