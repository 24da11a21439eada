package import API
import Encoding
import Foundation

/// A session's end of the socket to the process that serves its page: one JSON object on each line.
///
/// The session itself has one thread and no network.
package final class PageLink {
    /// Where the child, be it the session or the server, finds its end.
    package static let inherited: Int32 = 3

    private let descriptor: Int32
    private var unread: [UInt8] = []

    /// A link on an open socket.
    package init(descriptor: Int32) { self.descriptor = descriptor }

    /// Starts `words` with the other end; nil if that fails.
    package convenience init?(starting words: [String]) {
        guard let child = ChildProcess(words, environment: ProcessInfo.processInfo.environment)
        else { return nil }
        self.init(descriptor: child.link)
    }

    func send(_ message: Value) {
        var rest = (JSONWriter.compact(message) + [10])[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes {
                Glibc.send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
            }
            if count < 0, errno != EINTR { return }
            rest = rest.dropFirst(max(0, count))
        }
    }

    /// The next message; nil if there is none, or with `waits` if the other end has closed.
    package func receive(waits: Bool = false) -> Value? {
        var byte: UInt8 = 0
        // Byte by byte, so that a snapshot of the process holds no message that it would obey again.
        while recv(descriptor, &byte, 1, waits ? 0 : Int32(MSG_DONTWAIT)) == 1 {
            if byte == 10 { return try? JSONParser.parse(exchange(&unread, with: [])) }
            unread.append(byte)
        }
        return nil
    }
}
