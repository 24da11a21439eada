import Machine
import Simulation

/// `sudo`, `man`, `tput` and other commands that people habitually type on hosts. Images do not have them.
enum HostPrograms {
    static let all: [(String, any Program)] = [
        ("sudo", SmallProgram("[-EHin] [-u root] [VAR=value]... COMMAND", sudo)),
        ("man", SmallProgram("[SECTION] PAGE", man)),
    ]
    static let more: [(String, any Program)] = [
        ("tput", SmallProgram("cols | lines | bold | sgr0 | setaf N | ...", tput)),
        ("lsb_release", SmallProgram("[-aidrs]", release)),
        (
            "uuidgen",
            SmallProgram("") {
                try Options($0, "r,random").expectOperands(...0);
                return try await $0.succeed($0.simulation.secretRandom("uuidgen").uuid())
            }
        ),
        (
            "service",
            SmallProgram("NAME start|stop|restart|status") { call in
                try Options(call, "").expectOperands(2...2)
                return try await call.runProgram(["systemctl"] + call.arguments.reversed()) {
                    AppletFailure("systemctl: \($0.text)")
                }
            }
        ),
    ]

    private static func tput(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "")
        let name = try options.operand(0, "the capability")
        let size = call.process.streams.terminal?.size ?? TerminalSize()
        if let number = ["cols": size.columns, "lines": size.rows, "colors": 256][name] {
            return try await call.succeed(String(number))
        }
        var code = [
            "bold": "[1m", "smul": "[4m", "rmul": "[24m", "rev": "[7m", "sgr0": "(B\u{1b}[m",
            "clear": "[H\u{1b}[2J", "el": "[K", "civis": "[?25l", "cnorm": "[?12l\u{1b}[?25h",
            "sc": "7", "rc": "8", "cuu1": "[A", "dim": "[2m", "smso": "[7m", "rmso": "[27m",
        ][name]
        if let ground = ["setaf": 3, "setab": 4][name],
            let color = UInt8(options.operands.last ?? "")
        {
            code = color < 8 ? "[\(ground)\(color)m" : "[\(ground)8;5;\(color)m"
        }
        guard let code else { throw AppletFailure.unsupported("the capability \(name)") }
        try await call.write(("\u{1b}" + code).utf8)
        return 0
    }

    private static func release(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "a,all i,id d,description r,release c,codename s,short")
        let facts = (call.files.text("/etc/os-release") ?? "").split(separator: "\n").compactMap {
            $0.halves(at: "=")
        }
        for (letter, title, key) in [
            ("i", "Distributor ID", "NAME"), ("d", "Description", "PRETTY_NAME"),
            ("r", "Release", "VERSION_ID"), ("c", "Codename", "VERSION_CODENAME"),
        ]
        where options.last(of: letter, "a") != nil {
            try await call.print(
                (options.has("s") ? "" : title + ":\t")
                    + (facts.first { $0.0 == key }?.1.filter { $0 != "\"" } ?? "n/a"))
        }
        return 0
    }

    /// Just runs the command: the user on the master is already root.
    private static func sudo(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call.arguments, "EHinsSku:", long: ["preserve-env": "E", "login": "i", "user": "u"],
            stopsAtOperand: true)
        if let user = options["u"], user != call.process.machine.user.name {
            throw AppletFailure("unknown user \(user)")
        }
        var words = options.operands[...]
        var environment = call.process.environment
        while let word = words.first, let sign = word.firstIndex(of: "="), sign != word.startIndex {
            environment[String(word[..<sign])] = String(word[word.index(after: sign)...])
            words.removeFirst()
        }
        if words.isEmpty && (options.has("i") || options.has("s"))
            || words.filter({ $0 != "-" && $0 != "root" }) == ["su"]
        {
            words = options.has("i") || words.contains("-") ? ["bash", "--login"] : ["bash"]
        }
        guard let name = words.first else { throw AppletFailure("", showsUsage: true) }
        return try await call.runProgram(Array(words), environment: environment) { error in
            AppletFailure("\(name): command not found", status: error.exitCode)
        }
    }

    /// Prints a program's usage text, because there are no manual pages.
    private static func man(_ call: Call) async throws -> Int32 {
        var words = call.arguments.filter { !$0.hasPrefix("-") }
        if words.count > 1, Int(words[0]) != nil { words.removeFirst() }
        // The page of `kubectl get` is called kubectl-get.
        words = words.flatMap { $0.split(separator: "-").map(String.init) }
        guard let name = words.first else {
            throw AppletFailure("which page? For example: man kubectl")
        }
        if ["kubectl", "etcdctl"].contains(name) {
            return try await call.runProgram(words + ["--help"]) { error in
                AppletFailure("\(name): \(error.text)", status: error.exitCode)
            }
        }
        guard let applet = call.process.machine.programs[name] as? any Applet else {
            let advice =
                Builtins.table[name] != nil
                ? "it is a builtin of the shell; see: type \(name)"
                : "the words of this prompt: help"
            throw AppletFailure("no page for \(name); \(advice)", status: 16)
        }
        try await call.print("Usage: \(name) \(applet.help)")
        return 0
    }
}
