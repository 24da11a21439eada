/// A directory or file that containers of a pod can mount: a name and exactly one source.
package struct Volume: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    /// The name of the volume's claim: the referenced claim, or the one generated for an ephemeral volume of `pod`.
    package func claimName(inPod pod: String) -> String? {
        value["ephemeral"] == nil ? persistentVolumeClaim?.claimName : "\(pod)-\(name)"
    }

    /// The member that names the source: `emptyDir`; nil if there is none.
    package var sourceName: String? { value.object?.names.first { $0 != "name" } }
}

/// A path of the node.
package struct HostPathVolumeSource: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The files of an image, mounted read-only.
package struct ImageVolumeSource: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var pullPolicy: String {
        get { self["pullPolicy", default: "IfNotPresent"] }
        set { self["pullPolicy", default: "IfNotPresent"] = newValue }
    }
}

/// An empty directory that lives as long as the pod.
package struct EmptyDirVolumeSource: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The keys of a Secret as files.
package struct SecretVolumeSource: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The keys of a ConfigMap as files.
package struct ConfigMapVolumeSource: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Maps a key to a file path.
package struct KeyToPath: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Fields of the pod as files.
package struct DownwardAPIVolumeSource: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One field of the pod, or one resource of a container, as a file.
package struct DownwardAPIVolumeFile: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Several sources in one directory.
package struct ProjectedVolumeSource: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One source of a projected volume: exactly one field is set.
package struct VolumeProjection: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var clusterTrustBundle: Value? {
        get { value["clusterTrustBundle"] }
        set { value["clusterTrustBundle"] = newValue }
    }
}

/// Keys of a Secret.
package struct SecretProjection: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Keys of a ConfigMap.
package struct ConfigMapProjection: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Fields of the pod.
package struct DownwardAPIProjection: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A token of the pod's service account, renewed before it expires.
package struct ServiceAccountTokenProjection: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A claim in the pod's namespace.
package struct PersistentVolumeClaimVolumeSource: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
