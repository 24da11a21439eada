import API
import Encoding
import Machine
import PKI
import PodNetwork
import Simulation

/// An API client that runs in a pod. It trusts the mounted CA, and sends the token of the pod's service account.
struct AccountClient: Sendable {
    let process: Process

    private static let account = "/var/run/secrets/kubernetes.io/serviceaccount/"

    struct Failure: Error { var text: String }

    /// The token is read at each use, because the kubelet rotates the token before expiry.
    var token: String {
        get throws { try read(Self.account + "token") }
    }

    func read(_ path: String) throws -> String {
        do { return String(decoding: try process.files.read(path), as: UTF8.self) } catch {
            throw Failure(text: "open \(path): no such file or directory")
        }
    }

    /// Returns the response body. Throws if the status is not 200.
    func get(_ address: String) async throws -> [UInt8] {
        guard let url = WebAddress(address) else { throw Failure(text: "parse \"\(address)\"") }
        let host = try await NameResolver.address(of: url.host, for: process)
        let connection = try await process.network.connect(to: Endpoint(host, url.port))
        defer { connection.close() }
        let session = try await connection.startTLS(TLSClientOptions(serverName: url.host))
        let roots = PEM.decode(try read(Self.account + "ca.crt"), type: "CERTIFICATE")
        try CertificateVerifier(roots: roots).verifyServer(
            chain: session.peerCertificateChain, hostname: url.host, now: process.simulation.now)
        let headers = HTTPHeaders([
            ("Host", url.host), ("Authorization", "Bearer " + (try token)),
            ("Connection", "close"),
        ])
        try await HTTP1.writeRequest(
            HTTPRequest(method: "GET", target: url.target, headers: headers), to: connection)
        let reader = HTTP1.Reader(process.simulation, connection)
        let head = try await HTTP1.readResponseHead(from: reader)
        var body = try HTTP1.body(of: head, method: "GET", from: reader)
        var bytes: [UInt8] = []
        while let more = try await body.next() { bytes += more }
        guard head.status == 200 else {
            throw Failure(text: "\(head.status): \(String(decoding: bytes, as: UTF8.self))")
        }
        return bytes
    }
}
