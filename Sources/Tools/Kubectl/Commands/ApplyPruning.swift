import API
import Client

/// `kubectl apply --prune`: deletes applied objects that are no longer in the files.
///
/// Upstream: kubectl pkg/cmd/apply/prune.go.
struct ApplyPruning {
    private let invocation: Invocation
    private let selector: String
    private let allowed: [ResourceMapping]

    static let flags: [Flag] = [.bool("prune"), .array("prune-allowlist"), .bool("all")]

    /// The resources that are searched for objects to prune, unless `--prune-allowlist` is given.
    private static let usual = [
        "core/v1/ConfigMap", "core/v1/Endpoints", "core/v1/PersistentVolumeClaim", "core/v1/Pod",
        "core/v1/ReplicationController", "core/v1/Secret", "core/v1/Service", "batch/v1/Job",
        "batch/v1/CronJob", "networking.k8s.io/v1/Ingress", "apps/v1/DaemonSet",
        "apps/v1/Deployment", "apps/v1/ReplicaSet", "apps/v1/StatefulSet", "core/v1/Namespace",
        "core/v1/PersistentVolume",
    ]

    /// Nil if there is nothing to prune.
    ///
    /// - Throws: If the flags conflict.
    init?(_ invocation: Invocation) async throws(KubectlError) {
        let flags = invocation.flags
        let list = flags.list("prune-allowlist")
        let all = flags.bool("all")
        let selector = flags.string("selector") ?? ""
        guard flags.bool("prune") else { return nil }
        if all, !selector.isEmpty {
            throw .message("cannot set --all and --selector at the same time")
        }
        if !all, selector.isEmpty {
            throw .message(
                "all resources selected for prune without explicitly passing --all. To prune all "
                    + "resources, pass the --all flag. If you did not mean to prune all resources, "
                    + "specify a label selector")
        }
        self.invocation = invocation
        self.selector = selector
        let mapper = try await invocation.mapper()
        var allowed: [ResourceMapping] = []
        for word in list.isEmpty ? Self.usual : list {
            let parts = word.split(separator: "/").map(String.init)
            guard parts.count == 3 else {
                throw .message(
                    "invalid GroupVersionKind format: \(word), please follow <group/version/kind>")
            }
            let kind = GroupVersionKind(
                group: parts[0] == "core" ? "" : parts[0], version: parts[1], kind: parts[2])
            if let mapping = mapper.resource(for: kind) {
                allowed.append(mapping)
            } else if !list.isEmpty {
                throw .message(
                    "no matches for kind \"\(kind.kind)\" in version \"\(kind.groupVersion)\"")
            }
        }
        self.allowed = allowed
    }

    /// Deletes the objects that are not in `applied`, within the namespaces of the applied objects.
    func run(sparing applied: [ResourceInfo]) async throws(KubectlError) {
        if invocation.flags.list("prune-allowlist").isEmpty {
            let warning =
                "Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the "
                + "--namespace flag in a future release. To preserve the current behaviour, list the resources you want "
                + "to target explicitly in the --prune-allowlist flag.\n"
            try await invocation.printError(
                Klog.line(.warning, at: invocation.now, "prune.go:71", warning))
        }
        var namespaces: [String] = []
        for info in applied where info.mapping.isNamespaced {
            if !namespaces.contains(info.namespace) { namespaces.append(info.namespace) }
        }
        let spared = Set(applied.map(\.path))
        var report = try Report(invocation)
        for namespace in namespaces {
            for mapping in allowed where mapping.isNamespaced {
                try await prune(mapping, in: namespace, sparing: spared, &report)
            }
        }
        for mapping in allowed where !mapping.isNamespaced {
            try await prune(mapping, in: "", sparing: spared, &report)
        }
    }

    private func prune(
        _ mapping: ResourceMapping, in namespace: String, sparing spared: Set<String>,
        _ report: inout Report
    ) async throws(KubectlError) {
        let query = selector.isEmpty ? [] : [("labelSelector", selector)]
        let client = try await invocation.client()
        let dryRun = try invocation.dryRun()
        for object in try await client.wholeList(mapping, namespace: namespace, query) {
            let annotations = object["metadata"]["annotations"].stringMap ?? [:]
            let info = ResourceInfo(
                mapping: mapping, namespace: namespace,
                name: object["metadata"]["name"].string ?? "", object: object)
            // Objects that were not created by `apply` are never pruned.
            guard annotations[LastApplied.annotation] != nil, !spared.contains(info.path) else {
                continue
            }
            if dryRun != .client { _ = try await Deletion(invocation).request(info) }
            try await report.done(mapping, object, "pruned")
        }
    }
}
