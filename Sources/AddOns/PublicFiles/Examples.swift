import API
import Encoding

/// Manifests with the names, labels and ports that well-known tutorials rely on.
enum Examples {
    /// The repositories, keyed by their `OWNER/NAME` on GitHub.
    static let repositories: [String: FileBundle] = [
        "kubernetes/website": bundle(website, in: "content/en/examples"),
        "kubernetes/examples": bundle(guestbook, in: "guestbook"),
        "dockersamples/example-voting-app": bundle(voting, in: "k8s-specifications"),
        "kodekloudhub/example-voting-app": bundle(voting, in: "k8s-specifications"),
        "jpetazzo/container.training": bundle(["dockercoins.yaml": coins], in: "k8s"),
    ]

    /// The manifests by their paths under `k8s.io/examples`. The files of the tasks and tutorials
    /// on kubernetes.io are in `Embedded/examples`.
    static let website: [String: String] = {
        var files = Dictionary(
            uniqueKeysWithValues: guestbook.map { ("application/guestbook/" + $0, $1) })
        for (path, tag, replicas) in [
            ("application/deployment", "1.14.2", 2), ("application/deployment-update", "1.16.1", 2),
            ("application/deployment-scale", "1.16.1", 4),
            ("controllers/nginx-deployment", "1.14.2", 3),
        ] {
            files[path + ".yaml"] =
                Part(
                    "nginx-deployment", "nginx:" + tag, labels: ["app": "nginx"],
                    container: "nginx",
                    port: 80, replicas: replicas
                ).deployment
        }
        files["pods/simple-pod.yaml"] = object(
            "v1", "Pod", "nginx", pod("nginx", "nginx:1.14.2", ["ports": [["containerPort": 80]]]))
        files["application/shell-demo.yaml"] = object(
            "v1", "Pod", "shell-demo", pod("nginx", "nginx"))
        files["admin/dns/dnsutils.yaml"] = object(
            "v1", "Pod", "dnsutils", pod("dnsutils", "registry.k8s.io/e2e-test-images/agnhost:2.39")
        )
        files["admin/dns/busybox.yaml"] = object(
            "v1", "Pod", "busybox", pod("busybox", "busybox:1.28", ["args": ["sleep", "3600"]]))
        let apache = Part(
            "php-apache", "registry.k8s.io/hpa-example", labels: ["run": "php-apache"], port: 80,
            more: ["resources": ["requests": ["cpu": "200m"], "limits": ["cpu": "500m"]]])
        files["application/php-apache.yaml"] = apache.deployment + (apache.service ?? "")
        let pi = pod(
            "pi", "perl:5.34.0", ["command": ["perl", "-Mbignum=bpi", "-wle", "print bpi(2000)"]])
        files["controllers/job.yaml"] = object(
            "batch/v1", "Job", "pi",
            [
                "backoffLimit": 4,
                "template": ["spec": pi.overlaid(with: ["restartPolicy": "Never"])],
            ])
        return files.merging(Embedded.examples.map { ($0.path, $0.text) }) { $1 }
    }()

    private static let guestbook = application([
        Part(
            "redis-leader", "redis:6.0.5",
            labels: ["app": "redis", "role": "leader", "tier": "backend"],
            container: "leader", port: 6379),
        Part(
            "redis-follower", "gcr.io/google-samples/gb-redis-follower:v2",
            labels: ["app": "redis", "role": "follower", "tier": "backend"], container: "follower",
            port: 6379, replicas: 2),
        Part(
            "frontend", "gcr.io/google-samples/gb-frontend:v5",
            labels: ["app": "guestbook", "tier": "frontend"], container: "php-redis", port: 80,
            replicas: 3),
    ])

    private static let voting = application([
        Part("redis", "redis:alpine", port: 6379),
        Part(
            "db", "postgres:15-alpine", port: 5432,
            more: ["env": [["name": "POSTGRES_PASSWORD", "value": "postgres"]]]),
        Part("vote", "dockersamples/examplevotingapp_vote", port: 80, nodePort: 31000),
        Part("result", "dockersamples/examplevotingapp_result", port: 80, nodePort: 31001),
        Part("worker", "dockersamples/examplevotingapp_worker"),
    ])

    private static let coins = application(
        ["rng", "hasher", "webui"].map { Part($0, "dockercoins/\($0):v0.1", port: 80) } + [
            Part("redis", "redis", port: 6379), Part("worker", "dockercoins/worker:v0.1"),
        ]
    ).sorted(by: <).map(\.value).joined()

    /// The manifests of a Deployment, plus a Service if the Deployment has a port.
    private struct Part {
        let name: String
        let deployment: String
        let service: String?

        init(
            _ name: String, _ image: String, labels: Value? = nil, container: String? = nil,
            port: Int? = nil, nodePort: Int? = nil, replicas: Int = 1, more: Value = [:]
        ) {
            self.name = name
            let labels = labels ?? ["app": .string(name)]
            var more = more
            more["ports"] = port.map { [["containerPort": Value(count: $0)]] }
            deployment = object(
                "apps/v1", "Deployment", name, labels: labels,
                [
                    "replicas": Value(count: replicas), "selector": ["matchLabels": labels],
                    "template": [
                        "metadata": ["labels": labels], "spec": pod(container ?? name, image, more),
                    ],
                ])
            service = port.map { port in
                var entry: Value = ["port": Value(count: port)]
                entry["nodePort"] = nodePort.map(Value.init(count:))
                return object(
                    "v1", "Service", name, labels: labels,
                    [
                        "type": nodePort == nil ? "ClusterIP" : "NodePort", "selector": labels,
                        "ports": [entry],
                    ])
            }
        }
    }

    private static func application(_ parts: [Part]) -> [String: String] {
        parts.reduce(into: [:]) { files, part in
            files[part.name + "-deployment.yaml"] = part.deployment
            files[part.name + "-service.yaml"] = part.service
        }
    }

    private static func bundle(_ files: [String: String], in folder: String) -> FileBundle {
        FileBundle(Dictionary(uniqueKeysWithValues: files.map { ("\(folder)/\($0)", $1) }))
    }

    private static func object(
        _ version: Value, _ kind: Value, _ name: String, labels: Value? = nil, _ spec: Value
    ) -> String {
        var metadata: Value = ["name": .string(name)]
        metadata["labels"] = labels
        return "---\n"
            + YAMLWriter.write([
                "apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec,
            ])
    }

    private static func pod(_ name: String, _ image: String, _ more: Value = [:]) -> Value {
        ["containers": [Value(stringMap: ["name": name, "image": image]).overlaid(with: more)]]
    }
}
