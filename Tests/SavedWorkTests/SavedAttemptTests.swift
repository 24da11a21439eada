import Evidence
import LabTestSupport
import Phrases
@testable import Judging
@testable import LabPrompt
@testable import SavedWork
@testable import Tutor
@testable import Grading
import Cluster
import Encoding
import Foundation
import Session
import TestSupport
import Testing
import UserFiles

@testable import Labs
import Simulation

@Suite("Attempts, proofs and the workspace", .contained)
struct SavedAttemptTests {
    @Test(
        "cluster output that was saved to a file still meets a goal after the learner edits the file"
    )
    func editedFile() throws {
        let learner = try TestLearner()
        let lab = try RealLab.lab("21-optimistic-locking")
        let window = try TestLearner.Window(
            learner.workbench, recording: SessionRecording(seed: lab.seed),
            environment: SessionEnvironment(
                workspace: Workspace(path: learner.work, trash: learner.trash)), known: lab)
        let labSession = window.labSession
        _ = labSession.open(lab)
        window.type("kubectl create cm shop --from-literal=price=9 -o yaml > shop.yaml")
        let saved = try #require(learner.files["shop.yaml"])
        for price in ["\"123\"", "\"10\""] {
            try learner.put(saved.replacing("\"9\"", with: price), "shop.yaml")
            window.type("true")
        }
        let shown = window.type("kubectl replace -f shop.yaml", "kubectl get cm shop -o yaml")
        #expect(shown.contains("step version done"))
        let points = verdict(ofProof: labSession.proof.rendered, in: lab, learner.workbench).points
        #expect(points == labSession.progress.book.points(of: lab))
    }

    private let learner: TestLearner
    private let lab: Lab

    init() throws {
        learner = try TestLearner()
        lab = try learner.library.lab("1")
    }

    private func finish(_ window: TestLearner.Window) -> String {
        window.type(
            "kubectl create configmap one", "kubectl create configmap two",
            "kubectl create configmap three")
    }

    @Test("a cluster that is replaced is freed", arguments: ["undo", "reset", "lab 2"])
    func freed(by word: String) throws {
        let window = try learner.window(lab: lab)
        window.type("kubectl create configmap one", "kubectl create configmap other")
        weak var replaced: Cluster?
        replaced = window.labSession.session.cluster
        #expect(replaced != nil)
        window.type(word, "ls")
        #expect(replaced == nil)
    }

    @Test("a file that is moved, or brought back by undo, keeps its permissions")
    func permissions() throws {
        func mode(_ name: String) -> mode_t {
            var status = stat()
            return stat("\(learner.work)/\(name)", &status) == 0 ? status.st_mode & 0o777 : 0
        }
        for (name, mode) in [("key", 0o600), ("run.sh", 0o755)] as [(String, mode_t)] {
            try learner.put(name, name)
            chmod("\(learner.work)/\(name)", mode)
        }
        let window = try learner.window(lab: lab)
        window.type("mv key moved; mv run.sh moved.sh")
        #expect([mode("moved"), mode("moved.sh")] == [0o600, 0o755])
        window.type("undo", "rm key run.sh", "undo")
        #expect([mode("key"), mode("run.sh"), mode("moved.sh")] == [0o600, 0o755, 0])
    }

    @Test(
        "`reset` restores a file that was added to the workspace during the step and then removed")
    func resetOfNewFile() throws {
        let window = try learner.window(lab: lab)
        window.type("ls")
        try learner.put("new", "new.txt")
        window.type("rm new.txt", "reset")
        #expect(learner.files["new.txt"] == "new")
    }

    // MARK: - Attempts

    @Test("submit writes the proof with the learner's name into the workspace")
    func submitWritesProof() throws {
        try learner.store.remember(learner: "Ann Lee")
        let window = try learner.window(lab: lab, judges: true)
        window.type("kubectl create configmap one")
        let shown = window.type("submit")
        #expect(shown.contains("/work/01-first-Ann-Lee.proof") && shown.contains("will see: 2/6"))
        let proof = try #require(learner.files["01-first-Ann-Lee.proof"])
        #expect(RecordingText.learner(of: proof) == "Ann Lee")
        #expect(verdict(ofProof: proof, in: lab, learner.workbench).points == 2)
    }

