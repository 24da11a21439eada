import Userland
import API
import AddOnSupport
import Client
import Encoding
import PKI
import Simulation

/// Reports whether each issuer is ready. Also approves and signs the requests that name these issuers.
struct Issuers: Sendable {
    /// The key that an issuer signs with.
    private enum Signer {
        /// The issuer signs with the request's own key.
        case selfSigned
        /// In the Secret, `tls.crt` gets the leaf certificate followed by `chain`, and `ca.crt` gets `root`.
        case authority(CertificateAuthority, chain: [[UInt8]], root: [UInt8])
    }

    private let container: AddOnContainer
    private let loops: Operator
    private let secrets: Informer<Secret>
    private let issuers: Informer<Issuer>
    private let clusterIssuers: Informer<ClusterIssuer>
    private var now: SimulatedInstant { container.simulation.now }

    init(_ container: AddOnContainer, _ loops: Operator, _ secrets: Informer<Secret>) {
        self.container = container
        self.loops = loops
        self.secrets = secrets
        issuers = loops.watch(Issuer.self)
        clusterIssuers = loops.watch(ClusterIssuer.self)
    }

    func addLoops(for requests: Informer<SigningRequest>) {
        let own = loops.reconcile(issuers) { try await report(on: $0) }
        let shared = loops.reconcile(clusterIssuers) { try await report(on: $0) }
        let waiting = loops.reconcile(requests) { try await answer($0) }
        secrets.onAnyChange {
            for issuer in issuers.list() { own.add(issuer.namespacedName) }
            for issuer in clusterIssuers.list() { shared.add(issuer.namespacedName) }
        }
        for source in [issuers, clusterIssuers, secrets] as [any ChangeSource] {
            source.onAnyChange {
                for request in requests.list() where !request.isSettled {
                    waiting.add(request.namespacedName)
                }
            }
        }
    }

    // MARK: - Issuers

    private func report(on issuer: some APIObject) async throws {
        for (field, _) in issuer.value["spec"]["ca"].object ?? Object() where field != "secretName"
        {
            container.announce("ca.\(field)")
        }
        for (field, _) in issuer.value["spec"]["selfSigned"].object ?? Object() {
            container.announce("selfSigned.\(field)")
        }
        var changed = issuer
        do {
            if case .authority = try signer(of: issuer) {
                changed.set("Ready", true, Cause("KeyPairVerified", "Signing CA verified"), at: now)
            } else {
                changed.set("Ready", true, Cause("IsReady", ""), at: now)
            }
        } catch { changed.set("Ready", false, error, at: now) }
        guard changed.value != issuer.value, let ready = changed.condition("Ready") else { return }
        _ = try await container.client.updateStatus(changed)
        guard !ready.text("message").isEmpty else { return }
        loops.events.record(
            issuer, changed.holds("Ready") ? .normal : .warning, reason: ready.text("reason"),
            message: ready.text("message"))
    }

    private func signer<Kind: APIObject>(of issuer: Kind) throws(Cause) -> Signer {
        let spec = issuer.value["spec"]
        if spec["selfSigned"] != nil { return .selfSigned }
        guard let name = spec["ca"]["secretName"].string else {
            let type = ["acme", "vault", "venafi"].first { spec[$0] != nil } ?? "such an"
            container.announce("the issuer type \(type)")
            throw Cause("NotSimulated", "Kubarium does not simulate the issuer type \(type)")
        }
        let namespace =
            Kind.isNamespaced
            ? issuer.metadata.namespace
            : container.process.flag("cluster-resource-namespace").last ?? "kube-system"
        let failure = "Error getting keypair for CA issuer: "
        guard let secret = secrets.get(namespace: namespace, name: name) else {
            throw Cause("ErrGetKeyPair", failure + "secrets \(GoText.quoted(name)) not found")
        }
        if secret.text("tls.key").contains("PRIVATE KEY-----"),
            PEM.ed25519PrivateKey(secret.text("tls.key")) == nil
        {
            container.announce("a CA with an RSA or ECDSA key from outside")
            throw Cause(
                "NotSimulated",
                "Kubarium signs only with Ed25519 keys, such as those that its own openssl makes")
        }
        let authority: CertificateAuthority
        do {
            authority = try CertificateAuthority(
                certificatePEM: secret.text("tls.crt"), keyPEM: secret.text("tls.key"),
                simulation: container.simulation)
        } catch { throw Cause("ErrGetKeyPair", failure + "\(error)") }
        guard CertificateFacts(certificate: authority.certificate)?.isAuthority == true else {
            throw Cause("ErrInvalidKeyPair", failure + "certificate is not a CA")
        }
        let own = PEM.decode(secret.text("tls.crt"), type: "CERTIFICATE")
        let intermediates = own.filter { der in
            CertificateFacts(certificate: der).map { $0.subject != $0.issuer } == true
        }
        let root =
            intermediates.count < own.count
            ? nil : PEM.decode(secret.text("ca.crt"), type: "CERTIFICATE").first
        return .authority(authority, chain: intermediates, root: root ?? own[own.count - 1])
    }

