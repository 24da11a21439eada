import Simulation

extension Builtins {
    /// The builtins that change nothing in the shell, or report it. All others act.
    static let kinds: [String: ProgramKind] = [
        ":": .text, "true": .text, "false": .text, "echo": .text, "printf": .text, "test": .text,
        "[": .text, "read": .text,
        "pwd": .looks, "type": .looks, "history": .looks, "jobs": .looks, "dirs": .looks,
        ".": .launches, "source": .launches, "eval": .launches, "command": .launches,
        "builtin": .launches,
    ]
}
