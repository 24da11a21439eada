import Evidence
import LabTestSupport
import Phrases
@testable import Judging
@testable import LabPrompt
@testable import SavedWork
@testable import Tutor
@testable import Grading
import Foundation
import Session
import Synchronization
import TestSupport
import Testing
import Transcript
import UserFiles

@testable import Labs

/// A session with one small lab in a temporary folder, and the output that the learner sees.
private final class Bench {
    let folder: URL
    let library: LabLibrary
    let screen = Screen()
    var labSession: LabSession

    private static let lab = """
        title: Prices
        seed: 3
        points: 10

        Before.

        ```step price
        points: 4
        check: configmap/prices has {.data.price} = 12
        hint: A nudge.
        hint when configmap/prices is there: Look at its key.
        hint: Nearly everything.
        solution: cat > prices.txt <<EOF
          12
          EOF
        solution: kubectl create configmap prices --from-literal=price=$(cat prices.txt)
        ```

        Between.

        ```step look
        hint: Look.
        ```

        ```step inside
        hint: Inside.
        ```

        """

    private static let transcript = """
        === look
        [root@server4-master ~]$ kubectl get configmap prices -o jsonpath='{.data.price}'
        12
        === inside
        [root@server4-master ~]$ cat greeting.txt
        hello
        [root@server4-master ~]$ X=7
        [root@server4-master ~]$ echo $X
        7

        """

    init(lab text: String = Bench.lab, transcript: String = Bench.transcript) throws {
        folder = FileManager.default.temporaryDirectory
            .appendingPathComponent("kubarium-bench-\(UUID().uuidString)")
        let lab = folder.appendingPathComponent("labs/09-prices")
        let work = folder.appendingPathComponent("work")
        for place in [lab, folder.appendingPathComponent("transcripts"), work] {
            try FileManager.default.createDirectory(at: place, withIntermediateDirectories: true)
        }
        try text.write(
            to: lab.appendingPathComponent("lab.md"), atomically: true, encoding: .utf8)
        try "hello\n".write(
            to: lab.appendingPathComponent("greeting.txt"), atomically: true, encoding: .utf8)
        try transcript.write(
            to: folder.appendingPathComponent("transcripts/09-prices.txt"), atomically: true,
            encoding: .utf8)
        library = LabLibrary(root: folder.path, language: .english)
        labSession = try Self.open(SessionRecording(seed: 3), folder, library, screen)
    }

    deinit { try? FileManager.default.removeItem(at: folder) }

    var store: ProgressStore { ProgressStore(folder: folder.path + "/state") }

    /// Starts a new session from `recording`.
    func open(_ recording: SessionRecording) throws {
        labSession = try Self.open(recording, folder, library, screen)
    }

    private static func open(
        _ recording: SessionRecording, _ folder: URL, _ library: LabLibrary, _ screen: Screen
    ) throws -> LabSession {
        try LabSession(
            LabWorkbench(library: library, texts: Texts(.english)), recording: recording,
            host: UnattendedHost(onShown: screen.show),
            environment: SessionEnvironment(
                store: ProgressStore(folder: folder.path + "/state"),
                workspace: Workspace(
                    path: folder.path + "/work", trash: Trash(folders: [folder.path + "/trash"]))))
    }

    /// Types lines as if they came from a pipe, and returns the output.
    @discardableResult
    func type(_ lines: String...) -> String {
        screen.text.withLock { $0 = "" }
        for line in lines {
            let name = labSession.session.control.terminal
            let terminal = labSession.session.terminal(name)
            labSession.session.advance(until: { false }, limit: .seconds(2))
            labSession.type(.line(line), at: name)
            labSession.session.advance(
                until: { terminal.isWaiting || terminal.hasEnded }, limit: .seconds(60))
            labSession.finished(at: name)
        }
        return screen.text.withLock { $0 }
    }

    /// Collects the session's output, without the echo of what the learner types.
    final class Screen: Sendable {
        let text = Mutex("")

        func show(_ shown: LabSession.Shown) {
            text.withLock { text in
                switch shown {
                case .output(let bytes): text += String(decoding: bytes, as: UTF8.self)
                case .echo(let line, let isPlayed): if isPlayed { text += line }
                case .own(let lines): text += lines
                }
            }
        }
    }

