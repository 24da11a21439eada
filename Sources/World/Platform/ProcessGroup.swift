import Foundation

/// A process group that never outlives this process, even after `kill -9`.
///
/// The group's leader is a shell that reads from a pipe. Only this process has the pipe's other end.
/// When this process ends, the system closes that end, and the shell kills its group.
struct ProcessGroup {
    private let leader: Int32
    private let pipe = Pipe()

    /// Nil if no process can be started.
    init?() {
        pipe.closeOnExec()
        let words = ["/bin/sh", "-c", "read _; kill -s KILL 0"]
        let input = pipe.fileHandleForReading.fileDescriptor
        guard let leader = Spawn.inGroup(nil, words, streams: [input]) else { return nil }
        self.leader = leader
    }

    /// Starts a program in the group, and returns its id; nil on failure. The caller must wait for it.
    func start(_ words: [String], streams: [Int32]) -> Int32? {
        Spawn.inGroup(leader, words, streams: streams)
    }

    /// Kills all processes of the group.
    func end() {
        withExtendedLifetime(pipe) { _ = kill(-leader, SIGKILL) }
        while waitpid(leader, nil, 0) < 0, errno == EINTR {}
    }
}

extension Pipe {
    /// Sets close-on-exec on both ends of the pipe, so that a started program inherits only its standard streams.
    func closeOnExec() {
        for end in [fileHandleForReading, fileHandleForWriting] {
            _ = fcntl(end.fileDescriptor, F_SETFD, FD_CLOEXEC)
        }
    }
}
