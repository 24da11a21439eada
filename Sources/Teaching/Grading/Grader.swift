import Drills
package import Labs
package import Tutor
import ScreenImport
import Cluster
import Session
import Transcript

/// Grades a folder of submissions.
///
/// ```
/// files ─▶ learner and lab ─▶ one booted cluster for each lab
///                                   │ copied for each file (`ForkPool`)
///             strict judge ◀────────┤
///             judge of single steps ◀┘ for those that failed
///                    └─▶ rows ─▶ copies of one another ─▶ table, csv, json, junit
/// ```
/// **Invariants**
/// 1. Every file has a row, whatever it holds.
/// 2. The rows do not depend on how many run side by side.
package struct Grader {
    private let workbench: LabWorkbench
    private let labs: [Lab]
    private let seeds: Seeds
    private let isolation: Isolation
    private let limits: ForkPool.Limits
    private var texts: Texts { workbench.texts }

    /// Which seed a submission was made with.
    package enum Seeds: Sendable {
        /// The lab's own.
        case lab
        case learner(LearnerSeed)
        /// Seeds by learner, from a list. Learners not on the list get the lab's seed.
        case roster(Roster)
    }

    /// Where submissions are judged.
    package enum Isolation: Sendable, Hashable {
        /// In copies of this process, so many side by side. **Order**: it has one thread.
        case processes(Int)
        /// In this one, for tests.
        case none
    }

    /// The processor's time that the judging of one file may take, if nothing else is said.
    package static let secondsPerFile = 60

    /// `secondsPerFile` is the processor's time that the judging of one file may take.
    package init(
        _ workbench: LabWorkbench, labs: [Lab], seeds: Seeds = .lab, isolation: Isolation,
        secondsPerFile: Int = secondsPerFile
    ) {
        limits = ForkPool.Limits(seconds: secondsPerFile)
        (self.workbench, self.labs) = (workbench, labs)
        (self.seeds, self.isolation) = (seeds, isolation)
    }

    /// Grades `submissions`, whose paths are below `folder`; `onProgress` hears how many are done.
    package func grade(
        _ submissions: [Submission], in folder: String, onProgress: (Int) -> Void = { _ in }
    ) -> GradeReport {
        var verdicts: [Int: Verdict] = [:]
        func note(_ position: Int, _ verdict: Verdict) {
            verdicts[position] = verdict
            onProgress(verdicts.count)
        }
        for lab in labs {
            let positions = submissions.indices.filter { submissions[$0].lab == lab.name }
            let jobs = positions.map {
                Job(submissions[$0], path: folder + "/" + submissions[$0].path, position: $0)
            }
            if !jobs.isEmpty { judge(jobs, of: lab, note) }
        }
        var rows: [GradeReport.Row] = []
        for (position, submission) in submissions.enumerated() {
            let verdict =
                verdicts[position] ?? Verdict(.broken, reason: whyNoLab(submission, in: folder))
            rows.append(GradeReport.Row(submission, verdict))
        }
        var report = GradeReport(rows: rows + missing(submissions))
        report.rows.sort {
            ($0.submission.learner, $0.submission.path) < (
                $1.submission.learner, $1.submission.path
            )
        }
        report.findCopies(seedsDiffer: seedsDiffer)
        return report
    }

    /// Why it cannot be told which lab a file is of.
    private func whyNoLab(_ submission: Submission, in folder: String) -> String {
        do { _ = try SubmissionReader.text(folder + "/" + submission.path) } catch {
            return texts.refused(error)
        }
        let number = SubmissionName(path: submission.path).labNumber
        if let name = submission.lab, DrillName(name) != nil {
            do { _ = try workbench.library?.lab(name) } catch { return error.description }
        }
        return number.map(texts.noSuchLab) ?? texts.whichLab
    }

    private var seedsDiffer: Bool {
        switch seeds {
        case .lab: return false
        case .learner: return true
        case .roster(let roster):
            let known = roster.seeds.values.compactMap { $0 }
            return known.count == roster.seeds.count && Set(known).count == known.count
        }
    }

    /// The learners of a roster of whom there is nothing.
    private func missing(_ submissions: [Submission]) -> [GradeReport.Row] {
        guard case .roster(let roster) = seeds else { return [] }
        let known = Set(submissions.map(\.learner))
        return roster.seeds.keys.sorted().filter { !known.contains($0) }.map { learner in
            GradeReport.Row(
                Submission(learner: learner, path: ""),
                Verdict(.missing, reason: texts.nothingHandedIn))
        }
    }

    // MARK: - One lab

    private struct Job {
        var submission: Submission
        var path: String
        var position: Int
        var fault: UnstampedText.Fault?

        init(_ submission: Submission, path: String, position: Int) {
            (self.submission, self.path, self.position) = (submission, path, position)
        }
    }

    private func judge(_ jobs: [Job], of lab: Lab, _ note: (Int, Verdict) -> Void) {
        let judge = SubmissionJudge(lab, texts: texts)
        if isolation != .none, jobs.count >= Self.jobsWorthWarmingUp { warmUp(judge, on: lab) }
        // Each forked process inherits it; nil where each learner has their own.
        var fresh: LabWorkbench.FreshSession?
        if isolation != .none, case .lab = seeds { fresh = try? workbench.session(for: lab) }
        var failed: [Job] = []
        carryOut(jobs, of: lab, judge, from: fresh) { job, answer in
            switch answer {
            case .decided(let verdict): note(job.position, verdict)
            case .failed(let fault):
                var again = job
                again.fault = fault
                failed.append(again)
            }
        }
        carryOut(failed, of: lab, judge, from: fresh) { job, answer in
            if case .decided(let verdict) = answer { note(job.position, verdict) }
        }
    }

    /// **Unit**: submissions; for fewer, `warmUp` takes more time than it saves.
    private static let jobsWorthWarmingUp = 30

    /// Judges the lab's own solution on a spare cluster.
    ///
    /// Swift builds type metadata and static values at their first use. Without this, every forked
    /// process would build those of the judge and of the lab's commands again.
    private func warmUp(_ judge: SubmissionJudge, on lab: Lab) {
        guard let spare = try? workbench.console(for: lab) else { return }
        ForkPool(limits: limits, width: 1).run(1) { _ in
            var screen = ""
            _ = LabRunner(lab, on: spare, texts: texts).run { screen += $0.rendered }
            return Array(screen.utf8)
        } finished: { _, answer in
            guard case .bytes(let screen) = answer else { return }
            _ = judge.strict(String(decoding: screen, as: UTF8.self), on: spare)
        }
    }

    private func carryOut(
        _ jobs: [Job], of lab: Lab, _ judge: SubmissionJudge,
        from fresh: LabWorkbench.FreshSession?,
        finished: (Job, StrictAnswer) -> Void
    ) {
        guard case .processes(let width) = isolation else {
            for job in jobs { finished(job, work(job, judge, lab, fresh)) }
            return
        }
        ForkPool(limits: limits, width: width).run(jobs.count) { index in
            work(jobs[index], judge, lab, fresh).bytes
        } finished: { index, answer in
            let result: StrictAnswer =
                switch answer {
                case .late: .decided(judge.broken(texts.tooMuch))
                case .crashed(let signal): .decided(judge.broken(texts.crashed(signal)))
                case .bytes(let bytes):
                    StrictAnswer(bytes) ?? .decided(judge.broken(texts.crashed(0)))
                }
            finished(jobs[index], result)
        }
    }

    /// In the copy: everything that has to do with what the file holds.
    private func work(
        _ job: Job, _ judge: SubmissionJudge, _ lab: Lab, _ fresh: LabWorkbench.FreshSession?
    ) -> StrictAnswer {
        let text: String
        do { text = try SubmissionReader.text(job.path) } catch {
            return .decided(judge.broken(texts.refused(error)))
        }
        var own = lab
        own.seed = seed(of: job.submission.learner, lab)
        if let verdict = judge.with(seed: own.seed).exact(text, workbench, in: fresh) {
            return .decided(verdict)
        }
        let console: any Console
        do {
            console = try UnstampedText.console(
                for: own, workbench, in: fresh?.session, after: job.fault)
        } catch { return .decided(judge.broken("\(error)")) }
        guard let fault = job.fault else {
            return judge.with(seed: own.seed).strict(text, on: console, workbench)
        }
        return .decided(judge.partial(text, after: fault, on: console))
    }

    private func seed(of learner: String, _ lab: Lab) -> UInt64 {
        switch seeds {
        case .lab: lab.seed
        case .learner(let seed): seed.seed(of: learner)
        case .roster(let roster): (roster.seeds[learner] ?? nil) ?? lab.seed
        }
    }
}

extension Grader {
    /// What has been handed in: the files below `folder` with their learners and labs.
    ///
    /// `lab` is what all are of, if the teacher says so. `faulty` are the numbers of labs that cannot
    /// be used: a file with one of them is of no other lab. Nil if there is no such folder.
    package static func submissions(
        in folder: String, lab: Lab?, of labs: [Lab], faulty: Set<Int> = []
    ) -> [Submission]? {
        let guess = LabGuess(labs)
        return SubmissionReader.paths(below: folder)?.map { path in
            let name = SubmissionName(path: path)
            let byName = name.labNumber.flatMap { number in labs.first { $0.number == number } }
            var submission = Submission(learner: name.learner, path: path, lab: lab?.name)
            guard lab == nil else { return submission }
            let named = (try? SubmissionReader.text(folder + "/" + path)).flatMap { text in
                byName == nil || RecordingText.isRecording(text) ? guess.lab(of: text) : nil
            }
            // A drill has no number, so one in its file's name is not a lab's.
            let isDrill = named.flatMap(DrillName.init) != nil
            submission.lab =
                isDrill
                ? named : byName?.name ?? (faulty.contains(name.labNumber ?? -1) ? nil : named)
            return submission
        }
    }
}
