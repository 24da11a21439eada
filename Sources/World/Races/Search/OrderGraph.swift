import Simulation

/// The positions of a puzzle that a search has seen, and the selection of the next order to try.
///
/// The first order has no delays or faults: each actor receives every event before it continues.
/// Each later order repeats an earlier order up to some position, makes a choice there that has not
/// been tried, and continues in the ordinary way. Orders with fewer such *deviations* come first,
/// because most races need only one or two.
///
/// ```
///   start ─▶ a ─▶ b ─▶ c ─▶ rest      the first order
///            │         ▲
///            └─▶ d ─▶ e               one deviation; the order ends at c, which is known
/// ```
/// **Invariants**
/// 1. Each choice of each position is tried at most once.
/// 2. Once an order has broken a rule, only choices that could lead to a shorter order are tried.
/// 3. If `nextPlan()` returns nil, no untried order breaks a rule sooner than the best known one.
///
/// Source: Emmi, Qadeer and Rakamarić, "Delay-Bounded Scheduling", POPL 2011.
struct OrderGraph {
    private struct Node {
        /// The choices that first led to this position.
        let order: [Puzzle.Choice]
        let position: Position
        let policy: ChoicePolicy
        let deviations: Int
        /// The choices that have been tried here, each with the index of the node that follows.
        var edges: [(choice: Puzzle.Choice, target: Int)] = []
        /// The length of the shortest known path to this position, and the last edge of that path.
        var distance: Int
        var arrival: (source: Int, choice: Puzzle.Choice)?
    }

    private struct UntriedChoice {
        let node: Int
        let choice: Puzzle.Choice
    }

    private var nodes: [Node] = []
    /// The index of each node, by the fingerprint of its position.
    private var indices: [Int: Int] = [:]
    /// The untried choices, grouped by the number of deviations in an order that makes the choice.
    private var untried: [[UntriedChoice]] = []
    private var brokenNodes: [Int] = []
    private let lengthLimit: Int
    private let choosesRandomly: Bool

    /// - Parameters:
    ///   - lengthLimit: Only orders with at most this many choices are of interest.
    ///   - choosesRandomly: Whether to choose randomly (with a seed) among orders with equally many deviations, so that
    ///     even a few orders cover both early and late positions. Otherwise early positions come first.
    init(start: Position, lengthLimit: Int = .max, choosesRandomly: Bool = false) {
        self.lengthLimit = lengthLimit
        self.choosesRandomly = choosesRandomly
        add(Node(order: [], position: start, policy: ChoicePolicy(), deviations: 0, distance: 0))
    }

    func knows(_ position: Position) -> Bool { indices[position.fingerprint] != nil }

    /// Returns the next order to try; nil if every order of interest has been tried.
    func nextPlan() -> Plan? {
        let longest = nearestBrokenNode.map { nodes[$0].distance - 1 } ?? lengthLimit
        var generator = SeededGenerator(seed: UInt64(nodes.count))
        let draw = choosesRandomly ? Int(generator.next() >> 33) : 0
        let next = untried.lazy.compactMap { choices -> UntriedChoice? in
            let candidates = choices.indices.lazy.map { choices[($0 + draw) % choices.count] }
                .filter { nodes[$0.node].distance < longest }
            // The purpose of a situation is to test its commands, so try commands first at every position.
            let command = choosesRandomly ? candidates.first { $0.choice.action == nil } : nil
            return command ?? candidates.first
        }.first
        guard let next else { return nil }
        let node = nodes[next.node]
        return Plan(
            prefix: node.order, start: node.position, policy: node.policy, choice: next.choice,
            choiceLimit: longest - node.distance)
    }

    /// Records the steps that playing `plan` has produced.
    mutating func add(_ steps: [Plan.Step], of plan: Plan) {
        guard var source = indices[plan.start.fingerprint] else { return }
        let deviations = removeUntried(plan.choice, at: source)
        var order = plan.prefix
        for step in steps {
            order.append(step.choice)
            let target =
                indices[step.position.fingerprint]
                ?? add(
                    Node(
                        order: order, position: step.position, policy: step.policy,
                        deviations: deviations ?? 0, distance: .max))
            if order.count > plan.prefix.count + 1 { removeUntried(step.choice, at: source) }
            nodes[source].edges.append((step.choice, target))
            updateDistances(from: source)
            source = target
        }
    }

    /// Two orders that break a rule; empty if none is known. The first is the shortest path through
    /// the graph, and may join parts of several orders. The second is the shortest order that was
    /// played as a whole.
    var breakingOrders: [[Puzzle.Choice]] {
        guard var node = nearestBrokenNode else { return [] }
        var joined: [Puzzle.Choice] = []
        while let arrival = nodes[node].arrival {
            joined.insert(arrival.choice, at: 0)
            node = arrival.source
        }
        let played = brokenNodes.map { nodes[$0].order }.min { $0.count < $1.count }
        return [joined, played ?? joined]
    }

    private var nearestBrokenNode: Int? {
        brokenNodes.min { nodes[$0].distance < nodes[$1].distance }
    }

    @discardableResult
    private mutating func add(_ node: Node) -> Int {
        let index = nodes.count
        nodes.append(node)
        indices[node.position.fingerprint] = index
        if node.position.isBroken {
            brokenNodes.append(index)
            return index
        }
        let choices = node.position.choices
        let ordinary = node.policy.ordinaryChoice(among: choices)
        while untried.count < node.deviations + 2 { untried.append([]) }
        for choice in choices.moves + choices.commands + choices.faults {
            untried[node.deviations + (choice == ordinary ? 0 : 1)].append(
                UntriedChoice(node: index, choice: choice))
        }
        return index
    }

    /// Marks `choice` as tried. Returns its number of deviations; nil if it was already tried.
    @discardableResult
    private mutating func removeUntried(_ choice: Puzzle.Choice, at node: Int) -> Int? {
        for deviations in untried.indices.dropFirst(nodes[node].deviations).prefix(2) {
            let index = untried[deviations].lastIndex { $0.node == node && $0.choice == choice }
            guard let index else { continue }
            untried[deviations].remove(at: index)
            return deviations
        }
        return nil
    }

    private mutating func updateDistances(from first: Int) {
        var changed = [first]
        while let source = changed.popLast() {
            for edge in nodes[source].edges
            where nodes[source].distance + 1 < nodes[edge.target].distance {
                nodes[edge.target].distance = nodes[source].distance + 1
                nodes[edge.target].arrival = (source, edge.choice)
                changed.append(edge.target)
            }
        }
    }
}
