import API
import Client
import Encoding
import Kubectl
import Machine
import PKI
import Simulation
import Userland

/// `kubeadm certs`: shows and renews the certificates below `/etc/kubernetes`.
///
/// Upstream: kubernetes cmd/kubeadm/app/cmd/certs.go.
extension KubeadmProgram {
    private static let pki = NodeSetup.pki + "/"

    func checkExpiration(_ arguments: [String], _ call: Call) async throws {
        _ = try Options(arguments, "")
        _ = try await configurationOrDefault("check-expiration", call)
        let leaves = KubeadmCertificate.all.map {
            row($0.file, issuer: $0.authority, call)
        }
        try await call.printTable(
            ["CERTIFICATE\tEXPIRES\tRESIDUAL TIME\tCERTIFICATE AUTHORITY\tEXTERNALLY MANAGED"]
                + leaves,
            padding: 3)
        try await call.print("")
        try await call.printTable(
            ["CERTIFICATE AUTHORITY\tEXPIRES\tRESIDUAL TIME\tEXTERNALLY MANAGED"]
                + ["ca", "etcd/ca", "front-proxy-ca"].map { row($0, issuer: nil, call) },
            padding: 3)
    }

    private func row(_ file: String, issuer: String?, _ call: Call) -> String {
        let name = file.replacing("/", with: "-")
        guard let subject = subject(of: file, call) else { return "!MISSING! \(name)\t\t\t\t" }
        let times = [
            TimeFormat.render(CivilTime(subject.notAfter), "%b %d, %Y %H:%M UTC"),
            Self.residual(call.simulation.now.duration(to: subject.notAfter)),
        ]
        let authority = issuer.map { [$0.replacing("/", with: "-")] } ?? []
        return ([name] + times + authority + [isExternal(issuer ?? file) ? "yes" : "no"]).joined(
            separator: "\t")
    }

    /// A CA is external if its key is not on this machine.
    private func isExternal(_ authority: String) -> Bool {
        node.files.exists("\(Self.pki)\(authority).crt")
            && !node.files.exists("\(Self.pki)\(authority).key")
    }

    private func subject(of file: String, _ call: Call) -> CertificateVerifier.Subject? {
        let pem =
            file.hasSuffix(".conf")
            ? try? cluster.kubeconfig(at: "/etc/kubernetes/" + file, call.process)
                .clientCertificate
            : try? node.files.read("\(Self.pki)\(file).crt")
        return CertificateVerifier.subject(ofDER: Self.certificate(in: pem ?? []))
    }

    func renew(_ arguments: [String], _ call: Call) async throws {
        let options = try Options(arguments, "c:", long: ["config": "c"])
        let chosen = KubeadmCertificate.all.filter {
            options.operands == ["all"] || options.operands == [$0.name]
        }
        guard !chosen.isEmpty else {
            let names = KubeadmCertificate.all.map(\.name).joined(separator: ", ")
            throw KubeadmError("name what to renew: all, \(names)")
        }
        let configuration =
            if let path = options["c"] {
                KubeadmConfiguration(
                    node, cluster: try await documents(inFile: path, call)[.cluster] ?? [:])
            } else {
                try await configurationOrDefault("renew", call)
            }
        for certificate in chosen {
            guard !isExternal(certificate.authority) else {
                try await call.print(
                    "Detected external \(certificate.authority), certificate \(certificate.title) can't be renewed"
                )
                continue
            }
            let isThere = try renew(certificate, as: configuration, call)
            let text = "certificate \(certificate.title)"
            try await call.print(isThere ? text + " renewed" : "MISSING! " + text)
        }
        guard chosen.count > 1 else { return }
        try await call.print([
            "",
            "Done renewing certificates. You must restart the kube-apiserver, kube-controller-manager, "
                + "kube-scheduler and etcd, so that they can use the new certificates.",
        ])
    }

    /// Reissues a certificate with a new key and the same names. Returns false if the certificate is missing or its CA
    /// is external.
    @discardableResult
    func renew(
        _ certificate: KubeadmCertificate, as configuration: KubeadmConfiguration, _ call: Call
    ) throws
        -> Bool
    {
        guard let old = subject(of: certificate.file, call), !isExternal(certificate.authority)
        else { return false }
        let authority = try setup(configuration).authority(certificate.authority)
        let identity = try authority.issue(
            commonName: old.commonName, organizations: old.organizations, names: old.dnsNames,
            addresses: old.addresses, for: certificate.purpose,
            lifetime: configuration.certificateLifetime ?? PKI.Defaults.leafLifetime)
        guard certificate.isKubeconfig else {
            try setup(configuration).putPair(
                Self.pki + certificate.file, identity.certificatePEM, identity.privateKeyPEM)
            return true
        }
        let path = "/etc/kubernetes/" + certificate.file
        let text = KubeconfigText(
            server: try cluster.kubeconfig(at: path, call.process).server,
            authorityPEM: authority.certificatePEM, user: old.commonName, identity: identity)
        try node.files.put(path, text.yaml, mode: 0o600)
        return true
    }
}
