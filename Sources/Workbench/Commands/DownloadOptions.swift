import ArgumentParser
import Downloads
import REPL
import UserFiles

/// The options that choose where real files come from when a learner requests a URL.
struct DownloadOptions: ParsableArguments {
    @Flag(
        help:
            "Let this computer download the https addresses that you give to kubectl, curl, wget and helm."
    )
    var online = false

    @Option(
        help: ArgumentHelp(
            "Read those addresses from a folder, as DIR/HOST/PATH, without any network.",
            valueName: "dir"), completion: .directory)
    var mirror: String?

    /// - Throws: If the mirror is not a folder.
    func source(state: StateOptions) throws(Failure) -> RealFileSource {
        let folder = mirror.flatMap { SafeFolder(path: $0) }
        if let mirror, folder == nil {
            throw Failure("--mirror: \(mirror) is not a folder that you can read")
        }
        return RealFileSource(
            mirror: folder, isOnline: online,
            cache: state.folder.map { PrivateFolder($0).folder("downloads") })
    }
}