    // MARK: - Requests

    private func answer(_ request: SigningRequest) async throws {
        let reference = IssuerReference(of: request)
        guard !request.isSettled else { return }
        guard reference.group == certManagerGroup else {
            return container.announce("an external issuer of the group \(reference.group)")
        }
        var changed: SigningRequest = request
        var notes: [(EventRecorder.Severity, Cause)] = []
        if !request.holds("Approved") {
            let approval = Cause(
                certManagerGroup, "Certificate request has been approved by " + certManagerGroup)
            changed.set("Approved", true, approval, at: now)
            notes.append((.normal, approval))
        }
        do {
            let (chain, root) = try sign(request, by: reference)
            for (field, all) in [("certificate", chain), ("ca", [root])] {
                let text = all.map { PEM.encode($0, as: "CERTIFICATE") }.joined()
                changed.setStatus(field, .string(Base64.encode(Array(text.utf8))))
            }
            let message = "Certificate fetched from issuer successfully"
            changed.set("Ready", true, Cause("Issued", message), at: now)
            notes.append((.normal, Cause("CertificateIssued", message)))
        } catch {
            let hasFailed = error.reason == Self.signingError
            changed.set(
                "Ready", false, Cause(hasFailed ? "Failed" : "Pending", error.message), at: now)
            notes.append((hasFailed ? .warning : .normal, error))
        }
        guard changed.value != request.value else { return }
        _ = try await container.client.updateStatus(changed)
        for (severity, note) in notes {
            loops.events.record(request, severity, reason: note.reason, message: note.message)
        }
    }

    private static let signingError = "SigningError"

    private func sign(_ request: SigningRequest, by reference: IssuerReference) throws(Cause) -> (
        chain: [[UInt8]], root: [UInt8]
    ) {
        let namespace = request.metadata.namespace
        let spec = request.value["spec"] ?? [:]
        let found: (any APIObject)? =
            reference.kind == ClusterIssuer.kind
            ? clusterIssuers.get(name: reference.name)
            : issuers.get(namespace: namespace, name: reference.name)
        guard let issuer = found else {
            throw Cause(
                "IssuerNotFound",
                "Referenced \"\(reference.kind)\" not found: \(reference.kind.lowercased()).\(certManagerGroup) \"\(reference.name)\" not found"
            )
        }
        guard issuer.holds("Ready"), let signer = try? signer(of: issuer) else {
            throw Cause(
                "IssuerNotReady", "Referenced issuer does not have a Ready status condition")
        }
        do {
            guard let wish = CertificateRequest(base64: spec.text("request")) else {
                throw PKIError("error decoding certificate request PEM block")
            }
            func signed(by authority: CertificateAuthority) throws(PKIError) -> [UInt8] {
                try authority.sign(
                    wish, usages: CertificateSpec.usages(in: spec),
                    lifetime: CertificateSpec.duration(in: spec), isAuthority: spec["isCA"] == true,
                    backdating: .zero)
            }
            switch signer {
            case .authority(let authority, let chain, let root):
                return ([try signed(by: authority)] + chain, root)
            case .selfSigned:
                let name = request.metadata.annotation(SigningRequest.keyAnnotation) ?? ""
                guard let key = secrets.get(namespace: namespace, name: name)?.text("tls.key")
                else {
                    throw Cause("MissingSecret", "Referenced secret \(namespace)/\(name) not found")
                }
                let leaf = try signed(
                    by: CertificateAuthority(
                        selfSigning: wish, keyPEM: key, simulation: container.simulation))
                return ([leaf], leaf)
            }
        } catch {
            throw error as? Cause ?? Cause(Self.signingError, "Error signing certificate: \(error)")
        }
    }
}

extension SigningRequest {
    /// The annotation whose value is the name of the Secret that holds the request's private key.
    static let keyAnnotation = certManagerGroup + "/private-key-secret-name"

    var hasFailed: Bool { condition("Ready")["reason"] == "Failed" || holds("Denied") }

    /// Whether the request's status is final.
    var isSettled: Bool { holds("Ready") || hasFailed }
}
