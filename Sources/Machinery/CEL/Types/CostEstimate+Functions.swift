/// The estimated costs of calls, and the maximum sizes of their results.
extension CostEstimate {
    func call(_ name: String, _ arguments: [Expression]) -> Outcome {
        let all = arguments.map(of)
        let cost = all.reduce(0) { $0 + $1.cost }
        let sizes = all.map(\.size)
        switch name {
        case "_&&_", "_||_": return Outcome(cost)
        case "_?_:_":
            var larger = all[1].size > all[2].size ? all[1] : all[2]
            larger.cost = all[0].cost + max(all[1].cost, all[2].cost)
            return larger
        case "_==_", "_!=_": return Outcome(cost + Self.reading(min(sizes[0], sizes[1])))
        case "_<_", "_<=_", "_>_", "_>=_":
            return Outcome(cost + max(1, Self.reading(min(sizes[0], sizes[1]))))
        case "@in": return Outcome(cost + (all[1].isMap ? 1 : sizes[1]))
        case "_+_":
            if all[0].isList { return .list(cost + 1, count: sizes[0] + sizes[1], like: all[0]) }
            let size = sizes[0] + sizes[1]
            return Outcome(cost + max(1, Self.reading(size)), size: max(1, size))
        case "_[_]": return item(cost, of: all[0])
        case "dyn":
            var same = all[0]
            same.cost += 1
            return same
        default:
            return ofText(name, arguments, all, cost) ?? ofList(name, arguments, all, cost)
                ?? ofLibrary(name, all, cost)
        }
    }

    private func item(_ cost: Double, of list: Outcome) -> Outcome {
        list.itemType.map { Outcome(cost + 1, $0) } ?? Outcome(cost + 1, size: list.itemSize)
    }

    // MARK: - Texts

    private func ofText(
        _ name: String, _ arguments: [Expression], _ all: [Outcome], _ cost: Double
    ) -> Outcome? {
        guard let text = all.first?.size, let other = all.last?.size, !all[0].isList else {
            return nil
        }
        let reading = Self.reading(text)
        // A match may begin at each character, and each character of the pattern costs 0.25.
        let pattern = ((all.count > 1 ? all[1].size : 0) * 0.25).rounded(.up)
        let search = Self.product(Self.reading(text + 1), pattern)
        switch name {
        case "contains": return Outcome(cost + Self.product(reading, Self.reading(other)))
        case "startsWith", "endsWith": return Outcome(cost + Self.reading(other))
        case "indexOf", "lastIndexOf": return Outcome(cost + reading)
        case "matches": return Outcome(cost + search)
        case "find": return Outcome(cost + search, size: text)
        case "findAll": return .list(cost + search, count: text)
        case "lowerAscii", "upperAscii", "trim", "substring":
            return Outcome(cost + reading, size: text)
        case "replace":
            return Outcome(
                cost + 2 * reading, size: Self.replaced(text, arguments[1], by: all[2].size))
        case "split":
            let limit = all.count > 2 ? Self.literal(arguments[2]) : nil
            return .list(cost + 2 * reading, count: limit ?? text)
        case "bytes": return Outcome(cost + reading, size: text * 4)
        default: return nil
        }
    }

    /// The maximum length of a string after each `old` is replaced by a text of `new` characters.
    private static func replaced(_ text: Double, _ old: Expression, by new: Double) -> Double {
        guard case .literal(let value, _) = old, value.size > 0 else {
            // An empty `old` matches at every position. If `old` is not a literal, assume that it is empty.
            return text + (text + 1) * new
        }
        return text * max(1, new / Double(value.size))
    }

    // MARK: - Lists

    private func ofList(
        _ name: String, _ arguments: [Expression], _ all: [Outcome], _ cost: Double
    ) -> Outcome? {
        if name == "lists.range" {
            let count = Self.literal(arguments[0]) ?? .infinity
            return .list(cost + count + 11, count: count)
        }
        guard let list = all.first, list.isList else { return nil }
        let count = list.size
        switch name {
        case "isSorted": return Outcome(cost + Self.comparing(list))
        case "sum", "min", "max", "indexOf", "lastIndexOf":
            return Outcome(cost + Self.comparing(list), size: Self.isText(list) ? .infinity : 1)
        case "sort", "distinct":
            return .list(cost + Self.sorting(list), count: count, like: list)
        case "reverse", "flatten": return .list(cost + count + 11, count: count, like: list)
        case "slice":
            let start = Self.literal(arguments[1])
            let end = Self.literal(arguments[2])
            let part = end.flatMap { end in start.map { end - $0 } } ?? count
            return .list(cost + part + 11, count: part, like: list)
        case "join":
            let separators = all.count > 1 ? Self.product(count - 1, all[1].size) : 0
            let size = Self.product(count, list.itemType?.sizeMax ?? .infinity) + separators
            return Outcome(cost + Self.reading(size), size: size)
        case "sets.contains", "sets.intersects": return Outcome(cost + count * all[1].size + 1)
        case "sets.equivalent": return Outcome(cost + 2 * count * all[1].size + 1)
        default: return nil
        }
    }

    private static func isText(_ list: Outcome) -> Bool {
        (list.itemType?.sizeMax ?? list.itemSize) > 1
    }

    /// The cost of examining each item once.
    private static func comparing(_ list: Outcome) -> Double {
        product(list.size, isText(list) ? 1 + reading(list.itemType?.sizeMax ?? .infinity) : 1)
    }

    /// The cost of comparing each item with every other item.
    static func sorting(_ list: Outcome) -> Double {
        let pairs = list.size * list.size
        return 2 * pairs + (isText(list) ? reading(pairs) : 0) + 11
    }

    // MARK: - Libraries

    private func ofLibrary(_ name: String, _ all: [Outcome], _ cost: Double) -> Outcome {
        let text = all.last?.size ?? 0
        switch name {
        case "ip", "cidr", "quantity", "semver", "url", "isIP", "isCIDR", "isQuantity", "isSemver":
            return Outcome(cost + Self.reading(all[0].size))
        case "ip.isCanonical": return Outcome(cost + 2 * Self.reading(text))
        case "containsIP": return Outcome(cost + Self.reading(text) + 4)
        case "containsCIDR": return Outcome(cost + Self.reading(text) + 7)
        case "format": return Outcome(cost + Self.reading(all[0].size), size: .infinity)
        // A named format costs as much as a pattern of 128 characters.
        case "validate": return Outcome(cost + 32 * Self.reading(text), size: .infinity)
        default:
            let result = FunctionTable.shared.overloads[name]?.first?.result
            return Outcome(cost + 1, size: result?.hasSize == true ? .infinity : 1)
        }
    }

    /// Zero times anything is zero, even times infinity.
    private static func product(_ left: Double, _ right: Double) -> Double {
        left == 0 || right == 0 ? 0 : left * right
    }

    private static func literal(_ expression: Expression) -> Double? {
        guard case .literal(.int(let number), _) = expression, number >= 0 else { return nil }
        return Double(number)
    }
}

extension CELType {
    /// Whether values of this type can be large.
    fileprivate var hasSize: Bool {
        switch self {
        case .bool, .int, .uint, .double, .timestamp, .duration, .null, .opaque: false
        default: true
        }
    }
}
