import Session
import Testing
import Transcript

@testable import Labs

@Suite("Copied screens")
struct CopiedScreenTests {
    private static let host = "[root@server4-master ~]$ "

    private func inputs(_ text: String) throws -> [[String]] {
        let screen = try #require(CopiedScreen(text))
        return try Transcript(parsing: screen.text).commands.map(\.input)
    }

    @Test("what stands around the session is passed over, and lines keep their numbers")
    func around() throws {
        let text =
            "Name: Ana\n```\nstudent@laptop:~$ kubarium run 3\n" + Self.host + "kubectl get po\n"
            + "No resources found in default namespace.\n" + Self.host + "exit\nlogout\n"
            + "student@laptop:~$ ls\nhomework.txt\n"
        let screen = try #require(CopiedScreen(text))
        let commands = try Transcript(parsing: screen.text).commands
        #expect(commands.map(\.input) == [["kubectl get po"], ["exit"]])
        #expect(commands[0].line == 4)
        #expect(commands[1].output.filter { $0 != "##" } == ["logout"])
    }

    @Test("a text without the master's prompt is not accepted as a copied screen")
    func noPrompt() throws {
        #expect(CopiedScreen("root@host:~# kubectl get po\n") == nil)
        let finding = try SampleLab.judge("root@host:~# kubectl get po\n")
        #expect(finding?.message.contains("[root@server4-master ~]$") == true)
    }

    @Test("a pasted here-document is read like a typed one")
    func pasted() throws {
        let typed = ["cat > a.yaml <<'EOF'", "kind: Pod", "", "  name: x", "EOF"]
        let pasted = Self.host + typed[0] + "   \nkind: Pod   \n\n  name: x\nEOF\n"
        let marked = Self.host + typed[0] + "\n> kind: Pod\n>\n>   name: x\n> EOF\n"
        for text in [pasted, marked] {
            #expect(try inputs(text + Self.host + "ls\n") == [typed, ["ls"]])
        }
    }

    @Test("what Tab Tab lists, and a line that was given up, were never run")
    func notRun() throws {
        let text =
            Self.host + "kubectl get po\npoddisruptionbudgets  pods  podtemplates\n" + Self.host
            + "kubectl get pods\nNo resources found in default namespace.\n" + Self.host
            + "kubectl delete al^C\n" + Self.host + "ls\ndow.yaml\n"
        #expect(try inputs(text) == [["kubectl get pods"], ["ls"]])
    }

    @Test("a window's broken lines are joined beside those of the replay")
    func broken() throws {
        let session = SampleLab.session
        let width = 45
        let broken = session.split(separator: "\n").flatMap {
            TextWidth.wrap(String($0), to: width)
        }
        .joined(separator: "\n")
        #expect(broken != session)
        #expect(try SampleLab.judge(broken + "\n") == nil)
    }

    @Test("blanks that copying has cut at the window's edge are put back")
    func edge() {
        let line = "Tolerations:   node.kubernetes.io/not-ready:NoExecute op=Exists for 300s"
        let rows = ["Tolerations:   node.kubernetes.io/not-ready:NoExecute", "op=Exists for 300s"]
        let claimed = rows.enumerated().map { (line: $0.offset, text: $0.element) }
        let joined = CopiedScreen.joined(claimed, beside: [line], window: 54)
        #expect(joined.map(\.text) == [line])
        #expect(CopiedScreen.joined(claimed, beside: rows, window: 54).count == 2)
    }

    @Test("a recording by `script` is read as the screen was")
    func keys() {
        let typed = "kubectl exexxc\u{8}\u{8}\u{8}\u{1b}[Kec web"
        #expect(typed.withoutTerminalCodes == "kubectl exeec web")
        #expect("ab\u{8}\u{8}\u{1b}[1Pc".withoutTerminalCodes == "c")
        #expect("\u{1b}]0;title\u{7}\u{1b}(Btext".withoutTerminalCodes == "text")
        #expect("中文\u{8}\u{8}x".withoutTerminalCodes.hasPrefix("中x"))
    }

    @Test("an empty line of Kubarium's own loses its blank when it is copied")
    func ownLines() throws {
        let text = SampleLab.session.replacing(
            "pod/web created\n", with: "pod/web created\n## good\n##\n## more\n")
        #expect(try SampleLab.judge(text) == nil)
    }

    @Test("the age in the first column of events is an age")
    func events() {
        for (one, other) in [
            ("12s   Normal", "2m5s  Normal"), ("8s (x2 over 10s)  x", "9s (x2 over 11s)  x"),
        ] {
            var mask = TimingMask()
            #expect(mask.firstDifference(claimed: [one], replayed: [other], command: "") == nil)
        }
    }
}
