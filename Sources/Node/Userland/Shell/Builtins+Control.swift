import Machine
import Simulation

/// Builtins that change the flow of control.
extension Builtins {
    static let control: [String: Builtin] = [
        "break": { shell, arguments, _ in
            guard shell.state.loopDepth > 0 else { return 0 }
            throw Unwind.leaveLoop(levels: try count(arguments, shell))
        },
        "continue": { shell, arguments, _ in
            guard shell.state.loopDepth > 0 else { return 0 }
            throw Unwind.nextTurn(levels: try count(arguments, shell))
        },
        "return": { shell, arguments, _ in
            guard shell.state.callDepth > 0 || !shell.state.dialect.isBash else {
                throw ShellFailure(
                    "return: can only `return' from a function or sourced script", isFatal: false)
            }
            throw Unwind.leaveFunction(try status(arguments, shell))
        },
        "exit": { shell, arguments, _ in throw Unwind.exit(try status(arguments, shell)) },
        "eval": { shell, arguments, io in
            do {
                return try await shell.runText(
                    arguments.dropFirst().joined(separator: " "), io, line: shell.state.line)
            } catch var failure as ShellFailure {
                failure.isFatal = failure.isFatal && !shell.state.dialect.isBash
                throw failure
            }
        },
        "exec": { shell, arguments, io in
            let words = try options(arguments, "", missing: "acl").operands
            let executable: Executable
            do { executable = try shell.executable(words) } catch let failure
                as ShellFailure
            { throw ShellFailure("exec: \(failure.message)", status: failure.status) }
            return try await shell.replace(
                with: executable, environment: shell.state.environment, io)
        },
        ".": source,
        "source": source,
    ]

    private static func count(_ arguments: [String], _ shell: Interpreter) throws -> Int {
        guard arguments.count > 1 else { return 1 }
        guard let count = Int(arguments[1]), count > 0 else {
            throw ShellFailure("\(arguments[0]): Illegal number: \(arguments[1])")
        }
        return count
    }

    private static func status(_ arguments: [String], _ shell: Interpreter) throws -> Int32 {
        guard arguments.count > 1 else { return shell.state.lastStatus }
        guard let value = Int(arguments[1]) else {
            if shell.state.dialect.isBash {
                throw ShellFailure("\(arguments[0]): \(arguments[1]): numeric argument required")
            }
            throw ShellFailure("\(arguments[0]): Illegal number: \(arguments[1])")
        }
        return Int32(truncatingIfNeeded: value & 255)
    }

    private static let source: Builtin = { shell, arguments, io in
        guard arguments.count > 1 else {
            throw ShellFailure(
                shell.state.dialect.isBash
                    ? "\(arguments[0]): filename argument required"
                    : "\(arguments[0]): filename argument required", isFatal: false)
        }
        let folders =
            arguments[1].contains("/") ? [] : shell.state.value("PATH")?.split(separator: ":") ?? []
        let found = folders.map { "\($0)/\(arguments[1])" }.first { path in
            (try? shell.process.files.stat(shell.process.resolve(path)))?.kind == .file
        }
        let name = found ?? arguments[1]
        let content: [UInt8]
        do throws(FileError) { content = try await shell.process.readFileOrInput(name) } catch {
            throw ShellFailure(
                shell.state.dialect.isBash
                    ? "\(name): \(error.text)"
                    : name.contains("/")
                        ? "\(arguments[0]): can't open '\(name)': \(error.text)"
                        : "\(arguments[0]): \(name): not found",
                status: shell.state.dialect.isBash ? 1 : 2, isFatal: !shell.state.dialect.isBash)
        }
        let positional = shell.state.positional
        if arguments.count > 2 { shell.state.positional = Array(arguments.dropFirst(2)) }
        defer { if arguments.count > 2 { shell.state.positional = positional } }
        let outerFiles = shell.state.variables["BASH_SOURCE"]
        shell.state.enter(file: name)
        defer { shell.state.variables["BASH_SOURCE"] = outerFiles }
        do { return try await shell.runText(text(content), io) } catch Unwind.leaveFunction(
            let status)
        {
            return status
        }
    }
}
