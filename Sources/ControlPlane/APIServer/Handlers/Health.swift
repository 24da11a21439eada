import API

/// Serves `/healthz`, `/livez` and `/readyz`, and runs their checks.
struct Health: Sendable {
    let feed: CacheFeed

    /// Nil if the path is not a health endpoint.
    func answer(_ path: String, _ request: APIRequest) -> HealthReport.Answer? {
        let parts = path.split(separator: "/", maxSplits: 1).map(String.init)
        guard !path.hasSuffix("/"), let first = parts.first,
            let endpoint = HealthChecks(rawValue: first)
        else {
            return nil
        }
        let report = HealthReport(first, endpoint.names.map { ($0, isOK($0)) })
        return report.answer(parts.count == 2 ? parts[1] : "", request)
    }

    var checks: [(name: String, type: String, isOK: Bool)] {
        HealthChecks.allCases.flatMap { endpoint in
            endpoint.names.map { ($0, endpoint.rawValue, isOK($0)) }
        }
    }

    /// Only the etcd check can fail, because everything else is part of this process.
    private func isOK(_ check: String) -> Bool {
        switch check {
        case "etcd", "etcd-readiness": feed.isStoreHealthy
        case "informer-sync": feed.revision > 0
        default: true
        }
    }
}
