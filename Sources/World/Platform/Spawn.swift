import Foundation

/// Starts programs with settings that Foundation's `Process` does not offer, and without its threads.
///
/// `words` begins with the program's path. The functions that do not wait return the new process's id, or nil on failure.
package enum Spawn {
    /// glibc's POSIX_SPAWN_SETSID, which Swift does not import.
    private static let newSession: Int32 = 0x80

    /// Starts a program in the caller's process group, so that the program can read from the terminal. The
    /// program gets the default action for `signals`, even if the caller ignores those signals.
    package static func inOwnGroup(
        _ words: [String], environment: [String: String], resetting signals: [Int32]
    ) -> Int32? {
        start(words, environment) { _, attributes in
            var set = sigset_t(signals)
            posix_spawnattr_setsigdefault(&attributes, &set)
            posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGDEF))
        }
    }

    /// Starts a program in a new session, with no signal blocked or ignored. The program inherits
    /// `descriptor` under the descriptor number `number`.
    package static func inNewSession(
        _ words: [String], environment: [String: String], passing descriptor: Int32,
        as number: Int32
    ) -> Int32? {
        start(words, environment) { actions, attributes in
            posix_spawn_file_actions_adddup2(&actions, descriptor, number)
            var none = sigset_t([])
            var all = sigset_t()
            sigfillset(&all)
            posix_spawnattr_setsigdefault(&attributes, &all)
            posix_spawnattr_setsigmask(&attributes, &none)
            posix_spawnattr_setflags(
                &attributes, Int16(newSession | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK))
        }
    }

    /// Starts a program in the process group `group`, or in a new one, with this process's environment and no signal blocked or ignored.
    /// The descriptors of `streams` become its input, output and error stream.
    static func inGroup(_ group: Int32?, _ words: [String], streams: [Int32]) -> Int32? {
        start(words, ProcessInfo.processInfo.environment) { actions, attributes in
            posix_spawnattr_setpgroup(&attributes, group ?? 0)
            for (number, descriptor) in streams.enumerated() {
                posix_spawn_file_actions_adddup2(&actions, descriptor, Int32(number))
            }
            var none = sigset_t([])
            var all = sigset_t()
            sigfillset(&all)
            posix_spawnattr_setsigdefault(&attributes, &all)
            posix_spawnattr_setsigmask(&attributes, &none)
            posix_spawnattr_setflags(
                &attributes,
                Int16(POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK))
        }
    }

    /// Runs a program without standard input and standard error, and returns its output and exit
    /// code. The program is killed if it writes more than `limit` bytes. Ctrl-C ends the program.
    package static func output(of words: [String], environment: [String: String], limit: Int)
        -> (bytes: [UInt8], code: Int32)?
    {
        guard let (own, other) = Sockets.pair() else { return nil }
        defer { close(own) }
        let id = start(words, environment) { actions, attributes in
            posix_spawn_file_actions_adddup2(&actions, other, 1)
            for stream: Int32 in [0, 2] {
                posix_spawn_file_actions_addopen(&actions, stream, "/dev/null", O_RDWR, 0)
            }
            var none = sigset_t([])
            var interrupt = sigset_t([SIGINT])
            posix_spawnattr_setsigdefault(&attributes, &interrupt)
            posix_spawnattr_setsigmask(&attributes, &none)
            posix_spawnattr_setflags(
                &attributes, Int16(POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK))
        }
        close(other)
        guard let id else { return nil }
        var bytes: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        while bytes.count <= limit {
            let count = read(own, &buffer, buffer.count)
            if count == 0 || count < 0 && errno != EINTR { break }
            bytes += buffer.prefix(max(0, count))
        }
        if bytes.count > limit { kill(id, SIGKILL) }
        var status: Int32 = 0
        while waitpid(id, &status, 0) < 0, errno == EINTR {}
        let signal = status & 0x7f
        return (bytes, signal == 0 ? (status >> 8) & 0xff : 128 + signal)
    }

    private static func start(
        _ words: [String], _ environment: [String: String],
        configure: (inout posix_spawn_file_actions_t, inout posix_spawnattr_t) -> Void
    ) -> Int32? {
        let arguments = words.map { strdup($0) } + [nil]
        let variables = environment.map { strdup("\($0)=\($1)") } + [nil]
        var actions = posix_spawn_file_actions_t()
        var attributes = posix_spawnattr_t()
        posix_spawn_file_actions_init(&actions)
        posix_spawnattr_init(&attributes)
        defer {
            posix_spawn_file_actions_destroy(&actions)
            posix_spawnattr_destroy(&attributes)
            for text in arguments + variables { free(text) }
        }
        configure(&actions, &attributes)
        var id: pid_t = 0
        let error = posix_spawn(&id, words[0], &actions, &attributes, arguments, variables)
        return error == 0 ? id : nil
    }
}