    func work(_ name: String) -> String? {
        try? String(contentsOf: folder.appendingPathComponent("work/\(name)"), encoding: .utf8)
    }
}

@Suite("LabSession", .contained)
struct LabSessionTests {
    @Test(
        "prompt words such as `hint` and `save` explain why they fail without a lab or with wrong arguments"
    )
    func sentences() throws {
        let bench = try Bench()
        for word in ["check", "hint", "solution", "skip", "reset", "reset lab"] {
            #expect(bench.type(word).contains("no lab is open"), "\(word)")
        }
        #expect(bench.type("undo").contains("no command to take back"))
        #expect(bench.type("undo x", "reset it").contains("usage: reset [lab | cluster]"))
        #expect(bench.type("save").contains("usage: save FILE"))
        #expect(bench.type("lab 77").contains("there is no lab 77"))
        #expect(bench.type("hint a b").contains("one word at most"))
        #expect(bench.type("help").contains("undo"))
        for path in ["../x", "/tmp/x", "a/../../x", ".hidden"] {
            #expect(bench.type("save \(path)").contains("work"), "\(path)")
        }
        // Check that the prompt words above, such as `hint`, have left nothing for `undo` to revert.
        #expect(bench.type("undo").contains("no command to take back"))
    }

    @Test("a search for an unknown image says where to look")
    func images() throws {
        let bench = try Bench()
        #expect(bench.type("images kubia").contains("luksa/kubia  1.0 v[1-4]"))
        #expect(bench.type("images").contains("  redis\n"))
        #expect(bench.type("images sybase").contains("sybase is not in Kubarium's registries"))
        bench.type("kubectl run db --image=oracle:23")
        #expect(bench.type("sleep 9").contains("oracle:23 is not in Kubarium's registries"))
        #expect(!bench.type("sleep 60").contains("no registry"))
        bench.type("kubectl run cache --image=bitnami/redis:7.2.4")
        #expect(bench.type("sleep 9").contains("Did you mean `bitnamilegacy/redis:7.2.4`?"))
        let swapped = bench.type("kubectl run swapped --image=ngnix") + bench.type("sleep 9")
        #expect(swapped.contains("Did you mean `nginx`?"))
    }

    @Test(
        "for an image that was built but not pushed, a note gives the command that lets the pod run"
    )
    func unpushedImage() throws {
        let bench = try Bench()
        bench.type("mkdir app; echo 'FROM nginx' > app/Dockerfile; docker build -t mine:1 app")
        bench.type("kubectl run web --image=mine:1")
        #expect(bench.type("sleep 9").contains("registry.local/mine:1"))
        #expect(bench.type("docker push mine:1").contains("access to the resource is denied"))
        bench.type("docker tag mine:1 registry.local/mine:1; docker push registry.local/mine:1")
        bench.type("kubectl set image pod/web web=registry.local/mine:1; sleep 60")
        #expect(bench.type("kubectl get pod web").contains("Running"))
    }

    @Test(
        "`undo` reverts all commands of a finished container shell together, and skips read-only commands"
    )
    func nested() throws {
        let bench = try Bench()
        bench.type(
            "kubectl run web --image=busybox -- sleep 1000",
            "kubectl wait --for=condition=Ready pod/web", "kubectl exec -it web -- sh", "touch a",
            "touch b", "ls")
        #expect(bench.type("undo").contains("taken back (2): touch b"))
        #expect(bench.type("ls b").contains("No such file"))
        bench.type("exit")
        #expect(bench.type("undo").contains("taken back (4): kubectl exec -it web -- sh"))
        #expect(bench.type("undo").contains("taken back (2): kubectl run"))
        #expect(bench.type("kubectl get pod").contains("No resources found"))
    }

    @Test("a lab gets a separate cluster, and leaving the lab restores the previous session")
    func ownCluster() throws {
        let bench = try Bench()
        bench.type("kubectl create configmap mine --from-literal=a=b")
        #expect(bench.type("lab 9").contains("## Before."))
        #expect(bench.type("kubectl get configmap mine").contains("NotFound"))
        #expect(bench.type("task").contains("## Step 1 of 3"))
        #expect(bench.type("exit").contains("your own cluster again"))
        #expect(bench.type("kubectl get configmap mine -o name").contains("configmap/mine"))
        #expect(bench.labSession.progress.lab == nil)
    }

