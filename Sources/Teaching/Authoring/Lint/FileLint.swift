import Labs
import Encoding
import Session
import Transcript

/// Checks the files that come with a lab. Each must be mentioned in the lab, and each manifest must
/// be valid. If the transcript types a file into an editor, the two texts must be equal.
struct FileLint {
    private let lab: Lab
    private let texts: Texts

    init(_ lab: Lab, _ texts: Texts) {
        self.lab = lab
        self.texts = texts
    }

    var findings: [LintFinding] { unused + differingFromTranscript }

    /// The names of the manifests that must be valid. A manifest is exempt if the transcript uses
    /// it in a command that fails.
    var manifests: [String] {
        names.filter { name in
            let isManifest = [".yaml", ".yml", ".json"].contains { name.hasSuffix($0) }
            let fails = lab.transcript.commands.contains { command in
                command.exitCode ?? 0 != 0 && command.input.contains { $0.contains(name) }
            }
            // Skip a puzzle file and the files that it extends, because the puzzle's text contains all of those files.
            let text = String(decoding: lab.files[name] ?? [], as: UTF8.self)
            return isManifest && !fails && !lab.puzzles.values.contains { $0.contains(text) }
        }
    }

    /// Reports the lab's manifests that the API server has rejected in a dry run.
    func findings(_ rehearsal: Rehearsal) -> [LintFinding] {
        rehearsal.refusals.sorted { $0.key < $1.key }.compactMap { name, reason in
            // Ignore "not found" and "already exists", because a step may create or delete that
            // object first.
            let isOfState = reason.contains("(NotFound)") || reason.contains("(AlreadyExists)")
            return isOfState
                ? nil : LintFinding(.files, path(name), 1, texts.refusedFile(reason))
        }
    }

    private var names: [String] { lab.files.keys.sorted() }

    private func path(_ name: String) -> String {
        lab.file.prefix(through: lab.file.lastIndex(of: "/") ?? lab.file.startIndex) + name
    }

    private var unused: [LintFinding] {
        var mentions = lab.transcript.commands.flatMap(\.input)
        for step in lab.steps {
            mentions += step.solution.flatMap(\.input) + step.hints.map(\.text)
        }
        mentions += (0...lab.steps.count).map(lab.prose(before:)) + lab.steps.map(\.task)
        mentions += lab.puzzles.flatMap { [$0.key, $0.value] }
        return names.filter { name in !mentions.contains { $0.contains(name) } }
            .map { LintFinding(.files, path($0), 0, texts.unusedFile($0)) }
    }

    private var differingFromTranscript: [LintFinding] {
        lab.transcript.commands.compactMap { command in
            guard command.isEditor,
                let name = command.input.first?.split(separator: " ").last.map(String.init),
                let file = lab.files[name]
            else { return nil }
            let typed = command.output.droppingEmptyEnd.joined(separator: "\n")
            let there = TextFile.lines(TextFile.lossyText(file)).map(String.init)
            guard typed != there.droppingEmptyEnd.joined(separator: "\n") else { return nil }
            return LintFinding(.files, lab.transcriptFile, command.line, texts.otherFile(name))
        }
    }
}
