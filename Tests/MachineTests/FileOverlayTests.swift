import Simulation
import TestSupport
import Testing

@testable import Machine

@Suite("The differences of a file system from its base", .contained)
struct FileOverlayTests {
    private let simulation = Simulation(seed: 1)

    /// Holds records as a disk would.
    private struct Disk {
        var records: [String: FileRecord] = [:]

        var sorted: [(path: String, record: FileRecord)] {
            records.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        }

        mutating func apply(_ edits: [FileOverlay.Edit]) {
            for edit in edits {
                switch edit {
                case .drop(let path): records[path] = nil
                case .dropTree(let path):
                    records = records.filter { !($0.key + "/").hasPrefix(path + "/") }
                case .set(let path, let record, let earlier):
                    if earlier != nil { #expect(records[path] == earlier, "\(path)") }
                    records[path] = record
                }
            }
        }
    }

    private func fresh() throws -> FileSystem {
        let files = FileSystem(simulation)
        for path in ["/a/a/a", "/a/b", "/b/a", "/c"] { try files.put(path, "base") }
        return files
    }

    private func listing(_ files: FileSystem) throws -> [String] {
        try files.descendants(of: "/").map { path in
            let status = try files.linkStat(path)
            let content =
                status.kind == .link ? try files.readLink(path) : files.text(path) ?? "none"
            return "\(path) \(status.kind) \(status.mode) \(status.user) \(content)"
        }
    }

    @Test("after random changes, saves and restarts, the records give the same files")
    func randomChanges() throws {
        for seed in 0..<40 {
            let random = simulation.random("case \(seed)")
            func path() -> String {
                (0...random.int(in: 0..<3)).map { _ in ["/a", "/b", "/c"][random.int(in: 0..<3)] }
                    .joined()
            }
            var disk = Disk()
            var files = try fresh()
            var overlay = FileOverlay(base: files)
            for step in 0..<60 {
                switch random.int(in: 0..<11) {
                case 0: try? files.put(path(), "base")
                case 1: try? files.append(path(), Array("\(step)".utf8))
                case 2: try? files.removeAll(path())
                case 3: try? files.rename(path(), to: path())
                case 4: try? files.makeDirectory(path(), withParents: true)
                case 5: try? files.link(path(), to: path())
                case 6: try? files.setMode(path(), [0o644, 0o755][step % 2])
                case 7: try? files.setOwner(path(), user: step % 2, group: 0)
                case 8: disk.apply(overlay.update(to: files))
                default:
                    disk.apply(overlay.update(to: files))
                    let before = try listing(files)
                    files = try fresh()
                    overlay = FileOverlay(base: files)
                    try files.restore(disk.sorted)
                    overlay.accept(files)
                    try #require(try listing(files) == before, "seed \(seed), step \(step)")
                }
            }
        }
    }

    @Test("a file that matches the base again has no record, so a newer base takes effect")
    func newerBase() throws {
        var disk = Disk()
        var files = try fresh()
        var overlay = FileOverlay(base: files)
        try files.rename("/c", to: "/moved")
        try files.put("/a/b", "mine")
        disk.apply(overlay.update(to: files))
        try files.rename("/moved", to: "/c")
        disk.apply(overlay.update(to: files))
        #expect(disk.sorted.map(\.path) == ["/a/b"])
        #expect(overlay.update(to: files).isEmpty)
        files = try fresh()
        for path in ["/c", "/a/b", "/a/new"] { try files.put(path, "newer") }
        try files.restore(disk.sorted)
        #expect(["/c", "/a/b", "/a/new"].map(files.text) == ["newer", "mine", "newer"])
    }

    @Test("volatile and mirrored files have no records; a file moved out of the mirror gets one")
    func leftOut() throws {
        var disk = Disk()
        let files = try fresh()
        var overlay = FileOverlay(base: files, volatile: ["/run"], mirror: "/a")
        try files.put("/run/pid", "1")
        for (index, path) in ["/a/b", "/a/x", "/a/y"].enumerated() {
            try files.take(
                .file([1], isExecutable: false), at: path,
                inode: OutsideFile.firstInode + UInt64(index))
        }
        try files.rename("/a/y", to: "/b/y")
        disk.apply(overlay.update(to: files))
        #expect(disk.sorted.map(\.path) == ["/b/y"])
    }
}
