import Encoding
import Simulation

/// A resolved command line, ready to run: the program and its final arguments.
///
/// ```
///   ls -l     PATH=/bin   ▶ /bin/ls     "#!program ls"     ▶ program ls,  arguments ls -l
///   /run.sh x             ▶ /run.sh     "#!/bin/sh"        ▶ program sh,  arguments /bin/sh /run.sh x
/// ```
package struct Executable: Sendable {
    package var program: any Program
    /// The arguments. The first one is the name under which the program was called.
    package var arguments: [String]

    package init(program: any Program, arguments: [String]) {
        self.program = program
        self.arguments = arguments
    }
}

/// Why a command could not be started; each case holds the affected name or path.
package enum LaunchError: Error, Hashable, Sendable {
    /// The command was not found in any directory of PATH.
    case notInPath(String)
    case noSuchFile(String)
    case permissionDenied(String)
    case isDirectory(String)
    /// The file is neither a script nor one of the simulation's programs.
    case execFormat(String)
    /// The interpreter in the script's `#!` line is missing, as happens with CR LF line ends.
    case noInterpreter(String)

    /// The error as runc reports it: `exec: "foo": executable file not found in $PATH`.
    package var runtimeText: String {
        switch self {
        case .notInPath(let name): "exec: \"\(name)\": executable file not found in $PATH"
        case .noSuchFile(let path): "exec: \"\(path)\": stat \(path): no such file or directory"
        case .permissionDenied(let path): "exec: \"\(path)\": permission denied"
        case .isDirectory(let path): "exec: \"\(path)\": is a directory"
        case .execFormat(let path): "exec \(path): exec format error"
        case .noInterpreter(let path): "exec \(path): no such file or directory"
        }
    }
}

extension SimulatedMachine {
    /// The search path if `PATH` is not set.
    package static let defaultPath =
        "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

    /// The maximum length of a chain of `#!` interpreters.
    private static let interpreterLimit = 4

    /// How many bytes of the first line are checked to detect a binary file. Source: bash
    /// `check_binary_file`.
    private static let binaryCheckBytes = 80

    /// Finds the program that `arguments` name.
    ///
    /// `shell` runs a text file that has no `#!` line. Shells and `env` pass a shell here; a
    /// container runtime does not.
    package func executable(
        for arguments: [String], path: String, workingDirectory: String, shell: String? = nil
    ) throws(LaunchError) -> Executable {
        let name = arguments.first ?? ""
        let found = try find(name, path: path, workingDirectory: workingDirectory)
        do {
            return try load(
                found, as: name, arguments: arguments, shell: shell,
                interpretersLeft: Self.interpreterLimit)
        } catch {
            if case .execFormat = error {
                let file = found.parts(between: "/").last ?? name
                TypedWork.noteRefusedStart(of: file, arguments: arguments, on: place)
            }
            throw error
        }
    }

    /// The path of `command`. A name without a slash is searched in the directories of `path`.
    ///
    /// - Throws: `.permissionDenied` if files of that name exist but are not executable.
    package func find(
        _ command: String, path: String, workingDirectory: String
    ) throws(LaunchError) -> String {
        if command.contains("/") {
            return command.hasPrefix("/") ? command : Path.join(workingDirectory, command)
        }
        guard !command.isEmpty else { throw .notInPath(command) }
        var isForbidden = false
        for directory in path.parts(between: ":") {
            let base = directory.isEmpty ? workingDirectory : directory
            let candidate = Path.join(base, command)
            guard let status = try? files.stat(candidate), status.kind != .directory else {
                continue
            }
            if status.mode & 0o111 != 0 { return candidate }
            isForbidden = true
        }
        if !isForbidden { noteMissing(command) }
        throw isForbidden ? .permissionDenied(command) : .notInPath(command)
    }

    /// Notes a gap if a scenario's script calls `program` and the host lacks it.
    ///
    /// Typed commands are ignored: a person may mistype a name, but a script's author had the program installed.
    package func noteMissing(_ program: String) {
        if !isContainer, GapLog.script != nil {
            simulation.gaps.note(.package(program), on: hostname)
        }
    }

    private func load(
        _ path: String, as name: String, arguments: [String], shell: String?,
        interpretersLeft: Int
    ) throws(LaunchError) -> Executable {
        guard interpretersLeft > 0 else { throw .execFormat(path) }
        let firstLine = try firstLine(path, as: name)
        let words = firstLine.dropFirst(2).split(separator: " ", maxSplits: 1).map(String.init)
        if firstLine.hasPrefix("#!program ") {
            guard words.count == 2, let program = programs.reporting(words[1]) else {
                throw .execFormat(path)
            }
            return Executable(program: program, arguments: arguments)
        }
        var interpreter = words
        if !firstLine.hasPrefix("#!") || words.isEmpty {
            // A zero byte in the first line marks a binary file, such as an archive or a real
            // program.
            guard let shell, !firstLine.utf8.prefix(Self.binaryCheckBytes).contains(0) else {
                throw .execFormat(path)
            }
            interpreter = [shell]
        }
        guard files.exists(interpreter[0]) else { throw .noInterpreter(path) }
        return try load(
            interpreter[0], as: name,
            arguments: interpreter + [
                interpretersLeft == Self.interpreterLimit && name.contains("/") ? name : path
            ] + arguments.dropFirst(),
            shell: shell, interpretersLeft: interpretersLeft - 1)
    }

    private func firstLine(_ path: String, as name: String) throws(LaunchError) -> String {
        do throws(FileError) {
            let place = try files.walk(path)
            let status = place.status
            if status.kind == .directory { throw .isDirectory }
            if status.mode & 0o111 == 0 || place.isNoExec { throw .permissionDenied }
            // The kernel reads this file, so the read is not an effect of the typed command.
            let content = try TypedWork.apart { () throws(FileError) in try files.read(path) }
            let line = content.prefix(256).prefix { $0 != UInt8(ascii: "\n") }
            return String(decoding: line, as: UTF8.self)
        } catch {
            switch error {
            case .isDirectory: throw .isDirectory(name)
            case .permissionDenied: throw .permissionDenied(name)
            default: throw .noSuchFile(name)
            }
        }
    }
}
