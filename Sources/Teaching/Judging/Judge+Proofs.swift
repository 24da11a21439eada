import Cluster
package import Evidence
import Labs
import Session
package import Tutor

/// Judges proofs, whether they come from the current release and lab version or from another one.
extension Judge {
    // MARK: - This release and this version of the lab

    func judgeCurrentProof(
        _ work: RecordedWork, in fresh: LabWorkbench.FreshSession?
    ) throws(ClusterError) -> Verdict {
        if let refusal = refusal(of: work) { return refusal }
        let (core, screen) = try replay(work.recording, in: fresh)
        guard let departure = departure(of: work.text, isSealed: work.seal != nil, from: core)
        else {
            // Let the cluster settle if the text has no output digests. Such a text is the saved session of
            // an unfinished attempt, which the learner may have handed in during a rollout.
            if !RecordingText.hasDigests(work.text) { core.settleAwaitedSteps() }
            var verdict = scoreExactReplay(core, at: work.lastLine)
            verdict.screen = screen
            return verdict
        }
        var verdict: Verdict
        if let seal = work.seal {
            // The proof's checksum is correct, so nobody has edited the proof. The replay differs
            // for another reason, so award points for the steps that the replay finishes.
            let reached = try reachedSteps(of: work, seal, in: nil)
            verdict = scoreReceipts(reached, open: steps(besides: reached), at: work.lastLine)
            verdict.note(
                unchecked: texts.madeWith(release: work.release, version: nil)
                    + texts.outputsDiffer(from: departure.line))
        } else {
            verdict = refused(departure.message, line: departure.line)
        }
        verdict.replayDiffers = true
        return verdict
    }

    /// Replays `recording`, and captures the terminal's output if the judge has a `screenReplay`.
    private func replay(_ recording: SessionRecording, in fresh: LabWorkbench.FreshSession?)
        throws(ClusterError) -> (core: TutorCore, screen: ReplayedScreen?)
    {
        do {
            if let shown = try screenReplay?(recording, lab, workbench, fresh) {
                return (shown.core, shown.screen)
            }
        } catch { throw ClusterError("\(error)") }
        let core = try TutorCore(workbench, for: recording, fresh: fresh, known: lab)
        core.replay(recording.entries)
        return (core, nil)
    }

    /// Compares the proof `text` with the proof produced by the replay `core`. Returns the number
    /// of the first differing line and a message, or nil if the proofs are equal.
    private func departure(of text: String, isSealed: Bool, from core: TutorCore)
        -> (line: Int, message: String)?
    {
        func lines(_ text: String) -> [ArraySlice<UInt8>] {
            Array(text.utf8).split(separator: 10, omittingEmptySubsequences: false)
        }
        var proof = core.replayedProof
        // The proof of an unfinished attempt has no digests of its outputs, so leave them out of
        // the replay's proof too.
        if isSealed, !RecordingText.hasDigests(text) { proof.outputs = nil }
        let claimed = lines(text)
        let replayed = lines(proof.rendered)
        if claimed == replayed { return nil }
        let common = zip(claimed, replayed).prefix { $0 == $1 }.count
        let entry = common - proof.head.count
        let command = entry < proof.recording.entries.count ? core.command(atEntry: entry) : nil
        return (common + 1, command.map(texts.departs) ?? texts.headDeparts)
    }

    /// Returns the verdict on a proof that the replay has reproduced exactly.
    ///
    /// The learner may have finished some steps before the lab or Kubarium was updated. Those steps
    /// cannot be replayed, and earn points only if `workbench.trust` accepts the version in which
    /// they were done.
    private func scoreExactReplay(_ core: TutorCore, at line: Int) -> Verdict {
        var carried: Set<String> = []
        var losses: [String: Loss] = [:]
        var note = texts.wasRebuilt
        for receipt in core.progress.receipts(of: lab) where receipt.earned > 0 {
            guard let origin = receipt.carriedFrom else { continue }
            if !origin.isKnown(to: lab) {
                note = texts.hasUnknownVersion(counts: workbench.trust == .all)
            }
            if workbench.trust.accepts(origin, in: lab) {
                carried.insert(receipt.step)
            } else {
                losses[receipt.step] = Loss(reason: texts.onlyByReceipt, line: line)
            }
        }
        var verdict = scoreReplay(core, losses: losses, at: line)
        if !carried.isEmpty || !losses.isEmpty {
            verdict.note(unchecked: note, unconfirmed: carried)
        }
        return verdict
    }

