import Foundation
import LabPrompt
import LabTestSupport
import Labs
import Phrases
import SavedWork
import Session
import TestSupport
import Testing
import Tutor
import UserFiles

@Suite("A lab session on a computer without a disk", .contained)
struct MemoryComputerTests {
    @Test("a session reads labs, saves work and resumes it using only the `Computer` protocol")
    func resume() throws {
        let root = NSTemporaryDirectory() + "kubarium-memory-" + UUID().uuidString
        try MemoryComputer().run {
            try PrivateFolder(root).fill(with: [
                ("labs/01-tea/lab.md", Array(SampleLesson.text.utf8)),
                ("work/price", Array("10".utf8)),
            ])
            let library = LabLibrary(root: root, language: .english)
            let lab = try library.lab("1")
            let store = ProgressStore(folder: root + "/state")
            func window(_ recording: SessionRecording) throws -> TestLearner.Window {
                try TestLearner.Window(
                    LabWorkbench(library: library, texts: Texts(.english)), recording: recording,
                    environment: SessionEnvironment(
                        store: store, workspace: Workspace(path: root + "/work")))
            }

            let first = try window(lab.start)
            _ = first.labSession.open(lab)
            first.type(
                "kubectl create configmap tea --from-file=price", "kubectl create configmap milk",
                "echo kept > note")
            #expect(store.book.points(of: lab) > 0)
            #expect(try PrivateFolder(root + "/work").read("note") == Array("kept\n".utf8))

            let kept = try store.attempts(at: lab).session(1)
            let second = try window(kept.recording)
            second.labSession.resume(kept)
            #expect(second.type("kubectl get configmap tea -o yaml").contains(#"price: "10""#))
        }
        #expect(!FileManager.default.fileExists(atPath: root))
    }
}
