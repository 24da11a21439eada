import ContainerRuntime
import ImageCatalog
import Machine
import Simulation

/// The images of the cluster's own components; their programs are `SystemPrograms`.
struct SystemImages {
    let bases: BaseImages
    let topology: Topology

    private struct Entry {
        var image: String
        var programs: [String]
        /// **Unit**: bytes.
        var size: Int
        /// Other releases that pods name; they are the same program.
        var otherTags: [String] = []
    }

    private static func entries(_ topology: Topology) -> [Entry] {
        let version = topology.kubernetesVersion
        return [
            Entry(
                image: "registry.k8s.io/etcd:3.6.8-0", programs: ["etcd"], size: 22_871_747,
                otherTags: (0...12).filter { $0 != 8 }.map { "3.6.\($0)-0" }),
            Entry(
                image: "registry.k8s.io/kube-apiserver:\(version)", programs: ["kube-apiserver"],
                size: 27_060_164),
            Entry(
                image: "registry.k8s.io/kube-controller-manager:\(version)",
                programs: ["kube-controller-manager"], size: 22_819_719),
            Entry(
                image: "registry.k8s.io/kube-scheduler:\(version)", programs: ["kube-scheduler"],
                size: 17_382_272),
            Entry(
                image: "registry.k8s.io/kube-proxy:\(version)", programs: ["kube-proxy"],
                size: 25_963_482),
            Entry(
                image: "registry.k8s.io/coredns/coredns:v1.12.1", programs: ["coredns"],
                size: 22_384_805),
            Entry(
                image: "docker.io/calico/node:v3.25.0", programs: ["calico-node"],
                size: 87_185_935),
            Entry(
                image: "docker.io/calico/kube-controllers:v3.25.0",
                programs: ["calico-kube-controllers"], size: 31_271_800),
        ]
    }

    /// What every node has before the cluster starts, as kubeadm pulls it first.
    static func names(_ topology: Topology) -> [String] {
        entries(topology).map(\.image) + ["registry.k8s.io/pause:3.10.1"]
    }

    func register(in registry: ImageRegistry) throws(FileError) {
        for entry in Self.entries(topology) {
            guard let reference = ImageReference(entry.image) else { throw .invalid }
            let files = try bases.bare(programs: entry.programs)
            // Static pods name their program without a path; kube-proxy's is in /usr/local/bin.
            try files.makeDirectory("/usr/local/bin", withParents: true)
            for program in entry.programs {
                try files.link("/usr/local/bin/" + program, to: "/" + program)
            }
            let config = Image.Config(entrypoint: entry.programs.map { "/" + $0 })
            registry.register(
                Image(reference, sizeBytes: entry.size, config: config, files: files),
                tags: entry.otherTags)
        }
        try registerOldProxy(in: registry)
    }

    /// The program of the last kube-proxy that has mode userspace.
    static let oldProxyProgram = "kube-proxy-1.25"

    private func registerOldProxy(in registry: ImageRegistry) throws(FileError) {
        guard let reference = ImageReference("registry.k8s.io/kube-proxy:v1.25.16") else {
            throw .invalid
        }
        let (files, path) = (try bases.bare(programs: []), "/usr/local/bin/kube-proxy")
        try files.put(path, "#!program \(Self.oldProxyProgram)\n", mode: 0o755)
        registry.register(
            Image(reference, sizeBytes: 20_300_000, config: .init(entrypoint: [path]), files: files)
        )
    }
}
