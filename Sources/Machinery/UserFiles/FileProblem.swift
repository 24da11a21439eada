/// Why a file cannot be read or changed. The description is a clause without the file's name.
package enum FileProblem: Error, Hashable, Sendable, CustomStringConvertible {
    case linkInTheWay
    case notAFile
    case tooBig
    /// The file is in a folder that a `SafeFolder` excludes.
    case ownFolder
    /// The trash cannot take the file's present content, for this reason.
    indirect case notKept(FileProblem)
    case absent, exists, notAFolder, notEmpty, noSpace
    /// Another process has the file's lock.
    case locked
    /// The user lacks permission, or the file system forbids the change. The value is the computer's reason.
    case denied(String = "permission denied")
    /// Any other failure, in the computer's words.
    case other(String)

    package var description: String {
        switch self {
        case .linkInTheWay: "a link is in the way"
        case .notAFile: "it is not a regular file"
        case .tooBig: "it is too big"
        case .ownFolder: "Kubarium keeps its own data there"
        case .notKept(.tooBig): "the trash has no room for its content"
        case .notKept(let problem):
            "the trash cannot take its content (\(problem)); "
                + "set KUBARIUM_STATE to a folder that you can write to"
        case .absent: "no such file or directory"
        case .exists: "file exists"
        case .notAFolder: "not a directory"
        case .notEmpty: "directory not empty"
        case .noSpace: "no space left on device"
        case .locked: "another process uses it"
        case .denied(let reason), .other(let reason): reason
        }
    }
}
