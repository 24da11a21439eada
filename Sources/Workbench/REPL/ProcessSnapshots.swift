import CReadline
import Foundation

/// Snapshots of the whole process, to which `undo` and `reset` return instead of replaying hours.
///
/// Suspended tasks cannot be copied, but a process can. `take` forks: the parent waits and is the
/// snapshot, the child goes on. To return, the child leaves a message and exits; the snapshot forks
/// again, and `take` returns a second time, with the message.
///
/// ```
///   snapshot 0 ──fork──▶ snapshot 1 ──fork──▶ the prompt
///        ◀──── exit code, or a message ◀──────────┘
/// ```
/// A snapshot shares all memory that has not changed since. Each process ends with its parent.
final class ProcessSnapshots<Mark, Message: Codable> {
    private struct Envelope: Codable {
        var snapshot: Int
        var message: Message
    }

    /// What each snapshot was taken at, oldest first.
    private(set) var marks: [Mark] = []
    /// An unnamed file that all processes share; empty unless a message is on its way.
    private lazy var mailbox = tmpfile().map { FileHandle(fileDescriptor: fileno($0)) }
    /// The processor time before which nothing would be replayed. **Unit**: microseconds.
    private var start = 0

    /// Says that the work so far would not be replayed, and so is no reason for a snapshot.
    func countFromNow() { start = clock() }

    /// Whether replaying the time since the last snapshot would keep the learner waiting.
    var isDue: Bool {
        marks.count < Defaults.snapshotsMax
            && Duration.microseconds(clock() - start) >= Defaults.snapshotInterval
    }

    /// Takes a snapshot and returns nil; returns again with the message of each `restore`.
    func take(at mark: Mark) -> Message? {
        // A child would lack the other threads, and the locks that they hold.
        let threads = try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/task")
        guard threads?.count == 1, let mailbox else { return nil }
        var message: Message?
        fflush(nil)
        while case let child = fork(), child >= 0 {
            if child == 0 {
                creadline_end_with_parent()
                marks.append(mark)
                // The processor time of a forked process starts at zero.
                start = 0
                break
            }
            let code = Self.wait(for: child)
            try? mailbox.seek(toOffset: 0)
            guard let data = try? mailbox.readToEnd(),
                let envelope = try? JSONDecoder().decode(Envelope.self, from: data),
                envelope.snapshot == marks.count
            else { _exit(code) }
            try? mailbox.truncate(atOffset: 0)
            message = envelope.message
        }
        return message
    }

    /// Ends this process and continues at `marks[snapshot]`. Returns if that is not possible.
    func restore(_ snapshot: Int, with message: Message) {
        do {
            try mailbox?.truncate(atOffset: 0)
            try mailbox?.write(
                contentsOf: JSONEncoder().encode(Envelope(snapshot: snapshot, message: message)))
        } catch { return }
        fflush(nil)
        _exit(0)
    }

    /// If the whole job was stopped, this process learns of the child's stop only after SIGCONT.
    private static func hasContinued(_ child: pid_t) -> Bool {
        var info = siginfo_t()
        return waitid(P_PID, id_t(child), &info, WCONTINUED | WNOHANG) == 0 && info.si_signo != 0
    }

    /// Returns the child's exit code, or 128 plus its signal.
    private static func wait(for child: pid_t) -> Int32 {
        var status: Int32 = 0
        while true {
            guard waitpid(child, &status, WUNTRACED) == child else {
                if errno == EINTR { continue }
                return 1
            }
            switch status & 0x7f {
            case 0: return status >> 8 & 0xff
            // Ctrl-Z in an editor has stopped the child; the learner's shell sees only the parent.
            case 0x7f: if !hasContinued(child) { raise(SIGSTOP) }
            case let signal: return 128 + signal
            }
        }
    }
}
