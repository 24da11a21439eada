package import API

/// Builds the response of a health endpoint from the results of its checks.
///
/// ```
///   /livez             ok
///   /livez?verbose     [+]ping ok ... livez check passed
///   /livez/etcd        ok, or 500: internal server error: etcd failed
/// ```
/// Source: a recording of Kubernetes 1.36.
package struct HealthReport: Sendable {
    package typealias Answer = (text: String, status: Int)
    /// `healthz`, `livez` or `readyz`.
    let endpoint: String
    /// The checks, in the order in which they are shown.
    let checks: [(name: String, isOK: Bool)]

    package init(_ endpoint: String, _ checks: [(name: String, isOK: Bool)]) {
        self.endpoint = endpoint
        self.checks = checks
    }

    /// The response for the check `name`, or for all checks if `name` is empty; nil if there is no
    /// such check.
    package func answer(_ name: String, _ request: APIRequest) -> Answer? {
        guard !name.isEmpty else { return all(request) }
        guard let check = checks.first(where: { $0.name == name }) else { return nil }
        return check.isOK ? ("ok", 200) : ("internal server error: \(name) failed\n", 500)
    }

    private func all(_ request: APIRequest) -> Answer {
        let excluded = Set(request.parameters("exclude"))
        var lines = ""
        var failed = false
        for (name, isOK) in checks {
            if excluded.contains(name) {
                lines += "[+]\(name) excluded: ok\n"
            } else if isOK {
                lines += "[+]\(name) ok\n"
            } else {
                lines += "[-]\(name) failed: reason withheld\n"
                failed = true
            }
        }
        if failed { return (lines + "\(endpoint) check failed\n", 500) }
        let isVerbose = request.parameter("verbose") != nil
        return isVerbose ? (lines + "\(endpoint) check passed\n", 200) : ("ok", 200)
    }
}
