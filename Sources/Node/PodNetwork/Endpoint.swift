package import Encoding

/// An address and a port: `10.96.0.1:443`.
package struct Endpoint: Hashable, Comparable, Sendable, CustomStringConvertible {
    package var address: IPv4Address
    /// The port, from 1 to 65535. A listener can pass 0 to let the system choose a port.
    package var port: Int

    package init(_ address: IPv4Address, _ port: Int) {
        self.address = address
        self.port = port
    }

    package var description: String { "\(address):\(port)" }

    package static func < (left: Endpoint, right: Endpoint) -> Bool {
        (left.address, left.port) < (right.address, right.port)
    }
}

/// Why a socket call failed, as a Linux error number.
package enum SocketError: Error, Hashable, Sendable {
    /// ECONNREFUSED: the host is there, but nobody listens.
    case refused
    /// EHOSTUNREACH: no such host on the network.
    case hostUnreachable
    /// ENETUNREACH: no route.
    case networkUnreachable
    /// ETIMEDOUT: packets vanish (a partition, a dropping rule).
    case timedOut
    /// EADDRINUSE.
    case addressInUse
    /// EADDRNOTAVAIL: the address does not belong to this namespace.
    case addressNotAvailable
    /// EACCES: the port is only for privileged processes.
    case permissionDenied
    /// ECONNRESET: the other end died.
    case reset
    /// The calling task was cancelled.
    case cancelled

    /// `strerror`'s text.
    package var text: String {
        switch self {
        case .refused: "Connection refused"
        case .hostUnreachable: "No route to host"
        case .networkUnreachable: "Network is unreachable"
        case .timedOut: "Connection timed out"
        case .addressInUse: "Address already in use"
        case .addressNotAvailable: "Cannot assign requested address"
        case .permissionDenied: "Permission denied"
        case .reset: "Connection reset by peer"
        case .cancelled: "Interrupted system call"
        }
    }
}
