import Foundation
import TestSupport
import Testing

@testable import UserFiles

@Suite("FileKeeper and the trash", .contained)
final class FileKeeperTests {
    private let base = NSTemporaryDirectory() + "kubarium-keeper-\(UUID().uuidString)"
    private let work: SafeFolder

    init() throws {
        try FileManager.default.createDirectory(
            atPath: base + "/work", withIntermediateDirectories: true)
        work = try #require(SafeFolder(path: base + "/work"))
    }

    deinit { try? FileManager.default.removeItem(atPath: base) }

    private func trash(bytes: Int = 1 << 20, entries: Int = 100) -> Trash {
        var limits = Trash.Limits()
        limits.bytes = bytes
        limits.entries = entries
        return Trash(folders: [base + "/trash"], limits: limits)
    }

    private func put(_ text: String, _ name: String) throws -> FilePlace {
        try text.write(toFile: work.path + "/" + name, atomically: true, encoding: .utf8)
        return try work.place(name)
    }

    private func text(_ name: String) -> String? {
        try? String(contentsOfFile: work.path + "/" + name, encoding: .utf8)
    }

    private func texts(in trash: Trash) throws -> [String] {
        try trash.entries.map { String(decoding: try trash.contents(of: $0), as: UTF8.self) }
    }

    @Test("a replaced or removed file's content, path, mode and cause are in the trash")
    func keeps() throws {
        var keeper = FileKeeper(cause: "rm a", trash: trash())
        let place = try put("one\0", "a")
        chmod(place.path, 0o755)
        try keeper.write(Array("two".utf8), to: place)
        #expect(try place.read() == FilePlace.File(contents: Array("two".utf8), mode: 0o755))
        try keeper.remove(place)
        #expect(text("a") == nil)
        #expect(try texts(in: trash()) == ["one\0", "two"])
        let entry = try #require(trash().entries.first)
        #expect(entry.path == work.path + "/a" && entry.mode == 0o755 && entry.cause == "rm a")
    }

    @Test("an overwritten file goes to the trash, unless it holds what the caller last wrote")
    func superseding() throws {
        var keeper = FileKeeper(cause: "", trash: trash())
        let own = Array("own".utf8)
        try keeper.write([1], to: put("own", "a"), superseding: own)
        try keeper.write([1], to: put("edited", "a"), superseding: own)
        #expect(try texts(in: trash()) == ["edited"])
    }

    @Test("a full trash drops its oldest entries, but never those of the current command")
    func bounded() throws {
        let trash = trash(entries: 3)
        for number in 1...5 {
            var keeper = FileKeeper(cause: "", trash: trash)
            try keeper.remove(put("old \(number)", "a"))
        }
        #expect(try texts(in: trash) == ["old 3", "old 4", "old 5"])
        var keeper = FileKeeper(cause: "rm *", trash: trash)
        for name in ["a", "b", "c"] { try keeper.remove(put(name, name)) }
        #expect(throws: FileProblem.notKept(.tooBig)) { try keeper.remove(put("d", "d")) }
        #expect(try texts(in: trash) == ["a", "b", "c"] && text("d") == "d")
    }

    @Test("a file that is larger than the trash stays as it is")
    func large() throws {
        var keeper = FileKeeper(cause: "", trash: trash(bytes: 500))
        let long = String(repeating: "x", count: 501)
        #expect(throws: FileProblem.notKept(.tooBig)) { try keeper.write([], to: put(long, "a")) }
        #expect(text("a") == long)
    }

    @Test("the trash falls back to a second folder; if no folder is writable, the file is kept")
    func unwritable() throws {
        var keeper = FileKeeper(cause: "", trash: Trash(folders: ["/dev/null/trash"]))
        #expect(throws: FileProblem.notKept(.notAFolder)) { try keeper.remove(put("a", "a")) }
        #expect(text("a") == "a")
        let two = Trash(folders: ["/dev/null/trash", base + "/trash"])
        keeper = FileKeeper(cause: "", trash: two)
        try keeper.remove(work.place("a"))
        #expect(try texts(in: two) == ["a"])
    }

    @Test("entries in two trash folders get distinct numbers that do not change later")
    func twoFolders() throws {
        for (folder, text) in [("trash", "a"), ("trash", "b"), ("spare", "c"), ("spare", "d")] {
            var keeper = FileKeeper(cause: "", trash: Trash(folders: [base + "/" + folder]))
            try keeper.remove(put(text, text))
        }
        let both = Trash(folders: [base + "/trash", base + "/spare"])
        #expect(both.entries.map(\.number) == [1, 2, 3, 4])
        var keeper = FileKeeper(cause: "", trash: both)
        try keeper.remove(put("e", "e"))
        #expect(keeper.keptEntries == "5")
        #expect(try texts(in: both) == ["a", "b", "c", "d", "e"])
    }

    @Test("a link, a pipe and a folder are neither replaced nor removed")
    func others() throws {
        _ = try put("secret", "target")
        #expect(symlink("target", work.path + "/link") == 0)
        #expect(mkfifo(work.path + "/pipe", 0o600) == 0)
        try work.makeFolder("folder")
        var keeper = FileKeeper(cause: "", trash: trash())
        for name in ["link", "pipe", "folder"] {
            #expect(throws: FileProblem.self) { try keeper.write([], to: work.place(name)) }
            #expect(throws: FileProblem.self) { try keeper.remove(work.place(name)) }
        }
        #expect(text("link") == "secret" && work.isFolder("folder"))
    }

    @Test("append makes a private file, adds to its end, and follows no link")
    func appending() throws {
        let folder = PrivateFolder(base + "/own")
        for byte in [1, 2] as [UInt8] { try folder.append([byte], to: "log") }
        #expect(try folder.place("log").read() == FilePlace.File(contents: [1, 2], mode: 0o600))
        #expect(symlink("log", folder.path + "/link") == 0)
        #expect(throws: FileProblem.linkInTheWay) { try folder.append([3], to: "link") }
    }

    @Test("files that several threads add at once get different numbers")
    func adding() throws {
        let folder = PrivateFolder(base + "/deep/own")
        DispatchQueue.concurrentPerform(iterations: 20) { index in
            _ = try? folder.add([UInt8(index)], from: 1) { String($0) }
        }
        let contents = try folder.names.compactMap { try folder.read($0)?.first }
        #expect(contents.sorted() == Array(0..<20))
    }
}
