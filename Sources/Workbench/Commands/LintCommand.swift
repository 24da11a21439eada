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

    @Argument(help: "The labs' numbers, or files that `record` wrote; without any, all labs.")
    var labs: [String] = []
    @OptionGroup var language: LanguageOptions

    func run() throws {
        var count = 0
        let bar = ProgressBar("lint")
        for lab in labs.isEmpty ? try language.library().names : labs {
            let (library, name) = try language.library(for: lab)
            var lint = LabLint(library: library, texts: language.texts)
            lint.onProgress = bar.show
            let findings: [LintFinding]
            do {
                defer { bar.clear() }
                findings = try lint.findings(for: name)
            } catch { throw Failure(error.description, code: 1) }
            for finding in findings { print(finding) }
            print(language.texts.lintVerdict(lab, findings: findings.count))
            fflush(nil)
            count += findings.count
        }
        if count > 0 { throw ExitCode(1) }
    }
}
