import Settings
import API
import Client
import Kubectl
import Machine
import Userland

/// Where kubeadm finds its `ClusterConfiguration`.
///
/// Differs: of kubeadm's `ClusterConfiguration`, only `extraArgs`, `extraVolumes`, etcd's `dataDir` and
/// `certificateValidityPeriod` act. The prompt names any other field that was changed.
extension KubeadmProgram {
    static let adminKubeconfig = "/etc/kubernetes/admin.conf"

    /// A client with the kubeconfig at `path`.
    func client(_ path: String, _ call: Call) throws -> KubeClient {
        try KubectlProgram.client(
            KubectlProgram.config(at: path, cluster, call.process), cluster, call.process,
            version: version)
    }

    /// Reads the ConfigMap `kubeadm-config`, and says so in the name of `phase`.
    func configuration(_ phase: String, with kubeconfig: String, _ call: Call) async throws -> Value
    {
        try await call.print([
            "[\(phase)] Reading configuration from the \"kubeadm-config\" ConfigMap in namespace \"kube-system\"...",
            "[\(phase)] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.",
        ])
        let map: ConfigMap = try await client(kubeconfig, call).get(
            namespace: "kube-system", name: "kubeadm-config")
        return try configuration(in: map.data["ClusterConfiguration"] ?? "")
    }

    /// The same for commands that must work while the cluster does not.
    func configurationOrDefault(_ phase: String, _ call: Call) async throws -> Value {
        let found = try? await configuration(phase, with: Self.adminKubeconfig, call)
        if found == nil {
            try await call.print(
                "[\(phase)] Error reading configuration from the Cluster. Falling back to default configuration"
            )
        }
        try await call.print("")
        return found ?? [:]
    }

    func configuration(inFile path: String, _ call: Call) throws -> Value {
        guard let text = call.files.text(call.process.resolve(path)) else {
            throw ClusterError("unable to read config from \"\(path)\"")
        }
        return try configuration(in: text)
    }

    private func configuration(in text: String) throws -> Value {
        let documents: [Value]
        do { documents = try Manifest.documents(text) } catch {
            throw ClusterError(error.description)
        }
        guard let found = documents.first(where: { $0["kind"] == "ClusterConfiguration" }) else {
            throw ClusterError("no ClusterConfiguration was found in the configuration")
        }
        let usual = try? Manifest.documents(KubeadmManifests.clusterConfiguration(cluster.topology))
            .first
        for field in Self.fields(of: found, unlike: usual ?? nil) {
            cluster.settingNotes.announce(field, of: "kubeadm")
        }
        return found
    }

    private static let simulatedFields = Set(
        ["apiVersion", "kubernetesVersion", "certificateValidityPeriod", "etcd.local.dataDir"]
            + ["apiServer", "controllerManager", "scheduler", "etcd.local"].flatMap {
                (part: String) -> [String] in ["\(part).extraArgs", "\(part).extraVolumes"]
            })

    /// The paths below `path` at which `value` is not as `usual`, and has no effect.
    private static func fields(of value: Value?, unlike usual: Value?, at path: [String] = [])
        -> [String]
    {
        let name = path.joined(separator: ".")
        if value == usual || simulatedFields.contains(name) { return [] }
        guard let names = value?.object?.names else { return [name] }
        return names.flatMap { fields(of: value[$0], unlike: usual[$0], at: path + [$0]) }
    }
}
