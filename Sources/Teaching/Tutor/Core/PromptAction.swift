package import Labs

/// Work that the tutor asks the interactive prompt to do, because the work needs real files, a
/// person or a new cluster.
///
/// A replay ignores all actions. If an action changes the session, the change is recorded as
/// ordinary input.
package enum PromptAction: Equatable {
    /// Explains the named command of Kubarium, or lists all of Kubarium's commands if the name is
    /// nil.
    case showHelp(String?)
    /// Shows the usage of one of Kubarium's commands that was typed with wrong arguments.
    case showUsage(PromptWord)
    case listLabs(mentioning: String?)
    case openLab(String)
    /// Opens the next lab, drill, or task of an exam.
    case openNext
    /// Runs `drill` with these arguments.
    case drill([String])
    /// Runs `exam` with these arguments.
    case exam([String])
    /// Runs `progress` with these arguments.
    case showProgress([String])
    case undo, resetStep, resetLab, resetCluster
    case saveProof(file: String)
    case submit([String])
    /// Types the open step's solution.
    case typeSolution
    /// Remembers for later attempts that the solution of the named step was shown.
    case noteSolution(String)
    /// Tells the learner how to hand in the lab that has just been finished, and what to do next.
    case endLab
    /// Says again how to hand in the lab, if it is finished.
    case repeatHandIn
}
