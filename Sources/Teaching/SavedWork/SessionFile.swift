import Digests
import Labs
import Encoding
package import UserFiles

/// A file that is rewritten after each command of a session: the file of `--proof FILE`, or the
/// draft that `kubarium record` keeps.
///
/// The replaced content goes to the trash, unless the new content continues the same attempt. A
/// proof that has points is never replaced by a proof of another lab.
package struct SessionFile: Codable, Sendable {
    package let path: String
    /// The command that `kubarium restore` shows as the reason why a replaced file is in the trash.
    private let cause: String
    private var last: Version?

    /// Identifies the session from which one version of the file was written.
    package struct Version: Codable {
        /// A number that identifies the attempt. The number stays the same after `undo`.
        package var identity: Int
        package var lab: String?
        package var points: Int
        var digest = ""

        package init(identity: Int, lab: String?, points: Int) {
            self.identity = identity
            self.lab = lab
            self.points = points
        }
    }

    package init(path: String, cause: String) {
        self.path = path
        self.cause = cause
    }

    /// If the file holds a proof with points for a lab other than `lab`, returns the name of that
    /// other lab. The file must then not be overwritten. Otherwise returns nil.
    package func keptLab(during lab: String?) -> String? {
        last.flatMap { $0.points > 0 && $0.lab != lab ? $0.lab : nil }
    }

    /// Writes `text` to the file. `version` describes the session that `text` comes from.
    package mutating func save(_ text: String, as version: Version) throws(FileProblem) {
        let place = try FilePlace(path: path)
        let bytes = Array(text.utf8)
        let isContinued = last.map {
            $0.identity == version.identity && $0.points <= version.points
        }
        var keeper = FileKeeper(cause: cause)
        try keeper.write(
            bytes, to: place, mode: 0o600, superseding: isContinued == true ? own(at: place) : nil)
        last = version
        last?.digest = Digest.sha256.hex(bytes)
    }

    /// The file's current text; nil if the file cannot be read.
    package var text: String? {
        (try? FilePlace(path: path).read()).map { String(decoding: $0.contents, as: UTF8.self) }
    }

    /// Removes the file. Call this method after the session has been saved elsewhere.
    package func discard() {
        guard let place = try? FilePlace(path: path) else { return }
        var keeper = FileKeeper(cause: cause)
        try? keeper.remove(place, superseding: own(at: place))
    }

    /// Returns the file's content, or nil if the file has changed since the last `save`.
    private func own(at place: FilePlace) -> [UInt8]? {
        guard let contents = (try? place.read())?.contents else { return nil }
        return Digest.sha256.hex(contents) == last?.digest ? contents : nil
    }
}
