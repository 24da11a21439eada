import API
import Encoding
import Machine
import PKI
import PodNetwork
import Simulation

/// `agnhost test-service-account-issuer-discovery`: verifies a service account token as a third
/// party would, with the keys that its issuer publishes.
///
/// ```
/// token ─▶ iss ─▶ ISSUER/.well-known/openid-configuration ─▶ jwks_uri ─▶ key ─▶ signature, audience
/// ```
/// The pod's own account must be allowed to read those two documents.
struct IssuerDiscovery: Sendable {
    private let process: Process
    private let audience: String
    private let tokenPath: String

    private typealias Failure = AccountClient.Failure

    init(_ process: Process, _ flags: AgnhostFlags) {
        self.process = process
        audience = flags["audience"] ?? ""
        tokenPath = flags["token-path"] ?? "/var/run/secrets/tokens/sa-token"
    }

    func run() async -> Int32 {
        do {
            try await validate()
            return 0
        } catch {
            await log("failed to validate: \((error as? Failure)?.text ?? "\(error)")")
            return 1
        }
    }

    private func log(_ text: String) async {
        let time = TimeFormat.render(CivilTime(process.simulation.now), "%Y/%m/%d %H:%M:%S")
        try? await process.error.write("\(time) \(text)\n")
    }

    private func validate() async throws {
        let token = try AccountClient(process: process).read(tokenPath)
        await log("OK: Got token")
        let parts = token.split(separator: ".")
        guard parts.count == 3, let claims = Base64.decodeURL(parts[1]),
            let issuer = try JSONParser.parse(claims)["iss"].string
        else { throw Failure(text: "the token is no JSON Web Token") }
        await log("OK: got issuer \(issuer)")
        let provider = try await get(issuer + "/.well-known/openid-configuration")
        guard provider["issuer"].string == issuer, let address = provider["jwks_uri"].string else {
            throw Failure(text: "oidc: issuer did not match the issuer returned by provider")
        }
        await log("OK: Constructed OIDC provider for issuer \(issuer)")
        let keys = (try await get(address)["keys"].array ?? []).compactMap {
            $0["x"].string.flatMap { Base64.decodeURL($0[...]) }
        }
        guard keys.contains(where: { SignedTokenKey.verify(token, publicKey: $0) }) else {
            throw Failure(text: "failed to verify signature: no key of the issuer fits")
        }
        await log("OK: Validated signature on JWT")
        let audiences = try JSONParser.parse(claims)["aud"].array ?? []
        guard audience.isEmpty || audiences.contains(.string(audience)) else {
            throw Failure(text: "oidc: expected audience \"\(audience)\" got \(audiences)")
        }
        await log("OK: Got valid claims from token!")
    }

    /// Fetches a JSON document from the cluster's API server.
    private func get(_ address: String) async throws -> Value {
        try JSONParser.parse(try await AccountClient(process: process).get(address))
    }
}
