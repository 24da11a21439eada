import API

/// A condition on one label.
struct Matcher: Sendable {
    let name: String
    let value: String
    var pattern: LinearPattern?
    var isNegated = false

    var isEquality: Bool { pattern == nil && !isNegated }

    func matches(_ labels: Labels) -> Bool {
        (pattern?.matches(labels[name]) ?? (labels[name] == value)) != isNegated
    }
}

/// The labels to group or match by. `by` and `on` list them; `without` and `ignoring` list the
/// labels to exclude.
struct Grouping: Sendable {
    var names: [String] = []
    var isExcluding = false

    func key(_ labels: Labels) -> Labels {
        isExcluding ? labels.unnamed.filter { !names.contains($0) } : labels.filter(names.contains)
    }
}

/// A parsed query.
indirect enum Expression: Sendable {
    enum Kind: String {
        case scalar, string
        case vector = "instant vector"
        case matrix = "range vector"
    }

    case number(Double)
    case string(String)
    /// A series selector. `range` and `offset` are in milliseconds.
    case selector([Matcher], range: Int?, offset: Int)
    case call(Function, [Expression])
    case aggregate(Aggregation, Grouping, [Expression])
    case binary(BinaryOperation, Expression, Expression)

    /// The subexpressions that contain no other expression.
    var leaves: [Expression] {
        switch self {
        case .number, .string, .selector: [self]
        case .call(_, let arguments), .aggregate(_, _, let arguments):
            arguments.isEmpty ? [self] : arguments.flatMap(\.leaves)
        case .binary(_, let left, let right): left.leaves + right.leaves
        }
    }

    var kind: Kind {
        switch self {
        case .number: .scalar
        case .string: .string
        case .selector(_, let range, _): range == nil ? .vector : .matrix
        case .call(let function, _): function.result
        case .aggregate: .vector
        case .binary(_, let left, let right): left.kind == .scalar ? right.kind : .vector
        }
    }
}
