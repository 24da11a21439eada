import Encoding
import Simulation

/// The archive of an etcd release: a directory with programs and a short text.
///
/// Differs: the etcd release archive has a few hundred bytes instead of 19 MB, because each program
/// is one line that names it (`Executable`). Its texts are our own. The archive of another release from 3.4 to 3.6 has the
/// programs of 3.5.2, or for 3.6 those of 3.6.8.
package struct EtcdRelease: Sendable {
    /// The release's version, such as `3.5.2`.
    let version: String
    /// The version of the programs in the archive, which may differ from `version`.
    let delivered: String
    /// The release's platform, such as `linux-amd64`.
    let platform: String
    private let released: SimulatedInstant

    /// The available releases, and their dates in seconds since 1970.
    private static let releases: [String: Int64] = [
        "3.5.2": 1_643_733_876, "3.6.8": 1_770_910_200,
    ]
    /// The available versions, sorted.
    package static var versions: [String] { releases.keys.sorted() }
    private static let platforms = ["linux-amd64", "linux-arm64"]
    /// The platform of the simulated machines.
    private static let ownPlatform = "linux-amd64"
    /// The user ID of the files in etcd's release archives. No simulated user has it.
    private static let builder = 528_287
    /// The group ID of the files in etcd's release archives.
    private static let builders = 89_939

    /// Parses a file name such as `etcd-v3.5.2-linux-amd64.tar.gz`; nil if there is no such release.
    init?(asset: String) {
        guard let match = asset.wholeMatch(of: /etcd-v(3\.([4-6])\.[1-3]?[0-9])-(.+)\.tar\.gz/),
            Self.platforms.contains(String(match.3))
        else { return nil }
        version = String(match.1)
        platform = String(match.3)
        delivered = Self.versions[match.2 == "6" ? 1 : 0]
        released = SimulatedInstant(secondsSinceEpoch: Self.releases[delivered] ?? 0)
    }

    /// Like `init(asset:)`, but also nil if the asset does not belong to `tag`, such as `v3.5.2`.
    init?(tag: String, asset: String) {
        self.init(asset: asset)
        guard tag == "v\(version)" else { return nil }
    }

    private var directory: String { "etcd-v\(version)-\(platform)" }
    var assetName: String { directory + ".tar.gz" }

    var archive: [UInt8] {
        var members = [member("", kind: .directory, mode: 0o755)]
        let readings = [
            "README.md": "etcd \(version). Run ./etcd, then ./etcdctl put key value.",
            "README-etcdctl.md": "etcdctl \(version): a client of etcd at the command line.",
            "README-etcdutl.md": "etcdutl \(version): for the files of an etcd that does not run.",
        ]
        for (name, text) in readings.sorted(by: { $0.key < $1.key }) {
            members.append(member(name, kind: .file, Array((text + "\n").utf8), mode: 0o644))
        }
        for name in ["etcd", "etcdctl", "etcdutl"] {
            members.append(member(name, kind: .file, Array(program(name).utf8), mode: 0o755))
        }
        return Gzip.compress(TarArchive(members: members).bytes)
    }

    /// The content of a program's file. A file for another platform cannot be executed.
    private func program(_ name: String) -> String {
        let suffix = platform == Self.ownPlatform ? "" : "-\(platform)"
        return "#!program \(name)-\(delivered)\(suffix)\n"
    }

    private func member(
        _ name: String, kind: TarArchive.Member.Kind, _ content: [UInt8] = [], mode: UInt16
    ) -> TarArchive.Member {
        TarArchive.Member(
            name: "\(directory)/\(name)", kind: kind, content: content, mode: mode,
            modifiedSeconds: Int(released.secondsSinceEpoch), user: Self.builder,
            group: Self.builders)
    }
}
