import API
import Simulation

/// Charges each new object to the quotas of its namespace, and rejects objects that would exceed a quota.
///
/// ```
/// used 2, hard 3     create A ──▶ read used 2 ──▶ write used 3 if unchanged ──▶ stored
///                    create B ──▶ read used 2 ──▶ write fails, read used 3 ──▶ 403
/// ```
/// The charge is an optimistic update of the quota's status, so two concurrent requests cannot both use the last unit
/// of the quota. If an object is deleted or never stored, the quota controller releases the charge when it next
/// recalculates usage. This plugin runs last, so no other plugin rejects a request after it is charged.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/resourcequota/controller.go.
///
/// Quota admission does not batch several requests into one update and has no
/// `limitedResources` configuration.
struct ResourceQuotaAdmission: AdmissionPlugin {
    let registry: Registry
    let name = "ResourceQuota"

    private static let quotas = GroupVersionResource(
        group: "", version: "v1", resource: "resourcequotas")

    func handles(_ request: AdmissionRequest, in phase: AdmissionPhase) -> Bool {
        phase == .validating && registry.hasAny(Self.quotas)
    }

    func validate(_ request: inout AdmissionRequest) async throws(Status) {
        guard request.isNamespaced, !request.namespace.isEmpty, let object = request.object,
            Self.isCharged(request)
        else { return }
        let present = registry.cachedList(Self.quotas, namespace: request.namespace)
        guard !present.isEmpty, let store = registry.store(Self.quotas) else { return }
        let usage = QuotaUsage(request.resource.groupResource)
        var delta = usage.amounts(of: object, now: request.now)
        if let old = request.oldObject {
            delta = delta - usage.amounts(of: old, now: request.now)
        }
        let bill = Bill(request: request, object: object, usage: usage, delta: delta)
        // Check all quotas before charging any of them.
        for quota in present { _ = try bill.charged(quota) }
        for quota in present where !request.isDryRun {
            guard try bill.charged(quota) != quota else { continue }
            do throws(Status) {
                _ = try await store.modify(
                    namespace: request.namespace, name: quota["metadata"]["name"].string ?? "",
                    options: WriteOptions(user: .apiServer)
                ) { (quota: Value) throws(Status) -> Value in try bill.charged(quota) }
            } catch {
                // A quota that was deleted no longer applies.
                guard error.reason == .notFound else { throw error }
            }
        }
    }

    /// Whether the request is charged to quotas. True for every create, and for an update that can increase usage.
    private static func isCharged(_ request: AdmissionRequest) -> Bool {
        guard request.resource.group.isEmpty else {
            return request.operation == .create && request.subresource.isEmpty
        }
        switch (request.operation, request.resource.resource, request.subresource) {
        case (.create, _, ""): return true
        case (.update, "services", ""), (.update, "persistentvolumeclaims", ""): return true
        case (.update, "pods", "resize"): return true
        default: return false
        }
    }
}

/// The quota usage that one request would add.
private struct Bill: Sendable {
    let request: AdmissionRequest
    let object: Value
    let usage: QuotaUsage
    let delta: ResourceAmounts

    /// The quota with this request's usage added; unchanged if the quota does not apply to the request.
    ///
    /// - Throws: 403 if the request would exceed the quota.
    func charged(_ quota: Value) throws(Status) -> Value {
        let name = quota["metadata"]["name"].string ?? ""
        let hard = ResourceAmounts(quota["status"]["hard"])
        let measured = hard.names.filter { usage.isMeasured(by: $0) }
        guard !measured.isEmpty,
            QuotaScope.matches(quota["spec"], object, of: request.resource.groupResource)
        else { return quota }
        if let missing = usage.missing(in: object, limited: measured) {
            throw refused("failed quota: \(name): \(missing)")
        }
        let used = ResourceAmounts(quota["status"]["used"])
        let unknown = measured.filter { used[$0] == nil }
        if !unknown.isEmpty {
            throw refused(
                "status unknown for quota: \(name), resources: \(unknown.joined(separator: ","))")
        }
        let wanted = delta.filter { name, amount in
            measured.contains(name) && amount > .zero
        }
        guard !wanted.isEmpty else { return quota }
        let exceeded = wanted.filter { name, amount in
            (used[name] ?? .zero) + amount > hard[name] ?? .zero
        }
        if !exceeded.isEmpty {
            func only(_ amounts: ResourceAmounts) -> String {
                amounts.filter { name, _ in exceeded[name] != nil }.text
            }
            throw refused(
                "exceeded quota: \(name), requested: \(exceeded.text), used: \(only(used)), "
                    + "limited: \(only(hard))")
        }
        var quota = quota
        quota["status"]["used"] = (used + wanted).value
        return quota
    }

    /// Builds the 403 error. The message includes the object's final name, even if the server generated that name.
    private func refused(_ why: String) -> Status {
        var request = request
        request.name = object["metadata"]["name"].string ?? request.name
        return request.forbidden(why)
    }
}
