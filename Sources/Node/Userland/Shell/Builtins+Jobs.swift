package import Machine
import Simulation

/// Builtins about processes: jobs, signals, traps.
extension Builtins {
    static let jobs: [String: Builtin] = [
        "jobs": list,
        "wait": wait,
        "kill": kill,
        "trap": trap,
        "fg": resume, "bg": resume,
        "disown": { shell, arguments, _ in
            let options = try options(arguments, "a", missing: "hr")
            let numbers = try (options.operands.isEmpty ? ["%+"] : options.operands).map {
                try job($0, for: "disown", shell).number
            }
            shell.state.jobs.removeAll { options.has("a") || numbers.contains($0.number) }
            return 0
        },
        // The shell caches no paths, so `hash` only checks that the programs exist.
        "hash": { shell, arguments, _ in
            let missing = try options(arguments, "r", missing: "dlpt").operands.first {
                shell.process.programs(named: $0, path: shell.state.value("PATH") ?? "").isEmpty
                    && table[$0] == nil
            }
            if let missing {
                throw ShellFailure("hash: \(missing): not found", status: 1, isFatal: false)
            }
            return 0
        },
    ]

    private static let list: Builtin = { shell, arguments, io in
        let options = try options(arguments, "l p r s", missing: "nx")
        let jobs = shell.state.jobs.filter {
            options.has("r")
                ? $0.process.exitCode == nil && !$0.isStopped : !options.has("s") || $0.isStopped
        }
        try await io.output.write(
            jobs.map {
                options.has("p")
                    ? "\($0.process.process.id)\n" : shell.line(for: $0, showsID: options.has("l"))
            }.joined())
        shell.state.jobs.removeAll { $0.process.exitCode != nil }
        return 0
    }

    private static let resume: Builtin = { shell, arguments, io in
        guard shell.state.isInteractive else {
            throw ShellFailure("\(arguments[0]): no job control", status: 1, isFatal: false)
        }
        let word = arguments.dropFirst().first.map { $0.hasPrefix("%") ? $0 : "%" + $0 } ?? "%+"
        let job = try job(word, for: arguments[0], shell)
        try await io.output.write(
            arguments[0] == "fg" ? job.text + "\n" : "[\(job.number)]+ \(job.text) &\n")
        for stage in job.stages {
            shell.process.machine.processes.setStopped(false, stage.process.id)
        }
        guard arguments[0] == "fg" else { return 0 }
        shell.state.jobs.removeAll { $0.number == job.number }
        shell.state.currentText = job.text
        return try await shell.wait(for: job.stages).last ?? 0
    }

    private static let wait: Builtin = { shell, arguments, io in
        let options = try options(arguments, "n", missing: "fp")
        // A subshell can list its parent shell's jobs, but those jobs are not children of the subshell.
        let own = shell.state.jobs.filter { $0.process.process.parent == shell.process.id }
        let named = options.operands.map { word in
            find(word, shell).flatMap { job in own.first { $0.number == job.number } }
        }
        for (word, job) in zip(options.operands, named)
        where job == nil && shell.state.dialect.isBash {
            await shell.complain("wait: pid \(word) is not a child of this shell", io)
        }
        let targets = named.isEmpty ? own.filter { !$0.isStopped } : named.compactMap(\.self)
        while case let ended = targets.count(where: { $0.process.exitCode != nil }),
            ended < min(targets.count, options.has("n") ? 1 : .max)
        {
            // A trapped signal ends the wait, so that the trap can run.
            guard shell.pendingSignals.value.isEmpty else { return 143 }
            try await shell.changes.wait()
        }
        let ended = targets.filter { $0.process.exitCode != nil }.prefix(
            options.has("n") ? 1 : .max)
        shell.state.jobs.removeAll { job in ended.contains { $0.number == job.number } }
        return options.has("n")
            ? ended.first?.process.exitCode ?? 127
            : named.last.map { $0?.process.exitCode ?? 127 } ?? 0
    }

