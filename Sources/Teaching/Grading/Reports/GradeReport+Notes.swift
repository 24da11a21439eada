import Encoding
import Evidence
import Judging
package import Labs

/// The sentences of a report, which all formats share.
extension GradeReport.Row {
    /// Tells the learner why points were lost: one sentence for each lost step. Three or more
    /// consecutive steps with the same reason share a sentence.
    func feedback(_ texts: Texts) -> [String] {
        guard points != nil else { return [] }
        // If the whole hand-in was refused, all steps have the same reason, so say it only once.
        if verdict.points == 0, let reason = verdict.reason,
            lostSteps.allSatisfy({ $0.reason == reason })
        {
            return [reason]
        }
        var runs: [[(number: Int, step: StepVerdict)]] = []
        for (number, step) in zip(1..., verdict.steps) where !step.isDone && step.points > 0 {
            if let last = runs.last?.last, last.number == number - 1,
                last.step.reason == step.reason
            {
                runs[runs.count - 1].append((number, step))
            } else {
                runs.append([(number, step)])
            }
        }
        // Cap each deduction, because a drill's steps can add up to more than its total.
        let missing = verdict.mostPoints - verdict.points
        return runs.flatMap { run -> [String] in
            let reason = run[0].step.reason ?? ""
            guard run.count >= 3 else {
                return run.map {
                    texts.lost(
                        texts.stepName($0.number, $0.step.title),
                        points: min($0.step.points, missing), reason)
                }
            }
            let steps = texts.stepRange(run[0].number, run[run.count - 1].number)
            let points = run.reduce(0) { $0 + $1.step.points }
            return [texts.lost(steps, points: min(points, missing), reason)]
        }
    }

    /// Returns why the hand-in could not be judged, and each reason not to trust it. The reasons
    /// are included even if the teacher has accepted the hand-in.
    func objections(_ texts: Texts) -> [String] {
        let isUnjudged = verdict.outcome == .broken || verdict.outcome == .missing
        return (isUnjudged ? [verdict.reason].compactMap(\.self) : [])
            + handIn.doubts.map(texts.doubt)
    }

    /// Returns remarks for the teacher: the doubts that were accepted, suspected copies, and
    /// whatever the judge could not check.
    func notes(_ texts: Texts) -> [String] {
        // Leave out the doubts that `verdict.unchecked` already explains.
        let doubts = handIn.doubts.filter { verdict.unchecked == nil || !$0.comesFromJudge }
        let accepted =
            handIn.isAccepted && points != nil ? doubts.map { texts.accepted(texts.doubt($0)) } : []
        // Remove duplicate notes, because a classmate may have handed in several files.
        var copied: [String] = []
        for other in copies {
            let note = texts.copy(other.learner, other.percent)
            if !copied.contains(note) { copied.append(note) }
        }
        return accepted + copied
            + (isNamedInCopy ? [texts.isNamedInCopy] : []) + handIn.notes
            + (points == nil ? [] : uncheckedNotes(texts))
    }

    /// Returns notes on what the judge could not check, such as steps that no replay has confirmed.
    private func uncheckedNotes(_ texts: Texts) -> [String] {
        if verdict.isOfEarlierRelease { return verdict.noteOnChangedLab(texts) }
        let unconfirmed = verdict.steps.enumerated().filter { !$0.element.isConfirmed }
            .map { texts.stepName($0.offset + 1, $0.element.title) }
        return [verdict.unchecked, unconfirmed.isEmpty ? nil : texts.notConfirmed(unconfirmed)]
            .compactMap(\.self)
    }

    /// Returns the text for this hand-in in the list "Needs your decision", or nil if it is not
    /// listed.
    func decision(_ texts: Texts) -> String? {
        guard needsDecision else { return nil }
        let worth = hasWork ? [texts.wouldEarn(verdict.points, of: verdict.mostPoints)] : []
        let status = canBeAccepted ? worth : [texts.notJudged]
        let other = fallback.map { [texts.ifRefused($0.path, earns: $0.points, of: $0.most)] } ?? []
        return (objections(texts) + status + other).joined(separator: "; ")
    }
}

extension GradeReport {
    /// Returns the list "Needs your decision", which `grade` prints last. It names the files that
    /// have no points yet. Returns an empty string if there are none.
    package func decisionList(_ texts: Texts) -> String {
        var lines: [String] = []
        for row in rows {
            guard let decision = row.decision(texts) else { continue }
            // List a group's file only once, although the file has a row for each member.
            let line = "  \(row.handIn.path): \(decision)".printable
            if !lines.contains(line) { lines.append(line) }
        }
        guard !lines.isEmpty else { return "" }
        let listed = rows.filter(\.needsDecision)
        let acceptable = listed.filter(\.canBeAccepted)
        if !acceptable.isEmpty {
            lines.append(
                texts.howToAccept(namingLearner: acceptable.contains { !$0.handIn.isAssigned }))
        }
        if acceptable.count < listed.count { lines.append(texts.howToRepair) }
        return (["", texts.needsDecision] + lines).map { $0 + "\n" }.joined()
    }
}

extension String {
    /// The text with `?` in place of each control or formatting character, so that it is safe to
    /// print in a terminal.
    var printable: String {
        let unsafe: Set<Unicode.GeneralCategory> = [
            .control, .format, .lineSeparator, .paragraphSeparator,
        ]
        return String(
            map {
                $0.unicodeScalars.contains { unsafe.contains($0.properties.generalCategory) }
                    ? "?" : $0
            })
    }
}
