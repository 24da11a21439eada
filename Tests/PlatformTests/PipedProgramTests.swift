import Foundation
import Platform
import TestSupport
import Testing
import UserFiles

@Suite("A real program with an input and limits", .contained)
struct PipedProgramTests {
    private func run(_ script: String, input: [UInt8] = [], seconds: Int = 30) -> ProgramReply {
        PipedProgram(["/bin/sh", "-c", script], in: "/usr")
            .ask(input, isLast: true, seconds: seconds, outputLimit: 1 << 20)
    }

    @Test("input larger than the pipe buffer is echoed whole, and stderr is kept separate")
    func streams() {
        let input = [UInt8](repeating: 65, count: 500_000)
        let result = run("cat /dev/stdin; pwd >&2; exit 3", input: input)
        #expect(result.output == input)
        #expect(result.errors == Array("/usr\n".utf8))
        #expect(result.ending == .exited(3))
    }

    @Test("one process answers line after line, each with its own error output")
    func lines() {
        let script = "n=0; while read x; do n=$((n + 1)); echo \"log $x\" >&2; echo $n; done"
        let program = PipedProgram(["/bin/sh", "-c", script], in: "/usr")
        for (word, count) in [("a", 1), ("b", 2)] {
            let reply = program.ask(
                Array("\(word)\n".utf8), isLast: false, seconds: 30, outputLimit: 100)
            #expect(reply.ending == .answered)
            #expect(reply.output == Array("\(count)\n".utf8))
            #expect(reply.errors == Array("log \(word)\n".utf8))
        }
    }

    @Test("a program need not read its input")
    func unreadInput() {
        #expect(run("true", input: [UInt8](repeating: 65, count: 500_000)).ending == .exited(0))
    }

    @Test("a program that hangs is killed, and its error output is kept")
    func hang() {
        let result = run("echo waiting >&2; sleep 600", seconds: 1)
        #expect(result.ending == .timedOut)
        #expect(result.errors == Array("waiting\n".utf8))
    }

    @Test("a program that prints without end is killed")
    func flood() { #expect(run("yes").ending == .printedTooMuch) }
}
