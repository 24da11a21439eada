package import AddOnSupport

extension AddOn {
    /// The Metrics API, for `kubectl top` and autoscalers.
    package static let metricsServer = AddOn(
        "metrics-server",
        url:
            "https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml",
        programs: [
            "metrics-server": { try await MetricsServer($0).run() }
        ], flags: ["kubelet-insecure-tls", "metric-resolution", "secure-port"],
        manifest: Embedded.metricsServer)

    /// Prometheus, which scrapes the kubelets and annotated pods.
    package static let prometheus = AddOn(
        "prometheus",
        url:
            "https://raw.githubusercontent.com/prometheus/prometheus/main/documentation/examples/kubernetes.yaml",
        programs: [
            "prometheus": { try await PrometheusServer($0).run() }, "promtool": runPromtool,
            "prometheus-example-app": runExampleApp,
        ], flags: ["config.file", "web.enable-lifecycle"],
        manifest: Embedded.prometheus)

    /// Grafana with one dashboard.
    package static let grafana = AddOn(
        "grafana",
        url:
            "https://raw.githubusercontent.com/grafana/grafana/main/packaging/kubernetes/grafana.yaml",
        programs: [
            "grafana": { try await GrafanaServer(container: $0).run() }
        ],
        manifest: Embedded.grafana)
}
