import API
import Encoding

/// Indexing, assignment and arithmetic, with jq's errors.
extension Value {
    var isTruthy: Bool { !isNull && self != false }
    var json: String { JSONWriter.text(self, escapesHTML: false) }
    /// A string as it is, anything else as JSON.
    var jqText: String { string ?? json }
    var brief: String { json.count > 14 ? json.prefix(11) + "..." : json }
    /// `string ("a")`.
    var described: String { "\(jqType) (\(brief))" }

    var jqType: String {
        switch self {
        case .null: "null"
        case .bool: "boolean"
        case .int, .double: "number"
        case .string: "string"
        case .array: "array"
        case .object: "object"
        }
    }

    func asNumber() throws -> Double { try required(real, "a number") }
    func asText() throws -> String { try required(string, "a string") }
    func asList() throws -> [Value] { try required(array, "an array") }

    private func required<Wanted>(_ value: Wanted?, _ type: String) throws -> Wanted {
        guard let value else { throw JQError("\(described) is not \(type)") }
        return value
    }

    /// The keys and values of an object, or the positions and items of an array.
    func entries() throws -> [(key: Value, value: Value)] {
        if let object { return object.map { (.string($0.name), $0.value) } }
        guard let array else { throw JQError("Cannot iterate over \(described)") }
        return array.enumerated().map { (Value(count: $0), $1) }
    }

    /// `.[key]`; the key of a slice is `{start, end}`.
    func element(_ key: Value) throws -> Value {
        switch (self, key) {
        case (.null, _): return .null
        case (.object(let object), .string(let name)): return object[name] ?? .null
        case (.array(let items), .int(let number)):
            let index = Int(number) + (number < 0 ? items.count : 0)
            return items.indices.contains(index) ? items[index] : .null
        case (.array(let items), .object): return .array(Array(items[key.range(in: items.count)]))
        case (.string(let text), .object):
            let scalars = Array(text.unicodeScalars)
            return .string(String(String.UnicodeScalarView(scalars[key.range(in: scalars.count)])))
        default:
            throw JQError(
                "Cannot index \(jqType) with \(key.jqType)"
                    + (key.string == nil ? "" : " " + key.json))
        }
    }

    private func range(in count: Int) -> Range<Int> {
        let ends = [self["start"].int ?? 0, self["end"].int ?? count].map {
            Swift.max(0, Swift.min(count, $0 < 0 ? $0 + count : $0))
        }
        return ends[0]..<Swift.max(ends[0], ends[1])
    }

    /// Puts `new` at `path`; nil removes what is there. A container with one owner is not copied.
    mutating func set(_ path: ArraySlice<Value>, to new: Value?, _ budget: inout WorkBudget) throws
    {
        guard let key = path.first, !isNull || new != nil else { return self = new ?? .null }
        guard path.count < 200 else { throw JQError("Path too deep") }
        var inner = try budget.element(key, of: self)
        guard path.count > 1 else { return try put(new, at: key, &budget) }
        if new == nil, inner.isNull { return }
        // This leaves `inner` with one owner while it changes.
        if key.object == nil { try put(.null, at: key, &budget) }
        try inner.set(path.dropFirst(), to: new, &budget)
        try put(inner, at: key, &budget)
    }

    private mutating func put(_ new: Value?, at key: Value, _ budget: inout WorkBudget) throws {
        if let name = key.string { return self[name] = new }
        var items = array ?? []
        self = .null
        defer { self = .array(items) }
        guard let number = key.int else {
            let added = try new?.asList() ?? []
            try budget.charge(items: items.count + added.count)
            return items.replaceSubrange(key.range(in: items.count), with: added)
        }
        let index = number < 0 ? number + items.count : number
        guard (0..<1 << 20).contains(index) else { throw JQError("Out of bounds array index") }
        if let new {
            let missing = Swift.max(0, index + 1 - items.count)
            try budget.charge(bytes: 256, times: missing)
            items += repeatElement(.null, count: missing)
            items[index] = new
        } else if index < items.count {
            try budget.charge(bytes: items.count - index)
            items.remove(at: index)
        }
    }

    func combined(_ sign: String, _ other: Value) throws -> Value {
        switch (sign, self, other) {
        case ("==", _, _), ("!=", _, _):
            return .bool((self == other || real != nil && real == other.real) == (sign == "=="))
        case ("<", _, _), (">=", _, _): return .bool(precedes(other) == (sign == "<"))
        case (">", _, _), ("<=", _, _): return .bool(other.precedes(self) == (sign == ">"))
        case ("+", .null, let value), ("+", let value, .null): return value
        case ("+", .string(let left), .string(let right)): return .string(left + right)
        case ("+", .array(let left), .array(let right)): return .array(left + right)
        case ("+", .object(let left), .object(let right)):
            return .object(right.reduce(into: left) { $0[$1.name] = $1.value })
        case ("-", .array(let left), .array(let right)):
            let removed = Set(right)
            return .array(left.filter { !removed.contains($0) })
        case ("*", .object, .object): return overlaid(with: other)
        case ("*", .string(let text), .int(let count))
        where (0...WorkBudget.valueBytes / (text.utf8.count + 1)).contains(Int(count)):
            return .string(String(repeating: text, count: Int(count)))
        case ("/", .string(let text), .string(let separator)):
            return Value(texts: text.isEmpty ? [] : text.parts(between: separator))
        default: return try calculated(sign, other)
        }
    }

    private func calculated(_ sign: String, _ other: Value) throws -> Value {
        let verb = ["+": "added", "-": "subtracted", "*": "multiplied"][sign] ?? "divided"
        guard let left = real, let right = other.real, right != 0 || verb != "divided" else {
            throw JQError(
                "\(described) and \(other.described) cannot be \(verb)"
                    + (real != nil && other.real == 0 ? " because the divisor is zero" : ""))
        }
        return switch sign {
        case "+": Value(real: left + right)
        case "-": Value(real: left - right)
        case "*": Value(real: left * right)
        case "/": Value(real: left / right)
        default:
            Value(
                real: left.rounded(.towardZero).truncatingRemainder(
                    dividingBy: right.rounded(.towardZero)))
        }
    }
}
