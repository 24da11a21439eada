import API
import Encoding

/// Distributes pods with the same ports over EndpointSlices, so that few slices change.
///
/// Every change of a slice goes to kube-proxy on every node. A pod therefore stays in the slice that
/// has it, and new pods fill the free places of the first slices before a slice is added.
///
/// Upstream: kubernetes staging/src/k8s.io/endpointslice/reconciler.go reconcileByPortMapping.
///
/// New endpoints go to the first EndpointSlices with room; upstream prefers slices that it must
/// update anyway, and would rather create a slice than update several.
enum SlicePlacement {
    /// The pods of one slice.
    struct Batch {
        /// The existing slice that must hold the pods; nil if any slice can.
        var slice: String?
        /// The pods, sorted by name.
        var pods: [Backend] = []
    }

    /// `pods` must be sorted by name. `present` are the existing slices that have the same ports.
    static func batches(of pods: [Backend], in present: [EndpointSlice]) -> [Batch] {
        let limit = Defaults.endpointsPerSlice
        if pods.count <= limit, present.count <= 1 { return [Batch(pods: pods)] }
        var homes = NameTable<Int>()
        for (index, slice) in present.enumerated() {
            for endpoint in slice.endpoints.prefix(limit) {
                homes[endpoint.targetRef?.name ?? ""] = index
            }
        }
        var places = pods.map { homes[$0.name] }
        var counts = present.map { _ in 0 }
        for case let place? in places { counts[place] += 1 }
        var open = 0
        for index in places.indices where places[index] == nil {
            while open < counts.count, counts[open] == limit { open += 1 }
            if open == counts.count { counts.append(0) }
            places[index] = open
            counts[open] += 1
        }
        var batches = counts.indices.map {
            Batch(slice: $0 < present.count ? present[$0].metadata.name : nil)
        }
        for case let (pod, place?) in zip(pods, places) { batches[place].pods.append(pod) }
        return batches.filter { !$0.pods.isEmpty }
    }
}
