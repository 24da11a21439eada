import ArgumentParser
import Drills
import Foundation
import LabPrompt
import Labs
import Practice
import SavedWork
import Tutor

/// `kubarium drill`: a broken cluster to repair.
struct DrillCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "drill",
        abstract: "Repair a cluster that breaks in a new way each time, or build something on one.",
        discussion: """
            Without --seed, it picks the drill that `kubarium progress` advises: what you have missed comes back. \
            With it, the same command gives everybody the same drill.

            A drill makes a cluster of its own, so it refuses \(SessionOptions.clusterChoices).
            """)

    @Argument(help: "The topic or, with --build, the competency, as --list shows it.")
    var topic: String?
    @Option(
        help:
            "1 (the default): one fault; 2: harmless oddities besides; 3: one fault hides another.")
    var level: Int?
    @Option(help: "This fault.")
    var fault: String?
    @Flag(help: "A building task in place of a fault.")
    var build = false
    @Option(help: "This building task.")
    var task: String?
    @Option(help: "A fault or task that practises this lab.", completion: .labs)
    var lab: Int?
    @Flag(help: "List the faults by topic; with --build, the tasks by competency.")
    var list = false
    @Flag(name: .customLong("continue"), help: "Go on with the last drill.")
    var continues = false
    @OptionGroup var session: SessionOptions
    @OptionGroup var kept: KeptOptions
    @OptionGroup var language: LanguageOptions
    @OptionGroup var terminal: TerminalOptions

    func validate() throws {
        try session.requireOwnCluster(for: "a drill")
        if list, kept.proof != nil || session.workspace != nil || session.pace != nil {
            throw ValidationError(
                "--list opens no session: leave out --proof, --workspace and --pace")
        }
    }

    func run() throws {
        let options = session
        let kept = self.kept
        let language = self.language
        let screen = terminal
        let library = try language.library()
        if let busy = (try? kept.state.examRunner(library))?.busy { throw Failure(busy, code: 1) }
        let chooser = kept.state.drillChooser(library)
        let criteria = DrillCriteria(
            topic: topic, fault: fault, lab: lab, seed: options.chosenSeed, level: level,
            builds: build, task: task)
        let found: Lab
        do throws(LabError) {
            switch try DrillChooser.Request(
                criteria, lists: list, continues: continues, language.texts)
            {
            case .list(let criteria):
                return print(
                    try chooser.list(criteria, width: WindowSize.tableWidth), terminator: "")
            case .new(let criteria): found = try chooser.lab(for: criteria)
            case .last: found = try chooser.lastLab()
            }
        } catch { throw Failure(error.description) }
        let start: SessionRunner.Start = continues ? .latest : .ask
        try MainActor.assumeIsolated {
            try SessionRunner(options, kept, language, .terminal(screen), library: library).run(
                lab: found, from: start)
        }
    }
}

/// `kubarium exam`: drills with a time limit.
struct ExamCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exam", abstract: "Solve several drills against the clock, without hints.",
        discussion: """
            While an exam runs, this command goes on with it. With --class and --learner, a class gets \
            the same faults, and each learner instances of their own; `kubarium submit exam` writes the proofs.

            Each task makes a cluster of its own, so an exam refuses \(SessionOptions.clusterChoices).
            """)

    @Argument(
        help:
            "A task's number, which after the end opens its review; `flag N` to mark a task; `new` for another exam; `end` to end this one; or `report` for the last report."
    )
    var words: [String] = []
    @Option(
        help:
            "cka or ckad: an exam like that one, which gives no verdict and no `undo` until its end."
    )
    var mock: String?
    @Option(
        name: .customLong("for"),
        help:
            "cka or ckad: building tasks and repairs, in the proportions of that exam's curriculum."
    )
    var curriculum: String?
    @Option(help: "How many tasks; without it 8, or 20 with --mock or --for.")
    var tasks: Int?
    @Option(help: "How many minutes it lasts; without it 60, or 120 with --mock or --for.")
    var minutes: Int?
    @Option(help: "The level of its repairs; without it 2, or 1 with --mock or --for.")
    var level: Int?
    @OptionGroup var session: SessionOptions
    @OptionGroup var language: LanguageOptions
    @OptionGroup var terminal: TerminalOptions

    func validate() throws { try session.requireOwnCluster(for: "an exam") }

    func run() throws {
        let options = session
        let kept = try KeptOptions.parse([])
        let language = self.language
        let screen = terminal
        let library = try language.library()
        var order = ExamRunner.Order()
        order.tasks = tasks
        order.minutes = minutes
        order.level = level
        order.seed = options.chosenSeed
        order.word = options.classWord
        let answer: ExamRunner.Answer
        var exams = try kept.state.examRunner(library)
        if isatty(STDOUT_FILENO) == 1 { exams.width = WindowSize.current.width }
        do throws(LabError) {
            try order.follow(curriculum, mock: mock, language.texts)
            let request = try ExamRunner.Request(words: words, order, language.texts)
            if isatty(STDOUT_FILENO) == 1, let note = exams.note(before: request) {
                print(Texts.mark + note)
            }
            answer = try exams.answer(request)
        } catch { throw Failure(error.description) }
        for line in answer.lines { print(Texts.mark + line) }
        let task = answer.task
        let reviewed = answer.reviewed?.number
        guard task != nil || reviewed != nil else { return }
        try MainActor.assumeIsolated {
            var runner = SessionRunner(options, kept, language, .terminal(screen), library: library)
            runner.reviewedTask = reviewed
            try runner.run(lab: task, from: .latest)
        }
    }
}

extension StateOptions {
    /// The current time, in seconds since 1970.
    static func now() -> Int { time(nil) }

    func drillChooser(_ library: LabLibrary) -> DrillChooser {
        DrillChooser(
            library, book: store?.load().book ?? ProgressBook(),
            record: (try? store?.practice()) ?? PracticeRecord())
    }

    func examRunner(_ library: LabLibrary) throws(Failure) -> ExamRunner {
        ExamRunner(library, try requiredStore(), now: Self.now())
    }
}
