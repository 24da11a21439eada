package import Session
package import UserFiles

/// Reads a learner's stored work, and converts the work in memory. The files stay unchanged.
///
/// The module `Migration` implements this protocol. Each command passes the implementation to
/// `LabLibrary` and `ProgressStore`.
package protocol WorkMigrator: Sendable {
    /// Reads a file's content; nil if the file cannot be read.
    typealias Reader = @Sendable () -> [UInt8]?

    /// Reads a saved session or a proof.
    ///
    /// - Throws: If `text` is damaged, or was written by a newer release of Kubarium.
    func session(_ text: String) throws(RecordingText.SyntaxError) -> StoredSession

    /// Returns which checks grading can apply to work that was done with the given `release` of
    /// Kubarium.
    func origin(ofRelease release: Int) -> WorkOrigin

    /// Searches `text`, which was copied from a terminal, for embedded proofs of the given `labs`.
    /// Nothing is replayed.
    func work(onScreen text: String, among labs: [String]) -> [ScreenWork]

    /// Extracts the proof of `lab` from `text`, which was copied from a terminal. This may replay
    /// the session. Returns nil if there is no usable proof, so that the caller must run the
    /// commands in `text` instead.
    ///
    /// - Parameter lab: The lab, with the seed of the learner who has handed in the text.
    func proof(onScreen text: String, of lab: Lab, in library: LabLibrary?) -> String?

    /// Rewrites the commands in `text`, which was copied from a terminal, so that a replay gives
    /// the output that the text shows. Returns nil if the text needs no conversion.
    func screen(_ text: String) -> (text: String, origin: WorkOrigin)?

    /// Returns `text`, which was copied from a terminal, with the replies of Kubarium's own programs
    /// in today's wording.
    func reworded(_ text: String) -> String

    /// Splits `text`, a feedback cell in a teacher's table, into the teacher's words and the
    /// reasons that Kubarium wrote. This method finds only reasons that are not in brackets.
    func parts(ofFeedback text: String) -> [FeedbackPart]

    /// Returns the files of attempts that are stored in `state` but outside its folder `attempts`.
    /// The keys are the lab's name, and then the name that the file would have in `attempts`.
    func attemptFiles(in state: PrivateFolder) -> [String: [String: Reader]]

    /// Makes the files that `attemptFiles(in:)` returns accessible only to their owner. Returns the
    /// names of the entries in `state` that contain the files.
    func protectAttemptFiles(in state: PrivateFolder) -> [String]

    /// Returns the stored JSON record of exams, with any missing members added.
    func examRecord(_ json: [UInt8]) -> [UInt8]
}

/// A `WorkMigrator` that converts nothing. Sessions without a lab library use this type, because
/// they open no stored work.
package struct CurrentFormats: WorkMigrator {
    package init() {}

    package func session(_ text: String) throws(RecordingText.SyntaxError) -> StoredSession {
        StoredSession(try RecordingText.parse(text))
    }

    package func origin(ofRelease release: Int) -> WorkOrigin { WorkOrigin(release: release) }

    package func work(onScreen text: String, among labs: [String]) -> [ScreenWork] { [] }

    package func proof(onScreen text: String, of lab: Lab, in library: LabLibrary?) -> String? {
        nil
    }

    package func screen(_ text: String) -> (text: String, origin: WorkOrigin)? { nil }

    package func reworded(_ text: String) -> String { text }

    package func parts(ofFeedback text: String) -> [FeedbackPart] {
        [FeedbackPart(text, isReason: false)]
    }

    package func attemptFiles(in state: PrivateFolder) -> [String: [String: Reader]] { [:] }

    package func protectAttemptFiles(in state: PrivateFolder) -> [String] { [] }

    package func examRecord(_ json: [UInt8]) -> [UInt8] { json }
}
