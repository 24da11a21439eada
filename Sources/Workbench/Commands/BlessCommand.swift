import Tutor
import Authoring
import ArgumentParser
import Encoding
import Foundation
import Labs
import Transcript
import UserFiles

/// `kubarium bless N`: updates a lab's transcript to match the current output.
struct BlessCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bless", abstract: "Rewrite what no longer matches in lab N's transcript.",
        discussion: "Shows the changes; --write applies them. Holes that still fit stay.")

    @Argument(help: "The lab's number, its folder, or its transcript.", completion: .labs)
    var lab: String
    @Flag(help: "Write the transcript rather than only show what would change.")
    var write = false
    @OptionGroup var language: LanguageOptions

    func run() throws {
        let (library, lab) = try language.lab(language.authored(lab))
        guard FileManager.default.fileExists(atPath: lab.transcriptFile) else {
            throw Failure(
                "\(lab.name) has no transcript to update; check it with: kubarium lint \(library.argument(for: lab))"
            )
        }
        do {
            let text = TextFile.lines(try UserFile.text(lab.transcriptFile)).map { $0 + "\n" }
                .joined()
            let workbench = LabWorkbench(library: library, texts: language.texts)
            let new = try LabBless(lab, transcriptText: text).blessed { way in
                try workbench.console(for: way)
            }
            try show(text, new, lab)
        } catch let failure as Failure {
            throw failure
        } catch { throw Failure("\(error)") }
    }

    private func show(_ old: String, _ new: String, _ lab: Lab) throws {
        let variables = ProcessInfo.processInfo.environment
        let isColored =
            isatty(STDOUT_FILENO) == 1 && variables["NO_COLOR"]?.isEmpty != false
            && variables["TERM"] != "dumb"
        let name =
            "transcripts/"
            + (lab.course == nil
                ? lab.name + ".txt" : URL(fileURLWithPath: lab.transcriptFile).lastPathComponent)
        let diff = UnifiedDiff(from: old, to: new)
        if !diff.isEmpty {
            let text = "--- a/\(name)\n+++ b/\(name)\n" + diff.text
            print(isColored ? Self.colored(text) : text, terminator: "")
        }
        if write, old != new {
            try FileKeeper.write(
                Array(new.utf8), toPath: lab.transcriptFile, cause: "kubarium bless")
        }
    }

    /// Colors `diff` as git does: removed lines are red, and added lines are green.
    private static func colored(_ diff: String) -> String {
        diff.split(separator: "\n").map { line in
            let code =
                switch line.first {
                case _ where line.hasPrefix("--- ") || line.hasPrefix("+++ "): "1"
                case "@": "36"
                case "-": "31"
                case "+": "32"
                default: "0"
                }
            return "\u{1B}[\(code)m\(line)\u{1B}[0m\n"
        }.joined()
    }
}
