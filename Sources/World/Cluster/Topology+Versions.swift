import API
import Kubeadm

extension Topology {
    /// The versions that have images and packages, in ascending order. The previous minor version
    /// is included only if hosts have package repositories.
    var versions: [KubernetesVersion] {
        let newest = KubernetesVersion.usual.minor
        return (newest - (hasRepositories ? 1 : 0)...newest).flatMap(KubernetesVersion.releases)
    }

    /// - Throws: If `text` is not one of `versions`.
    func version(_ text: String) throws(ClusterError) -> KubernetesVersion {
        if let version = KubernetesVersion(text), versions.contains(version) { return version }
        let ranges = versions.filter { $0.patch == 0 }.map { "\($0) to \($0.newest)" }
        throw ClusterError(
            "the version \(text) is not supported by Kubarium, which has "
                + ranges.joined(separator: " and ")
                + (hasRepositories
                    ? ""
                    : "; for an upgrade from the minor version before, start with --profile upgrade")
        )
    }

    /// The catalog name of a program: `kubelet-v1.36.4`, or just `kubelet` for the default version.
    static func program(_ name: String, _ version: String) -> String {
        version == Schema.kubernetesVersion ? name : "\(name)-\(version)"
    }
}
