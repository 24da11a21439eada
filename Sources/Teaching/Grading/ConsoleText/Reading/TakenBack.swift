import Labs
import Session
import Transcript

/// Removes from a console text the commands that `undo` and `reset` reverted.
///
/// After `undo` the screen still shows the command, but the cluster has never seen it. The number
/// in brackets says how many commands were reverted: `## taken back (1): kubectl delete po web`.
/// Editing that number only changes which commands are replayed; the remaining ones must still
/// complete the lab.
enum TakenBack {
    static func removed(from commands: [Transcript.Command]) -> [Transcript.Command] {
        var kept: [Transcript.Command] = []
        for command in commands {
            let word = command.input.first.map(PromptWord.firstWord)
            guard isOwn(command), word == "undo" || word == "reset" else {
                kept.append(command)
                continue
            }
            for _ in 0..<min(count(shownBy: command), kept.count) {
                guard let last = kept.lastIndex(where: { !isOwn($0) }) else { break }
                kept.remove(at: last)
            }
        }
        return kept
    }

    private static func isOwn(_ command: Transcript.Command) -> Bool {
        command.prompt.readsWord(in: command.input.first)
    }

    private static func count(shownBy command: Transcript.Command) -> Int {
        // An empty line of Kubarium's separates the answer from a step's text.
        for line in command.output.prefix(while: { $0 != CopiedScreen.nothing })
        where line.hasPrefix("## ") {
            guard let open = line.firstIndex(where: "(（".contains),
                let close = line.firstIndex(where: ")）".contains),
                open < close, let count = Int(line[line.index(after: open)..<close])
            else { continue }
            return max(0, count)
        }
        return 0
    }
}
