/// The metrics that every Kubernetes component exports.
extension MetricFamily {
    /// Renders the families that have measurements, sorted by name.
    package static func page(_ families: [MetricFamily]) -> String {
        families.sorted { $0.name < $1.name }.map(\.text).joined()
    }

    /// The metrics for the process's start time and release.
    ///
    /// `started` is in seconds since 1970, `version` as in `v1.36.2`.
    package static func ofProcess(started: Int64, version: String) -> [MetricFamily] {
        var start = MetricFamily(
            "process_start_time_seconds", .gauge,
            help: "[ALPHA] When the process started, in seconds since 1970.")
        start.set(Double(started))
        var build = MetricFamily(
            "kubernetes_build_info", .gauge, labels: ["git_version", "major", "minor", "platform"],
            help: "[ALPHA] Always 1; the labels tell which release this is.")
        let numbers = version.drop { $0 == "v" }.split(separator: ".").map(String.init)
        let major = numbers.first ?? ""
        let minor = numbers.dropFirst().first ?? ""
        build.set(1, [version, major, minor, "linux/amd64"])
        return [start, build]
    }

    /// The metrics of `/metrics/slis`: the results of the health checks.
    package static func ofHealth(
        _ checks: [(name: String, type: String, isOK: Bool)]
    ) -> MetricFamily {
        var state = MetricFamily(
            "kubernetes_healthcheck", .gauge, labels: ["name", "type"],
            help: "[STABLE] 1 for a check that is well, else 0.")
        for check in checks { state.set(check.isOK ? 1 : 0, [check.name, check.type]) }
        return state
    }
}
