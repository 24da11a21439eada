import Encoding
@testable import LabPrompt
import Phrases
import TestSupport
@testable import Tutor
import Labs
import Session
import Simulation
import Synchronization
import Testing

@testable import REPL

@Suite("A session from a pipe", .contained)
struct PipedSessionTests {
    private func run(
        _ lines: [String], limits: PipedSession.Limits = .init(), language: Language = .english
    ) throws -> (code: Int32, screen: String) {
        let screen = Screen()
        let host = PipeHost(write: screen.show)
        let labSession = try LabSession(
            LabWorkbench(library: nil, texts: Texts(language)),
            recording: SessionRecording(seed: 1), host: host)
        let code = PipedSession(labSession, host: host, limits: limits).run(lines: lines)
        return (code, screen.text)
    }

    /// What was shown; written by the test's own thread only.
    private final class Screen: Sendable {
        private let bytes = Mutex<[UInt8]>([])

        var text: String { bytes.withLock { String(decoding: $0, as: UTF8.self) } }

        var show: @Sendable (LabSession.Shown) -> Void {
            { [self] shown in
                switch shown {
                case .output(let output): bytes.withLock { $0 += output }
                case .echo(let text, _), .own(let text): bytes.withLock { $0 += Array(text.utf8) }
                }
            }
        }
    }

    @Test("a piped session shows prompts, input and output, and exits with the last exit code")
    func shows() throws {
        let (code, screen) = try run([
            "echo hello", "printf 'no newline'", "cat <<EOF", "a", "EOF", "ls /nowhere",
        ])
        let prompt = "[root@server4-master ~]$ "
        #expect(screen.hasPrefix("\(prompt)echo hello\nhello\n\(prompt)printf 'no newline'\n"))
        #expect(screen.contains("no newline\n\(prompt)cat <<EOF\n> a\n> EOF\na\n"))
        #expect(code != 0)
        #expect(try run(["exit 7", "echo never"]).code == 7)
    }

    @Test("invalid input and long lines do not end the session")
    func garbage() throws {
        let long = String(repeating: "x", count: 2 << 20)
        let (code, screen) = try run(["\0\u{1}\u{fffd}\u{1b}[", "echo \(long) | wc -c", "echo ok"])
        #expect(code == 0)
        #expect(screen.hasSuffix("ok\n"))
    }

    @Test("standard input is read no further than the end of a line")
    func standardInput() {
        let plain = Array("echo 上\r\n\nls".utf8)
        for form in [plain, [0xEF, 0xBB, 0xBF] + plain] {
            var rest = form[...]
            let lines = StandardInputLines { rest.popFirst().map { [$0] } ?? [] }
            let first = lines.next()
            #expect(first == "echo 上" && rest.count == 3)
            #expect(Array(lines) == ["", "ls"])
            #expect(lines.error == nil)
        }
    }

    @Test("standard input ends with an error at a line that is not UTF-8")
    func otherEncoding() {
        var chunks: [[UInt8]] = [Array("ls\necho ".utf8) + [0xD6, 0xD0] + Array("\npwd\n".utf8)]
        let lines = StandardInputLines { chunks.popLast() ?? [] }
        #expect(Array(lines) == ["ls"])
        #expect(lines.error?.hasPrefix("standard input: line 2 is not UTF-8") == true)
    }

    @Test("a second terminal has a shell of its own")
    func terminals() throws {
        let (_, screen) = try run(["X=1", "terminal bob", "echo X=$X", "terminal", "echo X=$X"])
        #expect(screen.contains("(bob) [root@server4-master ~]$ echo X=$X\nX=\n"))
        #expect(screen.hasSuffix("X=1\n"))
    }

    @Test("the clock can be advanced")
    func clock() throws {
        let (_, screen) = try run([
            "date +%s > a", "clock advance 1h", "expr $(date +%s) - $(cat a)",
        ])
        #expect(screen.contains("pace instant"))
    }

    @Test(
        "if no labs are found, commands that need them say so",
        arguments: ["lab 3", "labs", "drill"])
    func withoutLabs(line: String) throws {
        #expect(try run([line]).screen.contains("no labs found: set KUBARIUM_HOME"))
    }

    @Test("a command that never ends is interrupted")
    func endless() throws {
        let (code, screen) = try run(["sleep 1000000"])
        #expect(code == 130)
        #expect(screen.contains("did not end"))
    }

    @Test(
        "a command that computes or prints forever is interrupted, and the next one runs",
        arguments: [
            ("while true; do :; done", "worked without a pause"),
            ("cat /dev/zero > /dev/null", "worked without a pause"),
            ("yes", "showed more than"), ("seq 1 100000000", "showed more than"),
        ])
    func busy(line: String, reason: String) throws {
        var limits = PipedSession.Limits()
        limits.work = .milliseconds(200)
        limits.output = 1 << 20
        let (_, screen) = try run([line, "echo code $?"], limits: limits)
        let end = String(screen.suffix(400))
        #expect(end.contains(reason))
        #expect(end.hasSuffix("code 130\n"))
    }
}
