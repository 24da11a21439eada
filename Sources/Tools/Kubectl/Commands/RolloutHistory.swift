import Encoding
import API

/// An earlier template of a workload.
struct WorkloadRevision: Sendable {
    var number: Int
    /// The change cause, if one was recorded.
    var changeCause: String?
    /// The stored template. For a Deployment, its labels include the ReplicaSet's template hash.
    var template: Value
    /// The annotations of the revision's ReplicaSet; nil for other revisions.
    var annotations: [String: String]?

    /// The template as it originally appeared in the workload's spec.
    var original: Value {
        var template = template
        template["metadata"]["labels"]["pod-template-hash"] = nil
        return template
    }
}

/// The revision history of a workload.
///
/// ```
///   Deployment               ─▶ its ReplicaSets, numbered by an annotation
///   DaemonSet, StatefulSet   ─▶ their ControllerRevisions, each a patch that brings one back
/// ```
/// Upstream: kubectl pkg/polymorphichelpers/history.go, rollback.go.
struct RolloutHistory {
    let invocation: Invocation

    private static let kinds = ["Deployment", "DaemonSet", "StatefulSet"]

    /// The revisions of `info`, the oldest first; nil if its kind has none.
    func revisions(of info: ResourceInfo) async throws(KubectlError) -> [WorkloadRevision]? {
        guard Self.kinds.contains(info.mapping.kind) else { return nil }
        guard info.mapping.kind == "Deployment" else { return try await controllerRevisions(info) }
        return try await ReplicaSetHistory.of(info, invocation).map { set in
            WorkloadRevision(
                number: ReplicaSetHistory.revision(set), changeCause: Self.changeCause(set),
                template: set["spec"]["template"] ?? [:],
                annotations: set["metadata"]["annotations"].stringMap ?? [:])
        }.filter { $0.number > 0 }
    }

    private func controllerRevisions(
        _ info: ResourceInfo
    ) async throws(KubectlError) -> [WorkloadRevision] {
        let mapping = try await invocation.mapper().resource(named: "controllerrevisions.apps")
        let selector = Formats.selector(of: info.object) ?? ""
        let all = try await invocation.client().wholeList(
            mapping, namespace: info.namespace, [("labelSelector", selector)])
        let uid = info.object["metadata"]["uid"].string
        let own = all.filter { revision in
            (revision["metadata"]["ownerReferences"].array ?? []).contains {
                $0["controller"].bool == true && $0["uid"].string == uid
            }
        }
        return own.map { revision in
            var template = revision["data"]["spec"]["template"] ?? [:]
            template["$patch"] = nil
            return WorkloadRevision(
                number: revision["revision"].int ?? 0, changeCause: Self.changeCause(revision),
                template: template)
        }.sorted { $0.number < $1.number }
    }

    private static func changeCause(_ object: Value) -> String? {
        object["metadata"]["annotations"].stringMap?["kubernetes.io/change-cause"]
    }
}

