import Drills
import Authoring
import ArgumentParser
import Cluster
import Foundation
import Labs

/// `kubarium lint [N...]`: checks labs for mistakes.
struct LintCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lint",
        abstract:
            "Check that labs are solvable, not already solved, and the same in each language.",
        discussion: "Exit code 1 if there is anything to fix.")

    @Argument(
        help:
            "Labs, files that `record` wrote, scenarios or courses; without any, the course here, or all our labs."
    )
    var labs: [String] = []
    @Flag(help: "Play drills instead. The arguments are then faults or topics; without any, all.")
    var faults = false
    @Option(
        help:
            "With --faults: how many drills, at all levels; without it, each fault once at level 1."
    )
    var drills: Int?
    @Option(help: "With --faults: the first drill's seed.")
    var from: UInt64?
    @OptionGroup var language: LanguageOptions

    func validate() throws {
        if !faults, drills != nil || from != nil {
            throw ValidationError("--drills and --from need --faults")
        }
        if let drills, !(1...100_000).contains(drills) {
            throw ValidationError("--drills is a number from 1 to 100000")
        }
    }

    func run() throws { faults ? try playDrills() : try lintLabs() }

    private func playDrills() throws {
        let library = try language.library()
        let (lint, names): (DrillLint, [DrillName])
        do throws(LabError) {
            lint = try DrillLint(library)
            names = try lint.drills(of: labs, count: drills, from: from ?? 1)
        } catch { throw Failure(error.description, code: 1) }
        for problem in lint.problems { print(problem) }
        var (played, count) = (0, lint.problems.count)
        let bar = ProgressBar("lint")
        fflush(nil)
        lint.play(names) { drill, findings in
            bar.clear()
            for finding in findings { print("\(drill): \(finding)") }
            fflush(nil)
            (played, count) = (played + 1, count + findings.count)
            bar.show(played, of: names.count)
        }
        bar.clear()
        print(
            language.texts.lintVerdict(
                language.texts.pick(language.texts.counted(played, "drill"), "\(played) 个练习"),
                findings: count))
        if count > 0 { throw ExitCode(1) }
    }

    private func lintLabs() throws {
        let course = Course.root(around: ".").map { [$0] }
        var count = 0
        for word in labs.isEmpty ? try course ?? language.library().names : labs {
            let (library, names, problems) = try language.labs(language.authored(word))
            for problem in problems { print(problem) }
            count += problems.count
            for name in names {
                count += try lint(name, called: names.count == 1 ? word : name, of: library)
            }
        }
        if count > 0 { throw ExitCode(1) }
    }

    /// Returns how much there is to mend.
    private func lint(_ name: String, called word: String, of library: LabLibrary) throws -> Int {
        let bar = ProgressBar("lint")
        var lint = LabLint(library: library, texts: language.texts)
        lint.onProgress = bar.show
        var findings: [LintFinding]
        do {
            defer { bar.clear() }
            findings = try lint.findings(for: name)
            if !findings.contains(where: { [.syntax, .solution].contains($0.rule) }) {
                fflush(nil)
                findings += try VerdictSearch(library: library, texts: language.texts).findings(
                    for: name)
            }
        } catch { throw Failure(error.description, code: 1) }
        for finding in findings { print(finding) }
        let count = findings.count { $0.rule != .remark }
        print(language.texts.lintVerdict(word, findings: count))
        fflush(nil)
        return count
    }
}
