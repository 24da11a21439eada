import API
import Kinds
import Simulation

/// Resolves a pod's priority class to a number, and allows only one default PriorityClass.
///
/// Upstream: kubernetes plugin/pkg/admission/priority.
struct Priority: AdmissionPlugin {
    let registry: Registry
    let name = "Priority"
    let resources: [String]? = ["pods", "priorityclasses"]

    private static let classes = GroupVersionResource(
        group: "scheduling.k8s.io", version: "v1", resource: "priorityclasses")

    func mutate(_ request: inout AdmissionRequest) async throws(Status) {
        guard request.isFor("pods"), var pod = request.object else { return }
        if request.operation == .update { return keepPriority(&request) }
        guard request.operation == .create else { return }
        let named = pod["spec"]["priorityClassName"].string ?? ""
        var chosen: Value?
        if named.isEmpty {
            chosen = defaultClass()
            if let name = chosen["metadata"]["name"].string {
                pod["spec"]["priorityClassName"] = .string(name)
            }
        } else {
            chosen = registry.cached(Self.classes, name: named)
            if chosen == nil { chosen = try await registry.newest(Self.classes, name: named) }
            guard chosen != nil else {
                throw request.forbidden("no PriorityClass with name \(named) was found")
            }
        }
        let priority = chosen["value"].int ?? 0
        if let given = pod["spec"]["priority"].int, given != priority {
            throw request.forbidden(
                "the integer value of priority (\(given)) must not be provided in pod spec; "
                    + "priority admission controller computed \(priority) from the given "
                    + "PriorityClass name")
        }
        pod["spec"]["priority"] = .int(Int64(priority))
        let policy = chosen["preemptionPolicy"].string ?? "PreemptLowerPriority"
        if let given = pod["spec"]["preemptionPolicy"].string, given != policy {
            throw request.forbidden(
                "the string value of PreemptionPolicy (\(given)) must not be provided in pod spec; "
                    + "priority admission controller computed \(policy) from the given "
                    + "PriorityClass name")
        }
        pod["spec"]["preemptionPolicy"] = .string(policy)
        request.object = pod
    }

    func validate(_ request: inout AdmissionRequest) async throws(Status) {
        guard request.isFor("priorityclasses", group: "scheduling.k8s.io") else { return }
        if request.operation == .delete, SystemPriorities.byName[request.name] != nil {
            // Upstream rejects this in the PriorityClass registry instead of in admission.
            throw request.forbidden("this is a system priority class and cannot be deleted")
        }
        guard request.object["globalDefault"].bool == true, let present = defaultClass(),
            let name = present["metadata"]["name"].string, name != request.name
        else { return }
        throw request.forbidden(
            "PriorityClass \(name) is already marked as default. Only one default can exist")
    }

    /// Keeps the pod's priority and preemption policy if an update omits them, as a manifest usually does.
    private func keepPriority(_ request: inout AdmissionRequest) {
        for field in ["priority", "preemptionPolicy"] where request.object["spec"][field] == nil {
            guard let former = request.oldObject["spec"][field] else { continue }
            request.object?["spec"][field] = former
        }
    }

    /// The default PriorityClass. If there are several, the one with the lowest value is used.
    private func defaultClass() -> Value? {
        registry.cachedList(Self.classes)
            .filter { $0["globalDefault"].bool == true }
            .min { ($0["value"].int ?? 0) < ($1["value"].int ?? 0) }
    }
}
