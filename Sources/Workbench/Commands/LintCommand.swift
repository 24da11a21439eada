import Drills
import Authoring
import ArgumentParser
import Cluster
import Foundation
import Labs
import Phrases
import Session

/// `kubarium lint [N...]`: checks labs for mistakes.
struct LintCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lint",
        abstract:
            "Check that labs are solvable, not already solved, and the same in each language.",
        discussion: "Exit code 1 if there is anything to fix.")

    @Argument(
        help:
            "Labs, files that `record` wrote, scenarios or courses; without any, the course here, or all our labs.",
        completion: .file())
    var labs: [String] = []
    @Flag(help: "Play drills instead. The arguments are then faults or topics; without any, all.")
    var faults = false
    @Flag(
        help:
            "Play building tasks instead. The arguments are then tasks or competencies; without any, all."
    )
    var tasks = false
    @Flag(help: "Search the orders of puzzles instead. The arguments are then the puzzles' files.")
    var puzzles = false
    @Flag(
        help:
            "With --faults or --tasks: each drill tries all false repairs and solutions, not one in turn."
    )
    var thorough = false
    @Option(
        help:
            "With --faults or --tasks: how many drills, at all levels; without it, each once at level 1."
    )
    var drills: Int?
    @Option(help: "With --faults or --tasks: the first drill's seed.")
    var from: UInt64?
    @OptionGroup var language: LanguageOptions

    func validate() throws {
        if faults, tasks { throw ValidationError("say --faults or --tasks, not both") }
        if puzzles, faults || tasks || labs.isEmpty {
            throw ValidationError("--puzzles takes the files of puzzles, and no other flag")
        }
        if !faults, !tasks, drills != nil || from != nil || thorough {
            throw ValidationError("--drills, --from and --thorough need --faults or --tasks")
        }
        if let drills, !(1...100_000).contains(drills) {
            throw ValidationError("--drills is a number from 1 to 100000")
        }
    }

    func run() throws {
        if puzzles { return try searchPuzzles() }
        return faults || tasks ? try playDrills() : try lintLabs()
    }

    private func searchPuzzles() throws {
        var count = 0
        for file in labs {
            let folder = URL(fileURLWithPath: file).deletingLastPathComponent()
            let source = try PuzzleGoal.source(of: try UserFile.text(file, in: language.language)) {
                try? UserFile.text(folder.appendingPathComponent($0).path, in: language.language)
            }
            let findings = PuzzleLint(file: file, source: source, language.texts).findings()
            for finding in findings { print(finding) }
            fflush(nil)
            count += findings.count(where: \.needsMending)
        }
        if count > 0 { throw ExitCode(1) }
    }

    private func playDrills() throws {
        let library = try language.library()
        let lint: DrillLint
        let names: [DrillName]
        do throws(LabError) {
            lint = try DrillLint(library)
            names = try (tasks ? lint.tasks : lint.drills)(labs, drills, from ?? 1)
        } catch { throw Failure(error.description, code: 1) }
        for problem in lint.problems { print(problem) }
        _ = try? library.faultCatalog(onIgnored: reportIgnored)
        var played = 0
        var count = lint.problems.count
        let bar = ProgressBar("lint")
        fflush(nil)
        lint.play(names, isThorough: thorough) { drill, findings in
            bar.clear()
            for finding in findings { print("\(drill): \(finding)") }
            fflush(nil)
            played += 1
            count += findings.count
            bar.show(played, of: names.count)
        }
        bar.clear()
        print(
            language.texts.lintVerdict(
                Phrase(
                    language.texts.counted(played, "drill"), "\(played) 个练习"
                )[language.language],
                findings: count))
        if count > 0 { throw ExitCode(1) }
    }

    private func lintLabs() throws {
        let course = Course.root(around: ".").map { [$0] }
        var count = 0
        for word in labs.isEmpty ? try course ?? language.library().names : labs {
            let (library, names, problems) = try language.labs(language.authored(word))
            for problem in problems { print(problem) }
            if let course = try? Course(path: word) {
                for key in course.ignoredKeys {
                    reportIgnored(key, in: "\(word)/\(Course.headFile)")
                }
            }
            count += problems.count
            for name in names {
                count += try lint(name, called: names.count == 1 ? word : name, of: library)
            }
        }
        if count > 0 { throw ExitCode(1) }
    }

    private func reportIgnored(_ key: String, in path: String) {
        print(
            Phrase(
                "\(path): the key \(key) has no effect any more; remove it",
                "\(path)：键 \(key) 已不再起作用，请删除")[language.language])
    }

    /// Returns the number of findings that must be fixed.
    private func lint(_ name: String, called word: String, of library: LabLibrary) throws -> Int {
        let bar = ProgressBar("lint")
        var lint = LabLint(library: library, texts: language.texts)
        lint.onProgress = bar.show
        var findings: [LintFinding]
        do {
            defer { bar.clear() }
            findings = try lint.findings(for: name)
            if let lab = try? library.lab(name).withOptionalSteps {
                fflush(nil)
                findings += PuzzleLint.findings(in: lab, language.texts)
            }
            if !findings.contains(where: { [.syntax, .solution].contains($0.rule) }) {
                fflush(nil)
                findings += try VerdictSearch(library: library, texts: language.texts).findings(
                    for: name)
            }
        } catch { throw Failure(error.description, code: 1) }
        for finding in findings { print(finding) }
        let count = findings.count(where: \.needsMending)
        let isUntested = count == 0 && findings.contains { $0.rule == .untested }
        print(
            isUntested
                ? word + Phrase(": needs a person", "：需要人工试做")[language.language]
                : language.texts.lintVerdict(word, findings: count))
        fflush(nil)
        return count
    }
}
