/// Functions that reorder a list or select some of its items.
///
/// Source: cel-go ext/lists.go, cel/library.go (`optional.unwrap`).
extension FunctionTable {
    private static let item = CELType.parameter("A")

    /// The types whose values have an order.
    static let ordered: [CELType] = [
        .int, .uint, .double, .bool, .string, .bytes, .timestamp, .duration,
    ]

    mutating func addArrangements() {
        addOrders()
        addParts()
        addFlattening()
        add("lists.range", [.int], .list(.int)) { arguments, budget throws(CELError) in
            guard case .int(let count) = arguments[0] else { throw .noOverload }
            guard count >= 0 else {
                throw CELError("lists.range: size must be non-negative, got \(count)")
            }
            try budget.spend(Int(clamping: count))
            return .list((0..<count).map(CELValue.int))
        }
        let unwrap: Overload.Body = { arguments, budget throws(CELError) in
            var values: [CELValue] = []
            for item in try Self.items(arguments[0], &budget) {
                guard case .optional(let some) = item else { throw .noOverload }
                values += some
            }
            return .list(values)
        }
        add("optional.unwrap", [.list(.optional(Self.item))], .list(Self.item), unwrap)
        addMember("unwrapOpt", [.list(.optional(Self.item))], .list(Self.item), unwrap)
    }

    private mutating func addOrders() {
        for type in Self.ordered {
            addMember("sort", [.list(type)], .list(type)) { arguments, budget throws(CELError) in
                let items = try Self.items(arguments[0], &budget)
                return .list(try Self.sorted(items, by: items, &budget))
            }
        }
        let list = CELType.list(Self.item)
        addMember("reverse", [list], list) { arguments, budget throws(CELError) in
            .list(try Self.items(arguments[0], &budget).reversed())
        }
        addMember("distinct", [list], list) { arguments, budget throws(CELError) in
            var kept: [CELValue] = []
            for item in try Self.items(arguments[0], &budget) {
                try budget.spend(reading: kept.count)
                if !kept.contains(where: { $0.isEqual(to: item) }) { kept.append(item) }
            }
            return .list(kept)
        }
    }

    /// Sorts `items` by `keys`; items with equal keys keep their order.
    static func sorted(
        _ items: [CELValue], by keys: [CELValue], _ budget: inout Budget
    ) throws(CELError) -> [CELValue] {
        guard let first = keys.first else { return [] }
        guard keys.allSatisfy({ $0.type == first.type }) else {
            throw CELError("list elements must have the same type")
        }
        try budget.spend(items.count)
        let order = keys.indices.sorted {
            switch CELValue.order(keys[$0], keys[$1]) {
            case .before: true
            case .after: false
            default: $0 < $1
            }
        }
        return order.map { items[$0] }
    }

    private mutating func addParts() {
        let list = CELType.list(Self.item)
        addMember("first", [list], .optional(Self.item)) { arguments, budget throws(CELError) in
            .optional(Array(try Self.items(arguments[0], &budget).prefix(1)))
        }
        addMember("last", [list], .optional(Self.item)) { arguments, budget throws(CELError) in
            .optional(try Self.items(arguments[0], &budget).suffix(1))
        }
        addMember("slice", [list, .int, .int], list) { arguments, budget throws(CELError) in
            guard case .int(let start) = arguments[1], case .int(let end) = arguments[2] else {
                throw .noOverload
            }
            let items = try Self.items(arguments[0], &budget)
            let problem: String? =
                if start < 0 || end < 0 {
                    "negative indexes not supported"
                } else if start > end {
                    "start index must be less than or equal to end index"
                } else if end > items.count {
                    "list is length \(items.count)"
                } else {
                    nil
                }
            if let problem { throw CELError("cannot slice(\(start), \(end)), \(problem)") }
            return .list(Array(items[Int(start)..<Int(end)]))
        }
    }

    private mutating func addFlattening() {
        let nested = CELType.list(.list(Self.item))
        addMember("flatten", [nested], .list(Self.item)) { arguments, budget throws(CELError) in
            .list(try Self.flattened(arguments[0], levels: 1, &budget))
        }
        addMember("flatten", [.list(.dyn), .int], .list(.dyn)) {
            arguments, budget throws(CELError) in
            guard case .int(let levels) = arguments[1] else { throw .noOverload }
            guard levels >= 0 else { throw CELError("level must be non-negative") }
            return .list(try Self.flattened(arguments[0], levels: Int(levels), &budget))
        }
    }

    private static func flattened(
        _ list: CELValue, levels: Int, _ budget: inout Budget
    ) throws(CELError) -> [CELValue] {
        let items = try items(list, &budget)
        guard levels > 0 else { return items }
        var flat: [CELValue] = []
        for item in items {
            if case .list = item {
                flat += try flattened(item, levels: levels - 1, &budget)
            } else {
                flat.append(item)
            }
        }
        return flat
    }
}
