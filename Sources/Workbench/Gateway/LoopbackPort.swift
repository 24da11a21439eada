import Foundation
import NIOCore
import Platform

/// Checks that a port of 127.0.0.1 is free before a cluster is started for it.
package enum LoopbackPort {
    /// Why nobody can listen on `port` now; nil if one can. 0 stands for any port.
    package static func problem(_ port: Int) -> GatewayError? {
        guard (0...65_535).contains(port) else {
            return GatewayError("\(port) is not a port; ports are 0 to 65535")
        }
        guard let descriptor = Sockets.tcp() else { return nil }
        defer { _ = close(descriptor) }
        var yes: Int32 = 1
        let flagSize = socklen_t(MemoryLayout<Int32>.size)
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &yes, flagSize)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(UInt16(port).bigEndian)
        address.sin_addr.s_addr = UInt32(0x7f00_0001).bigEndian
        let size = socklen_t(MemoryLayout<sockaddr_in>.size)
        let result = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) { bind(descriptor, $0, size) }
        }
        return result == 0
            ? nil : GatewayError(port: port, IOError(errnoCode: errno, reason: "bind"))
    }
}
