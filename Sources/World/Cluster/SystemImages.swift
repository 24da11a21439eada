import ContainerRuntime
import ImageCatalog
import Kubeadm
import Machine

/// The images of the cluster's own components; their programs are `SystemPrograms`.
struct SystemImages {
    let bases: BaseImages
    let topology: Topology

    private struct Entry {
        var image: String
        /// The image's programs. The first is the entrypoint.
        var programs: [String]
        /// The image's size, in bytes.
        var size: Int
        /// Other tags of this image that pods use. All tags run the same program.
        var otherTags: [String] = []
        /// The Kubernetes version, if the programs are part of Kubernetes.
        var version: String?
    }

    private static func components(_ version: String) -> [Entry] {
        [
            ("kube-apiserver", 27_060_164), ("kube-controller-manager", 22_819_719),
            ("kube-scheduler", 17_382_272), ("kube-proxy", 25_963_482),
        ].map { name, size in
            Entry(
                image: KubeadmImages.component(name, version: version), programs: [name],
                size: size,
                version: version)
        }
    }

    private static let others = [
        Entry(
            image: KubeadmImages.dns, programs: ["coredns"], size: 22_384_805,
            otherTags: ["v1.12.1"]),
        Entry(
            image: KubeadmImages.etcd, programs: ["etcd", "etcdctl", "etcdutl", "sh"],
            size: 22_871_747,
            otherTags: (0...12).filter { $0 != 8 }.map { "3.6.\($0)-0" }),
        Entry(image: "docker.io/calico/node:v3.25.0", programs: ["calico-node"], size: 87_185_935),
        Entry(
            image: "docker.io/calico/kube-controllers:v3.25.0",
            programs: ["calico-kube-controllers"], size: 31_271_800),
    ]

    /// The images that every node has before the cluster starts, because kubeadm pulls them first.
    static func names(_ topology: Topology) -> [String] {
        (components(topology.kubernetesVersion) + others).map(\.image) + [KubeadmImages.pause]
    }

    func register(in registry: ImageRegistry) throws(FileError) {
        let oldProxy = Self.components(ProxyComponent.oldVersion).suffix(1)
        for entry in topology.versions.map(\.description).flatMap(Self.components) + oldProxy
            + Self.others
        {
            guard let reference = ImageReference(entry.image) else { throw .invalid }
            let files = try bases.bare(programs: [])
            // Static pods name their program without a path; kube-proxy's is in /usr/local/bin.
            try files.makeDirectory("/usr/local/bin", withParents: true)
            for name in entry.programs {
                try files.addProgram(
                    entry.version.map { Topology.program(name, $0) } ?? name, at: "/" + name)
                try files.link("/usr/local/bin/" + name, to: "/" + name)
            }
            let config = Image.Config(entrypoint: ["/" + entry.programs[0]])
            registry.register(
                Image(reference, sizeBytes: entry.size, config: config, files: files),
                tags: entry.otherTags)
        }
    }
}
