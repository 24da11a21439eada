import Simulation
import Cluster
package import API
package import Diagnosis
import Encoding
package import Phrases

/// What a click on a thing in a scene shows, and the commands that it offers. Making it sends no request.
package struct Inspection {
    private var title: String
    private var (yaml, logs) = ("", "")
    private var conclusion: Conclusion?
    private var actions: [(label: Phrase, command: String)] = []

    /// **Unit**: characters.
    private static let longest = 40_000

    /// `id` is that of a box or a chip: `pod/web`, `pod/web/main`, `etcd/etcd1`. Nil if it names nothing.
    package init?(_ id: String, in reader: ClusterReader) {
        let parts = id.parts(between: "/")
        if parts.count == 2, parts[0] == "etcd" {
            guard let sides = EtcdSides(reader.cluster), sides.voters.contains(parts[1]) else {
                return nil
            }
            (title, actions) = (parts[1], Self.actions(onMember: parts[1], sides))
            return
        }
        let subjects = zip(parts, parts.dropFirst()).compactMap {
            ObjectName([$0, $1], namespace: nil)?.subject(in: reader)
        }
        guard let subject = subjects.first else { return nil }
        (title, conclusion) = (subject.description, Examiner(reader).conclusion(about: subject))
        guard let item = reader.item(subject) else { return }
        var shown = item.value
        shown["metadata"]["managedFields"] = nil
        yaml = String(YAMLWriter.write(shown).prefix(Self.longest))
        logs = String(reader.logs(of: item).suffix(Self.longest))
        actions = Self.actions(on: item, reader)
    }

    private static func actions(onMember name: String, _ sides: EtcdSides) -> [(Phrase, String)] {
        (sides.down.contains(name)
            ? [(Phrase("Start it", "启动它"), "restart \(name)")]
            : [
                (Phrase("Cut it off", "切断它的网络"), "partition \(name)"),
                (Phrase("Kill it", "杀死它"), "crash \(name)"),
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
            item.name != reader.cluster.controlPlane.plan.name
        else { return [describe] }
        return [
            describe,
            machine.isOn
                ? (Phrase("Power off", "关机"), "power off \(item.name)")
                : (Phrase("Power on", "开机"), "power on \(item.name)"),
        ]
    }

    /// For the page.
    package func value(in language: Language) -> Value {
        [
            "title": .string(title), "yaml": .string(yaml), "logs": .string(logs),
            "why": .string(conclusion?.lines(in: language).joined(separator: "\n") ?? ""),
            "actions": .array(
                actions.map {
                    ["label": .string($0.label.text(in: language)), "command": .string($0.command)]
                }),
        ]
    }
}

extension String {
    /// The text as one word of a command line, in quotes if a shell would give it another meaning.
    package var asShellWord: String {
        wholeMatch(of: /[A-Za-z0-9_.\/:=@-]+/) != nil
            ? self : "'" + replacing("'", with: #"'\''"#) + "'"
    }
}
