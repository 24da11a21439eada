import Judging
import Migration
import SavedWork
import Tutor
import Grading
import Authoring
import ArgumentParser
import Cluster
import Evidence
import Foundation
import LabPrompt
import Labs
import Session
import Transcript

/// `kubarium labs`: lists the labs.
struct LabsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "labs", abstract: "List the labs.")

    @OptionGroup var state: StateOptions
    @OptionGroup var language: LanguageOptions

    func run() throws {
        let library = try language.library()
        let (book, warning) = state.store?.load() ?? (ProgressBook(), nil)
        if let warning { StandardError.write("kubarium: \(warning)\n") }
        let labs = library.usableLabs()
        let width = WindowSize.tableWidth
        let texts = language.texts
        let paths = LabList.paths(through: labs, of: library, book: book, width: width, texts)
        print(LabList.overview(labs, book: book, width: width, texts), terminator: "")
        if !paths.isEmpty { print("\n" + paths.joined(separator: "\n")) }
    }
}

extension LabLibrary {
    /// Returns the labs that load. For each other lab, prints the error and calls `onFault`.
    func usableLabs(withCourses: Bool = true, onFault: () -> Void = {}) -> [Lab] {
        let all = withCourses ? allLabs() : readableLabs()
        for fault in all.faults {
            StandardError.write("kubarium: \(fault.error)\n")
            onFault()
        }
        return all.labs
    }
}

/// `kubarium verify`: replays labs, or judges what a learner's console showed.
struct VerifyCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Replay a lab, or judge a learner's console text for it.",
        discussion: """
            FILE is the text of the learner's console, or a proof (run N --proof FILE, or save FILE \
            at the prompt); - is standard input.
            """)

    @Argument(help: "The lab's number, or a file that `record` wrote.", completion: .labs)
    var lab: String?
    @Argument(help: "The learner's console text.", completion: .file())
    var file: String?
    @Flag(help: "Replay every lab.")
    var all = false
    @Option(help: "Replay with this seed rather than the lab's or the proof's own.")
    var seed: UInt64?
    @Option(help: "The processor seconds that judging FILE may take.")
    var seconds = Judge.secondsPerFile
    @OptionGroup var real: RealClusterOptions
    @OptionGroup var language: LanguageOptions

    func validate() throws {
        if all != (lab == nil) { throw ValidationError("name a lab, or say --all") }
        if real.cluster != nil,
            all || file != nil || seed != nil || seconds != Judge.secondsPerFile
        {
            throw ValidationError(
                "--cluster replays one lab's own transcript: leave out FILE, --all, --seed and --seconds"
            )
        }
        guard (1...3600).contains(seconds) else {
            throw ValidationError("--seconds is a number from 1 to 3600")
        }
    }

    func run() throws {
        let named = try lab.map(language.lab)
        let library = try named?.library ?? language.library()
        if let named, real.cluster != nil { return try replayOnRealCluster(named.lab, of: library) }
        var workbench = LabWorkbench(library: library, texts: language.texts)
        workbench.trust = .knownVersions
        if let lab = named?.lab, let file { return try judge(file, in: lab, workbench) }
        var hasFailed = false
        var labs =
            named.map { [$0.lab] } ?? library.usableLabs(withCourses: false) { hasFailed = true }
        for index in labs.indices { labs[index] = labs[index].with(seed: seed ?? labs[index].seed) }
        let bar = ProgressBar("verify")
        bar.show(0, of: labs.count)
        // A lab that fails is replayed again, to report why.
        let passed =
            all ? ParallelReplay.passing(labs, on: workbench) { bar.show($0, of: labs.count) } : []
        for (index, lab) in labs.enumerated() {
            let finding = try passed.contains(index) ? nil : replay(lab, workbench)
            hasFailed = hasFailed || finding != nil
            bar.clear()
            show(finding, lab)
        }
        if hasFailed { throw ExitCode(1) }
    }

    private func replayOnRealCluster(_ whole: Lab, of library: LabLibrary) throws {
        let texts = language.texts
        try real.withNamespace(for: whole, of: library, texts, takesInterrupt: true) {
            lab, cluster in
            for step in whole.steps {
                if let need = step.need { print(Texts.mark + texts.leftOut(step.task, for: need)) }
            }
            let session = try LabWorkbench(library: library, texts: texts).session(
                for: lab, storage: .real(cluster)
            ).session
            let console = LabWorkbench.console(for: lab, in: session)
            let finding = LabRunner(lab, on: console, texts: texts, isPatient: true).run()
            show(finding, lab)
            if finding != nil { throw ExitCode(1) }
        }
    }

    private func judge(_ file: String, in named: Lab, _ workbench: LabWorkbench) throws {
        let whole = try UserFile.text(file, limit: HandInText.mostBytes, in: language.language)
        let handIn = HandInText.extract(from: whole)
        let text = ConsoleTextFile.proof(in: whole) == handIn ? whole : handIn
        let proofSeed = named.hasFixedSeed ? nil : RecordingText.seed(of: handIn)
        let lab = named.with(seed: seed ?? proofSeed ?? named.seed)
        if seed == nil, lab.seed != named.seed { print(language.texts.usesSeedOfProof(lab.seed)) }
        let verdict = Judge(lab, workbench).isolatedVerdict(
            of: text, seconds: seconds, convertAndJudge: Migrator.verdict)
        let report = VerifyReport(verdict, of: lab, language.texts, width: WindowSize.tableWidth)
        print(report.text, terminator: "")
        if verdict.outcome != .passed { throw ExitCode(1) }
    }

    /// Replays the lab's main solution, and then each alternative solution.
    private func replay(_ lab: Lab, _ workbench: LabWorkbench) throws -> Finding? {
        guard lab.prelude == nil else {
            throw Failure("a moment has no solution of its own; name a proof")
        }
        for way in lab.ways {
            let console: SessionConsole
            do { console = try workbench.console(for: way) } catch { throw Failure("\(error)") }
            defer { console.session.shutDown() }
            let finding = LabRunner(way, on: console, texts: language.texts).run()
            if let finding { return finding }
        }
        return nil
    }

    private func show(_ finding: Finding?, _ lab: Lab) {
        let texts = language.texts
        guard let finding else { return print(texts.passed(lab.name, points: lab.points)) }
        print(texts.failed(lab.name))
        print(finding.rendered(texts), terminator: "")
    }
}
