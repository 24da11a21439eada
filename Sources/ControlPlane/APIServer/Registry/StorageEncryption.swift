package import API
import Encoding
import Etcd
import PKI
import Simulation

/// Encrypts objects on their way to etcd, as `--encryption-provider-config` says.
///
/// A resource's first provider encrypts new data. All of its providers are tried for decryption.
///
/// Upstream: kubernetes apiserver/pkg/server/options/encryptionconfig, pkg/storage/value.
/// Differs: of the encryption providers only `aescbc`, `aesgcm` and `identity` exist; the API server
/// refuses the others by name.
package struct StorageEncryption: Sendable {
    /// One key of a provider; `identity` has neither prefix nor cipher.
    private struct Transformer: Sendable {
        var prefix: [UInt8] = []
        var cipher: SymmetricCipher?

        func wrote(_ bytes: [UInt8]) -> Bool {
            cipher == nil ? !bytes.starts(with: "k8s:enc:".utf8) : bytes.starts(with: prefix)
        }
    }

    private var rules: [(resources: [String], transformers: [Transformer])] = []

    /// Encrypts nothing.
    package init() {}

    /// Reads an EncryptionConfiguration.
    package init(_ file: Value) throws(Status) {
        guard file["kind"] == "EncryptionConfiguration", let entries = file["resources"].array
        else {
            throw .badRequest("the file must be an EncryptionConfiguration with resources")
        }
        for (index, entry) in entries.enumerated() {
            var transformers: [Transformer] = []
            for (number, provider) in (entry["providers"].array ?? []).enumerated() {
                transformers += try Self.transformers(
                    provider, "resources[\(index)].providers[\(number)]")
            }
            guard !transformers.isEmpty else {
                throw .badRequest(
                    "resources[\(index)].providers: Required value: at least one provider is required"
                )
            }
            rules.append(((entry["resources"].array ?? []).compactMap(\.string), transformers))
        }
    }

    private static func transformers(_ provider: Value, _ path: String) throws(Status)
        -> [Transformer]
    {
        let name = provider.object?.names.first ?? ""
        if name == "identity" { return [Transformer()] }
        guard let mode = SymmetricCipher.Mode(rawValue: name) else {
            throw .badRequest(
                "\(path): the provider \(GoText.quoted(name)) is not supported by Kubarium; use aescbc, aesgcm or identity"
            )
        }
        guard let keys = provider[name]["keys"].array, !keys.isEmpty else {
            throw .badRequest("\(path).\(name).keys: Required value: at least one keys is required")
        }
        return try keys.enumerated().map { index, key throws(Status) in
            let field = "\(path).\(name).keys[\(index)].secret: Invalid value: \"REDACTED\": "
            guard let secret = key["secret"].string.flatMap({ Base64.decode($0) }) else {
                throw .badRequest(field + "secrets must be base64 encoded")
            }
            guard let cipher = SymmetricCipher(mode, key: secret) else {
                throw .badRequest(
                    field
                        + "secret is not of the expected length, got \(secret.count), expected one of [16 24 32]"
                )
            }
            return Transformer(
                prefix: Array("k8s:enc:\(name):v1:\(key["name"].string ?? ""):".utf8),
                cipher: cipher)
        }
    }

    private func transformers(of resource: ServedResource) -> [Transformer]? {
        rules.first { rule in
            ["\(resource.groupResource)", "*." + resource.resource.group, "*.*"].contains(
                where: rule.resources.contains)
        }?.transformers
    }

    func covers(_ resource: ServedResource) -> Bool { transformers(of: resource) != nil }

    /// The payload to store in etcd for `object`.
    func payload(
        _ object: StoredObject, of resource: ServedResource, key: String, _ random: RandomStream
    ) throws(Status) -> any StoredPayload {
        guard let writer = transformers(of: resource)?.first, let cipher = writer.cipher else {
            return object
        }
        do {
            return BytesPayload(
                writer.prefix
                    + (try cipher.seal(
                        object.bytes, nonce: random.bytes(cipher.nonceSize),
                        context: Array(key.utf8))))
        } catch { throw .internalError("\(error)") }
    }

    /// The object in a record of etcd; nil if it cannot be read.
    func value(of record: KeyValue, _ resource: ServedResource) -> Value? {
        guard let transformers = transformers(of: resource) else {
            return StoredObject.value(of: record.value)
        }
        let bytes = record.value.bytes
        guard let reader = transformers.first(where: { $0.wrote(bytes) }) else { return nil }
        guard let cipher = reader.cipher else { return StoredObject.value(of: record.value) }
        return cipher.open(
            Array(bytes[reader.prefix.count...]), context: Array(record.key.description.utf8)
        ).flatMap { StoredObject.value(of: BytesPayload($0)) }
    }

    /// Whether the record was written without the current key. If so, even a no-op update must rewrite the record.
    func isStale(_ record: KeyValue, _ resource: ServedResource) -> Bool {
        transformers(of: resource)?.first?.wrote(record.value.bytes) == false
    }

    /// Explains why `value(of:_:)` returned nil.
    func problem(with record: KeyValue, _ resource: ServedResource) -> String {
        let bytes = record.value.bytes
        guard let transformers = transformers(of: resource) else {
            return Transformer().wrote(bytes)
                ? "the value at \(record.key) is not an object"
                : "identity transformer tried to read encrypted data"
        }
        return transformers.contains { $0.wrote(bytes) }
            ? "invalid padding on input" : "no matching prefix found"
    }
}
