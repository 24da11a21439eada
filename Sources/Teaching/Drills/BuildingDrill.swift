import Phrases

/// A drill in which the learner builds something, with the names and ports that a seed has chosen.
package struct BuildingDrill: Sendable {
    let name: DrillName
    /// The task, with each `{{name}}` placeholder replaced by its value.
    package let task: BuildingTask
    let namespace: String
    package let phrasebook: Phrasebook
    /// The scripts and goals of the drill: those that all tasks share (`toolbox.txt`), those in the
    /// task's file, and those that check the cluster's security settings (`protections.txt`).
    private let parts: [Part]

    /// The script that, by default, runs before the goals are checked a second time. The script
    /// only waits, because a container that has just started may still fail.
    private static let usualTrial = ["sleep 45"]

    /// Creates the drill by filling in the placeholders of `template`.
    ///
    /// - Throws: If one of the drill's files has a mistake.
    init(_ name: DrillName, of template: BuildingTask, in catalog: FaultCatalog) throws(DrillError)
    {
        guard let toolbox = catalog.toolbox else {
            throw template.file.error(1, "a task needs the file labs/drills/toolbox.txt")
        }
        let variables = try Variables(seed: name.seed, salt: name.codes.joined())
            .adding(picksOf: toolbox).adding(picksOf: template.file)
        let common = try toolbox.filled(with: variables)
        try common.allow(["pick", "namespace", "function"])
        task = try BuildingTask(template.file.filled(with: variables))
        self.name = name
        namespace = try common.one("namespace").value
        phrasebook = try Phrasebook(catalog.phrases)
        parts =
            [try Part(common), task.part]
            + (task.keepsProtections ? try catalog.protections(with: variables) : [])
    }

    /// The script that creates the drill's initial objects.
    package var preparation: String {
        (parts.flatMap(\.functions) + parts.flatMap(\.preparation)).joined(separator: "\n")
    }

    /// Returns the paragraphs that the learner reads after the task, including a reference to the
    /// lab that teaches the subject.
    func explanation(in language: Language) -> [String] {
        task.debrief.map { $0[language] }
            + DrillSheet.labReference(among: task.teachingLabs, in: language)
    }

    /// Tells the learner what Kubarium does to test the solution, from the task's `action:` lines.
    /// If the test only waits, a default text is used.
    private var actions: [Phrase] {
        let onlyWaits = task.part.trial.allSatisfy { $0.wholeMatch(of: /sleep \d+/) != nil }
        return onlyWaits && task.part.actions.isEmpty
            ? [Phrase("waited a while", "等待了一段时间")] : task.part.actions
    }

    /// Returns the content of the drill's lab. An exam task gets no hints, no solution and no
    /// closing explanation.
    func sheet(in language: Language) -> DrillSheet {
        let title = Phrase("Task: ", "任务：") + task.entry.title
        var sheet = DrillSheet(name, title: title, parts: parts, in: language)
        sheet.stepName = "build"
        sheet.setUp = preparation
        sheet.task =
            task.order[language].asOneLine
            + (name.isMock
                ? "" : Phrase(" Then type `check`.", "完成后输入 `check`。")[language])
        sheet.trial =
            task.part.trial.isEmpty ? Self.usualTrial : parts.flatMap(\.functions) + task.part.trial
        sheet.trialActions = actions.map { $0[language].asOneLine }
        guard name.task == nil else { return sheet }
        let hints = task.hints.map { $0[language].asOneLine }
        sheet.help = [DrillSheet.Help(hints: hints, solution: task.solution)]
        sheet.debrief = task.debrief.map { $0[language] }
        sheet.debrief.append(
            DrillSheet.list(Phrase("One solution:", "一种解法："), task.solution, in: language))
        sheet.debrief += DrillSheet.labReference(among: task.teachingLabs, in: language)
        return sheet
    }
}
