import API
import Client
import Encoding
import Kubectl
import Kubelet
import Machine
import PKI
import Simulation

/// Gives a kubelet its client: from `--kubeconfig`, or after a TLS bootstrap if that is not usable.
///
/// ```
///   bootstrap token ─▶ CertificateSigningRequest ─▶ approved, signed ─▶ certificate ─▶ kubelet.conf
/// ```
/// Upstream: kubernetes pkg/kubelet/certificate/bootstrap/bootstrap.go.
/// Differs: the kubelet does not rotate its certificate.
struct KubeletCredentials {
    let cluster: Cluster
    let process: Process
    let log: KubeletLog

    func client(_ options: KubeletOptions) async throws(KubeletStartError) -> KubeClient {
        guard let path = options["kubeconfig"] else {
            return KubeClient(
                transport: cluster.transport(from: process.network), simulation: process.simulation,
                userAgent: "kubelet")
        }
        do { return try client(from: path) } catch {
            guard let bootstrap = options["bootstrap-kubeconfig"] else {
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

    private func client(from path: String) throws(KubectlError) -> KubeClient {
        try KubectlProgram.client(
            KubectlProgram.config(at: path, cluster, process), cluster, process)
    }

    private func requestCertificate(_ bootstrap: KubectlConfig, storingAt path: String) async throws
    {
        let client = try KubectlProgram.client(bootstrap, cluster, process)
        let key = process.simulation.random("kubelet keys").bytes(32)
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
        try KubeletFiles.store(
            Identity(chain: PEM.decode(signed, type: "CERTIFICATE"), privateKey: key),
            server: bootstrap.server,
            authority: bootstrap.certificateAuthority ?? [], at: path, in: process.files)
    }

    private func failure(_ text: String) -> KubeletStartError {
        KubeletStartError("failed to run Kubelet: " + text)
    }
}