    private static func job(_ word: String, for command: String, _ shell: Interpreter) throws
        -> ShellState.Job
    {
        guard let job = find(word, shell) else {
            throw ShellFailure(
                "\(command): \(word == "%+" ? "current" : word): no such job", status: 1,
                isFatal: false)
        }
        return job
    }

    /// The job that `%1`, `%%` or a process number means.
    private static func find(_ word: String, _ shell: Interpreter) -> ShellState.Job? {
        if word == "%%" || word == "%+" || word == "%" { return shell.state.jobs.last }
        if word == "%-" { return shell.state.jobs.dropLast().last }
        if word.hasPrefix("%") {
            return shell.state.jobs.last {
                $0.number == Int(word.dropFirst()) || $0.text.hasPrefix(word.dropFirst())
            }
        }
        let id = Int(word)
        return shell.state.jobs.first { $0.process.process.id == id }
    }

    private static let kill: Builtin = { shell, arguments, io in
        let isBash = shell.state.dialect.isBash
        let words = try arguments.dropFirst().flatMap { word in
            word.hasPrefix("%")
                ? try job(word, for: "kill", shell).stages.filter { $0.exitCode == nil }.map {
                    String($0.process.id)
                } : [word]
        }
        let outcome = KillRequest.run(words, by: shell.process)
        if !outcome.output.isEmpty { try await io.output.write(outcome.output) }
        for error in outcome.errors {
            await shell.complainAsProgram(isBash ? error.bashText : error.ashText, io)
        }
        return outcome.errors.isEmpty ? 0 : 1
    }

    private static let trap: Builtin = { shell, arguments, io in
        let options = try options(arguments, "p", missing: "l")
        let words = options.operands
        guard let action = words.first, !options.has("p") else {
            for (name, action) in shell.state.traps.sorted(by: { $0.key < $1.key })
            where words.isEmpty || words.contains(where: { SignalName.canonical($0) ?? $0 == name })
            {
                try await io.output.write(
                    "trap -- \(Quoting.single(action)) \(shell.state.dialect.isBash && SignalName.all.contains(name) ? "SIG" : "")\(name)\n"
                )
            }
            return 0
        }
        let names = words.count == 1 ? words : Array(words.dropFirst())
        for word in names {
            if ["DEBUG", "RETURN"].contains(word) {
                throw ShellFailure.unsupported("trap: \(word)")
            }
            guard let name = word == "ERR" ? word : SignalName.canonical(word) else {
                throw ShellFailure(
                    "trap: \(word): invalid signal specification", status: 1, isFatal: false)
            }
            if action == "-" || words.count == 1 {
                shell.state.traps[name] = nil
                shell.setHandler(name, isSet: false)
            } else {
                shell.state.traps[name] = action
                shell.setHandler(name, isSet: true)
            }
        }
        return 0
    }
}

extension Interpreter {
    /// A job as `jobs` lists it.
    func line(for job: ShellState.Job, showsID: Bool = false) -> String {
        let mark =
            job.number == state.jobs.last?.number
            ? "+" : job.number == state.jobs.dropLast().last?.number ? "-" : " "
        let status =
            job.process.exitCode.map { $0 == 0 ? "Done" : $0 == 143 ? "Terminated" : "Exit \($0)" }
            ?? (job.isStopped ? "Stopped" : "Running")
        let ending = status == "Running" && process.hasGNUTools && state.dialect.isBash ? " &" : ""
        return
            "[\(job.number)]\(mark)  \(showsID ? "\(job.process.process.id) " : "")\(status.leftAligned(24))\(job.text)\(ending)\n"
    }

    /// Installs a handler for a signal, or restores the default action.
    func setHandler(_ name: String, isSet: Bool) {
        guard let signal = SignalName.signal(name), signal != .kill else { return }
        guard isSet else { return process.handle(signal, nil) }
        process.handle(signal) { [pendingSignals, changes] in
            pendingSignals.value.append(signal)
            changes.wakeAll()
        }
    }
}

