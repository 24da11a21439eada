import API
package import AddOnSupport
import Encoding
package import PodNetwork
package import Simulation
import Userland

/// Answers requests for manifests, repositories and charts.
package struct PublicSite: Sendable {
    /// The hosts that serve nothing else.
    package static let hosts = [
        "raw.githubusercontent.com", "k8s.io", "kubernetes.io", "charts.bitnami.com",
        "kubernetes.github.io", "kubernetes-sigs.github.io", "docs.projectcalico.org",
        "example.com",
    ]

    /// Other addresses of add-ons' manifests, as `parts` shortens them, and the add-ons' names.
    private static let otherAddresses = [
        "raw.githubusercontent.com/flannel-io/flannel/Documentation/kube-flannel.yml": "flannel",
        "raw.githubusercontent.com/coreos/flannel/Documentation/kube-flannel.yml": "flannel",
        "github.com/cert-manager/cert-manager/releases/cert-manager.crds.yaml": "cert-manager",
        "github.com/jetstack/cert-manager/releases/cert-manager.crds.yaml": "cert-manager",
        "github.com/jetstack/cert-manager/releases/cert-manager.yaml": "cert-manager",
    ]

    /// Where installation guides find the Gateway API's definitions with `kubectl kustomize`.
    private static let gatewayKustomizations = [
        "nginx-gateway-fabric/config/crd/gateway-api/standard/kustomization.yaml",
        "gateway-api/config/crd/kustomization.yaml",
    ]

    private let addOns: [AddOn]

    private let gaps: GapLog?

    /// A site that also serves the manifests of `addOns`. `gaps` hears where it delivers another version.
    package init(_ addOns: [AddOn], gaps: GapLog? = nil) {
        (self.addOns, self.gaps) = (addOns, gaps)
    }

    /// Nil if there is no such file.
    package func answer(_ path: String, at host: String) -> HTTPResponse? {
        let parts = Self.parts(host + path)
        let name = Self.otherAddresses[parts.joined(separator: "/")]
        let fitting = addOns.filter { $0.name == name || Self.parts($0.url) == parts }
        let end = path.parts(between: "/").suffix(2).joined(separator: "/")
        if let addOn = fitting.first(where: { $0.url.hasSuffix(end) }) ?? fitting.first {
            let versions = [path, addOn.url].compactMap { $0.firstMatch(of: /\d+\.\d+\.\d+/)?.0 }
            if versions.count == 2, versions[0] != versions[1] {
                gaps?.note(.version(address: host + path, delivered: String(versions[1])))
            }
            return .text(addOn.manifest())
        }
        let (repository, rest) = (
            parts.dropFirst().prefix(2).joined(separator: "/"),
            parts.dropFirst(3).joined(separator: "/")
        )
        let body: [UInt8]?
        switch host {
        case "example.com": return .text("<h1>Example Domain</h1>\n")
        case "docs.projectcalico.org":
            body = addOns.first { $0.name + ".yaml" == parts.last }?.manifest().bytes
        case "k8s.io", "kubernetes.io":
            body = Examples.website[String(path.trimmingPrefix("/examples/"))]?.bytes
        case "raw.githubusercontent.com"
        where Self.gatewayKustomizations.contains(parts.dropFirst(2).joined(separator: "/")):
            body = addOns.first { $0.name == "gateway-api" }.map {
                "resources: [\"\($0.url)\"]\n".bytes
            }
        case "raw.githubusercontent.com": body = Examples.repositories[repository]?.files[rest]
        case "github.com" where repository == "mikefarah/yq" && rest == "releases/yq_linux_amd64":
            body = "#!program yq\n".bytes
        case "github.com" where rest.hasPrefix("archive/"):
            guard let files = Examples.repositories[repository] else {
                return .text(
                    "The simulated GitHub has only \(Examples.repositories.keys.sorted().joined(separator: ", ")).",
                    status: 404)
            }
            body = files.packed(as: parts[2] + "-main")
        default: body = chartFile(parts)
        }
        return body.map { HTTPResponse(status: 200, body: $0) }
    }

    /// The parts of a URL without its branch, tag or release, which may be any.
    private static func parts(_ url: String) -> [String] {
        var parts = url.trimmingPrefix("https://").replacing("/refs/heads/", with: "/").split(
            separator: "/"
        ).map(String.init)
        if parts.count > 4, parts[0] == hosts[0] {
            parts.remove(at: 3)
        } else if parts.count > 6, parts[3] == "releases" {
            parts.removeSubrange(4...5)
        }
        if parts.dropFirst().first == "nginxinc" { parts[1] = "nginx" }
        // The first manifest of ingress-nginx serves each provider that has none of its own.
        if parts.dropLast(2).last == "provider" { parts.remove(at: parts.count - 2) }
        return parts
    }

    private func chartFile(_ parts: [String]) -> [UInt8]? {
        guard parts.count == 3 else { return nil }
        let charts =
            parts[1] == "bitnami"
            ? Charts.applications
            : addOns.filter { parts[0].hasSuffix(".github.io") && $0.name == parts[1] }.map(
                Charts.wrapping)
        var index: Value = ["apiVersion": "v1"]
        for chart in charts {
            guard var entry = try? Manifest.documents(chart.files["Chart.yaml"] ?? []).first else {
                continue
            }
            let name = entry.text("name")
            let file = "\(name)-\(entry.text("version")).tgz"
            if parts[2] == file { return chart.packed(as: name) }
            entry["urls"] = [.string(file)]
            index["entries"][name] = .array((index["entries"][name].array ?? []) + [entry])
        }
        return parts[2] == "index.yaml" && !charts.isEmpty ? YAMLWriter.write(index).bytes : nil
    }
}
