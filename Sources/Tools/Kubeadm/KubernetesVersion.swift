import API

/// A release of Kubernetes, such as `v1.36.2`.
package struct KubernetesVersion: Comparable, Hashable, CustomStringConvertible, Sendable {
    package let minor: Int
    package let patch: Int

    /// The version of the default cluster. All simulated versions serve its API.
    package static let usual =
        KubernetesVersion(Schema.kubernetesVersion) ?? KubernetesVersion(minor: 0, patch: 0)

    private init(minor: Int, patch: Int) {
        self.minor = minor
        self.patch = patch
    }

    /// Parses a version, with or without the leading `v`.
    package init?(_ text: String) {
        guard let found = text.wholeMatch(of: /v?1\.(\d{1,3})\.(\d{1,3})/),
            let minor = Int(found.1),
            let patch = Int(found.2)
        else { return nil }
        self.init(minor: minor, patch: patch)
    }

    /// The releases that Kubarium has for a minor version, in ascending order.
    package static func releases(of minor: Int) -> [KubernetesVersion] {
        (0...newestPatch).map { KubernetesVersion(minor: minor, patch: $0) }
    }

    private static let newestPatch = 4

    /// The newest patch release with the same minor version.
    package var newest: KubernetesVersion {
        KubernetesVersion(minor: minor, patch: Self.newestPatch)
    }

    /// The major and minor version, such as `1.36`.
    package var series: String { "1.\(minor)" }
    package var description: String { "v\(series).\(patch)" }

    package static func < (left: Self, right: Self) -> Bool {
        (left.minor, left.patch) < (right.minor, right.patch)
    }
}
