import Encoding
import Labs
import Phrases
import Simulation

/// Writes a draft as a Markdown lesson, with each step's goals and solution beside its task.
struct LessonWriter {
    let title: String
    private let draft: LabDraft
    private let steps: [LabDraft.Step]
    private let summary: [String]
    private let texts: Texts

    private static let pointsPerStep = 5
    /// The teacher's first comment becomes the lab's title only if it has at most this many
    /// characters.
    private static let longestTitle = 60
    /// A step's heading is cut off after this many characters.
    private static let longestHeading = 50

    /// - Parameter name: The title to use if the first comment is missing or too long.
    /// - Precondition: Each step of `draft` has a goal.
    init(_ draft: LabDraft, name: String, _ texts: Texts) {
        var steps = draft.steps
        let first = steps.first?.comments.first.flatMap { $0.count <= Self.longestTitle ? $0 : nil }
        if first != nil, steps[0].comments.count > 1 { steps[0].comments.removeFirst() }
        title = first?.droppingSuffix(".").droppingSuffix("。") ?? name
        self.draft = draft
        self.steps = steps
        self.texts = texts
        summary = draft.open.comments
    }

    /// Returns the lab as Markdown. `head` has the `key: value` lines for the front matter; this
    /// function adds `points`.
    func markdown(head: [String]) -> String {
        let points = "points: \(steps.count * Self.pointsPerStep)"
        var blocks = [
            (["---", points, "goals: listed"] + head + ["---"]).joined(separator: "\n"),
            "# " + title,
        ]
        let tasks = steps.map { $0.comments.last ?? texts.taskOfGoals($0.goals.map(\.name)) }
        let names = tasks.reduce(into: []) { $0.append(Self.name(of: $1, besides: $0)) }
        var headings: [String] = []
        for (index, step) in steps.enumerated() {
            let task = tasks[index]
            let heading = Self.heading(of: task, besides: headings)
            headings.append(heading)
            blocks.append("## \(heading) <!-- \(names[index]) -->")
            blocks += step.comments.dropLast()
            blocks.append(texts.taskLabel + task)
            let kinds = step.subjects.map { $0.kind.lowercased() }.distinct.prefix(3)
            if !kinds.isEmpty { blocks.append(texts.readingHint(on: Array(kinds))) }
            blocks.append(Self.fence("goals", lines(ofStepAt: index, names: names)))
            blocks.append(
                Self.fence(
                    "solution",
                    step.typedSolution.flatMap { [$0[0]] + $0.dropFirst().map { "> " + $0 } }))
        }
        if !summary.isEmpty {
            blocks += ["## " + Phrase("Summary", "小结")[texts.language]] + summary
        }
        return blocks.joined(separator: "\n\n") + "\n"
    }

    /// Returns the content of a step's `goals` fence. `names` has the names of all steps.
    private func lines(ofStepAt index: Int, names: [String]) -> [String] {
        func list(_ numbers: [Int]) -> String {
            zip(steps, names).filter { numbers.contains($0.0.number) }.map(\.1).joined(
                separator: ", ")
        }
        let step = steps[index]
        var lines = index == 0 ? [] : ["after: nothing"]
        for goal in step.goals {
            lines += goal.lines
            guard let excusing = goal.excusingSteps.map(list) else { continue }
            lines.append("lasts: " + (excusing.isEmpty ? "yes" : "unless " + excusing))
        }
        let dependencies = list(draft.dependencies(ofStepAt: index))
        // Write `depends:` only if the step has a goal besides its tests. Otherwise it could pass without any work.
        let hasOtherGoals =
            step.goals.contains { goal in
                if case .keep = goal.rule { false } else { !goal.isTest }
            } || !step.substitutes.isEmpty
        guard step.workCount > 0, hasOtherGoals,
            step.goals.contains(where: \.isTest) || step.survey != nil,
            !dependencies.isEmpty
        else { return lines }
        return lines + ["depends: " + dependencies]
            + step.substitutes.compactMap(\.state).map { "otherwise: \($0)" }
    }

    /// The lines that tell the teacher each step's goals.
    var report: [String] {
        zip(1..., steps).map { texts.demands(ofStep: $0, $1.goals.map(\.name)) }
    }

    private static func fence(_ kind: String, _ lines: [String]) -> String {
        (["```" + kind] + lines + ["```"]).joined(separator: "\n")
    }

    /// Returns a step's heading, which is the start of the task's first sentence. If an earlier
    /// step has the same heading, a number is appended.
    private static func heading(of task: String, besides taken: [String]) -> String {
        let sentence = task.split(separator: /[;.](?:\s|$)|[；。]|<!--/).first ?? ""
        var heading = String(sentence)
        if sentence.count > longestHeading {
            let start = sentence.prefix(longestHeading + 1)
            let end = start.dropFirst(longestHeading / 2).lastIndex(of: " ") ?? start.endIndex
            heading = String(start[..<end]).replacing("`", with: "").droppingSuffix(",") + "…"
        }
        return taken.contains(heading) ? "\(heading) (\(taken.count + 1))" : heading
    }

    private static func name(of task: String, besides taken: [String]) -> String {
        let name = task.lowercased().split { !($0.isASCII && ($0.isLetter || $0.isNumber)) }
            .filter { !Wording.fillers.contains(String($0)) }.prefix(3).joined(separator: "-")
        return name.isEmpty || taken.contains(name) ? "part-\(taken.count + 1)" : name
    }
}
