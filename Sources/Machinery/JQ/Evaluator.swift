import API

/// A value that passes through a filter. Inside `path(f)`, it also has its path in the input.
struct Item {
    var value: JQValue
    var path: [JQValue]?

    init(_ value: JQValue, path: [JQValue]? = nil) {
        self.value = value
        self.path = path
    }

    func child(_ key: JQValue, _ value: JQValue) -> Item {
        Item(value, path: path.map { $0 + [key] })
    }
}

/// One name that is visible to a filter, and the enclosing scope.
final class Scope {
    enum Meaning {
        case value(JQValue)
        case function(Definition)
        /// An argument runs in the scope of the call.
        case argument(Filter, Scope?)
        case label(Evaluator.Stop)
    }

    let name: String
    let meaning: Meaning
    let outer: Scope?

    init(_ name: String, _ meaning: Meaning, in outer: Scope?) {
        self.name = name
        self.meaning = meaning
        self.outer = outer
    }

    func find(_ name: String) -> Scope? {
        sequence(first: self, next: \.outer).first { $0.name == name }
    }
}

/// Runs filters.
final class Evaluator {
    typealias Emit = (Item) throws -> Void

    /// Ends a generator early. Each `Stop` is caught only by the call that created it.
    final class Stop: Error {}

    /// Wraps a downstream filter's error, so that the error passes through the `try` that `stop` identifies.
    private struct Passing: Error {
        let stop: Stop
        let error: JQError
    }

    static let deepestValue = 256

    var budget = WorkBudget()
    let context: JQContext
    let dialect: JQFilter.Dialect

    init(_ context: JQContext, _ dialect: JQFilter.Dialect) {
        self.context = context
        self.dialect = dialect
    }

    /// This method is `dynamic` to stop the optimizer from copying the whole evaluator for each `emit` closure, which
    /// would produce megabytes of code.
    dynamic func run(_ filter: Filter, _ input: Item, _ scope: Scope?, _ emit: Emit) throws {
        try budget.enter()
        defer { budget.leave() }
        switch filter {
        case .identity: try emit(input)
        case .literal(let value): try emit(Item(value))
        case .variable(let name):
            if case .value(let value) = scope?.find(name)?.meaning { return try emit(Item(value)) }
            try emit(Item(context.variables[name] ?? .null))
        case .index(let subject, let keys, let isOptional):
            try each(keys, input, scope) { key in
                try run(subject, input, scope) {
                    if let child = try child(key, of: $0, isOptional) { try emit(child) }
                }
            }
        case .iterate(let subject, let isOptional):
            try run(subject, input, scope) {
                for child in try children(of: $0, isOptional) { try emit(child) }
            }
        case .pipe(let left, let right):
            try run(left, input, scope) { try run(right, $0, scope, emit) }
        case .comma(let parts): for part in parts { try run(part, input, scope, emit) }
        case .choice(let condition, let yes, let no):
            try each(condition, input, scope) { value in
                try run(value.isTruthy ? yes : no, input, scope, emit)
            }
        case .define(let definition, let rest):
            try run(
                rest, input, Scope(definition.signature, .function(definition), in: scope), emit)
        case .call(let signature, let arguments): try call(signature, arguments, input, scope, emit)
        default: try runCompound(filter, input, scope, emit)
        }
    }

    /// Separate from `run`, to keep the stack frame of `run` small.
    private func runCompound(_ filter: Filter, _ input: Item, _ scope: Scope?, _ emit: Emit) throws
    {
        switch filter {
        case .binary(let sign, let left, let right):
            try each(right, input, scope) { second in
                try run(left, Item(input.value), scope) {
                    try emit(Item(combine($0.value, sign, second)))
                }
            }
        case .alternative(let left, let right):
            let found = try all(left, input, scope).filter(\.value.isTruthy)
            if found.isEmpty { try run(right, input, scope, emit) }
            for item in found { try emit(item) }
        case .update(let places, let change):
            try emit(
                update(places, input, scope) {
                    try first(change, Item($0), scope) ?? (dialect == .yq ? $0 : nil)
                })
        case .assign(let places, let sign, let source):
            try run(source, Item(input.value), scope) { new in
                try emit(
                    update(places, input, scope) { old in
                        try sign.map { try combine(old, $0, new.value) } ?? new.value
                    })
            }
        case .array(let inner): try emit(Item(built(JQValue(values(inner, input, scope)))))
        case .object(let members):
            for row in try combinations(
                members.flatMap { [$0.key, $0.value] }.map { try values($0, input, scope) })
            {
                let pairs = try members.indices.map {
                    (
                        try row[2 * $0].asText("Cannot use \(row[2 * $0].described) as object key"),
                        row[2 * $0 + 1]
                    )
                }
                try emit(Item(built(JQValue(JQValue.Members(pairs)))))
            }
        case .attempt(let body, let handler):
            if let error = try attempt(body, input, scope, emit) {
                try run(handler, Item(error.value), scope, emit)
            }
        case .bind(let source, let patterns, let body):
            try run(source, Item(input.value), scope) {
                try bind($0.value, patterns, body, input, scope, emit)
            }
        case .fold(let source, let pattern, let start, let update, let extract):
            for var state in try all(start, input, scope) {
                try run(source, Item(input.value), scope) {
                    for inner in try scopes(pattern, $0.value, input, scope) {
                        let states = try all(update, state, inner)
                        for next in states {
                            if let extract { try run(extract, next, inner, emit) }
                        }
                        state = states.last ?? Item(.null)
                    }
                }
                if extract == nil { try emit(state) }
            }
        case .label(let name, let body):
            try stopping { try run(body, input, Scope(name, .label($0), in: scope), emit) }
        case .leave(let name): if case .label(let stop) = scope?.find(name)?.meaning { throw stop }
        default: break
        }
    }

