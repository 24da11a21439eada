/// A JSON value as jq represents it. Members keep their order, and an unmodified number keeps its original digits.
package enum JQValue: Sendable {
    case null
    case bool(Bool)
    case number(Double, literal: String? = nil)
    case string(String)
    case array([JQValue], Size)
    case object(Members, Size)

    /// A value's size. Storing it lets the evaluator stop a loop over `[., .]` before the huge result is printed.
    package struct Size: Sendable {
        var bytes = 16
        var depth = 0

        init(bytes: Int) { self.bytes += bytes }

        init(of values: some Sequence<JQValue>) {
            for size in values.lazy.map(\.size) {
                bytes = min(bytes + size.bytes, 1 << 40)
                depth = max(depth, size.depth + 1)
            }
        }
    }

    /// The members of an object.
    package struct Members: Sendable {
        package private(set) var names: [String] = []
        private var values: [String: JQValue] = [:]

        package init(_ pairs: [(String, JQValue)] = []) {
            for (name, value) in pairs { self[name] = value }
        }

        package subscript(name: String) -> JQValue? {
            get { values[name] }
            set {
                if newValue == nil {
                    names.removeAll { $0 == name }
                } else if values[name] == nil {
                    names.append(name)
                }
                values[name] = newValue
            }
        }

        package var pairs: [(name: String, value: JQValue)] {
            names.map { ($0, values[$0] ?? .null) }
        }

        var sorted: [(name: String, value: JQValue)] {
            pairs.sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
        }

        fileprivate var size: Size { Size(of: values.values) }
    }

    package init(_ items: [JQValue]) { self = .array(items, Size(of: items)) }

    package init(_ members: Members) { self = .object(members, members.size) }

    package init(_ count: Int) { self = .number(Double(count)) }

    package init(members: KeyValuePairs<String, JQValue>) {
        self.init(Members(members.map { ($0, $1) }))
    }

    package var text: String? { if case .string(let text) = self { text } else { nil } }
    package var number: Double? { if case .number(let number, _) = self { number } else { nil } }
    package var items: [JQValue]? { if case .array(let items, _) = self { items } else { nil } }
    package var members: Members? {
        if case .object(let members, _) = self { members } else { nil }
    }
    package var isNull: Bool { if case .null = self { true } else { false } }
    package var isTruthy: Bool { if case .bool(let flag) = self { flag } else { !isNull } }

    var size: Size {
        switch self {
        case .array(_, let size), .object(_, let size): size
        default: Size(bytes: text?.utf8.count ?? 0)
        }
    }

    var type: String {
        ["null", "boolean", "boolean", "number", "string", "array", "object"][rank]
    }

    private var rank: Int {
        switch self {
        case .null: 0
        case .bool(let flag): flag ? 2 : 1
        case .number: 3
        case .string: 4
        case .array: 5
        case .object: 6
        }
    }

    /// Compares two values in jq's order. The result is negative if this value comes first.
    func order(_ other: JQValue) -> Int {
        switch (self, other) {
        case (.number(let left, _), .number(let right, _)):
            return left.isNaN || left < right ? -1 : left == right ? 0 : 1
        case (.string(let left), .string(let right)):
            return left.utf8.elementsEqual(right.utf8)
                ? 0 : left.utf8.lexicographicallyPrecedes(right.utf8) ? -1 : 1
        case (.array(let left, _), .array(let right, _)):
            return zip(left, right).lazy.map { $0.order($1) }.first { $0 != 0 } ?? left.count
                - right.count
        case (.object(let left, _), .object(let right, _)):
            let lists = [left.sorted, right.sorted].map {
                JQValue([JQValue($0.map { .string($0.name) }), JQValue($0.map(\.value))])
            }
            return lists[0].order(lists[1])
        default: return rank - other.rank
        }
    }
}

extension JQValue: Comparable {
    package static func == (left: JQValue, right: JQValue) -> Bool { left.order(right) == 0 }
    package static func < (left: JQValue, right: JQValue) -> Bool { left.order(right) < 0 }
}

extension Double {
    /// The number, rounded towards zero and clamped to a safe range for indices and counts; 0 for NaN.
    var whole: Int { isNaN ? 0 : Int(max(-0x1p62, min(self, 0x1p62))) }
}
