import Simulation

/// A bash array. The keys of an indexed array are decimal numbers.
///
/// Differs: an associative array lists its keys in sorted order; bash's order is that of a hash.
struct ShellArray: Sendable {
    let isAssociative: Bool
    private(set) var elements: [String: String] = [:]
    /// One more than the highest index.
    private(set) var end = 0

    init(_ items: [String] = [], isAssociative: Bool = false) {
        self.isAssociative = isAssociative
        for item in items { self[String(end)] = item }
    }

    var keys: [String] {
        isAssociative
            ? elements.keys.sorted()
            : elements.keys.compactMap { Int($0) }.sorted().map(String.init)
    }
    var values: [String] { keys.compactMap { elements[$0] } }

    subscript(key: String) -> String? {
        get { elements[key] }
        set {
            elements[key] = newValue
            guard let index = Int32(key).map(Int.init), index + 1 >= end else { return }
            end =
                1
                + (newValue != nil
                    ? index : elements.keys.compactMap { Int32($0) }.max().map(Int.init) ?? -1)
        }
    }
}

/// Reading and assigning arrays.
extension Interpreter {
    /// The array `name`. A plain variable is treated as an array with one element.
    func array(_ name: String) -> ShellArray {
        let name = state.resolved(name)
        if name == "FUNCNAME" { return ShellArray(state.functionNames.reversed()) }
        if name == "BASH_VERSINFO", state.dialect.isBash {
            return ShellArray(ShellDialect.bashVersion.split { !$0.isNumber }.map(String.init))
        }
        if name == "PIPESTATUS" { return ShellArray(state.stageStatuses.map(String.init)) }
        TypedWork.current?.learn(from: state.variables[name]?.origin ?? .nothing)
        return state.variables[name]?.array ?? ShellArray(state.value(name).map { [$0] } ?? [])
    }

    /// The array and the key that `name[index]` means; nil for a plain name.
    func element(_ reference: String) throws -> (name: String, key: String)? {
        guard reference.hasSuffix("]"), let bracket = reference.firstIndex(of: "[") else {
            return nil
        }
        let name = state.resolved(String(reference[..<bracket]))
        let index = String(reference[bracket...].dropFirst().dropLast())
        if array(name).isAssociative { return (name, index) }
        // An index can itself refer to an array element, so limit the recursion.
        state.callDepth += 20
        defer { state.callDepth -= 20 }
        let bad = ShellFailure("\(reference): bad array subscript", status: 1)
        guard state.callDepth < 2 * ShellLimits.callDepth else { throw bad }
        let number = try arithmetic(index)
        guard (-array(name).end..<Int(Int32.max)).contains(number) else { throw bad }
        return (name, String(number < 0 ? array(name).end + number : number))
    }

    /// `name`, or `name[index]` with the index expanded.
    func reference(_ name: String, _ index: Word?, _ io: Descriptors) async throws -> String {
        guard let index else { return name }
        return "\(name)[\(try await singleText(index, io))]"
    }

    /// Expands the index in a builtin's operand `name[index]` once more, as `unset 'n[$k]'` requires.
    func expandingIndex(of operand: String, _ io: Descriptors) async throws -> String {
        guard operand.hasSuffix("]"), let bracket = operand.firstIndex(of: "[") else {
            return operand
        }
        let index = Array(operand[bracket...].utf8.dropFirst().dropLast())
        guard index.contains(where: "$\"'".utf8.contains) else {
            return operand
        }
        var lexer = Lexer(index, dialect: state.dialect, isFinal: true)
        guard let word = try? lexer.word(), lexer.position == index.count else { return operand }
        return try await reference(String(operand[..<bracket]), word, io)
    }

    /// The value of a parameter or of an element.
    func value(at reference: String) throws -> String? {
        guard let (name, key) = try element(reference) else { return value(reference) }
        return array(name)[key]
    }

    func assign(_ name: String, array: ShellArray) throws {
        let name = state.resolved(name)
        try checkWritable(name)
        state.variables[name, default: ShellState.Variable()].array = array
        state.variables[name]?.value = nil
        state.variables[name]?.origin.add(.world)
        state.variables[name]?.origin.add(TypedWork.origin)
        if state.isInteractive { TypedWork.report(.change(.shell)) }
    }

    func assign(_ name: String, key: String, _ value: String?) throws {
        let name = state.resolved(name)
        try assign(name, array: array(name))
        guard value == nil || array(name).elements.count <= ShellLimits.braceWords else {
            throw ShellFailure(
                "\(name): an array has at most \(ShellLimits.braceWords) elements", status: 1)
        }
        state.variables[name]?.array?[key] = value
    }

    /// Performs `name=(a b [5]=c)` or `name+=(d)`. Returns false for any other assignment.
    @discardableResult
    func assignList(_ assignment: Assignment, _ io: Descriptors) async throws -> Bool {
        guard let words = assignment.list else { return false }
        let name = assignment.name
        var entries: [(reference: String?, value: String)] = []
        for word in words {
            if let (index, rest) = word.after("[")?.cut(at: "]"), let value = rest.after("=") {
                entries.append(try await (reference(name, index, io), singleText(value, io)))
            } else {
                entries += try await fields([word], io).map { (nil, $0) }
            }
        }
        if !assignment.isAppending {
            try assign(name, array: ShellArray(isAssociative: array(name).isAssociative))
        }
        for entry in entries {
            try assign(entry.reference ?? "\(name)[\(array(name).end)]", entry.value)
        }
        return true
    }

    /// Expands `$@` or `${name[@]}` to a list, with the modifier applied; nil if the result is a single value.
    func items(of parameter: Parameter, _ io: Descriptors) async throws -> [String]? {
        guard parameter.allSign != nil else { return nil }
        let isArray = parameter.index != nil
        var items: [String] { isArray ? array(parameter.name).values : state.positional }
        switch parameter.modifier {
        case .length: return [String(isArray ? array(parameter.name).elements.count : items.count)]
        case .keys: return array(parameter.name).keys
        case .names: return state.variables.keys.filter { $0.hasPrefix(parameter.name) }.sorted()
        case .fallback(let sign, _, _) where items.isEmpty || sign == "+": return nil
        case .substring(let offset, let length):
            let all = isArray ? items : [state.name] + items
            let start = try arithmetic(await singleText(offset, io))
            let count =
                if let length { try arithmetic(await singleText(length, io)) } else { Int.max }
            return Array(
                all.dropFirst(max(0, start < 0 ? all.count + start : start)).prefix(max(0, count)))
        default: return try await modified(items, parameter.modifier, io)
        }
    }
}
