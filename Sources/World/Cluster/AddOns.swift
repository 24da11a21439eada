package import AddOnSupport
import CertManager
import ContainerRuntime
import Encoding
import Ingress
import Kubeadm
import LoadBalancer
import LogCollection
import Machine
import Metrics
import PodNetwork
import PublicFiles
import Storage
import Userland

/// The add-ons that a learner can install.
package enum AddOns {
    /// All add-ons, in the order in which `addons` lists them.
    package static let all: [AddOn] =
        [
            .ingressNginx, .metalLB, .nfsServer, .csiHostPath, .defaultStorageClass, .metricsServer,
            .prometheus, .grafana, .logging, .localPath, .dashboard,
            AddOn(
                "calico",
                url:
                    "https://raw.githubusercontent.com/projectcalico/calico/v3.25.0/manifests/calico.yaml",
                manifest: Embedded.calico),
            .certManager, .verticalAutoscaler, .flannel, .gatewayAPI, .gatewayFabric,
        ]

    /// The add-on of this name.
    ///
    /// - Throws: If the name is unknown. The message lists the valid names.
    package static func named(_ name: String) throws(ClusterError) -> AddOn {
        guard let addOn = all.first(where: { $0.name == name }) else {
            throw ClusterError(
                "there is no add-on \(GoText.quoted(name)); there are \(all.map(\.name).joined(separator: ", "))"
            )
        }
        return addOn
    }

    /// The site from which hosts download the signing keys of package repositories.
    static let packageSite = OutsideWorld.Site(
        name: "pkgs.k8s.io", aliases: ["download.docker.com"],
        address: IPv4Address(34, 107, 204, 206),
        distance: .milliseconds(21)
    ) { request in
        ["/Release.key", "/gpg"].contains(where: request.path.hasSuffix)
            ? .text(AptSources.key.armored) : .text("404: Not Found", status: 404)
    }

    /// The server behind all hosts of `PublicSite`.
    static let site = OutsideWorld.Site(
        name: PublicSite.hosts[0], aliases: Array(PublicSite.hosts.dropFirst()),
        address: IPv4Address(185, 199, 109, 133),
        distance: .milliseconds(21)
    ) { _ in .text("404: Not Found", status: 404) }
}

extension AddOn {
    /// Returns this add-on with its manifest adapted to `topology`.
    package func fitting(_ topology: Topology) -> AddOn {
        // Only a stacked cluster needs Calico's roles in the manifest. Other clusters have those roles from the start.
        guard name == "calico", topology.isStacked else { return self }
        return with(manifest: KubeadmObjects.access(ofAddOn: name) + manifest())
    }
}
