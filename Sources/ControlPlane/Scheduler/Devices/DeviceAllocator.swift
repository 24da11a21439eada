import API

/// Allocates a node's devices to all claims of a pod at once.
///
/// ```
///   claim  gpus: 2 of class gpu, the same model        node has a (A100)  b (H100)  c (A100)
///          a ──▶ a, b ──▶ not the same model: back ──▶ a, c ──▶ found
/// ```
/// It searches in order with backtracking, so it finds an allocation if one exists. The number of
/// steps is limited, because claims come from clients.
///
/// Upstream: kubernetes k8s.io/dynamic-resource-allocation/structured/allocator.go.
///
/// Differs: a claim for admin access or for a part of a device's capacity is refused by name, and so is one that
/// selects a device with taints, shared counters or several allocations. The API server refuses a
/// device taint with the effect NoExecute.
struct DeviceAllocator {
    private static let stepLimit = 10_000

    private struct Wish {
        var claim: Int
        var request: DeviceRequest
    }
    private struct Choice {
        var wish: Wish
        /// The request's name as it appears in allocation results.
        var name: String
        var device: Int
    }
    private let inventory: DeviceInventory
    private let node: Node
    private let claims: [ResourceClaim]
    private var chosen: [Choice] = []
    private var steps = 0

    /// The `status.allocation` of each claim on `node`; nil if any claim cannot be satisfied.
    static func allocate(
        _ claims: [ResourceClaim], from inventory: DeviceInventory, on node: Node
    ) -> [Value]? {
        var allocator = Self(inventory: inventory, node: node, claims: claims)
        let wishes = claims.enumerated().flatMap { index, claim in
            claim.requests.map { Wish(claim: index, request: $0) }
        }
        return allocator.fulfil(wishes[...]) ? claims.indices.map(allocator.allocation) : nil
    }

    private init(inventory: DeviceInventory, node: Node, claims: [ResourceClaim]) {
        self.inventory = inventory
        self.node = node
        self.claims = claims
    }

    private mutating func fulfil(_ wishes: ArraySlice<Wish>) -> Bool {
        guard let wish = wishes.first else { return true }
        for alternative in wish.request.alternatives {
            let choices = inventory.choices(alternative, on: node)
            let count = alternative.count ?? choices.count
            if count == 0 { continue }
            if choose(count, of: choices[...], as: alternative.name, wishes) { return true }
        }
        return false
    }

    /// Picks `count` more of `choices` for the first request, then continues with the other
    /// requests.
    private mutating func choose(
        _ count: Int, of choices: ArraySlice<Int>, as name: String, _ wishes: ArraySlice<Wish>
    ) -> Bool {
        guard count > 0, let wish = wishes.first else { return fulfil(wishes.dropFirst()) }
        var left = choices
        while left.count >= count, let device = left.popFirst() {
            steps += 1
            if steps > Self.stepLimit { return false }
            let choice = Choice(wish: wish, name: name, device: device)
            guard isFree(device), isAllowed(choice) else { continue }
            chosen.append(choice)
            if choose(count - 1, of: left, as: name, wishes) { return true }
            chosen.removeLast()
        }
        return false
    }

    private func isFree(_ device: Int) -> Bool {
        !inventory.taken.contains(inventory.devices[device].id)
            && !chosen.contains { $0.device == device }
    }

    /// Whether the device satisfies the claim's `matchAttribute` and `distinctAttribute` constraints.
    private func isAllowed(_ choice: Choice) -> Bool {
        let constraints = claims[choice.wish.claim].value["spec"]["devices"]["constraints"]
        return (constraints.array ?? []).allSatisfy { constraint in
            let matched = constraint["matchAttribute"].string
            guard let attribute = matched ?? constraint["distinctAttribute"].string else {
                return true
            }
            let requests = (constraint["requests"].array ?? []).compactMap(\.string)
            let isMeant = { (choice: Choice) in
                requests.isEmpty || requests.contains(choice.name)
                    || requests.contains(choice.wish.request.name)
            }
            guard isMeant(choice) else { return true }
            guard let own = inventory.devices[choice.device].attribute(attribute) else {
                return false
            }
            let others = chosen.filter { $0.wish.claim == choice.wish.claim && isMeant($0) }
                .map { inventory.devices[$0.device].attribute(attribute) }
            return matched == nil ? !others.contains(own) : others.allSatisfy { $0 == own }
        }
    }

    // MARK: - What came of it

    private func allocation(of claim: Int) -> Value {
        let own = chosen.filter { $0.wish.claim == claim }
        let results = own.map { choice -> Value in
            let id = inventory.devices[choice.device].id
            return [
                "request": .string(choice.name), "driver": .string(id.driver),
                "pool": .string(id.pool), "device": .string(id.name),
            ]
        }
        var allocation: Value = ["devices": ["results": .array(results)]]
        let configuration = configuration(of: claim, own)
        if !configuration.isEmpty { allocation["devices"]["config"] = .array(configuration) }
        let places = own.compactMap { inventory.devices[$0.device].place }
        if places.contains(where: { if case .node = $0 { true } else { false } }) {
            let place = ResourceSlice.Place.node(node.metadata.name)
            allocation["nodeSelector"] = place.nodeSelector
        } else if let place = places.first {
            allocation["nodeSelector"] = place.nodeSelector
        }
        return allocation
    }

    /// The driver configuration: first from the device classes, then from the claim.
    private func configuration(of claim: Int, _ choices: [Choice]) -> [Value] {
        var all: [Value] = []
        var seen: Set<String> = []
        for choice in choices where seen.insert(choice.name).inserted {
            let alternative = choice.wish.request.alternatives.first { $0.name == choice.name }
            let found = inventory.deviceClass(alternative?.className ?? "")
            for var item in found?.value["spec"]["config"].array ?? [] {
                item["source"] = "FromClass"
                item["requests"] = [.string(choice.name)]
                all.append(item)
            }
        }
        for var item in claims[claim].value["spec"]["devices"]["config"].array ?? [] {
            item["source"] = "FromClaim"
            all.append(item)
        }
        return all
    }
}
