import Cluster
import LabPrompt
import Labs
import Session
import Tutor

/// Why the prompt holds back an input that is probably a mistake. The input runs if the learner repeats it.
enum Caution {
    /// `exit` would end a cluster with several control-plane nodes, and such a cluster is not saved. Learners
    /// often switch between its machines, and can easily type `exit` once too often.
    case endsCluster
    /// `yes` is probably meant as the answer to a lab's question. The output of the program `yes`
    /// would push the whole lab out of the terminal's scrollback.
    case floodsScreen

    init?(_ input: SessionInput, at terminal: SessionTerminal, in labSession: LabSession) {
        let line = if case .line(let line) = input { line } else { "" }
        if let lab = labSession.progress.lab {
            guard !lab.questions.isEmpty, terminal.reader != .program, terminal.prompt != "> ",
                labSession.progress.answerCommand(for: line) == nil,
                line.contains(/^\s*yes(?:\s[^|>]*)?$/)
            else { return nil }
            self = .floodsScreen
        } else {
            let isExit =
                input == .endOfFile
                || line.contains(/(?:^|[;&|])\s*(?:exit|quit|logout)(?:\s+\d+)?\s*;?\s*$/)
            guard isExit, terminal.name.isEmpty, terminal.isInLoginShell,
                labSession.session.cluster.topology.isStacked
            else { return nil }
            self = .endsCluster
        }
    }

    func sentence(_ texts: Texts) -> String {
        switch self {
        case .endsCluster: texts.exitEndsCluster
        case .floodsScreen: texts.yesIsProgram
        }
    }
}
