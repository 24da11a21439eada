import Encoding
import UserFiles

/// The versions of the labs that this user has opened, each with its total points.
///
/// `grade` trusts a proof's record of a finished step only if the lab version in the proof is
/// known. The versions of the built-in labs are in `labs/released-versions.txt`. Any other lab is
/// logged in the user's state folder whenever the lab is read. Both files have lines such as
/// `03-downward-env 3fa9c1d2 15`.
struct VersionLog: Sendable {
    /// The file in `labs` that lists the released versions of the built-in labs.
    static let releasedFile = "released-versions.txt"
    private static let file = "lab-versions.txt"

    private let state: PrivateFolder

    /// Returns nil if there is no state folder.
    init?(environment: [String: String]) {
        guard let path = StateFolder.path(environment: environment) else { return nil }
        state = PrivateFolder(path)
    }

    /// Logs the version of `lab`, and returns the total points of the versions that were logged
    /// earlier.
    func enter(_ lab: Lab) -> [LabVersion: Int] {
        let known = Self.totals(of: lab, in: bytes)
        if known[lab.version] == nil {
            let line = "\(lab.name) \(lab.version) \(lab.points)\n"
            // Ignore a failed write. `grade` later reports the unknown version, and tells the
            // teacher how to accept it.
            state.whileLocked { try? state.write(bytes + line.utf8, to: Self.file) }
        }
        return known
    }

    /// Parses a log file, and returns the total points of each version of `lab`.
    static func totals(of lab: Lab, in file: [UInt8]) -> [LabVersion: Int] {
        let head = Array((lab.name + " ").utf8)
        var totals: [LabVersion: Int] = [:]
        for line in file.split(separator: 10) where line.starts(with: head) {
            let rest = String(decoding: line.dropFirst(head.count), as: UTF8.self).trimmed
            if let (text, total) = rest.splitOnce(" "), let version = LabVersion(parsing: text) {
                totals[version] = Int(total)
            }
        }
        return totals
    }

    private var bytes: [UInt8] { (try? state.read(Self.file)) ?? [] }
}

extension LabLibrary {
    /// Whether `lab` is one of the released, built-in labs.
    package func isReleased(_ lab: Lab) -> Bool {
        lab.course == nil && !VersionLog.totals(of: lab, in: releasedVersions).isEmpty
    }

    private var releasedVersions: [UInt8] {
        (try? LabFolder(trusted: home).bytes("labs/" + VersionLog.releasedFile)) ?? []
    }

    /// Returns `lab` with `knownVersions` filled in. If the lab is not built in, its version is
    /// also added to the user's log.
    ///
    /// - Precondition: The lab has its final name, including the name of its course.
    func withKnownVersions(_ lab: Lab) -> Lab {
        var lab = lab
        let isInstalled = root == home && lab.course == nil && lab.loosePath == nil
        lab.firstReleaseWithKnownVersions = formats.firstReleaseWithKnownVersions
        lab.knownVersions = VersionLog.totals(of: lab, in: releasedVersions)
        if !isInstalled, let entered = versionLog?.enter(lab) {
            lab.knownVersions.merge(entered) { $1 }
        }
        return lab
    }
}
