import API
import Encoding
import Labs
import Session
import Simulation

/// Lists mistakes in settings that can be written in several ways. Goals for such settings check `EffectiveFields`.
extension FieldMistakes {
    /// Returns the mistakes in `part`, or nil if a manifest can express `part` in only one way.
    /// `own` lists the fields that the teacher has typed.
    func mistakesByEffect(in part: [ObjectField.Link], _ own: [ObjectField]) -> [Mistake]? {
        let keys = part.map(\.key)
        let container = part.through("containers", "initContainers") ?? []
        let item = part.value(in: object) ?? [:]
        switch keys.last {
        case _ where keys[0] == "data": return nil
        case "command", "args":
            return part == commandFields(of: container).first?.part
                ? [otherCommand(of: container)] : []
        case "env" where item["valueFrom"] != nil: return otherSource(of: [item], in: container)
        case "envFrom" where !task.has("envFrom"):
            let all = effective.variables(from: item)
            let named = all.filter { task.has($0.text("name")) }
            return otherSource(of: named.isEmpty ? all : named, in: container)
        // Skip `containerPort` unless the task names it. A container can listen on an undeclared port.
        case "ports" where item["containerPort"] != nil && item["hostPort"] == nil:
            return task.names("containerPort") ? nil : []
        case "volumeMounts": return mistakesOfMount(item, at: part, own)
        case "volumes":
            return own.filter { !$0.isFreeName && !written.contains(where: $0.refers) }.flatMap(
                changes)
        case "name" where own[0].isFreeName:
            let isNamed = task.introduces(own[0].text, as: ["container", "容器"])
            return isNamed && !written.map(\.name).contains(own[0].text)
                ? askedChanges(to: own[0]) : []
        default: break
        }
        if keys.contains("selector"), before == nil { return [] }
        if keys.contains("labels"), before == nil, subject.hasPods || subject.kind == "Service" {
            // Require a label only if it is a pod label and the task states it. Selectors are checked separately.
            let isOfPods = keys.contains("template") || subject.kind == "Pod"
            let isStated = ["=", ": ", ":"].contains { task.hasPart(own[0].key + $0 + own[0].text) }
            return isOfPods && isStated ? askedChanges(to: own[0]) : []
        }
        return otherNodes(part)
    }

    private func askedChanges(to field: ObjectField) -> [Mistake] {
        changes(to: field).map { Mistake(text: $0.text, mention: $0.mention, demands: $0.demands) }
    }

    // MARK: - Commands

    private func commandFields(of container: [ObjectField.Link]) -> [ObjectField] {
        fields.filter {
            $0.links.starts(with: container) && ["command", "args"].contains($0.part.last?.key)
        }
    }

    /// Returns the mistake of running a different command. The resulting goal requires each word that occurs in both
    /// the teacher's command and the task. If they share no word, the goal requires all words of the command.
    private func otherCommand(of container: [ObjectField.Link]) -> Mistake {
        let line = container.value(in: effective.value)["commandLine"].string ?? ""
        let script = line.replacing(/^(\S*sh )?-c\s/, with: "")
        let shared = task.sharedWords(with: script)
        let wanted = Self.wildcard(
            shared.isEmpty ? Demonstration.words(of: script).map(String.init) : shared)
        let demand = goal(
            container.pattern(["commandLine": .string(wanted)]),
            shared.isEmpty
                ? texts.either("has the command \(script)", "具有命令 \(script)")
                : texts.hasCommand(with: shared))
        var mistake = Mistake(
            text: texts.hasAnother(subject, texts.either("command", "命令"), than: script),
            mention: shared.isEmpty ? .none : .value,
            demands: [logTest(of: script, or: demand) ?? demand])
        let idle: Value = subject.kind.hasSuffix("Job") ? ["true"] : ["sleep", "86400"]
        let lists = ["command", "args"].filter { container.value(in: object)[$0] != nil }
        let changes = lists.map { (container.pointer + "/" + $0, $0 == lists[0] ? idle : nil) }
        mistake.edit = edit(commandFields(of: container)[0], changes, against: demand)
        return mistake
    }

    /// Returns a test that searches the pod's log for the words of the task that `script` prints. Returns nil
    /// if `script` prints none of the task's words, or if it also uses task words that it does not print.
    private func logTest(of script: String, or fallback: DraftGoal) -> DraftGoal? {
        let printed = script.matches(of: /\b(?:echo|printf) ([^;&|>]*)/).map {
            task.sharedWords(with: String($0.1))
        }
        let others = task.sharedWords(with: script).filter {
            !printed.joined().contains($0) && $0 != "echo"
        }
        guard let words = printed.first(where: { !$0.isEmpty }), others.isEmpty else { return nil }
        let (run, preparation) = subject.run
        var log = Demonstration(
            input: [
                "kubectl logs \(run.kind.lowercased())/\(run.name) --all-containers"
                    + namespaceFlag(run.namespace)
            ])
        log.shown = [words.joined(separator: " ")]
        return DraftGoal(
            rule: .state(StateCondition(test: .gives(log)).asTest(after: preparation)),
            name: texts.about(subject, "prints \(log.shown[0])", "输出 \(log.shown[0])"),
            fallbacks: [fallback])
    }

