import API
import Encoding

/// Indexing, assignment and arithmetic, with jq's errors.
extension JQValue {
    func asNumber(_ complaint: String? = nil) throws -> Double {
        try required(number, complaint ?? "\(described) number required")
    }
    func asText(_ complaint: @autoclosure () -> String) throws -> String {
        try required(text, complaint())
    }
    func asItems(_ complaint: @autoclosure () -> String) throws -> [JQValue] {
        try required(items, complaint())
    }

    private func required<Wanted>(_ value: Wanted?, _ complaint: @autoclosure () -> String) throws
        -> Wanted
    {
        guard let value else { throw JQError(complaint()) }
        return value
    }

    /// The keys and values of an object, or the positions and items of an array.
    func entries() throws -> [(key: JQValue, value: JQValue)] {
        try members?.pairs.map { (.string($0.name), $0.value) }
            ?? asItems("Cannot iterate over \(described)").enumerated().map { (JQValue($0), $1) }
    }

    /// `.[key]`; the key of a slice is `{start, end}`.
    func element(_ key: JQValue) throws -> JQValue {
        switch (self, key) {
        case (.null, .string), (.null, .number), (.null, .object): return .null
        case (.object(let members, _), .string(let name)): return members[name] ?? .null
        case (.array(let items, _), .number(let number, _)):
            let index = number.whole + (number <= -1 ? items.count : 0)
            return items.indices.contains(index) && !number.isNaN ? items[index] : .null
        case (.array(let items, _), .object):
            return JQValue(Array(items[try key.range(in: items.count)]))
        case (.array(let items, _), .array(let run, _)):
            return JQValue(
                items.indices.filter { !run.isEmpty && items[$0...].starts(with: run) }.map(
                    JQValue.init))
        case (.string(let text), .object):
            let scalars = Array(text.unicodeScalars)
            return .string(
                String(String.UnicodeScalarView(scalars[try key.range(in: scalars.count)])))
        default: throw JQError("Cannot index \(type) with \(key.described)")
        }
    }

    private func range(in count: Int) throws -> Range<Int> {
        let ends = try [("start", 0, FloatingPointRoundingRule.down), ("end", count, .up)].map {
            name, standard, rule in
            guard let end = members?[name], end.isNull || end.number != nil else {
                throw JQError("Array/string slice indices must be integers")
            }
            let place =
                end.number.map { ($0 < 0 ? $0 + Double(count) : $0).rounded(rule).whole }
                ?? standard
            return max(0, min(count, place))
        }
        return ends[0]..<max(ends[0], ends[1])
    }

    /// Returns this value with `new` at `path`. If `new` is nil, removes the value at `path`.
    func setting(_ path: ArraySlice<JQValue>, to new: JQValue?) throws -> JQValue {
        guard let key = path.first, !isNull || new != nil else { return new ?? .null }
        guard path.count < Evaluator.deepestValue else { throw JQError("Path too deep") }
        let old = try element(key)
        if new == nil, path.count > 1, old.isNull { return self }
        let inner = path.count == 1 ? new : try old.setting(path.dropFirst(), to: new)
        if let name = key.text {
            var members = members ?? Members()
            members[name] = inner
            return JQValue(members)
        }
        guard text == nil else { throw JQError("Cannot update string slices") }
        var items = items ?? []
        guard let number = key.number else {
            items.replaceSubrange(
                try key.range(in: items.count),
                with: try inner?.asItems("A slice of an array can only be assigned another array")
                    ?? [])
            return JQValue(items)
        }
        let index = number.whole + (number <= -1 ? items.count : 0)
        guard let inner else {
            return JQValue(items.enumerated().filter { $0.offset != index }.map(\.element))
        }
        guard index >= 0 else { throw JQError("Out of bounds negative array index") }
        guard index < 1 << 16 || index <= items.count else {
            throw JQError("Array index too large")
        }
        items += repeatElement(.null, count: max(0, index + 1 - items.count))
        items[index] = inner
        return JQValue(items)
    }

    /// This value merged recursively with `other`, whose members take precedence.
    func merged(with other: JQValue) -> JQValue {
        guard let members, let others = other.members else { return other }
        return JQValue(
            others.pairs.reduce(into: members) {
                $0[$1.name] = members[$1.name]?.merged(with: $1.value) ?? $1.value
            })
    }

    func combined(_ sign: Operator, _ other: JQValue) throws -> JQValue {
        switch (sign, self, other) {
        case (.otherwise, _, _): return isTruthy ? self : other
        case (.equal, _, _), (.unequal, _, _): return .bool((self == other) == (sign == .equal))
        case (.less, _, _), (.greaterOrEqual, _, _):
            return .bool((order(other) < 0) == (sign == .less))
        case (.greater, _, _), (.lessOrEqual, _, _):
            return .bool((order(other) > 0) == (sign == .greater))
        case (.add, .null, let value), (.add, let value, .null): return value
        case (.add, .string(let left), .string(let right)): return .string(left + right)
        case (.add, .array(let left, _), .array(let right, _)): return JQValue(left + right)
        case (.add, .object(let left, _), .object(let right, _)):
            return JQValue(right.pairs.reduce(into: left) { $0[$1.name] = $1.value })
        case (.subtract, .array(let left, _), .array(let right, _)):
            return JQValue(left.filter { !right.contains($0) })
        case (.multiply, .object, .object): return merged(with: other)
        case (.multiply, .string(let text), .number(let count, _)),
            (.multiply, .number(let count, _), .string(let text)):
            guard count.whole <= WorkBudget.valueBytes / (text.utf8.count + 1) else {
                throw JQError("Repeat string result too long")
            }
            return count >= 0 ? .string(String(repeating: text, count: count.whole)) : .null
        case (.divide, .string(let text), .string(let separator)):
            return JQValue(
                (text.isEmpty
                    ? []
                    : separator.isEmpty
                        ? text.unicodeScalars.map(String.init) : text.parts(between: separator))
                    .map(JQValue.string))
        default: return try calculated(sign, other)
        }
    }

    private func calculated(_ sign: Operator, _ other: JQValue) throws -> JQValue {
        func failure(_ reason: String = "") -> JQError {
            let verb =
                [
                    .add: "added", .subtract: "subtracted", .multiply: "multiplied",
                    Operator.divide: "divided",
                ][sign] ?? "divided (remainder)"
            return JQError("\(described) and \(other.described) cannot be \(verb)\(reason)")
        }
        guard let left = number, let right = other.number else { throw failure() }
        switch sign {
        case .add: return .number(left + right)
        case .subtract: return .number(left - right)
        case .multiply: return .number(left * right)
        case .divide where right != 0: return .number(left / right)
        case .remainder where left.isNaN || right.isNaN: return .number(.nan)
        case .remainder where right.whole != 0: return JQValue(left.whole % right.whole)
        default: throw failure(" because the divisor is zero")
        }
    }

    /// jq's `contains`, which may compare each piece of `part` with each piece of this value.
    func contains(_ part: JQValue) -> Bool {
        switch (self, part) {
        case (.string(let whole), .string(let part)):
            part.isEmpty || whole.parts(between: part).count > 1
        case (.array(let whole, _), .array(let parts, _)):
            parts.allSatisfy { part in whole.contains { $0.contains(part) } }
        case (.object(let whole, _), .object(let parts, _)):
            parts.pairs.allSatisfy { whole[$0.name]?.contains($0.value) ?? false }
        default: self == part
        }
    }
}
