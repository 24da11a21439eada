import API
import Evidence
import LabPrompt
import LabTestSupport
import Labs
import PageData
import Phrases
import SavedWork
import Session
import Simulation
import TestSupport
import Testing
import Tutor

@testable import Interaction

@Suite("InteractiveSession", .contained)
struct InteractiveSessionTests {
    private let learner: TestLearner
    private let lab: Lab

    init() throws {
        learner = try TestLearner()
        lab = try learner.library.lab("1")
    }

    private func page() throws -> TestPage {
        try TestPage(
            learner.workbench, lab: lab, environment: SessionEnvironment(store: learner.store))
    }

    @Test("a whole lab is done with Tab, vi, undo and Ctrl-C, and its proof earns all points")
    func wholeLab() throws {
        let page = try page()
        page.send(.complete, ["terminal": "", "before": "kubectl create configm", "after": ""])
        let completed = page.latest["completion"]["before"].string ?? ""
        #expect(completed == "kubectl create configmap ")
        #expect(page.run(completed + "one").contains("configmap/one created"))
        #expect(page.latest["task"]["step"] == 1)

        #expect(page.run("vi two.yaml").contains("two.yaml"))
        #expect(page.expects == "keys" && page.latest["held"] == true)
        let manifest = "apiVersion: v1\rkind: ConfigMap\rmetadata: {name: two}"
        page.press("i", "\u{1b}[200~\(manifest)\u{1b}[201~", "\u{1b}", ":", "w", "q", "\r")
        page.wait { page.expects == "line" }
        #expect(page.takeScreen().contains("two.yaml: 3 lines added"))
        page.run("kubectl apply -f two.yaml")
        #expect(page.latest["task"]["step"] == 2)

        page.run("kubectl delete configmap two")
        #expect(page.run("undo").contains("taken back"))
        #expect(page.run("kubectl get configmap two -o name").contains("\nconfigmap/two\n"))

        page.enter("while :; do :; done")
        page.enter("touch typed-ahead")
        page.wait(seconds: 1)
        #expect(page.expects == "nothing")
        page.send(.interrupt, ["terminal": ""])
        page.wait { page.expects == "line" }
        #expect(!page.run("ls").contains("typed-ahead"))

        page.run("kubectl create configmap three")
        #expect(page.latest["task"]["step"] == 3)
        #expect(
            verdict(ofProof: page.labSession.proof.rendered, in: lab, learner.workbench).points == 6
        )
    }

    @Test("the cluster stands still while an editor is open, and a replay gives the same cluster")
    func editorKeepsOrder() throws {
        let page = try page()
        page.run("(while :; do echo $RANDOM >> log; sleep 0.1; done) &")
        page.run("sleep 0.1; nano note; echo $RANDOM >> log; cat note >> log")
        let simulation = page.labSession.session.simulation
        let opened = simulation.now
        page.send(.write, ["name": "from-page", "text": "x"])
        page.wait(seconds: 5)
        #expect(simulation.now == opened && page.latest["saved"] == nil)
        page.press("a", "\u{18}", "y")
        page.wait { page.expects == "line" }
        #expect(page.latest["saved"] != nil)
        page.run("kill %1; sleep 1")

        let replay = try LabSession(learner.workbench, recording: page.labSession.recording)
        let log = try #require(page.labSession.session.home.contents(of: "log"))
        #expect(log.contains(Array("\na\n".utf8)))
        #expect(replay.session.home.contents(of: "log") == log)
    }

    @Test("an editor opens after a switch of terminals, and can finish while the clock is paused")
    func editorBesideOtherRequests() throws {
        let page = try page()
        page.enter("sleep 5; vi late")
        page.send(.front, ["terminal": "two"])
        page.wait(seconds: 10) { page.expects == "keys" }
        #expect(page.expects == "keys")
        page.press(":q\r")
        page.send(.front, ["terminal": ""])
        page.run("kubectl create configmap tea --from-literal=a=old")
        page.send(.speed, 0)
        page.run("kubectl edit configmap tea")
        page.press(":%s/old/new/\r:wq\r")
        #expect(page.expects == "line" && page.takeScreen().contains("tea edited"))
    }

    @Test(
        "the history stores each command once, and omits a program's input and lines that begin with a space"
    )
    func history() throws {
        let page = try page()
        for line in ["ls", "ls", " export TOKEN=x", "head -n 1", "data"] { page.run(line) }
        page.send(.history, .null)
        #expect(page.latest["history"]["lines"] == ["ls", "head -n 1"])
    }

    @Test("`read -n` consumes the newline, so that it does not answer a later password prompt")
    func readLeavesNothing() throws {
        let page = try page()
        for line in ["read -n1 key", "y", "read -s word"] { page.run(line) }
        #expect(page.expects == "secret")
    }

    @Test("a question stays open between events, and only yes or no answers it")
    func question() throws {
        let page = try page()
        page.run("kubectl create configmap one")
        page.run("lab 2")
        page.run("lab 1")
        #expect(page.latest["question"]?.string?.hasSuffix("Go on where you were?") == true)
        #expect(page.run("ls").contains("answer y or n first"))
        page.run("y")
        #expect(page.latest["held"] == false && page.latest["task"]["step"] == 1)
    }

    @Test("the cluster runs while the pager is open, and a job's output appears after it closes")
    func pager() throws {
        let page = try page()
        page.run("(sleep 2; echo late$?) &")
        #expect(!page.run("seq 100 | less").contains("99"))
        page.wait(seconds: 5)
        page.press("G")
        let paged = page.takeScreen()
        #expect(paged.contains("99") && !paged.contains("late0"))
        page.press("q")
        #expect(page.expects == "line" && page.takeScreen().contains("late0"))
    }

    @Test("an empty line skips a silent wait, and is not recorded")
    func skipsWait() throws {
        let page = try page()
        page.enter("sleep 200")
        page.wait { page.expects == "enter" }
        page.enter("")
        page.wait(seconds: 1)
        #expect(page.expects == "line")
        #expect(page.labSession.session.inputLog.count(where: \.input.isLine) == 1)
    }

    @Test("a command that prints without end returns a limited amount of output for each event")
    func boundedOutput() throws {
        let page = try page()
        page.enter("yes 茶")
        for _ in 0..<5 {
            page.send(.ahead, false)
            page.wait(seconds: 1) { page.latest["output"]["text"].string?.contains("茶\n茶") == true }
            let shown = page.takeScreen()
            #expect(shown.utf8.count < 200_000 && !shown.contains("\u{FFFD}"))
        }
        page.send(.interrupt, ["terminal": ""])
        page.wait(seconds: 1) { page.expects == "line" }
        #expect(page.expects == "line")
    }

    @Test("a character that is printed in two parts reaches the page whole", arguments: 1...9)
    func splitCharacter(at cut: Int) {
        let bytes = Array("é茶😀a".utf8)
        var outbox = Outbox()
        var text = ""
        for part in [bytes[..<cut], bytes[cut...]] {
            outbox.add(.bytes(Array(part)))
            for case .page(let message) in outbox.take(forPage: true) {
                text += message["value"]["text"].string ?? ""
            }
        }
        #expect(text == "é茶😀a")
    }
}
