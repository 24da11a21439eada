import Foundation
import Machine
import Simulation
import TestSupport
import Testing
import UserFiles

@testable import Session

@Suite("Workspace", .contained)
struct WorkspaceTests {
    /// Creates a workspace folder, and a folder outside it that must not change.
    private func withFolders(
        _ body: (_ workspace: String, _ outside: String, _ files: FileSystem) throws -> Void
    ) throws {
        let base = NSTemporaryDirectory() + "kubarium-ws-\(UInt64.random(in: 0...UInt64.max))"
        let manager = FileManager.default
        defer { try? manager.removeItem(atPath: base) }
        for folder in ["/work", "/outside"] {
            try manager.createDirectory(atPath: base + folder, withIntermediateDirectories: true)
        }
        try "secret".write(toFile: base + "/outside/file", atomically: true, encoding: .utf8)
        let files = FileSystem(Simulation(seed: 1))
        try files.makeDirectory("/root", withParents: true)
        files.journal = FileJournal(Simulation(seed: 1), directory: "root")
        try body(base + "/work", base + "/outside", files)
        #expect(try String(contentsOfFile: base + "/outside/file", encoding: .utf8) == "secret")
        #expect(try manager.contentsOfDirectory(atPath: base + "/outside") == ["file"])
    }

    private func open(_ folder: String) throws -> Workspace {
        try Workspace(path: folder, trash: Trash(folders: [folder + "/../trash"]))
    }

    /// Syncs to the folder as after a command, and returns the notes for the learner.
    private func giveOut(_ mirror: inout Mirror, _ files: FileSystem) -> [String] {
        mirror.carryOut(files.journal?.takeOperations() ?? [], from: files, cause: "")
        return mirror.takeNotes()
    }

    /// Syncs in both directions as around a typed line, and returns the notes for the learner.
    private func exchange(_ mirror: inout Mirror, _ files: FileSystem) throws -> [String] {
        let notes = giveOut(&mirror, files)
        mirror.takeIn(to: files) { try? files.take($1, at: $0, inode: OutsideFile.firstInode) }
        return notes + mirror.takeNotes()
    }

    private func put(_ text: String, _ path: String) throws {
        try text.write(toFile: path, atomically: true, encoding: .utf8)
    }

    private func text(_ path: String) -> String? {
        try? String(contentsOfFile: path, encoding: .utf8)
    }

