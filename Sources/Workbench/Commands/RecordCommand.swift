import LabPrompt
import Migration
import SavedWork
import Tutor
import Authoring
import ArgumentParser
import Encoding
import Foundation
import HostTerminal
import Labs
import REPL
import Session
import UserFiles

/// `kubarium record FILE`: a session that becomes a lab.
struct RecordCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "record",
        abstract: "Record a session as a lab, into a course or into a file.",
        discussion: """
            A line that begins with # starts a step and says what to do in it; then you do it, \
            and show that it works. Those commands test the learners' clusters. At the end, Kubarium \
            tries mistakes, and asks you about those that pass. The lab is one Markdown file. \
            Until it is written, a file that ends in .unfinished has the session up to its last command.
            """)

    @Argument(help: "A course's folder, or a new file such as tea.md.", completion: .file())
    var file: String
    @Flag(name: .customLong("continue"), help: "Go on with the unfinished recording.")
    var continues = false
    @OptionGroup var session: SessionOptions
    @OptionGroup var language: LanguageOptions

    func run() throws {
        let paths = try RecordingPaths(file)
        let options = session
        let language = self.language
        let unfinished = try unfinished(at: paths)
        let code = try MainActor.assumeIsolated {
            try Self.record(options, language, paths, from: unfinished)
        }
        if code != 0 { throw ExitCode(code) }
    }

    /// Returns the unfinished recording for `--continue`, or nil without that flag.
    ///
    /// - Throws: Without `--continue`, if a draft exists. With `--continue`, if no usable draft exists.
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
        let text = try UserFile.text(paths.draft, limit: UserFile.mostStoredBytes)
        do { return try Migrator().recording(text) } catch {
            throw Failure("\(paths.draft): \(error)", code: 1)
        }
    }

    @MainActor
    private static func record(
        _ options: SessionOptions, _ language: LanguageOptions, _ paths: RecordingPaths,
        from unfinished: SessionRecording?
    ) throws -> Int32 {
        // A lab must not depend on data or files that only its author has.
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
        let isEmpty = labSession.commands.allSatisfy { ["", "exit"].contains($0) }
        // Discard the draft if it has no commands, because there is nothing to continue.
        if isEmpty { labSession.file?.discard() }
        let recording: LabRecorder.Recording
        do {
            let bar = ProgressBar("record")
            defer { bar.clear() }
            recording = try LabRecorder(
                workbench, session: labSession.recording, onProgress: bar.show
            )
            .record(
                name: paths.name,
                asking: ReviewAtPrompt(isAsked: isTerminal, texts: language.texts, bar: bar))
        } catch {
            guard !labSession.isFileSaved, !isEmpty else {
                throw Failure("\(error)", code: 1)
            }
            let place = rescue(labSession.proof.rendered, for: paths.draft, language.texts)
            throw Failure("\(error)\n\(place)", code: 1)
        }
        let path: String
        let argument: String
        do { (path, argument) = try paths.write(recording) } catch {
            let place = rescue(recording.markdown, for: paths.lesson(recording), language.texts)
            throw Failure("\(error.message)\n\(place)", code: 1)
        }
        labSession.file?.discard()
        for remark in recording.remarks { StandardError.write("kubarium: \(remark)\n") }
        for line in recording.demands { StandardError.write(line + "\n") }
        guard let finding = recording.finding else {
            StandardError.write(language.texts.recorded(path) + "\n")
            StandardError.write(language.texts.runRecorded(LabLibrary.quoted(argument)) + "\n")
            return 0
        }
        StandardError.write(
            "kubarium: \(path): \(language.texts.recordingDiffers)\n"
                + finding.rendered(language.texts))
        return 1
    }

    /// Saves `text`, which could not be written to `path`, in a temporary file. If that also fails, prints the text.
    ///
    /// - Returns: A sentence that says where the text is.
    private static func rescue(_ text: String, for path: String, _ texts: Texts) -> String {
        let folder = PrivateFolder(StateFolder.temporary("recordings"))
        let name = URL(fileURLWithPath: path).lastPathComponent
        if (try? folder.make()) != nil, folder.isOwn,
            let number = try? folder.add(Array(text.utf8), from: 1, name: { "\($0)-\(name)" })
        {
            return texts.recordingIsSpare("\(folder.path)/\(number)-\(name)", for: path)
        }
        StandardOutput.show(.own(text))
        return texts.recordingIsPrinted(for: path)
    }

    /// Runs the session, at the prompt or from a pipe. The session is saved in `draft` after each command.
    @MainActor
    private static func typed(
        _ workbench: LabWorkbench, _ start: SessionRecording, draft: String
    ) throws -> LabSession {
        let isTerminal = isatty(STDIN_FILENO) == 1
        let terminal = TerminalFrontend()
        let pipe = PipeHost(write: StandardOutput.show)
        let file = SessionFile(path: draft, cause: "kubarium record")
        let labSession: LabSession
        do {
            labSession = try LabSession(
                workbench, recording: start, host: isTerminal ? terminal.host : pipe,
                environment: SessionEnvironment(proofOutput: .file(file)))
        } catch { throw Failure("\(error)", code: 1) }
        if isTerminal { print(workbench.texts.recordingBegins) }
        if isTerminal, !start.entries.isEmpty {
            print(Texts.mark + workbench.texts.wentOn(labSession.commands.count))
        }
        _ =
            isTerminal
            ? terminal.run(labSession)
            : PipedSession(labSession, host: pipe).runStandardInput()
        labSession.save()
        return labSession
    }
}

