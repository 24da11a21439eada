import ArgumentParser
import Cluster
import Drills
import Encoding
import Evidence
import Foundation
import Grading
import Judging
import Labs
import Linux
import Migration
import SavedWork
import Session
import Tutor
import UserFiles

/// `kubarium grade FOLDER`: judges what a class has handed in.
struct GradeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "grade",
        abstract: "Judge a folder of learners' proofs or console texts, with partial credit.",
        discussion: """
            A download of Moodle or Canvas is read as it is. If grade needs an option, it stops and names it. \
            A doubtful file gets no points, and is listed at the end for your decision.
            Exit codes: 0 every file has all steps done and its points count, 1 some file does not, \
            2 nothing was graded.
            """)

    @Argument(help: "The folder, or a zip archive.", completion: .file())
    var folder: String
    @Option(
        help: ArgumentHelp(
            "Fill points and feedback into a copy of your own table, TABLE-graded.csv.",
            valueName: "table"),
        completion: .file())
    var fill: String?
    @Option(
        help: "The lab that counts, or an exam, as in exam-51c0. Repeat it for several.",
        completion: .labs)
    var lab: [String] = []
    @Option(
        help: ArgumentHelp("The class word that the learners gave to --class.", valueName: "word"))
    var seedPerLearner: String?
    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp(
            "Count these doubtful files. FILE=LEARNER also says whose a file is.", valueName: "file"
        ),
        completion: .file())
    var accept: [String] = []
    @Option(
        help: "The class list: name or name,seed on each line, or a table with a heading.",
        completion: .file())
    var roster: String?
    @Flag(help: "Write a row for each learner and a column for each lab.")
    var gradebook = false
    @Option(
        help: "How to write the result: table, csv, excel (csv for a double click), json or junit.")
    var format: GradeFormat = .table
    @Option(
        help: ArgumentHelp(
            "With --fill: the column for the total; by default Grade, or new columns.",
            valueName: "heading"))
    var column: String?
    @Flag(
        inversion: .prefixedNo,
        help: "With --fill: scale the total to the column's maximum; by default if it has one.")
    var scale: Bool?
    @Option(
        help:
            "The encoding of the table or the class list if it is not UTF-8: gbk, utf-16 or windows-1252."
    )
    var encoding: TableEncoding?
    @Flag(help: "Give no points for a console text.")
    var proofsOnly = false
    @Flag(help: "Give points only for the steps that the replay reaches in today's lab.")
    var confirmedOnly = false
    @Flag(help: "Also count receipts from a version of a lab that this computer has never had.")
    var anyVersion = false
    @Option(help: "How many files are judged in parallel; by default one per processor.")
    var jobs: Int?
    @Option(help: "The processor seconds that one file may take.")
    var seconds = Judge.secondsPerFile
    @OptionGroup var language: LanguageOptions

    func validate() throws {
        if fill != nil, roster != nil {
            throw ValidationError("--fill names the class list itself: leave out --roster")
        }
        if confirmedOnly, anyVersion {
            throw ValidationError("--confirmed-only and --any-version exclude one another")
        }
        if column != nil, fill == nil { throw ValidationError("--column needs --fill") }
        if scale != nil, fill == nil { throw ValidationError("--scale and --no-scale need --fill") }
        if encoding != nil, fill == nil, roster == nil {
            throw ValidationError("--encoding needs --fill or --roster")
        }
        if format == .junit, gradebook || fill != nil {
            throw ValidationError("a gradebook has the formats table, csv, excel and json")
        }
        if let jobs, !(1...64).contains(jobs) {
            throw ValidationError("--jobs is a number from 1 to 64")
        }
        guard (1...3600).contains(seconds) else {
            throw ValidationError("--seconds is a number from 1 to 3600")
        }
    }

    func run() throws {
        let texts = language.texts
        let (library, choice) = try chosenLabs()
        let files = try files()
        let worksheet = try fill.map(readWorksheet)
        let list = try worksheet?.table.roster ?? roster.map(readRoster)
        let storedWord = try? files.first { $0.path == HandInFile.seedWord }?.texts().first?.trimmed
        let word = (seedPerLearner ?? storedWord).map(LearnerSeed.init(secret:))
        if word != nil, list?.seeds.values.contains(where: { $0 != nil }) == true {
            throw Failure(
                "the class list has seeds, and there is a class word; leave out one of them")
        }

        var (labs, faulty) = knownLabs(in: library, choice)
        let isOfClass = storedWord != nil || ClassFiles.areHandIns(folder)
        let handIns = HandInCollection(
            files, labs: labs, choice: choice, faulty: faulty, isOfClass: isOfClass,
            label: { [labs] in Migrator.label(of: $0, among: labs) })
        let expected = list.map { Array($0.seeds.keys) } ?? emptyFolders
        if handIns.all.isEmpty, expected.isEmpty { throw Failure("\(folder) holds no hand-ins") }
        if let exam = choice.exams.first(where: { !handIns.exams.contains($0) }) {
            throw Failure(texts.noFile(of: exam, among: handIns.exams))
        }
        labs += drills(of: handIns, besides: labs, in: library)
        var workbench = LabWorkbench(library: library, texts: texts)
        workbench.trust = anyVersion ? .all : confirmedOnly ? .nothing : .knownVersions
        var options = Grader.Options()
        options.expectedLearners = expected
        options.takesOnlyProofs = proofsOnly
        options.jobs = jobs ?? ProcessInfo.processInfo.activeProcessorCount
        options.secondsPerFile = seconds
        let report = try Self.grade(
            handIns, labs: labs, accepting: accept.map(belowFolder), roster: list, word: word,
            requiresOneLab: worksheet != nil && choice.isEmpty, workbench, options)
        try show(report, labs: labs, chosen: choice.labs, of: library, filling: worksheet)
        if !report.hasPassed { throw ExitCode(1) }
    }

    /// Finds the learners and seeds of `handIns`, and judges the hand-ins. `accepted` has the arguments of `--accept`.
    static func grade(
        _ handIns: HandInCollection, labs: [Lab], accepting accepted: [String],
        roster: Roster? = nil,
        word: LearnerSeed?, requiresOneLab: Bool = false, _ workbench: LabWorkbench,
        _ options: Grader.Options
    ) throws(Failure) -> GradeReport {
        let texts = workbench.texts
        var handIns = handIns
        handIns.assignLearners(by: roster, texts)
        for argument in accepted {
            do { try handIns.accept(argument, by: roster, texts) } catch {
                throw Failure(error.description)
            }
        }
        // Collect the errors, so that one run reports all missing options.
        var questions: [String] = []
        if requiresOneLab {
            do { try handIns.requireOneLab(among: labs, texts) } catch {
                questions.append(error.description)
            }
        }
        do { try handIns.checkSeeds(word: word, roster: roster, labs: labs, texts) } catch {
            questions.append(error.description)
        }
        guard questions.isEmpty else { throw Failure(questions.joined(separator: "\nkubarium: ")) }

        var options = options
        options.hasClassWord = word != nil
        options.hasDistinctSeeds = roster?.hasDistinctSeeds ?? false
        let bar = ProgressBar("grade")
        defer { bar.clear() }
        bar.show(0, of: handIns.all.count)
        return Grader(workbench, labs: labs, options: options, convertAndJudge: Migrator.verdict)
            .grade(handIns) { bar.show($0, of: handIns.all.count) }
    }

    // MARK: - Labs

    private func chosenLabs() throws -> (LabLibrary, HandInCollection.Choice) {
        let named = try lab.filter { !DrillName.isExamName($0) }.map(language.lab)
        var choice = HandInCollection.Choice()
        choice.labs = named.map(\.lab)
        choice.exams = lab.filter(DrillName.isExamName)
        var library = try named.first?.library ?? language.library()
        // A class stores its moments (labs made from a learner's cluster) beside its hand-ins.
        let moments = folder + "/../" + Moment.courseFolder
        if FileManager.default.fileExists(atPath: moments + "/" + Course.headFile) {
            library.coursePaths.insert(moments, at: 0)
        }
        return (library, choice)
    }

    /// Returns the labs that a file may belong to, and the numbers of the labs that fail to load.
    private func knownLabs(in library: LabLibrary, _ choice: HandInCollection.Choice) -> (
        [Lab], Set<Int>
    ) {
        var names: Set<String> = []
        guard choice.labs.count != 1 || !choice.exams.isEmpty else { return (choice.labs, []) }
        let (labs, faults) = library.allLabs()
        // Do not print errors in a course's labs, because the report shows them in the affected files' rows.
        for fault in faults where fault.number != nil {
            StandardError.write("kubarium: \(fault.error)\n")
        }
        return (
            (choice.labs + labs).filter { names.insert($0.name).inserted },
            Set(faults.compactMap(\.number))
        )
    }

    private func drills(of handIns: HandInCollection, besides labs: [Lab], in library: LabLibrary)
        -> [Lab]
    {
        let names = Set(handIns.all.compactMap(\.lab)).subtracting(labs.map(\.name)).sorted()
            .compactMap(DrillName.init)
        guard !names.isEmpty, let catalog = try? library.faultCatalog() else { return [] }
        return names.compactMap {
            (try? library.lab(of: $0, in: catalog)) ?? Migrator().unsealedDrill($0, in: library)
        }
    }

    // MARK: - Files

    private func files() throws(Failure) -> [HandInFile] {
        do { return try HandInFile.all(at: folder) } catch {
            guard FileManager.default.fileExists(atPath: folder) else {
                throw Failure("there is no folder or zip archive \(folder)")
            }
            throw Failure(
                error == .unreadable || error == .notRegular
                    ? "\(folder) is not a folder or a zip archive that can be read. To grade a single hand-in, put it into a folder"
                    : "\(folder): \(language.texts.refused(error))")
        }
    }

    /// Returns `path` relative to the graded folder, as the report lists it.
    private func belowFolder(_ path: String) -> String {
        String(path.trimmingPrefix(folder.droppingSuffix("/") + "/"))
    }

    /// The learners whose folder contains no file.
    private var emptyFolders: [String] {
        let manager = FileManager.default
        return ((try? manager.contentsOfDirectory(atPath: folder)) ?? []).filter {
            !$0.hasPrefix(".")
                && (try? manager.contentsOfDirectory(atPath: folder + "/" + $0))?.isEmpty == true
        }
    }

    // MARK: - Tables

    private struct Worksheet {
        let table: TeachersTable
        let copyPath: String
        /// Whether the UTF-8 copy needs a byte-order mark for Excel to detect the encoding.
        let needsMark: Bool
    }

    private func readRoster(_ path: String) throws(Failure) -> Roster {
        let text = try tableText(UserFile.bytes(path), at: path)
        do { return try Roster(parsing: text) } catch { throw Failure(error.description) }
    }

    private func readWorksheet(_ path: String) throws(Failure) -> Worksheet {
        let bytes = try UserFile.bytes(path)
        let text = try tableText(bytes, at: path)
        let ending = URL(fileURLWithPath: path).pathExtension
        do {
            return Worksheet(
                table: try TeachersTable(text, column: column, scales: scale, language.texts),
                copyPath: ending.isEmpty
                    ? path + "-graded.csv" : path.dropLast(ending.count + 1) + "-graded." + ending,
                needsMark: Array(text.utf8) != bytes)
        } catch { throw Failure("\(path), line \(error.line): \(error.text)") }
    }

    private func tableText(_ bytes: [UInt8], at path: String) throws(Failure) -> String {
        if ZipArchive.isZip(bytes) {
            throw Failure(
                "\(path) is in a spreadsheet's own format; save the table as \"CSV UTF-8\"")
        }
        do {
            return try TextFile.text(bytes, named: path, encoding: encoding?.value ?? .utf8)
        } catch {
            throw Failure(
                "\(error), or name its encoding with --encoding gbk, utf-16 or windows-1252")
        }
    }

    // MARK: - Output

    private func show(
        _ report: GradeReport, labs: [Lab], chosen: [Lab], of library: LabLibrary,
        filling worksheet: Worksheet?
    ) throws(Failure) {
        let texts = language.texts
        if gradebook || worksheet != nil {
            let book = Gradebook(report, labs: labs, chosen: chosen, texts)
            print(book.text(format) ?? "", terminator: "")
            fflush(nil)
            if let worksheet { try write(book, of: library, into: worksheet) }
        } else {
            print(
                format.text(report, labs: labs, texts, width: WindowSize.tableWidth),
                terminator: "")
        }
        if format == .table {
            print(report.decisionList(texts), terminator: "")
        } else {
            fflush(nil)
            StandardError.write(report.decisionList(texts))
        }
    }

    private func write(_ book: Gradebook, of library: LabLibrary, into worksheet: Worksheet)
        throws(Failure)
    {
        let (text, notes) = worksheet.table.filled(
            from: book, labs: library.allLabs().labs.map(\.name), splitter: EarlierFeedback.parts)
        let bytes = Array(((worksheet.needsMark ? "\u{FEFF}" : "") + text).utf8)
        let path = worksheet.copyPath
        var keeper = FileKeeper(cause: "kubarium grade --fill")
        do { try keeper.write(bytes, to: FilePlace(path: path), mode: nil) } catch {
            throw Failure("\(path) cannot be written: \(error)")
        }
        let replaced = keeper.keptEntries.map { [language.texts.replacedMarks(path, $0)] } ?? []
        let isCopyOfCopy = worksheet.table.isFromPlatform && path.hasPart("-graded-graded.")
        let stale = isCopyOfCopy ? [language.texts.downloadTableAgain] : []
        for note in notes + replaced + stale + [language.texts.saved(path)] {
            StandardError.write(note + "\n")
        }
    }
}

extension GradeFormat: ExpressibleByArgument {}

/// The encodings besides UTF-8 in which spreadsheet programs save a table.
enum TableEncoding: String, CaseIterable, ExpressibleByArgument {
    case gbk
    case utf16 = "utf-16"
    case windows1252 = "windows-1252"

    var value: String.Encoding {
        switch self {
        // Foundation has no name for GB 18030, which includes GBK.
        case .gbk: String.Encoding(rawValue: 0x8000_0632)
        case .utf16: .utf16
        case .windows1252: .windowsCP1252
        }
    }
}
