package import Simulation

/// The CPUs of a node, which busy containers share in proportion to their CPU requests.
///
/// A pod with pod-level resources competes as one unit, and its containers divide the pod's share.
///
/// Differs: all containers of a node compete on one level, whatever their pod's QoS class. Components of the
/// cluster, and processes of the host, take no share.
package final class Processors: Sendable {
    /// A container's weight, and the number of CPUs that the container would use without competition.
    typealias Claim = (demand: Double, weight: Double)

    let count: Double
    private let state: Confined<(busy: [CPUGroup], generation: Int)>
    /// The cost of each sender's last request, kept until `takeRequestCost` removes it.
    private let requestCosts: Confined<[String: RequestCost]>

    package init(_ simulation: Simulation, count: Int) {
        self.count = Double(count)
        state = Confined(simulation, ([], 0))
        requestCosts = Confined(simulation, [:])
    }

    func note(_ cost: RequestCost, from sender: String) { requestCosts.value[sender] = cost }

    /// Removes and returns the CPU cost of the last request from `sender` to a container on this node.
    package func takeRequestCost(of sender: String) -> RequestCost? {
        requestCosts.value.removeValue(forKey: sender)
    }

    /// A counter that changes whenever the shares change.
    var generation: Int { state.value.generation }

    /// The maximum number of CPUs that a cgroup with `resources` can use.
    func limit(of resources: CPUGroup.Resources) -> Double {
        resources.limit > 0 ? min(Double(resources.limit) / 1000, count) : count
    }

    /// The claim of a cgroup with `resources` whose threads want `demand` CPUs.
    ///
    /// Upstream: kubernetes pkg/kubelet/cm/helpers_linux.go MilliCPUToShares.
    func claim(of demand: Double, with resources: CPUGroup.Resources) -> Claim {
        (min(demand, limit(of: resources)), min(max(Double(resources.request) * 1.024, 2), 262_144))
    }

    /// Recomputes the shares, because the claim of `group` has changed.
    func reshare(for group: CPUGroup) {
        let busy = state.value.busy.filter { $0 !== group } + [group]
        for (member, share) in zip(busy, shares(among: busy, claims: busy.map(\.claim))) {
            member.grant(share)
        }
        state.value = (busy.filter { $0.claim.demand > 0 }, generation + 1)
    }

    /// The number of CPUs that `group` would get if it made `claim`.
    func share(of group: CPUGroup, claiming claim: Claim) -> Double {
        let others = state.value.busy.filter { $0 !== group }
        return shares(among: [group] + others, claims: [claim] + others.map(\.claim))[0]
    }

    /// The number of CPUs that each of `groups` gets for its claim.
    private func shares(among groups: [CPUGroup], claims: [Claim]) -> [Double] {
        // Each competitor is either one pod or one standalone group. `members` holds the indices of its groups.
        var competitors: [(pod: CPUGroup.Pod?, members: [Int])] = []
        for (index, group) in groups.enumerated() {
            if let pod = group.pod,
                let known = competitors.firstIndex(where: { $0.pod?.uid == pod.uid })
            {
                competitors[known].members.append(index)
            } else {
                competitors.append((group.pod, [index]))
            }
        }
        let jointClaims = competitors.map { pod, members -> Claim in
            guard let pod else { return claims[members[0]] }
            return claim(of: members.reduce(0) { $0 + claims[$1].demand }, with: pod.resources)
        }
        var result = claims.map(\.demand)
        for ((pod, members), share) in zip(competitors, Self.shares(of: count, among: jointClaims))
        {
            let parts =
                pod == nil ? [share] : Self.shares(of: share, among: members.map { claims[$0] })
            for (member, part) in zip(members, parts) { result[member] = part }
        }
        return result
    }

    /// Divides `capacity` by weight. No claim gets more than its demand; the other claims share the surplus.
    static func shares(of capacity: Double, among claims: [Claim]) -> [Double] {
        var left = capacity
        var weights = claims.reduce(0) { $0 + $1.weight }
        var shares = claims.map(\.demand)
        let modestFirst = claims.indices.sorted {
            (claims[$0].demand / claims[$0].weight, $0) < (
                claims[$1].demand / claims[$1].weight, $1
            )
        }
        for index in modestFirst {
            shares[index] = min(claims[index].demand, left * claims[index].weight / weights)
            left = left - shares[index]
            weights = weights - claims[index].weight
        }
        return shares
    }
}
