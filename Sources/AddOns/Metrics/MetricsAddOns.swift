package import AddOnSupport

extension AddOn {
    private static let serverRights = account(
        "metrics-server", in: "kube-system", "list,watch pods,nodes", "get nodes/metrics")

    private static let prometheusRights = account(
        "prometheus", in: "monitoring", "list,watch pods,nodes,services,endpoints",
        "get nodes/metrics")

    /// The Metrics API, for `kubectl top` and autoscalers.
    package static let metricsServer = AddOn(
        "metrics-server",
        url:
            "https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml",
        programs: [
            "metrics-server": { try await MetricsServer($0).run() }
        ], flags: ["kubelet-insecure-tls", "metric-resolution", "secure-port"],
        manifest: #"""
            \#(serverRights)
            ---
            # Lets metrics-server read the authority by which it recognizes the API server.
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: metrics-server-auth-reader, namespace: kube-system}
            roleRef:
              apiGroup: rbac.authorization.k8s.io
              kind: Role
              name: extension-apiserver-authentication-reader
            subjects:
            - {kind: ServiceAccount, name: metrics-server, namespace: kube-system}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: metrics-server, namespace: kube-system} #-
            metadata: #+
              name: metrics-server #+
              namespace: kube-system #+
              labels: {k8s-app: metrics-server} #+
            spec:
              selector:
                matchLabels: {app: metrics-server}
              template:
                metadata:
                  labels: {app: metrics-server} #-
                  labels: {app: metrics-server, k8s-app: metrics-server} #+
                spec:
                  serviceAccountName: metrics-server
                  containers:
                  - name: metrics-server
                    image: registry.k8s.io/metrics-server/metrics-server:v0.8.0
                    ports: [{name: https, containerPort: 10250, protocol: TCP}] #+
                    args:
                    - --secure-port=10250
                    - --metric-resolution=15s
                    # The kubelets of kubeadm sign their own serving certificates.
                    - --kubelet-insecure-tls
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: metrics-server, namespace: kube-system} #-
            metadata: #+
              name: metrics-server #+
              namespace: kube-system #+
              labels: {k8s-app: metrics-server} #+
            spec:
              selector: {app: metrics-server}
              ports:
              - {name: https, port: 443, targetPort: 10250} #-
              - {name: https, port: 443, targetPort: https} #+
            ---
            # The API server passes requests for this group on to the Service.
            apiVersion: apiregistration.k8s.io/v1
            kind: APIService
            metadata: {name: v1beta1.metrics.k8s.io}
            spec:
              group: metrics.k8s.io
              version: v1beta1
              service: {name: metrics-server, namespace: kube-system}
              insecureSkipTLSVerify: true
              groupPriorityMinimum: 100
              versionPriority: 100

            """#)

    /// Prometheus, which scrapes the kubelets and annotated pods.
    package static let prometheus = AddOn(
        "prometheus",
        url:
            "https://raw.githubusercontent.com/prometheus/prometheus/main/documentation/examples/kubernetes.yaml",
        programs: [
            "prometheus": { try await PrometheusServer($0).run() }, "promtool": runPromtool,
            "prometheus-example-app": runExampleApp,
        ], flags: ["config.file", "web.enable-lifecycle"],
        manifest: #"""
            apiVersion: v1
            kind: Namespace
            metadata: {name: monitoring}
            ---
            \#(prometheusRights)
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: prometheus, namespace: monitoring}
            data:
              prometheus.yml: |
                global: {scrape_interval: 15s, evaluation_interval: 15s}
                rule_files: [rules.yml]
                scrape_configs:
                # Pods with the annotation prometheus.io/scrape: "true".
                - job_name: pods
                  kubernetes_sd_configs: [{role: pod}]
                  relabel_configs:
                  - source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_scrape]
                    action: keep
                    regex: "true"
                  - source_labels:
                    - __meta_kubernetes_pod_ip
                    - __meta_kubernetes_pod_annotation_prometheus_io_port
                    regex: (.+);(\d+)
                    replacement: $1:$2
                    target_label: __address__
                  - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
                  - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}
                # The CPU and memory of all containers, from the kubelets.
                - job_name: nodes
                  kubernetes_sd_configs: [{role: node}]
                  scheme: https
                  metrics_path: /metrics/cadvisor
                  tls_config: {insecure_skip_verify: true}
                  bearer_token_file: /var/run/secrets/kubernetes.io/serviceaccount/token
              rules.yml: |
                groups:
                - name: cluster
                  rules:
                  - alert: TargetDown
                    expr: up == 0
                    for: 30s
                    annotations: {summary: "{{ $labels.instance }} does not answer"}
                  - alert: ManyErrors
                    expr: sum(increase(http_requests_total{code!="200"}[5m])) > 5
                    for: 15s
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: prometheus, namespace: monitoring}
            spec:
              selector:
                matchLabels: {app: prometheus}
              template:
                metadata:
                  labels: {app: prometheus} #-
                  labels: {app: prometheus, app.kubernetes.io/name: prometheus} #+
                spec:
                  serviceAccountName: prometheus
                  containers:
                  - name: prometheus
                    image: prom/prometheus:v2.42.0
                    args: [--config.file=/etc/prometheus/prometheus.yml, --web.enable-lifecycle]
                    volumeMounts: [{name: config, mountPath: /etc/prometheus}]
                  volumes:
                  - {name: config, configMap: {name: prometheus}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: prometheus, namespace: monitoring}
            spec:
              type: NodePort
              selector: {app: prometheus}
              ports:
              - {port: 9090, nodePort: 30090}

            """#)

    /// Grafana with one dashboard.
    package static let grafana = AddOn(
        "grafana",
        url:
            "https://raw.githubusercontent.com/grafana/grafana/main/packaging/kubernetes/grafana.yaml",
        programs: [
            "grafana": { try await GrafanaServer(container: $0).run() }
        ],
        manifest: #"""
            apiVersion: v1
            kind: Namespace
            metadata: {name: monitoring}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: grafana-datasources, namespace: monitoring}
            data:
              prometheus.yaml: |
                datasources:
                - {name: Prometheus, type: prometheus, url: "http://prometheus:9090"}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: grafana-dashboards, namespace: monitoring}
            data:
              cluster.json: |
                {"uid": "cluster", "title": "Cluster", "time": {"from": "now-5m"}, "panels": [
                  {"title": "CPUs in use", "targets": [{
                    "expr": "sum by (instance) (rate(container_cpu_usage_seconds_total[1m]))",
                    "legendFormat": "{{instance}}"}]},
                  {"title": "Requests per second", "targets": [{
                    "expr": "sum by (code) (rate(http_requests_total[1m]))",
                    "legendFormat": "status {{code}}"}]}]}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: grafana, namespace: monitoring}
            spec:
              selector:
                matchLabels: {app: grafana}
              template:
                metadata:
                  labels: {app: grafana} #-
                  labels: {app: grafana, app.kubernetes.io/name: grafana} #+
                spec:
                  containers:
                  - name: grafana
                    image: grafana/grafana:12.1.0
                    volumeMounts:
                    - {name: datasources, mountPath: /etc/grafana/provisioning/datasources}
                    - {name: dashboards, mountPath: /var/lib/grafana/dashboards}
                  volumes:
                  - {name: datasources, configMap: {name: grafana-datasources}}
                  - {name: dashboards, configMap: {name: grafana-dashboards}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: grafana, namespace: monitoring}
            spec:
              type: NodePort
              selector: {app: grafana}
              ports:
              - {port: 3000, nodePort: 30300}

            """#)
}
