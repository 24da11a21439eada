import Drills
import Tutor
import Grading
import ArgumentParser
import Foundation
import Labs

/// `kubarium grade DIR`: judges what a class has handed in.
struct GradeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "grade",
        abstract: "Judge a folder of learners' console texts, with partial credit.",
        discussion: """
            Files are called LEARNER.txt, NN-LEARNER.txt or LEARNER/NN.txt, with the lab's number NN.
            Exit codes: 0 all passed, 1 some did not, 2 there is nothing to grade.
            """)

    @Argument(help: "The folder.")
    var folder: String
    @Option(help: "The lab that all files belong to.")
    var lab: String?
    @Option(
        help: "How to write the result: table, csv, excel (csv for a double click), json or junit.")
    var format: GradeFormat = .table
    @Option(help: "Each learner's seed follows from the name and this word (run N --learner NAME).")
    var seedPerLearner: String?
    @Option(help: "The class list, one name,seed per line. Missing learners are reported.")
    var roster: String?
    @Option(help: "How many files are judged in parallel; by default one per processor.")
    var jobs: Int?
    @Option(help: "The processor seconds that one file may take.")
    var seconds = Grader.secondsPerFile
    @OptionGroup var language: LanguageOptions

    func validate() throws {
        if seedPerLearner != nil, roster != nil {
            throw ValidationError("--seed-per-learner and --roster exclude one another")
        }
        if let jobs, !(1...64).contains(jobs) {
            throw ValidationError("--jobs is a number from 1 to 64")
        }
        guard (1...3600).contains(seconds) else {
            throw ValidationError("--seconds is a number from 1 to 3600")
        }
    }

    func run() throws {
        let named = try lab.map(language.lab)
        let (library, forced) = (try named?.library ?? language.library(), named?.lab)
        var (labs, faults) = (forced.map { [$0] } ?? [], [LabLibrary.Fault]())
        if forced == nil { (labs, faults) = library.readableLabs() }
        for fault in faults { StandardError.write("kubarium: \(fault.error)\n") }
        let faulty = Set(faults.compactMap(\.number))
        guard
            let submissions = Grader.submissions(
                in: folder, lab: forced, of: labs, faulty: faulty)
        else { throw Failure("\(folder) is not a folder that can be read") }
        let drills = Set(submissions.compactMap(\.lab)).sorted().compactMap(DrillName.init)
        if forced == nil, !drills.isEmpty, let catalog = try? library.faultCatalog() {
            labs += drills.compactMap { try? library.lab(of: $0, in: catalog) }
        }
        let seeds = try seeds()
        if submissions.isEmpty, roster == nil { throw Failure("\(folder) holds no submissions") }
        let width = jobs ?? ProcessInfo.processInfo.activeProcessorCount
        let grader = Grader(
            LabWorkbench(library: library, texts: language.texts), labs: labs, seeds: seeds,
            isolation: .processes(width), secondsPerFile: seconds)
        let bar = ProgressBar("grade")
        bar.show(0, of: submissions.count)
        let report = grader.grade(submissions, in: folder) { bar.show($0, of: submissions.count) }
        bar.clear()
        print(format.text(report, language.texts, width: ScreenSize.tableWidth), terminator: "")
        if format == .table {
            print(ExamTable(report, labs: labs).text(language.texts), terminator: "")
        }
        if !report.hasPassed { throw ExitCode(1) }
    }

    private func seeds() throws(Failure) -> Grader.Seeds {
        if let seedPerLearner { return .learner(LearnerSeed(secret: seedPerLearner)) }
        guard let roster else { return .lab }
        let text = try UserFile.text(roster)
        do { return .roster(try Roster(parsing: text)) } catch {
            throw Failure(error.description)
        }
    }
}

extension GradeFormat: ExpressibleByArgument {}
