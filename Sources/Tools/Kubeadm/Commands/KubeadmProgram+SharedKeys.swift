import API
import Client
import Encoding
import Machine
import PKI
import Simulation
import Userland

/// Transfers the shared control-plane keys to a new node. They are stored encrypted in the Secret `kubeadm-certs`.
///
/// Upstream: kubernetes cmd/kubeadm/app/phases/copycerts.
extension KubeadmProgram {
    private static let sharedSecret = "kubeadm-certs"

    func newCertificateKey() -> String {
        Hex.text(cluster.simulation.secretRandom("kubeadm").bytes(32))
    }

    /// `key` is in hexadecimal digits.
    static func cipher(_ key: String) throws(KubeadmError) -> SymmetricCipher {
        let bytes = key.matches(of: /[0-9a-fA-F]{2}/).compactMap { UInt8($0.0, radix: 16) }
        guard bytes.count == 32, key.utf8.count == 64,
            let cipher = SymmetricCipher(.aesgcm, key: bytes)
        else {
            throw KubeadmError(
                "certificateKey: Invalid value: \(GoText.quoted(key)): invalid certificate key size \(key.utf8.count / 2), "
                    + "the key must be an AES key of size 32")
        }
        return cipher
    }

    /// The Secret is owned by a token that expires after two hours, and is deleted with that token.
    func uploadCertificates(_ setup: NodeSetup, key: String, _ api: KubeadmAPI) async throws {
        try await api.call.print(
            "[upload-certs] Storing the certificates in Secret \"\(Self.sharedSecret)\" in the \"kube-system\" Namespace"
        )
        let cipher = try Self.cipher(key)
        let random = cluster.simulation.secretRandom("kubeadm")
        var shared = Secret(namespace: "kube-system", name: Self.sharedSecret).value
        for file in NodeSetup.sharedFiles {
            let path = "\(setup.pkiFolder)/\(file)"
            guard let bytes = try? node.files.read(path) else {
                throw KubeadmError("error uploading certs: open \(path): no such file or directory")
            }
            let sealed = try cipher.seal(bytes, nonce: random.bytes(cipher.nonceSize), context: [])
            shared["data"][file.replacing("/", with: "-")] = .string(Base64.encode(sealed))
        }
        let owner = try secret(
            of: newToken(), life: "2h",
            description: "Proxy for managing TTL for the kubeadm-certs secret", isUsable: false)
        try await api.apply([owner])
        if let name = owner["metadata"]["name"].string,
            let stored = try await api.client?.get(
                Secret.self, namespace: "kube-system", name: name)
        {
            shared["metadata"]["ownerReferences"] = [
                [
                    "apiVersion": "v1", "kind": "Secret", "name": .string(name),
                    "uid": .string(stored.metadata.uid),
                    "controller": true, "blockOwnerDeletion": true,
                ]
            ]
        }
        try await api.apply([shared] + Manifest.documents(Embedded.certificatesAccess))
    }

    func downloadCertificates(key: String, _ client: KubeClient, _ call: Call) async throws {
        let place = "in the \"kube-system\" Namespace"
        try await call.print(
            "[download-certs] Downloading the certificates in Secret \"\(Self.sharedSecret)\" \(place)"
        )
        let cipher = try Self.cipher(key)
        let failure = "error downloading certs: "
        let shared: Secret
        do {
            shared = try await client.get(namespace: "kube-system", name: Self.sharedSecret)
        } catch {
            throw KubeadmError(
                failure + "error downloading the secret: "
                    + (error.reason != .notFound
                        ? error.message
                        : "Secret \"\(Self.sharedSecret)\" was not found \(place). This Secret might have expired. Please, run "
                            + "`kubeadm init phase upload-certs --upload-certs` on a control plane to generate a new one")
            )
        }
        let texts = try NodeSetup.sharedFiles.map { file in
            guard
                let bytes = cipher.open(
                    shared.bytes(file.replacing("/", with: "-")) ?? [], context: [])
            else {
                throw KubeadmError(
                    failure
                        + "error decoding secret data with provided key: cipher: message authentication failed"
                )
            }
            return String(decoding: bytes, as: UTF8.self)
        }
        try await call.print(
            "[download-certs] Saving the certificates to the folder: \"\(NodeSetup.pki)\"")
        for (file, text) in zip(NodeSetup.sharedFiles, texts) {
            try node.files.put(
                "\(NodeSetup.pki)/\(file)", text, mode: file.hasSuffix(".crt") ? 0o644 : 0o600)
        }
    }
}
