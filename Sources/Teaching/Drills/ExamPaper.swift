import Digests
import Encoding
import Phrases

/// An exam as it is set. All who sit it get the same faults, each learner in instances of their own.
package struct ExamPaper: Codable, Hashable, Sendable {
    /// Decides the faults: a class's word, or a number.
    package let word: String
    package let tasks: Int
    package let minutes: Int
    package let level: Int

    private static let (mostTasks, mostMinutes) = (30, 1440)

    /// What is nil gets the usual value. **Throws** a sentence for a number that is out of range.
    package init(word: String, tasks: Int?, minutes: Int?, level: Int?) throws(DrillError) {
        (self.word, self.tasks, self.minutes, self.level) = (
            word, tasks ?? 8, minutes ?? 60, level ?? 2
        )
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
        Digest.sha256.hex(Array("\(word) \(tasks) \(minutes) \(level)".utf8))
    }

    /// The tasks of the learner with this `seed`. The topics take turns, and no fault comes twice.
    ///
    /// **Throws** a sentence if there are too few faults, or one has a mistake.
    package func names(in catalog: FaultCatalog, seed: UInt64) throws(DrillError) -> [DrillName] {
        var dice = Dice(seed: 0, for: digest)
        let fitting = try catalog.faults(fitting: DrillWish(level: level))
        let piles = dice.shuffled(catalog.topics).map { topic in
            dice.shuffled(fitting.filter { $0.topic == topic })
        }
        var queue = (0..<(piles.map(\.count).max() ?? 0)).flatMap { round in
            piles.compactMap { $0.dropFirst(round).first }
        }[...]
        var chosen: [[String]] = []
        while chosen.count < tasks, let fault = queue.popFirst() {
            let used = Set(chosen.joined())
            guard !used.contains(fault.name),
                let company = catalog.company(of: fault, at: level, without: used, &dice)
            else { continue }
            chosen.append(company)
        }
        guard chosen.count == tasks else {
            throw DrillError(
                Phrase(
                    "the faults are enough for \(chosen.count) tasks", "现有故障只够出 \(chosen.count) 道题")
            )
        }
        // Learners who have other faults on disk sit another paper.
        let code = Digest.sha256.hex(Array((digest + chosen.joined().joined(separator: " ")).utf8))
            .prefix(4)
        let names = zip(1..., chosen).map { number, faults in
            DrillName(
                faults: faults, seed: seed, level: level,
                task: DrillName.Task(paper: String(code), number: number, count: tasks))
        }
        // A mistake in a fault's file must show before the time runs.
        for name in names { _ = try Drill(name, in: catalog) }
        return names
    }
}
