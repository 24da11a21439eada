package import Labs
package import Session
package import UserFiles

extension Migrator: WorkMigrator {
    package func session(_ text: String) throws(RecordingText.SyntaxError) -> StoredSession {
        guard let release = RecordingText.release(of: text).flatMap(Release.init) else {
            return try CurrentFormats().session(text)
        }
        return try EarlierSession(text: text, release: release).migrated()
    }

    package func origin(ofRelease release: Int) -> WorkOrigin {
        Release(release)?.origin ?? WorkOrigin(release: release)
    }

    package func work(onScreen text: String, among labs: [String]) -> [ScreenWork] {
        StampedScreen(text)?.work(among: labs) ?? []
    }

    package func proof(onScreen text: String, of lab: Lab, in library: LabLibrary?) -> String? {
        StampedScreen(text)?.proof(of: lab, in: library)
    }

    package func screen(_ text: String) -> (text: String, origin: WorkOrigin)? {
        EarlierScreen.migrated(text)
    }

    package func reworded(_ text: String) -> String {
        // Up to release 5, `partition` replied with "parted".
        text.replacing("the network is parted: ", with: "the network is partitioned: ")
    }

    package func parts(ofFeedback text: String) -> [FeedbackPart] {
        EarlierFeedback.parts(of: text)
    }

    package func attemptFiles(in state: PrivateFolder) -> [String: [String: Reader]] {
        SessionsFolder(in: state).attemptFiles
    }

    package func protectAttemptFiles(in state: PrivateFolder) -> [String] {
        SessionsFolder(in: state).protect()
        return [SessionsFolder.name]
    }

    package func examRecord(_ json: [UInt8]) -> [UInt8] { ExamRecord.completed(json) }
}
