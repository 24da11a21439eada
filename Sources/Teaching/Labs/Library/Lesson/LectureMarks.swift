import Encoding
import Phrases
package import Scenes

/// The content of a `lecture` code block, with which an author adjusts the slides that
/// `demo --page` makes from a step.
///
/// ```
/// before: The network splits.      replaces the step's first sentences
/// zh: 网络分裂了。                   translates the previous line
/// show: deadline exceeded          shows only the commands that contain or print this text
/// hops: 3                          pauses at each of the animation's first three hops
/// scene: raft                      selects the diagram
/// after: Two are no majority.      replaces the explanation
/// ```
/// These lines do not affect the lab's version, and learners do not see them in the lab.
package struct LectureMarks: Sendable, Hashable {
    /// Whether the lecture leaves the step out. Its commands still run.
    package private(set) var skips = false
    package private(set) var before: String?
    package private(set) var after: String?
    /// The texts of the `show:` lines.
    package private(set) var shown: [String] = []
    /// How many hops at the start of the step's animation wait for a key press.
    package private(set) var hops = 0
    package private(set) var scene: SceneName?
    /// The `before:` and `after:` sentences that have no Chinese translation in a `zh:` line.
    private(set) var untranslated: [String] = []

    /// Creates the settings for a step without a `lecture` code block.
    init() {}

    /// Parses the lines of a `lecture` code block.
    ///
    /// - Throws: An error that names the file and the line.
    init(_ lines: [NumberedLine], file: String, language: Language) throws(LabError) {
        var rest = lines.filter { !$0.text.trimmed.isEmpty }[...]
        while let line = rest.popFirst() {
            do {
                switch Self.split(line) {
                case ("skip", ""): skips = true
                case (_, ""): throw Self.unknown(line)
                case ("before", let text): before = sentence(text, &rest, in: language)
                case ("after", let text): after = sentence(text, &rest, in: language)
                case ("show", let text): shown.append(text)
                case ("hops", let text): hops = try Self.count(text)
                case ("scene", let text): scene = try Self.scene(text)
                default: throw Self.unknown(line)
                }
            } catch { throw LabError("\(file):\(line.number): \(error)") }
        }
    }

    /// Returns `text` in `language`. If the next line in `rest` is a `zh:` translation, that line
    /// is consumed.
    private mutating func sentence(
        _ text: String, _ rest: inout ArraySlice<NumberedLine>, in language: Language
    ) -> String {
        guard let next = rest.first.map(Self.split), next.word == "zh", !next.text.isEmpty else {
            untranslated.append(text)
            return text
        }
        rest.removeFirst()
        return Phrase(text, next.text)[language]
    }

    private static func split(_ line: NumberedLine) -> (word: String, text: String) {
        guard let (word, text) = line.text.splitOnce(":") else { return (line.text.trimmed, "") }
        return (word.trimmed, text.trimmed)
    }

    private static func count(_ text: String) throws(LabError) -> Int {
        guard let count = Int(text), count > 0 else {
            throw LabError("hops: takes a number, as in `hops: 4`")
        }
        return count
    }

    private static func scene(_ text: String) throws(LabError) -> SceneName {
        do { return try SceneName(text.parts(between: " ", omittingEmpty: true)) } catch {
            throw LabError(error.reason.text(in: .english))
        }
    }

    private static func unknown(_ line: NumberedLine) -> LabError {
        LabError(
            "unknown line: \(line.text.trimmed); a lecture has: skip, show: TEXT, hops: NUMBER, scene: SCENE, "
                + "and before: TEXT and after: TEXT, each with zh: TEXT below it")
    }
}

extension Lab {
    /// A copy of the lab in which each step has its diagram for a lecture. In order of precedence,
    /// the diagram comes from `scene:` in a `lecture` block, from `map` in the front matter, or
    /// from the step's other `scene:` line.
    package var withLectureScenes: Lab {
        var lab = self
        var chosen = map
        lab.blocks = blocks.map { block in
            guard case .step(var step) = block else { return block }
            chosen = step.lecture.scene ?? chosen
            step.scene = chosen ?? step.scene
            return .step(step)
        }
        return lab
    }
}
