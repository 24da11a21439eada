import Forking
import Foundation
import Platform
import Tutor

/// Snapshots of the whole process. `undo` and `reset` resume a snapshot instead of replaying hours of the session.
///
/// Suspended tasks cannot be copied, but a process can. `take` forks a copy that waits on a socket. To go back, the
/// prompt sends the copy a message and exits; in the copy, `take` then returns that message. The learner's shell waits
/// for `SnapshotKeeper`, the parent of all these processes.
///
/// **Invariants**
/// 1. A snapshot shares all memory that has not changed since it was taken. Before a snapshot is added, others are
///    dropped until the rest fit `Defaults.snapshotBytes`. The newest is kept, because `undo` needs it.
/// 2. A snapshot knows only about older snapshots, so `restore` ends all snapshots that are newer than its target.
@MainActor
final class ProcessSnapshots<Mark, Message: Codable> {
    private struct Snapshot {
        let mark: Mark
        let process: pid_t
        let socket: Int32
        /// The processor time that a replay needs to reach this snapshot, in microseconds.
        let work: Int
    }

    /// The snapshots, oldest first.
    private var snapshots: [Snapshot] = []
    /// The processor clock reading at which the current work measurement began, in microseconds.
    private var start = 0
    /// The work that was done before `start`, in microseconds.
    private var work = 0

    /// The mark of each snapshot, oldest first.
    var marks: [Mark] { snapshots.map(\.mark) }

    /// Restarts the work measurement, because `undo` would not replay the work done so far.
    func countFromNow() { start = clock() }

    /// Whether so much work was done since the last snapshot that replaying it would keep the learner waiting.
    var isDue: Bool { Duration.microseconds(clock() - start) >= Defaults.snapshotInterval }

    /// Takes a snapshot, and returns nil. After a `restore`, the call returns again in the snapshot, with the message.
    func take(at mark: Mark) -> Message? {
        work += clock() - start
        defer { countFromNow() }
        guard ForkPool.canFork, SnapshotKeeper.start() else { return nil }
        thinOut()
        var message: Message?
        // When a snapshot becomes the prompt, it forks a new snapshot to replace itself.
        while let next = leaveCopy(at: mark) { message = next }
        return message
    }

    /// Ends each snapshot if `isUseless` returns true for its mark.
    func drop(where isUseless: (Mark) -> Bool) {
        for index in snapshots.indices.reversed() where isUseless(snapshots[index].mark) {
            end(index)
        }
    }

    /// Ends this process and continues at `marks[index]`. Returns if that is not possible.
    func restore(_ index: Int, with message: Message) {
        guard let data = try? JSONEncoder().encode(message) else { return }
        while snapshots.count > index + 1 { end(index + 1) }
        let target = snapshots[index]
        fflush(nil)
        // The snapshot starts when the stream ends, so tell the keeper before shutting the socket down.
        guard Sockets.send(Array(data), to: target.socket) else { return end(index) }
        SnapshotKeeper.handOver(to: target.process)
        shutdown(target.socket, Int32(SHUT_WR))
        _exit(0)
    }

    /// Forks a snapshot. Returns nil in the prompt. The snapshot waits, and returns the message that wakes it.
    private func leaveCopy(at mark: Mark) -> Message? {
        guard let ends = Sockets.pair() else { return nil }
        let isCopy = SnapshotKeeper.forkSibling()
        close(isCopy ? ends.own : ends.other)
        var process = getpid()
        guard isCopy else {
            if recv(ends.own, &process, MemoryLayout<pid_t>.size, Int32(MSG_WAITALL))
                == MemoryLayout<pid_t>.size
            {
                snapshots.append(
                    Snapshot(mark: mark, process: process, socket: ends.own, work: work))
            } else {
                close(ends.own)
            }
            return nil
        }
        Sockets.send(withUnsafeBytes(of: process) { Array($0) }, to: ends.other)
        let data = try? FileHandle(fileDescriptor: ends.other, closeOnDealloc: true).readToEnd()
        guard let message = data.flatMap({ try? JSONDecoder().decode(Message.self, from: $0) })
        else { _exit(0) }
        // The prompt may have ended some older snapshots in the meantime.
        for index in snapshots.indices.reversed() where Self.hasEnded(snapshots[index]) {
            end(index)
        }
        return message
    }

    /// Ends the snapshot at `index` by closing its stream without a message.
    private func end(_ index: Int) {
        let socket = snapshots.remove(at: index).socket
        shutdown(socket, Int32(SHUT_WR))
        // Wait until the snapshot has exited, because it uses memory until then.
        var byte: UInt8 = 0
        while recv(socket, &byte, 1, 0) < 0, errno == EINTR {}
        close(socket)
    }

    private static func hasEnded(_ snapshot: Snapshot) -> Bool {
        var byte: UInt8 = 0
        return recv(snapshot.socket, &byte, 1, Int32(MSG_DONTWAIT)) == 0
    }

    // MARK: - The budget

    private func thinOut() {
        while snapshots.count >= Defaults.snapshotsMax || heldBytes > Defaults.snapshotBytes,
            let index = SnapshotThinning.leastNeeded(of: snapshots.map(\.work), now: work)
        {
            end(index)
        }
    }

    /// The memory that the snapshots use in addition to this process, with shared pages counted once.
    private var heldBytes: Int {
        let reports = snapshots.map { ProcessReport(of: $0.process) } + [.own]
        return reports.map(\.anonymousShareBytes).reduce(0, +) - ProcessReport.own.anonymousBytes
    }
}

/// Chooses which snapshot to drop, so that older snapshots lie further apart than newer ones.
enum SnapshotThinning {
    /// Returns the index of the snapshot whose removal leaves the smallest gap relative to its age.
    /// Never picks the newest.
    ///
    /// `works` is the processor time used up to each snapshot, in ascending order. `now` is the time used so far.
    static func leastNeeded(of works: [Int], now: Int) -> Int? {
        func cost(_ index: Int) -> Double {
            let gap = works[index + 1] - (index == 0 ? 0 : works[index - 1])
            return Double(gap) / Double(max(1, now - works[index]))
        }
        return works.indices.dropLast().min { cost($0) < cost($1) }
    }
}
