import API

/// Rejects a resize if the pod would then request more CPU or memory than its node has in total.
///
/// Upstream: kubernetes plugin/pkg/admission/podresize.
struct PodResizeValidator: AdmissionPlugin {
    let registry: Registry
    let name = "PodResizeValidator"

    func handles(_ request: AdmissionRequest, in phase: AdmissionPhase) -> Bool {
        phase == .validating && request.resource.resource == "pods"
            && request.subresource == "resize"
    }

    func validate(_ request: inout AdmissionRequest) async throws(Status) {
        let spec = request.object["spec"]
        guard spec != request.oldObject["spec"], let nodeName = spec["nodeName"].string,
            let node = try await registry.node(nodeName)
        else { return }
        let requests = PodResources.requests(spec)
        let shortages = ["cpu", "memory"].compactMap { resource -> String? in
            guard let requested = requests[resource],
                let allocatable = node.status.allocatable[resource],
                requested > allocatable
            else { return nil }
            let number = { (amount: Quantity) in
                resource == "cpu" ? amount.milliValue : amount.value
            }
            return
                "\(resource), requested: \(number(requested)), allocatable: \(number(allocatable))"
        }
        guard !shortages.isEmpty else { return }
        throw request.forbidden(
            "node didn't have enough allocatable resources: " + shortages.joined(separator: "; "))
    }
}
