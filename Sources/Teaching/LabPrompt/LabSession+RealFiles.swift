import Labs
import Phrases
import Session
import Transcript
import Tutor
import UserFiles

/// Suggests `--workspace` or `--online` to a learner who tries to use a file from the real computer
/// or from the internet.
extension LabSession {
    /// Explains why the last command failed to download a file. Each explanation is shown only
    /// once.
    func sayDownloadProblems() {
        let notes = session.downloads.takeProblems().map { $0.text(in: texts.language) }
        for note in notes where output.isNew(note) { say(note) }
    }

    /// Shows the error messages about controller programs. A message may have several lines.
    func sayProgramProblems(_ problems: [Phrase]) {
        for problem in problems {
            say(lines: problem[texts.language].split(separator: "\n").map(String.init))
        }
    }

    /// Tells the learner if a command could not find a file, but the file exists in the real
    /// working directory outside the simulation. The note appears once for each file.
    func adviseOnRealFile(after ended: EndedCommand) {
        guard workspace == nil, host.isTerminal, environment.isOnOwnComputer,
            let command = ended.command, command.prompt.isHost
        else { return }
        let commandRun = CommandRun(typed: command, output: ended.result.output)
        for case .noSuchFile(let name, _) in ErrorReader(commandRun).reasons {
            let isBelow = !name.hasPrefix("/") && !name.split(separator: "/").contains("..")
            guard isBelow, RealFile(name).exists else { continue }
            let note = texts.fileIsOutside(name)
            if output.isNew(note) { say(note) }
            return
        }
    }
}
