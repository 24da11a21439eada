import Tutor
import Authoring
import ArgumentParser
import Foundation
import Labs
import REPL
import Session
import UserFiles

/// `kubarium record FILE`: a session that becomes a lab.
struct RecordCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "record",
        abstract: "Record a session as a lab and write it to FILE.",
        discussion: """
            The transcript has holes wherever the simulator generates a value. Beside it stands \
            the lab's text: labs/NAME/lab.md if FILE is transcripts/NAME.txt, else NAME.lab.md. \
            Lines that begin with # begin a step; the last of them says what to do in it. \
            Until the lab is written, FILE.unfinished has the session up to its last command.
            """)

    @Argument(help: "Where the transcript goes; it must not exist yet.")
    var file: String
    @Flag(name: .customLong("continue"), help: "Go on with the session in FILE.unfinished.")
    var continues = false
    @OptionGroup var session: SessionOptions
    @OptionGroup var language: LanguageOptions

    func run() throws {
        let paths = RecordingPaths(file)
        for path in [paths.transcript, paths.lab]
        where FileManager.default.fileExists(atPath: path) {
            throw Failure("\(path) exists already")
        }
        let (options, language, unfinished) = (session, self.language, try unfinished(at: paths))
        let code = try MainActor.assumeIsolated {
            try Self.record(options, language, paths, from: unfinished)
        }
        if code != 0 { throw ExitCode(code) }
    }

    /// The session that `--continue` goes on with. **Throws** unless flag and file belong together.
    private func unfinished(at paths: RecordingPaths) throws(Failure) -> SessionRecording? {
        let isThere = FileManager.default.fileExists(atPath: paths.draft)
        if isThere, !continues {
            throw Failure(
                "\(paths.draft) has an unfinished recording; go on with --continue, or delete it")
        }
        guard continues else { return nil }
        guard isThere else { throw Failure("there is no unfinished recording \(paths.draft)") }
        if session.chosenSeed != nil || session.nodes != nil || session.etcdMembers != nil {
            throw Failure(
                "--continue takes seed, nodes and etcd members from the unfinished session")
        }
        let text = try UserFile.text(paths.draft)
        do { return try RecordingText.parse(text) } catch {
            throw Failure("\(paths.draft): \(error)", code: 1)
        }
    }

    @MainActor
    private static func record(
        _ options: SessionOptions, _ language: LanguageOptions, _ paths: RecordingPaths,
        from unfinished: SessionRecording?
    ) throws -> Int32 {
        // What a lab rests on must be there for everybody who does it.
        if options.isKept || options.workspace != nil {
            throw Failure("a lab is recorded on a fresh cluster: no --data-dir, no --workspace")
        }
        try paths.prepare(language.texts)
        let isTerminal = isatty(STDIN_FILENO) == 1
        var start = SessionRecording(
            seed: options.chosenSeed ?? Session.Defaults.seed, nodeCount: options.nodeCount,
            etcdMembers: options.etcdMembers ?? 1,
            pace: options.pace ?? (isTerminal ? .real : .instant))
        start.options = options.cluster
        if let unfinished { start = try options.requireContinuing(unfinished) }
        let workbench = LabWorkbench(library: try? language.library(), texts: language.texts)
            .fitting(start)
        let labSession = try typed(workbench, start, draft: paths.draft)
        let (seed, inputs) = (start.seed, TypedInput.all(of: labSession.recording))
        // Without a command there is nothing to go on with.
        if inputs.isEmpty { labSession.file?.discard() }
        let recording: LabRecorder.Recording
        do {
            let bar = ProgressBar("record")
            defer { bar.clear() }
            recording = try LabRecorder(workbench, seed: seed, onProgress: bar.show)
                .record(inputs, name: paths.name)
        } catch { throw Failure("\(error)", code: 1) }
        try paths.write(recording)
        labSession.file?.discard()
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

    /// The session itself, at the prompt or from a pipe. It is saved in `draft` after each command.
    @MainActor
    private static func typed(
        _ workbench: LabWorkbench, _ start: SessionRecording, draft: String
    ) throws -> LabSession {
        let isTerminal = isatty(STDIN_FILENO) == 1
        let terminal = TerminalHost()
        let pipe = PipeHost(write: StandardOutput.show)
        let file = SessionFile(path: draft, cause: "kubarium record")
        let labSession: LabSession
        do {
            labSession = try LabSession(
                workbench, recording: start, host: isTerminal ? terminal : pipe,
                environment: SessionEnvironment(proofOutput: .file(file)))
        } catch { throw Failure("\(error)", code: 1) }
        if isTerminal { print(workbench.texts.recordingBegins) }
        if isTerminal, !start.entries.isEmpty {
            print(Texts.mark + workbench.texts.wentOn(labSession.commands.count))
        }
        _ =
            isTerminal
            ? PromptLoop(labSession, host: terminal).run()
            : PipedSession(labSession, host: pipe).run(lines: StandardInputLines())
        labSession.save()
        return labSession
    }
}

/// Where a recorded lab's files go.
private struct RecordingPaths {
    let name: String
    let transcript: String
    let lab: String
    /// Has the session until the lab is written.
    var draft: String { transcript + ".unfinished" }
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
            : folder.path + "/" + name + LabLibrary.recordedEnding
    }

    /// Makes the transcript's folder. **Throws** unless the draft can be written there.
    func prepare(_ texts: Texts) throws(Failure) {
        try Self.makeFolder(of: transcript)
        try OutputFile(path: draft, kind: .proof, texts: texts).checkPlace()
    }

    /// Writes both files, or none: one that is left would refuse the next try.
    func write(_ recording: LabRecorder.Recording) throws(Failure) {
        try Self.makeFolder(of: lab)
        var keeper = FileKeeper(cause: "kubarium record")
        let (text, markdown) = (Array(recording.transcript.utf8), Array(recording.markdown.utf8))
        var path = transcript
        do {
            let place = try FilePlace(path: transcript)
            try keeper.write(text, to: place)
            path = lab
            do { try keeper.write(markdown, to: FilePlace(path: lab)) } catch {
                try? keeper.remove(place, superseding: text)
                throw error
            }
        } catch { throw Failure("\(path) cannot be written: \(error)", code: 1) }
    }

    private static func makeFolder(of path: String) throws(Failure) {
        do {
            try FileManager.default.createDirectory(
                at: URL(fileURLWithPath: path).deletingLastPathComponent(),
                withIntermediateDirectories: true)
        } catch {
            throw Failure("\(path) cannot be written: \(error.localizedDescription)", code: 1)
        }
    }
}
