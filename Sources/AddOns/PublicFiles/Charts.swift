import AddOnSupport
package import Encoding

/// Helm charts.
///
/// Differs: the charts of the simulated repositories are small ones of our own, with their own versions
/// and values. Those of add-ons have no values, and install into the add-on's own namespace.
package enum Charts {
    /// What `helm create NAME` writes.
    package static func starter(_ name: String) -> FileBundle {
        chart(name, version: "0.1.0", image: "nginx", tag: "1.16.0", port: 80)
    }

    /// One value below `auth`, under the names that Bitnami's chart and its Secret have for it.
    private struct Login {
        let value: String
        let secretKey: String
        /// The variable that the image reads.
        let variable: String
        var standard = "change-me"
    }

    /// By chart.
    private static let logins: [String: [Login]] = [
        "redis": [
            Login(value: "password", secretKey: "redis-password", variable: "REDIS_PASSWORD")
        ],
        "mysql": [
            Login(
                value: "rootPassword", secretKey: "mysql-root-password",
                variable: "MYSQL_ROOT_PASSWORD"),
            Login(
                value: "database", secretKey: "database", variable: "MYSQL_DATABASE",
                standard: "my_database"),
            Login(value: "username", secretKey: "username", variable: "MYSQL_USER", standard: ""),
            Login(value: "password", secretKey: "mysql-password", variable: "MYSQL_PASSWORD"),
        ],
        "postgresql": [
            Login(
                value: "postgresPassword", secretKey: "postgres-password",
                variable: "POSTGRES_POSTGRES_PASSWORD"),
            Login(value: "database", secretKey: "database", variable: "POSTGRES_DB", standard: ""),
            Login(
                value: "username", secretKey: "username", variable: "POSTGRES_USER", standard: ""),
            Login(value: "password", secretKey: "password", variable: "POSTGRES_PASSWORD"),
        ],
        "mongodb": [
            Login(
                value: "rootUser", secretKey: "username", variable: "MONGO_INITDB_ROOT_USERNAME",
                standard: "root"),
            Login(
                value: "rootPassword", secretKey: "mongodb-root-password",
                variable: "MONGO_INITDB_ROOT_PASSWORD"),
        ],
    ]

    /// Two versions of each, the newer first.
    static let applications: [FileBundle] = [
        ("nginx", "nginx", ["1.29.3", "1.28.0"], 80),
        ("apache", "httpd", ["2.4.65", "2.4.62"], 80),
        ("redis", "bitnami/redis", ["8.2.1", "7.4.2"], 6379),
        ("mysql", "mysql", ["9.4.0", "8.4.5"], 3306),
        ("postgresql", "postgres", ["17.6", "16.4"], 5432),
        ("mongodb", "mongo", ["8.0.13", "7.0.14"], 27017),
    ].flatMap { (name: String, image: String, tags: [String], port: Int) in
        zip(["2.0.0", "1.0.0"], tags).map {
            refusingOtherValues(
                chart(
                    name, version: $0, image: image, tag: $1, port: port,
                    logins: logins[name] ?? [], isPublic: port == 80))
        }
    }

    /// The published charts have many more values, which would be ignored without a word.
    private static func refusingOtherValues(_ chart: FileBundle) -> FileBundle {
        let known = SavedText.lines(
            String(decoding: chart.files["values.yaml"] ?? [], as: UTF8.self)
        ).filter { $0.first?.isLetter == true }.map { "\"\($0.prefix { $0 != ":" })\"" }
        var chart = chart
        chart.files["templates/values-check.yaml"] = Array(
            """
            {{- range $name, $value := omit .Values "global" "enabled" \(known.joined(separator: " ")) }}
            {{- fail (printf "the value %s is not supported by Kubarium's chart; see helm show values" $name) }}
            {{- end }}

            """.utf8)
        return chart
    }

    /// An add-on's manifest as a chart. Its namespace goes into `crds`, which no release owns.
    static func wrapping(_ addOn: AddOn) -> FileBundle {
        var files = ["Chart.yaml": metadata(addOn.name, "1.0.0", app: "1.0.0")]
        for document in addOn.manifest().split(separator: "---\n") {
            files[
                document.contains("kind: Namespace\n")
                    ? "crds/namespace.yaml" : "templates/all.yaml", default: ""] +=
                "---\n" + document
        }
        return FileBundle(files)
    }

    private static func metadata(_ name: String, _ version: String, app: String) -> String {
        "apiVersion: v2\nname: \(name)\ndescription: Runs \(name)\ntype: application\nversion: \(version)\nappVersion: \"\(app)\"\n"
    }

    private static func chart(
        _ name: String, version: String, image: String, tag: String, port: Int,
        logins: [Login] = [], isPublic: Bool = false
    ) -> FileBundle {
        var files = templates.mapValues { $0 + "\n" }
        if !logins.isEmpty { addTemplates(for: logins, to: &files) }
        files = files.mapValues { $0.replacing("CHART", with: name) }
        files["Chart.yaml"] = metadata(name, version, app: tag)
        files["values.yaml"] = """
            replicaCount: 1

            image:
              repository: \(image)
              # Empty means the appVersion of Chart.yaml.
              tag: ""
              pullPolicy: IfNotPresent

            # Replaces RELEASE-CHART as the name of the objects.
            fullnameOverride: ""

            containerPort: \(port)
            service:
              type: \(isPublic ? "LoadBalancer" : "ClusterIP")
              port: \(port)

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

            """
        if !logins.isEmpty {
            files["values.yaml", default: ""] +=
                "\nauth:\n  enabled: true\n"
                + logins.map { "  # Sets \($0.variable).\n  \($0.value): \"\($0.standard)\"\n" }
                .joined()
        }
        return FileBundle(files)
    }

    /// Puts the values below `auth` into the Secret, and from there into the container's variables.
    private static func addTemplates(for logins: [Login], to files: inout [String: String]) {
        let known = logins.map { "\"\($0.value)\"" }.joined(separator: " ")
        let data = logins.map {
            "  \($0.secretKey): {{ toString .Values.auth.\($0.value) | b64enc | quote }}"
        }
        let variables = logins.map {
            """
                    - name: \($0.variable)
                      valueFrom:
                        secretKeyRef: {name: {{ include "CHART.fullname" . }}, key: \($0.secretKey)}
            """
        }
        files["templates/secret.yaml"] = """
            {{- range $name, $value := omit .Values.auth "enabled" \(known) }}
            {{- fail (printf "auth.%s is not supported by Kubarium's chart" $name) }}
            {{- end }}
            apiVersion: v1
            kind: Secret
            {{ include "CHART.metadata" . }}
            data:
            \(data.joined(separator: "\n"))
              {{- range $name, $value := .Values.secretEnv }}
              {{ $name }}: {{ toString $value | b64enc }}
              {{- end }}

            """
        files["templates/deployment.yaml", default: ""] += """
                    env:
                    {{- if .Values.auth.enabled }}
            \(variables.joined(separator: "\n"))
                    {{- else }}
                    - {name: ALLOW_EMPTY_PASSWORD, value: "yes"}
                    {{- end }}

            """
    }

    private static let templates = [
        "templates/_helpers.tpl": """
        {{/* The name of the objects. A file that begins with _ gives no manifest. */}}
        {{- define "CHART.fullname" -}}
        {{- $both := list .Release.Name .Chart.Name | join "-" -}}
        {{- $name := contains .Chart.Name .Release.Name | ternary .Release.Name $both -}}
        {{ coalesce .Values.fullnameOverride $name }}
        {{- end }}

        {{- define "CHART.serviceAccountName" -}}
        {{- $own := .Values.serviceAccount.create | ternary (include "CHART.fullname" .) "default" -}}
        {{ .Values.serviceAccount.name | default $own }}
        {{- end }}

        {{- define "CHART.labels" -}}
        app.kubernetes.io/name: {{ .Chart.Name }}
        app.kubernetes.io/instance: {{ .Release.Name }}
        {{- end }}

        {{- define "CHART.metadata" -}}
        metadata:
          name: {{ include "CHART.fullname" . }}
          labels: {{- include "CHART.labels" . | nindent 4 }}
            helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
        {{- end }}
        """,
        "templates/deployment.yaml": """
        apiVersion: apps/v1
        kind: Deployment
        {{ include "CHART.metadata" . }}
        spec:
          {{- if not .Values.autoscaling.enabled }}
          replicas: {{ .Values.replicaCount }}
          {{- end }}
          selector:
            matchLabels: {{- include "CHART.labels" . | nindent 6 }}
          template:
            metadata:
              labels: {{- include "CHART.labels" . | nindent 8 }}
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
              serviceAccountName: {{ include "CHART.serviceAccountName" . }}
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
                    name: {{ include "CHART.fullname" . }}
                {{- end }}
                readinessProbe:
                  tcpSocket:
                    port: {{ .Values.containerPort }}
                resources: {{- toYaml .Values.resources | nindent 10 }}
        """,
        "templates/service.yaml": """
        apiVersion: v1
        kind: Service
        {{ include "CHART.metadata" . }}
        spec:
          type: {{ .Values.service.type }}
          selector: {{- include "CHART.labels" . | nindent 4 }}
          ports:
          - port: {{ .Values.service.port }}
            targetPort: {{ .Values.containerPort }}
        """,
        "templates/serviceaccount.yaml": """
        {{- if .Values.serviceAccount.create }}
        apiVersion: v1
        kind: ServiceAccount
        metadata:
          name: {{ include "CHART.serviceAccountName" . }}
          labels: {{- include "CHART.labels" . | nindent 4 }}
        {{- end }}
        """,
        "templates/ingress.yaml": """
        {{- if .Values.ingress.enabled }}
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        {{ include "CHART.metadata" . }}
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
                    name: {{ include "CHART.fullname" $ }}
                    port:
                      number: {{ $.Values.service.port }}
              {{- end }}
          {{- end }}
        {{- end }}
        """,
        "templates/hpa.yaml": """
        {{- if .Values.autoscaling.enabled }}
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        {{ include "CHART.metadata" . }}
        spec:
          scaleTargetRef:
            apiVersion: apps/v1
            kind: Deployment
            name: {{ include "CHART.fullname" . }}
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
        """,
        "templates/secret.yaml": """
        {{- if .Values.secretEnv }}
        apiVersion: v1
        kind: Secret
        {{ include "CHART.metadata" . }}
        data:
          {{- range $name, $value := .Values.secretEnv }}
          {{ $name }}: {{ toString $value | b64enc }}
          {{- end }}
        {{- end }}
        """,
        "templates/tests/test-connection.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: {{ include "CHART.fullname" . }}-test
          annotations:
            helm.sh/hook: test
        spec:
          restartPolicy: Never
          containers:
          - name: connect
            image: busybox
            args: [nc, -z, {{ include "CHART.fullname" . }}, {{ quote .Values.service.port }}]
        """,
        "templates/NOTES.txt": """
        Pods reach it at {{ include "CHART.fullname" . }}.{{ .Release.Namespace }}:{{ .Values.service.port }}.
        """,
    ]
}
