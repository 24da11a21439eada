import Foundation
import NIOCore
import Platform

/// A listening socket on 127.0.0.1. Clients wait in its backlog until an event loop accepts them.
package struct LoopbackPort: Sendable {
    let handle: FileHandle
    let number: Int

    /// Returns the error that an attempt to listen on `port` would give, or nil if the port is free. 0 means any port.
    package static func problem(_ port: Int) -> GatewayError? {
        do { try LoopbackPort(port).close() } catch { return error }
        return nil
    }

    /// Listens on `port`, or on any free one for 0.
    ///
    /// - Throws: If the port cannot be used.
    init(_ port: Int) throws(GatewayError) {
        guard (0...65_535).contains(port) else {
            throw GatewayError("\(port) is not a port; ports are 0 to 65535")
        }
        guard let descriptor = Sockets.tcp() else {
            throw GatewayError(port: port, IOError(errnoCode: errno, reason: "socket"))
        }
        handle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
        var yes: Int32 = 1
        let flagSize = socklen_t(MemoryLayout<Int32>.size)
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &yes, flagSize)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(UInt16(port).bigEndian)
        address.sin_addr.s_addr = UInt32(0x7f00_0001).bigEndian
        var size = socklen_t(MemoryLayout<sockaddr_in>.size)
        let isListening = withUnsafeMutablePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, size) == 0 && listen(descriptor, Defaults.backlog) == 0
                    && getsockname(descriptor, $0, &size) == 0
            }
        }
        guard isListening else {
            throw GatewayError(port: port, IOError(errnoCode: errno, reason: "bind"))
        }
        number = Int(UInt16(bigEndian: address.sin_port))
    }

    func close() { try? handle.close() }
}
