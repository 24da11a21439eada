import ArgumentParser
import Foundation
import Labs
import REPL
import Session

/// `kubarium record FILE`: a session that becomes a lab.
struct RecordCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "record",
        abstract: "Record a session as a lab and write it to FILE.",
        discussion: """
            The transcript has holes wherever the simulator generates a value. Beside it stands \
            the lab's text: labs/NAME/lab.md if FILE is transcripts/NAME.txt, else NAME.lab.md. \
            Lines that begin with # begin a step; the last of them says what to do in it.
            """)

    @Argument(help: "Where the transcript goes; it must not exist yet.")
    var file: String
    @OptionGroup var session: SessionOptions
    @OptionGroup var language: LanguageOptions

    func run() throws {
        let paths = RecordingPaths(file)
        for path in [paths.transcript, paths.lab]
        where FileManager.default.fileExists(atPath: path) {
            throw Failure("\(path) exists already")
        }
        let (options, language) = (session, self.language)
        let code = try MainActor.assumeIsolated {
            try Self.record(options, language, paths)
        }
        if code != 0 { throw ExitCode(code) }
    }

    @MainActor
    private static func record(
        _ options: SessionOptions, _ language: LanguageOptions, _ paths: RecordingPaths
    ) throws -> Int32 {
        // What a lab rests on must be there for everybody who does it.
        if options.isKept || options.workspace != nil {
            throw Failure("a lab is recorded on a fresh cluster: no --data-dir, no --workspace")
        }
        let workbench = LabWorkbench(
            library: try? language.library(), texts: language.texts, topology: options.topology)
        let seed = options.chosenSeed ?? Session.Defaults.seed
        let inputs = try typed(workbench, seed, options)
        let recording: LabRecorder.Recording
        do {
            let bar = ProgressBar("record")
            defer { bar.clear() }
            recording = try LabRecorder(workbench, seed: seed, onProgress: bar.show)
                .record(inputs, name: paths.name)
        } catch { throw Failure("\(error)", code: 1) }
        try paths.write(recording)
        for remark in recording.remarks { StandardError.write("kubarium: \(remark)\n") }
        guard let finding = recording.finding else {
            StandardError.write(language.texts.recorded(paths.transcript, paths.lab) + "\n")
            StandardError.write(language.texts.runRecorded(paths.argument) + "\n")
            return 0
        }
        StandardError.write(
            "kubarium: \(language.texts.recordingDiffers)\n" + finding.rendered(language.texts))
        return 1
    }

    /// The session itself, at the prompt or from a pipe; gives what was typed.
    @MainActor
    private static func typed(
        _ workbench: LabWorkbench, _ seed: UInt64, _ options: SessionOptions
    ) throws -> [TypedInput] {
        let isTerminal = isatty(STDIN_FILENO) == 1
        let appearance = Appearance()
        let labSession: LabSession
        do {
            labSession = try LabSession(
                workbench,
                recording: SessionRecording(
                    seed: seed, nodeCount: options.nodeCount,
                    etcdMembers: options.etcdMembers ?? 1,
                    pace: options.pace ?? (isTerminal ? .real : .instant)),
                onShown: isTerminal ? PromptLoop.printer(appearance) : StandardOutput.show)
        } catch { throw Failure("\(error)", code: 1) }
        if isTerminal { print(workbench.texts.recordingBegins) }
        _ =
            isTerminal
            ? PromptLoop(labSession, appearance: appearance).run()
            : PipedSession(labSession, show: StandardOutput.show).run(lines: StandardInputLines())
        return TypedInput.all(of: labSession.recording)
    }
}

/// Where a recorded lab's files go.
private struct RecordingPaths {
    let name: String
    let transcript: String
    let lab: String
    /// What names the lab to `kubarium run`.
    var argument: String { lab.hasSuffix("/lab.md") ? name : transcript }

    init(_ file: String) {
        let url = URL(fileURLWithPath: file)
        name = url.deletingPathExtension().lastPathComponent
        transcript = url.path
        let folder = url.deletingLastPathComponent()
        lab =
            folder.lastPathComponent == "transcripts"
            ? folder.deletingLastPathComponent().path + "/labs/\(name)/lab.md"
            : folder.path + "/\(name).lab.md"
    }

    /// Writes all files, or none: one that is left would refuse the next try.
    func write(_ recording: LabRecorder.Recording) throws(Failure) {
        var written: [URL] = []
        let files = [(transcript, recording.transcript), (lab, recording.markdown)]
        for (path, text) in files {
            let url = URL(fileURLWithPath: path)
            let folder = url.deletingLastPathComponent()
            let isNew = !FileManager.default.fileExists(atPath: folder.path)
            do {
                try FileManager.default.createDirectory(
                    at: folder, withIntermediateDirectories: true)
                if isNew { written.append(folder) }
                try Data(text.utf8).write(to: url, options: .atomic)
                written.append(url)
            } catch {
                for url in written.reversed() { try? FileManager.default.removeItem(at: url) }
                throw Failure("\(path) cannot be written: \(error.localizedDescription)", code: 1)
            }
        }
    }
}
