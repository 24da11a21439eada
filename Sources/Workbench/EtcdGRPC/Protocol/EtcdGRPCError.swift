import Foundation
import NIOCore

/// An error in serving or reaching etcd, with a message for the user.
package struct EtcdGRPCError: Error, Sendable, CustomStringConvertible {
    package var description: String
    /// The same error in the wording of Go's gRPC, for output that imitates etcdctl.
    package var goText: String

    package init(_ description: String) {
        self.description = description
        goText = description
    }

    init(port: Int, _ error: any Error) {
        let place = "port \(port) of 127.0.0.1"
        switch (error as? IOError)?.errnoCode {
        case EADDRINUSE:
            self.init("\(place) is in use; choose another with --etcd-port, or 0 for any")
        case EACCES: self.init("\(place) is not allowed to this user; choose another")
        default: self.init("cannot listen on \(place): \(error)")
        }
    }
}
