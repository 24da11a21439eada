package import Foundation

/// A process in a session of its own, with a socket to its parent as `PageLink.inherited`.
package struct ChildProcess {
    /// Its process ID.
    package let id: pid_t
    /// The parent's end of the socket.
    package let link: Int32

    /// glibc's POSIX_SPAWN_SETSID, which Swift does not import.
    private static let newSession: Int32 = 0x80

    /// Starts `words`, on the terminal device `terminal` if one is given; nil if that fails.
    package init?(_ words: [String], environment: [String: String], terminal: String? = nil) {
        var (ends, id) = ([Int32](repeating: 0, count: 2), pid_t(0))
        guard
            socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &ends) == 0
        else { return nil }
        var (actions, attributes, all, none) = (
            posix_spawn_file_actions_t(), posix_spawnattr_t(), sigset_t(), sigset_t()
        )
        let lists = [words, environment.map { "\($0)=\($1)" }].map { $0.map { strdup($0) } + [nil] }
        posix_spawn_file_actions_init(&actions)
        posix_spawnattr_init(&attributes)
        defer {
            close(ends[1])
            posix_spawn_file_actions_destroy(&actions)
            posix_spawnattr_destroy(&attributes)
            for text in lists.joined() { free(text) }
        }
        posix_spawn_file_actions_adddup2(&actions, ends[1], PageLink.inherited)
        if let terminal {
            for stream in Int32(0)...2 {
                posix_spawn_file_actions_addopen(&actions, stream, terminal, O_RDWR, 0)
            }
        }
        sigfillset(&all)
        posix_spawnattr_setsigdefault(&attributes, &all)
        posix_spawnattr_setsigmask(&attributes, &none)
        posix_spawnattr_setflags(
            &attributes, Int16(Self.newSession | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK))
        guard posix_spawn(&id, words[0], &actions, &attributes, lists[0], lists[1]) == 0 else {
            close(ends[0])
            return nil
        }
        (self.id, link) = (id, ends[0])
    }

    /// Closes what a child has inherited beyond its streams and its link, such as its parent's sockets.
    package static func closeOtherFiles() {
        for name in (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd")) ?? [] {
            if let descriptor = Int32(name), descriptor > PageLink.inherited { close(descriptor) }
        }
    }
}
