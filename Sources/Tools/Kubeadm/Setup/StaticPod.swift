import API
import Encoding

/// One pod of the control plane, and its manifest.
struct StaticPod {
    var name: String
    var image: String
    var requests: [String: String]
    var annotations: [String: String] = [:]
    var flags: [String]
    /// The mounts, in the order in which the container lists them.
    var mounts: [Mount]
    var probes: Probes?

    /// A host path that is mounted into the container. Mounts are sorted by name.
    struct Mount: Comparable {
        var name: String
        var path: String
        var hostPath: String
        var isReadOnly: Bool
        var type = "DirectoryOrCreate"

        init(_ name: String, _ path: String, isReadOnly: Bool = true) {
            self.name = name
            self.path = path
            hostPath = path
            self.isReadOnly = isReadOnly
        }

        static func kubeconfig(_ path: String) -> Mount {
            var mount = Mount("kubeconfig", path)
            mount.type = "FileOrCreate"
            return mount
        }

        static func < (left: Mount, right: Mount) -> Bool { left.name < right.name }
    }

    /// The host and port of the kubelet's probes, and the path of each probe.
    struct Probes {
        var host = "127.0.0.1"
        var port: Int
        var scheme = "HTTPS"
        var liveness: String
        var readiness: String?
        var startup: String
    }

    var path: String { "\(ControlPlanePods.directory)/\(name).yaml" }

    /// The flags sorted by name, as kubeadm sorts them.
    private var sortedFlags: [String] {
        flags.sorted { $0.prefix { $0 != "=" } < $1.prefix { $0 != "=" } }
    }

    /// The pod with the `extraArgs` and `extraVolumes` from its `part` of the `ClusterConfiguration`.
    func extended(by part: Value?) -> StaticPod {
        var pod = self
        let extra = (part["extraArgs"].array ?? []).map {
            ("--\($0.text("name"))=", $0.text("value"))
        }
        pod.flags =
            flags.filter { flag in !extra.contains { flag.hasPrefix($0.0) } }
            + extra.map { $0 + $1 }
        for volume in part["extraVolumes"].array ?? [] {
            var mount = Mount(
                volume.text("name"), volume.text("mountPath"),
                isReadOnly: volume["readOnly"] == true)
            mount.hostPath = volume.text("hostPath")
            mount.type = volume.text("pathType")
            pod.mounts = pod.mounts.filter { $0.name != mount.name } + [mount]
        }
        if let path = part["dataDir"].string,
            let index = mounts.firstIndex(where: { $0.name == "etcd-data" })
        {
            pod.mounts[index] = Mount("etcd-data", path, isReadOnly: false)
            pod.flags = pod.flags.map {
                $0.hasPrefix("--data-dir=") ? "--data-dir=" + path : $0
            }
        }
        return pod
    }

    var yaml: String {
        var pod: Value = [
            "apiVersion": "v1", "kind": "Pod",
            "metadata": [
                "labels": ["component": .string(name), "tier": "control-plane"],
                "name": .string(name), "namespace": "kube-system",
            ],
            "spec": [
                "containers": [container], "hostNetwork": true,
                "priorityClassName": "system-node-critical",
                "volumes": .array(
                    mounts.sorted().map {
                        [
                            "hostPath": ["path": .string($0.hostPath), "type": .string($0.type)],
                            "name": .string($0.name),
                        ]
                    }),
            ],
        ]
        if !annotations.isEmpty { pod["metadata"]["annotations"] = Value(stringMap: annotations) }
        pod["spec"]["priority"] = 2_000_001_000
        pod["spec"]["securityContext"] = ["seccompProfile": ["type": "RuntimeDefault"]]
        pod["status"] = [:]
        return YAMLWriter.write(pod)
    }

    private var container: Value {
        var container: Value = [
            "command": .array(([name] + sortedFlags).map(Value.string)), "image": .string(image),
            "imagePullPolicy": "IfNotPresent", "name": .string(name),
            "resources": ["requests": Value(stringMap: requests)],
            "volumeMounts": .array(
                mounts.map { mount in
                    var entry: Value = [
                        "mountPath": .string(mount.path), "name": .string(mount.name),
                    ]
                    if mount.isReadOnly { entry["readOnly"] = true }
                    return entry
                }),
        ]
        guard let probes else { return container }
        func probe(_ path: String, failures: Int64, isReadiness: Bool = false) -> Value {
            var probe: Value = [
                "failureThreshold": .int(failures), "periodSeconds": isReadiness ? 1 : 10,
                "timeoutSeconds": 15,
                "httpGet": [
                    "host": .string(probes.host), "path": .string(path), "port": "probe-port",
                    "scheme": .string(probes.scheme),
                ],
            ]
            if !isReadiness { probe["initialDelaySeconds"] = 10 }
            return probe
        }
        container["ports"] = [
            ["containerPort": Value(count: probes.port), "name": "probe-port", "protocol": "TCP"]
        ]
        container["livenessProbe"] = probe(probes.liveness, failures: 8)
        container["readinessProbe"] = probes.readiness.map {
            probe($0, failures: 3, isReadiness: true)
        }
        container["startupProbe"] = probe(probes.startup, failures: 24)
        return container
    }
}
