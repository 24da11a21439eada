import Cluster
import Diagnosis
import Machine
import Phrases
import Simulation
import Userland

/// `why KIND/NAME`: a verdict on an object; with `--all`, also the commands, reconciles and writes behind it.
/// Plain `why` explains the last request or connection that has failed.
struct WhyProgram: Applet {
    static let usage = "[KIND/NAME] [-n NAMESPACE] [--all], as in: why pod/web"
    /// The story's height in lines. The story, the command, the verdict and the next prompt together fill 24 rows.
    private static let storyHeight = 17

    let reader: ClusterReader
    let control: SessionControl

    private var examiner: Examiner { Examiner(reader) }

    func main(_ call: Call) async throws -> Int32 {
        if let refusal = control.refusalOfInsight { return try await call.fail(refusal) }
        let options = try Options(call.arguments, table: "n,namespace= all")
        let story = HistoryText(
            chain: CausalChain(reader.history), secondsFromUTC: call.process.machine.secondsFromUTC,
            language: control.language)
        if options.operands.isEmpty, !options.has("n") {
            return try await explainLastFailure(story, call)
        }
        guard let name = ObjectName(options.operands, namespace: options["n"]) else {
            throw AppletFailure("", status: 2, showsUsage: true)
        }
        guard let subject = name.subject(in: reader) else {
            if let outage = examiner.outage {
                return try await say(lines(of: outage), call)
            }
            return try await call.fail(
                Phrase(
                    "why: there is no \(name), and no recent write to it is recorded. ",
                    "why：\(name) 不存在，最近也没有对它的写入。"
                ).text(in: control.language) + "\n"
                    + Phrase("Check the name with: ", "请这样核对名称：").text(in: control.language)
                    + "kubectl get \(name.kind) -A")
        }
        let isElsewhere = !options.has("n") && !["", "default"].contains(subject.namespace)
        let isOneOfSeveral = name.isAmbiguous(in: reader)
        let heading =
            isElsewhere || isOneOfSeveral ? ["\(subject) in namespace \(subject.namespace):"] : []
        let entries = CausalChain(reader.history).entries(leadingTo: subject)
        let verdict = lines(of: examiner.conclusion(about: subject))
        // For a node, show only unsupported settings. A node's other gaps come from commands typed on that node.
        let related = call.simulation.gaps.entries().filter { entry in
            if case .setting = entry.gap { return entry.host == subject.name }
            return entry.host == subject.name && subject.kind != "Node"
        }
        guard call.process.streams.isOutputTerminal else {
            // Print the verdict last, because scripts read it from the end of the output.
            let history = story.lines(entries, height: .max)
            return try await say(heading + history + verdict + lines(of: related), call)
        }
        let offer = Phrase("more   Add --all to see what led to this.", "更多   加上 --all 可查看来龙去脉。")
        let rest =
            options.has("all")
            ? story.lines(entries, height: .max) : [offer.text(in: control.language)]
        return try await say(
            heading + verdict + lines(of: related) + (entries.isEmpty ? [] : rest), call)
    }

    private func explainLastFailure(_ story: HistoryText, _ call: Call) async throws -> Int32 {
        guard let exchange = Exchange.lastFailed(in: call.simulation),
            let conclusion = examiner.conclusion(about: exchange)
        else {
            let none = Phrase(
                "No request or connection of yours has failed. For an object: why KIND/NAME",
                "你的请求和连接都没有失败。要了解某个对象，请输入：why KIND/NAME")
            return try await say(
                (examiner.outage.map(lines(of:)) ?? [none.text(in: control.language)])
                    + lines(of: control.failures.latestGaps),
                call)
        }
        let typed =
            reader.history[exchange.command].map { story.lines([$0], height: Self.storyHeight) }
            ?? []
        let then = control.failures.conclusion(about: exchange) ?? conclusion
        let earlier = Phrase(
            "This is how it was when the command failed. The cluster has changed since.",
            "这是命令失败时的情况，集群此后已经变化。")
        let note = then.cause == conclusion.cause ? [] : [earlier.text(in: control.language)]
        let gaps = control.failures.gaps(about: exchange) + control.failures.latestGaps
        return try await say(typed + lines(of: then) + note + lines(of: gaps), call)
    }

    /// Describes the last three unsupported features among `gaps`.
    private func lines(of gaps: [GapLog.Entry]) -> [String] {
        gaps.withoutRepeats.filter { !$0.isToldElsewhere }.suffix(3)
            .map {
                (Phrase("gap    ", "缺口   ") + $0.phrase).text(in: control.language)
            }
    }

    private func lines(of conclusion: Conclusion) -> [String] {
        if conclusion.namesCause { control.noteWhyFoundCause() }
        return conclusion.lines(in: control.language)
    }

    private func say(_ lines: [String], _ call: Call) async throws -> Int32 {
        try await call.print(lines)
        return 0
    }
}
