import Drills
import Evidence
import LabTestSupport
import Migration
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
import Transcript

@testable import Labs

/// Reads the files that each release wrote, from `testdata/release-N`. `docs/reference/releases.md`
/// lists the compatibility guarantees.
@Suite("What earlier releases wrote", .contained)
struct ReleaseTests {
    private static let folder = BuiltProgram.root + "/Tests/LabsTests/testdata/release-1"
    private static let second = String(folder.dropLast()) + "2"
    private let texts = Texts(.english)

    private func text(_ name: String, in folder: String = folder) throws -> String {
        try String(contentsOfFile: folder + "/" + name, encoding: .utf8)
    }

    private var workbench: LabWorkbench {
        LabWorkbench(library: LabLibrary(root: RealLab.root, language: .english), texts: texts)
    }

    @Test("the progress file of an earlier release is read")
    func progress() throws {
        let book = try ProgressBook(parsing: text("progress.json"))
        #expect(book.labs == ["03-downward-env": ["create": .done, "environment": .done]])
        #expect(book.doneSteps(of: try RealLab.lab("03-downward-env")) == 2)
    }

    @Test("an unfinished session continues where it stopped")
    func unfinished() throws {
        let recording = try Migrator().recording(text("sessions/03-downward-env.session"))
        let labSession = try LabSession(workbench, recording: recording)
        #expect(labSession.progress.step?.name == "source")
        #expect(labSession.commands.count == 3)
    }

    @Test(
        "an earlier release's proof passes with a note if an output differs, but fails if a command was changed"
    )
    func proof() throws {
        let lab = try RealLab.lab("21-optimistic-locking")
        let proof = try text("21.proof")
        let judge = Judge(lab, workbench)
        let verdict = Migrator.verdict(of: proof, by: judge)
        #expect(verdict.outcome == .passed && verdict.points == lab.points)
        #expect(verdict.kind == .proof && !verdict.isSealed && !verdict.replayDiffers)
        // The proof passes if an output differs, but fails if a command was changed.
        let digest = try #require(proof.firstMatch(of: /told [0-9a-f]{64}/)?.output)
        let corrected = proof.replacing(digest, with: "told " + String(repeating: "0", count: 64))
        let other = Migrator.verdict(of: corrected, by: judge)
        #expect(other.outcome == .passed)
        #expect(other.unchecked?.contains("release 1, without a seal") == true)
        let today = corrected.replacing(
            "kubarium-session 1", with: "kubarium-session \(RecordingText.currentRelease)")
        #expect(Migrator.verdict(of: today, by: judge).outcome != .passed)
        let forged = proof.replacing("\"stock\":\"5\"", with: "\"stock\":\"6\"")
        #expect(Migrator.verdict(of: forged, by: judge).outcome != .passed)
    }

    @Test("a lab that an earlier release recorded can be finished")
    func recordedLab() throws {
        let lab = try LabLibrary(root: Self.folder, language: .english).lab("91")
        let console = try LabWorkbench(library: nil, texts: texts).console(for: lab)
        #expect(LabRunner(lab, on: console, texts: texts).run() == nil)
    }

    @Test(
        "an earlier release's data folder opens with its ConfigMap and its running pod",
        arguments: ["data-prompt", "data-serve"])
    func data(_ name: String) throws {
        try withData(name, in: Self.folder) { console in
            let value = console.value(
                of: FieldReference(kind: "configmap", name: "kept", path: ".data.a"))
            #expect(value == "b")
            let state = try #require(StateCondition(parsing: "pod/web is Running"))
            #expect(console.wait(until: state, within: .seconds(60)) == .holds)
        }
    }

