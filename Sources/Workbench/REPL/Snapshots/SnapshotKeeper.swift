import Forking
import Foundation
import HostTerminal
import Platform
import Tutor

/// The process that the learner's shell waits for, while the prompt moves from one process to another.
///
/// ```
///   keeper ─┬─ the prompt          ends with `undo`, and names a snapshot as its successor
///           ├─ snapshot
///           └─ snapshot
/// ```
/// The prompt and the snapshots are the keeper's children, and end with the keeper. When a prompt
/// exits without a successor, the keeper exits with that prompt's exit code.
package enum SnapshotKeeper {
    /// The keeper's process ID, and the pipe on which the keeper reads the IDs of successors.
    @MainActor private static var link: (keeper: pid_t, successors: Int32)?

    /// Turns this process into the keeper, and returns in a child. Returns false if the process cannot fork.
    ///
    /// Call it before creating a cluster, because the keeper retains the memory that it has now.
    @MainActor @discardableResult
    package static func start() -> Bool {
        if link != nil { return true }
        var ends: [Int32] = [0, 0]
        guard ForkPool.canFork, OwnProcess.adoptOrphans(), pipe(&ends) == 0 else {
            return false
        }
        _ = (fcntl(ends[0], F_SETFL, O_NONBLOCK), fcntl(ends[1], F_SETFD, FD_CLOEXEC))
        fflush(nil)
        let settings = TerminalSettings()
        let keeper = getpid()
        let child = OwnProcess.makeCopy()
        if child > 0 { keep(child, successors: ends[0], settings) }
        close(ends[0])
        guard child == 0 else {
            close(ends[1])
            return false
        }
        link = (keeper, ends[1])
        endWithKeeper()
        return true
    }

    /// Forks another child of the keeper. Returns true in that child, and false in the caller even if the fork fails.
    @MainActor static func forkSibling() -> Bool {
        fflush(nil)
        let middle = OwnProcess.makeCopy()
        guard middle == 0 else {
            while middle > 0, waitpid(middle, nil, 0) < 0, errno == EINTR {}
            return false
        }
        // Fork again and exit, so that the kernel makes the keeper the new process's parent.
        let parent = getpid()
        if OwnProcess.makeCopy() != 0 { _exit(0) }
        while getppid() == parent { usleep(1000) }
        endWithKeeper()
        return true
    }

    /// Tells the keeper that `successor` is now the prompt.
    @MainActor static func handOver(to successor: pid_t) {
        var id = successor
        _ = link.map { write($0.successors, &id, MemoryLayout<pid_t>.size) }
    }

    @MainActor private static func endWithKeeper() {
        OwnProcess.endWithParent()
        if getppid() != link?.keeper { _exit(1) }
    }

    private static func keep(_ first: pid_t, successors: Int32, _ settings: TerminalSettings)
        -> Never
    {
        // Ignore keyboard signals, which reach the whole job but are meant for the prompt.
        for number in [SIGINT, SIGQUIT, SIGTSTP] { signal(number, SIG_IGN) }
        var prompt = first
        while true {
            var status: Int32 = 0
            let child = waitpid(-1, &status, WUNTRACED)
            if child < 0, errno != EINTR { _exit(1) }
            var next: pid_t = 0
            while read(successors, &next, MemoryLayout<pid_t>.size) > 0 { prompt = next }
            guard child == prompt else { continue }
            switch status & 0x7f {
            case 0: _exit(status >> 8 & 0xff)
            // Ctrl-Z in an editor stopped the prompt. Stop too, since the learner's shell sees only the keeper.
            case 0x7f: if !hasContinued(child) { raise(SIGSTOP) }
            case let signal:
                // The shell sees an ordinary exit, and so would not restore the terminal's settings itself.
                settings.restore()
                _exit(128 + signal)
            }
        }
    }

    /// Whether `child` has resumed. If the whole job was stopped, the keeper learns of the stop only after SIGCONT.
    private static func hasContinued(_ child: pid_t) -> Bool {
        var info = siginfo_t()
        return waitid(P_PID, id_t(child), &info, WCONTINUED | WNOHANG) == 0 && info.si_signo != 0
    }
}
