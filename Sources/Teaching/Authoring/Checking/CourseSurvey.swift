import Forking
package import Labs
import Cluster
import Foundation
import Phrases
import Session
import Transcript
import Tutor

/// Plays each lab of a course once, within a time limit, to tell a teacher which labs work.
package struct CourseSurvey {
    /// The result of playing one lab's solution.
    package struct Result: Codable, Sendable {
        package enum Rating: String, Codable, Sendable {
            case works, needsPerson, cannotWork, untried, withheld
        }

        package let rating: Rating
        package var reason = ""
    }

    private let texts: Texts

    /// How long the survey may keep starting labs, in wall-clock time.
    private static let limit = Duration.seconds(30)
    /// The processor time allowed for one lab, in seconds.
    private static let limitPerLab = 15

    package init(_ texts: Texts) { self.texts = texts }

    /// Returns one result for each of `labs`, and calls `onProgress` with the number of finished
    /// labs.
    package func results(of labs: [Lab], onProgress: (_ done: Int, _ total: Int) -> Void)
        -> [Result]
    {
        var results = labs.map { _ in Result(rating: .untried) }
        let end = ContinuousClock.now + Self.limit
        guard ForkPool.canFork else {
            for index in labs.indices where ContinuousClock.now < end {
                onProgress(index, labs.count)
                results[index] = result(of: labs[index])
            }
            return results
        }
        var done = 0
        let pool = ForkPool(
            limits: ForkPool.Limits(seconds: Self.limitPerLab),
            width: ProcessInfo.processInfo.activeProcessorCount)
        pool.run(labs.count) { job in
            guard ContinuousClock.now < end else { return [] }
            return (try? Array(JSONEncoder().encode(result(of: labs[job])))) ?? []
        } finished: { job, answer in
            done += 1
            onProgress(done, labs.count)
            guard case .bytes(let bytes) = answer,
                let result = try? JSONDecoder().decode(Result.self, from: Data(bytes))
            else { return }
            results[job] = result
        }
        return results
    }

    private func result(of lab: Lab) -> Result {
        do {
            return lab.course?.kind == .scenario
                ? try result(ofScenario: lab) : try result(ofLab: lab)
        } catch { return Result(rating: .cannotWork, reason: error.description) }
    }

    private func result(ofScenario lab: Lab) throws(ClusterError) -> Result {
        let findings = try ScenarioLint(lab, texts).findings()
        func first(_ rules: [LintFinding.Rule]) -> LintFinding? {
            rules.lazy.compactMap { rule in findings.first { $0.rule == rule } }.first
        }
        // If the set-up or the solution failed, prefer to report an unsimulated feature as the
        // cause. If nothing failed, a missing feature may be harmless.
        if first([.setUp, .solution]) != nil, let cause = first([.gap, .setUp, .solution]) {
            return Result(rating: .cannotWork, reason: cause.message)
        }
        return first([.gap, .start, .untested]).map {
            Result(rating: .needsPerson, reason: $0.message)
        }
            ?? Result(rating: .works)
    }

    private func result(ofLab lab: Lab) throws(ClusterError) -> Result {
        guard lab.prelude == nil else { return Result(rating: .needsPerson) }
        if lab.withholdsSolutions { return Result(rating: .withheld) }
        if let step = lab.steps.first(where: { Solution(lab).commands(of: $0).isEmpty }) {
            return Result(rating: .needsPerson, reason: texts.noSolution(step.name))
        }
        let console = try LabWorkbench(library: nil, texts: texts).console(for: lab)
        defer { console.session.shutDown() }
        guard let finding = LabRunner(lab, on: console, texts: texts).run() else {
            return Result(rating: .works)
        }
        // Rate outdated output as `needsPerson`, and any other finding as `cannotWork`. A learner
        // can still finish a lab whose transcript shows outdated output, unless the lab's goals are
        // derived from that transcript.
        let isStale = finding.difference != nil && !lab.hasDerivedGoals
        return Result(rating: isStale ? .needsPerson : .cannotWork, reason: finding.message)
    }
}

extension Texts {
    /// The maximum number of characters that a table shows when it explains why a lab does not work.
    private static let longestReason = 100

    /// Returns the text that a course's table shows for `result`, such as "works" or "needs a
    /// person: ...". `label` is the lab's number or name on the command line.
    package func cell(_ result: CourseSurvey.Result, of label: String) -> String {
        let word =
            switch result.rating {
            case .works: Phrase("works", "可用")[language]
            case .needsPerson: Phrase("needs a person", "需要人工试做")[language]
            case .cannotWork: Phrase("cannot work here", "在这里无法完成")[language]
            case .withheld: Phrase("ready", "就绪")[language]
            case .untried:
                Phrase(
                    "not tried; run: kubarium lint \(label)", "未试做；请运行：kubarium lint \(label)"
                )[language]
            }
        let colon = Phrase(": ", "：")[language]
        let reason = result.reason.replacing(word + colon, with: "")
        let rest = reason.count > Self.longestReason ? "…" : ""
        return reason.isEmpty
            ? word : word + colon + String(reason.prefix(Self.longestReason)) + rest
    }
}
