package import Evidence
import Judging
import Migration
package import Phrases
package import LabPrompt
package import SavedWork
package import Tutor
import Grading
import Foundation
package import Session
import Synchronization
package import UserFiles

package import Labs

/// A learner's computer: two small labs, a workspace, a state folder, and windows on them.
///
/// Both labs have the steps `one`, `two` and `three`. Each step is worth 2 points, and is done when a ConfigMap with
/// the step's name exists. Each lab has a different file `task.yaml`.
package final class TestLearner {
    package let folder = NSTemporaryDirectory() + "kubarium-learner-" + UUID().uuidString
    package let state: String
    package let library: LabLibrary
    package let workbench: LabWorkbench
    package let store: ProgressStore
    package let trash: Trash

    /// If `root` is set, the labs are read from that folder.
    /// If `stateInWorkspace` is true, the state folder is inside the workspace.
    /// If `hasSpare` is true, proofs that cannot be saved in the state folder are saved in a spare folder.
    package init(
        root: String? = nil, language: Language = .english, stateInWorkspace: Bool = false,
        hasSpare: Bool = false
    ) throws {
        state = folder + (stateInWorkspace ? "/work/state" : "/state")
        library = LabLibrary(root: root ?? folder, language: language)
        workbench = LabWorkbench(library: library, texts: Texts(language))
        store = ProgressStore(folder: state, spareRoot: hasSpare ? folder + "/spare" : nil)
        trash = Trash(folders: [state + "/trash"])
        let steps = ["one", "two", "three"].map {
            "```step \($0)\npoints: 2\ncheck: configmap/\($0) is there\nhint: Create it.\n"
                + "solution: kubectl create configmap \($0)\n```\n"
        }
        for name in ["01-first", "02-second"] {
            try write("title: T\nseed: 3\npoints: 6\n\n" + steps.joined(), "labs/\(name)/lab.md")
            try write("the file of \(name)\n", "labs/\(name)/task.yaml")
            try write("", "transcripts/\(name).txt")
        }
        try FileManager.default.createDirectory(atPath: work, withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(atPath: folder) }

    package var work: String { folder + "/work" }

    package static func task(of lab: Lab) -> String? { "the file of \(lab.name)\n" }

    package func write(_ text: String, _ name: String) throws {
        let url = URL(fileURLWithPath: folder + "/" + name)
        try FileManager.default.createDirectory(
            at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: url)
    }

    /// Writes or removes a file of the workspace, as another program would.
    package func put(_ text: String?, _ name: String) throws {
        guard let text else { return _ = unlink(work + "/" + name) }
        try write(text, "work/" + name)
    }

    /// All files of the workspace outside the state folder, by name.
    package var files: [String: String] {
        let names = (try? FileManager.default.subpathsOfDirectory(atPath: work)) ?? []
        var files: [String: String] = [:]
        for name in names where !(work + "/" + name).hasPrefix(state + "/") {
            files[name] = try? String(contentsOfFile: work + "/" + name, encoding: .utf8)
        }
        return files
    }

    /// Runs `body` while attempts are inaccessible. A file blocks their path, because root ignores permissions.
    package func withFailingDisk<Result>(_ body: () throws -> Result) throws -> Result {
        let attempts = state + "/attempts"
        let aside = folder + "/aside"
        let files = FileManager.default
        try files.createDirectory(atPath: attempts, withIntermediateDirectories: true)
        try files.moveItem(atPath: attempts, toPath: aside)
        try Data().write(to: URL(fileURLWithPath: attempts))
        let result = try body()
        try files.removeItem(atPath: attempts)
        try files.moveItem(atPath: aside, toPath: attempts)
        return result
    }

    /// What `kubarium submit` chooses.
    package func best(of lab: Lab) -> HandIn? {
        store.attempts(at: lab).best(of: lab, seed: lab.seed) { [workbench] in
            verdict(ofProof: $0, in: $1, workbench)
        }?.handIn
    }

    /// Opens a session as `kubarium`, `kubarium run N` or `kubarium run N --attempt K` does. With
    /// `judges`, the session reports the graded points. With `wallClock`, exams are available.
    package func window(
        lab: Lab? = nil, attempt: Int? = nil, hasWorkspace: Bool = true, judges: Bool = false,
        wallClock: (() -> Int)? = nil
    ) throws -> Window {
        let kept = try attempt.map { try store.attempts(at: lab).session($0) }
        var environment = SessionEnvironment(store: store, wallClock: wallClock)
        if hasWorkspace {
            environment.workspace = try Workspace(path: work, trash: trash, ownFolders: [state])
        }
        if judges {
            environment.judge = { [workbench] in verdict(ofProof: $0, in: $1, workbench) }
        }
        let window = try Window(
            workbench, recording: kept?.recording ?? lab?.start ?? SessionRecording(seed: 3),
            environment: environment)
        if let kept {
            window.labSession.resume(kept)
        } else if let lab {
            _ = window.labSession.open(lab)
        }
        return window
    }

    /// One running Kubarium.
    package final class Window {
        package let labSession: LabSession
        /// The host, which answers yes to "Go on where you were?" unless a test changes its answer.
        package let host: TestHost
        private let screen = Screen()

        private final class Screen: Sendable { let text = Mutex("") }

        package init(
            _ workbench: LabWorkbench, recording: SessionRecording,
            environment: SessionEnvironment = SessionEnvironment(),
            fresh: LabWorkbench.FreshSession? = nil, known: Lab? = nil
        ) throws {
            host = TestHost(columns: 1000) { [screen] shown in
                switch shown {
                case .output(let bytes):
                    screen.text.withLock { $0 += String(decoding: bytes, as: UTF8.self) }
                case .own(let lines): screen.text.withLock { $0 += lines }
                case .echo: break
                }
            }
            host.answer = true
            labSession = try LabSession(
                workbench, recording: recording, host: host, environment: environment, fresh: fresh,
                known: known)
            screen.text.withLock { $0 = "" }
        }

        package var hasEnded: Bool { labSession.session.existingTerminal("")?.hasEnded ?? true }

        /// Types lines as if they came from a pipe, and returns the output since the last call.
        @discardableResult
        package func type(_ lines: String...) -> String {
            for line in lines {
                let terminal = start(line)
                labSession.session.advance(
                    until: { terminal.isWaiting || terminal.hasEnded }, limit: .seconds(120))
                labSession.finished(at: "")
            }
            return screen.text.withLock { exchange(&$0, with: "") }
        }

        /// Kills the session without letting it save. If `line` is set, the kill comes one second into that command.
        package func kill(typing line: String?) {
            guard let line, !hasEnded else { return }
            _ = start(line)
            labSession.session.advance(until: { false }, limit: .seconds(1))
        }

        private func start(_ line: String) -> SessionTerminal {
            let terminal = labSession.session.terminal("")
            labSession.session.advance(until: { false }, limit: .seconds(2))
            labSession.type(.line(line), at: "")
            return terminal
        }
    }
}

/// Returns the verdict that `grade` gives a proof, but without forking a process.
package func verdict(ofProof text: String, in lab: Lab, _ workbench: LabWorkbench) -> Verdict {
    Judge(lab, workbench).verdict(ofFile: text, convertAndJudge: Migrator.verdict)
}
