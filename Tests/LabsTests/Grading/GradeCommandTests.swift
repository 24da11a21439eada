import Evidence
import TestSupport
import Foundation
import Testing

/// Runs `kubarium grade` as a process. Some of the graded files are malicious.
@Suite("grade, as a command", .contained)
struct GradeCommandTests {
    /// What `kubarium` said when its output went to a full disk.
    private func runOnFullDisk(
        _ arguments: [String], input: String = ""
    ) throws -> (errors: String, code: Int32) {
        let process = Process()
        process.executableURL = BuiltProgram.url
        process.arguments = arguments
        process.environment = ["KUBARIUM_HOME": BuiltProgram.root, "LANG": "C"]
        let lines = Pipe()
        let errors = Pipe()
        process.standardInput = lines
        process.standardError = errors
        process.standardOutput = FileHandle(forWritingAtPath: "/dev/full")
        try process.run()
        try lines.fileHandleForWriting.write(contentsOf: Data(input.utf8))
        try lines.fileHandleForWriting.close()
        let data = errors.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        return (String(decoding: data, as: UTF8.self), process.terminationStatus)
    }

    @Test("a full disk is reported when the output is written, with exit code 1")
    func fullDisk() throws {
        let sentence = "kubarium: standard output cannot be written: no space left on device\n"
        for (arguments, input) in [(["labs"], ""), (["--no-state"], "echo a\necho b\n")] {
            let (errors, code) = try runOnFullDisk(arguments, input: input)
            #expect(errors == sentence && code == 1, "\(arguments): \(errors)")
        }
    }

    @Test(
        "`verify` applies the same limits as `grade`, so a text with an endless command gets a verdict"
    )
    func endless() throws {
        let prompt = "[root@server4-master ~]$ "
        let text = prompt + "while true; do x=$x; done\n^C\n" + prompt + "kubectl get po\n"
        let folder = try folder(["03-ana.txt": Data(text.utf8)])
        defer { try? FileManager.default.removeItem(at: folder) }
        let (output, code) = try run([
            "verify", "3", folder.path + "/03-ana.txt", "--seconds", "1",
        ])
        #expect(code == 1)
        #expect(output.hasPrefix("03-downward-env: failed\n"), "\(output)")
    }

    private func run(_ arguments: [String]) throws -> (output: String, code: Int32) {
        let process = Process()
        process.executableURL = BuiltProgram.url
        process.arguments = arguments
        process.environment = ["KUBARIUM_HOME": BuiltProgram.root, "LANG": "C"]
        let pipe = Pipe()
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = pipe
        process.standardError = FileHandle.nullDevice
        try process.run()
        let data = pipe.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        return (String(decoding: data, as: UTF8.self), process.terminationStatus)
    }

    private func folder(_ files: [String: Data]) throws -> URL {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent(
            "grade-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        for (name, data) in files { try data.write(to: folder.appendingPathComponent(name)) }
        return folder
    }

    @Test("a malicious hand-in does not affect the verdicts of other hand-ins")
    func hostile() throws {
        let prompt = "[root@server4-master ~]$ "
        let session =
            prompt + "kubectl create configmap shop --from-literal=price=10\n"
            + "configmap/shop created\n"
        let folder = try folder([
            "21-alice.txt": Data(session.utf8),
            "21-binary.txt": Data([0, 255, 0, 1]),
            "21-bomb.txt": Data((prompt + "b() { b | b & }; b\n").utf8),
            "21-deep.txt": Data(
                (prompt + "echo '" + String(repeating: "[", count: 50_000)
                    + "' | kubectl create -f -\n").utf8),
            "21-empty.txt": Data(),
            "21-loop.txt": Data((prompt + "while true; do true; done\n").utf8),
            "21-zoe.txt": Data(session.utf8),
        ])
        defer { try? FileManager.default.removeItem(at: folder) }
        try FileManager.default.createSymbolicLink(
            atPath: folder.path + "/21-link.txt", withDestinationPath: "/dev/zero")
        let (output, code) = try run([
            "grade", folder.path, "--format", "csv", "--seconds", "4", "--jobs", "2",
        ])
        let rows = output.split(separator: "\r\n").dropFirst().map {
            $0.split(separator: ",", omittingEmptySubsequences: false)
        }
        #expect(code == 1)
        #expect(
            rows.map { String($0[0]) } == [
                "alice", "binary", "bomb", "deep", "empty", "link", "loop", "zoe",
            ])
        for row in rows where ["alice", "zoe"].contains(row[0]) {
            #expect(row[3] == "failed" && row[4] != "0" && row[7].hasPrefix("version;"))
        }
        for row in rows where ["binary", "empty", "link"].contains(row[0]) {
            #expect(row[3] == "broken" && row[4].isEmpty)
        }
        for row in rows where ["bomb", "deep", "loop"].contains(row[0]) {
            #expect(row[3] != "passed" && row[4].isEmpty)
        }
    }

    @Test(
        "when files are graded in parallel processes, only the edited file fails")
    func wholeClass() throws {
        let demo = try run(["demo", "3", "--plain"]).output
        var files: [String: Data] = [:]
        for number in 10..<42 {
            let own = "[root@server4-master ~]$ echo \(number)\n\(number)\n"
            let text = number == 20 ? demo.replacing("8192", with: "8193") : demo
            files["03-l\(number).txt"] = Data((own + text).utf8)
        }
        let folder = try folder(files)
        defer { try? FileManager.default.removeItem(at: folder) }
        let rows = try run(["grade", folder.path, "--format", "csv", "--jobs", "2"]).output
            .split(separator: "\r\n").dropFirst().map { $0.split(separator: ",") }
        #expect(rows.count == 32)
        #expect(rows.filter { $0[3] != "passed" }.map { $0[0] } == ["l20"])
    }

    @Test(
        "--proof overwrites an earlier proof, but --proof and --cast refuse to overwrite other files"
    )
    func outputFiles() throws {
        let notes = Data("my notes\n".utf8)
        let folder = try folder(["notes": notes, "old": Data("kubarium-session 1\n".utf8)])
        defer { try? FileManager.default.removeItem(at: folder) }
        for arguments in [["--no-state", "--proof"], ["demo", "3", "--cast"]] {
            #expect(try run(arguments + [folder.path + "/notes"]).code == 2)
        }
        #expect(FileManager.default.contents(atPath: folder.path + "/notes") == notes)
        #expect(try run(["--no-state", "--proof", folder.path + "/old"]).code == 0)
        let attributes = try FileManager.default.attributesOfItem(atPath: folder.path + "/old")
        #expect((attributes[.posixPermissions] as? NSNumber)?.intValue == 0o600)
    }

    @Test("an empty folder, a missing folder and an unknown format are usage errors of `grade`")
    func nothing() throws {
        let folder = try folder([:])
        defer { try? FileManager.default.removeItem(at: folder) }
        #expect(try run(["grade", folder.path]).code == 2)
        #expect(try run(["grade", folder.path + "/nowhere"]).code == 2)
        #expect(try run(["grade", folder.path, "--format", "yaml"]).code == 2)
    }
}
