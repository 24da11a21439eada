import Kubectl
import Settings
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
/// kubeadm binds these ports to 127.0.0.1, so they are reachable only from the host itself or
/// through `kubectl port-forward`.
///
/// Upstream: kubernetes cmd/kube-scheduler/app/server.go, cmd/kube-controller-manager/app/serve.go.
struct ComponentServer: Sendable {
    private let start: ComponentStart
    /// The port's listener; nil with `--secure-port=0`.
    private let listener: Listener?
    /// The clients that ask the API server to authenticate and to authorize a caller.
    private let clients: (authentication: KubeClient?, authorization: KubeClient?)
    private let clientAuthorities: [[UInt8]]
    private let started: SimulatedInstant
    private var reports: @Sendable () -> [Report] = { [] }
    private var metrics: @Sendable () -> [MetricFamily] = { [] }

    /// Checks of the component, in the order in which they are shown.
    typealias Report = (endpoint: String, checks: [(name: String, isOK: Bool)])

    /// Reads the flags that configure the port, and opens the port.
    init(_ start: ComponentStart, defaultPort: Int) throws {
        func client(_ flag: String, _ context: String) throws -> KubeClient? {
            let config = try start.settings.text(flag).map {
                try start.kubeconfig($0, context: context)
            }
            return config != nil || start.hasServiceAccount ? try start.client(config) : nil
        }
        self.start = start
        started = start.process.simulation.now
        let authentication = "failed to get delegated authentication kubeconfig: "
        clients = (
            try client("--authentication-kubeconfig", authentication + authentication),
            try client(
                "--authorization-kubeconfig", "failed to get delegated authorization kubeconfig: ")
        )
        let named = try start.authorities(
            "--client-ca-file", context: "unable to load client CA provider: ")
        clientAuthorities = named.isEmpty ? [start.cluster.pki.authority.certificate] : named
        let port = start.settings.int("--secure-port") ?? defaultPort
        listener = port == 0 ? nil : try start.listenSecurely(on: port)
    }

    /// Serves requests while `work` runs. `reports` returns the checks of `/healthz` and similar paths.
    func serve(
        reports: @escaping @Sendable () -> [Report],
        metrics: @escaping @Sendable () -> [MetricFamily], during work: () async throws -> Void
    ) async throws {
        var server = self
        server.reports = reports
        server.metrics = metrics
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { [server] in await server.run() }
            defer { group.cancelAll() }
            try await work()
        }
    }

    private func run() async {
        let simulation = start.process.simulation
        guard let listener,
            let own = try? Identity.selfMade(for: "localhost", addresses: ["127.0.0.1"], simulation)
        else { return }
        await APIListener(simulation) { own.chain }.serve(listener) { await answer($0) }
    }

    private func answer(_ request: APIRequest) async -> APIResponse {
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
            let own = MetricFamily.ofProcess(
                started: started.secondsSinceEpoch, version: start.version)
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
        func access(_ client: KubeClient?) -> DelegatedAccess? {
            client.map { DelegatedAccess(client: $0, holder: holder) }
        }
        var user = DelegatedAccess.User.anonymous
        if let known = await access(clients.authentication)?.user(of: request) {
            user = known
        } else if DelegatedAccess.hasToken(request) {
            return refuse(.unauthorized)
        }
        let wish: Value = [
            "nonResourceAttributes": [
                "path": .string(request.path), "verb": .string(request.method.lowercased()),
            ]
        ]
        if await access(clients.authorization)?.isAllowed(user, wish) == true { return nil }
        return refuse(
            .forbidden(RequestInfo(method: request.method, path: request.path), user: user.name))
    }

    private func refuse(_ status: Status) -> APIResponse {
        APIResponse(
            status: status.code, headers: HTTPHeaders([("Content-Type", MediaType.json)]),
            body: .bytes(JSONWriter.compact(status.value)))
    }

    private func holder(of chain: [[UInt8]]) -> DelegatedAccess.User? {
        let verifier = CertificateVerifier(roots: clientAuthorities)
        return (try? verifier.verifyClient(chain: chain, now: start.process.simulation.now)).map {
            .init(name: $0.commonName, groups: $0.organizations + ["system:authenticated"])
        }
    }
}
