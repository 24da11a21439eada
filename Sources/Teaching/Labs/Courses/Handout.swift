import Encoding
import Transcript

/// The files of a course as learners get them: without solutions, transcripts or routes.
///
/// Each lab keeps its version, so proofs made with the handout can be graded against the teacher's course.
package struct Handout {
    package private(set) var files: [(path: String, bytes: [UInt8])] = []

    /// The line that replaces the commands in a `solution` code block.
    static let withheld = "# withheld"

    /// - Throws: If a lab's solution cannot be taken out.
    package init(of course: Course, _ source: [(path: String, bytes: [UInt8])]) throws(LabError) {
        let entries = course.contents.entries
        if let entry = entries.first(where: { $0.kind == .moment }) {
            throw LabError("\(entry.path) has a learner's session; move it out of the course")
        }
        let lessons = entries.flatMap { entry -> [String] in
            switch entry.kind {
            case .lesson: [entry.path]
            case .recorded: [entry.path + LabLibrary.recordedEnding]
            case .lab: ["lab.md", "lab.zh.md", "goals.md"].map { entry.path + "/" + $0 }
            case .scenario, .moment: []
            }
        }
        let transcripts = entries.filter { $0.kind == .recorded }.map { $0.path + ".txt" }
        // Leave out backup files such as `lab.md.bak`, because they contain the solutions.
        let originals = Set(StrayFiles.withoutCopies(source.map(\.0)))
        for (path, bytes) in source where originals.contains(path) {
            let isOfLab = entries.contains { entry in
                let name = String(path.trimmingPrefix(entry.path + "/"))
                return entry.path.isEmpty
                    || name != path
                        && (entry.kind == .scenario
                            || entry.kind == .lab && LabLibrary.isForLearner(name))
            }
            if lessons.contains(path) {
                add(
                    try Self.withoutSolutions(lesson: TextFile.lossyText(bytes), at: path), at: path
                )
            } else if transcripts.contains(path) || path.hasPrefix("transcripts/") {
                add(Self.headings(ofTranscript: TextFile.lossyText(bytes)), at: path)
            } else if isOfLab || Self.isShared(path) {
                files.append((path, bytes))
            }
        }
    }

    private mutating func add(_ text: String, at path: String) {
        files.append((path, Array(text.utf8)))
    }

    /// Whether labs may need the file at `path`, although the file is outside all lab folders.
    private static func isShared(_ path: String) -> Bool {
        path == Course.headFile || path.hasSuffix("structure.json")
            || path.hasPrefix("labs/profiles/")
            || path.hasPrefix("labs/")
                && path.lowercased().contains(/\.(png|jpe?g|gif|webp|svg)$/)
    }

    private static func withoutSolutions(lesson text: String, at path: String) throws(LabError)
        -> String
    {
        var kept: [String] = []
        for block in try LessonBlock.blocks(of: NumberedLine.lines(of: text)[...], file: path) {
            guard case .fence(let info, let lines) = block.content else {
                kept.append(block.source)
                continue
            }
            let all = block.source.parts(between: "\n")
            let inside = lines.map(\.text)
            if info.first == "step" {
                throw LabError(
                    "\(path):\(block.line): rewrite this lab as a lesson, with `solution` fences")
            }
            if info.first == "goals", inside.contains(where: { $0.hasPrefix("solution:") }) {
                throw LabError(
                    "\(path):\(block.line): move the `solution:` lines into a `solution` fence")
            }
            switch info.first {
            case "solution": kept += [all[0], withheld, all[all.count - 1]]
            case "goals": kept += all.filter { !$0.hasPrefix("harmless:") }
            case "lecture": break
            default: kept += all
            }
        }
        return kept.joined(separator: "\n") + "\n"
    }

    /// Returns only the step headings of a transcript. The lab's version depends on them.
    private static func headings(ofTranscript text: String) -> String {
        TextFile.lines(text).filter { $0.hasPrefix("=== ") && !$0.contains("/") }.map { $0 + "\n" }
            .joined()
    }
}

extension Lab {
    /// Whether the lab is from a `Handout`.
    package var withholdsSolutions: Bool {
        steps.contains { step in
            step.isSolutionWithheld || transcript.section(step.name)?.commands.isEmpty == true
        }
    }
}
