import Encoding
import API
import Client
import Machine
import PKI
import Simulation

/// Authenticates and authorizes requests to the kubelet's port. Clients present a certificate from
/// the cluster's CA or a token; the API server authorizes them.
///
/// ```
///   /pods by bob ──▶ TokenReview or certificate ──▶ SubjectAccessReview: get nodes/pods,
///   nodes/proxy
/// ```
/// In kubeadm's configuration, anonymous access is off and both reviews go to the API server.
/// Upstream: kubernetes pkg/kubelet/server/auth.go, cmd/kubelet/app/auth.go.
struct KubeletAccess: Sendable {
    let context: KubeletContext

    /// The error response for a caller without access; nil if the request is allowed.
    func refusal(of request: APIRequest) async -> APIResponse? {
        let access = DelegatedAccess(client: context.client, holder: holder)
        var request = request
        if !context.configuration.acceptsTokens { request.headers["Authorization"] = nil }
        let isAnonymous =
            request.peer.certificateChain.isEmpty && !DelegatedAccess.hasToken(request)
        let fallback: DelegatedAccess.User? =
            isAnonymous && context.configuration.acceptsAnonymous ? .anonymous : nil
        guard let user = await access.user(of: request) ?? fallback else {
            return .text("Unauthorized", status: 401)
        }
        if context.configuration.authorization == .alwaysAllow { return nil }
        let verb = Self.verbs[request.method] ?? ""
        let subresources = Self.subresources(of: request.path)
        for subresource in subresources
        where await access.isAllowed(user, attributes(verb, subresource)) {
            return nil
        }
        return .text(
            "Forbidden (user=\(user.name), verb=\(verb), resource=nodes, "
                + "subresource(s)=[\(subresources.joined(separator: " "))])\n", status: 403)
    }

    private static let verbs = [
        "GET": "get", "HEAD": "get", "POST": "create", "PUT": "update", "PATCH": "patch",
        "DELETE": "delete",
    ]

    /// The node subresources for a path, most specific first. The caller needs access to at least one.
    private static func subresources(of path: String) -> [String] {
        switch path.split(separator: "/").first {
        case "stats": ["stats"]
        case "metrics": ["metrics"]
        case "logs": ["log"]
        case "checkpoint": ["checkpoint"]
        case "healthz": ["healthz", "proxy"]
        case "configz": ["configz", "proxy"]
        case "pods", "runningpods": ["pods", "proxy"]
        default: ["proxy"]
        }
    }

    private func attributes(_ verb: String, _ subresource: String) -> Value {
        [
            "resourceAttributes": [
                "verb": .string(verb), "version": "v1", "resource": "nodes",
                "subresource": .string(subresource),
                "name": .string(context.configuration.nodeName),
            ]
        ]
    }

    /// The user that a client certificate identifies; nil unless the CA in `clientCAFile` signed the certificate.
    func holder(of chain: [[UInt8]]) -> DelegatedAccess.User? {
        guard !chain.isEmpty,
            let file = try? context.configuration.hostFiles.read(
                context.configuration.clientCAFile),
            let subject = try? CertificateVerifier(
                roots: PEM.decode(String(decoding: file, as: UTF8.self), type: "CERTIFICATE")
            ).verifyClient(chain: chain, now: context.simulation.now)
        else { return nil }
        return DelegatedAccess.User(
            name: subject.commonName, groups: subject.organizations + ["system:authenticated"])
    }
}
