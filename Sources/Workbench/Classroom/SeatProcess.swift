import Foundation
import Labs
import REPL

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
        ].merging(settings.libraryVariables) { $1 }
        let words =
            lab.map { settings.command("run", $0.description, "--seat") }
            ?? settings.command("prompt", "--seat")
        let refusal = Refusal(
            "The teacher's machine cannot start another session. Tell your teacher.",
            "老师的电脑无法再启动会话。请告诉老师。")
        guard let terminal = PseudoTerminal() else { throw refusal }
        guard
            let child = ChildProcess(
                words + (settings.ownState == nil ? [] : ["--alone"])
                    + (seedWord.map { ["--learner=" + name, "--class=" + $0] } ?? []),
                environment: environment,
                terminal: terminal.device)
        else {
            close(terminal.descriptor)
            throw refusal
        }
        (self.child, self.terminal) = (child, terminal)
    }

    /// Its processor time and its resident memory. Source: proc_pid_stat(5), fields 14, 15 and 24.
    var usage: (seconds: Double, megabytes: Int) {
        let descriptor = open("/proc/\(child.id)/stat", O_RDONLY | O_CLOEXEC)
        defer { close(descriptor) }
        let bytes = [UInt8](unsafeUninitializedCapacity: 400) {
            $1 = max(0, read(descriptor, $0.baseAddress, 400))
        }
        let fields =
            bytes.split(separator: UInt8(ascii: ")")).last?.split(separator: 32).map {
                Int(String(decoding: $0, as: UTF8.self)) ?? 0
            } ?? []
        guard fields.count > 21 else { return (0, 0) }
        return (
            Double(fields[11] + fields[12]) / Double(sysconf(Int32(_SC_CLK_TCK))),
            fields[21] * Int(getpagesize()) / 1_000_000
        )
    }

    func interrupt() { kill(child.id, SIGINT) }

    /// **Order**: once.
    func end() {
        kill(child.id, SIGKILL)
        waitpid(child.id, nil, 0)
    }
}
