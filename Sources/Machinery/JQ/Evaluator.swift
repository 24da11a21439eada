import API

/// A value on its way through a filter. Inside `path(f)` it knows where in the input it lies.
struct Item {
    var value: Value
    var path: [Value]?

    init(_ value: Value, path: [Value]? = nil) { (self.value, self.path) = (value, path) }

    func child(_ key: Value, _ value: Value) -> Item { Item(value, path: path.map { $0 + [key] }) }
}

/// One name that a filter can see, and the scope around it.
final class Scope {
    enum Meaning {
        case value(Value)
        case function(Definition)
        /// An argument runs in the scope of the call.
        case argument(Filter, Scope?)
    }

    let name: String
    let meaning: Meaning
    let outer: Scope?

    init(_ name: String, _ meaning: Meaning, in outer: Scope?) {
        (self.name, self.meaning, self.outer) = (name, meaning, outer)
    }

    func find(_ name: String) -> Scope? {
        sequence(first: self, next: \.outer).first { $0.name == name }
    }
}

/// Runs filters.
final class Evaluator {
    typealias Emit = (Item) throws -> Void

    /// Ends a generator early; only the call that made it catches it.
    private final class Stop: Error {}

    var budget = WorkBudget()
    private let globals: [String: Value]

    init(globals: [String: Value]) { self.globals = globals }

    static func knows(_ signature: String) -> Bool {
        ["path/1", "limit/2", "range/3", "contains/1"].contains(signature)
            || Builtins.all[signature] != nil
            || Prelude.definitions[signature] != nil
    }

    func run(_ filter: Filter, _ input: Item, _ scope: Scope?, _ emit: Emit) throws {
        try budget.enter()
        defer { budget.leave() }
        func values(_ filter: Filter) throws -> [Value] {
            try all(filter, Item(input.value), scope).map(\.value)
        }
        switch filter {
        case .identity: try emit(input)
        case .literal(let value): try emit(Item(value))
        case .variable(let name): try emit(Item(variable(name, scope)))
        case .index(let subject, let keys):
            for key in try values(keys) {
                try run(subject, input, scope) {
                    try emit($0.child(key, budget.element(key, of: $0.value)))
                }
            }
        case .iterate(let subject):
            try run(subject, input, scope) { item in
                try budget.charge(items: item.value.array?.count ?? item.value.object?.count ?? 0)
                for (key, value) in try item.value.entries() { try emit(item.child(key, value)) }
            }
        case .pipe(let left, let right):
            try run(left, input, scope) { try run(right, $0, scope, emit) }
        case .comma(let parts): for part in parts { try run(part, input, scope, emit) }
        case .binary(let sign, let left, let right):
            for item in try binary(sign, left, right, input, scope) { try emit(item) }
        case .array(let inner): try emit(built(.array(values(inner))))
        case .object(let members):
            for row in try combinations(members.flatMap { [$0.key, $0.value] }.map(values)) {
                var object: Value = [:]
                for index in members.indices {
                    try object.set([row[2 * index]], to: row[2 * index + 1], &budget)
                }
                try emit(built(object))
            }
        case .choice(let condition, let yes, let no):
            for value in try values(condition) {
                try run(value.isTruthy ? yes : no, input, scope, emit)
            }
        case .attempt(let body, let handler):
            for item in try attempt(body, handler, input, scope) { try emit(item) }
        case .bind(let source, let name, let body):
            for value in try values(source) {
                try run(body, input, Scope(name, .value(value), in: scope), emit)
            }
        case .fold(let source, let name, let start, let update, let extract):
            for var state in try all(start, input, scope) {
                for value in try values(source) {
                    let inner = Scope(name, .value(value), in: scope)
                    state = try all(update, state, inner).last ?? Item(.null)
                    if let extract { try run(extract, state, inner, emit) }
                }
                if extract == nil { try emit(state) }
            }
        case .define(let definition, let rest):
            try run(
                rest, input, Scope(definition.signature, .function(definition), in: scope), emit)
        case .call(let name, let arguments):
            try call("\(name)/\(arguments.count)", arguments, input, scope, emit)
        }
    }

    private func all(_ filter: Filter, _ input: Item, _ scope: Scope?) throws -> [Item] {
        var items: [Item] = []
        try run(filter, input, scope) {
            try budget.charge(bytes: 256)
            items.append($0)
        }
        return items
    }

    private func built(_ value: Value) throws -> Item { Item(try budget.charged(value)) }

    private func combinations(_ choices: [[Value]]) throws -> [[Value]] {
        try choices.reduce([[]]) { rows, values in
            try budget.charge(bytes: 32 * choices.count * rows.count, times: values.count)
            return rows.flatMap { row in values.map { row + [$0] } }
        }
    }

    private func variable(_ name: String, _ scope: Scope?) throws -> Value {
        if case .value(let value) = scope?.find(name)?.meaning { return value }
        guard let value = globals[name] else { throw JQError("$\(name) is not defined") }
        return value
    }

