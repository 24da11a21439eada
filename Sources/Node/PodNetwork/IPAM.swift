package import Encoding
package import Simulation

/// Allocates pod addresses sequentially. Each node owns blocks of 64 addresses.
///
/// ```
///   server5-node1    10.244.191.192/26  full ──▶ 10.244.0.0/26, the first block that nobody has
/// ```
/// Upstream: Calico's IPAM with its default block size of /26.
package final class IPAM: Sendable {
    private struct State {
        var pool: IPv4Block
        /// The blocks of each node. The cluster chooses a node's first block.
        var blocks: [String: [IPv4Block]] = [:]
        var owned: Set<IPv4Block> = []
        var used: Set<IPv4Address> = []
        /// The allocated addresses, by sandbox ID.
        var holders: [String: IPv4Address] = [:]
        /// For each node, the offset of the next address to allocate within the node's blocks.
        var next: [String: Int] = [:]
    }
    private let state: Confined<State>

    package init(_ simulation: Simulation, pool: IPv4Block) {
        state = Confined(simulation, State(pool: pool))
    }

    /// The pool of pod addresses. Changing it releases all blocks.
    package var pool: IPv4Block {
        get { state.value.pool }
        set { if newValue != pool { state.value = State(pool: newValue) } }
    }

    /// Assigns `block` to the node. Calico chooses a block by a hash; here the cluster chooses it.
    package func assign(_ block: IPv4Block, to node: String, firstOffset: Int = 1) {
        state.value.blocks[node] = [block]
        state.value.owned.insert(block)
        state.value.next[node] = firstOffset
    }

    /// Assigns the first free block of up to 64 addresses to the node, unless the node already has a block.
    package func admit(_ node: String) {
        let size = IPv4Block(pool.base, prefixLength: max(26, pool.prefixLength))
        if blocks(of: node).isEmpty, let block = freeBlock(like: size) { assign(block, to: node) }
    }

    /// The next free address in the node's blocks or in a new block; nil if the pool is exhausted.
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

    /// The blocks from which `node` allocates addresses.
    package func blocks(of node: String) -> [IPv4Block] { state.value.blocks[node] ?? [] }

    /// Like `allocate(on:)`, but also records the sandbox, so that `release(of:)` can free the address.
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
