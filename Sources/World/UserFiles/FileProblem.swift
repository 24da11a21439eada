import Foundation

/// Why a file cannot be read or changed. The description is a clause without the file's name.
package enum FileProblem: Error, Hashable, Sendable, CustomStringConvertible {
    case linkInTheWay
    case notAFile
    case tooBig
    /// It lies in a folder that a `SafeFolder` leaves out.
    case ownFolder
    /// The trash cannot take the file's present content, for this reason.
    indirect case notKept(FileProblem)
    /// With the system's `errno`.
    case system(Int32)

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
        case .system(let code): String(cString: strerror(code)).lowercased()
        }
    }

    /// Whether there is no such file.
    package var isAbsence: Bool { self == .system(ENOENT) }

    /// Why the last system call failed.
    static var last: FileProblem { errno == ELOOP ? .linkInTheWay : .system(errno) }
}
