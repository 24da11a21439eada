/// `kubectl completion`: the shell script that courses tell learners to source.
///
/// The script is only a comment, which says that completion is already built into the prompt.
enum KubectlCompletion {
    static let spec = CommandSpec(
        "completion", summary: "Output shell completion code for the specified shell", body: run)

    @Sendable private static func run(_ invocation: Invocation) async throws(KubectlError) {
        guard let shell = invocation.arguments.first else {
            throw invocation.usage("Shell not specified.")
        }
        guard invocation.arguments.count == 1 else {
            throw invocation.usage("Too many arguments. Expected only the shell type.")
        }
        guard ["bash", "fish", "powershell", "zsh"].contains(shell) else {
            throw invocation.usage("Unsupported shell type \"\(shell)\".")
        }
        try await invocation.print(
            "# This prompt completes the words of kubectl by itself: press Tab.\n")
    }
}
