/// Read-only commands: they change nothing in the cluster, in files or in the shell.
enum Look {
    private static let programs: Set<String> = [
        "cat", "clear", "date", "env", "grep", "head", "history", "less", "ls", "man", "more",
        "printenv", "pwd", "tail", "wc", "which", "why",
    ]
    private static let kubectlVerbs: Set<String> = [
        "api-resources", "api-versions", "cluster-info", "describe", "events", "explain", "get",
        "logs", "top", "version",
    ]

    static func isTyped(_ line: String) -> Bool {
        // What is written to a file, or goes on in the background, is more than a look.
        if line.contains(">") || line.contains("&") { return false }
        let stages = CommandWords(line).commands.joined()
        return !stages.isEmpty
            && stages.allSatisfy { words in
                guard let program = words.first else { return false }
                return program == "kubectl" ? isKubectlLook(words) : programs.contains(program)
            }
    }

    /// Whether a line only looks at objects, which change by themselves.
    static func isAtObjects(_ line: String) -> Bool {
        isTyped(line) && CommandWords(line).commands.first?.first?.first == "kubectl"
    }

    private static func isKubectlLook(_ words: [String]) -> Bool {
        let verb = words.dropFirst().first { kubectlVerbs.contains($0) || !$0.hasPrefix("-") }
        return verb.map(kubectlVerbs.contains) ?? false
    }
}
