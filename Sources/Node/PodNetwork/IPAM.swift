package import Encoding
package import Simulation

/// Gives pods their addresses: from blocks of 64 that belong to a node, taken in order.
///
/// ```
///   server5-node1    10.244.191.192/26  full ──▶ 10.244.0.0/26, the first block that nobody has
/// ```
/// Upstream: Calico's IPAM with its default block size of /26.
package final class IPAM: Sendable {
    private struct State {
        var pool: IPv4Block
        /// A node's own, the first one chosen by the cluster.
        var blocks: [String: [IPv4Block]] = [:]
        var owned: Set<IPv4Block> = []
        var used: Set<IPv4Address> = []
        /// By the id of the sandbox that has the address.
        var holders: [String: IPv4Address] = [:]
        /// Place in its blocks of the address that each node gives out next.
        var next: [String: Int] = [:]
    }
    private let state: Confined<State>

    package init(_ simulation: Simulation, pool: IPv4Block) {
        state = Confined(simulation, State(pool: pool))
    }

    /// Another pool takes all blocks away from the nodes.
    package var pool: IPv4Block {
        get { state.value.pool }
        set { if newValue != pool { state.value = State(pool: newValue) } }
    }

    /// Makes `block` the node's own; Calico chooses one by a hash, the cluster chooses it here.
    package func assign(_ block: IPv4Block, to node: String, firstOffset: Int = 1) {
        state.value.blocks[node] = [block]
        state.value.owned.insert(block)
        state.value.next[node] = firstOffset
    }

    /// Gives a node without a block the first free one, of 64 addresses at most.
    package func admit(_ node: String) {
        let size = IPv4Block(pool.base, prefixLength: max(26, pool.prefixLength))
        if blocks(of: node).isEmpty, let block = freeBlock(like: size) { assign(block, to: node) }
    }

    /// The next free address of the node's blocks, or of a further one; nil when the pool is empty.
    package func allocate(on node: String) -> IPv4Address? {
        guard let blocks = state.value.blocks[node], let size = blocks.first?.count else {
            return nil
        }
        let count = blocks.count * size
        let start = state.value.next[node] ?? 0
        for step in 0..<count {
            let place = (start + step) % count
            let address = blocks[place / size][place % size]
            if state.value.used.insert(address).inserted {
                state.value.next[node] = place + 1
                return address
            }
        }
        guard let further = freeBlock(like: blocks[0]) else { return nil }
        state.value.blocks[node] = blocks + [further]
        state.value.owned.insert(further)
        state.value.next[node] = count
        return allocate(on: node)
    }

    private func freeBlock(like block: IPv4Block) -> IPv4Block? {
        for offset in stride(from: 0, to: pool.count, by: block.count) {
            let candidate = IPv4Block(pool[offset], prefixLength: block.prefixLength)
            if !state.value.owned.contains(candidate) { return candidate }
        }
        return nil
    }

    /// The blocks that `node` gives addresses from.
    package func blocks(of node: String) -> [IPv4Block] { state.value.blocks[node] ?? [] }

    /// The same as `allocate(on:)`, for an address that `release(of:)` frees.
    package func allocate(on node: String, for sandboxID: String) -> IPv4Address? {
        let address = allocate(on: node)
        state.value.holders[sandboxID] = address
        return address
    }

    /// Frees the address of a sandbox, if it has one.
    package func release(of sandboxID: String) {
        if let address = state.value.holders.removeValue(forKey: sandboxID) { release(address) }
    }

    package func release(_ address: IPv4Address) { state.value.used.remove(address) }
}
