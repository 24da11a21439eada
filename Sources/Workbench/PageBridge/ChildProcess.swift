package import Foundation
import Platform

/// A process in a session of its own, with a socket to its parent as `PageLink.inherited`.
package struct ChildProcess {
    /// Its process ID.
    package let id: pid_t
    /// The parent's end of the socket.
    package let link: Int32

    /// Starts `words`; nil if that fails.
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

    /// Closes what a child has inherited beyond its streams and its link, such as its parent's sockets.
    package static func closeOtherFiles() {
        for descriptor in OwnProcess.openDescriptors where descriptor > PageLink.inherited {
            close(descriptor)
        }
    }
}
