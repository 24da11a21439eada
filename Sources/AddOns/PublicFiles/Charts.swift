import AddOnSupport
package import Encoding

/// The charts that are generated from `Embedded/chart`: the `helm create` starter, and substitutes
/// for Bitnami's charts.
package enum Charts {
    /// What `helm create NAME` writes.
    package static func starter(_ name: String) -> FileBundle {
        FileBundle(chart(name, image: "nginx", port: 80))
    }

    /// One value under `auth`. It has one name in Bitnami's chart and another in the chart's Secret.
    private struct Login {
        let value: String
        let secretKey: String
        /// The variable that the image reads.
        let variable: String
        var standard = "change-me"
    }

    /// The login values of each chart, by chart name.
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

    private static let servers: [String: (image: String, port: Int)] = [
        "nginx": ("nginx", 80), "apache": ("httpd", 80), "redis": ("bitnamilegacy/redis", 6379),
        "mysql": ("mysql", 3306), "postgresql": ("postgres", 5432), "mongodb": ("mongo", 27017),
    ]

    /// The files of the chart that stands in for Bitnami's `name`.
    static func application(_ name: String) -> [String: String] {
        guard let (image, port) = servers[name] else { return [:] }
        var files = chart(
            name, image: image, port: port, logins: logins[name] ?? [], isPublic: port == 80)
        guard port == 80 else { return files }
        files["values.yaml"]?.replace(
            "\nservice:\n", with: "\nservice:\n  nodePorts: {http: \"\"}\n")
        files["templates/service.yaml"]? += """
                {{- with .Values.service.nodePorts.http }}
                nodePort: {{ . }}
                {{- end }}

            """
        return files
    }

    /// The files of `Embedded/chart`, with their placeholders filled.
    private static func chart(
        _ name: String, image: String, port: Int, logins: [Login] = [], isPublic: Bool = false
    ) -> [String: String] {
        var files = Dictionary(uniqueKeysWithValues: Embedded.chart.map { ($0.path, $0.text) })
        if !logins.isEmpty { addTemplates(for: logins, to: &files) }
        let values = [
            "NAME": name, "IMAGE": image, "PORT": "\(port)",
            "SERVICE_TYPE": isPublic ? "LoadBalancer" : "ClusterIP",
        ]
        files = files.mapValues { $0.filling(values) }
        if !logins.isEmpty {
            files["values.yaml", default: ""] +=
                "\nauth:\n  enabled: true\n"
                + logins.map { "  # Sets \($0.variable).\n  \($0.value): \"\($0.standard)\"\n" }
                .joined()
        }
        return files
    }

    /// Adds templates that copy the values under `auth` into the Secret and then into the container's variables.
    private static func addTemplates(for logins: [Login], to files: inout [String: String]) {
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
