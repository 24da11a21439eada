import Foundation

/// Starts programs with settings that Foundation's `Process` does not offer, and without its threads.
///
/// `words` begins with the program's path. Each function returns the new process's id, or nil on failure.
package enum Spawn {
    /// glibc's POSIX_SPAWN_SETSID, which Swift does not import.
    private static let newSession: Int32 = 0x80

    /// Starts a program in this process group, where it can read from the terminal.
    /// `signals` get their default action there, even if this process ignores them.
    package static func inOwnGroup(
        _ words: [String], environment: [String: String], resetting signals: [Int32]
    ) -> Int32? {
        start(words, environment) { _, attributes in
            var set = sigset_t(signals)
            posix_spawnattr_setsigdefault(&attributes, &set)
            posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGDEF))
        }
    }

    /// Starts a program in a new session, with no signal blocked or ignored.
    /// It inherits `descriptor` as `number`, and has the device `terminal`, if given, as its three streams.
    package static func inNewSession(
        _ words: [String], environment: [String: String], passing descriptor: Int32,
        as number: Int32, terminal: String?
    ) -> Int32? {
        start(words, environment) { actions, attributes in
            posix_spawn_file_actions_adddup2(&actions, descriptor, number)
            if let terminal {
                for stream in Int32(0)...2 {
                    posix_spawn_file_actions_addopen(&actions, stream, terminal, O_RDWR, 0)
                }
            }
            var none = sigset_t([])
            var all = sigset_t()
            sigfillset(&all)
            posix_spawnattr_setsigdefault(&attributes, &all)
            posix_spawnattr_setsigmask(&attributes, &none)
            posix_spawnattr_setflags(
                &attributes, Int16(newSession | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK))
        }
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
