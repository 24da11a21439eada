import API
import Encoding
import Simulation

/// Authenticates by request headers, which are trusted only with a front proxy's certificate.
///
/// ```
/// X-Remote-User: alice   X-Remote-Group: dev   X-Remote-Extra-Scopes: read
/// ```
/// Upstream: kubernetes apiserver/pkg/authentication/request/headerrequest.
struct RequestHeaderAuthenticator: Sendable {
    private let certificates: CertificateAuthenticator

    /// The common name that a front proxy's certificate must have.
    static let clientName = "front-proxy-client"
    private static let extraPrefix = "x-remote-extra-"

    /// `authorities` are the DER certificates of the CAs that sign front proxy certificates.
    init(_ simulation: Simulation, authorities: [[UInt8]]) {
        certificates = CertificateAuthenticator(simulation, authorities: authorities)
    }

    /// The user specified in the headers; nil if the request does not come from a front proxy.
    func user(of request: APIRequest) -> UserInfo? {
        guard let name = request.headers["X-Remote-User"],
            certificates.user(of: request.peer.certificateChain)?.username == Self.clientName
        else { return nil }
        var extra: [String: [String]] = [:]
        for (name, value) in request.headers.fields {
            let lower = name.lowercased()
            guard lower.hasPrefix(Self.extraPrefix) else { continue }
            let key = String(lower.dropFirst(Self.extraPrefix.count))
            extra[URLQuery.decode(key) ?? key, default: []].append(value)
        }
        return UserInfo(
            username: name, uid: request.headers["X-Remote-Uid"] ?? "",
            groups: request.headers.all("X-Remote-Group"), extra: extra)
    }
}
