import Machine
import Simulation

/// `sudo` and `man`: what people type on hosts by habit. Images have neither.
enum HostPrograms {
    static let all: [(String, any Program)] = [
        ("sudo", SmallProgram("[-EHin] [-u root] [VAR=value]... COMMAND", sudo)),
        ("man", SmallProgram("[SECTION] PAGE", man)),
    ]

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

    /// Shows how a program is called: there are no manual pages.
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
