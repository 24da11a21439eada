import API
import Encoding

/// One execution of a template: its variables, its output and its budget.
final class TemplateRun {
    private enum Jump: Error { case `break`, `continue` }

    var set: TemplateSet
    var budget = WorkBudget()
    /// The innermost comes last; `$` has the empty name.
    private var variables: [(name: String, value: Value)] = []
    private var output = ""

    init(_ set: TemplateSet) { self.set = set }

    /// The output of a template, which sees no variables of its caller.
    func include(_ name: String, _ data: Value) throws -> String {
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

    private func run(_ nodes: [TemplateNode], _ dot: Value) throws {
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
                    try write(value.isNull ? "<no value>" : GoText.plain(value))
                }
            case .control(let kind, let subject, let body, let otherwise):
                let scope = variables.count
                defer { variables.removeSubrange(scope...) }
                let value = try evaluate(subject, dot)
                if kind == .range, value.isTrue {
                    try loop(over: value, subject.variables, body)
                } else {
                    try run(
                        value.isTrue ? body : otherwise, kind == .with && value.isTrue ? value : dot
                    )
                }
            case .template(let name, let argument):
                try write(include(name, argument.map { try evaluate($0, dot) } ?? .null))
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

    private func loop(over value: Value, _ names: [String], _ body: [TemplateNode]) throws {
        let members = value.object?.sorted
        guard let count = value.int ?? value.array?.count ?? members?.count else {
            throw TemplateError("range can't iterate over \(GoText.plain(value))")
        }
        for index in 0..<max(count, 0) {
            let key = members.map { .string($0[index].name) } ?? Value(count: index)
            let item = members?[index].value ?? value.array?[index] ?? key
            for (name, value) in zip(names.reversed(), [item, key]) {
                variables[try place(of: name)].value = value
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

    private func evaluate(_ pipeline: Pipeline, _ dot: Value) throws -> Value {
        do {
            try budget.enter()
            defer { budget.leave() }
            let value =
                try pipeline.commands.reduce(nil) { try evaluate($1, dot, piped: $0) } ?? .null
            for name in pipeline.variables {
                if pipeline.isDeclaration {
                    variables.append((name, value))
                } else {
                    variables[try place(of: name)].value = value
                }
            }
            return value
        } catch {
            var error = error as? TemplateError ?? TemplateError("\(error)")
            if error.place == nil {
                (error.place, error.source) = (pipeline.place, pipeline.source)
            }
            throw error
        }
    }

    private func evaluate(_ command: [Operand], _ dot: Value, piped: Value? = nil) throws -> Value {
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
        let result = try call(name, arguments + (piped.map { [$0] } ?? []))
        if ["set", "unset"].contains(name), case .variable(let variable) = command[1].root,
            command[1].fields.isEmpty
        {
            variables[try place(of: variable)].value = result
        }
        return result
    }

    private func call(_ name: String, _ arguments: [Value]) throws -> Value {
        guard let function = set.functions[name] else {
            throw TemplateError("can't give argument to non-function \(name)")
        }
        guard function.counts.contains(arguments.count) else {
            throw TemplateError(
                "wrong number of args for \(name): want \(function.counts.lowerBound) got \(arguments.count)"
            )
        }
        let result = try function.body(TemplateFunction.Arguments(values: arguments, run: self))
        return try budget.charged(result)
    }

    private func value(of operand: Operand, _ dot: Value) throws -> Value {
        var value =
            switch operand.root {
            case .dot: dot
            case .variable(let name): variables[try place(of: name)].value
            case .function(let name): try call(name, [])
            case .literal(let value): value
            case .nested(let pipeline): try evaluate(pipeline, dot)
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
            value = value[field] ?? .null
        }
        return value
    }
}

extension Value {
    /// Go's truth: everything but the zero value of a type.
    var isTrue: Bool { real != 0 && !([.null, false, "", [], [:]] as [Value]).contains(self) }
}
