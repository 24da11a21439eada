import Encoding
import Crypto
import FoundationEssentials
package import Simulation

/// Signs and checks JSON Web Tokens (RFC 7519) with the cluster's service-account key.
///
/// The claims are opaque JSON bytes, made and read by the API server. No JWT library is used, because the claims must
/// stay in the caller's order. Otherwise one seed would not give the same token everywhere.
///
/// Service account tokens are signed with EdDSA (RFC 8037), because RS256 needs an RSA key and ES256 needs a random
/// number for each signature.
package struct SignedTokenKey: Sendable {
    private let key: Curve25519.Signing.PrivateKey
    /// The `kid` of the header: the hash of the public key.
    package let identifier: String

    /// RFC 8410: the algorithm 1.3.101.112, and the head of a bit string of 32 bytes.
    private static let publicKeyHead: [UInt8] = [
        0x30, 0x2a, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x03, 0x21, 0x00,
    ]

    /// A key that is derived from `secret`, or else drawn from `simulation`.
    package init(simulation: Simulation, secret: ClusterSecret? = nil) throws(PKIError) {
        let name = "pki service-account"
        try self.init(raw: secret?.key(name) ?? simulation.secretRandom(name).bytes(32))
    }

    /// The key in the text of `sa.key`.
    package init(pem: String) throws(PKIError) {
        guard let raw = PEM.ed25519PrivateKey(pem) else {
            throw PKIError("data does not contain a valid RSA or ECDSA private key")
        }
        try self.init(raw: raw)
    }

    private init(raw: [UInt8]) throws(PKIError) {
        do { key = try Curve25519.Signing.PrivateKey(rawRepresentation: raw) } catch {
            throw PKIError("cannot make the service-account key: \(error)")
        }
        identifier = Base64.encodeURL(
            Array(SHA256.hash(data: key.publicKey.rawRepresentation)))
    }

    /// `header.claims.signature`.
    package func sign(claims: [UInt8]) throws(PKIError) -> String {
        let header = #"{"alg":"EdDSA","kid":"\#(identifier)"}"#
        let signed = Base64.encodeURL(Array(header.utf8)) + "." + Base64.encodeURL(claims)
        do {
            let signature = try key.signature(for: Array(signed.utf8))
            return signed + "." + Base64.encodeURL(Array(signature))
        } catch { throw PKIError("cannot sign a token: \(error)") }
    }

    /// The claims of a token with a valid signature; nil for any other text.
    package func verify(_ token: String) -> [UInt8]? { Self.claims(of: token, by: publicKey) }

    /// The claims of `token`, if the holder of `publicKey` (32 bytes) has signed it.
    package static func claims(of token: String, by publicKey: [UInt8]) -> [UInt8]? {
        let parts = token.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count == 3, let signature = Base64.decodeURL(parts[2]),
            let key = try? Curve25519.Signing.PublicKey(rawRepresentation: publicKey),
            key.isValidSignature(signature, for: Array("\(parts[0]).\(parts[1])".utf8))
        else { return nil }
        return unverifiedClaims(of: token)
    }

    /// The claims of `token`, without checking the signature.
    package static func unverifiedClaims(of token: String) -> [UInt8]? {
        let parts = token.split(separator: ".", omittingEmptySubsequences: false)
        return parts.count == 3 ? Base64.decodeURL(parts[1]) : nil
    }

    /// Whether the holder of `publicKey` has signed `token`.
    package static func verify(_ token: String, publicKey: [UInt8]) -> Bool {
        claims(of: token, by: publicKey) != nil
    }

    /// The public key, 32 bytes, for `/openid/v1/jwks`.
    package var publicKey: [UInt8] { Array(key.publicKey.rawRepresentation) }

    /// The text of `sa.key`.
    package var privateKeyPEM: String {
        Identity(chain: [], privateKey: Array(key.rawRepresentation)).privateKeyPEM
    }

    /// The text of `sa.pub`.
    package var publicKeyPEM: String {
        PEM.encode(Self.publicKeyHead + publicKey, as: "PUBLIC KEY")
    }

    /// The public keys in PEM text, including the public half of a private key.
    package static func publicKeys(in pem: String) -> [[UInt8]] {
        let keys = PEM.decode(pem, type: "PUBLIC KEY").filter { $0.starts(with: publicKeyHead) }
        return keys.map { Array($0.dropFirst(publicKeyHead.count)) }
            + [try? Self(pem: pem).publicKey].compactMap(\.self)
    }
}
