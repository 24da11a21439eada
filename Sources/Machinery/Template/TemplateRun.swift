import API
import Encoding

/// One execution of a template: its variables, its output and its budget.
final class TemplateRun {
    private enum Jump: Error { case `break`, `continue` }

    /// The functions that change the map that is their first argument.
    private static let changing: Set = ["set", "unset", "merge", "mergeOverwrite"]

    var set: TemplateSet
    var budget = WorkBudget()
    /// The innermost comes last; `$` has the empty name.
    private var variables: [(name: String, cell: Cell)] = []
    private var output = ""

    init(_ set: TemplateSet) { self.set = set }

    /// The output of a template, which sees no variables of its caller.
    func include(_ name: String, _ data: Cell) throws -> String {
        guard let nodes = set.templates[name] else {
            throw TemplateError("no template \(GoText.quoted(name)) is defined")
        }
        let outer = (variables, output)
        defer { (variables, output) = outer }
        (variables, output) = ([("", data)], "")
        do { try run(nodes, data) } catch let jump as Jump {
            throw TemplateError("{{\(jump)}} outside {{range}}")
        }
        return output
    }

    private func run(_ nodes: [TemplateNode], _ dot: Cell) throws {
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
                let value = try evaluate(pipeline, dot).value
                if pipeline.variables.isEmpty {
                    try write(value.isNull ? "<no value>" : GoText.plain(value))
                }
            case .control(let kind, let subject, let body, let otherwise):
                let scope = variables.count
                defer { variables.removeSubrange(scope...) }
                let cell = try evaluate(subject, dot)
                let isTrue = cell.value.isTrue
                if kind == .range, isTrue {
                    try loop(over: cell, subject.variables, body)
                } else {
                    try run(isTrue ? body : otherwise, kind == .with && isTrue ? cell : dot)
                }
            case .template(let name, let argument):
                try write(include(name, argument.map { try evaluate($0, dot) } ?? Cell(.null)))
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

    private func loop(over cell: Cell, _ names: [String], _ body: [TemplateNode]) throws {
        let value = cell.value
        let members = value.object?.sorted
        guard let count = value.int ?? value.array?.count ?? members?.count else {
            throw TemplateError("range can't iterate over \(GoText.plain(value))")
        }
        for index in 0..<max(count, 0) {
            let key = members.map { .string($0[index].name) } ?? Value(count: index)
            let inner = members?[index].value ?? value.array?[index] ?? key
            let item = key.string.flatMap(cell.member) ?? Cell(inner)
            for (name, cell) in zip(names.reversed(), [item, Cell(key)]) {
                variables[try place(of: name)].cell = cell
            }
            do { try run(body, item) } catch Jump.break { return } catch Jump.continue {}
        }
    }

    private func place(of name: String) throws -> Int {
        guard let index = variables.lastIndex(where: { $0.name == name }) else {
            throw TemplateError("undefined variable \"$\(name)\"")
        }
        return index
    }

    /// The cell of a map that is named by a variable or the dot, and fields.
    private func cell(of operand: Operand, _ dot: Cell) throws -> Cell? {
        let start: Cell? =
            switch operand.root {
            case .dot: dot
            case .variable(let name): variables[try place(of: name)].cell
            default: nil
            }
        return start?.value.object == nil ? nil : operand.fields.reduce(start) { $0?.member($1) }
    }

    private func evaluate(_ pipeline: Pipeline, _ dot: Cell) throws -> Cell {
        do {
            try budget.enter()
            defer { budget.leave() }
            let value =
                try pipeline.commands.reduce(nil) { try evaluate($1, dot, piped: $0) } ?? .null
            let isPlain = pipeline.commands.count == 1 && pipeline.commands[0].count == 1
            let result = try (isPlain ? cell(of: pipeline.commands[0][0], dot) : nil) ?? Cell(value)
            for name in pipeline.variables {
                if pipeline.isDeclaration {
                    variables.append((name, result))
                } else {
                    variables[try place(of: name)].cell = result
                }
            }
            return result
        } catch {
            var error = error as? TemplateError ?? TemplateError("\(error)")
            if error.place == nil {
                (error.place, error.source) = (pipeline.place, pipeline.source)
            }
            throw error
        }
    }

    private func evaluate(_ command: [Operand], _ dot: Cell, piped: Value? = nil) throws -> Value {
        var (head, arguments) = (command[0], [Value]())
        let name: String
        if case .function(let function) = head.root, head.fields.isEmpty {
            name = function
        } else {
            if command.count == 1, piped == nil { return try value(of: head, dot) }
            name = "." + (head.fields.popLast() ?? "")
            arguments = [try value(of: head, dot)]
        }
        for operand in command.dropFirst() {
            let value = try value(of: operand, dot)
            if name == (value.isTrue ? "or" : "and") { return value }
            arguments.append(value)
        }
        let isChanging = Self.changing.contains(name) && command.count > 1
        let map =
            try isChanging || name == "include" && command.count > 2
            ? cell(of: command[isChanging ? 1 : 2], dot) : nil
        let result = try call(name, arguments + (piped.map { [$0] } ?? []), map: map)
        if isChanging, let map {
            map.change(to: result)
            _ = try budget.charged(map.root)
        }
        return result
    }

    private func call(_ name: String, _ arguments: [Value], map: Cell? = nil) throws -> Value {
        guard let function = set.functions[name] else {
            throw TemplateError("can't give argument to non-function \(name)")
        }
        guard function.counts.contains(arguments.count) else {
            throw TemplateError(
                "wrong number of args for \(name): want \(function.counts.lowerBound) got \(arguments.count)"
            )
        }
        let result = try function.body(
            TemplateFunction.Arguments(values: arguments, run: self, cell: map))
        return try budget.charged(result)
    }

    private func value(of operand: Operand, _ dot: Cell) throws -> Value {
        var value =
            switch operand.root {
            case .dot: dot.value
            case .variable(let name): variables[try place(of: name)].cell.value
            case .function(let name): try call(name, [])
            case .literal(let value): value
            case .nested(let pipeline): try evaluate(pipeline, dot).value
            }
        if value.isNull { return value }
        for field in operand.fields {
            if value.isNull, set.isStrict {
                throw TemplateError("nil pointer evaluating interface {}.\(field)")
            }
            guard value.isNull || value.object != nil else {
                throw TemplateError(
                    "can't evaluate field \(field) in type \(GoText.typeName(of: value))")
            }
            let isMethod = value[field] == nil && set.functions["." + field]?.counts == 1...1
            value = try isMethod ? call("." + field, [value]) : value[field] ?? .null
        }
        return value
    }
}

extension Value {
    /// Go's truth: everything but the zero value of a type.
    var isTrue: Bool { real != 0 && !([.null, false, "", [], [:]] as [Value]).contains(self) }
}
