import API
import Simulation

/// The functions that take filters, give several outputs, or use the context.
extension Evaluator {
    static let generators: Set = [
        "empty/0", "path/1", "del/1", "limit/2", "range/3", "recurse/0", "recurse/1", "until/2",
        "contains/1", "input/0", "inputs/0",
        "stderr/0", "halt/0", "halt_error/1", "input_filename/0", "input_line_number/0", "now/0",
        "localtime/0", "strftime/1", "strflocaltime/1", "_place/0",
    ]

    func callBuiltin(
        _ signature: String, _ arguments: [Filter], _ input: Item, _ scope: Scope?, _ emit: Emit
    ) throws {
        switch signature {
        case "empty/0": break
        case "path/1":
            for path in try paths(arguments[0], input, scope) { try emit(Item(JQValue(path))) }
        case "del/1": try emit(update(arguments[0], input, scope) { _ in nil })
        case "inputs/0": while let next = context.inputs.popFirst() { try emit(Item(next)) }
        case "limit/2":
            for count in try values(arguments[0], input, scope) {
                var left = try count.asNumber()
                guard left >= 0 else { throw JQError("limit doesn't support negative count") }
                if left == 0 { continue }
                try stopping { stop in
                    try run(arguments[1], input, scope) {
                        try emit($0)
                        left -= 1
                        if left <= 0 { throw stop }
                    }
                }
            }
        case "recurse/0", "recurse/1", "until/2": try descend(arguments, input, scope, emit)
        default:
            for row in try combinations(arguments.map { try values($0, input, scope) }) {
                guard signature == "range/3" else {
                    try emit(Item(built(apply(signature, input, row))))
                    continue
                }
                let ends = try row.map { try $0.asNumber("Range bounds must be numeric") }
                var number = ends[0]
                while ends[2] > 0 ? number < ends[1] : ends[2] < 0 && number > ends[1] {
                    try run(.literal(.number(number)), input, nil, emit)
                    number += ends[2]
                }
            }
        }
    }

    /// Implements `recurse` and `until` with a work list instead of recursion, because they may take many steps.
    private func descend(_ arguments: [Filter], _ input: Item, _ scope: Scope?, _ emit: Emit) throws
    {
        var pending = [input]
        while let item = pending.popLast() {
            let isDone =
                try arguments.count == 2
                && values(arguments[0], item, scope).contains(where: \.isTruthy)
            if isDone || arguments.count < 2 { try run(.identity, item, nil, emit) }
            if !isDone {
                pending += try
                    (arguments.last.map { try all($0, item, scope) } ?? children(of: item, true))
                    .reversed()
            }
        }
    }

    private func apply(_ signature: String, _ item: Item, _ arguments: [JQValue]) throws -> JQValue
    {
        let input = item.value
        switch signature {
        case "_place/0": return JQValue(item.path ?? [])
        case "contains/1":
            guard input.type == arguments[0].type else {
                throw JQError(
                    "\(input.described) and \(arguments[0].described) cannot have their containment checked"
                )
            }
            try chargePairs(input, arguments[0])
            return .bool(input.contains(arguments[0]))
        case "input/0":
            guard let next = context.inputs.popFirst() else { throw JQError("No more inputs") }
            return next
        case "stderr/0":
            try budget.charge(bytes: 64, times: input.size.bytes)
            context.diagnostics += input.plain
            return input
        case "halt/0": throw JQStop.halt(status: 0, message: "")
        case "halt_error/1":
            throw JQStop.halt(
                status: Int32(truncatingIfNeeded: try arguments[0].asNumber().whole),
                message: input.text ?? input.json + "\n")
        case "input_filename/0": return context.fileName.map(JQValue.string) ?? .null
        case "input_line_number/0": return JQValue(context.lineNumber)
        case "now/0":
            return .number(
                Double(context.now.secondsSinceEpoch) + Double(context.now.nanosecond / 1000) / 1e6)
        case "localtime/0":
            return try BrokenTime.parts(input, secondsFromUTC: context.now.secondsFromUTC)
        case "strftime/1", "strflocaltime/1":
            let time = try BrokenTime.time(
                input, secondsFromUTC: signature == "strftime/1" ? 0 : context.now.secondsFromUTC,
                for: signature)
            return .string(
                context.strftime(
                    time, try arguments[0].asText("\(signature) requires a string format")))
        default:
            guard let builtin = Builtins.all[signature] else {
                throw JQError("\(signature) is not defined")
            }
            if !Builtins.shallow.contains(signature) {
                try budget.charge(bytes: 4, times: input.size.bytes / 4)
            }
            return try builtin(input, arguments)
        }
    }
}
