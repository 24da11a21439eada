/// The maximum size of a value according to its schema; used to estimate costs.
package protocol SizedType: Sendable {
    /// The maximum length of a string, list or map; 0 for other types.
    var sizeMax: Double { get }
    func member(_ name: String) -> (any SizedType)?
    /// The type of a list's items or of a map's values.
    var item: (any SizedType)? { get }
    /// Whether this is a map, so that a macro iterates over keys instead of values.
    var isMap: Bool { get }
}

extension Program {
    /// The maximum cost of running the program, if all variables have their maximum size.
    ///
    /// Upstream: cel-go checker/cost.go, kubernetes apiserver/pkg/cel/library/cost.go. The costs
    /// match those that a real API server reports when it refuses a rule.
    package func costEstimate(_ variables: [String: any SizedType]) -> Double {
        CostEstimate(variables: variables).of(expression).cost
    }
}

/// Adds up the costs of an expression's parts. `CostEstimate+Functions` has the costs of functions.
struct CostEstimate {
    /// What an expression costs, and what is known of its value.
    struct Outcome {
        var cost: Double
        /// The number of characters in a string or items in a list. It is 1 for other computed values, and infinity if
        /// it is unknown.
        var size: Double
        /// The schema of the value.
        var type: (any SizedType)?
        /// The schema of the items.
        var itemType: (any SizedType)?
        /// The size of an item taken from this value, if no schema gives it.
        var itemSize = 0.0
        var isList = false
        var isMap = false

        init(_ cost: Double, size: Double = 1) {
            self.cost = cost
            self.size = size
        }

        init(_ cost: Double, _ type: (any SizedType)?) {
            self.cost = cost
            self.type = type
            size = type?.sizeMax ?? 0
            itemType = type?.item
            isMap = type?.isMap ?? false
            isList = itemType != nil && !isMap
        }

        static func list(_ cost: Double, count: Double, like other: Outcome? = nil) -> Outcome {
            var outcome = Outcome(cost, size: count)
            outcome.itemType = other?.itemType
            outcome.itemSize = other?.itemSize ?? 0
            outcome.isList = true
            return outcome
        }
    }

    private static let listCreation = 10.0
    private static let mapCreation = 30.0
    private static let messageCreation = 40.0

    var variables: [String: any SizedType]

    /// The cost of reading `size` characters, or of comparing `size` items.
    static func reading(_ size: Double) -> Double { (size * 0.1).rounded(.up) }

    func of(_ expression: Expression) -> Outcome {
        switch expression {
        case .literal(let value, _):
            switch value {
            case .string, .bytes: return Outcome(0, size: Double(value.size))
            default: return Outcome(0)
            }
        case .identifier(let name, _):
            if variables[name] == nil, CELType.named[name] != nil { return Outcome(0) }
            return Outcome(1, variables[name])
        case .select(let operand, let field, let isTest, let isOptional, _):
            let of = of(operand)
            if isTest { return Outcome(of.cost) }
            if isOptional { return Outcome(of.cost + 1, size: .infinity) }
            return Outcome(of.cost + 1, of.type?.member(field) ?? of.itemType)
        case .call(let name, let target, let arguments, _):
            return call(name, (target.map { [$0] } ?? []) + arguments)
        case .list(let items, _):
            let all = items.map { of($0.item) }
            var outcome = Outcome.list(
                Self.listCreation + all.reduce(0) { $0 + $1.cost }, count: Double(items.count))
            outcome.itemSize = all.map(\.size).max() ?? 0
            return outcome
        case .map(let entries, _):
            let values = entries.map { of($0.value) }
            let cost = zip(entries, values).reduce(Self.mapCreation) {
                $0 + of($1.0.key).cost + $1.1.cost
            }
            var outcome = Outcome(cost, size: Double(entries.count))
            outcome.isMap = true
            outcome.itemSize = values.map(\.size).max() ?? 0
            return outcome
        case .message(_, let fields, _):
            return Outcome(fields.reduce(Self.messageCreation) { $0 + of($1.value).cost })
        case .comprehension(let macro, _): return comprehension(macro)
        }
    }

    // MARK: - Macros

    /// A macro's cost per iteration and its one-time cost, not including its condition and body.
    private static func price(_ kind: Comprehension.Kind) -> (turn: Double, once: Double) {
        switch kind {
        case .all: (3, 1)
        case .exists: (4, 1)
        case .existsOne: (2, 2)
        // Each iteration creates a list and appends it to the result.
        case .map, .transformList: (listCreation + 2, listCreation + 1)
        case .filter: (listCreation + 3, listCreation + 1)
        case .sortBy: (listCreation + 2, 2 * listCreation + 3)
        case .transformMap, .transformMapEntry: (3, mapCreation + 1)
        case .optMap: (0, 25)
        case .optFlatMap: (0, 24)
        }
    }

    private func comprehension(_ macro: Comprehension) -> Outcome {
        let range = of(macro.range)
        let isOptional = macro.kind == .optMap || macro.kind == .optFlatMap
        var inner = self
        for name in macro.variables { inner.variables[name] = nil }
        // The item type is known in the macro's body only if the list itself has a schema.
        if let value = macro.variables.last, macro.variables.count == 2 || !range.isMap {
            inner.variables[value] = range.type?.item
        }
        let body = inner.of(macro.body)
        let condition = macro.condition.map { inner.of($0).cost } ?? 0
        let price = Self.price(macro.kind)
        let turns = isOptional ? 1 : range.size
        let cost = range.cost + price.once + turns * (price.turn + condition + body.cost)
        switch macro.kind {
        case .all, .exists, .existsOne: return Outcome(cost)
        case .optMap, .optFlatMap: return Outcome(cost, size: .infinity)
        case .filter: return .list(cost, count: range.size, like: range)
        case .sortBy: return .list(cost + Self.sorting(range), count: range.size, like: range)
        case .map, .transformList: return .list(cost, count: range.size)
        case .transformMap, .transformMapEntry:
            var outcome = Outcome(cost, size: range.size)
            outcome.isMap = true
            return outcome
        }
    }
}
