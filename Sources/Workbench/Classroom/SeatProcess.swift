import Foundation
import Labs
import PageBridge
import Platform

/// A learner's `kubarium` on a pseudo-terminal. It gets none of the teacher's environment, and ends
/// when the server does, which closes its terminal.
struct SeatProcess {
    let child: ChildProcess
    let terminal: PseudoTerminal

    /// The session goes on where the learner was. With `lab` it then opens that lab.
    init(name: String, lab: LabKey?, seedWord: String?, _ settings: ClassSettings) throws(Refusal) {
        let environment = [
            "TERM": "xterm-256color", "LANG": "C.UTF-8", "INPUTRC": "/dev/null", "HOME": "/root",
            "KUBARIUM_STATE": settings.ownState ?? settings.path("learners/" + name),
            // The server looks in this folder for proofs that could not be written to the state folder.
            "TMPDIR": FileManager.default.temporaryDirectory.path,
        ].merging(settings.libraryVariables) { $1 }
        let words =
            lab.map { settings.command("run", $0.description, "--seat") }
            ?? settings.command("prompt", "--seat")
        let enrolment = settings.ownEnrolment ?? seedWord.map { (learner: name, word: $0) }
        let refusal = Refusal(
            "The teacher's machine cannot start another session. Tell your teacher.",
            "老师的电脑无法再启动会话。请告诉老师。")
        guard let terminal = PseudoTerminal() else { throw refusal }
        guard
            let child = ChildProcess(
                words + (settings.ownState == nil ? [] : ["--alone"])
                    + (enrolment.map { ["--learner=" + $0.learner, "--class=" + $0.word] } ?? []),
                environment: environment,
                terminal: terminal.device)
        else {
            close(terminal.descriptor)
            throw refusal
        }
        self.child = child
        self.terminal = terminal
    }

    /// Its processor time and its resident memory.
    var usage: (seconds: Double, megabytes: Int) {
        let report = ProcessReport(of: child.id)
        return (report.processorSeconds, report.residentBytes / 1_000_000)
    }

    func interrupt() { kill(child.id, SIGINT) }

    /// Kills the process, and waits for it to exit. Call this method only once.
    func end() {
        kill(child.id, SIGKILL)
        waitpid(child.id, nil, 0)
    }
}