    @Test("`submit FILE.txt` overwrites an earlier hand-in, but no other file")
    func submitWritesText() throws {
        try learner.put("mine\n", "notes.txt")
        let window = try learner.window(lab: lab, judges: true)
        window.type("kubectl create configmap one", "submit home.txt")
        window.type("kubectl create configmap two", "submit home.txt")
        let text = try #require(learner.files["home.txt"])
        #expect(text.contains("$ kubectl create configmap two\nconfigmap/two created\n"))
        #expect(verdict(ofProof: text, in: lab, learner.workbench).points == 4)
        #expect(window.type("submit notes.txt").contains("already exists"))
        #expect(learner.files["notes.txt"] == "mine\n")
        #expect(window.type("submit 1 ../out.txt").contains("not a file below the workspace"))
        #expect(!FileManager.default.fileExists(atPath: learner.folder + "/out.txt"))
    }

    @Test("the best proof survives a worse attempt, a forgotten terminal and a later command")
    func bestStays() throws {
        let forgotten = try learner.window(lab: lab)
        forgotten.type("kubectl create configmap one")
        let window = try learner.window(lab: lab)
        #expect(finish(window).contains("to hand in, leave Kubarium and type: kubarium submit 1"))
        window.type("alias kubectl=true", "reset lab")
        forgotten.type("exit")
        try learner.window(lab: lab).type("kubectl create configmap one")
        #expect(learner.best(of: lab)?.points == 6)
    }

