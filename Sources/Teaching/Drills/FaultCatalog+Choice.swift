import Encoding
package import Phrases

/// The learner's criteria for the next drill. Kubarium chooses each value that is nil.
package struct DrillCriteria: Sendable {
    /// The topic of a fault, or the exam skill of a building task.
    package var topic: String?
    package var fault: String?
    /// The number of a lab whose content the drill should practise.
    package var lab: Int?
    package var seed: UInt64?
    package var level: Int
    /// Whether the learner wants to build something instead of repairing a fault.
    package var builds: Bool
    /// The name of the building task that the learner wants.
    package var task: String?
    /// Whether the learner gave no criteria, so that both faults and building tasks qualify.
    let isOpen: Bool

    package init(
        topic: String? = nil, fault: String? = nil, lab: Int? = nil, seed: UInt64? = nil,
        level: Int? = nil, builds: Bool = false, task: String? = nil
    ) {
        self.topic = topic
        self.fault = fault
        self.lab = lab
        self.seed = seed
        self.level = level ?? 1
        self.builds = builds || task != nil
        self.task = task
        isOpen = topic ?? fault ?? task == nil && lab ?? level == nil && seed == nil && !builds
    }
}

/// Chooses the faults and tasks that fit a learner's criteria.
extension FaultCatalog {
    /// Chooses a drill that fits `criteria`. If `criteria` has no seed, the learner's earlier
    /// results in `practice` decide the seed and influence the choice.
    ///
    /// - Throws: If no drill fits.
    package func choose(_ criteria: DrillCriteria, after practice: DrillHistory) throws(DrillError)
        -> DrillName
    {
        guard let seed = criteria.seed else { return try suggest(criteria, after: practice).name }
        var dice = Dice(seed: seed, for: "fault")
        let entry = dice.choose(try entries(fitting: criteria))
        return try name(of: entry, seed: seed, level: criteria.level, &dice)
    }

    /// Returns the most urgent drill for this learner among those that fit `criteria`, together
    /// with the reason for the choice.
    ///
    /// - Throws: If no drill fits.
    package func suggest(_ criteria: DrillCriteria, after practice: DrillHistory) throws(DrillError)
        -> (name: DrillName, suggestion: DrillSuggestion)
    {
        let planner = DrillPlanner(practice, in: self)
        var fitting = try entries(fitting: criteria)
        if criteria.isOpen { fitting += tasks.map(\.entry).filter(planner.calls) }
        if criteria.topic == nil, criteria.lab == nil { fitting = planner.prepared(among: fitting) }
        var dice = Dice(seed: practice.nextSeed, for: "fault")
        guard let suggestion = planner.best(of: dice.shuffled(fitting)) else { throw Self.empty }
        return (
            try name(of: suggestion.entry, seed: practice.nextSeed, level: criteria.level, &dice),
            suggestion
        )
    }

    private static let empty = DrillError(Phrase("there are no faults", "没有可用的故障"))

    private func name(of entry: CatalogEntry?, seed: UInt64, level: Int, _ dice: inout Dice)
        throws(DrillError) -> DrillName
    {
        guard let entry, let keys = company(of: entry, at: level, &dice) else { throw Self.empty }
        return DrillName(faults: keys, seed: seed, level: level)
    }

    /// Returns the keys of all faults or tasks in a drill that is based on `entry`.
    ///
    /// At level 3, the drill gets a second fault, and one of the two faults hides the other. The
    /// hiding fault comes first. The result is nil if every suitable second fault is in `used`.
    func company(
        of entry: CatalogEntry, at level: Int, without used: Set<String> = [], _ dice: inout Dice
    ) -> [String]? {
        guard level == 3, let fault = fault(of: entry) else { return [entry.key] }
        return dice.choose(partners(of: fault).filter { !used.contains($0.name) }).map { other in
            fault.hides(other) ? [fault.name, other.name] : [other.name, fault.name]
        }
    }

    /// Returns the faults that can be combined with `fault`, because one of the two stays invisible
    /// until the other is repaired.
    package func partners(of fault: Fault) -> [Fault] {
        faults.filter { $0.hides(fault) || fault.hides($0) }
    }

    func entries(fitting criteria: DrillCriteria) throws(DrillError) -> [CatalogEntry] {
        criteria.builds
            ? try tasks(fitting: criteria).map(\.entry) : try faults(fitting: criteria).map(\.entry)
    }

    private func require(_ topic: String?, among topics: [String]) throws(DrillError) {
        guard let topic, !topics.contains(topic) else { return }
        let all = topics.joined(separator: ", ")
        throw DrillError(
            Phrase("there is no topic \(topic); there are: \(all)", "没有主题 \(topic)；可选：\(all)"))
    }

    private func tasks(fitting criteria: DrillCriteria) throws(DrillError) -> [BuildingTask] {
        guard criteria.level == 1, criteria.fault == nil else {
            throw DrillError(
                Phrase(
                    "a building task has no fault and no level; leave out --fault and --level",
                    "搭建任务没有故障和级别；请去掉 --fault 和 --level"))
        }
        try require(criteria.topic, among: Set(tasks.flatMap(\.competencies)).sorted())
        let fitting = tasks.filter { task in
            criteria.topic.map(task.competencies.contains) ?? true
                && criteria.task ?? task.entry.name == task.entry.name
                && criteria.lab.map(task.entry.labs.contains) ?? true
        }
        guard !fitting.isEmpty else {
            throw DrillError(
                Phrase(
                    "no task fits that; drill --build --list names them all",
                    "没有符合条件的任务；drill --build --list 列出全部任务"))
        }
        return fitting
    }

    private func faults(fitting criteria: DrillCriteria) throws(DrillError) -> [Fault] {
        guard DrillName.levels.contains(criteria.level) else {
            throw DrillError(Phrase("--level is 1, 2 or 3", "--level 只能是 1、2 或 3"))
        }
        try require(criteria.topic, among: topics)
        let fitting = faults.filter { fault in
            criteria.topic ?? fault.topic == fault.topic
                && criteria.fault ?? fault.name == fault.name
                && criteria.lab.map(fault.labs.contains) ?? true
        }
        guard !fitting.isEmpty else {
            throw DrillError(
                Phrase(
                    "no fault fits that; drill --list names them all",
                    "没有符合条件的故障；drill --list 列出全部故障"))
        }
        if criteria.level < 3 { return fitting }
        let paired = fitting.filter { !partners(of: $0).isEmpty }
        guard !paired.isEmpty else {
            throw DrillError(
                Phrase(
                    "such a fault neither hides another nor can be hidden; take --level 2",
                    "这类故障既不会掩盖别的故障，也不会被掩盖；请用 --level 2"))
        }
        return paired
    }

    /// Returns the output of `drill --list` for the faults or tasks that fit `criteria`.
    package func list(_ criteria: DrillCriteria, in language: Language, width: Int)
        throws(DrillError)
        -> String
    {
        let shown = try entries(fitting: criteria)
        let column = (shown.map(\.name.count).max() ?? 0) + 4
        let lines = Set(shown.map(\.topic)).sorted().flatMap { topic in
            [topic]
                + shown.filter { $0.topic == topic }.map { entry in
                    let lab = entry.labs.first.map { Phrase(" (lab \($0))", "（实验 \($0)）") } ?? ""
                    return TextWidth.row(
                        "  \(entry.name)".padding(to: column),
                        (entry.title + lab).text(in: language),
                        width: width)
                }
        }
        return (lines + problems.map { $0.reason.text(in: language) }).map { $0 + "\n" }.joined()
    }
}
