// Written by `make generate` from the files in Embedded/. Edit those, not this file.
// swift-format-ignore-file

enum Embedded {
    static let `dashboard`: String = ###"""
apiVersion: v1
kind: Namespace
metadata: {name: kubernetes-dashboard}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: kubernetes-dashboard, namespace: kubernetes-dashboard}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubernetes-dashboard
  namespace: kubernetes-dashboard
  labels: {k8s-app: kubernetes-dashboard}
spec:
  selector:
    matchLabels: {app: kubernetes-dashboard}
  template:
    metadata:
      labels: {app: kubernetes-dashboard, k8s-app: kubernetes-dashboard}
    spec:
      serviceAccountName: kubernetes-dashboard
      containers:
      - name: kubernetes-dashboard
        image: kubernetesui/dashboard:v2.7.0
        ports: [{containerPort: 8443}]
---
apiVersion: v1
kind: Service
metadata:
  name: kubernetes-dashboard
  namespace: kubernetes-dashboard
  labels: {k8s-app: kubernetes-dashboard}
spec:
  selector: {app: kubernetes-dashboard}
  ports: [{port: 443, targetPort: 8443}]

"""###
    static let `grafana`: String = ###"""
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
      labels: {app: grafana, app.kubernetes.io/name: grafana}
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

"""###
    static let `metricsServer`: String = ###"""
apiVersion: v1
kind: ServiceAccount
metadata: {name: metrics-server, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: metrics-server}
rules:
- apiGroups: [""]
  resources: [pods, nodes]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [nodes/metrics]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: metrics-server}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: metrics-server}
subjects:
- {kind: ServiceAccount, name: metrics-server, namespace: kube-system}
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
metadata:
  name: metrics-server
  namespace: kube-system
  labels: {k8s-app: metrics-server}
spec:
  selector:
    matchLabels: {app: metrics-server}
  template:
    metadata:
      labels: {app: metrics-server, k8s-app: metrics-server}
    spec:
      serviceAccountName: metrics-server
      containers:
      - name: metrics-server
        image: registry.k8s.io/metrics-server/metrics-server:v0.8.0
        ports: [{name: https, containerPort: 10250, protocol: TCP}]
        args:
        - --secure-port=10250
        - --metric-resolution=15s
        # The kubelets of kubeadm sign their own serving certificates.
        - --kubelet-insecure-tls
---
apiVersion: v1
kind: Service
metadata:
  name: metrics-server
  namespace: kube-system
  labels: {k8s-app: metrics-server}
spec:
  selector: {app: metrics-server}
  ports:
  - {name: https, port: 443, targetPort: https}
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

"""###
    static let `prometheus`: String = ###"""
apiVersion: v1
kind: Namespace
metadata: {name: monitoring}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: prometheus, namespace: monitoring}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: prometheus}
rules:
- apiGroups: [""]
  resources: [pods, nodes, services, endpoints]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [nodes/metrics]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: prometheus}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: prometheus}
subjects:
- {kind: ServiceAccount, name: prometheus, namespace: monitoring}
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
      labels: {app: prometheus, app.kubernetes.io/name: prometheus}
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

"""###
}
