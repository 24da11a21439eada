import API
package import AddOnSupport
import Encoding
package import PodNetwork
package import Simulation
import Userland

/// Answers requests for manifests, repositories and charts.
package struct PublicSite: Sendable {
    /// The host names that exist only to serve these files.
    package static let hosts = [
        "raw.githubusercontent.com", "k8s.io", "kubernetes.io", "charts.bitnami.com",
        "kubernetes.github.io", "kubernetes-sigs.github.io", "docs.projectcalico.org",
        "example.com", "traefik.github.io", "helm.traefik.io", "ghcr.io", "registry-1.docker.io",
        "docker.io", "info.cern.ch",
    ]

    /// Maps alternative manifest URLs, as shortened by `parts`, to the names of add-ons.
    private static let otherAddresses = [
        "raw.githubusercontent.com/flannel-io/flannel/Documentation/kube-flannel.yml": "flannel",
        "raw.githubusercontent.com/coreos/flannel/Documentation/kube-flannel.yml": "flannel",
        "github.com/jetstack/cert-manager/releases/cert-manager.crds.yaml": "cert-manager-kinds",
        "github.com/jetstack/cert-manager/releases/cert-manager.yaml": "cert-manager",
    ]

    /// Where installation guides find the Gateway API's definitions with `kubectl kustomize`.
    private static let gatewayKustomizations = [
        "nginx-gateway-fabric/config/crd/gateway-api/standard/kustomization.yaml",
        "gateway-api/config/crd/kustomization.yaml",
    ]

    private let addOns: [AddOn]

    private let gaps: GapLog?

    /// A site that also serves the manifests of `addOns`. `gaps` is notified when the served
    /// version differs from the requested one.
    package init(_ addOns: [AddOn], gaps: GapLog? = nil) {
        self.addOns = addOns
        self.gaps = gaps
    }

    /// Serves the file `path` of `host`; returns nil if there is no such file.
    package func answer(_ path: String, at host: String) -> HTTPResponse? {
        let parts = Self.parts(host + path)
        let name = Self.otherAddresses[parts.joined(separator: "/")]
        let fitting = addOns.filter { $0.name == name || Self.parts($0.url) == parts }
        let end = path.parts(between: "/").suffix(2).joined(separator: "/")
        let asked = Self.version(in: path)
        let ofMajor = fitting.filter {
            asked != nil && Self.version(in: $0.url)?.first == asked?.first
        }
        let choice = ofMajor.isEmpty ? fitting : ofMajor
        if let addOn = choice.first(where: { $0.url.hasSuffix(end) }) ?? choice.first {
            let manifest = addOn.manifest()
            noteVersion(of: manifest, for: host + path)
            if addOn.name == AddOn.verticalAutoscaler.name {
                gaps?.note(.standIn("\(addOn.name), without its controllers and schemas"))
            }
            return .text(manifest)
        }
        let repository = parts.dropFirst().prefix(2).joined(separator: "/")
        let rest = parts.dropFirst(3).joined(separator: "/")
        let body: [UInt8]?
        switch host {
        case "example.com": return .text("<h1>Example Domain</h1>\n")
        case "info.cern.ch": return .text("<h1>info.cern.ch</h1>\n")
        case "docs.projectcalico.org":
            body = addOns.first { $0.name + ".yaml" == parts.last }?.manifest().bytes
        case "k8s.io", "kubernetes.io":
            body = Examples.website[String(path.trimmingPrefix("/examples/"))]?.bytes
        case "raw.githubusercontent.com"
        where Self.gatewayKustomizations.contains(parts.dropFirst(2).joined(separator: "/")):
            body = gatewayAPI.map { "resources: [\"\($0.url)\"]\n".bytes }
            if let gatewayAPI {
                noteVersion(of: gatewayAPI.manifest(), for: host + path)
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
        default: body = PublishedChart.file(at: host + path) { gatewayAPI?.manifest() ?? "" }
        }
        return body.map { HTTPResponse(status: 200, body: $0) }
    }

    /// Whether `answer` substitutes its own file for a real file that would also work in Kubarium.
    package static func isStandIn(_ path: String, at host: String) -> Bool {
        let repository = path.split(separator: "/").prefix(2).joined(separator: "/")
        return ["k8s.io", "kubernetes.io", "example.com", "info.cern.ch", "charts.bitnami.com"]
            .contains(host)
            || Examples.repositories[repository] != nil
    }

    private var gatewayAPI: AddOn? { addOns.first { $0.name == "gateway-api" } }

    private static func version(in text: some StringProtocol) -> [Substring]? {
        String(text).firstMatch(of: /\d+\.\d+\.\d+/)?.0.split(separator: ".")
    }

    /// Notes a gap if `manifest` is not the requested version. The version is read from its CRDs or its first image.
    private func noteVersion(of manifest: String, for address: String) {
        guard let asked = Self.version(in: address),
            let line = manifest.parts(between: "\n").first(where: {
                $0.hasPart("bundle-version:") || $0.hasPart(" image: ")
            }),
            let delivered = Self.version(in: line), delivered != asked
        else { return }
        gaps?.note(.version(address: address, delivered: delivered.joined(separator: ".")))
    }

    /// The components of a URL without its branch, tag or release, so that any version matches.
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
        // The first ingress-nginx manifest is the fallback for providers without their own manifest.
        if parts.dropLast(2).last == "provider" { parts.remove(at: parts.count - 2) }
        return parts
    }

}
