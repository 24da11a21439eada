import CStandard
import Encoding
import Machine
import Patterns
import Simulation

/// Calls of user-defined and built-in functions.
extension AwkMachine {
    /// The built-in functions, with the number of arguments that each takes.
    static let functions: [String: ClosedRange<Int>] = [
        "length": 0...1, "substr": 2...3, "index": 2...2, "split": 2...3, "sub": 2...3,
        "gsub": 2...3, "gensub": 3...4, "match": 2...3, "sprintf": 1...1000,
        "tolower": 1...1, "toupper": 1...1, "int": 1...1, "sqrt": 1...1, "exp": 1...1, "log": 1...1,
        "sin": 1...1, "cos": 1...1, "atan2": 2...2,
        "rand": 0...0, "srand": 0...1, "system": 1...1, "close": 1...1, "fflush": 0...1,
        "systime": 0...0, "strftime": 0...3, "asort": 1...2, "asorti": 1...2,
    ]
    /// The gawk functions that are not supported.
    static let missingFunctions: Set = [
        "mktime", "strtonum", "patsplit", "typeof", "isarray", "and", "or", "xor", "compl",
        "lshift", "rshift",
    ]

    func apply(_ name: String, _ arguments: [Expression]) async throws -> AwkValue {
        if let function = script.functions[name] {
            return try await invoke(function.parameters, function.body, arguments)
        }
        switch name {
        case "length":
            if case .variable(let array)? = arguments.first, cell(array).array.count > 0 {
                return .number(Double(cell(array).array.count))
            }
            return .number(
                Double(
                    text(try await evaluate(arguments.first ?? .field(.number(0)))).unicodeScalars
                        .count))
        case "split":
            let (whole, separator) = try await (
                text(evaluate(arguments[0])),
                pattern(arguments.dropFirst(2).first ?? .variable("FS"))
            )
            let isPattern = if case .pattern? = arguments.dropFirst(2).first { true } else { false }
            return try fill(
                arguments[1],
                with: AwkArray(
                    split(whole, by: separator, isPattern: isPattern).map(AwkValue.input)))
        case "asort", "asorti":
            let source = try array(arguments[0]).array
            let items = source.keys.map { name == "asorti" ? .string($0) : source[$0] ?? .missing }
            return try fill(
                arguments[arguments.count - 1],
                with: AwkArray(
                    items.sorted { $0.isNumeric == $1.isNumeric ? order($0, $1) < 0 : $0.isNumeric }
                ))
        case "match":
            let bytes = text(try await evaluate(arguments[0])).bytes
            let match = try await matches(pattern(arguments[1]), in: bytes, isGlobal: false).first
            if arguments.count > 2 {
                _ = try fill(
                    arguments[2],
                    with: AwkArray(
                        match?.groups.map { .input(Userland.text(bytes[$0 ?? 0..<0])) } ?? [],
                        from: 0))
            }
            self["RSTART"] = .number(
                Double(
                    match.map {
                        Userland.text(bytes[..<$0.range.lowerBound]).unicodeScalars.count + 1
                    } ?? 0))
            self["RLENGTH"] = .number(
                Double(match.map { Userland.text(bytes[$0.range]).unicodeScalars.count } ?? -1))
            return self["RSTART"]
        case "sub", "gsub", "gensub": return try await substitute(name, arguments)
        case "system", "close":
            let command = text(try await evaluate(arguments[0]))
            return .number(Double(try await name == "close" ? close(command) : shell(command)))
        case "fflush":
            try await call.flush()
            return .number(0)
        default: return try await compute(name, evaluate(arguments))
        }
    }

    private func array(_ expression: Expression) throws -> Cell {
        guard case .variable(let name) = expression else { throw Self.failure("not an array") }
        return cell(name)
    }

    private func fill(_ expression: Expression, with new: AwkArray) throws -> AwkValue {
        try array(expression).array = new
        return .number(Double(new.count))
    }

    /// Arrays and unset variables are passed by reference.
    private func invoke(
        _ parameters: [String], _ body: [AwkScript.Statement], _ arguments: [Expression]
    ) async throws -> AwkValue {
        guard frames.count < ShellLimits.callDepth else {
            throw AppletFailure.unsupported(
                "a call that is nested more than \(ShellLimits.callDepth) deep")
        }
        var frame = Dictionary(parameters.map { ($0, Cell()) }) { $1 }
        var shared = [Cell]()
        for (name, argument) in zip(parameters, arguments) {
            if case .variable(let outer) = argument, case .missing = self[outer] {
                frame[name] = cell(outer)
                shared.append(cell(outer))
            } else {
                frame[name]?.value = try await evaluate(argument)
            }
        }
        frames.append(frame)
        defer {
            frames.removeLast()
            for cell in shared { cell.value = .missing }
        }
        try await countWork()
        do { try await run(.block(body)) } catch ControlTransfer.result(let value) { return value }
        return .missing
    }

