import Kubectl
import Machine
import PKI
import Simulation
import Userland

/// `kubeadm certs check-expiration`: reads the certificates below `/etc/kubernetes`.
///
/// Differs: the master has no `super-admin.conf`, no etcd peer certificate and no keys of CAs.
extension KubeadmProgram {
    func checkExpiration(_ call: Call) async throws {
        let leaves = [
            "admin.conf", "apiserver", "apiserver-etcd-client", "apiserver-kubelet-client",
            "controller-manager.conf",
            "etcd/healthcheck-client", "etcd/server", "front-proxy-client", "scheduler.conf",
        ]
        try await call.printTable(
            ["CERTIFICATE\tEXPIRES\tRESIDUAL TIME\tCERTIFICATE AUTHORITY\tEXTERNALLY MANAGED"]
                + leaves.map { row($0, withIssuer: true, call) }, padding: 3)
        try await call.print("")
        try await call.printTable(
            ["CERTIFICATE AUTHORITY\tEXPIRES\tRESIDUAL TIME\tEXTERNALLY MANAGED"]
                + ["ca", "etcd/ca", "front-proxy-ca"].map { row($0, withIssuer: false, call) },
            padding: 3)
    }

    private func row(_ file: String, withIssuer: Bool, _ call: Call) -> String {
        let name = file.replacing("/", with: "-")
        let pem =
            file.hasSuffix(".conf")
            ? try? KubectlProgram.config(at: "/etc/kubernetes/" + file, cluster, call.process)
                .clientCertificate
            : try? node.files.read("/etc/kubernetes/pki/\(file).crt")
        guard let subject = CertificateVerifier.subject(ofDER: Self.certificate(in: pem ?? []))
        else { return "!MISSING! \(name)\t\t\t\t" }
        let issuer = subject.issuerCommonName == "kubernetes" ? "ca" : subject.issuerCommonName
        let times = [
            TimeFormat.render(CivilTime(subject.notAfter), "%b %d, %Y %H:%M UTC"),
            Self.residual(call.simulation.now.duration(to: subject.notAfter)),
        ]
        return ([name] + times + (withIssuer ? [issuer] : []) + ["no"]).joined(separator: "\t")
    }
}
