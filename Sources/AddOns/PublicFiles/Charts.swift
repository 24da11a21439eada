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

    /// Two versions of each, the newer first.
    static let applications: [FileBundle] = [
        ("nginx", "nginx", ["1.29.3", "1.28.0"], 80, nil),
        ("apache", "httpd", ["2.4.65", "2.4.62"], 80, nil),
        ("redis", "bitnami/redis", ["8.2.1", "7.4.2"], 6379, "REDIS_PASSWORD"),
        ("mysql", "mysql", ["9.4.0", "8.4.5"], 3306, "MYSQL_ROOT_PASSWORD"),
        ("postgresql", "postgres", ["17.6", "16.4"], 5432, "POSTGRES_PASSWORD"),
        ("mongodb", "mongo", ["8.0.13", "7.0.14"], 27017, nil),
    ].flatMap { (name: String, image: String, tags: [String], port: Int, password: String?) in
        zip(["2.0.0", "1.0.0"], tags).map {
            chart(name, version: $0, image: image, tag: $1, port: port, password: password)
        }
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
        password: String? = nil
    ) -> FileBundle {
        var files = templates.mapValues { $0.replacing("CHART", with: name) + "\n" }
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
              type: ClusterIP
              port: \(port)

            # Variables of the container, kept in a Secret.
            secretEnv: {\(password.map { $0 + ": change-me" } ?? "")}

            resources: {}
            nodeSelector: {}

            """
        return FileBundle(files)
    }

    private static let templates = [
        "templates/_helpers.tpl": """
        {{/* The name of the objects. A file that begins with _ gives no manifest. */}}
        {{- define "CHART.fullname" -}}
        {{- $both := list .Release.Name .Chart.Name | join "-" -}}
        {{- $name := contains .Chart.Name .Release.Name | ternary .Release.Name $both -}}
        {{ coalesce .Values.fullnameOverride $name }}
        {{- end }}

        {{- define "CHART.labels" -}}
        app.kubernetes.io/name: {{ .Chart.Name }}
        app.kubernetes.io/instance: {{ .Release.Name }}
        {{- end }}

        {{- define "CHART.metadata" -}}
        metadata:
          name: {{ include "CHART.fullname" . }}
          labels: {{- include "CHART.labels" . | nindent 4 }}
        {{- end }}
        """,
        "templates/deployment.yaml": """
        apiVersion: apps/v1
        kind: Deployment
        {{ include "CHART.metadata" . }}
        spec:
          replicas: {{ .Values.replicaCount }}
          selector:
            matchLabels: {{- include "CHART.labels" . | nindent 6 }}
          template:
            metadata:
              labels: {{- include "CHART.labels" . | nindent 8 }}
            spec:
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
