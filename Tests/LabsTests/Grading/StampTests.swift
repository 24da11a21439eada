import Evidence
import Phrases
import TestSupport
import Userland
import Grading
import Labs
import Session
import Simulation
import Testing
import Transcript
import Tutor

@Suite("A screen with stamps", .contained)
struct StampTests {
    private let lab: Lab
    private let workbench = LabWorkbench(library: nil, texts: Texts(.english))
    private let host: TestHost
    private let labSession: LabSession
    private let screen = Locked("")

    init() throws {
        lab = try RealLab.lab("21-optimistic-locking")
        host = TestHost(columns: 60) { [screen] shown in
            switch shown {
            case .own(let text), .echo(let text, _): screen.withLock { $0 += text }
            case .output(let bytes):
                screen.withLock { $0 += String(decoding: bytes, as: UTF8.self) }
            }
        }
        labSession = try LabSession(
            workbench, recording: SessionRecording(seed: lab.seed, pace: .real), host: host,
            known: lab)
        _ = labSession.open(lab)
    }

    /// Types `input`, and lets seven seconds and a bit pass.
    private func type(_ inputs: SessionInput...) {
        for input in inputs {
            labSession.type(input, at: "")
            labSession.session.advance(until: { false }, limit: .nanoseconds(7_013_579_246))
            labSession.finished(at: "")
        }
    }

    /// The screen, once the lab's solution has been typed, too.
    private func solved() -> String {
        for step in lab.steps.dropFirst(labSession.progress.stepIndex) {
            for command in Solution(lab).commands(of: step) { labSession.play(command) }
        }
        return screen.withLock(\.self)
    }

    private func judgement(_ text: String) throws -> ProofJudge.Judgement {
        try #require(try ProofJudge(lab, workbench).judgeIfExact(text))
    }

    /// `text` as it is copied from a window that is `width` wide.
    private func copied(_ text: String, width: Int) -> String {
        text.split(separator: "\n", omittingEmptySubsequences: false).flatMap { line in
            stride(from: 0, to: max(line.count, 1), by: width).map {
                String(line.dropFirst($0).prefix(width)).replacing(/[ ]+$/, with: "")
            }
        }.joined(separator: "\n")
    }

    @Test("a key typed in a watch, an edit, a timeline and a last logout keep all points")
    func honest() throws {
        host.editor = { request in
            let file = request.contents ?? []
            return Array(
                String(decoding: file, as: UTF8.self).replacing("\"9\"", with: "\"10\"").utf8)
        }
        type(.line("kubectl get nodes -w"), .interrupt, .line("timeline; clock"))
        type(.line("kubectl create cm shop --from-literal=price=9"), .line("kubectl edit cm shop"))
        #expect(labSession.progress.stepIndex == 1)
        let text = solved().replacing("^C", with: "q\n^C") + "logout\n"
        for form in [text, copied(text, width: 61), text.replacing("\n", with: "  \r\n")] {
            let judgement = try judgement(form)
            #expect(judgement.finding?.rendered(workbench.texts) == nil)
            #expect(judgement.verdict.points == lab.points)
        }
    }

    @Test(
        "at a terminal, a long saved file shows only its new lines, and the screen keeps all points"
    )
    func shortenedFile() throws {
        host.isTerminal = true
        labSession.noteLearnersSeed()
        host.editor = { request in
            Array(
                String(decoding: request.contents ?? [], as: UTF8.self).replacing(
                    "\n50\n", with: "\n  fifty\n"
                ).utf8)
        }
        type(.line("seq 100 > n.txt"), .line("vi n.txt"), .line("grep -c fifty n.txt"))
        let text = solved()
        #expect(text.contains("vi n.txt\n## n.txt: 1 line added, 1 removed\n+   fifty\n"))
        #expect(try judgement(text).verdict.points == lab.points)
        #expect(try judgement(text).verdict.receipts == labSession.progress.receipts(of: lab))
    }

    @Test("binary output that the terminal has dropped costs no points")
    func binaryOutput() throws {
        type(.line("etcdctl get /registry/namespaces/default"))
        let text = solved().replacing(/k8s\x00.*/, with: "k8s")
        #expect(try judgement(text).verdict.points == lab.points)
    }

    @Test("a changed, added or missing line is named, and costs its own step alone")
    func forged() throws {
        type(.line("echo one; echo two"), .line("timeline"))
        let text = solved()
        let rows = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        let (two, timeline) = try (
            #require(rows.firstIndex(of: "two")),
            #require(rows.firstIndex { $0.hasSuffix("$ timeline") })
        )
        for (range, new) in [
            (two..<two + 1, ["three"]), (two..<two, ["extra"]), (two..<two + 1, []),
            (timeline + 1..<timeline + 1, ["etcd9 leads"]),
        ] {
            var forged = rows
            forged.replaceSubrange(range, with: new)
            let judgement = try judgement(forged.joined(separator: "\n"))
            #expect(judgement.finding?.line == range.lowerBound + 1)
            #expect(judgement.verdict.steps.filter { !$0.isDone }.map(\.name) == ["create"])
        }
    }

    @Test("a screen without its line `solution` still pays for it; without a command it ends there")
    func cutLine() throws {
        type(.line("kubectl create cm shop --from-literal=price=10"), .line("solution"))
        type(.line("kubectl get nodes"))
        let text = solved()
        let cheated = try judgement(text.replacing(/.*\$ solution\n/, with: ""))
        #expect(cheated.verdict.points == lab.points - lab.pointsOfSteps[1])
        let cut = try judgement(text.replacing(/.*\$ kubectl get nodes\n/, with: ""))
        #expect(cut.finding?.message.hasPrefix("a typed line") == true)
        #expect(cut.verdict.receipts.count == 1)
    }

    @Test("the proof and the screen of one session are copies of each other")
    func copies() throws {
        let marks = try [solved(), labSession.proof.rendered].map {
            Set(try judgement($0).verdict.marks)
        }
        #expect(CopyFinder(marks).pairs.count == 1)
    }

    @Test("a step that is too long for a stamp says so once")
    func tooLong() {
        for _ in 0..<150 { type(.line("true")) }
        let text = solved()
        #expect(
            text.ranges(of: "## this step was too long").count == 1 && !text.contains("## stamp"))
    }

    @Test("without its stamps, a screen passes with a full row, a wrap at a blank and `; clock`")
    func unstamped() throws {
        let prompt = "[root@server4-master ~]$ "
        func line(_ start: String, columns: Int) -> String {
            start + String(repeating: "x", count: columns - prompt.count - start.count)
        }
        type(
            .line(line("echo ", columns: 80)), .line(line("echo ", columns: 79) + " rest"),
            .line("true; clock advance 5s"))
        let plain = solved().replacing(/(?m)^## stamp [^.]*\.\n/, with: "") + "logout\n"
        let text = try UnstampedText(copied(plain, width: 80), of: lab, workbench.texts)
        func console() throws -> any Console { try UnstampedText.console(for: lab, workbench) }
        #expect(plain.contains("pace real") && !plain.contains("## stamp"))
        #expect(text.judge(on: try console(), spare: { nil }).fault != nil)
        let finding = text.judge(on: try console(), spare: { try? console() }).fault?.finding
        #expect(finding?.rendered(workbench.texts) == nil)
    }
}
