import Drills
package import Evidence
package import Labs
import Session
import Simulation

/// Which steps of which labs a learner has done, and whether the learner needed the solution.
package struct ProgressBook: Sendable, Hashable {
    /// How a step was done.
    package enum Mark: String, Codable, Sendable, Hashable {
        case done
        /// The step was finished after Kubarium had shown or typed the solution, so the step earns
        /// no points.
        case shown
    }

    /// The finished steps, by the lab's name and then by the step's name.
    package var labs: [String: [String: Mark]] = [:]

    /// The questions whose first answer was right, by the lab's name.
    var understood: [String: Set<String>] = [:]

    /// The questions that the learner has answered wrongly, by the lab's name.
    var mistaken: [String: Set<String>] = [:]

    /// The steps whose solution the learner saw before finishing the step, keyed by the lab's name.
    var seen: [String: Set<String>] = [:]

    /// The points that an attempt earned, and the lab's maximum points at that time. If `total` is
    /// nil, the lab's current maximum applies.
    struct Earned: Hashable, Sendable {
        let points: Int
        let total: Int?

        func points(of most: Int) -> Int { Share(points, of: total ?? most).points(of: most) }

        /// Whether this result is at least as good as `other`, by percentage. For example, 5 of 10
        /// is as good as 10 of 20.
        func reaches(_ other: Earned) -> Bool {
            guard let total, let others = other.total else { return points >= other.points }
            return points * others >= other.points * total
        }
    }

    /// The best result of a single attempt, by the lab's name. This result is kept even if the
    /// lab's steps change.
    private(set) var earned: [String: Earned] = [:]

    package init() {}

    package mutating func noteEarned(_ points: Int, of total: Int?, in lab: String) {
        let new = Earned(points: points, total: total)
        if points > 0, earned[lab].map(new.reaches) ?? true { earned[lab] = new }
    }

    package var isEmpty: Bool { self == ProgressBook() }

    package mutating func noteSeen(_ step: String, of lab: String) {
        seen[lab, default: []].insert(step)
    }

    /// Whether the learner saw the solution of `step` before finishing the step. Such a step earns
    /// no points in any attempt.
    package func hasSeenSolution(of step: Lab.Step, in lab: Lab) -> Bool {
        seen[lab.name]?.contains(step.name) == true
    }

    package mutating func note(_ mark: Mark, _ step: String, of lab: String) {
        if labs[lab]?[step] != .done { labs[lab, default: [:]][step] = mark }
    }

    package mutating func noteUnderstood(_ question: String, of lab: String) {
        understood[lab, default: []].insert(question)
    }

    package mutating func noteMistaken(_ question: String, of lab: String) {
        mistaken[lab, default: []].insert(question)
    }

    /// How many of the lab's questions were answered right at the first try.
    package func understood(in lab: Lab) -> Int {
        lab.questions.count { understood[lab.name]?.contains($0.name) == true }
    }

    /// The lab's questions that were answered wrongly. A question is left out if its first answer
    /// was correct in any attempt.
    package func missedQuestions(in lab: Lab) -> [LabQuestion] {
        let names: Set<String> = (mistaken[lab.name] ?? []).subtracting(understood[lab.name] ?? [])
        return lab.questions.filter { names.contains($0.name) }
    }

    /// Adds the progress in `other`. If both books contain a step, `done` wins over `shown`.
    package mutating func merge(_ other: ProgressBook) {
        understood.merge(other.understood) { $0.union($1) }
        mistaken.merge(other.mistaken) { $0.union($1) }
        seen.merge(other.seen) { $0.union($1) }
        earned.merge(other.earned) { $1.reaches($0) ? $1 : $0 }
        for (lab, steps) in other.labs {
            for (step, mark) in steps { note(mark, step, of: lab) }
        }
    }

    /// Returns a copy of this book without the progress in `lab`.
    package func without(_ lab: Lab) -> ProgressBook {
        var book = self
        book.labs[lab.name] = nil
        book.understood[lab.name] = nil
        book.mistaken[lab.name] = nil
        book.seen[lab.name] = nil
        book.earned[lab.name] = nil
        return book
    }

    package func mark(_ step: Lab.Step, of lab: Lab) -> Mark? { labs[lab.name]?[step.name] }

    package func doneSteps(of lab: Lab) -> Int {
        lab.steps.count { mark($0, of: lab) != nil }
    }

    /// Returns the points of the steps that the learner did without seeing the solution. If the
    /// learner earned a higher percentage before the lab was edited, the result is instead that
    /// percentage of the current maximum.
    package func points(of lab: Lab) -> Int {
        let today = zip(lab.steps, lab.pointsOfSteps).reduce(0) { sum, pair in
            mark(pair.0, of: lab) == .done ? sum + pair.1 : sum
        }
        return max(today, earned[lab.name]?.points(of: lab.points) ?? 0)
    }

    /// The points of the drill or exam task called `name`.
    package func points(ofDrill name: String) -> Int {
        let isDone = labs[name]?.contains { $0.key != Receipt.part && $0.value == .done } == true
        return isDone ? Drill.points : earned[name]?.points(of: Drill.points) ?? 0
    }

    /// Reconstructs the per-step results of an attempt for which only two totals are stored: the
    /// number of finished `steps` and the earned `points`.
    ///
    /// If the finished steps are now worth less than `points`, the difference is added to the last
    /// step that was done without its solution.
    package func receipts(of lab: Lab, steps: Int, points: Int) -> [Receipt] {
        let marks = labs[lab.name] ?? [:]
        let worth = zip(lab.steps.map(\.name), lab.pointsOfSteps).filter { marks[$0.0] != nil }
        let gone = marks.keys.sorted().filter { name in !worth.contains { $0.0 == name } }
        var receipts = (worth + gone.map { ($0, 0) }).prefix(steps).map {
            Receipt(
                step: $0, points: $1, isShown: marks[$0] == .shown,
                instant: SimulatedInstant(secondsSinceEpoch: 0))
        }
        if let last = receipts.lastIndex(where: { !$0.isShown }) {
            receipts[last].points += max(
                0, min(points, lab.points) - receipts.earned)
        }
        return receipts
    }

    package func isDone(_ lab: Lab) -> Bool { doneSteps(of: lab) == lab.steps.count }
}
