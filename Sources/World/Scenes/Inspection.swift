import Machine
import Simulation
import Cluster
package import API
package import Diagnosis
import Encoding
package import Phrases

/// The details and commands shown when the user clicks a thing in a scene. Creating an inspection sends no request.
package struct Inspection {
    private var title: String
    private var yaml = ""
    private var logs = ""
    private var conclusion: Conclusion?
    /// The writes that have led to the object, as `why` prints them.
    private var story: Phrase = ""
    private var actions: [(label: Phrase, command: String)] = []
    /// The scenes that show the thing in detail, each with its arguments of `draw`.
    private var zooms: [(kind: SceneName.Kind, words: String)] = []

    /// The most characters of YAML or logs.
    private static let longest = 40_000

    /// `id` is a shape's `thing`, such as `pod/web -n shop`, `etcd/etcd1`, `component/etcd` or
    /// `kubelet/NODE`. Returns nil if `id` names nothing.
    package init?(_ id: String, in reader: ClusterReader) {
        let (name, namespace) =
            id.firstRange(of: " -n ").map {
                (String(id[..<$0.lowerBound]), String(id[$0.upperBound...]))
            } ?? (id, nil)
        let parts = name.parts(between: "/")
        guard parts.count == 2 else { return nil }
        title = parts[1]
        if parts[0] == "etcd" {
            guard let sides = EtcdSides(reader.cluster), sides.voters.contains(parts[1]) else {
                return nil
            }
            actions = Self.actions(onMember: parts[1], sides)
            zooms = [(.raft, "raft")]
        } else if parts[0] == "component", let component = Examiner.Component(rawValue: parts[1]) {
            inspect(component, reader)
        } else if let part = NodePart(rawValue: parts[0]),
            let machine = reader.cluster.node(parts[1])
        {
            inspect(part, on: machine, reader)
        } else if let subject = ObjectName(parts, namespace: namespace)?.subject(in: reader) {
            inspect(subject, reader)
        } else {
            return nil
        }
    }

    private mutating func inspect(_ subject: History.Subject, _ reader: ClusterReader) {
        title = subject.description
        conclusion = Examiner(reader).conclusion(about: subject)
        let chain = CausalChain(reader.history)
        let entries = chain.entries(leadingTo: subject)
        func text(in language: Language) -> String {
            HistoryText(
                chain: chain, secondsFromUTC: reader.cluster.topology.hostSecondsFromUTC,
                language: language
            ).lines(entries, height: 60).joined(separator: "\n")
        }
        story = Phrase(text(in: .english), text(in: .chinese))
        guard let item = reader.item(subject) else { return }
        var shown = item.value
        shown["metadata"]["managedFields"] = nil
        yaml = String(YAMLWriter.write(shown).prefix(Self.longest))
        logs = reader.logs(of: item)
        actions = Self.actions(on: item, reader)
        let kinds: [SceneName.Kind] =
            item.kind == .pod
            ? [.pod, .access, .scheduler, .owners]
            : item.spec["template"] != nil
                ? [.owners, .loop] : item.kind == .service ? [.owners] : []
        zooms = kinds.map { ($0, "\($0) \(item.argument)") }
    }

    /// Inspects a static pod. The actions stop or start it by moving its manifest out of or into the kubelet's folder.
    private mutating func inspect(_ component: Examiner.Component, _ reader: ClusterReader) {
        let examiner = Examiner(reader)
        let file = "\(component.rawValue).yaml"
        let master = examiner.machine(of: component)
        let move = (master.holdsTerminal ? "" : "ssh \(master.plan.name) ") + "mv"
        conclusion = examiner.stopped(component)
        logs = reader.log(of: component.rawValue, on: master)
        // "Stop it" moves the manifest to the first path, so that a learner's copy at another path is not overwritten.
        let kept =
            ["/etc/kubernetes/\(file).stopped"]
            + ["/etc/kubernetes", "/root", "/tmp"].map { "\($0)/\(file)" }
        if examiner.hasManifest(component) {
            yaml = master.files.text("\(Examiner.manifests)/\(file)") ?? ""
            actions = [(Self.stop, "\(move) \(Examiner.manifests)/\(file) \(kept[0])")]
        } else if let path = kept.first(where: { master.files.exists($0) }) {
            actions = [(Self.start, "\(move) \(path) \(Examiner.manifests)/\(file)")]
        }
        let zoom: SceneName.Kind? = [.scheduler: .scheduler, .controllerManager: .loop][component]
        zooms = zoom.map { [($0, $0.rawValue)] } ?? []
    }

    private mutating func inspect(
        _ part: NodePart, on machine: ClusterNode, _ reader: ClusterReader
    ) {
        let node = machine.plan.name
        title = "\(part.rawValue), \(node)"
        guard part == .proxy else {
            let runs = part.runs(on: machine, reader)
            logs = machine.journal(of: part.rawValue).suffix(200).joined(separator: "\n")
            let command = "ssh \(node) systemctl \(runs ? "stop" : "start") \(part.rawValue)"
            actions =
                machine.isOn
                ? [(runs ? Self.stop : Self.start, command)] : [(Self.powerOn, "power on \(node)")]
            return
        }
        let pod = reader.items(.pod, in: "kube-system").first {
            $0.spec.text("nodeName") == node && $0.metadata.label("k8s-app") == part.rawValue
        }
        if let pod { inspect(pod.subject, reader) }
        logs = reader.log(of: part.rawValue, on: machine)
        zooms = [(.service, "service")]
    }

    private static let stop = Phrase("Stop it", "停止它")
    private static let start = Phrase("Start it", "启动它")
    private static let powerOn = Phrase("Power on", "开机")

    private static func actions(onMember name: String, _ sides: EtcdSides) -> [(Phrase, String)] {
        // A member that runs as a pod is stopped by powering off its machine.
        let (kill, revive) = sides.isStacked ? ("power off", "power on") : ("crash", "restart")
        return
            (sides.down.contains(name)
            ? [(start, "\(revive) \(name)")]
            : [
                (Phrase("Cut it off", "切断它的网络"), "partition \(name)"),
                (Phrase("Kill it", "杀死它"), "\(kill) \(name)"),
            ])
            + (sides.sides.count > 1 ? [(Phrase("Repair the network", "修复网络"), "heal")] : [])
    }

    private static func actions(on item: Item, _ reader: ClusterReader) -> [(Phrase, String)] {
        let argument = item.argument.parts(between: " ").map(\.asShellWord).joined(separator: " ")
        let describe = (Phrase("Describe", "查看详情"), "kubectl describe \(argument)")
        guard item.kind == .node else {
            return [describe, (Phrase("Delete", "删除"), "kubectl delete \(argument)")]
        }
        guard let machine = reader.cluster.node(item.name),
            !machine.holdsTerminal
        else { return [describe] }
        return [
            describe,
            machine.isOn
                ? (Phrase("Power off", "关机"), "power off \(item.name)")
                : (powerOn, "power on \(item.name)"),
        ]
    }

    /// The inspection as the page gets it.
    package func value(in language: Language) -> Value {
        [
            "title": .string(title), "yaml": .string(yaml),
            "logs": .string(String(logs.suffix(Self.longest))),
            "zooms": .array(
                zooms.map { ["zoom": .string($0.kind.rawValue), "words": .string($0.words)] }),
            "why": .string((conclusion?.lines(in: language) ?? []).joined(separator: "\n")),
            "story": .string(story[language]),
            "actions": .array(
                actions.map {
                    ["label": .string($0.label.text(in: language)), "command": .string($0.command)]
                }),
        ]
    }
}

extension String {
    /// The text as one shell word, quoted if a shell would otherwise interpret it.
    package var asShellWord: String {
        wholeMatch(of: /[A-Za-z0-9_.\/:=@-]+/) != nil
            ? self : "'" + replacing("'", with: #"'\''"#) + "'"
    }
}
