import GoCommandLine

/// What a command prints about itself: examples, subcommands, and each flag with its default.
///
/// Differs: kubectl's help has upstream's layout, but our own, shorter texts.
enum HelpText {
    static func of(_ command: CommandSpec, path: String) -> String {
        let isRoot = command.name == "kubectl"
        let name = isRoot ? "" : String(path.dropFirst("kubectl ".count))
        let texts = CommandTexts.entry(name)
        var parts = [command.summary + (command.summary.hasSuffix(".") ? "" : ".") + "\n"]
        if !command.aliases.isEmpty {
            let names = [command.name] + command.aliases
            parts.append("Aliases:\n\(names.joined(separator: ", "))\n")
        }
        if let texts, !texts.examples.isEmpty { parts.append(examples(texts.examples)) }
        parts += isRoot ? groups(command.subcommands) : subcommands(command.subcommands)
        if !command.flags.isEmpty { parts.append("Options:\n" + list(command.flags, name)) }
        parts.append(usage(command, path, texts))
        parts.append(advice(command, path))
        return parts.joined(separator: "\n")
    }

    private static func examples(_ lines: [String]) -> String {
        var text = "Examples:\n"
        for (index, line) in lines.enumerated() {
            if index > 0, line.hasPrefix("#") { text += "  \n" }
            text += "  \(line)\n"
        }
        return text
    }

    private static func usage(
        _ command: CommandSpec, _ path: String, _ texts: CommandTexts.Entry?
    ) -> String {
        if let texts { return "Usage:\n  kubectl \(texts.usage) [options]\n" }
        let rest = command.subcommands.isEmpty || command.body != nil ? "[flags]" : "SUBCOMMAND"
        return "Usage:\n  \(path) \(command.name == "kubectl" ? "[flags]" : rest) [options]\n"
    }

    private static func advice(_ command: CommandSpec, _ path: String) -> String {
        var text = ""
        if !command.subcommands.isEmpty {
            text = "Use \"\(path) <command> --help\" for more information about a given command.\n"
        }
        return text
            + "Use \"kubectl options\" for a list of global command-line options (applies to all"
            + " commands).\n"
    }

    // MARK: - Commands

    /// kubectl's top-level commands, grouped as in upstream's help.
    private static let groupNames: [(title: String, commands: [String])] = [
        ("Basic Commands (Beginner)", ["create", "expose", "run", "set"]),
        ("Basic Commands (Intermediate)", ["explain", "get", "edit", "delete"]),
        ("Deploy Commands", ["rollout", "scale", "autoscale"]),
        (
            "Cluster Management Commands",
            ["certificate", "cluster-info", "top", "cordon", "uncordon", "drain", "taint"]
        ),
        (
            "Troubleshooting and Debugging Commands",
            [
                "describe", "logs", "attach", "exec", "port-forward", "proxy", "cp", "auth",
                "debug",
                "events",
            ]
        ),
        ("Advanced Commands", ["diff", "apply", "patch", "replace", "wait", "kustomize"]),
        ("Settings Commands", ["label", "annotate", "completion"]),
    ]

    private static func groups(_ commands: [CommandSpec]) -> [String] {
        var rest = commands
        var parts: [String] = []
        for group in groupNames {
            let chosen = group.commands.compactMap { name in commands.first { $0.name == name } }
            rest.removeAll { group.commands.contains($0.name) }
            parts.append(group.title + ":\n" + list(chosen))
        }
        rest.sort { $0.name < $1.name }
        return parts + ["Other Commands:\n" + list(rest)]
    }

    private static func subcommands(_ commands: [CommandSpec]) -> [String] {
        if commands.isEmpty { return [] }
        return ["Available Commands:\n" + list(commands.sorted { $0.name < $1.name })]
    }

    private static func list(_ commands: [CommandSpec]) -> String {
        let width = max(13, commands.map(\.name.count).max() ?? 0)
        return commands.map { one in
            let padding = String(repeating: " ", count: width - one.name.count + 3)
            return "  \(one.name)\(padding)\(one.summary)\n"
        }.joined()
    }

    // MARK: - Flags

    /// What `kubectl options` prints.
    static var options: String {
        "The following options can be passed to any command:\n\n" + list(GlobalFlags.all, "")
    }

    private static func list(_ flags: [Flag], _ path: String) -> String {
        flags.sorted { $0.name < $1.name }.map { flag in
            let entry = FlagTexts.entry(flag.name, in: path)
            let standard = entry?.standard ?? flag.kind.zero
            return "    \(flag.displayName)=\(standard):\n\t\(text(of: flag, entry))\n"
        }.joined(separator: "\n")
    }

    /// A flag's description, or the reason why it has no effect here.
    private static func text(of flag: Flag, _ entry: FlagTexts.Entry?) -> String {
        let text = entry?.text ?? ""
        switch flag.treatment {
        case .actedOn: return text
        case .harmless(let reason): return "\(text) Changes nothing here: \(reason)."
        case .refused(let reason, let standard):
            let isSwitchedOff = standard == nil || standard == "false"
            let limit = isSwitchedOff ? "Not supported here" : "Nothing else is supported here"
            return "\(text) \(limit): \(reason)."
        }
    }
}

extension Flag.Kind {
    /// The zero value of this type. The help shows it as the default if the flag's help entry has no default.
    fileprivate var zero: String {
        switch self {
        case .bool: "false"
        case .string, .optional: "''"
        case .int: "0"
        case .duration: "0s"
        case .list, .array: "[]"
        }
    }
}
