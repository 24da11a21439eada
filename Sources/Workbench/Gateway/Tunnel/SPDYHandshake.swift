import API
import Encoding

/// The handshake that upgrades a connection to SPDY, which clients used before WebSockets.
///
/// ```
///   ▶ Upgrade: SPDY/3.1     X-Stream-Protocol-Version: v5.channel.k8s.io, and others
///   ◀ 101                   X-Stream-Protocol-Version: v4.channel.k8s.io
/// ```
/// Upstream: kubernetes apimachinery/pkg/util/httpstream/httpstream.go Handshake.
struct SPDYHandshake: Sendable {
    static let upgrade = "SPDY/3.1"
    private static let field = "X-Stream-Protocol-Version"
    /// The negotiated version of the stream protocol.
    let version: String

    /// Chooses the client's first protocol version that is among `offered`.
    ///
    /// - Throws: 400 or 403 if no protocol version can be negotiated.
    init(_ request: APIRequest, offered: [String]) throws(Status) {
        // A proxy may have joined the client's header lines into one.
        let asked = request.headers.all(Self.field).flatMap { line in
            line.split(separator: ",").map { String($0.drop { $0 == " " }) }
        }
        guard !asked.isEmpty else {
            throw .badRequest("unable to upgrade: \(Self.field) is required")
        }
        guard let agreed = asked.first(where: offered.contains) else {
            throw Status(
                code: 403, reason: .forbidden,
                message: "unable to upgrade: unable to negotiate protocol: client supports "
                    + "[\(asked.joined(separator: " "))], server accepts "
                    + "[\(offered.joined(separator: " "))]")
        }
        version = agreed
    }

    var headers: [(String, String)] {
        [("Connection", "Upgrade"), ("Upgrade", Self.upgrade), (Self.field, version)]
    }
}
