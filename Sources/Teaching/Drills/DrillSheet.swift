import Encoding
import Phrases

/// The content of a drill's lab, in one language. The module `Labs` builds a lab with one step from
/// this content.
///
/// The goals' conditions are unparsed strings, because this module does not depend on the cluster.
package struct DrillSheet: Sendable {
    /// A condition on the cluster that the learner must make true, or must keep true if `isGuard`
    /// is set.
    package struct Goal: Sendable {
        package let state: String
        package let isGuard: Bool
        package let name: String?
        /// The advice that `check` prints while the condition does not hold.
        package let advice: String?
    }

    /// The hints and the solution for one fault, or for a building task.
    package struct Help: Sendable {
        package let hints: [String]
        /// The condition on the cluster under which the hints apply; nil if they always apply.
        package var condition: String?
        /// The texts that reveal the fault's cause when one of them appears in a command's output.
        package var clues: [String] = []
        /// The commands of the solution. A command may have several lines.
        package let solution: [String]
    }

    package let title: String
    package let addOns: [String]
    /// The name of the cluster's profile.
    package let profile: String?
    package let etcdMembers: Int
    /// The shell functions that the commands in the goals can call.
    package let functions: String
    /// The conditions that the learner must make true, followed by those that must stay true.
    ///
    /// The order matters: while a fault breaks kubectl, every condition that must stay true seems
    /// broken, so those conditions are reported last.
    package let goals: [Goal]
    /// The paragraphs above the task, as Markdown.
    package internal(set) var introduction: [String]
    package internal(set) var stepName = ""
    /// The hidden script that creates the drill's initial objects.
    package internal(set) var setUp = ""
    package internal(set) var task = ""
    /// The hidden scripts that test the learner's solution. The goals must still hold after these
    /// scripts.
    package internal(set) var trial: [String] = []
    /// What the `trial` scripts do, as phrases that complete "after Kubarium ...", such as
    /// `rebooted the nodes`.
    package internal(set) var trialActions: [String] = []
    /// The hints and solutions; empty for an exam's task.
    package internal(set) var help: [Help] = []
    /// The paragraphs that follow the step, as Markdown. Empty in an exam.
    package internal(set) var debrief: [String] = []

    /// Collects the cluster settings, shell functions and goals of `parts`. For an exam's task, the
    /// task's number replaces `title`.
    init(_ name: DrillName, title: Phrase, parts: [Part], in language: Language) {
        let examTitle = name.task.map {
            ($0.isMock ? Phrase("Mock exam", "模拟考试") : Phrase("Exam", "考试"))
                + Phrase(", task \($0.number) of \($0.count)", "，第 \($0.number) 题，共 \($0.count) 题")
        }
        self.title = (examTitle ?? title).text(in: language)
        addOns = Set(parts.flatMap(\.addOns)).sorted()
        profile = parts.compactMap(\.profile).first
        etcdMembers = parts.map(\.etcdMembers).max() ?? 1
        functions = parts.flatMap(\.functions).map { $0 + "\n" }.joined()
        introduction = parts.flatMap(\.description).map { $0[language] }
        var states: Set<String> = []
        func distinct(_ goals: [Part.Goal], areGuards: Bool) -> [Goal] {
            goals.filter { states.insert($0.state).inserted }.map {
                Goal(
                    state: $0.state.asOneLine, isGuard: areGuards,
                    name: $0.name?[language].asOneLine,
                    advice: $0.missing?[language].asOneLine)
            }
        }
        goals =
            distinct(parts.flatMap(\.goals), areGuards: false)
            + distinct(parts.flatMap(\.protections), areGuards: true)
    }

    /// Returns Markdown with `heading`, followed by a list of `commands`.
    static func list(_ heading: Phrase, _ commands: [String], in language: Language) -> String {
        let items = commands.map {
            $0.contains("\n") ? "\n```\n\($0)\n```\n" : "- `\($0)`"
        }
        return ([heading.text(in: language)] + items).joined(separator: "\n")
    }

    /// Returns a paragraph that refers the learner to the first of `labs`; empty if `labs` is
    /// empty.
    static func labReference(among labs: [Int], in language: Language) -> [String] {
        labs.prefix(1).map {
            Phrase("Lab \($0) teaches this.", "实验 \($0) 讲解了这部分内容。").text(in: language)
        }
    }
}

extension String {
    /// The text as one line. As in a shell, a backslash at a line's end joins two lines without a
    /// space.
    var asOneLine: String {
        replacing("\\\n", with: "").replacing("\n", with: " ").trimmed
    }
}
