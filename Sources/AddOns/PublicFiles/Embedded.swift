// Written by `make generate` from the files in Embedded/. Edit those, not this file.
// swift-format-ignore-file

enum Embedded {
    static let `chartChart`: String = ###"""
apiVersion: v2
name: %NAME%
description: Runs %NAME%
type: application
version: %VERSION%
appVersion: "%APP_VERSION%"

"""###
    static let `chartTemplatesNOTES`: String = ###"""
Pods reach it at {{ include "%NAME%.fullname" . }}.{{ .Release.Namespace }}:{{ .Values.service.port }}.

"""###
    static let `chartTemplatesHelpers`: String = ###"""
{{/* The name of the objects. A file that begins with _ gives no manifest. */}}
{{- define "%NAME%.fullname" -}}
{{- $both := list .Release.Name .Chart.Name | join "-" -}}
{{- $name := contains .Chart.Name .Release.Name | ternary .Release.Name $both -}}
{{ coalesce .Values.fullnameOverride $name }}
{{- end }}

{{- define "%NAME%.serviceAccountName" -}}
{{- $own := .Values.serviceAccount.create | ternary (include "%NAME%.fullname" .) "default" -}}
{{ .Values.serviceAccount.name | default $own }}
{{- end }}

{{- define "%NAME%.labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "%NAME%.metadata" -}}
metadata:
  name: {{ include "%NAME%.fullname" . }}
  labels: {{- include "%NAME%.labels" . | nindent 4 }}
    helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}

"""###
    static let `chartTemplatesDeployment`: String = ###"""
apiVersion: apps/v1
kind: Deployment
{{ include "%NAME%.metadata" . }}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels: {{- include "%NAME%.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "%NAME%.labels" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- with .Values.tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      serviceAccountName: {{ include "%NAME%.serviceAccountName" . }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{ toJson . }}
      {{- end }}
      containers:
      - name: {{ .Chart.Name }}
        {{- with .Values.image }}
        image: {{ .repository }}:{{ .tag | default $.Chart.AppVersion }}
        imagePullPolicy: {{ .pullPolicy }}
        {{- end }}
        {{- if .Values.secretEnv }}
        envFrom:
        - secretRef:
            name: {{ include "%NAME%.fullname" . }}
        {{- end }}
        readinessProbe:
          tcpSocket:
            port: {{ .Values.containerPort }}
        resources: {{- toYaml .Values.resources | nindent 10 }}

"""###
    static let `chartTemplatesHpa`: String = ###"""
{{- if .Values.autoscaling.enabled }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
{{ include "%NAME%.metadata" . }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "%NAME%.fullname" . }}
  minReplicas: {{ .Values.autoscaling.minReplicas }}
  maxReplicas: {{ .Values.autoscaling.maxReplicas }}
  metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: {{ .Values.autoscaling.targetCPUUtilizationPercentage }}
{{- end }}

"""###
    static let `chartTemplatesIngress`: String = ###"""
{{- if .Values.ingress.enabled }}
apiVersion: networking.k8s.io/v1
kind: Ingress
{{ include "%NAME%.metadata" . }}
  {{- with .Values.ingress.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .Values.ingress.tls }}
  tls: {{ toJson . }}
  {{- end }}
  rules:
  {{- range .Values.ingress.hosts }}
  - host: {{ quote .host }}
    http:
      paths:
      {{- range .paths }}
      - path: {{ .path }}
        pathType: {{ .pathType | default "ImplementationSpecific" }}
        backend:
          service:
            name: {{ include "%NAME%.fullname" $ }}
            port:
              number: {{ $.Values.service.port }}
      {{- end }}
  {{- end }}
{{- end }}

"""###
    static let `chartTemplatesSecret`: String = ###"""
{{- if .Values.secretEnv }}
apiVersion: v1
kind: Secret
{{ include "%NAME%.metadata" . }}
data:
  {{- range $name, $value := .Values.secretEnv }}
  {{ $name }}: {{ toString $value | b64enc }}
  {{- end }}
{{- end }}

"""###
    static let `chartTemplatesService`: String = ###"""
apiVersion: v1
kind: Service
{{ include "%NAME%.metadata" . }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "%NAME%.labels" . | nindent 4 }}
  ports:
  - port: {{ .Values.service.port }}
    targetPort: {{ .Values.containerPort }}

"""###
    static let `chartTemplatesServiceaccount`: String = ###"""
{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "%NAME%.serviceAccountName" . }}
  labels: {{- include "%NAME%.labels" . | nindent 4 }}
{{- end }}

"""###
    static let `chartTemplatesTestsTestConnection`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "%NAME%.fullname" . }}-test
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
  - name: connect
    image: busybox
    args: [nc, -z, {{ include "%NAME%.fullname" . }}, {{ quote .Values.service.port }}]

"""###
    static let `chartValues`: String = ###"""
replicaCount: 1

image:
  repository: %IMAGE%
  # Empty means the appVersion of Chart.yaml.
  tag: ""
  pullPolicy: IfNotPresent

# Replaces RELEASE-CHART as the name of the objects.
fullnameOverride: ""

containerPort: %PORT%
service:
  type: %SERVICE_TYPE%
  port: %PORT%

# Variables of the container, kept in a Secret.
secretEnv: {}

serviceAccount:
  create: true
  # Empty means the name of the other objects.
  name: ""

ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
  - host: chart-example.local
    paths:
    - path: /
      pathType: ImplementationSpecific
  tls: []

autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80

resources: {}
nodeSelector: {}
tolerations: []
affinity: {}
podAnnotations: {}

"""###
    static let `examplesApplicationJobCronjob`: String = ###"""
apiVersion: batch/v1
kind: CronJob
metadata: {name: hello}
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
          - name: hello
            image: busybox
            command: [sh, -c, 'echo "Hello at $(date)"']

"""###
    static let `examplesApplicationMysqlMysqlDeployment`: String = ###"""
apiVersion: v1
kind: Service
metadata:
  name: mysql
  labels: {app: mysql}
spec:
  clusterIP: None
  selector: {app: mysql}
  ports: [{port: 3306}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mysql}
spec:
  # Two servers must never use the volume at once.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: mysql}
  template:
    metadata:
      labels: {app: mysql}
    spec:
      containers:
      - name: mysql
        image: mysql:9
        env: [{name: MYSQL_ROOT_PASSWORD, value: password}]
        volumeMounts: [{name: data, mountPath: /var/lib/mysql}]
      volumes:
      - name: data
        persistentVolumeClaim: {claimName: mysql-pv-claim}

"""###
    static let `examplesApplicationMysqlMysqlPv`: String = ###"""
apiVersion: v1
kind: PersistentVolume
metadata: {name: mysql-pv-volume}
spec:
  hostPath: {path: /mnt/data}
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: manual
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: mysql-pv-claim}
spec:
  resources:
    requests: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: manual

"""###
    static let `examplesApplicationWebWeb`: String = ###"""
apiVersion: v1
kind: Service
metadata:
  name: nginx
  labels: {app: nginx}
spec:
  clusterIP: None
  selector: {app: nginx}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  replicas: 2
  serviceName: nginx
  selector:
    matchLabels: {app: nginx}
  # The claims need a default StorageClass, or volumes made by hand.
  volumeClaimTemplates:
  - metadata: {name: www}
    spec:
      resources:
        requests: {storage: 1Gi}
      accessModes: [ReadWriteOnce]
  template:
    metadata:
      labels: {app: nginx}
    spec:
      containers:
      - name: nginx
        image: registry.k8s.io/nginx-slim:0.21
        volumeMounts: [{name: www, mountPath: /usr/share/nginx/html}]

"""###
    static let `examplesDebugCounterPod`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: counter
spec:
  containers:
  - name: count
    image: busybox
    command: [sh, -c, 'n=0; while echo "$n: $(date)"; do n=$((n + 1)); sleep 1; done']

"""###
    static let `examplesPodsCommands`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: command-demo
  labels: {purpose: demonstrate-command}
spec:
  restartPolicy: OnFailure
  containers:
  - name: command-demo-container
    image: debian
    command: [printenv]
    args: [HOSTNAME, KUBERNETES_PORT]

"""###
    static let `examplesPodsInitContainers`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: init-demo
spec:
  initContainers:
  - name: install
    image: busybox
    command: [sh, -c, "echo 'Written by the init container' > /work-dir/index.html"]
    volumeMounts: [{name: workdir, mountPath: /work-dir}]
  containers:
  - name: nginx
    image: nginx
    volumeMounts: [{name: workdir, mountPath: /usr/share/nginx/html}]
  volumes: [{name: workdir, emptyDir: {}}]

"""###
    static let `examplesPodsInjectEnvars`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: envar-demo
  labels: {purpose: demonstrate-envars}
spec:
  containers:
  - name: envar-demo-container
    image: nginx
    env:
    - {name: DEMO_GREETING, value: Good morning}
    - {name: DEMO_FAREWELL, value: Good night}

"""###
    static let `examplesPodsPodNginx`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: nginx
spec:
  nodeSelector: {disktype: ssd}
  containers: [{name: nginx, image: nginx}]

"""###
    static let `examplesPodsProbeExecLiveness`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: liveness-exec
  labels: {test: liveness}
spec:
  containers:
  - name: liveness
    image: busybox
    # Healthy for half a minute.
    command: [sh, -c, "echo ok > /tmp/healthy; sleep 30; rm /tmp/healthy; sleep 3600"]
    livenessProbe:
      exec: {command: [cat, /tmp/healthy]}
      periodSeconds: 5
      initialDelaySeconds: 5

"""###
    static let `examplesPodsProbeHttpLiveness`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: liveness-http
  labels: {test: liveness}
spec:
  containers:
  - name: liveness
    # Healthy for ten seconds.
    image: registry.k8s.io/liveness
    livenessProbe:
      httpGet: {port: 8080, path: /healthz}
      periodSeconds: 3
      initialDelaySeconds: 3

"""###
    static let `examplesPodsProbeTcpLivenessReadiness`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: goproxy
  labels: {app: goproxy}
spec:
  containers:
  - name: goproxy
    image: registry.k8s.io/goproxy:0.1
    livenessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 15}
    readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 15}

