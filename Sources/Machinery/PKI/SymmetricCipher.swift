import Crypto
import CryptoExtras
import FoundationEssentials

/// AES with one key. A message is the nonce followed by the ciphertext.
package struct SymmetricCipher: Sendable {
    /// The modes, named as in an EncryptionConfiguration.
    package enum Mode: String, Sendable { case aescbc, aesgcm }

    private let mode: Mode
    private let key: [UInt8]

    /// Nil unless `key` has 16, 24 or 32 bytes.
    package init?(_ mode: Mode, key: [UInt8]) {
        guard [16, 24, 32].contains(key.count) else { return nil }
        self.mode = mode
        self.key = key
    }

    /// The size of the nonce in bytes.
    package var nonceSize: Int { mode == .aescbc ? 16 : 12 }

    /// Encrypts `bytes`. GCM also authenticates `context`.
    package func seal(_ bytes: [UInt8], nonce: [UInt8], context: [UInt8]) throws -> [UInt8] {
        let key = SymmetricKey(data: key)
        if mode == .aescbc {
            return nonce + Array(try AES._CBC.encrypt(bytes, using: key, iv: .init(ivBytes: nonce)))
        }
        let box = try AES.GCM.seal(
            bytes, using: key, nonce: .init(data: nonce), authenticating: context)
        return nonce + Array(box.ciphertext) + Array(box.tag)
    }

    /// The plain bytes; nil if the message was not made with this key.
    package func open(_ message: [UInt8], context: [UInt8]) -> [UInt8]? {
        guard message.count > nonceSize else { return nil }
        let key = SymmetricKey(data: key)
        let plain =
            mode == .aescbc
            ? try? AES._CBC.decrypt(
                Array(message[nonceSize...]), using: key,
                iv: .init(ivBytes: Array(message[..<nonceSize])))
            : try? AES.GCM.open(.init(combined: message), using: key, authenticating: context)
        return plain.map { Array($0) }
    }
}