/// Names and numbers of signals.
package enum SignalName {
    /// The names, in signal number order from 1. Source: Linux signal(7) on x86.
    static let all = [
        "HUP", "INT", "QUIT", "ILL", "TRAP", "ABRT", "BUS", "FPE", "KILL", "USR1", "SEGV", "USR2",
        "PIPE", "ALRM", "TERM", "STKFLT", "CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG",
        "XCPU", "XFSZ", "VTALRM", "PROF", "WINCH", "POLL", "PWR", "SYS",
    ]

    /// Normalizes a signal name: `TERM`, `SIGTERM`, `term` and `15` become `TERM`, and `0` becomes `EXIT`.
    package static func canonical(_ word: String) -> String? {
        if let number = Int(word) {
            if number == 0 { return "EXIT" }
            return (1...all.count).contains(number) ? all[number - 1] : nil
        }
        let upper = word.uppercased()
        let name = upper.hasPrefix("SIG") ? String(upper.dropFirst(3)) : upper
        return name == "EXIT" || all.contains(name) ? name : nil
    }

    package static func signal(_ name: String) -> Signal? {
        guard let index = all.firstIndex(of: name) else { return nil }
        return Signal(rawValue: index + 1)
    }
}

/// The implementation of `kill`, shared by the builtin and the program.
enum KillRequest {
    enum Failure {
        case noSuchProcess(Int)
        case notPermitted(Int)
        case notANumber(String)
        case badSignal(String)
        case unsupportedSignal(String)
        case usage

        var ashText: String {
            switch self {
            case .noSuchProcess(let id): "can't kill pid \(id): No such process"
            case .notPermitted(let id): "can't kill pid \(id): Operation not permitted"
            case .notANumber(let word): "invalid number '\(word)'"
            case .badSignal(let word): "bad signal name '\(word)'"
            case .unsupportedSignal(let name): "signal \(name) is not supported by Kubarium"
            case .usage: "you need to specify whom to kill"
            }
        }

        var bashText: String {
            switch self {
            case .noSuchProcess(let id): "kill: (\(id)) - No such process"
            case .notPermitted(let id): "kill: (\(id)) - Operation not permitted"
            case .notANumber(let word):
                "kill: \(word): arguments must be process or job IDs"
            case .badSignal(let word): "kill: \(word): invalid signal specification"
            case .unsupportedSignal(let name): "kill: signal \(name) is not supported by Kubarium"
            case .usage: "kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec"
            }
        }
    }

    static func run(
        _ words: [String], by sender: Process
    ) -> (output: String, errors: [Failure]) {
        let processes = sender.machine.processes
        var words = words[...]
        var name = "TERM"
        if let option = words.first, option.hasPrefix("-"), option.utf8.count > 1, option != "--" {
            words.removeFirst()
            if option == "-l" { return (list(words.first), []) }
            var word = String(option.dropFirst())
            if word == "s" || word == "n" { word = words.popFirst() ?? "" }
            guard word == "0" || SignalName.canonical(word) != nil else {
                return ("", [.badSignal(word)])
            }
            name = SignalName.canonical(word) ?? "EXIT"
        }
        if words.first == "--" { words.removeFirst() }
        if words.isEmpty { return ("", [.usage]) }
        var errors: [Failure] = []
        for word in words {
            guard let id = Int(word) else {
                errors.append(.notANumber(word))
                continue
            }
            if let target = processes[id], !sender.credentials.maySignal(target.process.credentials)
            {
                errors.append(.notPermitted(id))
            } else if name == "EXIT" {
                if processes[id] == nil { errors.append(.noSuchProcess(id)) }
            } else if let signal = SignalName.signal(name) {
                if !processes.signal(id, signal) { errors.append(.noSuchProcess(id)) }
            } else {
                errors.append(.unsupportedSignal(name))
            }
        }
        return ("", errors)
    }

    private static func list(_ word: String?) -> String {
        if let word {
            guard let number = Int(word) else {
                return SignalName.all.firstIndex(of: word.uppercased()).map { "\($0 + 1)\n" } ?? ""
            }
            let plain = number > 128 ? number - 128 : number
            return (SignalName.canonical(String(plain)) ?? "") + "\n"
        }
        return SignalName.all.enumerated().map { index, name in
            "\(String(index + 1).rightAligned(2))) \(name)\n"
        }.joined()
    }
}