"""###
    static let `examplesPodsSecuritySecurityContext`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: security-context-demo
spec:
  securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000}
  containers:
  - name: sec-ctx-demo
    image: busybox
    command: [sleep, "3600"]
    securityContext: {allowPrivilegeEscalation: false}
    volumeMounts: [{name: sec-ctx-vol, mountPath: /data/demo}]
  volumes: [{name: sec-ctx-vol, emptyDir: {}}]

"""###
    static let `examplesPodsStoragePvClaim`: String = ###"""
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: task-pv-claim}
spec:
  resources:
    requests: {storage: 3Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: manual

"""###
    static let `examplesPodsStoragePvPod`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: task-pv-pod
spec:
  containers:
  - name: task-pv-container
    image: nginx
    volumeMounts: [{name: task-pv-storage, mountPath: /usr/share/nginx/html}]
  volumes:
  - name: task-pv-storage
    persistentVolumeClaim: {claimName: task-pv-claim}

"""###
    static let `examplesPodsStoragePvVolume`: String = ###"""
apiVersion: v1
kind: PersistentVolume
metadata: {name: task-pv-volume}
spec:
  hostPath: {path: /mnt/data}
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: manual

"""###
    static let `examplesPodsStorageRedis`: String = ###"""
apiVersion: v1
kind: Pod
metadata:
  name: redis
spec:
  containers:
  - name: redis
    image: redis
    volumeMounts: [{name: redis-storage, mountPath: /data/redis}]
  volumes: [{name: redis-storage, emptyDir: {}}]

"""###
    static let `flannel`: String = ###"""
# A stand-in: the pods of this cluster keep Calico's network.
apiVersion: v1
kind: Namespace
metadata: {name: kube-flannel}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kube-flannel-ds, namespace: kube-flannel}
spec:
  selector:
    matchLabels: {app: flannel}
  template:
    metadata:
      labels: {app: flannel, k8s-app: flannel, tier: node}
    spec:
      hostNetwork: true
      tolerations: [{operator: Exists}]
      containers:
      - {name: kube-flannel, image: "ghcr.io/flannel-io/flannel:v0.27.4"}

