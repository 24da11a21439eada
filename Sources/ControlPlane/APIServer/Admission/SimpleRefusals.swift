import API

/// Admits every request, so it has no effect. Off by default.
///
/// Upstream: kubernetes plugin/pkg/admission/admit.
struct AlwaysAdmit: AdmissionPlugin { let name = "AlwaysAdmit" }

/// Rejects every request, which is useful only for experiments. Off by default.
///
/// Upstream: kubernetes plugin/pkg/admission/deny.
struct AlwaysDeny: AdmissionPlugin {
    let name = "AlwaysDeny"

    func validate(_ request: inout AdmissionRequest) async throws(Status) {
        // The API server's own writes are exempt.
        guard request.user != .apiServer else { return }
        throw request.forbidden("admission control is denying all modifications")
    }
}

/// Rejects new `externalIPs` in Services. Off by default.
///
/// Upstream: kubernetes plugin/pkg/admission/denyserviceexternalips.
struct DenyServiceExternalIPs: AdmissionPlugin {
    let name = "DenyServiceExternalIPs"
    let resources: [String]? = ["services"]

    func validate(_ request: inout AdmissionRequest) async throws(Status) {
        guard request.isFor("services"), let service = request.object else { return }
        let old = Set(request.oldObject["spec"]["externalIPs"].array ?? [])
        let new = service["spec"]["externalIPs"].array ?? []
        guard !new.allSatisfy(old.contains) else { return }
        throw request.forbidden("Use of external IPs is denied by admission control.")
    }
}

/// Rejects required pod anti-affinity unless its topology is a single node. A wider topology could keep pods out of a
/// whole zone. Off by default.
///
/// Upstream: kubernetes plugin/pkg/admission/antiaffinity.
struct LimitPodHardAntiAffinityTopology: AdmissionPlugin {
    let name = "LimitPodHardAntiAffinityTopology"
    let resources: [String]? = ["pods"]

    func validate(_ request: inout AdmissionRequest) async throws(Status) {
        guard request.operation == .create, request.isFor("pods"), let pod = request.object else {
            return
        }
        let rule = "requiredDuringSchedulingIgnoredDuringExecution"
        for term in pod["spec"]["affinity"]["podAntiAffinity"][rule].array ?? [] {
            let key = term["topologyKey"].string ?? ""
            guard key != "kubernetes.io/hostname" else { continue }
            throw request.forbidden(
                "affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey \(key) but only "
                    + "key kubernetes.io/hostname is allowed")
        }
    }
}
