import Foundation
import Labs
import REPL

/// A learner's `kubarium` on a pseudo-terminal. It gets none of the teacher's environment, and ends
/// when the server does, which closes its terminal.
struct SeatProcess {
    let child: ChildProcess
    /// The server's end of the terminal.
    let terminal: Int32

    /// Linux's TIOCSPTLCK and TIOCGPTN, which Swift does not import.
    private static let (unlock, number): (UInt, UInt) = (0x4004_5431, 0x8004_5430)

    init(name: String, lab: Int?, _ settings: ClassSettings) throws(Refusal) {
        let environment = [
            "TERM": "xterm-256color", "LANG": "C.UTF-8", "INPUTRC": "/dev/null", "HOME": "/root",
            "KUBARIUM_HOME": settings.library.root,
            "KUBARIUM_STATE": settings.path("learners/" + name),
        ]
        let words =
            lab.map { settings.command("run", String($0), "--seat") }
            ?? settings.command("prompt", "--seat")
        var number: Int32 = 0
        terminal = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC)
        guard ioctl(terminal, Self.unlock, &number) == 0,
            ioctl(terminal, Self.number, &number) == 0,
            let child = ChildProcess(
                words, environment: environment, terminal: "/dev/pts/\(number)")
        else {
            close(terminal)
            throw Refusal("The teacher's machine cannot start another session.")
        }
        self.child = child
    }

    func resize(_ size: (columns: Int, rows: Int)) {
        var window = winsize(
            ws_row: UInt16(size.rows), ws_col: UInt16(size.columns), ws_xpixel: 0, ws_ypixel: 0)
        _ = ioctl(terminal, UInt(TIOCSWINSZ), &window)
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
