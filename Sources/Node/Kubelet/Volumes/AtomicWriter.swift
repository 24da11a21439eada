import Encoding
import Machine
import Simulation

/// Writes a volume's files so that a reader sees either all the old files or all the new files.
///
/// ```
///   ..2023_03_15_22_12_07.123456789/labels     the files, in a directory named by time
///   ..data  ──▶ ..2023_03_15_22_12_07.123456789    replaced in one rename
///   labels  ──▶ ..data/labels                  what the user sees
/// ```
/// Upstream: kubernetes pkg/volume/util/atomic_writer.go Write.
struct AtomicWriter {
    /// One file: its bytes, its permission bits, and who owns it.
    struct File: Hashable, Sendable {
        var bytes: [UInt8]
        var mode: UInt16
        var user = 0
    }

    /// Files by their path within the volume.
    typealias Payload = [String: File]

    private let payload: Payload
    private let directory: String
    /// The time, which is part of the new directory's name.
    private let time: SimulatedInstant
    private let random: Int

    /// Prepares one update of the volume at `directory`.
    init(_ payload: Payload, directory: String, _ simulation: Simulation) {
        // `./a` and `a/` both name the file `a`.
        let cleaned = payload.sorted { $0.key < $1.key }.map { path, file in
            let names = path.parts(between: "/", omittingEmpty: true).filter { $0 != "." }
            return (names.joined(separator: "/"), file)
        }
        self.payload = Payload(cleaned) { $1 }
        self.directory = directory
        time = simulation.now
        random = simulation.random("atomic writer").int(in: 100_000_000..<4_294_967_296)
    }

    /// Whether the write can fail. Plain file names are safe, but nested paths such as `a` and
    /// `a/b` can collide.
    var mayFail: Bool {
        payload.keys.contains {
            !(1...255).contains($0.utf8.count) || $0.hasPrefix(".")
                || $0.utf8.contains(UInt8(ascii: "/"))
        }
    }

    /// Replaces the volume's files with the payload.
    func write(to files: FileSystem) throws(FileError) {
        let dataLink = directory + "/..data"
        let old = try? files.readLink(dataLink)
        let version = newVersionName()
        let target = directory + "/" + version
        try files.makeDirectory(target)
        for (path, file) in payload.sorted(by: { $0.key < $1.key }) {
            if path.utf8.contains(UInt8(ascii: "/")) {
                try files.makeDirectory(target + "/" + parent(of: path), withParents: true)
            }
            try files.write(target + "/" + path, file.bytes, mode: file.mode)
            if file.user != 0 {
                try files.setOwner(target + "/" + path, user: file.user, group: 0)
            }
        }
        try files.link(directory + "/..data_tmp", to: version)
        try files.rename(directory + "/..data_tmp", to: dataLink)
        try showUserVisible(in: files)
        if let old { try files.removeAll(directory + "/" + old) }
    }

    /// Creates a symbolic link for the first component of each path, and removes stale links.
    private func showUserVisible(in files: FileSystem) throws(FileError) {
        let wanted = Set(payload.keys.map { $0.splitOnce("/")?.0 ?? $0 })
        for name in try files.list(directory) where !name.hasPrefix("..") {
            if !wanted.contains(name) { try files.removeAll(directory + "/" + name) }
        }
        for name in wanted.sorted() where (try? files.readLink(directory + "/" + name)) == nil {
            try files.link(directory + "/" + name, to: "..data/" + name)
        }
    }

    private func parent(of path: String) -> String {
        path.lastIndex(of: "/").map { String(path[..<$0]) } ?? ""
    }

    /// A directory name: the UTC time in the form `..2006_01_02_15_04_05.`, followed by a random number.
    private func newVersionName() -> String {
        let time = CivilTime(time)
        let date = "\(padded(time.year, 4))_\(padded(time.month, 2))_\(padded(time.day, 2))"
        let clock = "\(padded(time.hour, 2))_\(padded(time.minute, 2))_\(padded(time.second, 2))"
        return "..\(date)_\(clock).\(random)"
    }
}
