import Encoding
import Machine
import PodNetwork

/// `ss` and `netstat`: list the listening ports and the open connections of a network namespace.
///
/// Differs: `ss` and `netstat` do not list the connections of components and kubectl to the API server.
struct SocketsProgram: Applet {
    static let usage = "[-altunp]"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, "altunp4")
        if let filter = options.operands.first {
            throw AppletFailure.unsupported("the filter \(filter)")
        }
        let sockets = call.process.network.sockets.filter {
            (options.has("a") || options.has("l") == ($0.remote == nil))
                && (options.has("t") == options.has("u")
                    || options.has("t") == ($0.transport == .tcp))
        }
        let isSS = call.name == "ss"
        let head =
            isSS
            ? "State\tRecv-Q\tSend-Q\tLocal Address:Port\tPeer Address:Port\tProcess"
            : "Proto\tRecv-Q\tSend-Q\tLocal Address\tForeign Address\tState\tPID/Program name"
        let rows = sockets.map { socket in
            let middle = "0\t0\t\(socket.local)\t\(socket.remote?.description ?? "0.0.0.0:*")"
            let state =
                socket.transport == .udp
                ? "UNCONN" : socket.remote == nil ? "LISTEN" : isSS ? "ESTAB" : "ESTABLISHED"
            let owner = options.has("p") ? socket.owner : nil
            return isSS
                ? "\(state)\t\(middle)\t"
                    + (owner.map { "users:((\"\($0.name)\",pid=\($0.processID)))" } ?? "")
                : "\(socket.transport.name)\t\(middle)\t\(state)\t"
                    + (owner.map { "\($0.processID)/\($0.name)" } ?? "-")
        }
        try await call.printTable([head] + rows, padding: 1)
        return 0
    }
}
