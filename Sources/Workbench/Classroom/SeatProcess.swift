import Foundation
import Labs
import PageBridge
import Platform

/// A learner's `kubarium seat`. The process gets none of the teacher's environment, and ends when
/// the server closes its `PageLink`.
struct SeatProcess {
    let child: ChildProcess

    /// The session resumes where the learner stopped. If `lab` is given, the session then opens that lab.
    init(name: String, lab: LabKey?, seedWord: String?, _ settings: ClassSettings) throws(Refusal) {
        let environment = [
            "LANG": "C.UTF-8", "HOME": "/root",
            "KUBARIUM_STATE": settings.ownState ?? settings.path("learners/" + name),
            // The server looks in this folder for proofs that could not be written to the state folder.
            "TMPDIR": FileManager.default.temporaryDirectory.path,
        ].merging(settings.libraryVariables) { $1 }
        let words = settings.command("seat") + (lab.map { ["--lab=\($0)"] } ?? [])
        let enrolment = settings.ownEnrolment ?? seedWord.map { (learner: name, word: $0) }
        let refusal = Refusal(
            "The teacher's machine cannot start another session. Tell your teacher.",
            "老师的电脑无法再启动会话。请告诉老师。")
        guard
            let child = ChildProcess(
                words + (settings.ownState == nil ? [] : ["--alone"])
                    + (enrolment.map { ["--learner=" + $0.learner, "--class=" + $0.word] } ?? []),
                environment: environment)
        else { throw refusal }
        self.child = child
    }

    /// The process's processor time and resident memory.
    var usage: (seconds: Double, megabytes: Int) {
        let report = ProcessReport(of: child.id)
        return (report.processorSeconds, report.residentBytes / 1_000_000)
    }

    /// Kills the process, and waits for it to exit. Call this method only once.
    func end() {
        kill(child.id, SIGKILL)
        waitpid(child.id, nil, 0)
    }
}