"""###
    static let `chart`: [(path: String, text: String)] = [
        ("Chart.yaml", Self.`chartChart`),
        ("templates/NOTES.txt", Self.`chartTemplatesNOTES`),
        ("templates/_helpers.tpl", Self.`chartTemplatesHelpers`),
        ("templates/deployment.yaml", Self.`chartTemplatesDeployment`),
        ("templates/hpa.yaml", Self.`chartTemplatesHpa`),
        ("templates/ingress.yaml", Self.`chartTemplatesIngress`),
        ("templates/secret.yaml", Self.`chartTemplatesSecret`),
        ("templates/service.yaml", Self.`chartTemplatesService`),
        ("templates/serviceaccount.yaml", Self.`chartTemplatesServiceaccount`),
        ("templates/tests/test-connection.yaml", Self.`chartTemplatesTestsTestConnection`),
        ("values.yaml", Self.`chartValues`),
    ]
    static let `examples`: [(path: String, text: String)] = [
        ("application/job/cronjob.yaml", Self.`examplesApplicationJobCronjob`),
        ("application/mysql/mysql-deployment.yaml", Self.`examplesApplicationMysqlMysqlDeployment`),
        ("application/mysql/mysql-pv.yaml", Self.`examplesApplicationMysqlMysqlPv`),
        ("application/web/web.yaml", Self.`examplesApplicationWebWeb`),
        ("debug/counter-pod.yaml", Self.`examplesDebugCounterPod`),
        ("pods/commands.yaml", Self.`examplesPodsCommands`),
        ("pods/init-containers.yaml", Self.`examplesPodsInitContainers`),
        ("pods/inject/envars.yaml", Self.`examplesPodsInjectEnvars`),
        ("pods/pod-nginx.yaml", Self.`examplesPodsPodNginx`),
        ("pods/probe/exec-liveness.yaml", Self.`examplesPodsProbeExecLiveness`),
        ("pods/probe/http-liveness.yaml", Self.`examplesPodsProbeHttpLiveness`),
        ("pods/probe/tcp-liveness-readiness.yaml", Self.`examplesPodsProbeTcpLivenessReadiness`),
        ("pods/security/security-context.yaml", Self.`examplesPodsSecuritySecurityContext`),
        ("pods/storage/pv-claim.yaml", Self.`examplesPodsStoragePvClaim`),
        ("pods/storage/pv-pod.yaml", Self.`examplesPodsStoragePvPod`),
        ("pods/storage/pv-volume.yaml", Self.`examplesPodsStoragePvVolume`),
        ("pods/storage/redis.yaml", Self.`examplesPodsStorageRedis`),
    ]
}
