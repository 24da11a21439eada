import API
import AddOnSupport
import Client
import Cluster
import Encoding
import Machine
import Phrases
import Userland

/// A Kubarium add-on under the name that minikube uses for it.
struct MinikubeAddOn: Sendable {
    let name: String
    /// The add-on's name in `AddOns`.
    let source: String
    /// The path of an object that exists only while the add-on is enabled.
    let mark: String
    var maintainer = "Kubernetes"
    /// Converts the manifest of `source` to minikube's version of that manifest.
    var adapt: @Sendable (String) -> String = { $0 }

    static let all = [
        Self(
            name: "dashboard", source: "dashboard",
            mark: "/apis/apps/v1/namespaces/kubernetes-dashboard/deployments/kubernetes-dashboard"),
        Self(
            name: "default-storageclass", source: "default-storageclass",
            mark: "/apis/storage.k8s.io/v1/storageclasses/standard",
            adapt: { $0.split(separator: "\n---\n").last.map(String.init) ?? $0 }),
        // The controller answers at ports 80 and 443 of the node, and also takes Ingresses without a class.
        Self(
            name: "ingress", source: "ingress-nginx",
            mark: "/apis/apps/v1/namespaces/ingress-nginx/deployments/ingress-nginx-controller",
            adapt: {
                $0.replacing(/containerPort: (\d+)/) { "\($0.0), hostPort: \($0.1)" }
                    .replacing(/--publish-service=.*/, with: "--watch-ingress-without-class=true")
                    .replacing("type: LoadBalancer", with: "type: NodePort")
            }),
        Self(
            name: "metrics-server", source: "metrics-server",
            mark: "/apis/apps/v1/namespaces/kube-system/deployments/metrics-server"),
        Self(
            name: "storage-provisioner", source: "csi-hostpath",
            mark: "/apis/apps/v1/namespaces/csi/deployments/csi-controller", maintainer: "minikube"),
    ]
}

/// `minikube addons`.
extension MinikubeProgram {
    func addOns(_ words: ArraySlice<String>, _ call: Call) async throws -> Int32 {
        let options = try Options(words, table: "")
        switch try options.operand(0, "list, enable or disable") {
        case "list":
            let enabled = try await enabledAddOns().map(\.name)
            let rows = MinikubeAddOn.all.map {
                [
                    $0.name, "minikube", enabled.contains($0.name) ? "enabled" : "disabled",
                    $0.maintainer,
                ]
            }
            try await call.print(
                Self.table([["ADDON NAME", "PROFILE", "STATUS", "MAINTAINER"]] + rows))
            return 0
        case "enable":
            let addOn = try addOn(named: options.operand(1, "the add-on's name"))
            let code = try await enable(addOn, call)
            return code == 0
                ? try await call.succeed("🌟  The '\(addOn.name)' addon is enabled") : code
        case "disable":
            let addOn = try addOn(named: options.operand(1, "the add-on's name"))
            let code = try await kubectl("delete --ignore-not-found --wait=false", on: addOn, call)
            return code == 0
                ? try await call.succeed("🌑  The '\(addOn.name)' addon is disabled") : code
        case let verb:
            throw refusal(
                "addons " + verb, Phrase("use list, enable or disable", "请用 list、enable 或 disable"))
        }
    }

    func addOn(named name: String) throws(AppletFailure) -> MinikubeAddOn {
        guard let addOn = MinikubeAddOn.all.first(where: { $0.name == name }) else {
            throw refusal(
                "addon " + name,
                Phrase(
                    "see `minikube addons list`, and `addons` for more",
                    "请看 `minikube addons list`，更多的请看 `addons`"))
        }
        return addOn
    }

    func enabledAddOns() async throws(Status) -> [MinikubeAddOn] {
        var enabled: [MinikubeAddOn] = []
        for addOn in MinikubeAddOn.all {
            do {
                _ = try await cluster.admin.value("GET", addOn.mark)
                enabled.append(addOn)
            } catch {
                guard error.reason == .notFound else { throw error }
            }
        }
        return enabled
    }

    func enable(_ addOn: MinikubeAddOn, _ call: Call) async throws -> Int32 {
        try await kubectl("apply --server-side --force-conflicts", on: addOn, call)
    }

    /// Saves the manifest at minikube's location, and passes it to the kubectl `command`.
    private func kubectl(_ command: String, on addOn: MinikubeAddOn, _ call: Call) async throws
        -> Int32
    {
        let path = "/etc/kubernetes/addons/\(addOn.name).yaml"
        let manifest = addOn.adapt(try AddOns.named(addOn.source).manifest())
        try call.attempt(path) { () throws(FileError) in try call.files.put(path, manifest) }
        return try await runQuietly(
            #"kubectl --kubeconfig /etc/kubernetes/admin.conf \#(command) -f "$1""#, [path], call)
    }
}