    // MARK: - Variables and volumes

    /// Returns the teacher's object, such as a ConfigMap, that the variable or mount `source` refers to.
    private func origin(of source: Value) -> History.Subject? {
        let fields = ObjectField.all(in: source)
        return written.first { subject in fields.contains { $0.refers(to: subject) } }
    }

    private func otherSource(of variables: [Value], in container: [ObjectField.Link]) -> [Mistake] {
        let origin = variables.first.flatMap(origin)
        let names = variables.map { $0.text("name") }
        let demands = variables.map { variable in
            var wanted = variable
            if variable["valueFrom"]["fieldRef"] != nil {
                wanted["valueFrom"]?["fieldRef"]?["apiVersion"] = nil
            }
            var demand = goal(
                container.pattern(["env": wanted]), texts.gets(variable.text("name"), from: origin))
            demand.reference = origin
            return demand
        }
        let words = names + [origin?.kind, origin?.name].compactMap(\.self)
        let mention: Mistake.Mention = task.hasAny(of: words) ? .value : .none
        let otherWay = Mistake(
            text: texts.doesNotGet(subject, names, from: origin), mention: mention, demands: demands
        )
        guard let origin else { return [otherWay] }
        var use = goal(
            Array(container.dropLast()).pattern([
                "sources": ["kind": .string(origin.kind), "name": .string(origin.name)]
            ]), texts.uses(origin))
        use.reference = origin
        return [
            otherWay,
            Mistake(
                text: texts.about(
                    subject, "does not use \(texts.reference(to: origin)) at all",
                    "完全没有使用 \(texts.reference(to: origin))"), mention: mention, demands: [use],
                isOmission: true),
        ]
    }

    private func mistakesOfMount(_ mount: Value, at part: [ObjectField.Link], _ own: [ObjectField])
        -> [Mistake]
    {
        let container = Array(part.dropLast())
        let spec = Array(container.dropLast()).value(in: object) ?? [:]
        let whole = effective.mounts(mount, of: spec)[0]
        guard let kind = whole.object?.first(where: { $0.value.object != nil }) else { return [] }
        let origin = origin(of: whole)
        var source: Value = [:]
        source[kind.name] = .object(
            (kind.value.object ?? Object()).keeping {
                origin != nil && $0.lowercased().hasSuffix("name")
            })
        func demand(_ members: Value, _ predicate: String) -> DraftGoal {
            var demand = goal(
                container.pattern(["mounts": source.overlaid(with: members)]), predicate)
            demand.reference = origin
            return demand
        }
        let volume = texts.theVolume(origin, ofType: kind.name)
        let changes = own.filter { ["mountPath", "readOnly"].contains($0.key) }.flatMap { field in
            self.changes(to: field).map { mistake in
                var mistake = mistake
                var members: Value = [:]
                members[field.key] = whole[field.key]
                let place =
                    field.key == "readOnly" ? nil : mistake.mention == .value ? field.text : ""
                mistake.demands = [demand(members, texts.mounts(volume, at: place))]
                return mistake
            }
        }
        let words = ["mount", "volume", "claim", "pvc", kind.name, origin?.name].compactMap(\.self)
        let isStated =
            words.contains(where: task.hasPart) || changes.contains { $0.mention == .value }
        let omission = Mistake(
            text: texts.about(subject, "does not mount \(volume)", "没有挂载 \(volume)"),
            mention: isStated ? .value : .none,
            demands: [demand([:], texts.mounts(volume))]
                + changes.filter { $0.mention == .value }.flatMap(\.demands),
            isOmission: true)
        return changes + [omission]
    }

    // MARK: - Nodes

    /// Returns the mistake of letting the pods run on any node. Returns nil if `part` does not
    /// restrict the pods to some nodes, or if the task says which method to use.
    private func otherNodes(_ part: [ObjectField.Link]) -> [Mistake]? {
        let ways = ["nodeSelector", "nodeName", "nodeAffinity"]
        guard let spec = part.through("spec"), part.contains(where: { ways.contains($0.key) }),
            !part.contains(where: { $0.key.hasPrefix("preferred") }),
            !["selector", "affinity", "nodeName"].contains(where: task.hasPart),
            let labels = spec.value(in: effective.value)["requiredNodeLabels"]
        else { return nil }
        let pairs = (labels.object ?? Object()).map { ($0.name, JSONPath.text($0.value)) }
        let isStated = pairs.contains { task.hasAny(of: [$0, $1]) }
        let nodes = pairs.map { "\($0)=\($1)" }.joined(separator: ",")
        let demand = goal(
            spec.pattern(["requiredNodeLabels": labels]),
            texts.runsOnly(onNodesWith: isStated ? nodes : nil))
        return [
            Mistake(
                text: texts.about(subject, "may run on other nodes, too", "也可以运行在其他节点上"),
                mention: isStated || task.names("nodes") ? .value : .none,
                demands: [demand])
        ]
    }
}
