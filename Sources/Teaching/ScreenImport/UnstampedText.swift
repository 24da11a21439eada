import Simulation
package import Cluster
package import Labs
package import Session
import Transcript
package import Tutor

/// A console text that does not say when its lines were typed: a screen of release 1 or 2, or what
/// `demo --plain` prints. This is all that other modules use of this one.
package struct UnstampedText {
    private let lab: Lab
    private let texts: Texts
    private let screen: CopiedScreen
    private let transcript: Transcript

    /// Why a text cannot be judged at all.
    package struct Unreadable: Error {
        package let line: Int
        package let message: String
    }

    /// **Throws** if the text has no prompt of the master, cannot be parsed or has no commands.
    package init(_ copied: String, of lab: Lab, _ texts: Texts) throws(Unreadable) {
        (self.lab, self.texts) = (lab, texts)
        (screen, transcript) = try CopiedScreen.read(copied, of: lab, texts)
    }

    /// The console on which such a text is judged, in an `unused` session or in a new one.
    ///
    /// **Throws** if no cluster can be made.
    package static func console(
        for lab: Lab, _ workbench: LabWorkbench, in unused: LearnerSession? = nil
    ) throws(ClusterError) -> any Console {
        func console(in session: LearnerSession) -> SessionConsole {
            // Some commands wait for a Job of a quarter of an hour.
            LabWorkbench.console(for: lab, in: session, commandLimit: .hours(1))
        }
        let first = if let unused { unused } else { try workbench.session(for: lab).session }
        return LimitedConsole(
            PacedConsole(console(in: first)) {
                try? console(in: workbench.session(for: lab).session)
            })
    }

    /// The first thing that is wrong, if any, and the step that was open then.
    /// **Order**: `console` is fresh.
    package func judge(on console: any Console) -> (finding: Finding?, step: Int, marks: [CopyMark])
    {
        var judge = Judge(lab, on: console, texts: texts)
        let finding = judge.judge(transcript, window: screen.window)
        return (finding, judge.stepIndex, judge.marks + [CopyMark(.text, screen.text)])
    }

    /// What each step is worth after `judge` has found `first` in the step `lost`.
    /// **Order**: `console` is fresh.
    package func judgeSteps(first: Finding, lost: Int, on console: any Console) -> (
        steps: [StepVerdict], marks: [CopyMark]
    ) {
        var judge = PartialJudge(
            lab, commands: TakenBack.removed(from: transcript.commands), on: console, texts: texts,
            window: screen.window)
        let steps = judge.judge(first: first, lost: lost)
        return (steps, judge.marks + [CopyMark(.text, screen.text)])
    }
}
