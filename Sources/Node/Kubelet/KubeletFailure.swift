/// An error of the kubelet, with a reason for the pod's status and a message for the event.
struct KubeletFailure: Error, Hashable, Sendable {
    /// The reason, such as `CreateContainerConfigError`, `ErrImagePull` or `CrashLoopBackOff`.
    var reason: String
    var message: String

    static func config(_ message: String) -> KubeletFailure {
        KubeletFailure(reason: "CreateContainerConfigError", message: message)
    }

    /// The error for a missing object that a container needs: `configmap "x" not found`.
    static func missing(_ kind: String, _ name: String) -> KubeletFailure {
        config("\(kind) \"\(name)\" not found")
    }
}
