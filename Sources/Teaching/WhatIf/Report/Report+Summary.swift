import Diagnosis
import Phrases

/// Builds the summary at the top of the report. It has one entry for each cause, which lists all
/// affected Services and workloads.
extension Report {
    struct SummaryEntry {
        let subjects: [String]
        let text: Phrase
    }

    /// One entry for each cause of a finding, with its remedy or advice, in the order of
    /// `Problem.allCases`.
    var findingsByCause: [SummaryEntry] {
        let findings = rows.filter(\.impact.isFinding)
        return Self.grouped(
            Problem.allCases.flatMap { problem in
                targets.compactMap { target in
                    let own = findings.filter {
                        $0.impact.target == target.name && $0.impact.faults.contains(problem)
                    }
                    guard let first = own.first else { return nil }
                    let text = first.impact.sentence(for: problem)
                    return (target.name, text.followed(by: help(with: problem, in: own)))
                }
            })
    }

    /// Remarks about pods that keep data. These remarks do not count as findings.
    var dataRemarks: [SummaryEntry] {
        let pausing = Phrase(
            "The pods may keep data, so a second pod beside the first is no safe remedy. The outages that remain for this reason are in brackets.",
            "这些 Pod 可能保存数据，所以再运行一个 Pod 不是安全的对策。因此留下的中断写在括号中。")
        let forgetting = Phrase(
            "By their image name or port, the pods run a database or a broker, but they have no persistent volume. Each new pod starts empty, also in the rollout that a patch starts. If the data matters, add a claim, and use a StatefulSet or the strategy Recreate.",
            "从镜像名称或端口看，这些 Pod 在运行数据库或消息代理，但没有持久卷。每个新 Pod 启动时都没有数据，打补丁引起的滚动更新也不例外。如果数据重要，请添加 PVC，并使用 StatefulSet 或 Recreate 策略。"
        )
        let withoutVolume = targets.filter { target in
            target.workloads.contains { $0.data.isDatabase && $0.data.volumes.isEmpty }
        }
        return Self.grouped(
            targets(restrictedBy: .data).map { ($0.name, pausing) }
                + withoutVolume.map { ($0.name, forgetting) })
    }

    /// Advice for workloads in which the `Recreate` strategy causes outages. The advice does not count as a finding.
    var recreateRemarks: [SummaryEntry] {
        let advice = Phrase(
            "Recreate means that a new pod must not run beside an old one, so no patch adds a pod. The outages that remain for this reason are in brackets. If the program can run twice, also in two versions, remove the strategy and run what-if again.",
            "Recreate 表示新 Pod 不能与旧 Pod 同时运行，所以补丁不会增加 Pod。因此留下的中断写在括号中。如果程序可以同时运行两份（包括两个不同的版本），请删除这个策略，然后重新运行 what-if。"
        )
        return Self.grouped(targets(restrictedBy: .recreate).map { ($0.name, advice) })
    }

    /// Returns the targets that have an outage because of `restriction`, even with the patches.
    func targets(restrictedBy restriction: Restriction) -> [Target] {
        targets.filter { target in
            rows.contains {
                $0.impact.target == target.name && $0.impact.outageRestriction == restriction
                    && $0.patched?.hasTrouble != false
            }
        }
    }

    var unjudgedByReason: [SummaryEntry] { Self.grouped(unjudged.map { ($0.subject, $0.reason) }) }

    /// Returns a sentence that names the suggested fixes for `problem`. If the patches contain
    /// none, returns advice on fixing it by hand. All `rows` must belong to the same Service or
    /// workload.
    private func help(with problem: Problem, in rows: [Row]) -> Phrase? {
        let patches = workloadPatches(behind: rows[0].impact.target)
        let fitting = rows.flatMap { Remedy.choices(for: problem, in: $0.impact) }
        let remedies = Remedy.allCases.filter { remedy in
            fitting.contains(remedy) && rows.contains { $0.remedies.contains(remedy) }
        }
        if remedies.isEmpty { return patches.lazy.compactMap { $0.advice(on: problem) }.first }
        let named = Phrase("Remedy: {0}.", "对策：{0}。", .list(remedies.map(\.title)))
        return remedies.reduce(named) { $0.followed(by: $1.condition) }
    }

