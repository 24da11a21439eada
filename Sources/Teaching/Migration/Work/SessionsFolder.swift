import Encoding
import Labs
import UserFiles

/// The folder `sessions` in the user's state folder, where releases 1 and 2 kept `LAB.session` and
/// `LAB.proof`.
///
/// Those files count as attempt 0. Kubarium never changes their content, because a learner who
/// continues such a session begins a new attempt.
struct SessionsFolder {
    static let name = "sessions"

    /// The two lines that precede the recorded session in a current attempt file: the attempt's
    /// summary, and the state of the workspace. These lines are prepended to an old file when the
    /// file is read.
    private static let head = """
        {"commands":0,"hasLearnersSeed":false,"isFinished":false,"isLook":false,"isUncounted":true,"kubarium":1,"steps":0}
        null

        """

    private let folder: PrivateFolder

    init(in state: PrivateFolder) { folder = state.folder(Self.name) }

    /// A reader for each file, keyed by the lab's name and then by the name that the file would
    /// have in `attempts/LAB`.
    var attemptFiles: [String: [String: StoredFormats.Reader]] {
        var files: [String: [String: StoredFormats.Reader]] = [:]
        for name in folder.names {
            if name.hasSuffix(".session") {
                files[name.droppingSuffix(".session"), default: [:]]["0.session"] = { [folder] in
                    (try? folder.read(name)).map {
                        Array((Self.head + TextFile.lossyText($0)).utf8)
                    }
                }
            } else if name.hasSuffix(".proof") {
                files[name.droppingSuffix(".proof"), default: [:]]["0-0.proof"] = { [folder] in
                    try? folder.read(name)
                }
            }
        }
        return files
    }

    /// Makes the files accessible only to their owner. Releases 1 and 2 left the files readable by
    /// all users.
    func protect() { folder.protectAll() }
}
