/// Intervals for the learner's own editor.
enum Defaults {
    /// How often, in real time, Kubarium checks whether the learner's editor has changed its open files.
    static let editorPoll: Duration = .milliseconds(50)
}
