import Machine
import Simulation

/// `env` and `printenv`: the environment, shown or changed for a program.
struct EnvProgram: Applet {
    static let usage = "[-i0] [-u NAME] [NAME=VALUE]... [PROG ARGS]"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call, "i,ignore-environment u,unset= 0,null C,chdir=", stopsAtOperand: true)
        if let folder = options["C"] {
            call.process.workingDirectory = call.process.resolve(folder)
        }
        var environment = options.has("i") ? [:] : call.process.environment
        for name in options.all("u") { environment[name] = nil }
        var words = options.operands[...]
        if words.first == "-" {
            environment = [:]
            words.removeFirst()
        }
        while let word = words.first, let sign = word.firstIndex(of: "=") {
            environment[String(word[..<sign])] = String(word[word.index(after: sign)...])
            words.removeFirst()
        }
        guard let program = words.first else {
            let end = options.has("0") ? "\0" : "\n"
            try await call.write(environment.listing().map { $0 + end }.joined().utf8)
            return 0
        }
        return try await call.runProgram(Array(words), environment: environment) { error in
            AppletFailure(
                call.says(gnu: "", busyBox: "can't execute ") + "'\(program)': \(error.text)",
                status: error.exitCode)
        }
    }

}

/// `printenv`.
struct PrintenvProgram: Applet {
    static let usage = "[VARIABLE]..."

    func main(_ call: Call) async throws -> Int32 {
        let names = try Options(call, "").operands
        if names.isEmpty {
            try await call.print(call.process.environment.listing())
            return 0
        }
        var status: Int32 = 0
        for name in names {
            if let value = call.process.environment[name] {
                TypedWork.noteRead(.variable(name: name, value: value))
                try await call.print(value)
            } else {
                status = 1
            }
        }
        return status
    }
}

extension Environment {
    /// `NAME=VALUE` for each variable. Also records that the current program has read the variables.
    fileprivate func listing() -> [String] {
        map { name, value in
            TypedWork.noteRead(.variable(name: name, value: value))
            return "\(name)=\(value)"
        }
    }
}

extension LaunchError {
    var text: String {
        switch self {
        case .notInPath, .noSuchFile, .noInterpreter: "No such file or directory"
        case .isDirectory, .permissionDenied: "Permission denied"
        case .execFormat: "Exec format error"
        }
    }

    var exitCode: Int32 {
        switch self {
        case .notInPath, .noSuchFile, .noInterpreter: 127
        case .isDirectory, .permissionDenied, .execFormat: 126
        }
    }
}

extension Call {
    /// Starts a program and waits for it; `failure` builds the error if it cannot be started.
    func runProgram(
        _ words: [String], environment: Environment? = nil, input: (any ByteSource)? = nil,
        output: (any ByteSink)? = nil,
        on machine: SimulatedMachine? = nil, failure: (LaunchError) -> AppletFailure
    ) async throws -> Int32 {
        let child = try await start(
            words, environment: environment, input: input, output: output, on: machine,
            failure: failure)
        do { return try await child.wait() } catch {
            child.signal(.hangUp)
            throw error
        }
    }

    func start(
        _ words: [String], environment: Environment? = nil, input: (any ByteSource)? = nil,
        output: (any ByteSink)? = nil,
        on machine: SimulatedMachine? = nil, failure: (LaunchError) -> AppletFailure
    ) async throws -> RunningProcess {
        try await flush()
        let executable: Executable
        do throws(LaunchError) { executable = try process.executable(for: words) } catch {
            throw MissingPrograms.refusal(of: words.first ?? "", on: process.machine).map {
                AppletFailure($0, status: 127)
            } ?? failure(error)
        }
        guard process.machine.processes.all.count < ShellLimits.processes else {
            throw AppletFailure("can't fork: Resource temporarily unavailable")
        }
        try await process.work.pass(ShellLimits.programStart)
        return process.start(
            executable, environment: environment, input: input, output: output, on: machine)
    }
}
