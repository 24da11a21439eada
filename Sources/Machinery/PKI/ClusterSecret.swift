import Crypto
import Encoding
import Simulation

/// 256 random bits from which a cluster's authorities and its service account key are derived.
///
/// A cluster behind a real socket derives its keys from such a secret, not from its seed. A stored cluster keeps the
/// secret, and so has the same authorities at each start.
package struct ClusterSecret: Sendable {
    private static let byteCount = 32
    private let bytes: [UInt8]

    /// A new secret from the operating system's random numbers.
    package init() { bytes = RandomStream.system.bytes(Self.byteCount) }

    /// Reads `text`. Fails if the text is not a whole secret.
    package init?(text: String) {
        guard let bytes = Base64.decode(text.trimmed), bytes.count == Self.byteCount else {
            return nil
        }
        self.bytes = bytes
    }

    /// The form in which the secret is stored: one line of base64.
    package var text: String { Base64.encode(bytes) + "\n" }

    /// The 32 bytes of the private key called `name`. One key reveals nothing about another.
    func key(_ name: String) -> [UInt8] {
        let key = HKDF<SHA256>.deriveKey(
            inputKeyMaterial: SymmetricKey(data: bytes), info: Array(name.utf8),
            outputByteCount: Self.byteCount)
        return key.withUnsafeBytes { Array($0) }
    }
}