    func stopping(_ body: (Stop) throws -> Void) throws {
        let stop = Stop()
        do { try body(stop) } catch let caught as Stop where caught === stop {}
    }

    func all(_ filter: Filter, _ input: Item, _ scope: Scope?) throws -> [Item] {
        var items: [Item] = []
        try run(filter, input, scope) {
            try budget.charge(bytes: 256)
            items.append($0)
        }
        return items
    }

    /// Collects the outputs of `filter`, then runs `body` for each. If `filter` fails, its error is thrown afterwards.
    /// Unlike with `run`, `filter` returns before `body` starts, so a recursive `body` uses less stack.
    private func each(
        _ filter: Filter, _ input: Item, _ scope: Scope?, _ body: (JQValue) throws -> Void
    ) throws {
        var found: [JQValue] = []
        let outcome = Result {
            try run(filter, Item(input.value), scope) {
                try budget.charge(bytes: 256)
                found.append($0.value)
            }
        }
        for value in found { try body(value) }
        try outcome.get()
    }

    func values(_ filter: Filter, _ input: Item, _ scope: Scope?) throws -> [JQValue] {
        try all(filter, Item(input.value), scope).map(\.value)
    }

    private func first(_ filter: Filter, _ input: Item, _ scope: Scope?) throws -> JQValue? {
        var found: JQValue?
        try stopping { stop in
            try run(filter, input, scope) {
                found = $0.value
                throw stop
            }
        }
        return found
    }

    /// Charges the budget for a value that the program has built.
    func built(_ value: JQValue) throws -> JQValue {
        guard value.size.bytes <= WorkBudget.valueBytes, value.size.depth <= Self.deepestValue
        else {
            throw JQStop.unsupported(
                "a value above \(WorkBudget.valueBytes >> 20) MB or deeper than \(Self.deepestValue)"
            )
        }
        try budget.charge(
            bytes: value.text?.utf8.count ?? 32
                * (value.items?.count ?? value.members?.names.count ?? 0))
        return value
    }

    /// Charges the budget for comparing each part of `left` with each part of `right`.
    func chargePairs(_ left: JQValue, _ right: JQValue) throws {
        let pieces = [left, right].map {
            $0.text == nil ? $0.size.bytes / 16 : $0.size.bytes / 64 + 1
        }
        for _ in 0..<pieces[1] { try budget.charge(bytes: 16, times: pieces[0]) }
    }

    func combinations(_ choices: [[JQValue]]) throws -> [[JQValue]] {
        try choices.reduce([[]]) { rows, values in
            try budget.charge(bytes: 32 * choices.count * rows.count, times: values.count)
            return rows.flatMap { row in values.map { row + [$0] } }
        }
    }

    private func child(_ key: JQValue, of item: Item, _ isOptional: Bool) throws -> Item? {
        var key = key
        if dialect == .yq {
            guard
                item.value.isNull || item.value.items != nil || item.value.members != nil
                    || key.members != nil
            else { return nil }
            if item.value.items != nil, let number = key.text.flatMap(JQValue.init(literal:)) {
                key = number
            }
            if item.value.members != nil { key = .string(key.plain) }
        }
        if key.items != nil { try chargePairs(item.value, key) }
        do {
            return item.child(
                key,
                try key.members == nil ? item.value.element(key) : built(item.value.element(key)))
        } catch is JQError where isOptional { return nil }
    }

    func children(of item: Item, _ isOptional: Bool) throws -> [Item] {
        if isOptional || dialect == .yq, item.value.items == nil, item.value.members == nil {
            return []
        }
        return try built(item.value).entries().map { item.child($0, $1) }
    }

    private func combine(_ left: JQValue, _ sign: Operator, _ right: JQValue) throws -> JQValue {
        if dialect == .yq, let result = try left.combinedAsYQ(sign, right) {
            return try built(result)
        }
        if sign == .subtract, left.items != nil { try chargePairs(left, right) }
        if sign != .add, left.type == right.type {
            try budget.charge(bytes: min(left.size.bytes, right.size.bytes))
        }
        return try built(left.combined(sign, right))
    }

