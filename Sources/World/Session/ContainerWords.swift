import Machine
import Userland

/// Lets a learner run the session's own programs from a container's shell, although the image lacks those programs.
///
/// Only a simple command is accepted, since the rest of a compound line would also run on the master.
package struct ContainerWords: Sendable {
    package static let names: Set<String> = [
        "clock", "crash", "draw", "heal", "partition", "power", "race", "restart", "step",
        "terminal",
        "timeline", "trace", "traffic", "why",
    ]

    /// The master's login shell.
    let login: Process
    let control: SessionControl

    /// Runs `line` on the master if it calls one of these programs. Returns false if `shell` should run it.
    func run(_ line: String, typedIn shell: ShellSession, at terminal: SessionTerminal) async
        -> Bool
    {
        guard !shell.wantsMore,
            let name = line.split(separator: " ").first.map(String.init), Self.names.contains(name),
            line.allSatisfy({ $0.isLetter || $0.isNumber || " -_./=:,".contains($0) }),
            !(shell.value("PATH") ?? "").split(separator: ":").contains(where: {
                shell.process.files.exists("\($0)/\(name)")
            })
        else { return false }
        _ = await control.run(at: terminal) {
            await ShellSession(process: login, dialect: .bash)
                .runInterruptibly(line: line, terminal: terminal)
        }
        return true
    }
}
