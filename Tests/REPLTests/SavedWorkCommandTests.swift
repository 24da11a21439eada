import TestSupport
import Foundation
import Testing

/// Runs the built program in a temporary folder, and checks the files that remain after it exits or is killed.
@Suite("Saved work, from the command line", .contained)
final class SavedWorkCommandTests {
    private static let prompt = "[root@server4-master ~]$ "
    private static let firstStep = [
        "kubectl create -f dow.yaml", "kubectl wait --for=condition=Ready pod/downward",
    ]
    private let folder = NSTemporaryDirectory() + "kubarium-saved-" + UUID().uuidString
    private let program: String

    init() throws {
        program = BuiltProgram.url.path
        try FileManager.default.createDirectory(
            atPath: folder + "/w", withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(atPath: folder) }

    private var environment: [String: String] {
        [
            "TERM": "xterm", "LANG": "C.UTF-8", "INPUTRC": "/dev/null",
            "KUBARIUM_STATE": folder + "/state",
            // Use a private folder, because `restore` also lists the trash in TMPDIR, which other tests fill.
            "TMPDIR": folder,
        ]
    }

    /// Runs the program with `lines` on standard input, and returns its standard output and standard error.
    @discardableResult
    private func run(_ arguments: String..., lines: [String] = [], code: Int32 = 0) throws -> String
    {
        let process = Process()
        let input = Pipe()
        let output = Pipe()
        process.executableURL = URL(fileURLWithPath: program)
        process.arguments = arguments
        process.environment = environment
        process.currentDirectoryURL = URL(fileURLWithPath: folder)
        process.standardInput = input
        process.standardOutput = output
        process.standardError = output
        try input.fileHandleForWriting.write(
            contentsOf: Data(lines.map { $0 + "\n" }.joined().utf8))
        try input.fileHandleForWriting.close()
        try process.run()
        let text = String(
            decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        process.waitUntilExit()
        #expect(process.terminationStatus == code, "\(arguments): \(text)")
        return text
    }

    /// Types `lines` at a terminal, waits for the next prompt, and kills the program.
    private func kill(_ arguments: String..., after lines: [String]) throws {
        let terminal = try PseudoTerminal([program] + arguments, environment: environment)
        for line in lines {
            try terminal.expect(Self.prompt)
            terminal.send(line + "\r")
        }
        try terminal.expect(Self.prompt)
    }

    private func put(_ text: String, _ name: String) throws {
        try text.write(toFile: folder + "/" + name, atomically: true, encoding: .utf8)
    }

    private func text(_ name: String) -> String? {
        try? String(contentsOfFile: folder + "/" + name, encoding: .utf8)
    }

    @Test("`restore` lists the files that commands removed or replaced, and brings them back")
    func restore() throws {
        for name in ["a", "b", "c"] { try put(name, "w/" + name) }
        chmod(folder + "/w/a", 0o755)
        #expect(try run("restore") == "the trash is empty\n")
        try run("--workspace", "w", lines: ["rm a b", "echo new > c"])
        #expect(try run("restore").contains(/3 +1 +\S+\/w\/c +echo new > c\n/))
        #expect(try run("restore", "3", "--to", "-") == "c")
        try run("restore", "w")
        #expect(text("w/a") == "a" && text("w/b") == "b" && text("w/c") == "new\n")
        #expect(access(folder + "/w/a", X_OK) == 0)
        #expect(try run("restore", "w/c").contains("what it held is now in the trash"))
        #expect(try run("restore", "4", "--to", "-") == "new\n" && text("w/c") == "c")
        #expect(try run("restore", "99", code: 1).contains("`kubarium restore` lists"))
    }

    @Test("submit hands in the best attempt, and names its points and its files")
    func submit() throws {
        for name in ["private.txt", "note.txt"] { try put(name, "w/" + name) }
        let second = [
            "kubectl exec downward -- env", "cat note.txt", "kubectl get po downward -o wide",
        ]
        let more = ["kubectl exec downward -- printenv POD_IP CONTAINER_MEMORY_LIMIT_KIBIBYTES"]
        try run("run", "3", "--workspace", "w", lines: Self.firstStep + second + more)
        try run("run", "3", lines: Self.firstStep)
        let said = try run("submit", "3")
        let points = try #require(said.firstMatch(of: /your teacher will see: (\d+)\/15 points/)?.1)
        #expect(points == "10" && said.contains("or the page's editor: note.txt\n"), "\(said)")
        #expect(said.contains("add your name: kubarium submit 3 --name"), "\(said)")
        #expect(text("03-downward-env.proof")?.contains("private.txt") == false)
        #expect(try run("attempts", "3").contains(/2 +2 +1\/5 +\d\/15 +--continue goes on here/))
        #expect(try run("run", "3", "--continue").contains("kubarium run 3 --attempt 1"))
        // Simulate another computer, which has only the worse attempt.
        try FileManager.default.removeItem(atPath: folder + "/state")
        try run("run", "3", lines: Self.firstStep)
        #expect(try run("submit", "3").contains("so it stays\nyour teacher will see: \(points)/15"))
    }

    @Test("a learner who has used a class word is told when an attempt lacks it")
    func forgottenClassWord() throws {
        let reminder = "kubarium run 3 --learner 'Ann Lee' --class spring"
        #expect(try !run("run", "3", lines: Self.firstStep).contains("class word"))
        try run("run", "0", "--learner", "Ann Lee", "--class", "spring", lines: ["true"])
        for shown in [
            try run("run", "3"), try run("run", "3", "--continue"), try run(lines: ["lab 3"]),
            try run("submit", "3"),
        ] {
            #expect(shown.replacing("\n## ", with: " ").contains(reminder), "\(shown)")
        }
        #expect(try !run("drill", "--seed", "1").contains("class word"))
        for shown in [
            try run("run", "3", "--learner", "Ann Lee", "--class", "spring", lines: Self.firstStep),
            try run("run", "3", "--learner", "Ann Lee", "--class", "spring", "--continue"),
            try run("run", "3", "--continue", lines: ["lab 4"]), try run("submit", "3"),
        ] {
            #expect(!shown.contains("used a class word before"), "\(shown)")
        }
        #expect(try run("submit", "3").contains(#"class word is "spring""#))
        let other = try run(
            "run", "3", "--learner", "bob", "--class", "spring", "--continue", code: 2)
        #expect(other.contains("leave out --seed, --learner"))
    }

    @Test(
        "`submit` warns if and only if `grade` would assign the file to another learner",
        arguments: [
            ("ann", "Bob", "03-downward-env.proof", false),
            ("ann", "Ann Lee", "03-downward-env.proof", true),
            ("ann", "ann", "w0.proof", true),
            ("Ann Lee", "Ann Lee", "03-ann.proof", true),
            ("ann", "Ann Lee", "03-ann.proof", true),
            ("Ann Lee", "Ann Lee", "03-lee ann.proof", true),
            ("Jose", "José", "03-downward-env.proof", true),
        ])
    func nameOfFile(learner: String, name: String, file: String, fits: Bool) throws {
        try run("run", "3", "--learner", learner, "--class", "x", lines: Self.firstStep)
        let said = try run("submit", "3", "w/" + file, "--name", name)
        #expect(said.contains("then earns nothing") == !fits, "\(said)")
        let table = try run("grade", "w", "--seed-per-learner", "x", code: fits ? 1 : 2)
        #expect(table.contains(/\s[1-9]\/15/) == fits, "\(table)")
    }

    @Test(
        "work with the class word survives a typo, a forgotten word and a move to another computer")
    func classWordStays() throws {
        try run("run", "3", "--learner", "ann", "--class", "autumn", lines: Self.firstStep)
        let typo = try run(
            "run", "3", "--learner", "ann", "--class", "autum", lines: ["touch typo"])
        #expect(typo.contains(#"and the class word "autumn". If"#), "\(typo)")
        let again = try run(
            "run", "3", "--learner", "ann", "--class", "autumn", "--continue",
            lines: ["kubectl get pods"])
        #expect(again.contains(/downward +1\/1/) && !again.contains("last time"), "\(again)")
        let forgotten = try run("run", "3", lines: Self.firstStep + ["submit"])
        #expect(forgotten.contains("type: kubarium submit 3\n"), "\(forgotten)")
        try run("progress", "--export", "all.json")
        try FileManager.default.removeItem(atPath: folder + "/state")
        try run("progress", "--import", "all.json")
        let said = try run("submit", "3")
        #expect(
            said.contains(#"class word is "autumn""#) && said.contains("your name, ann"), "\(said)")
    }

    @Test("the --proof file is checked at startup, written after each command, and tied to one lab")
    func proof() throws {
        let refusal = try run("--proof", "nowhere/p", lines: ["echo typed"], code: 1)
        #expect(refusal == "kubarium: nowhere/p cannot be written: no such file or directory\n")
        try kill(
            "run", "3", "--pace", "instant", "--proof", folder + "/p",
            after: Self.firstStep + ["next", "ls"])
        #expect(text("p")?.contains("line kubectl wait") == true)
        #expect(try run("restore") == "the trash is empty\n")
    }

    @Test("--continue resumes a recording whose process was killed")
    func record() throws {
        let lines = ["# Make shop.", "kubectl create configmap shop"]
        try kill("record", folder + "/shop.txt", "--pace", "instant", after: lines)
        #expect(try run("record", "shop.txt", code: 2).contains("go on with --continue"))
        try run("record", "shop.txt", "--continue")
        #expect(text("shop.lab.md")?.contains("goal: configmap/shop is there") == true)
        #expect(text("shop.txt.unfinished") == nil)
    }

    @Test("undo through a process snapshot continues the same attempt, and restores a deleted file")
    func snapshot() throws {
        try put("mine", "w/a")
        let lines = ["clock advance 6h", "touch b", "rm a", "undo", "touch c"]
        try kill("run", "3", "--pace", "instant", "--workspace", folder + "/w", after: lines)
        #expect(text("w/a") == "mine" && text("w/b") == "" && text("w/c") == "")
        #expect(try run("attempts", "3").split(separator: "\n").count == 2)
    }
}
