/// The points on a packet's way through a host at which the kernel runs rules.
///
/// ```
///   in ─▶ prerouting ─┬─▶ forward ───────────────────┬─▶ postrouting ─▶ out
///                     └─▶ input ─▶ process ─▶ output ┘
/// ```
package enum Hook: String, Sendable, CaseIterable {
    case prerouting, input, forward, output, postrouting
}

/// A table of the packet filter: named chains of rules, and the sets that the rules search.
package struct RuleTable: Sendable {
    /// A list of rules. The kernel starts at base chains; others are reached by jumps.
    package struct Chain: Sendable {
        package var rules: [Rule] = []
        package var comment: String?
    }

    /// Where a base chain is attached.
    package struct Base: Sendable {
        package let chain: String
        package let hook: Hook
        /// The chain's priority; lower numbers run first. DNAT uses -100, filters use 0, and masquerading uses 100.
        package let priority: Int
        /// The chain's policy: whether a packet is dropped if no rule gives a verdict.
        package var dropsByDefault = false
    }

    /// A set, or a map from keys to actions.
    package struct ElementSet: Sendable {
        package let name: String
        package let key: Rule.Key
        package let isMap: Bool
        package let comment: String
        /// The elements, keyed by `Rule.Key.text`. Only the elements of a map have an action.
        package var elements: [String: (action: Rule.Action?, comment: String?)] = [:]

        /// An empty set or map.
        package init(_ name: String, _ key: Rule.Key, isMap: Bool = false, comment: String = "") {
            self.name = name
            self.key = key
            self.isMap = isMap
            self.comment = comment
        }
    }

    package var comment: String?
    package var bases: [Base] = []
    package var sets: [ElementSet] = []
    package private(set) var chains: [String: Chain] = [:]
    /// The chain names, in the order of their creation.
    package private(set) var chainNames: [String] = []

    /// An empty table.
    package init() {}

    /// The rules of a chain; setting them creates the chain.
    package subscript(chain: String) -> [Rule] {
        get { chains[chain]?.rules ?? [] }
        _modify {
            add(chain)
            yield &chains[chain, default: Chain()].rules
        }
    }

    /// Creates an empty chain, unless it exists.
    package mutating func add(_ chain: String, comment: String? = nil) {
        guard chains[chain] == nil else { return }
        chains[chain] = Chain(comment: comment)
        chainNames.append(chain)
    }

    /// Creates a base chain.
    package mutating func attach(_ chain: String, to hook: Hook, priority: Int) {
        add(chain)
        bases.append(Base(chain: chain, hook: hook, priority: priority))
    }

    /// Adds an element to the set or map called `name`.
    package mutating func insert(
        _ endpoint: Endpoint, _ transport: PacketRules.Transport, into name: String,
        _ action: Rule.Action? = nil, comment: String? = nil
    ) {
        guard let index = sets.firstIndex(where: { $0.name == name }) else { return }
        let key = sets[index].key.text(endpoint, transport)
        sets[index].elements[key] = (action, comment)
    }

    /// Deletes chains, and the rules that jump to them.
    package mutating func removeChains(where isRemoved: (String) -> Bool) {
        chainNames.removeAll(where: isRemoved)
        chains = chains.filter { !isRemoved($0.key) }
        for name in chainNames {
            self[name].removeAll {
                if case .jump(let target) = $0.action { isRemoved(target) } else { false }
            }
        }
    }
}

/// All tables of a host.
package struct RuleSet: Sendable {
    /// The iptables tables, with their built-in chains.
    package var nat = RuleTable()
    package var filter = RuleTable()
    /// The tables that were made with nftables, by name.
    package var nftables: [String: RuleTable] = [:]

    /// The tables of a host that has just booted.
    package init() {
        for (hook, priority) in [
            (Hook.prerouting, -100), (.input, 100), (.output, -100), (.postrouting, 100),
        ] {
            nat.attach(hook.rawValue.uppercased(), to: hook, priority: priority)
        }
        for hook in [Hook.input, .forward, .output] {
            filter.attach(hook.rawValue.uppercased(), to: hook, priority: 0)
        }
    }

    /// The base chain of the table `filter` at `hook`, if it has one.
    func filterBases(at hook: Hook) -> [(table: RuleTable, base: RuleTable.Base)] {
        filter.bases.filter { $0.hook == hook }.map { (table: filter, base: $0) }
    }

    /// The base chains at `hook`, in the order in which they run.
    func bases(at hook: Hook) -> [(table: RuleTable, base: RuleTable.Base)] {
        ([nat, filter] + nftables.sorted { $0.key < $1.key }.map(\.value))
            .flatMap { table in
                table.bases.filter { $0.hook == hook }.map { (table: table, base: $0) }
            }
            .sorted { $0.base.priority < $1.base.priority }
    }
}
