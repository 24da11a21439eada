package import AddOnSupport
import ContainerRuntime
import Encoding
import Ingress
import LoadBalancer
import LogCollection
import Machine
import Metrics
import PodNetwork
import Storage
import Userland

/// The add-ons that a learner can install.
package enum AddOns {
    /// **Order**: as `addons` lists them.
    package static let all: [AddOn] = [
        .ingressNginx, .metalLB, .nfsServer, .csiHostPath, .defaultStorageClass, .metricsServer,
        .prometheus, .grafana, .logging,
    ]

    /// The add-on of this name. **Throws** a sentence that lists the names.
    package static func named(_ name: String) throws(ClusterError) -> AddOn {
        guard let addOn = all.first(where: { $0.name == name }) else {
            throw ClusterError(
                "there is no add-on \(GoText.quoted(name)); there are \(all.map(\.name).joined(separator: ", "))"
            )
        }
        return addOn
    }

    /// The host that serves the files of GitHub's repositories.
    static let site = OutsideWorld.Site(
        name: "raw.githubusercontent.com", address: IPv4Address(185, 199, 109, 133),
        distance: .milliseconds(21)
    ) { _ in .text("404: Not Found", status: 404) }

    /// The manifest at `path` of `host`. The third part of a path, a branch or tag, may be any.
    static func download(_ path: String, from host: String) -> HTTPResponse? {
        func parts(_ url: String) -> [Substring] {
            url.split(separator: "/").enumerated().filter { $0.offset != 4 }.map(\.element)
        }
        return all.first { parts($0.url) == parts("https://" + host + path) }.map {
            .text($0.manifest())
        }
    }

    static func registerImages(on bases: BaseImages, in registry: ImageRegistry) throws(FileError) {
        let base = try bases.alpine()
        for image in all.flatMap(\.images) {
            guard let reference = ImageReference(image.reference) else { throw .invalid }
            let files = FileSystem(copying: base)
            try files.install(image.programs.map(\.name), in: "/usr/bin")
            registry.register(
                Image(
                    reference, sizeBytes: image.megabytes * 1_000_000,
                    config: .init(entrypoint: ["/usr/bin/" + image.programs[0].name]), files: files),
                tags: ["latest"])
        }
    }
}
