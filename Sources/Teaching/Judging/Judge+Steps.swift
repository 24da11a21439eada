package import Evidence
package import Labs
import Session
package import Tutor

/// Builds verdicts. A verdict lists each step's points, and the reason if a step earns none.
extension Judge {
    /// Why a step earns no points, and the line of the hand-in to which the reason refers.
    package struct Loss {
        let reason: String
        let line: Int
    }

    /// Returns a verdict with the outcome `broken`, for a file that cannot be judged. A gradebook
    /// shows no points for the file, rather than 0.
    package func unreadable(_ reason: String, line: Int? = nil) -> Verdict {
        var verdict = refused(reason, line: line)
        verdict.outcome = .broken
        return verdict
    }

    /// Returns a verdict with the outcome `failed` that gives 0 points for every step, all for the
    /// same `reason`.
    package func refused(_ reason: String, line: Int? = nil) -> Verdict {
        let steps = zip(lab.steps, lab.pointsOfSteps).map { step, points in
            StepVerdict(
                name: step.name, title: step.title, points: points, reason: reason, line: line)
        }
        return Verdict(.failed, steps: steps, reason: reason, line: line)
    }

    /// Returns the verdict on the steps that were finished in the replay `core`.
    ///
    /// - Parameters:
    ///   - losses: The steps that earn nothing even if they were done, by name.
    ///   - line: The last line of the hand-in.
    package func scoreReplay(_ core: TutorCore, losses: [String: Loss] = [:], at line: Int)
        -> Verdict
    {
        let progress = core.progress
        let receipts = progress.receipts(of: lab)
        let open = steps(besides: receipts)
        let isLabOpen = progress.lab?.name == lab.name
        var losses = losses
        let console = SessionConsole(core.session)
        for (index, step) in lab.steps.enumerated()
        where isLabOpen && open.contains(index) && losses[step.name] == nil {
            if progress.knowsSolution(of: step, in: lab) {
                losses[step.name] = Loss(reason: texts.usedSolution, line: line)
            } else if let gap = progress.feedback(onStepAt: index, texts, in: console) {
                losses[step.name] = Loss(reason: gap, line: line)
            } else if index > progress.stepIndex {
                let reason = texts.wasNotOpened(before: progress.stepIndex + 1)
                losses[step.name] = Loss(reason: reason, line: line)
            }
        }
        var verdict = scoreReceipts(
            receipts.earning(receipts.earned(in: lab)), open: open, losses: losses, at: line)
        if isLabOpen { verdict.understanding = progress.understanding }
        return verdict
    }

    /// Returns a verdict that gives points for the finished steps in `receipts`. The receipts may
    /// name steps of another version of the lab.
    ///
    /// - Parameter open: The indices of the unfinished steps in the current version of the lab.
    func scoreReceipts(
        _ receipts: [Receipt], open: [Int], losses: [String: Loss] = [:], at line: Int
    )
        -> Verdict
    {
        let finished = receipts.map { receipt in
            let loss = losses[receipt.step]
            return StepVerdict(
                name: receipt.step, title: lab.steps.first { $0.name == receipt.step }?.title ?? "",
                points: receipt.points,
                reason: loss?.reason ?? (receipt.isShown ? texts.usedSolution : nil),
                line: loss?.line)
        }
        let points = lab.pointsOfSteps
        let unfinished = open.map { place in
            let step = lab.steps[place]
            let loss = losses[step.name]
            return StepVerdict(
                name: step.name, title: step.title, points: points[place],
                reason: loss?.reason ?? texts.notDone, line: loss?.line ?? line)
        }
        var verdict = Verdict(.passed, steps: finished + unfinished)
        if let first = finished.first(where: { losses[$0.name] != nil }) ?? unfinished.first {
            verdict.outcome = .failed
            verdict.reason =
                texts.missing(first.name) + (losses[first.name].map { ": " + $0.reason } ?? "")
            verdict.line = first.line
        }
        verdict.limit = lab.points
        // Set `isShown` for each step that has lost its points, so that its receipt earns nothing.
        verdict.receipts = receipts.map { receipt in
            var receipt = receipt
            receipt.isShown = receipt.isShown || losses[receipt.step] != nil
            return receipt
        }
        return verdict
    }

    /// Returns the indices of the lab's steps that have no receipt in `receipts`.
    func steps(besides receipts: [Receipt]) -> [Int] {
        let done = Set(receipts.map(\.step))
        return lab.steps.enumerated().filter { !done.contains($0.element.name) }.map(\.offset)
    }
}

extension Verdict {
    /// Returns a sentence that says how many steps earn points even though a replay in the current
    /// lab does not finish them. Returns an empty list if there are no such steps.
    package func noteOnChangedLab(_ texts: Texts) -> [String] {
        guard let release, !unconfirmed.isEmpty else { return [] }
        return [texts.labHasChanged(since: release, steps: unconfirmed.count)]
    }

    /// Stores `differences`, and marks the verdict as failed because of the first difference. Does
    /// nothing if `differences` is empty.
    package mutating func report(_ differences: [OutputDifference], _ texts: Texts) {
        guard let first = differences.first else { return }
        self.differences = differences
        outcome = .failed
        reason = first.summary(texts)
        line = first.line
    }

    /// Records `note`, which says what the judge could not check. `names` are the steps that earn
    /// points because the proof lists them as done, although no replay has confirmed that.
    package mutating func note(unchecked note: String, unconfirmed names: Set<String> = []) {
        for index in steps.indices where names.contains(steps[index].name) {
            steps[index].isConfirmed = false
        }
        unchecked = note
        reason = reason ?? note
    }
}