    /// The outputs are collected first, so that errors of later filters are not caught.
    private func attempt(_ body: Filter, _ handler: Filter, _ input: Item, _ scope: Scope?) throws
        -> [Item]
    {
        var items: [Item] = []
        do {
            try run(body, input, scope) {
                try budget.charge(bytes: 256)
                items.append($0)
            }
        } catch let error as JQError { items += try all(handler, Item(error.value), scope) }
        return items
    }

    private func binary(
        _ sign: String, _ left: Filter, _ right: Filter, _ input: Item, _ scope: Scope?
    ) throws -> [Item] {
        let truth = Filter.choice(right, .literal(true), .literal(false))
        switch sign {
        case "and": return try all(.choice(left, truth, .literal(false)), input, scope)
        case "or": return try all(.choice(left, .literal(true), truth), input, scope)
        case "//":
            let found = try attempt(left, .empty, input, scope).filter(\.value.isTruthy)
            return found.isEmpty ? try all(right, input, scope) : found
        case "|=": return [try update(left, with: right, input, scope)]
        case "=", "+=", "-=", "*=", "/=", "//=":
            return try all(right, input, scope).map {
                try update(
                    left,
                    with: sign == "="
                        ? .literal($0.value)
                        : .binary(String(sign.dropLast()), .identity, .literal($0.value)), input,
                    scope)
            }
        default:
            return try combinations([right, left].map { try all($0, input, scope).map(\.value) })
                .map { try combine($0[1], sign, $0[0]) }
        }
    }

    private func combine(_ left: Value, _ sign: String, _ right: Value) throws -> Item {
        // Comparing or subtracting may read both sides whole, however small the result is.
        if sign != "+", left.jqType == right.jqType { _ = try (built(left), built(right)) }
        if sign == "/", let text = left.string, let separator = right.string {
            try budget.charge(items: text.utf8.count * separator.utf8.count / 16)
        }
        if let names = left.object?.count, let others = right.object?.count,
            sign == "+" || sign == "*"
        {
            try budget.charge(items: (names + others) * others / 4)
        }
        return try built(left.combined(sign, right))
    }

    private func paths(_ filter: Filter, _ input: Item, _ scope: Scope?) throws -> [[Value]] {
        try all(filter, Item(input.value, path: []), scope).map {
            guard let path = $0.path else {
                throw JQError("Invalid path expression with result \($0.value.brief)")
            }
            return path
        }
    }

    private func update(_ places: Filter, with change: Filter, _ input: Item, _ scope: Scope?)
        throws -> Item
    {
        var (result, removed) = (input.value, [Value]())
        for path in try paths(places, input, scope) {
            let old = try path.reduce(result) { try budget.element($1, of: $0) }
            if let new = try all(change, Item(old), scope).first {
                try result.set(path[...], to: new.value, &budget)
            } else {
                removed.append(.array(path))
            }
        }
        // The later places go first, so that the earlier ones keep their positions.
        for path in Set(removed).sorted(by: { $1.precedes($0) }) {
            try result.set(path.asList()[...], to: nil, &budget)
        }
        return try built(result)
    }

    private func call(
        _ signature: String, _ arguments: [Filter], _ input: Item, _ scope: Scope?, _ emit: Emit
    ) throws {
        let found = scope?.find(signature)
        switch found?.meaning ?? Prelude.definitions[signature].map(Scope.Meaning.function) {
        case .argument(let filter, let home): try run(filter, input, home, emit)
        case .function(let definition):
            let inner = zip(definition.parameters, arguments).reduce(found) {
                Scope($1.0 + "/0", .argument($1.1, scope), in: $0)
            }
            try run(definition.body, input, inner, emit)
        default: try callBuiltin(signature, arguments, input, scope, emit)
        }
    }

    private func callBuiltin(
        _ signature: String, _ arguments: [Filter], _ input: Item, _ scope: Scope?, _ emit: Emit
    ) throws {
        func rows() throws -> [[Value]] {
            try combinations(arguments.map { try all($0, input, scope).map(\.value) })
        }
        switch signature {
        case "path/1":
            for path in try paths(arguments[0], input, scope) { try emit(Item(.array(path))) }
        case "limit/2":
            var (left, stop) = (try all(arguments[0], input, scope).first?.value.int ?? 0, Stop())
            guard left > 0 else { return }
            do {
                try run(arguments[1], input, scope) {
                    try emit($0)
                    left -= 1
                    if left == 0 { throw stop }
                }
            } catch let caught as Stop where caught === stop {}
        case "contains/1":
            for row in try rows() { try emit(Item(.bool(budget.contains(input.value, row[0])))) }
        case "range/3":
            for row in try rows() where row[2].real != 0 {
                for number in try stride(
                    from: row[0].asNumber(), to: row[1].asNumber(), by: row[2].asNumber())
                { try run(.literal(Value(real: number)), input, nil, emit) }
            }
        default:
            guard let builtin = Builtins.all[signature] else {
                throw JQError("\(signature) is not defined")
            }
            for row in try rows() {
                if Builtins.shallow.contains(signature) {
                    try budget.charge(scanning: input.value)
                } else {
                    _ = try (built(input.value), row.map(built))
                }
                try emit(built(builtin(input.value, row)))
            }
        }
    }
}