    @Test("switching labs keeps the workspace's files, and copies them to the new cluster")
    func workspaceSurvives() throws {
        let bench = try Bench()
        try "t\n".write(
            toFile: bench.folder.path + "/work/thesis.txt", atomically: true, encoding: .utf8)
        bench.type("lab 9")
        #expect(bench.work("thesis.txt") == "t\n")
        #expect(bench.type("cat thesis.txt", "echo n > notes") == "t\n")
        bench.type("exit")
        #expect(bench.type("cat thesis.txt notes") == "t\nn\n")
        #expect(bench.work("thesis.txt") == "t\n" && bench.work("notes") == "n\n")
    }

    @Test("hints depend on the cluster's state, and undo and reset revert that state")
    func learns() throws {
        let bench = try Bench()
        #expect(bench.labSession.open(try bench.library.lab("9")).contains("Before."))
        #expect(bench.type("hint").contains("A nudge."))
        #expect(bench.type("kubectl create configmap prices").contains("created"))
        #expect(bench.type("hint").contains("Look at its key."))
        #expect(bench.type("hint").contains("Nearly everything."))
        #expect(bench.type("undo").contains("taken back (1): kubectl create configmap prices"))
        #expect(bench.type("kubectl get cm prices").contains("NotFound"))
        // The conditions of hints are evaluated again.
        #expect(bench.type("hint", "hint").contains("Nearly everything."))
        let done = bench.type("kubectl create configmap prices --from-literal=price=12")
        #expect(done.contains(/(?s)step price done \(1 of 3\)\n.*## Between\./))
        #expect(bench.work("kept") == nil)
        bench.type("echo x > kept")
        #expect(bench.work("kept") == "x\n")
        bench.type("kubectl delete cm prices")
        #expect(bench.type("reset").contains("taken back (2): back at the start of step look"))
        #expect(bench.work("kept") == "x\n")
        #expect(bench.type("ls; kubectl get cm prices").contains("prices   1"))
        // `undo` removes the file that the command wrote, but keeps the file that was created outside Kubarium.
        try "mine\n".write(
            toFile: bench.folder.path + "/work/mine", atomically: true, encoding: .utf8)
        #expect(bench.type("cat mine").contains("mine"))
        #expect(bench.type("reset lab").contains("(4): back at the start of lab 9\n"))
        #expect(bench.type("cat mine greeting.txt") == "mine\nhello\n")
        #expect(bench.type("kubectl get cm prices").contains("NotFound"))
        #expect(bench.store.load().book.labs == ["09-prices": ["price": .done]])
    }

    @Test(
        "`check` notices a goal that was reached by waiting, and announces the end of the lab once")
    func waiting() throws {
        let lab = """
            title: Waiting
            seed: 3
            points: 10

            ```step look
            hint: Look.
            ```

            ```step pod
            points: 5
            check: pod/p is Running
            hint: Run it.
            solution: kubectl run p --image=busybox -- sleep 99
            ```

            """
        let bench = try Bench(
            lab: lab, transcript: "=== look\n[root@server4-master ~]$ cat greeting.txt\nhello\n")
        _ = bench.labSession.open(try bench.library.lab("9"))
        bench.type("cat greeting.txt")
        #expect(!bench.type("kubectl run p --image=busybox -- sleep 99").contains("is done"))
        bench.labSession.session.advance(until: { false }, limit: .seconds(10))
        let report = bench.type("check")
        #expect(report.contains("step pod done (2 of 2)"))
        #expect(report.components(separatedBy: "lab 09-prices is done").count == 2)
        #expect(bench.type("check").contains("lab 09-prices is done"))
    }

    @Test("a background job's output is shown when the learner returns to its terminal")
    func hiddenTerminal() throws {
        let bench = try Bench()
        let away = bench.type("(sleep 20; expr 4700 + 11) &", "terminal two", "sleep 30")
        #expect(!away.contains("4711"))
        #expect(bench.type("terminal").contains("4711"))
    }

