import Digests
import Encoding
import Phrases

/// The definition of an exam.
///
/// All learners get the same faults and tasks, but the object names differ with each learner's
/// seed.
package struct ExamPaper: Codable, Hashable, Sendable {
    /// One task of a learner's exam.
    package struct Item: Sendable {
        package let name: DrillName
        /// The name of the exam's subject area to which this task belongs.
        package let domain: String?
    }

    /// A drill chosen for the exam: the keys of its faults or task, its level, and its subject
    /// area.
    private typealias Choice = (keys: [String], level: Int, domain: String?)

    /// The text that seeds the choice of tasks, such as a class word or a number. Papers with the
    /// same text have the same tasks.
    package let word: String
    package let tasks: Int
    package let minutes: Int
    package let level: Int
    /// The name of the certification whose subject areas the exam follows, such as `cka`; nil for
    /// an exam that has only repair drills.
    package let curriculum: String?
    /// The stored form of `isMock`. A JSON record may omit this member, which means false.
    private let mock: Bool?

    /// Whether the exam shows no result before its end.
    package var isMock: Bool { mock == true }

    private static let mostTasks = 30
    private static let mostMinutes = 1440

    /// Creates an exam, with the default value for each argument that is nil.
    ///
    /// - Throws: If a number is out of range.
    package init(
        word: String, tasks: Int?, minutes: Int?, level: Int?, curriculum: String? = nil,
        isMock: Bool = false
    )
        throws(DrillError)
    {
        // The defaults for tasks, minutes and level. A certification exam has twenty tasks of five
        // percent each, so that the percentages of its subject areas divide evenly.
        let usual = curriculum == nil ? (8, 60, 2) : (20, 120, 1)
        self.tasks = tasks ?? usual.0
        self.minutes = minutes ?? usual.1
        self.level = level ?? usual.2
        self.word = word
        self.curriculum = curriculum?.lowercased()
        mock = isMock ? true : nil
        let limits = [
            ("tasks", self.tasks, Self.mostTasks), ("minutes", self.minutes, Self.mostMinutes),
            ("level", self.level, DrillName.levels.upperBound),
        ]
        for (name, number, most) in limits where !(1...most).contains(number) {
            throw DrillError(
                Phrase("--\(name) is a number from 1 to \(most)", "--\(name) 应为 1 到 \(most) 之间的数"))
        }
    }

    private var digest: String {
        let text =
            "\(word) \(tasks) \(minutes) \(level)" + (curriculum.map { " " + $0 } ?? "")
            + (isMock ? " mock" : "")
        return Digest.sha256.hex(Array(text.utf8))
    }

    /// Returns the tasks of the learner with this `seed`. No fault or building task appears twice.
    ///
    /// - Parameter practice: If given, the selection prefers drills that this learner has not tried
    ///   or has not solved.
    /// - Throws: If the catalog has too few drills, or a drill's file has a mistake.
    package func items(in catalog: FaultCatalog, seed: UInt64, after practice: DrillHistory? = nil)
        throws(DrillError) -> [Item]
    {
        let planner = DrillPlanner(practice ?? DrillHistory(), in: catalog)
        var dice = Dice(seed: 0, for: digest)
        let repairs = try catalog.entries(fitting: DrillCriteria(level: level))
        var chosen: [Choice] = []
        func draw(_ count: Int, from piles: [[CatalogEntry]], for domain: String?) {
            var queue = planner.queue(of: piles)[...]
            let total = chosen.count + count
            while chosen.count < total, var entry = queue.popFirst() {
                let used = Set(chosen.flatMap(\.keys))
                if used.contains(entry.key) { continue }
                // If the exam already has this symptom, choose a different fault from the same subject.
                let symptoms = catalog.faults.filter { used.contains($0.name) }.map(\.symptomName)
                func isRepeated(_ entry: CatalogEntry) -> Bool {
                    catalog.fault(of: entry).map { symptoms.contains($0.symptomName) } ?? false
                }
                if isRepeated(entry) {
                    let pile = piles.first { $0.contains(entry) } ?? []
                    entry =
                        pile.first { other in
                            other.kind != .task && !isRepeated(other)
                                && !planner.tries.contains { $0.entry == other }
                        } ?? entry
                }
                guard let keys = catalog.company(of: entry, at: level, without: used, &dice)
                else { continue }
                chosen.append((keys, entry.kind == .task ? 1 : level, domain))
            }
        }
        if let name = curriculum {
            let curriculum = try catalog.curriculum(name)
            for (domain, count) in zip(curriculum.domains, curriculum.shares(of: tasks)) {
                let practised = domain.competencies.filter { !catalog.entries(for: $0).isEmpty }
                let piles = dice.shuffled(practised).map { competency in
                    dice.shuffled(catalog.entries(for: competency))
                        .filter { $0.kind == .task || repairs.contains($0) }
                }
                draw(count, from: piles, for: domain.name)
            }
            chosen = dice.shuffled(chosen)
        } else {
            let piles = dice.shuffled(catalog.topics).map { topic in
                dice.shuffled(repairs.filter { $0.topic == topic })
            }
            draw(tasks, from: piles, for: nil)
        }
        guard chosen.count == tasks else {
            throw DrillError(
                Phrase(
                    "the faults are enough for \(chosen.count) tasks", "现有故障只够出 \(chosen.count) 道题")
            )
        }
        // Include the selected faults in the hash that becomes the exam's code, so that learners
        // with different fault files get different exam codes.
        let all = chosen.flatMap(\.keys).joined(separator: " ")
        let code = String(Digest.sha256.hex(Array((digest + all).utf8)).prefix(4))
        let items = zip(1..., chosen).map { number, choice in
            let task = DrillName.Task(paper: code, number: number, count: tasks, isMock: isMock)
            return Item(
                name: DrillName(faults: choice.keys, seed: seed, level: choice.level, task: task),
                domain: choice.domain)
        }
        // Report a mistake in a file before the exam's time starts.
        for item in items { _ = try Drill(item.name, in: catalog) }
        return items
    }
}