    @Test(
        "a sync skips unchanged files, but detects an edit that leaves size and time unchanged")
    func unchangedFiles() throws {
        func bytesRead() throws -> Int {
            let io = try FileHandle(forReadingAtPath: "/proc/thread-self/io")?.readToEnd() ?? Data()
            return try #require(
                Int(String(decoding: io, as: UTF8.self).split(whereSeparator: \.isWhitespace)[1]))
        }
        try withFolders { folder, _, files in
            let size = 1 << 20
            try put(String(repeating: "a", count: size), folder + "/photo")
            try put(RecordingText.magic + String(repeating: "a", count: size), folder + "/proof")
            var mirror = Mirror(try open(folder))
            while mirror.workspace.settledVersion(of: "proof") == nil { usleep(10_000) }
            _ = try exchange(&mirror, files)
            let before = try bytesRead()
            _ = try exchange(&mirror, files)
            #expect(try bytesRead() - before < size / 2)

            var status = stat()
            stat(folder + "/photo", &status)
            try FileHandle(forWritingAtPath: folder + "/photo")?.write(contentsOf: [
                UInt8(ascii: "b")
            ])
            utimensat(AT_FDCWD, folder + "/photo", [status.st_atim, status.st_mtim], 0)
            while mirror.workspace.settledVersion(of: "photo") == nil { usleep(10_000) }
            _ = try exchange(&mirror, files)
            #expect(try files.read("/root/photo").first == UInt8(ascii: "b"))
        }
    }

    @Test("a folder over the file limit loses no files, and still receives the session's new files")
    func full() throws {
        try withFolders { folder, _, files in
            let count = Defaults.workspaceFiles + 2
            for number in 0..<count {
                #expect(
                    FileManager.default.createFile(
                        atPath: "\(folder)/f\(10000 + number)", contents: nil))
            }
            var mirror = Mirror(try open(folder))
            let notes = try exchange(&mirror, files)
            #expect(notes.count == 1)
            #expect(notes.first?.contains("f12000, f12001 of the workspace") == true, "\(notes)")
            // One name sorts first, one sorts last, and one belongs to a file that the session does not see.
            for name in ["a", "z", "f12001"] { try files.write("/root/\(name)", [65]) }
            #expect(giveOut(&mirror, files).map { $0.prefix(21) } == ["f12001 is not written"])
            #expect(try exchange(&mirror, files).isEmpty)
            let names = try FileManager.default.contentsOfDirectory(atPath: folder)
            #expect(names.count == count + 2)
            #expect(text(folder + "/a") == "A" && text(folder + "/z") == "A")
            #expect(text(folder + "/f12001") == "")
            #expect(try files.read("/root/f12001") == [65])
        }
    }

    @Test("a file that is too big for the session is left unchanged, and is reported once")
    func big() throws {
        try withFolders { folder, _, files in
            let contents = Data(count: Defaults.workspaceFileBytes + 1)
            try contents.write(to: URL(fileURLWithPath: folder + "/backup.db"))
            var mirror = Mirror(try open(folder))
            let notes = try exchange(&mirror, files)
            #expect(notes.first?.hasPrefix("not in the session: backup.db of") == true, "\(notes)")
            try files.write("/root/backup.db", [65])
            let problems = try exchange(&mirror, files)
            #expect(problems.first?.hasPrefix("backup.db is not written") == true, "\(problems)")
            #expect(try exchange(&mirror, files).isEmpty)
            #expect(mirror.workspace.prepareForEditor("backup.db", [65]) == nil)
            try files.remove("/root/backup.db")
            #expect(try exchange(&mirror, files).isEmpty)
            #expect(FileManager.default.contents(atPath: folder + "/backup.db") == contents)
            // If a file in the session grows too big, the folder keeps its old version.
            try files.write("/root/log", [65])
            #expect(try exchange(&mirror, files).isEmpty)
            try files.write("/root/log", [UInt8](contents))
            #expect(try exchange(&mirror, files).count == 1)
            #expect(text(folder + "/log") == "A")
        }
    }

    @Test("a file that was changed on both sides is kept in both versions")
    func bothChanged() throws {
        try withFolders { folder, _, files in
            try put("old", folder + "/dow.yaml")
            var mirror = Mirror(try open(folder))
            #expect(try exchange(&mirror, files).isEmpty)
            for number in 1...2 {
                try put("theirs \(number)", folder + "/dow.yaml")
                try files.write("/root/dow.yaml", Array("ours \(number)".utf8))
                let notes = try exchange(&mirror, files)
                #expect(notes.first?.contains("dow.yaml.from-session") == true, "\(notes)")
            }
            #expect(text(folder + "/dow.yaml") == "theirs 2")
            #expect(text(folder + "/dow.yaml.from-session") == "ours 1")
            #expect(text(folder + "/dow.yaml.from-session-2") == "ours 2")
            #expect(try files.read("/root/dow.yaml") == Array("theirs 2".utf8))
            #expect(try exchange(&mirror, files).isEmpty)
        }
    }

    @Test("a file that one side removed and the other changed is kept")
    func removedAndChanged() throws {
        try withFolders { folder, _, files in
            for name in ["a", "b"] { try put("old", "\(folder)/\(name)") }
            var mirror = Mirror(try open(folder))
            #expect(try exchange(&mirror, files).isEmpty)
            try files.remove("/root/a")
            try put("new", folder + "/a")
            try files.write("/root/b", Array("new".utf8))
            try FileManager.default.removeItem(atPath: folder + "/b")
            #expect(try exchange(&mirror, files).count == 1)
            for name in ["a", "b"] {
                #expect(text("\(folder)/\(name)") == "new")
                #expect(try files.read("/root/\(name)") == Array("new".utf8))
            }
        }
    }

    @Test("a file that could not be copied to the master is not removed from the folder")
    func notTaken() throws {
        try withFolders { folder, _, files in
            try files.put("/root/notes/inner", "the session's")
            _ = files.journal?.takeOperations()
            try put("mine", folder + "/notes")
            var mirror = Mirror(try open(folder))
            #expect(
                try exchange(&mirror, files).first?.contains("has a folder of that name") == true)
            try files.removeAll("/root/notes")
            _ = try exchange(&mirror, files)
            #expect(text(folder + "/notes") == "mine")
        }
    }

    @Test("a file that the session lacks stays in the folder unless a command removed it")
    func noOperation() throws {
        try withFolders { folder, _, files in
            try put("mine", folder + "/thesis")
            var mirror = Mirror(try open(folder))
            _ = try exchange(&mirror, files)
            try files.remove("/root/thesis")
            _ = files.journal?.takeOperations()
            #expect(try exchange(&mirror, files).isEmpty && text(folder + "/thesis") == "mine")
        }
    }

    @Test("a file and a folder can take each other's place, on either side")
    func kinds() throws {
        try withFolders { folder, _, files in
            try put("file", folder + "/a")
            var mirror = Mirror(try open(folder))
            _ = try exchange(&mirror, files)
            try files.remove("/root/a")
            try files.put("/root/a/b", "inner")
            #expect(try exchange(&mirror, files).isEmpty && text(folder + "/a/b") == "inner")
            try files.rename("/root/a", to: "/root/c")
            try files.put("/root/a", "again")
            #expect(try exchange(&mirror, files).isEmpty)
            #expect(text(folder + "/a") == "again" && text(folder + "/c/b") == "inner")
            try FileManager.default.removeItem(atPath: folder + "/c")
            try put("outside", folder + "/c")
            #expect(try exchange(&mirror, files).isEmpty && files.text("/root/c") == "outside")
        }
    }

    @Test("saving a session may overwrite an earlier session, but no other file")
    func saves() throws {
        try withFolders { folder, _, _ in
            try put("mine", folder + "/notes")
            let workspace = try open(folder)
            let proof = Array((RecordingText.magic + "\nend\n").utf8)
            #expect(throws: Workspace.Failure.self) { try workspace.save(proof, as: "notes") }
            let entries = try [proof, proof + [10]].map { try workspace.save($0, as: "my.proof") }
            #expect(entries == [nil, "1"])
            #expect(text(folder + "/notes") == "mine")
        }
    }

    @Test("files are mirrored in both directions")
    func mirrors() throws {
        try withFolders { folder, _, files in
            var mirror = Mirror(try open(folder))
            try FileManager.default.createDirectory(
                atPath: folder + "/sub", withIntermediateDirectories: true)
            try "a".write(toFile: folder + "/sub/a.yaml", atomically: true, encoding: .utf8)
            #expect(try exchange(&mirror, files).isEmpty)
            #expect(try files.read("/root/sub/a.yaml") == Array("a".utf8))
            try files.put("/root/new/b.yaml", "b")
            try files.remove("/root/sub/a.yaml")
            #expect(giveOut(&mirror, files).isEmpty)
            #expect(try String(contentsOfFile: folder + "/new/b.yaml", encoding: .utf8) == "b")
            #expect(!FileManager.default.fileExists(atPath: folder + "/sub/a.yaml"))
        }
    }

    @Test("links are not followed for reading or writing, and special files do not block")
    func links() throws {
        try withFolders { folder, outside, files in
            var mirror = Mirror(try open(folder))
            try FileManager.default.createSymbolicLink(
                atPath: folder + "/file", withDestinationPath: outside + "/file")
            try FileManager.default.createSymbolicLink(
                atPath: folder + "/dir", withDestinationPath: outside)
            #expect(mkfifo(folder + "/pipe", 0o600) == 0)
            _ = try exchange(&mirror, files)
            #expect(try files.list("/root") == [])
            let workspace = mirror.workspace
            for name in ["file", "dir/file", "dir/new"] {
                try? files.makeDirectory("/root/dir", withParents: true)
                try files.write("/root/\(name)", Array("evil".utf8))
                let problem = giveOut(&mirror, files).joined()
                #expect(problem.contains("link"), "\(problem)")
                #expect(workspace.prepareForEditor(name, Array("evil".utf8)) == nil)
                #expect(workspace.contents(of: name) == nil)
                try files.removeAll("/root/\(name)")
            }
            try files.write("/root/pipe", Array("evil".utf8))
            let problem = giveOut(&mirror, files).joined()
            #expect(problem.contains("regular"), "\(problem)")
        }
    }

    @Test(
        "a path with .. or without a name is refused",
        arguments: ["../outside/file", "a/../../outside/file", "/etc/passwd", "", "a//b", "."])
    func upwards(_ name: String) throws {
        try withFolders { folder, _, _ in
            let workspace = try open(folder)
            #expect(workspace.prepareForEditor(name, Array("evil".utf8)) == nil)
            #expect(workspace.contents(of: name) == nil)
        }
    }

    @Test("a hard link is replaced, not written through")
    func hardLinks() throws {
        try withFolders { folder, outside, files in
            try FileManager.default.linkItem(atPath: outside + "/file", toPath: folder + "/file")
            let workspace = try open(folder)
            let file = try #require(workspace.prepareForEditor("file", Array("secret".utf8)))
            try "edited".data(using: .utf8)?.write(to: URL(fileURLWithPath: file), options: [])
            #expect(workspace.contents(of: "file") == Array("edited".utf8))
            var other = Mirror(workspace)
            #expect(try exchange(&other, files).isEmpty)
            try files.write("/root/file", Array("exported".utf8))
            #expect(try exchange(&other, files).isEmpty)
            #expect(text(folder + "/file") == "exported")
        }
    }

    @Test("a link that is created while the editor runs is not followed")
    func race() throws {
        try withFolders { folder, outside, _ in
            let workspace = try open(folder)
            let file = try #require(workspace.prepareForEditor("dow.yaml", []))
            #expect(file.hasSuffix("/dow.yaml"))
            try FileManager.default.removeItem(atPath: file)
            try FileManager.default.createSymbolicLink(
                atPath: file, withDestinationPath: outside + "/file")
            #expect(workspace.contents(of: "dow.yaml") == nil)
        }
    }

    @Test("only the master's home is mirrored, and its dot files are not")
    func names() throws {
        try withFolders { folder, _, _ in
            let workspace = try open(folder)
            #expect(workspace.name(of: "/root/sub/dow.yaml") == "sub/dow.yaml")
            #expect(workspace.name(of: "/etc/hosts") == nil)
            #expect(workspace.name(of: "/root/.kube/config") == nil)
        }
    }
}