/// Asks the teacher about each mistake in a recording. Without a terminal, it uses and prints the default answers.
private struct ReviewAtPrompt: MistakeReviewer {
    let isAsked: Bool
    let texts: Texts
    let bar: ProgressBar

    func show(_ line: String) {
        bar.clear()
        StandardError.write(
            line.parts(between: "\n").map { Texts.mark + $0.withoutControlCharacters + "\n" }
                .joined())
    }

    func allows(_ mistake: String, byDefault: Bool) -> Bool {
        let question = "  \(mistake.withoutControlCharacters)  \(byDefault ? "[Y/n]" : "[y/N]") "
        if isAsked { return Question.isYes(Texts.mark + question, texts, byDefault: byDefault) }
        show(question + (byDefault ? "y" : "n"))
        return byDefault
    }

    func refused(among mistakes: [String]) -> [Int] {
        show(texts.otherMistakes)
        for (number, mistake) in zip(1..., mistakes) { show("  \(number)  \(mistake)") }
        while isAsked {
            StandardError.write(Texts.mark + texts.whichAreRefused)
            let words = (Question.line(from: STDIN_FILENO) ?? "").split { " ,，".contains($0) }
            let places = words.compactMap { Int($0) }.map { $0 - 1 }.filter(
                mistakes.indices.contains)
            if places.count == words.count { return places }
        }
        return []
    }
}

/// Where a recorded lab goes.
private struct RecordingPaths {
    private enum Target {
        case file(String)
        /// The argument was `NAME.txt`. The command writes `NAME.lab.md`, and an empty `NAME.txt` that scripts expect.
        case pair(lesson: String, transcript: String)
        /// The recording becomes the course's next lab, whose name is derived from its title.
        case course(Course, folder: String)
        /// The argument was `transcripts/NAME.txt`. The command writes `labs/NAME/lab.md`.
        case folder(String)
    }

    /// The lab's title if no comment gives it one.
    let name: String
    /// The path of the file that holds the session until the lab is written.
    let draft: String
    private let target: Target

    /// - Throws: If a lab is there already.
    init(_ word: String) throws(Failure) {
        let url = URL(fileURLWithPath: word)
        let folder = url.deletingLastPathComponent()
        if FileManager.default.fileExists(atPath: word + "/" + Course.headFile) {
            let path = word.droppingSuffix("/")
            do {
                target = .course(try Course(path: path), folder: path)
            } catch {
                throw Failure(error.description)
            }
            name = "lab"
            draft = path + "/recording.unfinished"
            return
        }
        name = url.deletingPathExtension().lastPathComponent
        draft = url.path + ".unfinished"
        let beside = word.droppingSuffix("." + url.pathExtension) + LabLibrary.recordedEnding
        var taken = [word, beside]
        if folder.lastPathComponent == "transcripts" {
            let place = folder.deletingLastPathComponent().path + "/labs/" + name
            target = .folder(place)
            taken.append(place + "/lab.md")
        } else {
            target =
                url.pathExtension == "md" ? .file(word) : .pair(lesson: beside, transcript: word)
        }
        if let path = taken.first(where: FileManager.default.fileExists) {
            throw Failure("\(path) exists already; name a new file, or the folder of a course")
        }
    }

    /// Makes the draft's folder.
    ///
    /// - Throws: If the draft cannot be written to that folder.
    func prepare(_ texts: Texts) throws(Failure) {
        try Self.makeFolder(of: draft)
        try OutputFile(path: draft, kind: .proof, texts: texts).checkPlace()
    }

    /// The path of the lab's file.
    func lesson(_ recording: LabRecorder.Recording) -> String {
        switch target {
        case .file(let file), .pair(let file, _): return file
        case .folder(let folder): return folder + "/lab.md"
        case .course(let course, let folder):
            let number = (course.contents.entries.map(\.number).max() ?? 0) + 1
            let slug = Course.slug(recording.title, most: 30)
            return "\(folder)/labs/\(number < 10 ? "0" : "")\(number)-\(slug).md"
        }
    }

    /// Writes the lab. Returns the file's path, and the argument for `kubarium run` that opens the lab.
    func write(_ recording: LabRecorder.Recording) throws(Failure) -> (
        path: String, argument: String
    ) {
        let path = lesson(recording)
        try Self.write(recording.markdown, to: path)
        switch target {
        case .pair(_, let transcript):
            try Self.write("", to: transcript)
            return (path, transcript)
        case .folder(let folder): return (path, Course.root(around: folder) == nil ? name : folder)
        case .file, .course: return (path, path)
        }
    }

    private static func write(_ text: String, to path: String) throws(Failure) {
        try makeFolder(of: path)
        var keeper = FileKeeper(cause: "kubarium record")
        do { try keeper.write(Array(text.utf8), to: FilePlace(path: path)) } catch {
            throw Failure("\(path) cannot be written: \(error)", code: 1)
        }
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