    private func compute(_ name: String, _ values: [AwkValue]) throws -> AwkValue {
        let first = values.first ?? .missing
        if let function =
            (["sqrt": sqrt, "exp": exp, "log": log, "sin": sin, "cos": cos, "int": trunc]
            as [String: (Double) -> Double])[name]
        {
            return .number(function(first.number))
        }
        switch name {
        case "tolower": return .string(text(first).lowercased())
        case "toupper": return .string(text(first).uppercased())
        case "atan2": return .number(atan2(first.number, values[1].number))
        case "sprintf": return .string(Userland.text(try format(values)))
        case "systime": return .number(Double(call.simulation.now.secondsSinceEpoch))
        case "rand": return .number(Double.random(in: 0..<1, using: &random.generator))
        case "srand":
            let seed = values.isEmpty ? Double(call.simulation.now.secondsSinceEpoch) : first.number
            return .number(
                exchange(&random, with: (seed, SeededGenerator(seed: seed.bitPattern))).seed)
        case "strftime":
            let seconds =
                values.count > 1
                ? Int64(max(0, min(values[1].whole, 1 << 33)))
                : call.simulation.now.secondsSinceEpoch
            let time = CivilTime(
                secondsSinceEpoch: seconds,
                secondsFromUTC: values.count > 2 && values[2].isTrue
                    ? 0 : call.process.secondsFromUTC)
            return .string(
                TimeFormat.render(time, values.isEmpty ? "%a %b %e %H:%M:%S %Z %Y" : first.text))
        case "index":
            let parts = text(first).parts(between: text(values[1]))
            return .number(
                text(values[1]).isEmpty
                    ? 1 : parts.count > 1 ? Double(parts[0].unicodeScalars.count + 1) : 0)
        case "substr":
            let count = values.count > 2 ? values[2].whole : .max
            return .string(
                String(
                    text(first).unicodeScalars.dropFirst(max(0, values[1].whole - 1)).prefix(
                        max(0, count))))
        default: throw AppletFailure("cmd. line:1: Unexpected token")
        }
    }

    private func substitute(_ name: String, _ arguments: [Expression]) async throws -> AwkValue {
        let (pattern, replacement) = try await (
            pattern(arguments[0]), text(evaluate(arguments[1])).bytes
        )
        let which =
            name == "gensub"
            ? try await evaluate(arguments[2]) : name == "gsub" ? .string("g") : .number(1)
        let target = arguments.dropFirst(name == "gensub" ? 3 : 2).first ?? .field(.number(0))
        let place = name == "gensub" ? nil : try await locate(target)
        let bytes = text(try await evaluate(target)).bytes
        let isGlobal = which.text.lowercased().hasPrefix("g")
        let found = try matches(pattern, in: bytes, isGlobal: name != "sub").dropFirst(
            isGlobal ? 0 : max(0, which.whole - 1)
        ).prefix(isGlobal ? .max : 1)
        var result = [UInt8]()
        var start = 0
        for match in found {
            result += bytes[exchange(&start, with: match.range.upperBound)..<match.range.lowerBound]
            var rest = replacement[...]
            while let byte = rest.popFirst() {
                if byte == .backslash, let next = rest.first,
                    next == UInt8(ascii: "&")
                        || next == .backslash && rest.dropFirst().first == UInt8(ascii: "&")
                        || name == "gensub"
                {
                    rest.removeFirst()
                    result +=
                        next.isDigit
                        ? bytes[(match.groups.dropFirst(Int(next) - 48).first ?? nil) ?? 0..<0]
                        : [next]
                } else {
                    result += byte == UInt8(ascii: "&") ? bytes[match.range] : [byte]
                }
                guard result.count <= ShellLimits.expansionBytes else {
                    throw Self.failure("text too long")
                }
            }
        }
        try spend(bytes: result.count)
        let changed = AwkValue.string(Userland.text(result + bytes[start...]))
        guard let place else { return changed }
        if !found.isEmpty { try set(place, changed) }
        return .number(Double(found.count))
    }

    /// Formats with the shell's `printf`, after converting each value to the type of its directive.
    func format(_ values: [AwkValue]) throws -> [UInt8] {
        let format = values.first?.text ?? ""
        var rest = values.dropFirst()
        var arguments = [String]()
        var bytes = format.utf8[...]
        while let start = bytes.firstIndex(of: UInt8(ascii: "%")) {
            bytes = bytes[bytes.index(after: start)...]
            while let byte = bytes.popFirst() {
                if "0123456789.-+ #l'".utf8.contains(byte) { continue }
                guard byte != UInt8(ascii: "%") else { break }
                guard let value = rest.popFirst() ?? (call.isGNU ? nil : .missing) else {
                    throw Self.failure(
                        "cmd. line:1: fatal: not enough arguments to satisfy format string")
                }
                arguments.append(argument(value, for: byte))
                // `*` takes the width from an argument, and the directive continues.
                if byte != UInt8(ascii: "*") { break }
            }
        }
        // The lexer has already decoded the format's escapes, so escape the remaining backslashes.
        return PrintfFormat(format.replacing("\\", with: "\\\\"), arguments, countsCharacters: true)
            .output
    }

    private func argument(_ value: AwkValue, for directive: UInt8) -> String {
        switch Character(Unicode.Scalar(directive.lowered)) {
        case "s": text(value)
        case "c":
            value.isNumeric
                ? Unicode.Scalar(UInt32(clamping: value.whole)).map { String($0) } ?? ""
                : value.text
        case "e", "f", "g": "\(value.number)"
        default: String(value.whole)
        }
    }
}
