package import Session
package import UserFiles

/// Converts the content of stored files to the current data types. The files stay unchanged.
///
/// A program passes its implementation to the two types that read files, `LabLibrary` and `ProgressStore`.
package protocol StoredFormats: Sendable {
    /// Reads a file's content; nil if the file cannot be read.
    typealias Reader = @Sendable () -> [UInt8]?

    /// The first release for which the lab versions are known.
    var firstReleaseWithKnownVersions: Int { get }

    /// Whether the session or proof `text` was written by a release from before seals existed.
    func predatesSeals(_ text: String) -> Bool

    /// Reads a saved session or a proof.
    ///
    /// - Throws: If `text` is damaged, or was written by a newer release of Kubarium.
    func recording(_ text: String) throws(RecordingText.SyntaxError) -> SessionRecording

    /// Builds the lab in `source` with `parser`.
    ///
    /// - Throws: An error that names the file and the line.
    func lab(of source: LabSource, _ parser: LabParser) throws(LabError) -> Lab

    /// Returns a text file of a course that `course add` has stored, in UTF-8.
    func courseText(_ bytes: [UInt8]) -> [UInt8]

    /// Returns the stored JSON record of exams, with any missing members added.
    func examRecord(_ json: [UInt8]) -> [UInt8]

    /// Finds the files of attempts that are in `state` but outside its folder `attempts`. The outer
    /// key is the lab's name, and the inner key is the name that the file would have in `attempts`.
    func attemptFiles(in state: PrivateFolder) -> [String: [String: Reader]]

    /// Restricts access to the files from `attemptFiles(in:)`. Returns the names of the `state` entries that hold them.
    func protectAttemptFiles(in state: PrivateFolder) -> [String]
}
