import Simulation

extension Builtins {
    /// The `ProgramKind` of each builtin. A builtin that is not listed has the kind `.acts`.
    static let kinds: [String: ProgramKind] = [
        ":": .text, "true": .text, "false": .text, "echo": .text, "printf": .text, "test": .text,
        "[": .text, "read": .text,
        "pwd": .looks, "type": .looks, "history": .looks, "jobs": .looks, "dirs": .looks,
        ".": .launches, "source": .launches, "eval": .launches, "command": .launches,
        "builtin": .launches,
    ]
}
