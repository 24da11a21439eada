import Encoding
package import Phrases

/// The drill as a lab. A task of an exam has no hints, no solution and no debrief.
extension Drill {
    private static let points = 10

    /// What its `lab.md` would hold.
    package func labText(in language: Language) -> String {
        let isExam = name.task != nil
        let blocks =
            [head(language), ["```setup", preparation, planting, "```"]] + introduction(language)
            + [["```step repair"] + goals(language) + (isExam ? [] : help(language)) + ["```"]]
            + (isExam ? [] : faults.flatMap { debrief(of: $0, language) })
        return blocks.map { $0.joined(separator: "\n") }.joined(separator: "\n\n") + "\n"
    }

    private func head(_ language: Language) -> [String] {
        let title =
            name.task.map {
                Phrase(
                    "Exam, task \($0.number) of \($0.count)", "考试，第 \($0.number) 题，共 \($0.count) 题")
            } ?? Phrase("Drill, level \(name.level)", "排障练习，第 \(name.level) 级")
        let addOns = Set(parts.flatMap(\.addOns)).sorted()
        let (profile, members) = (
            parts.compactMap(\.profile).first, parts.map(\.etcdMembers).max() ?? 1
        )
        return [
            "title: \(title.text(in: language))", "format: 3", "seed: \(name.seed)",
            "points: \(Self.points)",
        ] + (profile.map { ["profile: " + $0] } ?? [])
            + (profile == nil || members > 1 ? ["etcd-members: \(members)"] : [])
            + (addOns.isEmpty ? [] : ["addons: " + addOns.joined(separator: ", ")])
    }

    private func introduction(_ language: Language) -> [[String]] {
        parts.flatMap(\.description).map { [$0.text(in: language)] } + [
            [Phrase("These must stay:", "以下各项必须保持不变：").text(in: language)]
                + parts.flatMap(\.stays).map { "- " + $0.text(in: language) },
            [
                Phrase(
                    "If all works, `check` replaces the pods, lets some minutes pass, and looks again.",
                    "如果一切正常，`check` 会替换所有 pod，过几分钟再检查一次。"
                ).text(in: language)
            ],
        ]
    }

    /// What the user in the task reports.
    package func report(in language: Language) -> String { symptoms[0].report.text(in: language) }

    private func task(_ language: Language) -> String {
        let report = Phrase(report(in: language))
        let warnings = [
            Phrase(" Not all that looks odd does harm.", "看起来奇怪的东西不一定有害。"),
            Phrase(" More than one thing is broken.", "坏掉的不止一处。"),
        ]
        let order = Phrase(
            " Find the cause, repair it, and type `check`.", "请找出原因并修复，然后输入 `check`。")
        let opening = Phrase("A user reports: ", "有用户报告：") + report
        return (warnings.prefix(name.level - 1).reduce(opening, +) + order).text(in: language)
    }

    /// What works comes before what must stay: while kubectl fails, every protection seems gone.
    private func goals(_ language: Language) -> [String] {
        ["do: " + task(language)]
            + (parts.flatMap(\.goals) + parts.flatMap(\.protections)).flatMap {
                [
                    "goal: " + Self.oneLine($0.state),
                    "missing: " + Self.oneLine($0.missing.text(in: language)),
                ]
            } + trial.map { Self.continued("trial", $0) }
    }

    private func help(_ language: Language) -> [String] {
        faults.enumerated().flatMap { index, fault -> [String] in
            let way =
                Phrase("Try: ", "试试：").text(in: language)
                + fault.looks.map { "`\($0)`" }.joined(separator: ", ")
            var hints = fault.hints.map { $0.text(in: language) }
            hints.insert(way, at: 1)
            // The front fault's hints end when its clue is gone.
            let condition = index + 1 < faults.count ? " when \(fault.clueState)" : ""
            return hints.map { "hint\(condition): \(Self.oneLine($0))" }
                + ["clue: " + fault.clues.joined(separator: " | ")]
                + fault.repair.map { Self.continued("solution", $0) }
        }
    }

    private func debrief(of fault: Fault, _ language: Language) -> [[String]] {
        func list(_ heading: Phrase, _ commands: [String]) -> [String] {
            [heading.text(in: language)]
                + commands.map {
                    $0.contains("\n")
                        ? "\n    " + $0.replacing("\n", with: "\n    ") + "\n" : "- `\($0)`"
                }
        }
        let links = Self.oneLine(fault.chain.text(in: language)).parts(between: " -> ")
        let title = fault.title.text(in: language)
        let heading = Phrase(
            "The fault was \(fault.name), of the topic \(fault.topic): \(title).",
            "这次的故障是 \(fault.name)（主题 \(fault.topic)）：\(title)。")
        return [
            [heading.text(in: language)] + zip(1..., links).map { "\($0). \($1)" },
            list(Phrase("A short way to find it:", "一条找到它的捷径："), fault.looks),
            list(Phrase("One way to repair it:", "一种修复方法："), fault.repair),
        ]
            + fault.labs.prefix(1).map {
                [Phrase("Lab \($0) teaches this.", "实验 \($0) 讲解了这部分内容。").text(in: language)]
            }
    }

    private static func oneLine(_ text: String) -> String {
        // As in a shell, a backslash at the end of a line joins it with the next.
        text.replacing("\\\n", with: "").replacing("\n", with: " ")
    }

    private static func continued(_ key: String, _ script: String) -> String {
        "\(key): " + script.replacing("\n", with: "\n  ")
    }
}

extension Fault {
    /// A lab's state that holds while the last of `looks` shows the first of `clues`.
    ///
    /// The clue stands inside the command, since a hint's text begins behind the first colon after it.
    package var clueState: String {
        let clue = clues[0].replacing("'", with: #"'\''"#)
        return
            "`{ \(looks[looks.count - 1]); } 2>&1 | grep -qF -- '\(clue)' && echo present` shows present"
    }
}
