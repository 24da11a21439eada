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
        let values = ["NAME": addOn.name, "VERSION": "1.0.0", "APP_VERSION": "1.0.0"]
        var files = ["Chart.yaml": Embedded.chartChart.filling(values)]
        for document in addOn.manifest().split(separator: "---\n") {
            files[
                document.contains("kind: Namespace\n")
                    ? "crds/namespace.yaml" : "templates/all.yaml", default: ""] +=
                "---\n" + document
        }
        return FileBundle(files)
    }

    /// The files of `Embedded/chart`, with their placeholders filled.
    private static func chart(
        _ name: String, version: String, image: String, tag: String, port: Int,
        logins: [Login] = [], isPublic: Bool = false
    ) -> FileBundle {
        var files = Dictionary(uniqueKeysWithValues: Embedded.chart.map { ($0.path, $0.text) })
        if !logins.isEmpty { addTemplates(for: logins, to: &files) }
        let values = [
            "NAME": name, "VERSION": version, "APP_VERSION": tag, "IMAGE": image, "PORT": "\(port)",
            "SERVICE_TYPE": isPublic ? "LoadBalancer" : "ClusterIP",
        ]
        files = files.mapValues { $0.filling(values) }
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
                        secretKeyRef: {name: {{ include "%NAME%.fullname" . }}, key: \($0.secretKey)}
            """
        }
        files["templates/secret.yaml"] = """
            {{- range $name, $value := omit .Values.auth "enabled" \(known) }}
            {{- fail (printf "auth.%s is not supported by Kubarium's chart" $name) }}
            {{- end }}
            apiVersion: v1
            kind: Secret
            {{ include "%NAME%.metadata" . }}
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
}
