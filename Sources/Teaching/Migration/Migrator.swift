package import Labs
package import Session
package import UserFiles

/// Converts data from earlier releases to the current format. The conversion happens when a command reads the data.
package struct Migrator: StoredFormats {
    package init() {}

    package var firstReleaseWithKnownVersions: Int { 5 }

    package func predatesSeals(_ text: String) -> Bool {
        EarlierSession(text)?.release.hasSeals == false
    }

    package func recording(_ text: String) throws(RecordingText.SyntaxError) -> SessionRecording {
        guard let earlier = EarlierSession(text) else { return try RecordingText.parse(text) }
        return try earlier.migrated()
    }

    /// Up to release 5, `course add` accepted other encodings.
    package func courseText(_ bytes: [UInt8]) -> [UInt8] { Array(EarlierEncoding.text(bytes).utf8) }

    package func examRecord(_ json: [UInt8]) -> [UInt8] { ExamRecord.completed(json) }

    package func attemptFiles(in state: PrivateFolder) -> [String: [String: Reader]] {
        SessionsFolder(in: state).attemptFiles
    }

    package func protectAttemptFiles(in state: PrivateFolder) -> [String] {
        SessionsFolder(in: state).protect()
        return [SessionsFolder.name]
    }
}