    /// Runs `body` and returns its error, if any. An error from a downstream filter is rethrown instead.
    private func attempt(_ body: Filter, _ input: Item, _ scope: Scope?, _ emit: Emit) throws
        -> JQError?
    {
        let stop = Stop()
        do {
            try run(body, input, scope) {
                do { try emit($0) } catch let error as JQError {
                    throw Passing(stop: stop, error: error)
                }
            }
        } catch let error as JQError { return error } catch let passing as Passing
            where passing.stop === stop
        { throw passing.error }
        return nil
    }

    private func scopes(_ pattern: Pattern, _ value: JQValue, _ input: Item, _ outer: Scope?) throws
        -> [Scope?]
    {
        try pattern.parts.reduce([pattern.name.map { Scope($0, .value(value), in: outer) } ?? outer]
        ) { found, part in
            try found.flatMap { scope in
                try values(part.key, input, scope).flatMap {
                    try scopes(part.pattern, value.element($0), input, scope)
                }
            }
        }
    }

    private func bind(
        _ value: JQValue, _ patterns: [Pattern], _ body: Filter, _ input: Item, _ scope: Scope?,
        _ emit: Emit
    ) throws {
        let outer =
            patterns.count == 1
            ? scope : patterns.flatMap(\.names).reduce(scope) { Scope($1, .value(.null), in: $0) }
        for pattern in patterns.dropLast()
        where try attempt(.bind(.literal(value), [pattern], body), input, outer, emit) == nil {
            return
        }
        for inner in try scopes(patterns[patterns.count - 1], value, input, outer) {
            try run(body, input, inner, emit)
        }
    }

    func paths(_ filter: Filter, _ input: Item, _ scope: Scope?) throws -> [[JQValue]] {
        try all(filter, Item(input.value, path: []), scope).map {
            guard let path = $0.path else {
                throw JQError("Invalid path expression with result \($0.value.brief)")
            }
            return path
        }
    }

    /// The input with `change` applied at each of `places`. A nil result removes the value.
    func update(
        _ places: Filter, _ input: Item, _ scope: Scope?, _ change: (JQValue) throws -> JQValue?
    ) throws -> Item {
        var removed: [JQValue] = []
        var result = try updated(
            input.value, paths(places, input, scope)[...], depth: 0, &removed, change)
        // Remove later paths first, so that the earlier paths stay valid.
        var last: JQValue?
        for path in removed.sorted(by: >) where exchange(&last, with: path) != path {
            result = try built(result.setting((path.items ?? [])[...], to: nil))
        }
        return Item(try built(result), path: dialect == .yq ? input.path : nil)
    }

    /// Applies the changes in order. A list is copied only once for consecutive changes to its items.
    private func updated(
        _ value: JQValue, _ paths: ArraySlice<[JQValue]>, depth: Int, _ removed: inout [JQValue],
        _ change: (JQValue) throws -> JQValue?
    ) throws -> JQValue {
        var value = value
        var rest = paths
        while var path = rest.first {
            var items = value.items
            var members = value.members
            let count = rest.count
            while let key = rest.first?.dropFirst(depth).first {
                let index = key.number.flatMap { Int(exactly: $0) } ?? -1
                guard
                    let old = key.text.flatMap({ members?[$0] })
                        ?? (items?.indices.contains(index) == true ? items?[index] : nil)
                else { break }
                let run = rest.prefix { $0.dropFirst(depth).first == key }
                rest.removeFirst(run.count)
                let new = try updated(old, run, depth: depth + 1, &removed, change)
                if let name = key.text { members?[name] = new } else { items?[index] = new }
            }
            guard rest.count == count else {
                value = try built(
                    items.map { JQValue($0) } ?? JQValue(members ?? JQValue.Members()))
                continue
            }
            // General case: the path is this value, a new member, a slice or a negative index.
            rest.removeFirst()
            var old = value
            for index in path.indices.dropFirst(depth) {
                if let number = path[index].number, number < 0, let count = old.items?.count,
                    Double(count) >= -number
                {
                    path[index] = JQValue(count + number.whole)
                }
                old = try built(old).element(path[index])
            }
            if let new = try change(old) {
                value = try value.setting(path.dropFirst(depth), to: new)
            } else {
                removed.append(JQValue(path))
            }
        }
        return value
    }

    private func call(
        _ signature: String, _ arguments: [Filter], _ input: Item, _ scope: Scope?, _ emit: Emit
    ) throws {
        let found = scope?.find(signature)
        switch found?.meaning
            ?? Prelude.definition(signature, in: dialect).map(Scope.Meaning.function)
        {
        case .argument(let filter, let home): try run(filter, input, home, emit)
        case .function(let definition):
            let inner = zip(definition.parameters, arguments).reduce(found) {
                Scope($1.0 + "/0", .argument($1.1, scope), in: $0)
            }
            try run(definition.body, input, inner, emit)
        default: try callBuiltin(signature, arguments, input, scope, emit)
        }
    }
}