    @Test(
        "`solution` and `skip` forfeit the step's points, and the session can still be continued and verified"
    )
    func skips() throws {
        let bench = try Bench()
        _ = bench.labSession.open(try bench.library.lab("9"))
        let solution = bench.type("solution")
        #expect(solution.contains("not get its 4 points"))
        #expect(solution.contains("##   > 12\n"))
        // After `undo`, the solution still counts as seen.
        #expect(bench.type("a=1", "undo", "progress").contains("open, solution seen 0/4"))
        let skipped = bench.type("skip")
        #expect(skipped.contains("]$ cat > prices.txt <<EOF\n> 12\n> EOF\n"))
        #expect(skipped.contains("step price done"))
        // Continue the attempt in a new session.
        let lab = try bench.library.lab("9")
        let attempts = bench.store.attempts(at: lab)
        let kept = try attempts.session(#require(attempts.unfinished))
        #expect(kept.recording == bench.labSession.recording)
        try bench.open(kept.recording)
        bench.labSession.resume(kept)
        #expect(bench.labSession.recording == kept.recording)
        let report = bench.type("progress")
        #expect(report.contains("with solution 0/4 points"))
        #expect(report.contains("## all labs: 0/10 points"))
        bench.type("kubectl get configmap prices -o jsonpath='{.data.price}'")
        bench.type("cat greeting.txt")
        #expect(bench.type("skip").contains("lab 09-prices is done"))
        #expect(bench.type("skip").contains("no step is open"))
        #expect(bench.type("progress").contains("* 09-prices"))
        #expect(attempts.unfinished == nil)
        #expect(bench.type("save p/../mine.proof").contains("not a file below"))
        #expect(bench.type("save mine.proof").contains("saved"))
        let proof = try #require(bench.work("mine.proof"))
        #expect(proof == bench.labSession.proof.rendered)
        #expect(bench.type("ls") == "greeting.txt  prices.txt\n")
        let judge = Judge(lab, LabWorkbench(library: bench.library, texts: Texts(.english)))
        let verdict = judge.verdict(of: proof)
        #expect(verdict.outcome == .passed)
        #expect(verdict.points == 3)
        // The proof must still pass after mail programs, editors or git have changed its line endings.
        for saved in [
            proof.replacing("\n", with: "\r\n"), String(proof.dropLast()), proof + "\n \n",
        ] {
            #expect(RecordingText.isRecording(saved))
            #expect(judge.verdict(of: saved).outcome == .passed)
        }
        let forged = proof.replacing("line cat greeting.txt", with: "line cat greeting.tx")
        #expect(judge.verdict(of: forged).reason?.contains("cat greeting.tx") == true)
        #expect(judge.verdict(of: proof.replacing("seed 3", with: "seed 4")).line == 2)
        let unspent = proof.replacing("\nspent 09-prices/price", with: "")
        #expect(judge.verdict(of: unspent).points == 0)
        let other = proof.replacing("\n", with: "\r\n")
        try grade(["ann.txt": proof, "bob.txt": other, "eve.txt": forged], bench)
    }

    /// Grades a folder of proofs. Steps must earn points unless their solution was shown. A copy must be detected.
    private func grade(_ files: [String: String], _ bench: Bench) throws {
        let folder = FileManager.default.temporaryDirectory
            .appendingPathComponent("kubarium-proofs-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        for (name, text) in files {
            try Data(text.utf8).write(to: folder.appendingPathComponent(name))
        }
        let lab = try bench.library.lab("9")
        var handIns = HandInCollection(
            try HandInFile.all(at: folder.path), labs: [lab], label: HandInLabel.init)
        handIns.assignLearners(by: nil, Texts(.english))
        #expect(handIns.all.map(\.lab) == Array(repeating: lab.name, count: files.count))
        let workbench = LabWorkbench(library: bench.library, texts: Texts(.english))
        let report = Grader(workbench, labs: [lab]) { text, judge, fresh in
            judge.verdict(of: text, in: fresh)
        }.grade(handIns)
        #expect(report.rows.map(\.verdict.points) == [3, 3, 0])
        #expect(report.rows.map(\.verdict.outcome) == [.passed, .passed, .failed])
        #expect(report.rows.map { $0.copies.map(\.learner) } == [["bob"], ["ann"], []])
    }
}
