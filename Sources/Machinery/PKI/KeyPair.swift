package import Simulation
import SwiftASN1
import Crypto
import X509

extension Identity {
    /// The identity in the texts of a certificate's file and a key's file.
    ///
    /// **Throws** the message of Go's `tls.X509KeyPair`.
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
}

extension CertificateAuthority {
    /// The authority in the texts of `ca.crt` and `ca.key`.
    package convenience init(certificatePEM: String, keyPEM: String, simulation: Simulation) throws
    {
        let pair = try Identity(certificatePEM: certificatePEM, keyPEM: keyPEM)
        try self.init(certificate: pair.chain[0], key: pair.privateKey, simulation: simulation)
    }
}
