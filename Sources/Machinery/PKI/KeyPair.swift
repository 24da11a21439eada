package import Simulation
import SwiftASN1
import Crypto
import X509

extension Identity {
    /// Parses an identity from the contents of a certificate file and a key file.
    ///
    /// - Throws: The message of Go's `tls.X509KeyPair`.
    package init(certificatePEM: String, keyPEM: String) throws(PKIError) {
        let chain = PEM.decode(certificatePEM, type: "CERTIFICATE")
        guard let leaf = chain.first.flatMap({ try? Certificate(derEncoded: $0) }) else {
            throw PKIError("tls: failed to find any PEM data in certificate input")
        }
        guard let raw = PEM.ed25519PrivateKey(keyPEM),
            let key = try? Curve25519.Signing.PrivateKey(rawRepresentation: raw)
        else { throw PKIError("tls: failed to find any PEM data in key input") }
        guard Certificate.PublicKey(key.publicKey) == leaf.publicKey else {
            throw PKIError("tls: private key does not match public key")
        }
        self.init(chain: chain, privateKey: raw)
    }

    /// The error that Go's `tls.X509KeyPair` gives for this certificate and key, or nil. Accepts any key type.
    package static func problem(certificatePEM: String, keyPEM: String) -> String? {
        guard
            let leaf = PEM.decode(certificatePEM, type: "CERTIFICATE").first.flatMap({
                try? Certificate(derEncoded: $0)
            })
        else {
            return "tls: failed to find any PEM data in certificate input"
        }
        guard keyPEM.contains("PRIVATE KEY-----") else {
            return "tls: failed to find any PEM data in key input"
        }
        let key =
            PEM.ed25519PrivateKey(keyPEM).flatMap {
                try? Curve25519.Signing.PrivateKey(rawRepresentation: $0)
            }.map { Certificate.PrivateKey($0) }
            ?? (try? Certificate.PrivateKey(pemEncoded: keyPEM))
        return key.map { $0.publicKey == leaf.publicKey } == false
            ? "tls: private key does not match public key" : nil
    }
}

extension CertificateAuthority {
    /// Parses an authority from the contents of `ca.crt` and `ca.key`.
    package convenience init(certificatePEM: String, keyPEM: String, simulation: Simulation) throws
    {
        let pair = try Identity(certificatePEM: certificatePEM, keyPEM: keyPEM)
        try self.init(certificate: pair.chain[0], key: pair.privateKey, simulation: simulation)
    }
}
