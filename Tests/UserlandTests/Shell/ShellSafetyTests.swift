import Simulation
import TestSupport
import Testing

@testable import Machine
@testable import Userland

/// Lines that would remove or create the wrong things. The expected outputs are bash 5.2's.
@Suite("Patterns and continued lines", .contained)
struct ShellSafetyTests {
    @Test(
        "a pattern that ends in a slash matches only directories and keeps the slash",
        arguments: [
            ("echo */", "d/ link/"), ("echo d*/", "d/"), ("echo */*/", "d/e/ link/e/"),
            ("echo m*/", "m*/"), ("echo */f/", "*/f/"), ("echo */e/", "d/e/ link/e/"),
            ("echo /work/box/*/", "/work/box/d/ /work/box/link/"),
            ("rm link; rm -r */; echo *", "mine.yaml"),
        ])
    func trailingSlash(line: String, expected: String) throws {
        let setup = "mkdir -p d/e; touch mine.yaml d/f; ln -s d link; "
        #expect(try ShellMachine().transcript(setup + line, shell: "bash") == expected + "\n")
    }

    private static let continued: [([String], String)] = [
        (["echo a \\", "  b"], "a b\n"), (["echo a\\", "b"], "ab\n"),
        (["echo a \\", "\\", "b"], "a b\n"), (["\\", "echo a"], "a\n"),
        (["echo a; echo b \\", ""], "a\nb\n"), (["echo a | \\", "cat"], "a\n"),
        (["echo a > f \\", "&& cat f"], "a\n"), (["echo a\\\\"], "a\\\n"),
        (["echo a # b \\"], "a\n"), (["echo 'a\\", "b'"], "a\\\nb\n"),
    ]

    @Test("a trailing backslash delays a command until its last line", arguments: continued)
    func backslash(lines: [String], expected: String) throws {
        let box = try ShellMachine()
        let shown = try box.simulation.run {
            let sink = CollectingSink(box.simulation)
            let streams = Process.Streams(
                input: FixedSource(box.simulation, []), output: sink, error: sink)
            let process = Process(
                id: 1, parent: 0, arguments: ["bash"], environment: ["PATH": "/bin"],
                workingDirectory: "/tmp", streams: streams, machine: box.machine)
            let shell = ShellSession(process: process, dialect: .bash)
            var shown: [String] = []
            for line in lines {
                await shell.run(line: line)
                shown.append(shell.wantsMore ? sink.text + shell.prompt : sink.text)
            }
            return shown
        }
        #expect(shown == lines.dropLast().map { _ in "> " } + [expected])
    }
}
