import Cluster
import Encoding
import Foundation
import Session
import Testing
import Transcript

@testable import Labs

/// What the first release has written, as it lies in `testdata/release-1`; `docs/releases.md` says
/// what is promised about it.
@Suite("What earlier releases wrote")
struct ReleaseTests {
    private static let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .appendingPathComponent("testdata/release-1").path
    private let texts = Texts(.english)

    private func text(_ name: String) throws -> String {
        try String(contentsOfFile: Self.folder + "/" + name, encoding: .utf8)
    }

    private var workbench: LabWorkbench {
        LabWorkbench(library: LabLibrary(root: RealLab.root, language: .english), texts: texts)
    }

    @Test("progress is read")
    func progress() throws {
        let book = try ProgressBook(parsing: text("progress.json"))
        #expect(book.labs == ["03-downward-env": ["create": .done, "environment": .done]])
        #expect(book.doneSteps(of: try RealLab.lab("03-downward-env")) == 2)
    }

    @Test("an unfinished session goes on where it was")
    func unfinished() throws {
        let recording = try RecordingText.parse(text("sessions/03-downward-env.session"))
        #expect(recording.release == 1)
        let labSession = try LabSession(workbench, recording: recording)
        #expect(labSession.progress.step?.name == "source")
        #expect(labSession.commands.count == 3)
    }

    @Test("a proof is judged by what was typed, and says so if texts differ")
    func proof() throws {
        let lab = try RealLab.lab("21-optimistic-locking")
        let proof = try text("21.proof")
        let judgement = try ProofJudge(lab, workbench).judge(proof)
        #expect(judgement.finding == nil)
        #expect(judgement.book.points(of: lab) == lab.points)
        // Other texts of the cluster are forgiven, another command is not.
        let digest = try #require(proof.firstMatch(of: /told [0-9a-f]{64}/)?.output)
        let corrected = proof.replacing(digest, with: "told " + String(repeating: "0", count: 64))
        let other = try ProofJudge(lab, workbench).judge(corrected)
        #expect(other.finding == nil && other.note?.contains("release 1") == true)
        let today = corrected.replacing("kubarium-session 1", with: "kubarium-session 2")
        #expect(try ProofJudge(lab, workbench).judge(today).finding != nil)
        let forged = proof.replacing("\"stock\":\"5\"", with: "\"stock\":\"6\"")
        #expect(try ProofJudge(lab, workbench).judge(forged).finding != nil)
    }

    @Test("a recorded lab can be done")
    func recordedLab() throws {
        let lab = try LabLibrary(root: Self.folder, language: .english).lab("91")
        #expect(lab.format == 1)
        let console = try LabWorkbench(library: nil, texts: texts).console(for: lab)
        #expect(LabRunner(lab, on: console, texts: texts).run() == nil)
    }

    @Test("a data folder opens with all that was in it", arguments: ["data-prompt", "data-serve"])
    func data(_ name: String) throws {
        let place = FileManager.default.temporaryDirectory
            .appendingPathComponent("kubarium-release-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: place) }
        let archive = try Data(
            contentsOf: URL(fileURLWithPath: Self.folder + "/\(name).tar.gz"))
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
        let console = SessionConsole(session)
        let value = console.value(
            of: FieldReference(kind: "configmap", name: "kept", path: ".data.a"))
        #expect(value == "b")
        let state = try #require(StateCondition(parsing: "pod/web is Running"))
        #expect(console.wait(until: state, within: .seconds(60)) == .holds)
    }
}
