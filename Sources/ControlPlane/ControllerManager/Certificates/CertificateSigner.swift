import API
import Client
import Encoding
import Simulation

/// Signs certificate requests with the key of a certificate authority.
package protocol RequestSigner: Sendable {
    /// The subject of a certificate request (base64 of PEM); nil if the request is invalid.
    func subject(of request: String) -> RequestSubject?
    /// PEM text of the certificate, or nil if the request cannot be fulfilled.
    func sign(_ request: String, usages: [String], lifetime: Duration) -> String?
}

/// The subject of a certificate request.
package struct RequestSubject: Sendable {
    package var commonName: String
    package var organizations: [String]
    package var hasAlternativeNames: Bool

    package init(commonName: String, organizations: [String], hasAlternativeNames: Bool) {
        self.commonName = commonName
        self.organizations = organizations
        self.hasAlternativeNames = hasAlternativeNames
    }
}

/// Signs approved certificate requests for Kubernetes' own signers.
///
/// Upstream: kubernetes pkg/controller/certificates/signer/signer.go.
struct CertificateSigner: Reconciler {
    let requests: Informer<CertificateSigningRequest>
    let client: KubeClient
    let signer: any RequestSigner
    let lifetime: Duration

    static func start(
        _ informers: Informers, client: KubeClient, signer: any RequestSigner, lifetime: Duration,
        in group: inout TaskGroup<Void>
    ) {
        let requests = informers.certificateRequests
        let controller = Controller(
            "certificate-controller", of: CertificateSigningRequest.kind,
            simulation: client.simulation,
            reconciler: Self(requests: requests, client: client, signer: signer, lifetime: lifetime)
        )
        let queue = controller.queue
        requests.onChange { change in
            if case .deleted = change { return }
            queue.add(change.object.namespacedName)
        }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard var request = requests.get(name), request.isMarked("Approved"),
            !request.isMarked("Denied"), !request.isMarked("Failed"), request.certificate == nil,
            let rule = Self.rules[request.signerName]
        else { return .done }
        guard let subject = signer.subject(of: request.request),
            rule.problem(subject, request.usages) == nil
        else {
            return try await fail(&request)
        }
        let lifetime = min(
            Duration.seconds(request.expirationSeconds ?? Int.max / 2), self.lifetime
        )
        guard
            let certificate = signer.sign(
                request.request, usages: request.usages, lifetime: lifetime)
        else { return try await fail(&request) }
        request.value["status"]["certificate"] = .string(Base64.encode(Array(certificate.utf8)))
        try await client.updateStatus(request)
        return .done
    }

    /// Records the failure in the request's status, because no client is waiting for a response.
    private func fail(
        _ request: inout CertificateSigningRequest
    ) async throws(Status) -> ReconcileResult {
        let subject = signer.subject(of: request.request)
        let why =
            subject.flatMap { Self.rules[request.signerName]?.problem($0, request.usages) }
            ?? "the request cannot be fulfilled"
        var conditions = request.value["status"]["conditions"].array ?? []
        conditions.append([
            "type": "Failed", "status": "True", "reason": "SignerValidationFailure",
            "message": .string(why),
        ])
        request.value["status"]["conditions"] = .array(conditions)
        try await client.updateStatus(request)
        return .done
    }

    /// A signer's requirements for a request.
    private struct Rule: Sendable {
        var allowed: Set<String>
        var required: Set<String>
        var isForNodes = false
        var allowsAlternativeNames = false

        func problem(_ subject: RequestSubject, _ usages: [String]) -> String? {
            let other = usages.first { !allowed.contains($0) }
            let missing = required.sorted().first { !usages.contains($0) }
            if !isForNodes {
                if let other { return "invalid usage for client certificate: \(other)" }
                return missing.map { "missing required usage for client certificate: \($0)" }
            }
            if other != nil || missing != nil { return "usages did not match" }
            if subject.organizations != ["system:nodes"] {
                return "subject organization is not system:nodes"
            }
            if !subject.commonName.hasPrefix("system:node:") {
                return "subject common name does not begin with system:node:"
            }
            if subject.hasAlternativeNames != allowsAlternativeNames {
                return allowsAlternativeNames
                    ? "DNS or IP subjectAltName is required" : "DNS subjectAltNames are not allowed"
            }
            return nil
        }
    }

    private static let basic: Set<String> = ["digital signature", "key encipherment"]
    private static let rules: [String: Rule] = [
        "kubernetes.io/kube-apiserver-client": Rule(
            allowed: basic.union(["client auth"]), required: ["client auth"]),
        "kubernetes.io/kube-apiserver-client-kubelet": Rule(
            allowed: basic.union(["client auth"]), required: ["client auth", "digital signature"],
            isForNodes: true),
        "kubernetes.io/kubelet-serving": Rule(
            allowed: basic.union(["server auth"]), required: ["server auth", "digital signature"],
            isForNodes: true, allowsAlternativeNames: true),
    ]
}
