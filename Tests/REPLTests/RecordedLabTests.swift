import TestSupport
import Foundation
import Testing

/// Tests a teacher's workflow for recording a lab, in a pseudo-terminal.
@Suite("A recorded lab at a terminal", .contained)
struct RecordedLabTests {
    private static let prompt = "[root@server4-master ~]$ "

    @Test("`record` prints instructions, and its lab can be linted, verified, run and handed in")
    func recordedLab() throws {
        let program = BuiltProgram.url.path
        let folder = NSTemporaryDirectory() + "kubarium-record-" + UUID().uuidString
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        func start(_ arguments: String...) throws -> PseudoTerminal {
            try PseudoTerminal(
                [program] + arguments,
                environment: [
                    "TERM": "xterm", "LANG": "C.UTF-8", "HOME": folder, "INPUTRC": "/dev/null",
                    "KUBARIUM_STATE": folder + "/state",
                ])
        }
        func type(_ lines: [String], at terminal: PseudoTerminal) throws {
            for line in lines {
                try terminal.expect(Self.prompt)
                terminal.send(line + "\r")
            }
        }
        let file = folder + "/shop.txt"
        let first = "kubectl create configmap shop"
        let task = "Make a second one, which is called `stock` and keeps what is left in the shop."

        let recorder = try start("record", file, "--pace", "instant")
        try recorder.expect("begins with # starts a step")
        try type(["# Make a ConfigMap.", first], at: recorder)
        try type(["# " + task, "kubectl create configmap stock", "exit"], at: recorder)
        try recorder.expect("kubarium run " + file, within: 600)
        #expect(recorder.wait() == 0)

        try start("lint", file).expect("good", within: 600)
        try start("verify", file).expect("shop: passed", within: 600)

        let run = try start("run", file, "--pace", "instant")
        try type([first, "exit"], at: run)
        #expect(run.wait() == 0)
        try start("submit", file, folder + "/shop.proof").expect("what you hand in")

        // The task must also fit the window in a continued session.
        let again = try start("run", file)
        again.resize(columns: 40)
        try again.expect("[Y/n]")
        again.send("\r")
        try again.expect("going on after")
        let lines = try again.expect(Self.prompt).split(separator: "\n")
        #expect(lines.contains { $0.contains("Make a second one") })
        #expect(lines.allSatisfy { $0.count <= 40 }, "\(lines)")
    }
}
