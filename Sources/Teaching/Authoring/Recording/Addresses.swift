import API
import Cluster
import Encoding
import Simulation

/// Finds the generated pod names and IP addresses in the teacher's cluster. These values differ in
/// a learner's cluster, so a recorded lab must not contain them literally.
struct Addresses {
    private let pods: [Value]
    private let services: [Value]
    /// The names that can differ in a learner's output: generated pod names, and node names.
    let chosenNames: [String]

    /// - Parameter writes: The changes that the latest command has made. They are used to find the
    ///   pods that the command has deleted.
    init(in cluster: Cluster, besides writes: [History.Write]) {
        pods =
            cluster.cachedObjects(called: "pods")
            + writes.filter { $0.subject.kind == "Pod" }.compactMap { $0.old as? Value }
        services = cluster.cachedObjects(called: "services")
        chosenNames =
            (pods.filter { Self.prefix(of: $0) != nil } + cluster.cachedObjects(called: "nodes"))
            .map(\.objectName)
    }

    /// Returns the pattern by which a goal matches the pod `name`, such as `web-*` for `web-677c59fbfb-xh2zp`.
    func pattern(ofPod name: String) -> String {
        pods.first { $0.objectName == name }.flatMap(Self.prefix).map { $0 + "*" } ?? name
    }

    /// Returns the command `input` in a form that works on any cluster. Each generated pod name, IP
    /// address and node port is replaced by `$(kubectl get ...)`, which looks it up.
    func portable(_ input: [String]) -> [String] {
        let first = input[0].replacing(/[a-z0-9][a-z0-9-]*(?:\.\d+)*/) { word in
            lookUp(String(word.output)).map { "$(\($0))" } ?? String(word.output)
        }
        .replacing(/:(3\d{4})\b/) { port in
            Int(port.1).flatMap(lookUp(nodePort:)).map { ":$(\($0))" } ?? String(port.0)
        }
        return [first] + input.dropFirst()
    }

    /// Returns a command that looks up `word` in any cluster. Returns nil unless `word` is a
    /// generated pod name, or the IP address of a pod or Service.
    private func lookUp(_ word: String) -> String? {
        if let pod = pods.first(where: { $0.objectName == word }), let prefix = Self.prefix(of: pod)
        {
            return "kubectl get pods\(namespaceFlag(pod.objectNamespace)) -o name"
                + " | grep -m1 /\(prefix) | cut -d/ -f2"
        }
        let own = pods.filter { $0["spec"]["hostNetwork"] != true }
        if let pod = own.first(where: { $0["status"]["podIP"].string == word }) {
            let name = lookUp(pod.objectName).map { "$(\($0))" } ?? pod.objectName
            return get("pod", name, of: pod, ".status.podIP")
        }
        return services.first { $0["spec"]["clusterIP"].string == word }.map {
            get("service", $0.objectName, of: $0, ".spec.clusterIP")
        }
    }

    /// The command that prints the node port `port`, if a Service has it.
    private func lookUp(nodePort port: Int) -> String? {
        services.lazy.compactMap { service in
            service["spec"]?.list("ports").firstIndex { $0["nodePort"].int == port }.map {
                get("service", service.objectName, of: service, ".spec.ports[\($0)].nodePort")
            }
        }.first
    }

    private func get(_ kind: String, _ name: String, of object: Value, _ path: String) -> String {
        "kubectl get \(kind) \(name)\(namespaceFlag(object.objectNamespace)) -o jsonpath='{\(path)}'"
    }

    /// Returns the part of the pod's generated name that is the same in every cluster, such as
    /// `web-`. Returns nil if the pod's whole name is fixed.
    private static func prefix(of pod: Value) -> String? {
        let labels = pod["metadata"]["labels"]
        guard let prefix = pod["metadata"]["generateName"].string,
            labels["statefulset.kubernetes.io/pod-name"] == nil
        else { return nil }
        // Remove the template hash that a Deployment adds, or the timestamp that a CronJob adds.
        return labels["pod-template-hash"].string.map { prefix.droppingSuffix($0 + "-") }
            ?? prefix.replacing(/\d{6,}-$/, with: "")
    }
}
