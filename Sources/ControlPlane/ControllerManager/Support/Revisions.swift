import API
import Client
import Simulation

/// A current or earlier template of a DaemonSet or StatefulSet, kept for `rollout undo`.
struct ControllerRevision: APIObject {
    static let resource = GroupVersionResource(
        group: "apps", version: "v1", resource: "controllerrevisions")
    static let kind = "ControllerRevision"
    static let isNamespaced = true

    var value: Value
    init(_ value: Value) { self.value = value }

    var revision: Int {
        get { self["revision"] ?? 0 }
        set { self["revision"] = newValue }
    }
    var data: Value? {
        get { value["data"] }
        set { value["data"] = newValue }
    }
}

/// An object whose earlier templates are kept as ControllerRevisions.
protocol RevisionedObject: APIObject {
    var template: PodTemplateSpec { get }
    var selector: LabelSelector { get }
    var revisionHistoryLimit: Int { get }
}

/// Keeps a ControllerRevision of each template that an object has had.
///
/// Upstream: kubernetes pkg/controller/daemon/update.go constructHistory, and
/// pkg/controller/statefulset/stateful_set_control.go getStatefulSetRevisions.
struct Revisions<Owner: RevisionedObject>: Sendable {
    let informers: Informers
    let client: KubeClient
    /// The label that holds a revision's hash.
    let hashLabel: String

    /// The revision of the current template, created if necessary. Also deletes old revisions that
    /// are not `inUse`.
    func current(
        of owner: Owner, inUse: (ControllerRevision) -> Bool
    ) async throws(Status) -> ControllerRevision {
        let own = try await Ownership(client: client, owner: owner, selector: owner.selector)
            .claimAll(
                informers.revisionsByController.claimable(by: owner, selector: owner.selector)
            )
            .sorted { ($0.revision, $0.metadata.name) < ($1.revision, $1.metadata.name) }
        let data = Self.data(of: owner)
        let newest = own.last?.revision ?? 0
        var current: ControllerRevision
        if let match = own.last(where: { $0.data == data }) {
            current = match
            if match.revision < newest {
                // The template matches an earlier revision, as happens after `rollout undo`.
                current.revision = newest.addingOrClamped(1)
                try await client.update(current)
            }
        } else {
            current = try await create(data, revision: newest.addingOrClamped(1), of: owner)
        }
        try await forget(
            own.filter { $0.metadata.name != current.metadata.name && !inUse($0) },
            excess: own.count - 1 - owner.revisionHistoryLimit)
        return current
    }

    /// The revision's data. Its fields are sorted by name, because `kubectl rollout undo` compares
    /// the data with the current template as text.
    static func data(of owner: Owner) -> Value {
        var template = owner.template.value
        template["$patch"] = "replace"
        return ["spec": ["template": sorted(template)]]
    }

    private static func sorted(_ value: Value) -> Value {
        switch value {
        case .object(let object):
            .object(Object(uniqueMembers: object.sorted.map { ($0.name, sorted($0.value)) }))
        case .array(let items): .array(items.map(sorted))
        default: value
        }
    }

    private func create(
        _ data: Value, revision: Int, of owner: Owner
    ) async throws(Status) -> ControllerRevision {
        let hash = TemplateHash.text(
            of: owner.template.value, collisions: owner.value["status"]["collisionCount"].int)
        var new = ControllerRevision(
            namespace: owner.metadata.namespace, name: "\(owner.metadata.name)-\(hash)")
        var labels = owner.template.metadata.labels
        labels[hashLabel] = hash
        new.metadata.labels = labels
        new.metadata.annotations = owner.metadata.annotations
        new.metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"] = nil
        new.metadata.ownerReferences = [OwnerReference(controller: owner)]
        new.data = data
        new.revision = revision
        do { try await client.create(new) } catch {
            if error.reason != .alreadyExists { throw error }
        }
        return new
    }

    /// Deletes the `excess` oldest revisions in `unused`.
    private func forget(
        _ unused: [ControllerRevision], excess: Int
    ) async throws(Status) {
        for revision in unused.prefix(max(0, excess)) {
            do {
                try await client.delete(
                    ControllerRevision.self, namespace: revision.metadata.namespace,
                    name: revision.metadata.name)
            } catch {
                if error.reason != .notFound { throw error }
            }
        }
    }
}

extension ControllerRevision {
    var template: PodTemplateSpec {
        var template = data["spec"]["template"] ?? .object(Object())
        template["$patch"] = nil
        return PodTemplateSpec(template)
    }
}
