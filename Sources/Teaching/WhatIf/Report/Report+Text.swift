import API
import Diagnosis
import Encoding
import Phrases
import Session
import Simulation

/// Formats the report as text: the summary, the table, the patches, the assumptions and the
/// verdict.
extension Report {
    private static let width = 110

    /// Returns the report as text.
    ///
    /// - Parameter command: The user's `what-if` command line, from which the report builds a
    ///   command for inspecting a finding. Nil if the command cannot be repeated.
    package func text(command: String?) -> String {
        let opening = Phrase(
            "This is a simulation: none of your code has run.", "这是一次模拟：你的代码并未运行。")
        var parts = [
            [say(opening)],
            section(Phrase("Findings by cause:", "按原因归类的问题："), findingsByCause),
            section(Phrase("Not judged, in whole or in part:", "全部或部分未评判："), unjudgedByReason),
            section(Phrase("Pods with data:", "保存数据的 Pod："), dataRemarks),
            section(
                Phrase("Workloads with the strategy Recreate:", "使用 Recreate 策略的工作负载："),
                recreateRemarks),
            table,
        ]
        parts += patchGroups.map(lines)
        parts.append(
            [say(Phrase("Assumptions:", "假设："))]
                + assumptions.flatMap { Self.hanging("- ", say($0)) })
        parts.append(
            inspectionAdvice(command: command)
                + (remarks + [verdict]).flatMap { Self.hanging("", say($0)) })
        return parts.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") + "\n" }
            .joined(separator: "\n")
    }

    private func say(_ phrase: Phrase) -> String { phrase.text(in: setup.language) }

    /// Returns `head` followed by `text`. Continuation lines are indented to the start of `text`.
    private static func hanging(_ head: String, _ text: String) -> [String] {
        let indent = TextWidth.columns(head)
        let lines = TextWidth.wrapWords(text, to: width - indent)
        return lines.enumerated().map {
            ($0 == 0 ? head : String(repeating: " ", count: indent)) + $1
        }
    }

    private func section(_ title: Phrase, _ entries: [SummaryEntry]) -> [String] {
        if entries.isEmpty { return [] }
        return [say(title)]
            + entries.flatMap {
                Self.hanging(
                    "- ", say(Phrase($0.subjects.joined(separator: ", ") + ": ") + $0.text))
            }
    }

    // MARK: - The table

    private var table: [String] {
        if shownRows.isEmpty { return [] }
        let titles = [
            "SERVICE", Phrase("EVENT", "事件"), Phrase("FAILED", "失败"), Phrase("OUTAGE", "中断"),
            Phrase("PATCHED", "打补丁后"), Phrase("CAUSE", "原因"),
        ]
        let cells = [titles.map(say)] + shownRows.map(cells)
        let widths = TextWidth.widths(of: cells)
        let legend = Phrase(
            "OUTAGE and PATCHED are the time in which requests can fail, without and with the patches. A time in brackets is not a finding, because the patches that would reliably prevent it are not safe.",
            "“中断”和“打补丁后”是打补丁前后请求可能失败的时间。括号中的时间不算问题，因为没有安全的补丁能确保避免这段中断。")
        return cells.map { row in
            String(zip(row, widths).map { $0.padding(to: $1 + 2) }.joined()[...].trimmedEnd)
        } + Self.hanging("", say(legend))
    }

    private func cells(_ row: Row) -> [String] {
        let impact = row.impact
        // Do not call the outage unavoidable if a patch for another event has removed it.
        let isRemoved = impact.obstacle == nil && row.patched?.hasTrouble == false
        var cause = isRemoved ? .list(impact.causes.map(\.label)) : Self.labels(of: impact)
        if let patched = row.patched,
            patched.isFinding
                ? patched.faults != impact.faults : patched.hasTrouble && !impact.hasTrouble
        {
            let rest = Phrase("with the patches: {0}", "打补丁后：{0}", Self.labels(of: patched))
            cause = cause.isEmpty ? rest : .list([cause, rest])
        }
        return [
            impact.target, impact.event?.rawValue ?? "-", "\(impact.failed)",
            outage(of: impact),
            row.patched.map(outage) ?? "-", say(cause),
        ]
    }

    private static func labels(of impact: Impact) -> Phrase {
        if let obstacle = impact.obstacle { return obstacle.label }
        return impact.outageRestriction?.label ?? .list(impact.causes.map(\.label))
    }

    /// Formats the length of the outage. It is put in brackets if no safe patch could prevent the
    /// outage.
    private func outage(of impact: Impact) -> String {
        if impact.causes.isEmpty { return "0" }
        let step: Duration = impact.outage < .seconds(1) ? .milliseconds(1) : .milliseconds(100)
        let rounded = step * Int((impact.outage / step).rounded(.up))
        let text = impact.isLasting ? say(Phrase("no end", "未恢复")) : GoDuration.text(rounded)
        return impact.isFinding ? text : "(\(text))"
    }