    @Test("if grading refuses a proof, the best of the remaining proofs is handed in")
    func refused() throws {
        let window = try learner.window(lab: lab)
        window.type("kubectl create configmap one", "export PATH=$PATH:/opt")
        // Refuse each proof that contains the command `export PATH`, so that only the first proof is left.
        let judge = Judge(lab, learner.workbench)
        _ = finish(window)
        let best = try #require(
            learner.store.attempts(at: lab).best(of: lab, seed: 3) {
                $0.contains("PATH")
                    ? judge.unreadable("PATH") : verdict(ofProof: $0, in: $1, learner.workbench)
            })
        #expect(best.handIn.points == 2 && best.loss?.claimed == 6)
        #expect(best.loss?.reason.contains("PATH") == true)
        #expect(learner.best(of: lab)?.points == 6)
    }

    @Test(
        "`hint`, `solution` and `skip` cost nothing if the displayed step was finished in the meantime",
        arguments: ["solution", "skip", "hint"])
    func lateHelp(_ word: String) throws {
        let lab = try RealLab.lab("03-downward-env")
        let window = try TestLearner.Window(
            learner.workbench, recording: SessionRecording(seed: lab.seed), known: lab)
        let labSession = window.labSession
        _ = labSession.open(lab)
        window.type("kubectl create -f dow.yaml")
        labSession.session.advance(until: { false }, limit: .seconds(30))
        let shown = window.type(word)
        #expect(shown.contains("step create done") && shown.contains("has cost you nothing"))
        #expect(labSession.progress.usedHelp.isEmpty && labSession.progress.stepIndex == 1)
        #expect(window.type("solution").contains("solution of step \"\(lab.steps[1].title)\""))
    }

    @Test("in a continued session, `undo` reverts the last command before `exit`")
    func undoAfterExit() throws {
        try learner.window(lab: lab, hasWorkspace: false).type("echo a > a", "exit")
        let window = try learner.window(lab: lab, attempt: 1, hasWorkspace: false)
        #expect(window.type("undo").contains(": echo a > a"))
        #expect(window.type("cat a").contains("No such file"))
    }

    @Test(
        "a continued session keeps the shell's variables and working directory",
        arguments: ["exit", "quit", "logout"])
    func shellAfterExit(word: String) throws {
        try learner.window(lab: lab, hasWorkspace: false)
            .type("kubectl create configmap one", "A=tea; cd /tmp", word)
        let window = try learner.window(lab: lab, attempt: 1, hasWorkspace: false)
        #expect(window.type("echo $A $PWD") == "tea /tmp\n")
        _ = finish(window)
        let points = verdict(ofProof: window.labSession.proof.rendered, in: lab, learner.workbench)
            .points
        #expect(points == lab.points)
    }

    @Test(
        "commands are saved before any step is done, and an attempt without changes does not hide earlier work"
    )
    func everyCommand() throws {
        try learner.window(lab: lab, hasWorkspace: false).type("echo a > a", "echo b > b", "exit")
        try learner.window(lab: lab, hasWorkspace: false).type("ls", "hint", "exit")
        let attempts = learner.store.attempts(at: lab)
        #expect(attempts.numbers == [1, 2] && attempts.unfinished == 1)
        let window = try learner.window(lab: lab, attempt: 1, hasWorkspace: false)
        #expect(window.type("cat a b") == "a\nb\n")
        _ = finish(window)
        #expect(attempts.numbers == [1, 2, 3] && attempts.unfinished == nil)
    }

    @Test("--continue opens the attempt of the terminal in which the learner made the last change")
    func twoTerminals() throws {
        let first = try learner.window(lab: lab, hasWorkspace: false)
        first.type("echo a > a")
        let second = try learner.window(lab: lab, attempt: 1, hasWorkspace: false)
        let attempts = learner.store.attempts(at: lab)
        first.type("echo b > b")
        second.type("ls")
        #expect(attempts.numbers == [1, 2] && attempts.unfinished == 1)
        second.type("echo c > c")
        first.type("ls", "exit")
        #expect(attempts.unfinished == 2)
    }

    @Test("the next lab keeps the learner's seed, and `submit` prefers that seed")
    func learnersSeed() throws {
        _ = finish(try learner.window(lab: try learner.library.lab("2")))
        let window = try TestLearner.Window(
            learner.workbench, recording: SessionRecording(seed: 77),
            environment: SessionEnvironment(store: learner.store))
        window.labSession.noteLearnersSeed()
        _ = window.labSession.open(lab)
        window.type("next", "kubectl create configmap one")
        let second = try learner.library.lab("2")
        #expect(learner.store.attempts(at: second).seeds(of: second) == [77, 3])
    }

    @Test(
        "an unwritable state folder is reported at the start, at each step and at the end"
    )
    func unwritable() throws {
        let window = try TestLearner.Window(
            learner.workbench, recording: SessionRecording(seed: 3),
            environment: SessionEnvironment(store: ProgressStore(folder: "/dev/null/state")))
        _ = window.labSession.open(lab)
        let shown = window.type("echo a", "echo b")
        #expect(shown.ranges(of: "cannot be saved").count == 1 && shown.contains("KUBARIUM_STATE"))
        let (steps, end) = try #require(finish(window).splitOnce("01-first is done"))
        #expect(steps.ranges(of: "cannot be saved").count == 2)
        #expect(end.ranges(of: "cannot be saved").count == 1)
        #expect(end.contains("`save -`") && !end.contains("leave Kubarium"))
    }

    @Test("a session that is too long or has too many entries exceeds the limits of a proof")
    func excess() throws {
        let start = Simulation(seed: 3).now
        let late = start.advanced(by: Session.Defaults.recordingSpan + .seconds(1))
        let first = InputLogEntry(instant: start, input: .commandFinished)
        let cases: [([InputLogEntry], Excess?)] = [
            ([first], nil),
            ([first, InputLogEntry(instant: late, input: .commandFinished)], .span),
            (Array(repeating: first, count: Session.Defaults.recordingEntries + 1), .entries),
        ]
        for (entries, excess) in cases {
            #expect(Excess(of: SessionRecording(seed: 3, entries: entries)) == excess)
        }
        let recording = SessionRecording(seed: 3, entries: [first, first])
        let plain = RecordingText(recording).rendered.utf8.count
        let whole = RecordingText(recording, outputs: []).rendered.utf8.count
        #expect(!RecordingText.proof(of: recording, plainBytes: plain, exceeds: whole))
        #expect(RecordingText.proof(of: recording, plainBytes: plain, exceeds: whole - 1))
    }

    // MARK: - A class

    @Test("a session in a class hands in each step, and restores its clusters after a restart")
    func seat() throws {
        var points: [Int] = []
        func sitDown() throws -> TestLearner.Window {
            let window = try learner.window(hasWorkspace: false, judges: true)
            let seat = ClassSeat {
                if case .proof(let handIn, false) = $0 { points.append(handIn.points) }
            }
            window.labSession.takeSeat(seat, opening: nil)
            return window
        }
        try sitDown().type(
            "touch keep", "lab 1", "kubectl create configmap one", "kubectl create configmap two")
        #expect(points == [2, 4])
        let window = try sitDown()
        // The last message must not promise points, because only the class server knows whether it
        // has saved them.
        let end = window.type("kubectl create configmap three")
        #expect(end.contains("the class takes each finished step") && !end.contains("will see"))
        #expect(points.last == 6)
        #expect(window.type("exit", "ls").hasSuffix("keep\n"))
        #expect(try sitDown().type("ls") == "keep\n")
    }

    // MARK: - The workspace

    @Test(
        "`reset` keeps the workspace's files, and continuing an attempt does not restore a deleted file"
    )
    func resetAndContinue() throws {
        let window = try learner.window(lab: lab)
        window.type("echo n > notes", "echo g > gone", "echo more >> task.yaml")
        let files = learner.files
        #expect(
            window.type("reset lab").contains("keeps its files as they are: gone, notes, task.yaml")
        )
        #expect(learner.files == files)
        #expect(window.type("cat notes .lab/task.yaml") == "n\nthe file of 01-first\n")
        try learner.put(nil, "gone")
        let shown = try learner.window(lab: lab, attempt: 1).type("ls -1")
        #expect(shown == "notes\ntask.yaml\n")
        #expect(learner.files["gone"] == nil)
    }

    @Test(
        "if the saved session has no copy of an overwritten file, `undo` keeps the file and names `kubarium restore`"
    )
    func undoAfterContinue() throws {
        try learner.put("mine\n", "thesis")
        try learner.window(lab: lab).type("echo new > thesis")
        let shown = try learner.window(lab: lab, attempt: 1).type("undo", "cat thesis")
        #expect(
            shown.contains("has no copy of thesis; `kubarium restore`") && shown.hasSuffix("new\n"))
        #expect(try learner.trash.entries.map(learner.trash.contents) == [Array("mine\n".utf8)])
    }

    @Test("`undo` names the open step only if the step has changed")
    func undoReopens() throws {
        let window = try learner.window(lab: lab)
        window.type("kubectl create configmap one", "kubectl create configmap other")
        #expect(!window.type("undo").contains("back at step"))
        #expect(window.type("undo").contains("back at step \(lab.steps[0].name);"))
        _ = finish(window)
        #expect(window.type("undo").contains("back at step \(lab.steps[2].name);"))
        #expect(!window.type("reset lab").contains("back at step"))
    }

    @Test("`undo` keeps a file that was edited outside Kubarium, and says so")
    func undoNamesSpared() throws {
        let window = try learner.window()
        window.type("echo a > edited; echo a > plain")
        try learner.put("b\n", "edited")
        try learner.put("b\n", "other")
        #expect(window.type("undo").contains("keeps its files as they are: edited\n"))
        #expect(learner.files == ["edited": "b\n", "other": "b\n"])
    }

    @Test(
        "if an attempt is continued without --workspace, a message names its original workspace folder",
        arguments: [true, false])
    func continueWithoutWorkspace(hasWorkspace: Bool) throws {
        try learner.window(lab: lab).type("echo n > notes")
        let shown = try learner.window(lab: lab, attempt: 1, hasWorkspace: hasWorkspace).type(
            "true")
        #expect(shown.contains(/had the workspace .*work, and now has none/) == !hasWorkspace)
    }

    @Test("undoing `mkdir` keeps a file that was put into the folder from outside Kubarium")
    func undoSpares() throws {
        let window = try learner.window()
        window.type("mkdir d; echo a > d/a")
        try learner.put("b\n", "d/b")
        #expect(window.type("undo", "ls d").hasSuffix("\nb\n"))
        #expect(learner.files == ["d/b": "b\n"])
    }

    @Test(
        "a session gets the workspace's executable bits and dot files, but never changes them in the workspace"
    )
    func project() throws {
        for name in ["run.sh", ".env", "app/.dockerignore", ".git/config", ".bashrc"] {
            try learner.put("echo \(name)\n", name)
        }
        chmod(learner.work + "/run.sh", 0o755)
        let window = try learner.window()
        let files = learner.files
        let shown = window.type("./run.sh; cat .env app/.dockerignore")
        #expect(shown.hasSuffix("run.sh\necho .env\necho app/.dockerignore\n"))
        #expect(shown.contains("not in the session: .bashrc, .git of the workspace"))
        let changed = window.type(
            "echo x > .env; rm app/.dockerignore; chmod -x run.sh", "cat .env")
        #expect(changed.ranges(of: "into the session only").count == 2 && changed.hasSuffix("x\n"))
        #expect(learner.files == files && access(learner.work + "/run.sh", X_OK) == 0)
    }

    private static let looks: [(line: String, read: [String], named: [String])] = [
        ("true", [], []), ("ls -ld ~; stat ~; touch new; ls -i new", [], []),
        ("ls -lai", [], ["private", "sub"]),
        ("du -a; find . -size -9", [], ["private", "sub/inner"]),
        ("cat sub/inner", ["sub/inner"], ["sub/inner"]),
        ("mkdir sub; rmdir sub", [], ["sub/inner"]),
        ("echo x > private; cat private", [], ["private"]), ("rm -r sub", [], []),
        ("echo x >> private", ["private"], ["private"]),
        ("mv sub other; cat other/inner", ["sub/inner"], ["sub/inner"]),
        ("scp private server5-node1:; ssh server5-node1 cat private", ["private"], ["private"]),
        ("tar cf /tmp/t sub; md5sum /tmp/t", ["sub/inner"], ["sub/inner"]),
    ]

    @Test(
        "a proof contains only the workspace files that a command read, and replays exactly",
        arguments: looks)
    func privacy(line: String, read: [String], named: [String]) throws {
        for name in ["private", "sub/inner"] { try learner.put("the content of \(name)\n", name) }
        let window = try learner.window(lab: lab)
        window.type(line)
        _ = finish(window)
        let handIn = try #require(learner.best(of: lab))
        #expect(try handIn.points == 6 && RecordingText.parse(handIn.text).workspaceFiles == read)
        for name in ["private", "sub/inner"] {
            #expect(handIn.text.contains("/root/\(name) ") == named.contains(name), "\(name)")
            let content = Base64.encode(Array("the content of \(name)\n".utf8))
            #expect(handIn.text.contains(content) == read.contains(name), "\(name)")
        }
    }

    // MARK: - Files as people save them

    @Test("a proof passes if trailing spaces are added, even if a typed line ended in a space")
    func paddedProof() throws {
        let window = try learner.window(lab: lab)
        window.type("echo a\\ ", "", "echo b  ")
        _ = finish(window)
        let proof = window.labSession.proof.rendered
        #expect(!proof.contains(" \n"))
        let padded = proof.replacing("\n", with: " \t\r\n")
        #expect(RecordingText.isRecording(padded))
        #expect(Judge(lab, learner.workbench).verdict(of: padded).outcome == .passed)
    }

    @Test(
        "trailing blanks in lab.md do not change its solution",
        arguments: [
            SampleLesson.text,
            """
            title: T
            format: 4

            ```step file
            do: Do it.
            goal: configmap/tea is there
            solution: kubectl create -f - <<'EOF'
              {apiVersion: v1, kind: ConfigMap, metadata: {name: tea}}
              EOF
            ```

            """,
        ])
    func paddedLab(_ text: String) throws {
        func solutions(_ text: String) throws -> [[[String]]] {
            try LabParser.parse(text, file: "lab.md", name: lab.name, transcript: lab.transcript)
                .steps.map { $0.solution.map(\.input) }
        }
        #expect(try solutions(text)[0][0].count > 1)
        #expect(try solutions(text.replacing("\n", with: " \n")) == solutions(text))
    }

    @Test("terminal text is read correctly if its lines end in a bare carriage return")
    func carriageReturns() {
        let text = "[root@server4-master ~]$ echo a\na\n[root@server4-master ~]$ true\n"
        let lines = CopiedText.lines(of: text.replacing("\n", with: "\r"))
        #expect(lines.droppingEmptyEnd == text.split(separator: "\n").map(String.init))
    }
}
