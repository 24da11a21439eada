package import API
import Encoding
import Foundation
import Platform
import Simulation

/// A session's end of the socket that connects it to its page's server. Each line on the socket is one JSON object.
///
/// The session itself has one thread and no network.
package final class PageLink {
    /// The file descriptor at which a child process finds its end of the socket.
    package static let inherited: Int32 = 3

    private let descriptor: Int32
    private var unread: [UInt8] = []
    /// Whether the other end has closed the socket.
    private(set) var isClosed = false

    /// A link on an open socket.
    package init(descriptor: Int32) { self.descriptor = descriptor }

    /// Starts the command `words`, and gives it the other end of the socket. Returns nil on failure.
    package convenience init?(starting words: [String]) {
        guard let child = ChildProcess(words, environment: ProcessInfo.processInfo.environment)
        else { return nil }
        self.init(descriptor: child.link)
    }

    package func send(_ message: Value) {
        Sockets.send(JSONWriter.compact(message) + [10], to: descriptor)
    }

    /// Waits at most `limit` until a message begins to arrive.
    func wait(atMost limit: Duration) {
        var polled = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
        poll(&polled, 1, Int32(limit.nanoseconds / 1_000_000))
    }

    /// Returns the next message, or nil if none has arrived. If `waits` is true, the call blocks, and nil means that
    /// the other end has closed the socket.
    package func receive(waits: Bool = false) -> Value? {
        var byte: UInt8 = 0
        // Read byte by byte, so that no buffered message ends up in a snapshot of the process and is handled twice.
        while true {
            let count = recv(descriptor, &byte, 1, waits ? 0 : Int32(MSG_DONTWAIT))
            guard count == 1 else {
                isClosed = count == 0 || ![EAGAIN, EINTR].contains(errno)
                return nil
            }
            if byte == 10 { return try? JSONParser.parse(exchange(&unread, with: [])) }
            unread.append(byte)
        }
    }
}
