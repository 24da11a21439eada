import Crypto
import Encoding

/// Hash functions (RFC 1321, RFC 3174, FIPS 180-4), for checksums only; no secret depends on them.
package enum Digest: Sendable {
    case md5, sha1, sha256, sha512

    /// The digest of `message`: 16, 20, 32 or 64 bytes.
    package func bytes(of message: [UInt8]) -> [UInt8] {
        switch self {
        case .md5: Array(Insecure.MD5.hash(data: message))
        case .sha1: Array(Insecure.SHA1.hash(data: message))
        case .sha256: Array(SHA256.hash(data: message))
        case .sha512: Array(SHA512.hash(data: message))
        }
    }

    /// The digest in lower-case hexadecimal.
    package func hex(_ message: [UInt8]) -> String {
        Hex.text(bytes(of: message))
    }
}
