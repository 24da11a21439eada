import API
import Simulation

/// What is left in a namespace that is being emptied.
struct NamespaceContent: Sendable {
    /// The number of remaining objects per resource. The keys look like `configmaps.` or `deployments.apps`.
    private(set) var remaining: [String: Int] = [:]
    /// How many objects wait for each finalizer.
    private(set) var finalizers: [String: Int] = [:]
    /// The API server's errors for content that could not be deleted.
    private(set) var failures: [String] = []
    /// The API groups that do not answer, such as `metrics.k8s.io/v1beta1`. Their objects may still exist.
    private(set) var undiscovered: [String] = []
    /// The estimated time until the remaining objects are gone.
    private(set) var estimate = Duration.zero

    var isEmpty: Bool { remaining.isEmpty && failures.isEmpty && undiscovered.isEmpty }

    /// The namespaced resources, each in its group's preferred version.
    static func resources(of catalog: ResourceCatalog) -> [APIResource] {
        catalog.resources.filter { resource in
            resource.isNamespaced && resource.verbs.contains("delete")
                && resource.verbs.contains("list")
                && catalog.group(named: resource.group)?.preferredVersion == resource.version
        }
    }

    static func path(of resource: APIResource, in namespace: String) -> String {
        let root = resource.group.isEmpty ? "/api" : "/apis/\(resource.group)"
        return "\(root)/\(resource.version)/namespaces/\(namespace)/\(resource.name)"
    }

    mutating func add(_ objects: [Value], of resource: APIResource) {
        if objects.isEmpty { return }
        remaining["\(resource.name).\(resource.group)"] = objects.count
        for object in objects {
            let held = object["metadata"]["finalizers"].array?.compactMap(\.string) ?? []
            for finalizer in held { finalizers[finalizer, default: 0] += 1 }
            if held.isEmpty {
                let grace = object["metadata"]["deletionGracePeriodSeconds"].int ?? 0
                // Like upstream, check again after half of the grace period plus one second.
                estimate = max(estimate, .seconds(grace / 2 + 1))
            } else {
                estimate = max(estimate, Defaults.finalizerWait)
            }
        }
    }

    /// Records a failure for one resource; the others are still deleted.
    mutating func fail(_ error: Status) {
        failures.append(error.message)
        estimate = max(estimate, Defaults.finalizerWait)
    }

    /// Records a group whose resources are unknown; the namespace stays until the group answers.
    mutating func add(undiscovered group: GroupVersion) {
        undiscovered.append("\(group)")
        estimate = max(estimate, Defaults.finalizerWait)
    }

    var conditions: [NamespaceCondition] {
        let counts = remaining.sorted { $0.key < $1.key }.map {
            "\($0.key) has \($0.value) resource instances"
        }
        let held = finalizers.sorted { $0.key < $1.key }.map {
            "\($0.key) in \($0.value) resource instances"
        }
        let stale = undiscovered.sorted().map { "\($0): stale GroupVersion discovery: \($0)" }
        let discovery =
            stale.isEmpty
            ? Self.condition(
                "NamespaceDeletionDiscoveryFailure", "False", "ResourcesDiscovered",
                "All resources successfully discovered")
            : Self.condition(
                "NamespaceDeletionDiscoveryFailure", "True", "DiscoveryFailed",
                "Discovery failed for some groups, \(stale.count) failing: unable to retrieve the "
                    + "complete list of server APIs: \(stale.joined(separator: ", "))")
        return [
            discovery,
            Self.condition(
                "NamespaceDeletionGroupVersionParsingFailure", "False", "ParsedGroupVersions",
                "All legacy kube types successfully parsed"),
            failures.isEmpty
                ? Self.condition(
                    "NamespaceDeletionContentFailure", "False", "ContentDeleted",
                    "All content successfully deleted, may be waiting on finalization")
                : Self.condition(
                    "NamespaceDeletionContentFailure", "True", "ContentDeletionFailed",
                    "Failed to delete all resource types, \(failures.count) remaining: "
                        + failures.sorted().joined(separator: ", ")),
            counts.isEmpty
                ? Self.condition(
                    "NamespaceContentRemaining", "False", "ContentRemoved",
                    "All content successfully removed")
                : Self.condition(
                    "NamespaceContentRemaining", "True", "SomeResourcesRemain",
                    "Some resources are remaining: \(counts.joined(separator: ", "))"),
            held.isEmpty
                ? Self.condition(
                    "NamespaceFinalizersRemaining", "False", "ContentHasNoFinalizers",
                    "All content-preserving finalizers finished")
                : Self.condition(
                    "NamespaceFinalizersRemaining", "True", "SomeFinalizersRemain",
                    "Some content in the namespace has finalizers remaining: "
                        + held.joined(separator: ", ")),
        ]
    }

    private static func condition(
        _ type: String, _ status: String, _ reason: String, _ message: String
    ) -> NamespaceCondition {
        NamespaceCondition([
            "type": .string(type), "status": .string(status), "reason": .string(reason),
            "message": .string(message),
        ])
    }
}
