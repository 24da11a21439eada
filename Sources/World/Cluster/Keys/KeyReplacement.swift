import API
import Client
import Encoding
import Etcd
import Machine
import PKI
import Simulation

/// Replaces a stored cluster's seed-derived keys with keys derived from the cluster's secret, both
/// in files and in API objects.
///
/// A cluster rewrites its certificates at each start, except in files that a user or kubeadm has
/// changed, such as `~/.kube/config` after `kubectl config set-context`. Such files and a few
/// objects still hold certificates from the seed-derived CAs, which the cluster no longer trusts.
///
/// - Invariant: The replacement is idempotent. It runs at each start, which also completes a
///   replacement that a crash has interrupted.
struct KeyReplacement: Sendable {
    private typealias Authorities = (seeded: CertificateAuthority, current: CertificateAuthority)

    /// Pairs of an old PEM block and its replacement.
    private typealias Substitutions = [(old: String, new: String)]

    /// A file with more bytes than this is assumed to be neither a kubeconfig nor a certificate.
    private static let largestFile = 256 << 10
    /// The prefix of PEM text, both plain and base64-encoded as in a kubeconfig.
    private static let markers = ["-----BEGIN ", "LS0tLS1CRUdJTi"]

    private let authorities: [Authorities]
    private let seededAccountKey: SignedTokenKey
    /// The substitutions for the CAs' certificates and keys, and for the service account key.
    private let rootSubstitutions: Substitutions
    private let simulation: Simulation

    /// - Parameter origin: The seed and the time of the cluster's first start.
    init(from origin: DiskOrigin, to pki: ClusterPKI, _ simulation: Simulation) throws(PKIError) {
        let birth = Simulation(seed: origin.seed, start: origin.start)
        var authorities: [Authorities] = []
        for current in [pki.authority, pki.etcdAuthority, pki.frontProxyAuthority] {
            let seeded = try CertificateAuthority(commonName: current.commonName, simulation: birth)
            authorities.append((seeded, current))
        }
        let accountKey = try SignedTokenKey(simulation: birth)
        var substitutions: Substitutions = [
            (accountKey.privateKeyPEM, pki.serviceAccountKey.privateKeyPEM),
            (accountKey.publicKeyPEM, pki.serviceAccountKey.publicKeyPEM),
        ]
        for (seeded, current) in authorities {
            substitutions.append((seeded.certificatePEM, current.certificatePEM))
            substitutions.append((seeded.privateKeyPEM, current.privateKeyPEM))
        }
        self.authorities = authorities
        seededAccountKey = accountKey
        rootSubstitutions = substitutions
        self.simulation = simulation
    }

    // MARK: - Files

    /// Rewrites each restored file of a machine if the file holds a seed-derived key or certificate.
    ///
    /// A certificate is reissued with a new key if its current key is on the same machine.
    func apply(to files: FileSystem, restored: [(path: String, record: FileRecord)]) throws {
        var texts: [(path: String, text: String)] = []
        for (path, record) in restored {
            guard case .file(let bytes) = record.content, bytes.count <= Self.largestFile,
                let text = String(validating: bytes, as: UTF8.self),
                Self.markers.contains(where: { text.hasPart($0) })
            else { continue }
            texts.append((path, text))
        }
        let pem = texts.flatMap { [$0.text] + Self.encodedParts(of: $0.text).map(\.pem) }
        let substitutions =
            try rootSubstitutions + reissuedIdentities(in: pem.joined(separator: "\n"))
        for (path, text) in texts {
            let new = Self.rewrite(text, substitutions)
            if new != text { try files.write(path, Array(new.utf8)) }
        }
    }

