/// A CEL expression as a tree; operators are calls by their CEL names (`_+_`, `_?_:_`).
///
/// Source: CEL specification, doc/langdef.md.
indirect enum Expression: Sendable {
    case literal(CELValue, Place)
    case identifier(String, Place)
    /// `operand.field`. `isTest` makes it `has(operand.field)`, and `isOptional` makes it `operand.?field`.
    case select(Expression, field: String, isTest: Bool, isOptional: Bool, Place)
    case call(String, target: Expression?, [Expression], Place)
    case list([(item: Expression, isOptional: Bool)], Place)
    case map([(key: Expression, value: Expression, isOptional: Bool)], Place)
    case comprehension(Comprehension, Place)
    /// `Type.name{field: value}`.
    case message(String, [MessageField], Place)

    /// A position in the source, as the number of characters before it.
    typealias Place = Int

    var place: Place {
        switch self {
        case .literal(_, let place), .identifier(_, let place), .select(_, _, _, _, let place),
            .call(_, _, _, let place), .list(_, let place), .map(_, let place),
            .comprehension(_, let place), .message(_, _, let place):
            place
        }
    }

    /// Whether the expression uses the variable `name`. A macro variable with that name does not count.
    func mentions(_ name: String) -> Bool {
        switch self {
        case .literal: false
        case .identifier(let own, _): own == name
        case .select(let operand, _, _, _, _): operand.mentions(name)
        case .call(_, let target, let arguments, _):
            target?.mentions(name) ?? false || arguments.contains { $0.mentions(name) }
        case .list(let items, _): items.contains { $0.item.mentions(name) }
        case .map(let entries, _):
            entries.contains { $0.key.mentions(name) || $0.value.mentions(name) }
        case .message(_, let fields, _): fields.contains { $0.value.mentions(name) }
        case .comprehension(let macro, _):
            macro.range.mentions(name)
                || (!macro.variables.contains(name)
                    && (macro.body.mentions(name) || macro.condition?.mentions(name) ?? false))
        }
    }
}

/// One field of a message literal.
struct MessageField: Sendable {
    var name: String
    var value: Expression
    /// Whether the field is omitted if its value is an empty optional.
    var isOptional: Bool
    var place: Expression.Place
}

/// A macro over the items of a list or the entries of a map.
struct Comprehension: Sendable {
    enum Kind: String, Sendable {
        case all, exists
        case existsOne = "exists_one"
        case map, filter, transformList, transformMap, transformMapEntry
        /// Sorts the items by the body's result.
        case sortBy
        /// `optMap` and `optFlatMap`, over the value of an optional.
        case optMap, optFlatMap
    }
    var kind: Kind
    var range: Expression
    /// One variable holds the item or the map key. Two variables hold the index and item, or the key and value.
    var variables: [String]
    /// A filter for the items; nil selects all.
    var condition: Expression?
    /// The predicate or transformation that is applied to each item.
    var body: Expression
}
