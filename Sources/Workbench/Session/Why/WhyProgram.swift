import API
import Cluster
import Machine
import Simulation

/// `why KIND/NAME`: shows the commands, watch events, reconciles and writes behind an object.
struct WhyProgram: Program {
    private static let usage = "usage: why KIND/NAME [-n NAMESPACE] [--all], as in: why pod/web"
    /// **Unit**: paragraphs that are shown from the start and from the end of a long chain.
    private static let (head, tail) = (4, 6)

    let cluster: Cluster

    private struct Question {
        var kind: String
        var name: String
        var namespace: String?
        var wantsAll = false

        init?(_ arguments: ArraySlice<String>) {
            var (rest, words): (_, [Substring]) = (arguments, [])
            while let word = rest.popFirst() {
                switch word {
                case "--all": wantsAll = true
                case "-n", "--namespace": namespace = rest.popFirst()
                case _ where word.hasPrefix("--namespace="): namespace = String(word.dropFirst(12))
                case _ where word.hasPrefix("-"): return nil
                default: words += word.split(separator: "/")
                }
            }
            guard words.count == 2 else { return nil }
            let word = words[0].prefix { $0 != "." }.lowercased()
            kind = ResourceCatalog.shared.resource(called: word)?.kind.lowercased() ?? word
            name = String(words[1])
        }

        /// Without `-n`, a name may be in any namespace; the one written last is meant.
        func isAbout(_ subject: History.Subject) -> Bool {
            subject.name == name && subject.kind.lowercased() == kind
                && (namespace == nil || subject.namespace == namespace || subject.namespace.isEmpty)
        }
    }

    func run(_ process: Process) async -> Int32 {
        guard let question = Question(process.arguments.dropFirst()) else {
            try? await process.error.write(Self.usage + "\n")
            return 2
        }
        let history = process.simulation.history
        guard
            let subject = history.entries.lazy.compactMap(\.write?.subject).last(
                where: question.isAbout)
        else {
            try? await process.error.write(
                "why: no recent write to \(question.kind)/\(question.name) is recorded.\n"
                    + "Check the name with: kubectl get \(question.kind) -A\n")
            return 1
        }
        let chain = CausalChain(history)
        var paragraphs = HistoryText(chain: chain, secondsFromUTC: process.machine.secondsFromUTC)
            .paragraphs(chain.entries(leadingTo: subject))
        let hidden = paragraphs.count - Self.head - Self.tail
        if hidden > 1, !question.wantsAll {
            paragraphs[Self.head..<Self.head + hidden] = [
                HistoryText.rows("...", ["\(hidden) more steps; --all shows them"])
            ]
        }
        var waits = chain.waiting(on: subject).compactMap(\.reconcile).map {
            "\($0.component) waits for \($0.awaited ?? "")"
        }
        if waits.isEmpty, let resource = ResourceCatalog.shared.resource(called: question.kind),
            let object = cluster.cachedObject(
                resource, namespace: subject.namespace, name: subject.name)
        {
            waits = Self.obstacles(of: object, kind: subject.kind)
        }
        paragraphs.append(
            HistoryText.rows(
                "now", waits.isEmpty ? ["no component is working on \(subject)"] : waits))
        if question.namespace == nil, !["", "default"].contains(subject.namespace) {
            paragraphs.insert(["\(subject) in namespace \(subject.namespace):"], at: 0)
        }
        try? await process.output.write(paragraphs.joined().map { $0 + "\n" }.joined())
        return 0
    }

    /// What the object itself says that it waits for, where no running component reconciles it.
    private static func obstacles(of object: Value, kind: String) -> [String] {
        if object["metadata"]["deletionTimestamp"] != nil {
            return (object["metadata"]?.texts("finalizers") ?? []).map {
                "its deletion waits for the removal of the finalizer \($0)"
            }
        }
        guard kind == Pod.kind, let spec = object["spec"], spec.text("nodeName").isEmpty else {
            return []
        }
        let gates = spec.list("schedulingGates").map {
            "it waits for the removal of the scheduling gate \($0.text("name"))"
        }
        return gates.isEmpty ? ["it waits for the scheduler \(spec.text("schedulerName"))"] : gates
    }
}
