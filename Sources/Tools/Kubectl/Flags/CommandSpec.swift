/// One command of kubectl, or a group of them.
struct CommandSpec: Sendable {
    typealias Body = @Sendable (Invocation) async throws(KubectlError) -> Void

    var name: String
    var aliases: [String]
    /// A few words for the list of commands.
    var summary: String
    var flags: [Flag]
    /// The required flags, in the order in which they are checked.
    var required: [String]
    var subcommands: [CommandSpec]
    /// The implementation; nil for a group that only has subcommands.
    var body: Body?
    /// If set, the command is refused for this reason, whatever its arguments are.
    var refusal: String?

    init(
        _ name: String, aliases: [String] = [], summary: String, flags: [Flag] = [],
        required: [String] = [], subcommands: [CommandSpec] = [], body: Body? = nil
    ) {
        self.name = name
        self.aliases = aliases
        self.summary = summary
        self.flags = flags
        self.required = required
        self.subcommands = subcommands
        self.body = body
    }

    /// A command that exists upstream and is refused here by name.
    static func refused(_ name: String, summary: String, why: String) -> CommandSpec {
        var spec = CommandSpec(name, summary: summary)
        spec.refusal = why
        return spec
    }

    func subcommand(_ word: String) -> CommandSpec? {
        subcommands.first { $0.name == word || $0.aliases.contains(word) }
    }
}

/// The command that a command line names, and the remaining words.
struct CommandResolution {
    var command: CommandSpec
    /// `kubectl create configmap`.
    var path: String
    var words: [String]

    /// Walks down the tree of commands past any flags, as cobra does.
    init(_ root: CommandSpec, _ words: [String]) {
        command = root
        path = root.name
        self.words = words
        while let position = Self.firstArgument(self.words, command.flags + GlobalFlags.all),
            let next = command.subcommand(self.words[position])
        {
            command = next
            path += " " + next.name
            self.words.remove(at: position)
        }
    }

    /// The position of the first word that is neither a flag nor a flag's value.
    private static func firstArgument(_ words: [String], _ flags: [Flag]) -> Int? {
        var index = 0
        while index < words.count {
            let word = words[index]
            if word == "--" { return nil }
            guard word.hasPrefix("-"), word != "-" else { return index }
            index += takesNext(word, flags) ? 2 : 1
        }
        return nil
    }

    /// Whether `word` is a flag whose value is the next word: `-n`, but neither `-A` nor `-n=web`.
    static func takesNext(_ word: String, _ flags: [Flag]) -> Bool {
        if word.hasPrefix("--") {
            let flag = flags.first { "--" + $0.name == word }
            return !word.contains("=") && flag?.valueIfBare == nil
        }
        guard word.hasPrefix("-"), word.count == 2 else { return false }
        return flags.first { $0.shorthand == word.last }?.valueIfBare == nil
    }
}
