import Cluster
package import Evidence
import Encoding
import Forking
import Foundation
package import Judging
import LabPrompt
package import Labs
package import SavedWork
import Session
import Simulation
package import Tutor

/// Judges hand-ins in forked processes, so that a replay that crashes or hangs affects only one
/// hand-in.
extension Judge {
    /// The processor time that one file may take by default.
    package static let secondsPerFile = 60

    /// Returns the function that computes a learner's points in `kubarium submit` and at the end of
    /// a lab.
    ///
    /// The function allows 20 times as much processor time as `grade` does, so that a learner with
    /// a slow computer gets the same points.
    ///
    /// - Parameter keepsScreen: Whether the replay also captures the text for `submit N FILE.txt`.
    package static func ofProofs(
        _ library: LabLibrary?, _ texts: Texts, keepsScreen: Bool = false,
        convertAndJudge: @escaping Conversion
    )
        -> HandIn.Judge
    {
        let workbench = LabWorkbench(library: library, texts: texts)
        return { text, lab in
            var judge = Judge(lab, workbench)
            if keepsScreen { judge.screenReplay = ConsoleTextFile.replay }
            return judge.isolatedVerdict(
                of: text, seconds: 20 * secondsPerFile, convertAndJudge: convertAndJudge)
        }
    }

    /// Judges `text` in a forked process with limited processor time. If this process has several
    /// threads and so cannot fork, it judges `text` itself, without limits.
    package func isolatedVerdict(of text: String, seconds: Int, convertAndJudge: Conversion)
        -> Verdict
    {
        if text.utf8.count > HandInText.mostBytes {
            return unreadable(texts.refused(.large(bytes: text.utf8.count)))
        }
        guard ForkPool.canFork else {
            return SimulationScope.run { verdict(ofFile: text, convertAndJudge: convertAndJudge) }
        }
        var result = unreadable(texts.crashed(0))
        judgeInProcesses(count: 1, seconds: seconds * timeFactor(for: text), width: 1) { _ in
            verdict(ofFile: text, convertAndJudge: convertAndJudge)
        } finished: { _, verdict in
            result = verdict
        }
        return result
    }

    /// Judges `text`. If `submit` wrote `text` with a readable copy above the proof, edits in that copy are reported.
    package func verdict(
        ofFile text: String, in fresh: LabWorkbench.FreshSession? = nil, convertAndJudge: Conversion
    ) -> Verdict {
        guard let proof = ConsoleTextFile.proof(in: text) else {
            return convertAndJudge(text, self, fresh)
        }
        var judge = self
        judge.screenReplay = ConsoleTextFile.replay
        var verdict = convertAndJudge(proof, judge, fresh)
        // `limit` holds the lab's total points, and stays nil if the proof was refused.
        let isExact = verdict.isSealed && verdict.unchecked == nil && verdict.limit != nil
        if isExact,
            let screen = verdict.screen ?? ConsoleTextFile.screen(of: proof, in: lab, workbench)
        {
            verdict.report(differences(in: ConsoleTextFile.screen(in: text), from: screen), texts)
        }
        if screenReplay == nil { verdict.screen = nil }
        return verdict
    }

    /// Returns the factor by which the judge's usual processor time is multiplied for `text`.
    ///
    /// A proof of another release gets more time, because `clock advance` now takes up to six times as long in a busy
    /// cluster. A session warns the learner about a slow replay, but those releases could not foresee this slowdown.
    func timeFactor(for text: String) -> Int {
        let release = RecordingText.release(of: ConsoleTextFile.proof(in: text) ?? text)
        return release ?? workbench.release < workbench.release && text.hasPart("clock advance")
            ? 8 : 1
    }

    /// Calls `work` for each index below `count`, each time in a new forked process. As each
    /// process ends, calls `finished` in this process with the index and the verdict.
    ///
    /// - Parameters:
    ///   - seconds: The processor time for each call.
    ///   - width: How many processes run at the same time.
    /// - Precondition: This process has one thread.
    package func judgeInProcesses(
        count: Int, seconds: Int, width: Int, work: (Int) -> Verdict,
        finished: (Int, Verdict) -> Void
    ) {
        let limits = ForkPool.Limits(seconds: seconds)
        ForkPool(limits: limits, width: width).run(count) { index in
            var verdict = work(index)
            if let whole = try? JSONEncoder().encode(verdict), whole.count <= limits.answer {
                return Array(whole)
            }
            // Drop the screen, which is too large to return. A caller that needs it replays the proof.
            verdict.screen = nil
            return Array((try? JSONEncoder().encode(verdict)) ?? Data())
        } finished: { index, answer in
            switch answer {
            case .late: finished(index, unreadable(texts.tooMuch))
            case .crashed(let signal): finished(index, unreadable(texts.crashed(signal)))
            case .bytes(let bytes):
                let verdict = try? JSONDecoder().decode(Verdict.self, from: Data(bytes))
                finished(index, verdict ?? unreadable(texts.crashed(0)))
            }
        }
    }
}
