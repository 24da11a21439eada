import Machine
import Simulation

/// `set`, `shopt` and `umask`.
extension Builtins {
    static let settings: [String: Builtin] = ["set": set, "shopt": shopt, "umask": umask]

    /// Looks up a shell option by name. Returns nil for an option that is accepted and ignored.
    private static func option(_ name: String, among known: [ShellOption], or failure: ShellFailure)
        throws -> ShellOption?
    {
        if let option = known.first(where: { $0.rawValue == name })
            ?? ShellOption.letters.first(where: { String($0.key) == name })?.value
        {
            return option
        }
        if ShellOption.settled.contains(name[...]) { return nil }
        throw ShellOption.missing.contains(name[...])
            ? ShellFailure.unsupported("the option \(name.count == 1 ? "-" : "")\(name)") : failure
    }

    private static func list(_ options: [ShellOption], _ shell: Interpreter) -> String {
        options.map {
            $0.rawValue.leftAligned(15) + (shell.state.options.contains($0) ? "\ton\n" : "\toff\n")
        }.joined()
    }

    private static let set: Builtin = { shell, arguments, io in
        let isBash = shell.state.dialect.isBash
        for (name, variable) in shell.state.variables.sorted(by: { $0.key < $1.key })
        where arguments.count == 1 {
            if let value = variable.value {
                shell.noteRead(of: name)
                try await io.output.write(
                    "\(name)=\(isBash ? Quoting.ifNeeded(value) : Quoting.single(value))\n")
            }
        }
        var rest = arguments.dropFirst()
        while let word = rest.first, let sign = word.first, sign == "-" || sign == "+",
            word.count > 1, word != "--"
        {
            rest.removeFirst()
            for letter in word.dropFirst() {
                guard let name = letter == "o" ? rest.popFirst() : String(letter) else {
                    let commands = ShellOption.ofSet.map {
                        "set \(shell.state.options.contains($0) ? "-" : "+")o \($0.rawValue)\n"
                    }
                    try await io.output.write(
                        sign == "-" ? list(ShellOption.ofSet, shell) : commands.joined())
                    return 0
                }
                let message =
                    !isBash
                    ? "illegal option \(sign)\(name)"
                    : letter == "o"
                        ? "\(name): invalid option name" : "\(sign)\(name): invalid option"
                guard
                    let option = try option(
                        name, among: ShellOption.ofSet,
                        or: ShellFailure("set: " + message, isFatal: !isBash))
                else { continue }
                if sign == "-" {
                    shell.state.options.insert(option)
                } else {
                    shell.state.options.remove(option)
                }
            }
        }
        if let first = rest.first {
            shell.state.positional = Array(rest.dropFirst(first == "--" || first == "-" ? 1 : 0))
        }
        return 0
    }

    private static let shopt: Builtin = { shell, arguments, io in
        let options = try options(arguments, "s u q", missing: "op")
        let named = try options.operands.compactMap {
            try option(
                $0, among: ShellOption.ofShopt,
                or: ShellFailure(
                    "shopt: \($0): invalid shell option name", status: 1, isFatal: false))
        }
        if let change = options.last(of: "s", "u") {
            if change == "s" {
                shell.state.options.formUnion(named)
            } else {
                shell.state.options.subtract(named)
            }
            return 0
        }
        if !options.has("q") {
            try await io.output.write(
                list(options.operands.isEmpty ? ShellOption.ofShopt : named, shell))
        }
        return shell.state.options.isSuperset(of: named) ? 0 : 1
    }

    private static let umask: Builtin = { shell, arguments, io in
        guard let word = try options(arguments, "", missing: "pS").operands.first else {
            try await io.output.write(String(shell.process.mask, radix: 8).zeroPadded(4) + "\n")
            return 0
        }
        guard let mode = FileMode.apply(word, to: 0o777 & ~shell.process.mask, isDirectory: false)
        else { throw ShellFailure("umask: \(word): invalid mode", status: 1, isFatal: false) }
        shell.process.mask = 0o777 & (word.first?.isNumber == true ? mode : ~mode)
        return 0
    }
}
