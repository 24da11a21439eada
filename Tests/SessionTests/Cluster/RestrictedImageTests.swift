import API
import Encoding
import Machine
import Simulation
import TestSupport
import Testing

@testable import ImageCatalog
@testable import Session
@testable import Userland

/// Runs each image that has `steps` under each restriction: once unchanged, and once with the fix
/// that it needs.
@Suite("Images under a security context", .contained)
struct RestrictedImageTests {
    enum Restriction: CaseIterable {
        case otherUser, readOnlyRoot, noCapabilities

        /// The images that are built on nginx, and so fail as it does.
        private static let likeNginx = [
            "bprashanth/nginxhttps", "docker/getting-started", "dockersamples/static-site",
            "ikubernetes/myapp", "nginxdemos/hello", "openresty/openresty",
            "stacksimplify/kubenginx",
        ]

        /// The images whose real versions fail under this restriction, each with a part of its error message.
        var failures: [String: String] {
            Self.likeNginx.reduce(into: ownFailures) { $0[$1] = ownFailures["nginx"] }
        }

        private var ownFailures: [String: String] {
            let denied = "ermission denied"
            let readOnly = "Read-only file system"
            let switching = "failed switching to"
            return switch self {
            case .otherUser:
                [
                    "nginx": denied, "httpd": "AH00099", "mongo": "read-only directory",
                    "postgres": "could not change permissions", "jenkins/jenkins": denied,
                    "prom/prometheus": denied, "mariadb": denied,
                ]
            case .readOnlyRoot:
                [
                    "nginx", "nginxinc/nginx-unprivileged", "httpd", "mysql", "mariadb", "postgres",
                    "mongo", "wordpress", "jenkins/jenkins", "elasticsearch", "bitnami/nginx",
                    "bitnami/mysql", "bitnami/mariadb", "bitnami/postgresql", "bitnami/mongodb",
                ].reduce(into: ["grafana/grafana": "is not writable"]) { $0[$1] = readOnly }
            case .noCapabilities:
                [
                    "nginx": "chown(", "caddy": "exec /usr/bin/caddy", "redis": switching,
                    "valkey/valkey": "setpriv", "mysql": switching, "mariadb": switching,
                    "postgres": switching, "mongo": switching, "rabbitmq": switching,
                    "wordpress": "Cannot change ownership",
                ]
            }
        }
    }

    /// An image that has start-up steps. Copies of the same image in other registries are omitted.
    private struct Server {
        let name: String
        let row: ImageRow

        /// The tag to use for each image: the newest release that matches the catalog row and needs no further setting.
        private static let tags = ["redis": ":7.4", "postgres": ":17", "elasticsearch": ":7.17"]

        static func all() throws -> [Server] {
            try ImageCatalog.names.filter { !$0.contains(".") }
                .map { Server(name: $0, row: try ImageCatalog.row($0)) }.filter {
                    !$0.steps.isEmpty
                }
        }

        var steps: [StartUpStep] { StartUpStep.all(in: row.fields["steps"] ?? [:]) }

        /// The directories in which the image's start-up steps create something.
        var directories: [String] {
            let process = row.words("cmd").joined(separator: " ").replacing("=", with: " ")
                .parts(between: " ")
            let paths = steps.filter { [.mkdir, .write, .pid].contains($0.action) }
                .flatMap(\.operands).map { word in
                    StartUpStep.expand(word) { name in
                        process.drop { $0 != "--" + name }.dropFirst().first
                            ?? row.fields["env"]?[name]?.string
                    }
                }
            // Always add `/tmp`, because the configuration of the unprivileged nginx uses it.
            let all = Set(paths.map(Path.parent) + ["/tmp"])
            return all.filter { path in !all.contains { path.hasPrefix($0 + "/") } }.sorted()
        }

        func pod(_ name: String, _ restriction: Restriction, isCured: Bool) -> Value {
            let added =
                steps.compactMap(\.capability)
                + steps.filter { $0.action == .exec }.flatMap(\.operands)
            let context: Value =
                switch restriction {
                case .otherUser: ["runAsUser": 1234]
                case .readOnlyRoot: ["readOnlyRootFilesystem": true]
                case .noCapabilities:
                    ["capabilities": ["drop": ["ALL"], "add": Value(texts: isCured ? added : [])]]
                }
            let paths = isCured && restriction != .noCapabilities ? directories : []
            var variables: [Value] = row.words("wants").map { ["name": .string($0), "value": "x"] }
            if isCured, steps.contains(where: { $0.action == .chmod }), row.fields["user"] == nil {
                variables.append(["name": "PGDATA", "value": "/var/lib/postgresql/data/own"])
            }
            let container: Value = [
                "name": "c", "image": .string(self.name + (Self.tags[self.name] ?? "")),
                "securityContext": context, "env": .array(variables),
                "volumeMounts": .array(
                    paths.enumerated().map {
                        ["name": .string("v\($0)"), "mountPath": .string($1)]
                    }),
            ]
            let volumes: [Value] = paths.indices.map {
                ["name": .string("v\($0)"), "emptyDir": [:]]
            }
            return [
                "apiVersion": "v1", "kind": "Pod", "metadata": ["name": .string(name)],
                "spec": [
                    "restartPolicy": "Never", "containers": [container], "volumes": .array(volumes),
                ],
            ]
        }
    }

    @Test(
        "an image fails where the real one does, and runs with the fix",
        arguments: Restriction.allCases)
    func restricted(_ restriction: Restriction) throws {
        let session = try LearnerSession(.init(simulation: Simulation(seed: 5)))
        defer { session.shutDown() }
        let console = SessionConsole(session)
        let servers = try Server.all()
        #expect(servers.count >= 20)
        #expect(Set(restriction.failures.keys).isSubset(of: servers.map(\.name)))
        for (index, server) in servers.enumerated() {
            let pods = [
                server.pod("plain-\(index)", restriction, isCured: false),
                server.pod("cured-\(index)", restriction, isCured: true),
            ]
            let list: Value = ["apiVersion": "v1", "kind": "List", "items": .array(pods)]
            console.type(
                "echo '\(String(decoding: JSONWriter.compact(list), as: UTF8.self))' | kubectl create -f -"
            )
        }
        console.type("sleep 240")
        let running = console.type("kubectl get pods --field-selector status.phase=Running -o name")
        for (index, server) in servers.enumerated() {
            let message = restriction.failures[server.name]
            #expect(running.contains("pod/cured-\(index)"), "\(server.name)")
            #expect(running.contains("pod/plain-\(index)") == (message == nil), "\(server.name)")
            guard let message else { continue }
            let log = console.type("kubectl logs plain-\(index)").joined()
            #expect(log.contains(message), "\(server.name)")
        }
    }
}
