package import Drills
package import Labs
import Phrases

/// What is said by the domains of an exam's curriculum: its report, and the map of competencies.
extension Texts {
    /// Stands below all that names one of the real exams.
    var notAffiliated: String {
        pick(
            "The tasks are Kubarium's own. Kubarium is not affiliated with the CNCF or The Linux Foundation, who own the CKA and CKAD exams.",
            "题目由 Kubarium 自行编写。Kubarium 与 CKA、CKAD 考试的所有者 CNCF 和 Linux 基金会没有关联。")
    }

    func offerMap(of names: [String]) -> String {
        let commands = names.map { "progress --for " + $0 }.joined(separator: pick(", or ", "，或 "))
        return pick("for your competencies, type: \(commands)", "查看各项能力请输入：\(commands)")
    }

    /// A row for each domain, and below it each task that did not get all its points.
    func report(on results: [ExamResult], by curriculum: Curriculum) -> [String] {
        func score(_ results: [ExamResult]) -> (earned: Int, most: Int) {
            (results.map(\.points).reduce(0, +), results.count * Drill.points)
        }
        let width = (curriculum.domains.map { TextWidth.columns(heading(of: $0)) }.max() ?? 0) + 2
        let rows = curriculum.domains.flatMap { domain -> [String] in
            let own = results.filter { $0.domain == domain.name }
            guard !own.isEmpty else { return [] }
            return [
                heading(of: domain).padding(to: width) + "\(score(own).earned)/\(score(own).most)"
            ]
                + own.filter { !$0.isSolved }.flatMap { missed($0) + advice(after: $0) }
        }
        let (earned, most) = score(results)
        let percent = 100 * earned / max(1, most)
        // The total comes last, where it stays on the screen.
        let total = pick(
            "In all: \(earned) of \(most) points (\(percent) %).",
            "总计：满分 \(most) 分，得 \(earned) 分（\(percent) %）。")
        return [pick("The exam is over.", "考试结束。")] + rows
            + [total, offerMap(of: [curriculum.name]), notAffiliated]
    }

    private func advice(after result: ExamResult) -> [String] {
        guard let entry = result.entries.first else { return [] }
        let lab = entry.labs.first.map { pick("learn it: `lab \($0)`; ", "学习：`lab \($0)`；") } ?? ""
        let more = command(forMoreLike: entry, in: entry.topic)
        return ["  " + lab + pick("more of this kind: `\(more)`", "同类练习：`\(more)`")]
    }

    private func command(forMoreLike entry: CatalogEntry, in competency: String) -> String {
        entry.kind == .task ? "drill --build " + competency : "drill " + entry.topic
    }

    private func heading(of domain: Curriculum.Domain) -> String {
        domain.title.text(in: language) + pick(" (\(domain.percent) %)", "（\(domain.percent) %）")
    }

    /// A row for each competency: how many of its tasks and faults the learner has solved, and what to do next.
    package func map(of curriculum: Curriculum, in catalog: FaultCatalog, after practice: Practice)
        -> [String]
    {
        let solved = practice.solved(in: catalog)
        let titles = curriculum.domains.flatMap(\.competencies).map { $0.title.text(in: language) }
        let width = (titles.map(TextWidth.columns).max() ?? 0) + 2
        func row(of competency: Competency) -> String {
            let entries = catalog.entries(for: competency)
            let open = entries.filter { !solved.contains($0) }
            let next =
                practice.firstOpen(of: competency.labs).map { ["lab \($0)"] } ?? []
            let drill = open.prefix(1).map { command(forMoreLike: $0, in: competency.name) }
            let front =
                (open.isEmpty ? "* " : "  ")
                + competency.title.text(in: language).padding(to: width)
            let count = "\(entries.count - open.count)/\(entries.count)"
            return front
                + (open.isEmpty
                    ? count : count.padding(to: 6) + (next + drill).joined(separator: "; "))
        }
        let name = curriculum.name.uppercased()
        return [
            pick(
                "\(name): the tasks and faults that you have solved, and what to do next",
                "\(name)：你已解出的任务和故障，以及接下来可以做什么")
        ] + curriculum.domains.flatMap { [heading(of: $0)] + $0.competencies.map(row) }
            + [notAffiliated]
    }
}
