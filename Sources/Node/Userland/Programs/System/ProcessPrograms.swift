import Machine
import Simulation

/// `ps`, `kill`, `killall`, `pkill`, `pgrep`, `top`, `uptime`, `free`, `nproc`, `whoami`, `groups`, `timeout`, `time`,
/// `nohup`: programs for processes and the machine.
enum ProcessPrograms {
    static let all: [(String, any Program)] =
        [
            ("ps", PsProgram()), ("kill", SmallProgram(kill)),
            ("killall", SmallProgram(killall)),
            ("pkill", SmallProgram(killall)), ("pgrep", SmallProgram(killall)),
            ("pidof", SmallProgram(killall)), ("top", SmallProgram(top)),
            ("uptime", SmallProgram(uptime)), ("free", SmallProgram(free)),
            (
                "nproc",
                SmallProgram { call in
                    _ = try Options(call, "all")
                    try await call.print(String(call.process.machine.hardware.cpus))
                    return 0
                }
            ),
            (
                "whoami",
                SmallProgram { call in
                    try await call.print(call.process.machine.user.name)
                    return 0
                }
            ),
            (
                "groups",
                SmallProgram { call in
                    try await call.print(call.process.machine.user.groupName)
                    return 0
                }
            ),
            ("timeout", SmallProgram("[-s SIG] [-k KILL_SECS] SECS PROG ARGS", timeout)),
            (
                "clear",
                SmallProgram { call in
                    try await call.write("\u{1B}[H\u{1B}[J".bytes)
                    return 0
                }
            ),
            (
                "tty",
                SmallProgram { call in
                    let isTerminal = call.process.streams.terminal != nil
                    try await call.print(isTerminal ? "/dev/pts/0" : "not a tty")
                    return isTerminal ? 0 : 1
                }
            ),
            ("sync", SmallProgram { _ in 0 }),
            (
                "nohup",
                SmallProgram { call in
                    try await call.runProgram(Options(call, "", stopsAtOperand: true).operands) {
                        error in
                        AppletFailure(
                            "can't execute '\(call.arguments.first ?? "")': \(error.text)",
                            status: 127)
                    }
                }
            ),
        ]
        + refused.map { name, reason in
            (name, SmallProgram { _ in throw AppletFailure(reason) } as any Program)
        }

    /// Programs that learners try and that the simulation cannot support.
    private static let refused: [(String, String)] = [

        ("ssh", "containers cannot log in to machines; use ssh on the master"),
        ("telnet", "not supported by Kubarium; use nc"),
    ]

    private static func kill(_ call: Call) async throws -> Int32 {
        let outcome = KillRequest.run(call.arguments, by: call.process)
        try await call.write(outcome.output.bytes)
        for error in outcome.errors { try await call.warn(error.ashText) }
        return outcome.errors.isEmpty ? 0 : 1
    }

    private static func killall(_ call: Call) async throws -> Int32 {
        let isPattern = call.name == "pkill" || call.name == "pgrep"
        let named =
            call.name.contains("kill")
            ? call.arguments.first.flatMap {
                $0.hasPrefix("-") ? SignalName.canonical(String($0.dropFirst())) : nil
            } : nil
        let table =
            isPattern
            ? "f,full x,exact n,newest o,oldest c,count v,inverse P,parent= u,euid= "
                + (call.name == "pgrep" ? "l,list-name a,list-full" : "signal=")
            : call.name == "pidof" ? "s" : "q,quiet signal,s="
        let options = try Options(call.arguments.dropFirst(named == nil ? 0 : 1), table: table)
        let name = options["signal"].map { SignalName.canonical($0) ?? $0 } ?? named ?? "TERM"
        guard let signal = SignalName.signal(name) else {
            throw AppletFailure.unsupported("the signal \(name)")
        }
        try options.expectOperands(
            (options.last(of: "P", "u") == nil ? 1 : 0)...(isPattern ? 1 : .max))
        let pattern =
            isPattern
            ? options.operands.first.flatMap { TextPattern(options.has("x") ? "^(\($0))$" : $0) }
            : nil
        var found = call.process.machine.processes.visible.filter { entry in
            let name =
                options.has("f")
                ? entry.arguments.joined(separator: " ") : Path.name(entry.arguments.first ?? "")
            let isNamed =
                pattern?.isFound(in: name)
                ?? (options.operands.isEmpty || options.operands.contains(name))
            return entry.id != call.process.id
                && (isNamed && [nil, String(entry.parent)].contains(options["P"])
                    && [nil, entry.user].contains(options["u"])) != options.has("v")
        }
        if let end = options.last(of: "n", "o") {
            found.sort { ($0.started, $0.id) < ($1.started, $1.id) }
            found = Array(end == "n" ? found.suffix(1) : found.prefix(1))
        }
        if options.has("c") {
            try await call.print(String(found.count))
        } else if call.name == "pgrep" {
            try await call.print(
                found.map {
                    String($0.id)
                        + (options.has("a")
                            ? " " + $0.arguments.joined(separator: " ")
                            : options.has("l") ? " " + Path.name($0.arguments.first ?? "") : "")
                })
        } else if call.name == "pidof", !found.isEmpty {
            try await call.print(
                found.reversed().prefix(options.has("s") ? 1 : .max).map { String($0.id) }.joined(
                    separator: " "))
        }
        var isDenied = false
        for entry in found where call.name.contains("kill") {
            guard let target = call.process.machine.processes[entry.id] else { continue }
            if call.process.credentials.maySignal(target.process.credentials) {
                target.signal(signal)
            } else {
                isDenied = true
                try await call.warn(KillRequest.Failure.notPermitted(entry.id).ashText)
            }
        }
        if found.isEmpty, call.name == "killall", !options.has("q") {
            throw AppletFailure("\(options.operands[0]): no process killed")
        }
        return found.isEmpty || isDenied ? 1 : 0
    }

