import Labs
import Session
import Transcript

/// Leads a learner who names a file of the real computer to `--workspace`.
extension LabSession {
    /// Says once for each file that a command on the master has missed it, and that the real working directory has it.
    func adviseOnRealFile(after ended: EndedCommand) {
        guard workspace == nil, host.isTerminal, let exists = environment.hasRealFile,
            let command = ended.command, command.prompt.isHost
        else { return }
        let attempt = Attempt(expected: command, typed: command, output: ended.result.output)
        for case .noSuchFile(let name, _) in ErrorReader(attempt).reasons {
            let isBelow = !name.hasPrefix("/") && !name.split(separator: "/").contains("..")
            guard isBelow, exists(name) else { continue }
            let note = texts.fileIsOutside(name)
            if output.isNew(note) { say(note) }
            return
        }
    }
}