    /// Merges the pairs that have the same text into one entry, which lists all their subjects.
    private static func grouped(_ pairs: [(subject: String, text: Phrase)]) -> [SummaryEntry] {
        var seen: Set<Phrase> = []
        return pairs.map(\.text).filter { seen.insert($0).inserted }.map { text in
            SummaryEntry(subjects: pairs.filter { $0.text == text }.map(\.subject), text: text)
        }
    }
}

extension Impact {
    /// Explains what went wrong. If something blocked the event, this describes the obstacle.
    /// Otherwise it describes each cause of an outage. Empty if nothing went wrong.
    var explanation: Phrase {
        (obstacle.map { [$0] } ?? causes).reduce("") { $0.followed(by: sentence(for: $1)) }
    }

    fileprivate func sentence(for problem: Problem) -> Phrase {
        guard problem == obstacle, let diagnosis else { return problem.sentence }
        // Add a full stop if needed, because a diagnosis may end with a quotation from an Event or
        // a log.
        return problem.sentence.followed(
            by: Phrase(diagnosis.last?.isPunctuation == true ? diagnosis : diagnosis + "."))
    }
}

extension Phrase {
    /// Returns this sentence followed by `next`, with a space between them in English.
    func followed(by next: Phrase?) -> Phrase {
        guard let next else { return self }
        return isEmpty ? next : self + Phrase(" ", "") + next
    }
}

extension Restriction {
    /// The text for the CAUSE column of the report's table.
    var label: Phrase {
        switch self {
        case .data: Phrase("unavoidable with data", "保存数据，无法避免")
        case .recreate: Phrase("unavoidable with Recreate", "使用 Recreate，无法避免")
        }
    }

    /// The sentence that follows "No findings." if outages remain because of this restriction.
    var remainder: Phrase {
        switch self {
        case .data:
            Phrase(
                "The pods with data have outages that no safe patch prevents.",
                "保存数据的 Pod 仍有中断，没有安全的补丁能避免。")
        case .recreate:
            Phrase(
                "The workloads with the strategy Recreate have outages.",
                "使用 Recreate 策略的工作负载仍有中断。")
        }
    }
}

extension Problem {
    var sentence: Phrase {
        switch self {
        case .notServing: Phrase("It does not work even without an event.", "即使没有事件，它也无法工作。")
        case .diskInUse:
            Phrase(
                "On a network disk, a rollout is stuck whenever the new pod gets another node: the old pod still holds the disk (Multi-Attach).",
                "使用网络磁盘时，只要新 Pod 被分到另一个节点，滚动更新就会卡住：旧 Pod 仍占用着磁盘（Multi-Attach）。")
        case .twoServers:
            Phrase(
                "A rollout can start a second server on the same volume while the first still runs, which can destroy the data.",
                "滚动更新可能在第一个服务器仍在运行时，在同一个卷上启动第二个服务器，这可能毁坏数据。")
        case .stuckRollout: Phrase("The rollout is stuck.", "滚动更新卡住了。")
        case .blockedDrain: Phrase("The drain never finishes.", "排空永远无法完成。")
        case .noReadyPod:
            Phrase("The Service has no ready pod for a while.", "Service 有一段时间没有就绪的 Pod。")
        case .notListening:
            Phrase("A pod counts as ready before its server listens.", "Pod 的服务器还没有监听，Pod 就已被视为就绪。")
        case .podEnded:
            Phrase(
                "A deleted pod ends while kube-proxy's rule still leads to it.",
                "被删除的 Pod 已经结束，但 kube-proxy 的规则仍指向它。")
        case .nodeDown:
            Phrase("The pods of a dead node still count as ready.", "宕机节点上的 Pod 仍被视为就绪。")
        }
    }

    /// The problem in a few words, for the CAUSE column of the report's table.
    var label: Phrase {
        switch self {
        case .notServing: Phrase("does not work", "无法工作")
        case .diskInUse: Phrase("disk in use", "磁盘被占用")
        case .twoServers: Phrase("two servers on one volume", "两个服务器共用一个卷")
        case .stuckRollout: Phrase("stuck rollout", "滚动更新卡住")
        case .blockedDrain: Phrase("blocked drain", "排空受阻")
        case .noReadyPod: Phrase("no ready pod", "没有就绪的 Pod")
        case .notListening: Phrase("ready too early", "过早就绪")
        case .podEnded: Phrase("ended too early", "过早结束")
        case .nodeDown: Phrase("dead node", "节点宕机")
        }
    }
}