    private static func top(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "b n= d=")
        let rounds = try options.number("n") ?? .max
        let delay = try options.number("d") ?? 5
        let memory = call.process.machine.hardware.memoryBytes / 1024
        for round in 0..<max(1, rounds) {
            if round > 0 { try await call.sleep(.seconds(max(1, delay))) }
            let used = memory / 4
            try await call.print(
                "Mem: \(used)K used, \(memory - used)K free, 3412K shrd, 41216K buff, 1048576K cached"
            )
            let machine = call.process.machine
            func percent(_ cpus: Double) -> Int {
                Int((cpus * 100 / Double(machine.hardware.cpus)).rounded())
            }
            let user = min(2 + percent(machine.processes.hostLoad), 99)
            try await call.print(
                "CPU: \(String(user).rightAligned(3))% usr   1% sys   0% nic \(String(max(0, 98 - user)).rightAligned(3))% idle   0% io   0% irq   0% sirq"
            )
            try await call.print(
                "Load average: \(machine.processes.loadAverages.joined(separator: " ")) 1/512 \(call.process.id)"
            )
            try await call.print("  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND")
            let rows = machine.processes.visible.map {
                (entry: $0, share: percent(call.work(of: $0)?.load ?? 0))
            }
            for (entry, share) in rows.sorted(by: { $0.share > $1.share }) {
                let state = call.stateLetter(of: entry)
                try await call.print(
                    "\(String(entry.id).rightAligned(5)) \(String(entry.parent).rightAligned(5)) "
                        + "\(entry.user.leftAligned(8)) \(state)     4404   0%   0 \(String(share).rightAligned(3))% "
                        + entry.arguments.joined(separator: " "))
            }
            try await call.flush()
        }
        return 0
    }

    /// Every machine booted on the day before the cluster's clock starts.
    private static let bootInstant =
        CivilTime(year: 2023, month: 3, day: 14, hour: 22, minute: 10).instant

    private static func uptime(_ call: Call) async throws -> Int32 {
        _ = try Options(call, "")
        let now = call.simulation.now
        let time = CivilTime(now, secondsFromUTC: call.process.secondsFromUTC)
        let seconds = bootInstant.duration(to: now).components.seconds
        let days = seconds / 86_400
        let hours = seconds / 3600 % 24
        let minutes = seconds / 60 % 60
        let upText =
            "\(days) day\(days == 1 ? "" : "s"), \(String(hours).rightAligned(2)):\(padded(Int(minutes), 2))"
        try await call.print(
            " \(TimeFormat.render(time, "%H:%M:%S")) up \(upText),  load average: "
                + call.process.machine.processes.loadAverages.joined(separator: ", "))
        return 0
    }

    private static func free(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "b,bytes k,kibi m,mebi g,gibi h,human")
        let total = call.process.machine.hardware.memoryBytes
        let used = total / 4
        let shared = 3 << 20
        let cache = total / 8
        func amount(_ bytes: Int) -> String {
            if options.has("h") {
                return HumanSize.render(bytes, call)
                    + call.says(gnu: bytes < 1024 ? "B" : "i", busyBox: "")
            }
            let unit =
                options.has("b")
                ? 1 : options.has("m") ? 1 << 20 : options.has("g") ? 1 << 30 : 1024
            return String(bytes / unit)
        }
        func row(_ name: String, _ cells: [Int]) -> String {
            name.leftAligned(7) + cells.map { amount($0).rightAligned(12) }.joined()
        }
        try await call.print(
            "              total        used        free      shared  buff/cache   available")
        try await call.print(
            row("Mem:", [total, used, total - used - cache, shared, cache, total - used]))
        let swap = HostKernel(call.files).swap == nil ? 0 : HostKernel.swapArea.size
        try await call.print(row("Swap:", [swap, 0, swap]))
        return 0
    }

    private static func timeout(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call, "s,signal= k,kill-after= preserve-status foreground", stopsAtOperand: true)
        try options.expectOperands(2..., status: call.isGNU ? 125 : 1)
        let limits = try ([options.operands[0]] + options.all("k")).map { word in
            guard let seconds = SleepProgram.seconds(word) else {
                throw AppletFailure(
                    "invalid time interval '\(word)'", status: 125, showsUsage: true)
            }
            return Duration.seconds(seconds == 0 ? 6e9 : min(seconds, 6e9))
        }
        guard let signal = SignalName.canonical(options["s"] ?? "TERM").flatMap(SignalName.signal)
        else { throw AppletFailure.unsupported("the signal \(options["s"] ?? "")") }
        let words = Array(options.operands.dropFirst())
        let child = try await call.start(words) {
            AppletFailure(
                "\(call.says(gnu: "failed to run command", busyBox: "can't execute")) '\(words[0])': \($0.text)",
                status: $0.exitCode)
        }
        defer { child.signal(.hangUp) }
        if let code = try await TimeLimit.run(
            call.simulation, limits[0], { try await child.wait() })
        {
            return code
        }
        child.signal(signal)
        if limits.count > 1,
            try await TimeLimit.run(call.simulation, limits[1], { try await child.wait() }) == nil
        {
            child.signal(.kill)
        }
        let code = try await child.wait()
        return call.isGNU && code != 137 && !options.has("preserve-status") ? 124 : code
    }
}
