package import Foundation
import Platform

/// A child process in its own POSIX session. It reaches its parent through the socket at `PageLink.inherited`.
package struct ChildProcess {
    /// Its process ID.
    package let id: pid_t
    /// The parent's end of the socket.
    package let link: Int32

    /// Starts the command `words`. Returns nil on failure.
    package init?(_ words: [String], environment: [String: String]) {
        guard let ends = Sockets.pair() else { return nil }
        defer { close(ends.other) }
        guard
            let id = Spawn.inNewSession(
                words, environment: environment, passing: ends.other, as: PageLink.inherited)
        else {
            close(ends.own)
            return nil
        }
        self.id = id
        link = ends.own
    }

    /// Closes all inherited descriptors, such as the parent's sockets, except the standard streams and the link.
    package static func closeOtherFiles() {
        for descriptor in OwnProcess.openDescriptors where descriptor > PageLink.inherited {
            close(descriptor)
        }
    }
}
