import API
import Encoding

/// Executes templates one after another; they see each other's changes to maps.
package final class TemplateRun {
    private enum Jump: Error { case `break`, `continue` }

    var set: TemplateSet
    var budget = WorkBudget()
    /// The variables in scope, innermost last. `$` has the empty name.
    private var variables: [(name: String, value: Datum)] = []
    private var output = ""
    private var current = ""
    /// The maps to empty after the run. `set` can build cycles of maps, or chains too long to free recursively.
    var changedMaps: [TemplateMap] = []

    package init(_ set: TemplateSet) { self.set = set }

    deinit { for map in changedMaps { map.members = [:] } }

    /// The output of the template `name` for `data`.
    package func render(_ name: String, _ data: Datum) throws(TemplateError) -> String {
        budget = WorkBudget()
        do { return try include(name, data) } catch {
            throw error as? TemplateError ?? TemplateError("\(error)")
        }
    }

    /// The output of a template. The template cannot see its caller's variables.
    func include(_ name: String, _ data: Datum) throws -> String {
        guard let nodes = set.templates[name] else {
            throw TemplateError(
                "no template \(GoText.quoted(name)) associated with template \"gotpl\"")
        }
        let outer = (variables, output, current)
        defer { (variables, output, current) = outer }
        variables = [("", data)]
        output = ""
        current = name
        do { try run(nodes, data) } catch let jump as Jump {
            throw TemplateError("{{\(jump)}} outside {{range}}")
        }
        return output
    }

    private func run(_ nodes: [TemplateNode], _ dot: Datum) throws {
        try budget.enter()
        let scope = variables.count
        defer {
            budget.leave()
            variables.removeSubrange(scope...)
        }
        for node in nodes {
            switch node {
            case .text(let text): try write(text)
            case .action(let pipeline):
                let value = try evaluate(pipeline, dot)
                if pipeline.variables.isEmpty {
                    try write(value.isNil ? "<no value>" : value.printed())
                }
            case .control(let kind, let subject, let body, let otherwise):
                let scope = variables.count
                defer { variables.removeSubrange(scope...) }
                let value = try evaluate(subject, dot)
                if kind == .range, try loop(over: value, subject, body) { continue }
                try run(
                    value.isTrue && kind != .range ? body : otherwise,
                    kind == .with && value.isTrue ? value : dot)
            case .template(let name, let argument):
                try write(include(name, argument.map { try evaluate($0, dot) } ?? .none))
            case .leaveLoop: throw Jump.break
            case .nextTurn: throw Jump.continue
            }
        }
    }

    private func write(_ text: String) throws {
        try budget.charge(bytes: text.utf8.count)
        output += text
        if output.utf8.count > WorkBudget.valueBytes { try budget.charge(bytes: output.utf8.count) }
    }

    /// Runs a `range`. Returns false if there is nothing to loop over.
    private func loop(over value: Datum, _ subject: Pipeline, _ body: [TemplateNode]) throws -> Bool
    {
        let members = value.content.map?.sorted
        let items = value.items
        guard let count = value.isNil ? 0 : value.integer ?? items?.count ?? members?.count else {
            throw placed(
                TemplateError("range can't iterate over \(try value.printed())"),
                subject.commands[0])
        }
        for index in 0..<max(count, 0) {
            let key = members.map { Datum.string($0[index].key) } ?? .int(index)
            let item = members?[index].value ?? items?[index] ?? key
            for (name, value) in zip(subject.variables.reversed(), [item, key]) {
                variables[try place(of: name)].value = value
            }
            do { try run(body, item) } catch Jump.break { break } catch Jump.continue {}
        }
        return count > 0
    }

    private func place(of name: String) throws -> Int {
        guard let index = variables.lastIndex(where: { $0.name == name }) else {
            throw TemplateError("undefined variable \"$\(name)\"")
        }
        return index
    }

    private func placed(_ error: any Error, _ command: Pipeline.Command) -> TemplateError {
        var error = error as? TemplateError ?? TemplateError("\(error)")
        // As in Helm, an error from `required` or `fail` names the outermost place.
        if error.place == nil || error.kind == .demand {
            error.place = command.place
            error.source = "\(GoText.quoted(current)) at <\(command.source)>"
        }
        return error
    }

    private func evaluate(_ pipeline: Pipeline, _ dot: Datum) throws -> Datum {
        try budget.enter()
        defer { budget.leave() }
        var result: Datum?
        for command in pipeline.commands {
            do { result = try evaluate(command.operands, dot, piped: result) } catch {
                throw placed(error, command)
            }
            if case .null = result { result = Datum.none }
        }
        for name in pipeline.variables {
            if pipeline.isDeclaration {
                variables.append((name, result ?? Datum.none))
            } else {
                variables[try place(of: name)].value = result ?? Datum.none
            }
        }
        return result ?? Datum.none
    }

    private func evaluate(_ command: [Operand], _ dot: Datum, piped: Datum?) throws -> Datum {
        var name = ""
        var arguments = [Datum]()
        if case .function(let function) = command[0].root, command[0].fields.isEmpty {
            name = function
        }
        for operand in command.dropFirst() {
            let value = try value(of: operand, dot)
            if name == (value.isTrue ? "or" : "and") { return value }
            arguments.append(value)
        }
        if let piped { arguments.append(piped) }
        return try name.isEmpty
            ? value(of: command[0], dot, arguments: arguments) : call(name, arguments)
    }

    private func call(_ name: String, _ arguments: [Datum]) throws -> Datum {
        guard let function = set.functions[name] else {
            throw TemplateError("function \"\(name)\" not defined")
        }
        guard function.counts.contains(arguments.count) else {
            throw TemplateError(
                "wrong number of args for \(name): want \(function.counts.count > 1 ? "at least " : "")\(function.counts.lowerBound) got \(arguments.count)"
            )
        }
        do {
            let result = try function.body(TemplateFunction.Arguments(values: arguments, run: self))
            try budget.charge(bytes: result.text == nil ? 64 : 1, times: result.count ?? 0)
            try checkNesting(result)
            return result
        } catch var error as TemplateError where error.place == nil && error.kind == .execution {
            error.reason = "error calling \(name): \(error.reason)"
            throw error
        }
    }

    /// Throws if a list is nested too deeply to be freed (`$x = list $x` in a loop). Adds a map to `changedMaps`.
    private func checkNesting(_ result: Datum) throws {
        if let map = result.map { return changedMaps.append(map) }
        var level = result.items ?? []
        for _ in 0..<200 where !level.isEmpty {
            try budget.charge(bytes: 64, times: level.count)
            level = level.flatMap { $0.items ?? [] }
        }
        guard level.isEmpty else { throw TemplateError("lists are nested more than 200 deep") }
    }

    /// `arguments` are passed to the last field, which must then be a method.
    private func value(of operand: Operand, _ dot: Datum, arguments: [Datum] = []) throws -> Datum {
        var value: Datum =
            switch operand.root {
            case .dot: dot
            case .variable(let name): variables[try place(of: name)].value
            case .function(let name): try call(name, [])
            case .literal(let value):
                if case .int(let number) = value {
                    .int(Int(number))
                } else {
                    value.isNull ? .none : Datum(value)
                }
            case .nested(let pipeline): try evaluate(pipeline, dot)
            }
        guard arguments.isEmpty || !operand.fields.isEmpty else {
            throw TemplateError("can't give argument to non-function \(try value.printed())")
        }
        for (index, name) in operand.fields.enumerated() {
            value = try field(name, of: value, index == operand.fields.count - 1 ? arguments : [])
        }
        return value
    }

    private func field(_ name: String, of value: Datum, _ arguments: [Datum]) throws -> Datum {
        if case .object(let object) = value, let method = object.methods[name] {
            guard method.count == arguments.count else {
                throw TemplateError(
                    "wrong number of args for \(name): want \(method.count) got \(arguments.count)")
            }
            return try method.body(arguments)
        }
        switch value {
        case .none: return .none
        case .null: throw TemplateError("nil pointer evaluating interface {}.\(name)")
        default:
            guard arguments.isEmpty else {
                throw TemplateError("\(name) is not a method but has arguments")
            }
        }
        if let map = value.content.map {
            return map.members[name] ?? (set.isStrict ? .null : .none)
        }
        if case .object(let object) = value, let field = object.fields[name] { return field }
        throw TemplateError("can't evaluate field \(name) in type \(value.typeName)")
    }
}
