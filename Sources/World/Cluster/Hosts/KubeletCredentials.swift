import API
import Client
import Encoding
import Kubeadm
import Kubectl
import Kubelet
import Machine
import PKI
import Settings
import Simulation

/// Creates a kubelet's client from `--kubeconfig`, or through a TLS bootstrap if that file is not usable.
///
/// ```
///   bootstrap token ─▶ CertificateSigningRequest ─▶ approved, signed ─▶ certificate ─▶ kubelet.conf
/// ```
/// Upstream: kubernetes pkg/kubelet/certificate/bootstrap/bootstrap.go.
struct KubeletCredentials: Sendable {
    let cluster: Cluster
    let process: Process
    let log: KubeletLog

    let settings: Settings

    func client() async throws(KubeletStartError) -> KubeClient {
        let bootstrap = settings.text("--bootstrap-kubeconfig")
        guard let path = settings.text("--kubeconfig") else {
            return KubeClient(
                transport: cluster.transport(from: process.network), simulation: process.simulation,
                userAgent: "kubelet")
        }
        do { return try client(from: path) } catch {
            guard let bootstrap else {
                throw failure("unable to load kubeconfig: \(error.text)")
            }
            if process.files.exists(path) {
                log.error(
                    "bootstrap.go:241", "Unhandled Error",
                    [
                        "err":
                            "unable to read existing bootstrap client config from \(path): \(error.text)"
                    ])
            }
            do {
                try await requestCertificate(
                    KubectlProgram.config(at: bootstrap, cluster, process), storingAt: path)
                return try client(from: path)
            } catch let error as KubectlError {
                throw failure("unable to load bootstrap kubeconfig: \(error.text)")
            } catch {
                throw failure(
                    "cannot create certificate signing request: \((error as? Status)?.message ?? "\(error)")"
                )
            }
        }
    }

    /// Renews the client certificate after 80% of its lifetime, and makes `client` use the new one.
    ///
    /// Upstream: kubernetes client-go/util/certificate/certificate_manager.go.
    func rotate(_ client: KubeClient) async {
        guard let path = settings.text("--kubeconfig") else { return }
        var earliest = process.simulation.now
        while let config = try? KubectlProgram.config(at: path, cluster, process),
            let own = CertificateVerifier.subject(
                ofDER: KubeadmProgram.certificate(in: config.clientCertificate ?? []))
        {
            let due = own.notBefore.advanced(by: own.notBefore.duration(to: own.notAfter) * 0.8)
            do { try await process.simulation.sleep(until: max(due, earliest)) } catch { return }
            earliest = process.simulation.now.advanced(by: Defaults.rotationPause)
            do {
                let identity = try await requestCertificate(config, storingAt: path)
                (client.transport as? ComponentTransport)?.show(identity.chain)
            } catch {
                log.error(
                    "certificate_manager.go:596",
                    "Failed while requesting a signed certificate from the control plane",
                    ["err": (error as? Status)?.message ?? "\(error)"])
            }
        }
    }

    private func client(from path: String) throws(KubectlError) -> KubeClient {
        try KubectlProgram.client(
            KubectlProgram.config(at: path, cluster, process), cluster, process)
    }

    @discardableResult
    private func requestCertificate(_ bootstrap: KubectlConfig, storingAt path: String) async throws
        -> Identity
    {
        let client = try KubectlProgram.client(bootstrap, cluster, process)
        let key = process.simulation.secretRandom("kubelet keys").bytes(32)
        let pem = try Applicant(
            subject: "/O=system:nodes/CN=system:node:" + process.machine.hostname, privateKey: key
        ).request()
        var request = CertificateSigningRequest(name: "")
        request.value["metadata"] = ["generateName": "csr-"]
        request.value["spec"] = [
            "request": .string(Base64.encode(Array(pem.utf8))),
            "signerName": "kubernetes.io/kube-apiserver-client-kubelet",
            "usages": ["digital signature", "client auth"],
        ]
        request = try await client.create(request)
        while request.certificate == nil {
            try await process.simulation.sleep(for: .seconds(1))
            request = try await client.get(name: request.metadata.name)
        }
        let signed = String(decoding: Base64.decode(request.certificate ?? "") ?? [], as: UTF8.self)
        let identity = Identity(chain: PEM.decode(signed, type: "CERTIFICATE"), privateKey: key)
        try KubeletFiles.store(
            identity,
            server: bootstrap.server,
            authority: bootstrap.certificateAuthority ?? [], at: path, in: process.files)
        return identity
    }

    private func failure(_ text: String) -> KubeletStartError {
        KubeletStartError("failed to run Kubelet: " + text)
    }
}
