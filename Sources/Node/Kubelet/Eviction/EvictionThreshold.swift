import API

/// One entry of `evictionHard`: `nodefs.available: 10%`.
///
/// Upstream: kubernetes pkg/kubelet/eviction/helpers.go.
struct EvictionThreshold: Sendable {
    /// The resources that a node can run out of, named as in a pod's requests.
    enum Resource: String, CaseIterable {
        case memory
        case disk = "ephemeral-storage"

        /// The type of the node's condition.
        var condition: String { self == .memory ? "MemoryPressure" : "DiskPressure" }
    }

    let signal: String
    /// A quantity or a percentage.
    let text: String

    /// The default thresholds. Images and pods share one disk here, so the larger disk threshold applies.
    static let defaults = [
        Self(signal: "imagefs.available", text: "15%"),
        Self(signal: "memory.available", text: "100Mi"),
        Self(signal: "nodefs.available", text: "10%"),
    ]

    /// The entries of `evictionHard`; nil if one is not valid.
    static func all(_ value: Value) -> [EvictionThreshold]? {
        let all = value.object?.map { Self(signal: $0.name, text: $0.value.string ?? "") }
        return all?.allSatisfy { $0.bytes(of: 0) != nil } == true ? all : nil
    }

    /// The resource that the threshold monitors; nil for inodes and PIDs, which never run out here.
    var resource: Resource? {
        signal == "memory.available" ? .memory : signal.hasSuffix("fs.available") ? .disk : nil
    }

    /// How much of `capacity` must stay free.
    func bytes(of capacity: Int) -> Int? {
        guard text.hasSuffix("%") else { return Quantity(text)?.value }
        return Double(text.dropLast()).flatMap {
            (0...100).contains($0) ? Int(Double(capacity) * $0 / 100) : nil
        }
    }
}
