import API
import Machine

/// The part of a volume that a container mounts: `subPath` and `subPathExpr`.
///
/// Upstream: kubernetes pkg/kubelet/kubelet_pods.go makeMounts.
enum SubPath {
    /// The path relative to the volume's root; empty for the whole volume.
    ///
    /// - Throws: If the expression uses an undefined variable, or the path leads outside the volume.
    static func of(
        _ mount: VolumeMount, _ environment: Environment
    ) throws(KubeletFailure) -> String {
        var path = mount.subPath ?? ""
        if let expression = mount.subPathExpr, !expression.isEmpty {
            var missing: [String] = []
            path = VariableExpansion.expand(expression) { name in
                if environment[name] == nil { missing.append(name) }
                return environment[name]
            }
            if let name = missing.first { throw .config("missing value for \"\(name)\"") }
        }
        if path.hasPrefix("/") {
            throw .config("error SubPath `\(path)` must not be an absolute path")
        }
        if path.split(separator: "/").contains("..") {
            throw .config("unable to provision SubPath `\(path)`: must not contain '..'")
        }
        return path
    }
}