    private func withData(
        _ name: String, in folder: String, _ body: (SessionConsole) throws -> Void
    ) throws {
        let place = FileManager.default.temporaryDirectory
            .appendingPathComponent("kubarium-release-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: place) }
        let archive = try Data(contentsOf: URL(fileURLWithPath: folder + "/\(name).tar.gz"))
        let bytes = try Gzip.expand(Array(archive), limit: 64 << 20)
        for member in TarArchive.read(bytes).archive.members where !member.name.hasSuffix("/") {
            let file = place.appendingPathComponent(member.name)
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(member.content).write(to: file)
        }
        let storage = ClusterStorage.directory(place.appendingPathComponent(name).path)
        let world = try Cluster.world(seed: 3, storage: storage)
        let session = try LearnerSession(
            LearnerSession.Configuration(simulation: world, storage: storage))
        try body(SessionConsole(session))
    }

    // MARK: - Release 2

    /// The labs of `verdicts.txt`, and whether release 2 accepted their screens.
    private static let verdicts: [(String, Bool)] =
        ((try? String(contentsOfFile: second + "/verdicts.txt", encoding: .utf8)) ?? "")
        .split(separator: "\n").dropFirst().map { (String($0.prefix(2)), $0.hasSuffix(" 0")) }

    @Test(
        "release 2's proofs and accepted terminal texts keep their points, except for one step of lab 0",
        arguments: verdicts)
    func homework(number: String, screenPasses: Bool) throws {
        let lab = try #require(workbench.library).lab(number)
        func lost(_ verdict: Verdict?) -> [String]? {
            verdict?.steps.filter { $0.reason != nil }.map(\.name).sorted()
        }
        let judge = Judge(lab, workbench)
        let proof = try text("proofs/\(number).proof", in: Self.second)
        let verdict = Migrator.verdict(of: proof, by: judge)
        // Only lab 0 loses a step, as the changelog says. In that step, `kubectl edit` saved a pod with its UID from
        // release 2.
        #expect(verdict.steps.first { $0.reason != nil }?.name == (number == "00" ? "repair" : nil))
        guard screenPasses else { return }
        let screen = try text("screens/\(number).txt", in: Self.second)
        let ofScreen = Migrator.verdict(of: screen, by: judge)
        #expect(lost(ofScreen) == [], "\(VerifyReport(ofScreen, of: lab, texts).text)")
    }

    @Test(
        "terminal text from release 2 passes although the API server's log and a job's first lines differ",
        arguments: [
            "kubectl -n kube-system logs kube-apiserver-server4-master\n",
            "httpd -f -p 81 &\n[1] 20\nhttpd: listening\n",
        ])
    func logsAndJobs(detour: String) throws {
        let lab = try #require(workbench.library).lab("25")
        let screen =
            "[root@server4-master ~]$ " + detour + (try text("screens/25.txt", in: Self.second))
        #expect(Migrator.verdict(of: screen, by: Judge(lab, workbench)).points == lab.points)
    }

    @Test("release 2's state folder provides its progress, session and proof, and is not changed")
    func state() throws {
        #expect(Self.verdicts.count == 20)
        let learner = try TestLearner()
        try FileManager.default.copyItem(
            atPath: Self.second + "/state", toPath: learner.folder + "/state")
        let lab = try RealLab.lab("03-downward-env")
        let attempts = learner.store.attempts(at: lab)
        func best() -> HandIn? {
            attempts.best(of: lab, seed: lab.seed) {
                verdict(ofProof: $0, in: $1, workbench)
            }?.handIn
        }
        #expect(learner.store.load().book.doneSteps(of: lab) == 1 && attempts.unfinished == 0)
        #expect(best()?.points == 3)
        let kept = try attempts.session(0)
        let window = try TestLearner.Window(
            workbench, recording: kept.recording,
            environment: SessionEnvironment(store: learner.store)
        )
        window.labSession.resume(kept)
        #expect(window.type("kubectl exec downward -- env").contains("step environment done"))
        #expect(attempts.unfinished == 1 && best()?.steps == 2)
        for name in ["session", "proof"].map({ "state/sessions/\(lab.name).\($0)" }) {
            #expect(try text(name, in: learner.folder) == text(name, in: Self.second))
        }
        let padded = try text("state/sessions/\(lab.name).proof", in: Self.second).replacing(
            "\n", with: " \n")
        #expect(Migrator.verdict(of: padded, by: Judge(lab, workbench)).points == 3)
    }

    @Test("a lab that release 2 recorded can be done")
    func secondRecordedLab() throws {
        let library = LabLibrary(looseFile: Self.second + "/recorded/shop.txt", language: .english)
        let lab = try library.lab("shop")
        let console = try LabWorkbench(library: nil, texts: texts).console(for: lab)
        #expect(LabRunner(lab, on: console, texts: texts).run() == nil)
    }

    @Test(
        "a data folder of release 2 opens, and its Deployment or node becomes ready",
        arguments: [
            ("data-prompt", "deployment/web is Available"),
            ("data-serve", "node/server5-node1 is Ready"),
        ])
    func secondData(_ name: String, state: String) throws {
        try withData(name, in: Self.second) { console in
            let state = try #require(StateCondition(parsing: state))
            #expect(console.wait(until: state, within: .seconds(60)) == .holds)
        }
    }
}
