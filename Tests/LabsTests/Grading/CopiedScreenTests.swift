import LabTestSupport
import Phrases
@testable import Grading
import Session
import TestSupport
import Testing
import Transcript

@testable import Judging
@testable import Labs

@Suite("Copied screens", .contained)
struct CopiedScreenTests {
    private static let host = "[root@server4-master ~]$ "

    /// Returns the most likely interpretation of `text` in a lab that has the command `known`.
    private func read(_ text: String, known: String = "true") throws -> ConsoleText {
        var lab = try SampleLab.lab()
        lab.transcript = try Transcript(parsing: Self.host + known + "\n")
        return try ConsoleText.readings(of: text, in: lab, Texts(.english))[0]
    }

    private func inputs(_ text: String) throws -> [[String]] {
        try read(text).commands.map(\.input)
    }

    @Test("text before and after the session is ignored, and lines keep their numbers")
    func around() throws {
        let text =
            "Name: Ana\n```\nstudent@laptop:~$ kubarium run 3\n" + Self.host + "kubectl get po\n"
            + "No resources found in default namespace.\n" + Self.host + "exit\nlogout\n"
            + "student@laptop:~$ ls\nhomework.txt\n"
        let commands = try read(text).commands
        #expect(commands.map(\.input) == [["kubectl get po"]] && commands[0].line == 4)
        #expect(ShownOutput(of: commands[0]).lines == ["No resources found in default namespace."])
    }

    @Test("a text without the master's prompt is not accepted as text copied from a terminal")
    func noPrompt() throws {
        let error = #expect(throws: ConsoleText.Unreadable.self) {
            try read("root@host:~# kubectl get po\n")
        }
        #expect(error?.message.contains("[root@server4-master ~]$") == true)
    }

    @Test("a command that wraps over two rows in a `script` recording is read as one line")
    func wrappedByEditor() throws {
        let typed = "kubectl get --raw /metrics | grep request_total | grep "
        let text =
            Self.host + typed + "\r\u{1b}[K\r## step create done (1 of 5)\r\n"
            + Self.host + typed + " \r404\r\n"
        #expect(try inputs(text) == [[typed + "404"]])
    }

    @Test("a pasted here-document is read in the same way as a typed here-document")
    func pasted() throws {
        let typed = ["cat > a.yaml <<'EOF'", "kind: Pod", "", "  name: x", "EOF"]
        let pasted = Self.host + typed[0] + "   \nkind: Pod   \n\n  name: x\nEOF\n"
        let marked = Self.host + typed[0] + "\n> kind: Pod\n>\n>   name: x\n> EOF\n"
        for text in [pasted, marked] {
            #expect(try inputs(text + Self.host + "ls\n") == [typed, ["ls"]])
        }
    }

    @Test("Tab Tab completions and a line cancelled with Ctrl-C are not read as commands")
    func notRun() throws {
        let text =
            Self.host + "kubectl get po\npoddisruptionbudgets  pods  podtemplates\n" + Self.host
            + "kubectl get pods\nNo resources found in default namespace.\n" + Self.host
            + "kubectl delete al^C\n" + Self.host + "ls\ndow.yaml\n"
        #expect(try inputs(text) == [["kubectl get pods"], ["ls"]])
    }

    /// Parses `lines` as they are copied from a window of 60 columns, which drops trailing spaces.
    private func commands(wrapping lines: [String], known: String = "true") throws
        -> [Transcript.Command]
    {
        let full = Array(repeating: "# " + String(repeating: "x", count: 58), count: 3)
        let rows = (full + lines).flatMap { line in
            stride(from: 0, to: line.count, by: 60).map {
                String(line.dropFirst($0).prefix(60)).withoutBlankEnd
            }
        }
        let text = try read(rows.joined(separator: "\n"), known: known)
        #expect(text.lines.count == rows.count)
        return text.commands
    }

    @Test("a wrapped line of a here-document or of an edited file is joined")
    func brokenFile() throws {
        let file = ["a: " + String(repeating: "word ", count: 30) + "end", "b: 1"]
        let typed = ["cat > a.yaml <<EOF"] + file + ["EOF"]
        let found = try commands(
            wrapping: [Self.host + typed[0]] + typed.dropFirst() + [Self.host + "nano b"] + file)
        #expect(found.map(\.input) == [typed, ["nano b"]])
        #expect(found.last?.output.prefix(2) == file[...])
    }

    @Test(
        "a command that wraps at a space is rejoined; a command that exactly fills its row stays apart from its output"
    )
    func brokenAtBlank() throws {
        let start = "kubectl create configmap aaaaaaaaa"
        #expect((Self.host + start).count == 59)
        for line in [start + " --from-literal=a=b", start] {
            let found = try commands(wrapping: [Self.host + line, "configmap/aaaaaaaaa created"])
            #expect(found.map(\.input) == [[line]])
        }
    }

    @Test(
        "a wrapped command from the lab is joined, even if its second row does not start with a flag"
    )
    func brokenBeforeWord() throws {
        let line = "kubectl delete configmap aaaaaaaaa bbb"
        let found = try commands(wrapping: [Self.host + line, "deleted"], known: line)
        #expect(found.map(\.input) == [[line]])
    }

    @Test("an editor's full-screen display is not read as a part of the file")
    func editorScreen() throws {
        let text = Self.host + "nano a\r\n\u{1b}[?1049h  nano\r\n^X Exit\u{1b}[?1049lhello\r\n"
        #expect(try read(text).commands.map(\.output) == [["hello"]])
    }

    @Test("a recording by `script` is read as it appeared on the screen")
    func keys() {
        let typed = "kubectl exexxc\u{8}\u{8}\u{8}\u{1b}[Kec web"
        #expect(typed.withoutTerminalCodes == "kubectl exeec web")
        #expect("ab\u{8}\u{8}\u{1b}[1Pc".withoutTerminalCodes == "c")
        #expect("\u{1b}]0;title\u{7}\u{1b}(Btext".withoutTerminalCodes == "text")
        #expect("中文\u{8}\u{8}x".withoutTerminalCodes.hasPrefix("中x"))
    }
}