    // MARK: - Patches

    /// The patches, grouped so that similar ones are printed only once. Patches in a group differ
    /// only in names, ports and selectors.
    private var patchGroups: [[WorkloadPatch]] {
        var groups: [(shape: [Value], patches: [WorkloadPatch])] = []
        for patch in patches {
            let shape = patch.documents.map(Self.withoutNames)
            if let index = groups.firstIndex(where: { $0.shape == shape }) {
                groups[index].patches.append(patch)
            } else {
                groups.append((shape, [patch]))
            }
        }
        return groups.map(\.patches)
    }

    private static func withoutNames(_ value: Value) -> Value {
        if let elements = value.array { return .array(elements.map(withoutNames)) }
        guard let object = value.object else { return value }
        let names = ["metadata", "name", "port", "selector", "labelSelector"]
        return .object(
            Object(
                object.map { ($0.name, names.contains($0.name) ? .null : withoutNames($0.value)) }))
    }

    private func lines(of group: [WorkloadPatch]) -> [String] {
        let first = group[0]
        let comments = Remedy.allCases.filter(first.remedies.contains).flatMap {
            let text = Phrase(
                "{0} (Kubarium's lab \($0.lab)): {1}", "{0}（Kubarium 实验 \($0.lab)）：{1}", $0.title,
                $0.effect.followed(by: $0.condition))
            return TextWidth.wrapWords(say(text), to: Self.width - 6).map { "# " + $0 }
        }
        let yaml = first.documents.map { YAMLWriter.write($0, sortedKeys: false) }.joined(
            separator: "---\n")
        let title = Phrase("Patch for \(first.item.argument):", "\(first.item.argument) 的补丁：")
        let lines =
            [say(title)]
            + (comments + yaml.split(separator: "\n").map(String.init)).map { "    " + $0 }
        if group.count == 1 { return lines }
        let same = Phrase(
            "The same patch, with each workload's own names, for:",
            "同样的补丁也适用于以下工作负载（换成各自的名称）：")
        return lines + [say(same)] + group.dropFirst().map { "    " + say(specifics(of: $0)) }
    }

    /// Returns the names and ports that are specific to `patch`, such as `deployment/api (probe of api: port 8081)`.
    private func specifics(of patch: WorkloadPatch) -> Phrase {
        let name = Phrase(patch.item.argument)
        guard patch.remedies.contains(.readinessProbe) else { return name }
        let probes = patch.unprobed.map {
            Phrase("probe of \($0.name): port \($0.port)", "\($0.name) 的探针：端口 \($0.port)")
        }
        return Phrase("{0} ({1})", "{0}（{1}）", name, .list(probes))
    }

    // MARK: - The end

    private func inspectionAdvice(command: String?) -> [String] {
        guard let first = rows.first(where: \.impact.isFinding) else { return [] }
        guard let command else {
            return [
                say(
                    Phrase(
                        "To inspect a finding at the prompt, save the manifests to a file.",
                        "要在提示符下查看某个问题，请把清单保存为文件。")
                )
            ]
        }
        return [
            say(Phrase("To inspect a finding, run: ", "要查看某个问题，请运行："))
                + "\(command) --open \(first.impact.place)"
        ]
    }

    private var remarks: [Phrase] {
        guard isRendered, !patches.isEmpty else { return [] }
        return [
            Phrase(
                "The patches name the rendered objects. Put their fields into your base, templates or values.",
                "补丁针对的是渲染后的对象。请把其中的字段写进你的 base、模板或 values。")
        ]
    }

    private var verdict: Phrase {
        let subjects = Phrase.list(Phrase.first(5, of: unjudged.map { Phrase($0.subject) }))
        let gaps = isComplete ? nil : Phrase("Not judged: {0}.", "未评判：{0}。", subjects)
        if findingCount == 0 {
            let restrictions = Restriction.allCases.filter { !targets(restrictedBy: $0).isEmpty }
            return gaps?.followed(by: Phrase("The rest has no findings.", "其余部分没有发现问题。"))
                ?? restrictions.reduce(Phrase("No findings.", "没有发现问题。")) {
                    $0.followed(by: $1.remainder)
                }
        }
        let left = rows.count { ($0.patched ?? $0.impact).isFinding }
        let patched = Phrase("With all patches: \(left).", "打上全部补丁后：\(left) 个。")
        let doubled = rows.count { $0.impact.isFinding && $0.remedies.contains(.replicas) }
        let condition = Phrase(
            "Findings that need a second replica: \(doubled).", "需要第二个副本的问题：\(doubled) 个。")
        return Phrase("Findings: \(findingCount).", "发现的问题：\(findingCount) 个。")
            .followed(by: patches.isEmpty ? nil : patched)
            .followed(by: doubled == 0 ? nil : condition).followed(by: gaps)
    }
}
