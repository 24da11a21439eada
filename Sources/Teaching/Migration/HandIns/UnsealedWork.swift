import Cluster
import Drills
import Evidence
import Judging
import Labs
import Phrases
import Session
import Simulation
import Tutor

/// Replays and scores work from releases 1 to 3.
extension Judge {
    /// Calls `judging` with a judge that uses the lab's goals from `release`.
    ///
    /// A teacher may have edited a built-in lab. So if the work fails with those goals, it is also
    /// judged with the current goals, and the better verdict is used.
    func bestVerdict(
        byGoalsOf release: Release, in fresh: LabWorkbench.FreshSession?,
        judging: (Judge, LabWorkbench.FreshSession?) -> Verdict
    ) -> Verdict {
        let earlier: Lab?
        do { earlier = try workbench.library?.labWithOriginalGoals(lab, of: release) } catch {
            return unreadable(error.description)
        }
        guard let earlier else {
            if lab.drill?.isBuilding ?? (workbench.library?.isReleased(lab) == true) {
                return refused(texts.releaseLacked(lab, release.number), line: 1)
            }
            var verdict = judging(self, fresh)
            if verdict.outcome != .passed { verdict.unchecked? += texts.hasNoReceipts }
            return verdict
        }
        var then = judging(Judge(earlier, workbench), earlier.start == lab.start ? fresh : nil)
        then.scale(to: lab.points)
        if then.outcome == .passed { return then }
        let today = judging(self, nil)
        return today.points > then.points ? today : then
    }

    /// Replays `work` by the rules of its `release`, and scores the session that results.
    func verdict(
        ofUnsealed work: RecordedWork, of release: Release, in fresh: LabWorkbench.FreshSession?
    ) -> Verdict {
        if var refusal = refusal(of: work) {
            refusal.recordOrigin(of: work)
            return refusal
        }
        let core: TutorCore
        do { core = try TutorCore(workbench, for: work.recording, fresh: fresh, known: lab) } catch
        {
            return unreadable(error.description)
        }
        core.asksForAnswers = false
        let entries = work.recording.entries
        core.replay(entries) { entry, _ in
            guard case .commandFinished = entry.input else { return }
            let next = entries.first { $0.instant > entry.instant }
            core.settleAfterProxySync(following: entry.instant, before: next?.instant)
        }
        var verdict = scoreReplay(core, at: work.lastLine)
        verdict.note(unchecked: texts.isUnsealed(release))
        verdict.recordOrigin(of: work)
        return verdict
    }
}

extension TutorCore {
    /// The maximum delay between a change to a Service and the update of its packet rules. It
    /// covers two syncs of kube-proxy and the pause between them.
    private static let proxyDelay = Duration.milliseconds(1200)
    /// The time that is reserved for a check of the goals, so that the next input of a replay is not late.
    private static let checkTime = Duration.milliseconds(100)

    /// Waits until kube-proxy has applied the changes of a command that ended at `end`, then checks the goals again.
    ///
    /// Does nothing unless a Service or its endpoints have just changed. The check ends before the `next` input.
    fileprivate func settleAfterProxySync(
        following end: SimulatedInstant, before next: SimulatedInstant?
    ) {
        let simulation = session.simulation
        let recent = simulation.history.entries.reversed().prefix {
            $0.instant.duration(to: end) < Self.proxyDelay
        }
        let kinds = recent.compactMap { $0.write?.subject.kind }
        guard kinds.contains("Service") || kinds.contains("EndpointSlice"),
            !progress.awaitedSteps.isEmpty
        else { return }
        let synced = end.advanced(by: Self.proxyDelay)
        let start = min(synced, next?.advanced(by: .zero - Self.checkTime) ?? synced)
        guard start > simulation.now else { return }
        simulation.advance(to: start)
        _ = progress.settle(texts, in: console)
    }
}

extension Texts {
    func isUnsealed(_ release: Release) -> String {
        madeWith(release: release.number, version: nil)
            + Phrase(
                ", without a seal; it is judged by what was typed, and an edit would not be noticed",
                "，没有凭据；按输入的命令评判，无法发现文件是否被改动")[language]
    }
    fileprivate func releaseLacked(_ lab: Lab, _ release: Int) -> String {
        Phrase(
            "it claims to be of release \(release), which did not have \(lab.name)",
            "它声称由第 \(release) 版生成，但该版本没有 \(lab.name)")[language]
    }
    fileprivate var hasNoReceipts: String {
        Phrase(
            "; it has no receipts, so if you have changed this lab since, grade it with the earlier version",
            "；它没有凭据，如果你此后修改过该实验，请用修改前的版本评分")[language]
    }
}
