import API
import Client
import Simulation

/// Deletes old CertificateSigningRequests. Their certificates stay valid.
///
/// Upstream checks all requests every hour. This controller instead sleeps until the first hourly check that would find
/// an expired request, so a cluster without requests has no timer.
///
/// Upstream: kubernetes pkg/controller/certificates/cleaner/cleaner.go.
struct CertificateCleaner: Reconciler {
    let requests: Informer<CertificateSigningRequest>
    let client: KubeClient
    let firstCheck: SimulatedInstant

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let requests = informers.certificateRequests
        let controller = Controller(
            "certificate-cleaner", of: CertificateSigningRequest.kind,
            simulation: client.simulation,
            reconciler: Self(requests: requests, client: client, firstCheck: client.simulation.now))
        let queue = controller.queue
        requests.onChange { queue.add($0.object.namespacedName) }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let request = requests.get(name), let end = Self.end(of: request) else {
            return .done
        }
        let period = Defaults.requestCleaningPeriod
        let checks = Int((firstCheck.duration(to: end) / period).rounded(.up))
        let wait = client.simulation.now.duration(to: firstCheck.advanced(by: period * checks))
        if wait > .zero { return .requeue(after: wait) }
        do {
            try await client.delete(CertificateSigningRequest.self, namespace: "", name: name.name)
        } catch {
            if error.reason != .notFound { throw error }
        }
        return .done
    }

    /// When the request may be deleted; nil if it has only unrecognized conditions.
    private static func end(of request: CertificateSigningRequest) -> SimulatedInstant? {
        func time(_ text: Value?, plus lifetime: Duration) -> SimulatedInstant? {
            text.string.flatMap { CivilTime(rfc3339: $0) }?.instant.advanced(by: lifetime)
        }
        let open = Defaults.openRequestLifetime
        let closed = Defaults.closedRequestLifetime
        let conditions = request.value["status"]["conditions"].array ?? []
        if conditions.isEmpty {
            return time(request.value["metadata"]["creationTimestamp"], plus: open)
        }
        // An issued request also expires when its certificate does.
        let issued = min(closed, request.expirationSeconds.map { .seconds($0) } ?? closed)
        return conditions.compactMap { condition in
            let since = condition["lastUpdateTime"]
            switch condition["type"].string {
            case "Denied", "Failed": return time(since, plus: closed)
            case "Approved": return time(since, plus: request.certificate == nil ? open : issued)
            default: return nil
            }
        }.min()
    }
}
