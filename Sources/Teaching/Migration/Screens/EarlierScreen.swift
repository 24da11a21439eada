import Labs
import Session
import Transcript

/// Adapts hand-ins that learners copied from the terminal in releases 1 and 2.
enum EarlierScreen {
    /// Rewrites the commands in `text` so that they give the same output today. Returns nil if the
    /// text does not come from release 1 or 2.
    ///
    /// In those releases, typing one of Kubarium's commands such as `trace` in a container's shell
    /// gave `not found`. Today the command works there, but only at the start of a line. Putting
    /// `true; ` before the command therefore reproduces the error.
    static func migrated(_ text: String) -> String? {
        let stored = CopiedText.lines(of: text)
        guard isOfTheseReleases(stored) else { return nil }
        var lines = stored
        for index in stored.indices.dropLast() where stored[index + 1].hasSuffix("not found") {
            guard let (prompt, command) = Prompt.split(stored[index]), !prompt.isHost,
                ContainerWords.names.contains(PromptWord.firstWord(of: command))
            else { continue }
            lines[index] = String(stored[index].dropLast(command.count)) + "true; " + command
        }
        return lines == stored ? text : lines.joined(separator: "\n") + "\n"
    }

    /// Replaces the reply that `partition` gave in releases up to 5 with the current reply.
    static func reworded(_ text: String) -> String {
        text.replacing("the network is parted: ", with: "the network is partitioned: ")
    }

    /// Whether `lines` come from release 1 or 2, which ended each step with only `step NAME done`.
    /// Releases 3 and 4 added a `## stamp` line, and later releases print other headings.
    private static func isOfTheseReleases(_ lines: [String]) -> Bool {
        let headings = lines.compactMap(ScreenHeading.init)
        return !headings.isEmpty
            && headings.allSatisfy { if case .stepDone = $0 { true } else { false } }
            && !lines.contains { $0.hasPrefix(Texts.mark) && $0.contains(/[^a-z]stamp/) }
    }
}