    private func reissuedIdentities(in pem: String) throws(PKIError) -> Substitutions {
        let keys = PEM.decode(pem, type: "PRIVATE KEY").map { PEM.encode($0, as: "PRIVATE KEY") }
        // Several certificates may share a key.
        var newKeys: [String: [UInt8]] = [:]
        var substitutions: Substitutions = []
        for certificate in PEM.decode(pem, type: "CERTIFICATE") {
            let text = PEM.encode(certificate, as: "CERTIFICATE")
            guard let issuer = authorities.first(where: { $0.seeded.hasSigned(certificate) }),
                certificate != issuer.seeded.certificate,
                let key = keys.first(where: {
                    (try? Identity(certificatePEM: text, keyPEM: $0)) != nil
                })
            else { continue }
            let newKey = newKeys[key] ?? simulation.secretRandom("new keys").bytes(32)
            newKeys[key] = newKey
            let identity = Identity(
                chain: [try issuer.current.reissue(certificate, for: newKey)], privateKey: newKey)
            substitutions += [(text, identity.certificatePEM), (key, identity.privateKeyPEM)]
        }
        return substitutions
    }

    // MARK: - Objects

    /// Updates the ConfigMaps that publish the authorities, and the tokens that Secrets hold.
    func apply(through client: KubeClient) async throws(Status) {
        let accountTokens = "type=kubernetes.io/service-account-token"
        for secret in try await client.list(Secret.self, fieldSelector: accountTokens).items {
            let token = String(decoding: secret.bytes("token") ?? [], as: UTF8.self)
            guard seededAccountKey.verify(token) != nil else { continue }
            // The token controller signs a new token for a Secret whose token is empty.
            try await patch(secret, data: ["token": ""], client)
        }
        var outdated: [(map: ConfigMap, data: [String: String])] = []
        for name in ["kube-root-ca.crt", "cluster-info", "extension-apiserver-authentication"] {
            let selector = "metadata.name=" + name
            for map in try await client.list(ConfigMap.self, fieldSelector: selector).items {
                let data = map.data.mapValues { Self.rewrite($0, rootSubstitutions) }
                    .filter { $0.value != map.data[$0.key] }
                if !data.isEmpty { outdated.append((map, data)) }
            }
        }
        // A bootstrap token does not show whether it was derived from the seed. So replace the tokens
        // if one of these ConfigMaps still holds an old CA, and update the ConfigMaps only afterwards.
        if !outdated.isEmpty { try await replaceBootstrapTokens(client) }
        for (map, data) in outdated { try await patch(map, data: data, client) }
    }

    private func replaceBootstrapTokens(_ client: KubeClient) async throws(Status) {
        let secrets = try await client.list(
            Secret.self, namespace: "kube-system",
            fieldSelector: "type=" + BootstrapToken.secretType)
        for secret in secrets.items {
            let token = simulation.secretRandom("kubeadm").nameSuffix(16)
            try await patch(
                secret, data: ["token-secret": Base64.encode(Array(token.utf8))], client)
        }
    }

    /// Sets entries of `object`'s data. A controller may have changed or deleted the object since it was read, so
    /// this sends a patch, and ignores a missing object.
    private func patch<Kind: APIObject>(
        _ object: Kind, data: [String: String], _ client: KubeClient
    ) async throws(Status) {
        do {
            try await client.patch(
                Kind.self, namespace: object.metadata.namespace, name: object.metadata.name,
                ["data": Value(stringMap: data)])
        } catch {
            guard error.reason == .notFound else { throw error }
        }
    }

    // MARK: - Text

    /// Finds and decodes the base64-encoded PEM blocks in `text`. A kubeconfig contains such blocks.
    private static func encodedParts(of text: String) -> [(encoded: String, pem: String)] {
        text.matches(of: /LS0tLS1CRUdJTi[A-Za-z0-9+\/=]+/).compactMap { match in
            let encoded = String(match.output)
            return Base64.decode(encoded).map { (encoded, String(decoding: $0, as: UTF8.self)) }
        }
    }

    private static func rewrite(_ text: String, _ substitutions: Substitutions) -> String {
        func substituted(_ pem: String) -> String {
            substitutions.reduce(pem) {
                $0.hasPart($1.old) ? $0.replacing($1.old, with: $1.new) : $0
            }
        }
        return encodedParts(of: text).reduce(substituted(text)) { text, part in
            let new = substituted(part.pem)
            return new == part.pem
                ? text : text.replacing(part.encoded, with: Base64.encode(Array(new.utf8)))
        }
    }
}
