import Crypto
import Encoding

/// Signs a text with a shared secret: a JSON Web Signature (RFC 7515) with HMAC-SHA-256. The
/// payload is left out, since the verifier already has it.
package enum DetachedSignature {
    /// Returns `header..signature`. The header identifies the secret by `keyID`.
    package static func make(of payload: [UInt8], keyID: String, secret: [UInt8]) -> String {
        let header = Base64.encodeURL(Array(#"{"alg":"HS256","kid":"\#(keyID)"}"#.utf8))
        let signed = Array("\(header).\(Base64.encodeURL(payload))".utf8)
        let code = HMAC<SHA256>.authenticationCode(for: signed, using: SymmetricKey(data: secret))
        return "\(header)..\(Base64.encodeURL(Array(code)))"
    }
}
