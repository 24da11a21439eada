package import API
import Encoding
package import Simulation

/// Runs the steps of one seed against a booted cluster, then checks the cluster's health.
package struct ManifestRun: Sendable {
    /// Response counts by status, to show that not everything was refused.
    package private(set) var answers: [Int: Int] = [:]
    /// The problems that were found, one sentence each.
    package private(set) var complaints: [String] = []

    package typealias Handler = @Sendable (APIRequest) async -> APIResponse

    package init() {}

    /// Runs `count` steps as the owner of `certificateChain`. Then lets the cluster run for the duration `afterwards`,
    /// and checks that its components are alive.
    ///
    /// `note` is called before each step, so after a crash the last step noted is the cause.
    package mutating func run(
        seed: UInt64, count: Int, afterwards: Duration, certificateChain: [[UInt8]],
        _ simulation: Simulation, note: @Sendable (String) -> Void = { _ in },
        _ handle: Handler
    ) async throws(CancellationError) {
        let endless = Confined<[EndlessWork]>(simulation, [])
        simulation.onEndlessWork { endless.value.append($0) }
        defer { simulation.onEndlessWork(nil) }
        var fuzz = ManifestFuzz(seed: seed)
        let peer = APIRequest.Peer(certificateChain: certificateChain)
        for _ in 0..<count {
            let step = fuzz.next()
            note(step.description)
            switch step {
            case .rest(let duration): try await simulation.sleep(for: duration)
            case .request(let method, let path, let body):
                var request = APIRequest(
                    method: method, path: path,
                    headers: HTTPHeaders([("Accept", MediaType.json)]), peer: peer)
                request.headers["Content-Type"] =
                    method == "PATCH" ? MediaType.mergePatch : MediaType.json
                request.body = .bytes(JSONWriter.compact(body))
                let response = await handle(request)
                answers[response.status, default: 0] += 1
                if response.status >= 500 {
                    complaints.append("\(method) \(path) was answered with \(response.status)")
                }
            }
        }
        try await simulation.sleep(for: afterwards)
        await examine(peer, simulation.now, handle)
        complaints += endless.value.map(\.description)
    }

    /// Returns a seed's steps as readable lines, for debugging.
    package static func script(seed: UInt64, count: Int) -> [String] {
        var fuzz = ManifestFuzz(seed: seed)
        return (0..<count).map { _ in fuzz.next().description }
    }

    /// Checks the leases, which every live component renews.
    private mutating func examine(
        _ peer: APIRequest.Peer, _ now: SimulatedInstant, _ handle: Handler
    ) async {
        for namespace in ["kube-system", "kube-node-lease"] {
            let path = "/apis/coordination.k8s.io/v1/namespaces/\(namespace)/leases"
            var request = APIRequest(method: "GET", path: path, peer: peer)
            request.headers["Accept"] = MediaType.valueTree
            let response = await handle(request)
            guard response.status == 200, case .value(let list) = response.body else {
                complaints.append("GET \(path) was answered with \(response.status)")
                continue
            }
            for lease in list["items"].array ?? [] {
                let name = lease["metadata"]["name"].string ?? ""
                let renewed = lease["spec"]["renewTime"].string
                    .flatMap { CivilTime(rfc3339: $0)?.instant }
                if let renewed, renewed.duration(to: now) < Self.renewalTimeout { continue }
                complaints.append("\(name) has not renewed its lease for a minute")
            }
        }
    }

    /// This timeout exceeds the longest lease renewal interval of any component.
    private static let renewalTimeout = Duration.minutes(1)
}
