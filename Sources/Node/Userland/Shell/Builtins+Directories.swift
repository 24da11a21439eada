import Machine
import Simulation

/// `cd`, `pwd`, and bash's stack of directories.
extension Builtins {
    static let directories: [String: Builtin] = [
        "cd": { shell, arguments, io in
            let options = try options(arguments, "L P", missing: "e@")
            guard options.operands.count < 2 || !shell.state.dialect.isBash else {
                throw ShellFailure("cd: too many arguments", status: 1, isFatal: false)
            }
            guard
                let target = options.operands.first == "-"
                    ? shell.state.previousDirectory
                    : options.operands.first ?? shell.state.value("HOME")
                        ?? shell.process.machine.user.home
            else {
                throw ShellFailure("cd: OLDPWD not set", status: 1, isFatal: false)
            }
            try shell.changeDirectory(
                to: options.has("P")
                    ? PathPrograms.canonical(shell.process, target) ?? target : target)
            if options.operands.first == "-" { try await io.output.write(target + "\n") }
            return 0
        },
        "pwd": { shell, arguments, io in
            let path = shell.process.workingDirectory
            try await io.output.write(
                (try options(arguments, "L P").has("P")
                    ? PathPrograms.canonical(shell.process, path) ?? path : path) + "\n")
            return 0
        },
        "pushd": stack, "popd": stack, "dirs": stack,
    ]

    private static let stack: Builtin = { shell, arguments, io in
        let name = arguments[0]
        let here = shell.process.workingDirectory
        if let word = arguments.dropFirst().first(where: {
            name != "pushd" || "+-".contains($0.prefix(1))
        }) {
            throw ShellFailure.unsupported("\(name) \(word)")
        }
        if name != "dirs" {
            guard let target = arguments.dropFirst().first ?? shell.state.directories.first else {
                throw ShellFailure(
                    "\(name): \(name == "popd" ? "directory stack empty" : "no other directory")",
                    status: 1, isFatal: false)
            }
            try shell.changeDirectory(to: target, by: name)
            shell.state.directories =
                (name == "pushd" ? [here] : [])
                + shell.state.directories.dropFirst(arguments.count == 1 ? 1 : 0)
        }
        try await io.output.write(
            ([shell.process.workingDirectory] + shell.state.directories).map(shell.abbreviated)
                .joined(separator: " ") + "\n")
        return 0
    }
}

extension Interpreter {
    fileprivate func changeDirectory(to target: String, by command: String = "cd") throws {
        if target.isEmpty { return }
        let path = process.resolve(target)
        do throws(FileError) {
            let status = try process.files.stat(path)
            if status.kind != .directory { throw .notDirectory }
            if !process.allows(status, 1) { throw .permissionDenied }
        } catch {
            let message =
                state.dialect.isBash
                ? "\(command): \(target): \(error.text)"
                : "cd: can't cd to \(target): \(error.text)"
            throw ShellFailure(message, status: state.dialect.isBash ? 1 : 2, isFatal: false)
        }
        state.previousDirectory = exchange(&process.workingDirectory, with: path)
        for (name, value) in [("OLDPWD", state.previousDirectory ?? ""), ("PWD", path)] {
            try assign(name, value)
            state.variables[name]?.isExported = true
        }
    }

    /// `path` with the home directory replaced by `~`.
    func abbreviated(_ path: String) -> String {
        let home = state.value("HOME") ?? process.machine.user.home
        return home.count > 1 && (path + "/").hasPrefix(home + "/")
            ? "~" + path.dropFirst(home.count) : path
    }
}
