import API
import Encoding

/// Manifests with the names of objects that well-known tutorials go on to use.
enum Examples {
    /// By `OWNER/NAME` on GitHub.
    static let repositories: [String: FileBundle] = [
        "kubernetes/website": bundle(website, in: "content/en/examples"),
        "kubernetes/examples": bundle(guestbook, in: "guestbook"),
        "dockersamples/example-voting-app": bundle(voting, in: "k8s-specifications"),
        "kodekloudhub/example-voting-app": bundle(voting, in: "k8s-specifications"),
        "jpetazzo/container.training": bundle(["dockercoins.yaml": coins], in: "k8s"),
    ]

    /// By their paths below `k8s.io/examples`. The files of the tasks and tutorials on kubernetes.io
    /// are in `Embedded/examples`.
    static let website: [String: String] = {
        var files = Dictionary(
            uniqueKeysWithValues: guestbook.map { ("application/guestbook/" + $0, $1) })
        for (path, tag, replicas) in [
            ("application/deployment", "1.14.2", 2), ("application/deployment-update", "1.16.1", 2),
            ("application/deployment-scale", "1.16.1", 4),
            ("controllers/nginx-deployment", "1.14.2", 3),
        ] {
            files[path + ".yaml"] = deployment(
                "nginx-deployment", app: "nginx", "nginx:" + tag, replicas: replicas)
        }
        files["pods/simple-pod.yaml"] = object("v1", "Pod", "nginx", pod("nginx", "nginx:1.14.2"))
        files["application/shell-demo.yaml"] = object(
            "v1", "Pod", "shell-demo", pod("nginx", "nginx"))
        files["admin/dns/dnsutils.yaml"] = object(
            "v1", "Pod", "dnsutils", pod("dnsutils", "registry.k8s.io/e2e-test-images/agnhost:2.39")
        )
        files["admin/dns/busybox.yaml"] = object(
            "v1", "Pod", "busybox", pod("busybox", "busybox:1.28", ["args": ["sleep", "3600"]]))
        files["application/php-apache.yaml"] =
            deployment(
                "php-apache", "registry.k8s.io/hpa-example",
                ["resources": ["requests": ["cpu": "200m"], "limits": ["cpu": "500m"]]])
            + service("php-apache", 80)
        let pi = pod(
            "pi", "perl:5.34.0", ["command": ["perl", "-Mbignum=bpi", "-wle", "print bpi(2000)"]])
        files["controllers/job.yaml"] = object(
            "batch/v1", "Job", "pi",
            ["template": ["spec": pi.overlaid(with: ["restartPolicy": "Never"])]])
        return files.merging(Embedded.examples.map { ($0.path, $0.text) }) { $1 }
    }()

    private static let guestbook = application([
        Part("redis-leader", "redis:6.0.5", port: 6379),
        Part(
            "redis-follower", "gcr.io/google-samples/gb-redis-follower:v2", port: 6379, replicas: 2),
        Part("frontend", "gcr.io/google-samples/gb-frontend:v5", port: 80, replicas: 3),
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

    /// The files of a Deployment and its Service.
    private struct Part {
        var files: [String: String] = [:]

        init(
            _ name: String, _ image: String, port: Int? = nil, nodePort: Int? = nil,
            replicas: Int = 1, more: Value = [:]
        ) {
            files[name + "-deployment.yaml"] = deployment(name, image, replicas: replicas, more)
            files[name + "-service.yaml"] = port.map { service(name, $0, nodePort: nodePort) }
        }
    }

    private static func application(_ parts: [Part]) -> [String: String] {
        parts.reduce([:]) { $0.merging($1.files) { $1 } }
    }

    private static func bundle(_ files: [String: String], in folder: String) -> FileBundle {
        FileBundle(Dictionary(uniqueKeysWithValues: files.map { ("\(folder)/\($0)", $1) }))
    }

    private static func object(_ version: Value, _ kind: Value, _ name: String, _ spec: Value)
        -> String
    {
        "---\n"
            + YAMLWriter.write([
                "apiVersion": version, "kind": kind, "metadata": ["name": .string(name)],
                "spec": spec,
            ])
    }

    private static func pod(_ name: String, _ image: String, _ more: Value = [:]) -> Value {
        ["containers": [Value(stringMap: ["name": name, "image": image]).overlaid(with: more)]]
    }

    private static func deployment(
        _ name: String, app: String? = nil, _ image: String, replicas: Int = 1, _ more: Value = [:]
    ) -> String {
        let labels = Value(stringMap: ["app": app ?? name])
        return object(
            "apps/v1", "Deployment", name,
            [
                "replicas": Value(count: replicas), "selector": ["matchLabels": labels],
                "template": [
                    "metadata": ["labels": labels], "spec": pod(app ?? name, image, more),
                ],
            ])
    }

    private static func service(_ name: String, _ port: Int, nodePort: Int? = nil) -> String {
        var entry: Value = ["port": Value(count: port)]
        entry["nodePort"] = nodePort.map(Value.init(count:))
        return object(
            "v1", "Service", name,
            [
                "type": nodePort == nil ? "ClusterIP" : "NodePort",
                "selector": ["app": .string(name)], "ports": [entry],
            ])
    }
}