extension KubectlRollout {
    @Sendable static func history(_ invocation: Invocation) async throws(KubectlError) {
        let selection = try await invocation.select(orAll: true)
        let wanted = invocation.flags.int("revision") ?? 0
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            guard
                let revisions = try await RolloutHistory(invocation: invocation).revisions(of: info)
            else {
                throw .bare("no history viewer has been implemented for \"\(kind(info))\"")
            }
            if wanted > 0 {
                guard let revision = revisions.first(where: { $0.number == wanted }) else {
                    throw .message("unable to find the specified revision")
                }
                let text = describe(revision, invocation)
                return try await invocation.print(
                    "\(info.displayName) with revision #\(wanted)\n\(text)\n")
            }
            var writer = TabWriter.description
            writer.write(row: ["REVISION", "CHANGE-CAUSE"])
            for revision in revisions {
                writer.write(row: [String(revision.number), revision.changeCause ?? "<none>"])
            }
            try await invocation.print("\(info.displayName) \n\(writer.flush())\n")
        }
    }

    private static func describe(_ revision: WorkloadRevision, _ invocation: Invocation) -> String {
        var out = Description(now: invocation.now)
        var template = revision.template
        if let cause = revision.changeCause {
            template["metadata"]["annotations"]["kubernetes.io/change-cause"] = .string(cause)
        }
        DescribeTemplate.write(template, &out)
        return out.unaligned
    }

    /// The kind and its group, such as `ReplicaSet.apps`.
    private static func kind(_ info: ResourceInfo) -> String {
        let group = info.mapping.resource.group
        return info.mapping.kind + (group.isEmpty ? "" : "." + group)
    }

    @Sendable static func undo(_ invocation: Invocation) async throws(KubectlError) {
        let selection = try await invocation.select(orAll: true)
        let wanted = invocation.flags.int("to-revision") ?? 0
        let dryRun = try invocation.dryRun()
        var report = try Report(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            let metadata = info.object["metadata"]
            if metadata["annotations"][LastApplied.annotation] != nil {
                try await invocation.printError(
                    "Warning: resource \(info.mapping.resource.resource)/\(info.name) was previously "
                        + "managed with 'kubectl apply'. Rolling back will not update the "
                        + "\(LastApplied.annotation) annotation, which may cause unexpected behavior "
                        + "on future 'kubectl apply' operations. Consider using 'kubectl apply' with "
                        + "your previous configuration file instead.\n")
            }
            if info.object["spec"]["paused"].bool == true {
                throw .message(
                    "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again"
                )
            }
            guard
                let revisions = try await RolloutHistory(invocation: invocation).revisions(of: info)
            else {
                throw .bare("no rollbacker has been implemented for \"\(kind(info))\"")
            }
            let target = try target(wanted, of: revisions, info)
            let isDeployment = info.mapping.kind == "Deployment"
            if dryRun == .client {
                let text = describe(target, invocation)
                return try await report.done(
                    info.mapping, info.object, (isDeployment ? "" : "will roll back to ") + text)
            }
            if target.original == info.object["spec"]["template"] {
                return try await report.done(
                    info.mapping, info.object,
                    "skipped rollback (current template already matches revision \(target.number))")
            }
            let annotations = target.annotations.map { old -> Value in
                [
                    "op": "add", "path": "/metadata/annotations",
                    "value": Value(
                        stringMap: restored(old, into: metadata["annotations"].stringMap ?? [:])),
                ]
            }
            let patch = Value.array(
                [["op": "replace", "path": "/spec/template", "value": target.original]]
                    + [annotations].compactMap(\.self))
            let object = try await invocation.client().value(
                "PATCH", info.path, query: try invocation.changeQuery(manager: "kubectl-rollout"),
                body: patch, contentType: MediaType.jsonPatch)
            try await report.done(info.mapping, object, "rolled back")
        }
    }

    /// A Deployment's annotations after an undo. Restores `old`, but keeps the controller's and `apply`'s annotations.
    private static func restored(_ old: [String: String], into current: [String: String])
        -> [String: String]
    {
        func isKept(_ name: String) -> Bool {
            name == LastApplied.annotation || name.hasPrefix("deployment.kubernetes.io/")
        }
        return old.filter { !isKept($0.key) }.merging(current.filter { isKept($0.key) }) { $1 }
    }

    /// The revision that was asked for, or the one before the newest.
    private static func target(
        _ wanted: Int, of revisions: [WorkloadRevision], _ info: ResourceInfo
    ) throws(KubectlError) -> WorkloadRevision {
        if wanted > 0 {
            if let found = revisions.first(where: { $0.number == wanted }) { return found }
            throw .message("unable to find specified revision \(wanted) in history")
        }
        if let previous = revisions.dropLast().last { return previous }
        throw .message(
            info.mapping.kind == "Deployment"
                ? "no rollout history found for deployment \(info.quotedName)"
                : "no last revision to roll back to")
    }
}
