import API

/// Distributes a Service's endpoints among the zones in proportion to their CPUs, for `topology-mode: Auto`.
///
/// ```
///   zones a and b with equal CPUs    endpoints in a, a, a, b ──▶ hints a, a, b, b
///                                    endpoints in a, a, b    ──▶ no hints: one zone would be overloaded
/// ```
/// Upstream: kubernetes staging/src/k8s.io/endpointslice/topologycache.
/// Differs: no Event says whether a Service with `topology-mode: Auto` has got hints.
struct TopologyHints {
    /// Each zone's share of the total CPUs on ready workers. Empty if any ready worker has no zone.
    private var shares: [String: Double] = [:]

    /// The maximum fraction by which an endpoint's traffic may exceed an even share.
    private static let overloadMax = 0.2

    /// Whether the Service asks for such hints. The older annotation takes precedence.
    static func areWanted(by service: Service) -> Bool {
        let annotations = service.metadata.annotations
        let mode =
            annotations["service.kubernetes.io/topology-aware-hints"]
            ?? annotations["service.kubernetes.io/topology-mode"]
        return mode == "Auto" || mode == "auto"
    }

    init(nodes: [Node]) {
        var millicores: [String: Int] = [:]
        for node in nodes where node.status[condition: "Ready"]?.status == "True" {
            let roles = ["control-plane", "master"].map { "node-role.kubernetes.io/" + $0 }
            if roles.contains(where: { node.metadata.label($0) != nil }) { continue }
            guard let zone = node.metadata.label("topology.kubernetes.io/zone"), !zone.isEmpty,
                let cpu = node.status.allocatable["cpu"]?.milliValue, cpu > 0
            else { return }
            millicores[zone, default: 0] += min(cpu, 1 << 40)
        }
        let total = Double(millicores.values.reduce(0, +))
        shares = millicores.mapValues { Double($0) / total }
    }

    /// Replaces the hints of all endpoints in `slices`.
    func assign(in slices: inout [EndpointSlice]) {
        let ready = slices.flatMap(\.endpoints).filter { $0.conditions.ready == true }
        var hints = zones(forEndpointsIn: ready.map { $0.value["zone"].string })[...]
        for index in slices.indices {
            slices[index].value["endpoints"] = .array(
                slices[index].endpoints.map { endpoint in
                    var value = endpoint.value
                    value["hints"] = nil
                    if endpoint.conditions.ready == true, let zone = hints.popFirst() {
                        value["hints"] = ["forZones": [["name": .string(zone)]]]
                    }
                    return value
                })
        }
    }

    /// The zone that each endpoint should serve, given the endpoints' own zones. Empty if hints are not possible.
    private func zones(forEndpointsIn ownZones: [String?]) -> [String] {
        var hints = ownZones.compactMap { $0 }
        guard shares.count > 1, hints.count == ownZones.count, hints.count >= shares.count else {
            return []
        }
        // How many endpoints each zone has beyond its fair share; negative if it has too few.
        var surplus: [(zone: String, count: Double)] = []
        var needed = 0
        for (zone, share) in shares.sorted(by: { $0.key < $1.key }) {
            let due = share * Double(hints.count)
            let least = (due * (1 / (1 + Self.overloadMax))).rounded(.up)
            needed += Int(least)
            surplus.append((zone, Double(hints.count(where: { $0 == zone })) - max(due, least)))
        }
        guard needed <= hints.count else { return [] }
        while true {
            surplus.sort { $0.count > $1.count }
            let donor = surplus[0]
            let receiver = surplus[surplus.count - 1]
            guard min(donor.count, -receiver.count) >= 0.5, max(donor.count, -receiver.count) >= 1,
                let moved = hints.lastIndex(of: donor.zone)
            else { return hints }
            hints[moved] = receiver.zone
            surplus[0].count -= 1
            surplus[surplus.count - 1].count += 1
        }
    }
}
