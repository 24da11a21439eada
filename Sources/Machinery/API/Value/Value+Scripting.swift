import Encoding

/// Helpers for templates, jq filters and database queries.
extension Value {
    /// A whole or fractional number as a `Double`.
    package var real: Double? {
        switch self {
        case .int(let number): Double(number)
        case .double(let number): number
        default: nil
        }
    }

    /// An integer if `real` has no fraction; null for NaN and infinity.
    package init(real: Double) {
        self = Int64(exactly: real).map(Value.int) ?? (real.isFinite ? .double(real) : .null)
    }

    /// A whole number.
    package init(count: Int) { self = .int(Int64(count)) }

    /// An array of strings.
    package init(texts: some Sequence<some StringProtocol>) {
        self = .array(texts.map { .string(String($0)) })
    }

    /// The items of the member `name`; none if it is not an array.
    package func list(_ name: String) -> [Value] { self[name].array ?? [] }

    /// The strings in the member `name`.
    package func texts(_ name: String) -> [String] { list(name).compactMap(\.string) }

    /// The member `name` as text. A number is converted, and a missing member gives an empty string.
    package func text(_ name: String) -> String {
        self[name].flatMap { $0.isNull ? nil : GoText.plain($0) } ?? ""
    }

    /// This value overridden by `other`: objects are merged recursively, other values are replaced.
    package func overlaid(with other: Value) -> Value {
        guard var result = object, let members = other.object else { return other }
        for (name, value) in members { result[name] = result[name]?.overlaid(with: value) ?? value }
        return .object(result)
    }

    /// jq's order of all values: null, false, true, numbers, strings, arrays, objects.
    package func precedes(_ other: Value) -> Bool {
        switch (self, other) {
        case (.string(let left), .string(let right)):
            return left.utf8.lexicographicallyPrecedes(right.utf8)
        case (.array(let left), .array(let right)):
            return zip(left, right).first(where: !=).map { $0.precedes($1) }
                ?? (left.count < right.count)
        case (.object(let left), .object(let right)):
            let lists = [left.sorted, right.sorted].map {
                Value.array([Value(texts: $0.names), .array($0.map(\.value))])
            }
            return lists[0].precedes(lists[1])
        default: return (rank, real ?? 0) < (other.rank, other.real ?? 0)
        }
    }

    private var rank: Int {
        switch self {
        case .null: 0
        case .bool(let flag): flag ? 2 : 1
        case .int, .double: 3
        case .string: 4
        case .array: 5
        case .object: 6
        }
    }
}
