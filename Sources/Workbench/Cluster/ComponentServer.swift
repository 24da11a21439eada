import API
import APIServer
import Client
import Encoding
import Machine
import PKI
import PodNetwork
import Simulation

/// The health and metrics port of a control plane component: 10259 for kube-scheduler, 10257 for
/// kube-controller-manager.
///
/// ```
///   /healthz (/livez /readyz)     anybody
///   /metrics /metrics/slis        users that the API server authorizes to `get` that path
/// ```
/// kubeadm lets them listen on 127.0.0.1 only: they are asked on the host itself or through
/// `kubectl port-forward`.
///
/// Upstream: kubernetes cmd/kube-scheduler/app/server.go, cmd/kube-controller-manager/app/serve.go.
struct ComponentServer: Sendable {
    let process: Process
    let client: KubeClient
    let pki: ClusterPKI
    let started: SimulatedInstant
    /// What it answers at `/healthz` and the like.
    let reports: @Sendable () -> [Report]
    let metrics: @Sendable () -> [MetricFamily]

    /// Checks of the component, in the order in which they are shown.
    typealias Report = (endpoint: String, checks: [(name: String, isOK: Bool)])

    /// Serves until the task is cancelled.
    func run(port: Int) async {
        guard
            let identity = try? Identity.selfMade(
                for: "localhost", addresses: ["127.0.0.1"], process.simulation)
        else { return }
        let prefix = "--bind-address="
        let address = process.arguments.last { $0.hasPrefix(prefix) }
            .flatMap { IPv4Address(String($0.dropFirst(prefix.count))) }
        await APIListener(
            certificateChain: identity.chain, port: port, address: address ?? .any
        ).run(on: process.network) { await answer($0) }
    }

    func answer(_ request: APIRequest) async -> APIResponse {
        let words = request.path.split(separator: "/", maxSplits: 1).map(String.init)
        let rest = words.count > 1 ? words[1] : ""
        if let first = words.first, let report = reports().first(where: { $0.endpoint == first }) {
            guard let answer = HealthReport(first, report.checks).answer(rest, request) else {
                return .text("404 page not found\n", status: 404)
            }
            return .text(answer.text, status: answer.status)
        }
        if let refusal = await refusal(of: request) { return refusal }
        switch request.path {
        case "/metrics":
            let version = client.userAgent.split(separator: "/").last.map(String.init) ?? ""
            let own = MetricFamily.ofProcess(started: started.secondsSinceEpoch, version: version)
            return .metrics(MetricFamily.page(metrics() + own))
        case "/metrics/slis":
            let checks = reports().flatMap { report in
                report.checks.map { (name: $0.name, type: report.endpoint, isOK: $0.isOK) }
            }
            return .metrics(MetricFamily.ofHealth(checks).text)
        default: return .text("404 page not found\n", status: 404)
        }
    }

    // MARK: - Access

    /// The error response for a caller without access; nil if the request is allowed.
    private func refusal(of request: APIRequest) async -> APIResponse? {
        let access = DelegatedAccess(client: client, holder: holder)
        var user = DelegatedAccess.User.anonymous
        if let known = await access.user(of: request) {
            user = known
        } else if DelegatedAccess.hasToken(request) {
            return refuse(.unauthorized)
        }
        let wish: Value = [
            "nonResourceAttributes": [
                "path": .string(request.path), "verb": .string(request.method.lowercased()),
            ]
        ]
        if await access.isAllowed(user, wish) { return nil }
        return refuse(
            .forbidden(RequestInfo(method: request.method, path: request.path), user: user.name))
    }

    private func refuse(_ status: Status) -> APIResponse {
        APIResponse(
            status: status.code, headers: HTTPHeaders([("Content-Type", MediaType.json)]),
            body: .bytes(JSONWriter.compact(status.value)))
    }

    private func holder(of chain: [[UInt8]]) -> DelegatedAccess.User? {
        let verifier = CertificateVerifier(roots: [pki.authority.certificate])
        return (try? verifier.verifyClient(chain: chain, now: process.simulation.now)).map {
            .init(name: $0.commonName, groups: $0.organizations + ["system:authenticated"])
        }
    }
}
