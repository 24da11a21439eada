import Digests
import PKI
import Userland

/// The commands that compute the hash of a CA's public key. `kubeadm join` needs this hash.
///
/// Differs: `openssl rsa -pubin` also takes an Ed25519 key, because a cluster's CA has one.
extension OpenSSLProgram {
    func convertPublicKey(_ arguments: Arguments, _ call: Call) async throws {
        guard arguments["pubin"] != nil else {
            throw AppletFailure.unsupported("reading a private key (without -pubin)")
        }
        let pem = try await call.text(of: arguments["in"] ?? "-")
        guard let key = PEM.decode(pem, type: "PUBLIC KEY").first else {
            throw AppletFailure("Could not read public key from \(arguments["in"] ?? "<stdin>")")
        }
        switch arguments["outform"]?.lowercased() ?? "pem" {
        case "pem": try await write(PEM.encode(key, as: "PUBLIC KEY"), to: nil, call)
        case "der": try await call.write(key)
        case let format: throw AppletFailure.unsupported("the format \(format)")
        }
    }

    func digest(_ arguments: Arguments, _ call: Call) async throws {
        let hash = Digest.sha256.hex(try await call.content(arguments[""] ?? "-"))
        try await call.print("SHA2-256(\(arguments[""] ?? "stdin"))= \(hash)")
    }
}