    /// Judges work after its deadline, as in an exam. The learner might not have typed a final
    /// `check`, so this method adds one to the session `core`, which has replayed the work.
    ///
    /// - Returns: The proof that ends with this `check`, and the score of `core`. The proof is not
    ///   replayed, and the verdict lacks what `verdict(of:)` reads from a text, such as the release and copy marks.
    package func checkAndScore(_ core: TutorCore) -> (proof: String, verdict: Verdict) {
        let word = core.isBlind ? ClosingEntry.check.rawValue : PromptWord.check.rawValue
        _ = core.receive(.word(word), at: "")
        let proof = core.proof.rendered
        return (proof, scoreExactReplay(core, at: proof.utf8.count { $0 == 10 }))
    }

    // MARK: - Another release or another version of the lab

    func judgeProofOfOtherVersion(
        _ work: RecordedWork, _ seal: Seal, in fresh: LabWorkbench.FreshSession?
    ) throws(ClusterError) -> Verdict {
        // If the proof has the wrong cluster or seed, refuse it only in two cases: the lab's
        // version is unchanged, or the seed fits neither version. Another version may have had a
        // different cluster or default seed.
        let refusal = refusal(of: work)
        let seeds = lab.hasLearnersSeed ? [lab.seed] : [lab.seed, seal.labSeed]
        if let refusal, seal.version == lab.version || !seeds.contains(work.recording.seed) {
            return refusal
        }
        let reached = try reachedSteps(of: work, seal, in: refusal == nil ? fresh : nil)
        let accepted = seal.accepted(by: workbench.trust, in: lab)
        var verdict = scoreReceipts(reached, open: steps(besides: reached), at: work.lastLine)
        var unconfirmed: Set<String> = []
        if !accepted.receipts.isEmpty, accepted.points(in: lab) >= verdict.points {
            let places = accepted.places(in: lab)
            let open = lab.steps.indices.filter {
                !accepted.openSteps.isEmpty && !places.contains($0)
            }
            verdict = scoreReceipts(accepted.receipts(in: lab), open: open, at: work.lastLine)
            for (receipt, place) in zip(accepted.receipts, places) where receipt.earned > 0 {
                let name =
                    receipt.step == Receipt.part ? receipt.step : place.map { lab.steps[$0].name }
                if !reached.contains(where: { $0.step == name && !$0.isShown }) {
                    unconfirmed.insert(receipt.step)
                }
            }
        }
        verdict.understanding = seal.understanding
        verdict.isOfEarlierRelease =
            seal.release < workbench.release && seal.total(in: lab) == lab.points
            && seal.receipts.allSatisfy { seal.origin(of: $0).isKnown(to: lab) }
        let note = note(on: seal, earning: verdict.points)
        verdict.note(unchecked: note, unconfirmed: unconfirmed)
        return verdict
    }

    /// Returns the note for the teacher about a proof of another release or lab version.
    private func note(on seal: Seal, earning points: Int) -> String {
        let total = seal.total(in: lab)
        let isOfThisRelease = seal.release == workbench.release
        // Version ids from different releases cannot be compared. In that case, assume that the lab
        // was edited only if its total points differ.
        let isOtherLab = isOfThisRelease ? seal.version != lab.version : total != lab.points
        let origin = texts.madeWith(
            release: isOfThisRelease ? nil : seal.release,
            version: isOtherLab ? seal.version.map { ($0, total) } : nil)
        let hasUnknownVersion = seal.receipts.contains {
            !seal.origin(of: $0).isKnown(to: lab)
        }
        guard hasUnknownVersion, workbench.trust == .all || seal.points(in: lab) > points else {
            return origin + texts.outputsNotCompared
        }
        return origin + texts.semicolon + texts.hasUnknownVersion(counts: workbench.trust == .all)
    }

    /// Replays `work` in the current version of the lab, and returns a receipt for each finished
    /// step.
    private func reachedSteps(
        of work: RecordedWork, _ seal: Seal, in fresh: LabWorkbench.FreshSession?
    ) throws(ClusterError) -> [Receipt] {
        let core = try TutorCore(workbench, for: work.recording, fresh: fresh, known: lab)
        let check = ReceiptCheck(seal, of: lab, entries: work.recording.entries, on: core)
        core.replay(work.recording.entries, onEntry: check.take)
        return check.finish()
    }

    /// Returns a refusal if the recording's seed or cluster differs from the lab's, and nil otherwise.
    package func refusal(of work: RecordedWork) -> Verdict? {
        workbench.refusal(of: work.recording, in: lab).map { refused($0.message, line: $0.line) }
    }
}
