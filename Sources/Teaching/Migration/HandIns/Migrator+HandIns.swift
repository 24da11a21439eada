import Cluster
package import Evidence
package import Judging
package import Labs
import Session
package import Tutor

extension Migrator {
    /// Reads the label of a handed-in `text` from any release. `known` lists the labs to which the text may belong.
    package static func label(of text: String, among known: [Lab]) -> HandInLabel {
        guard RecordingText.isRecording(text) else {
            return StampedScreen(text.withPlainSpaces)?.label(among: known.map(\.name))
                ?? HandInLabel()
        }
        var label = HandInLabel(text)
        guard let words = try? EarlierSession(text)?.migrated().labs else { return label }
        // In release 1, the learner could open a lab by its number.
        let opened = words.compactMap { word in
            guard let number = Int(word) else { return word }
            return known.first { $0.course == nil && $0.number == number }?.name
        }
        label.labs = opened.suffix(1)
        label.openedLabs = Set(opened)
        return label
    }

    /// The `Judge.Conversion` for hand-ins of any release. It converts `text`, and gives `judge` the matching lab.
    package static func verdict(
        of text: String, by judge: Judge, in fresh: LabWorkbench.FreshSession? = nil
    ) -> Verdict {
        let proof =
            RecordingText.isRecording(text)
            ? text : StampedScreen(text)?.proof(of: judge.lab, in: judge.workbench.library)
        guard let proof else { return verdict(ofScreen: text, by: judge, in: fresh) }
        guard let earlier = EarlierSession(proof),
            !earlier.release.hasSeals || !earlier.firstRelease.requiresCurrentProfile,
            let work = try? RecordedWork(proof: proof, of: judge.lab, judge.workbench),
            work.otherLab == nil
        else { return judge.verdict(of: proof, in: fresh) }
        // A session that began before release 4 ran on a profile that has changed since. Accept
        // that profile if it has as many nodes as the lab's current profile.
        func acceptingRecordedProfile(_ judge: Judge) -> Judge {
            var judge = judge
            if !earlier.firstRelease.requiresCurrentProfile, judge.lab.profile != nil,
                work.recording.profile != nil, work.recording.nodeCount == judge.lab.start.nodeCount
            {
                judge.lab.profile = work.recording.profile
            }
            return judge
        }
        if earlier.release.hasSeals {
            return acceptingRecordedProfile(judge).verdict(of: proof, in: fresh)
        }
        var verdict = judge.bestVerdict(byGoalsOf: earlier.release, in: fresh) {
            acceptingRecordedProfile($0).verdict(ofUnsealed: work, of: earlier.release, in: $1)
        }
        verdict.kind = .proof
        return verdict
    }

    private static func verdict(
        ofScreen stored: String, by judge: Judge, in fresh: LabWorkbench.FreshSession?
    ) -> Verdict {
        let text = EarlierScreen.reworded(stored)
        guard let migrated = EarlierScreen.migrated(text) else {
            return judge.verdict(of: text, in: fresh)
        }
        let release = Release.second
        var verdict = judge.bestVerdict(byGoalsOf: release, in: fresh) { judge, fresh in
            var verdict = judge.verdict(of: migrated, in: fresh)
            verdict.release = release.number
            verdict.note(unchecked: judge.texts.isUnsealed(release))
            return verdict
        }
        verdict.kind = .consoleText
        return verdict
    }
}
