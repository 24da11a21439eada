import SavedWork
import Tutor
import ArgumentParser
import Labs

/// `kubarium attempts N`: the saved attempts at a lab.
struct AttemptsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "attempts", abstract: "List your attempts at lab N.",
        discussion: "`kubarium run N --attempt K` goes on with one of them, as a new attempt.")

    @Argument(help: "The lab's number, or a file that `record` wrote.", completion: .labs)
    var lab: String
    @OptionGroup var state: StateOptions
    @OptionGroup var language: LanguageOptions

    func run() throws {
        let found = try language.lab(lab).lab
        let texts = language.texts
        let store = try state.requiredStore()
        let attempts = store.attempts(at: found)
        let proofs = attempts.proofs
        let unfinished = attempts.unfinished
        let numbers = Set(attempts.numbers + proofs.map(\.attempt)).sorted()
        guard !numbers.isEmpty else {
            throw Failure("lab \(lab) has no attempt yet; start with: kubarium run \(lab)", code: 1)
        }
        let rows = numbers.map { number -> [String] in
            let enrolment = attempts.seed(ofAttempt: number).flatMap(store.enrolment(with:))
            let remark = [
                enrolment?.options, number == unfinished ? texts.goesOnWithContinue : nil,
            ]
            .compactMap(\.self).joined(separator: "; ")
            guard let summary = attempts.summary(of: number), summary.isUncounted != true else {
                return [String(number), "-", "-", "-", remark]
            }
            let points = proofs.filter { $0.attempt == number }
                .compactMap { attempts.claimedPoints(of: $0, in: found) }.max()
            // An attempt has no proof if all its finished steps come from an earlier attempt.
            let best = points.map { "\($0)/\(found.points)" }
            return [
                String(number), String(summary.commands), "\(summary.steps)/\(found.steps.count)",
                best ?? (summary.steps > 0 ? "-" : "0/\(found.points)"), remark,
            ]
        }
        print(TextTable.text([texts.attemptsHeading] + rows), terminator: "")
    }
}
