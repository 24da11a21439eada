import Labs
import Transcript

extension Lab {
    /// Whether it is a lesson with its solutions beside its tasks, as `record` writes it.
    ///
    /// Lint demands less of such a lab: it may have few hints, and the variants of its solution only give notes.
    var isSmall: Bool { transcript.sections.isEmpty && steps.allSatisfy { !$0.title.isEmpty } }
}
