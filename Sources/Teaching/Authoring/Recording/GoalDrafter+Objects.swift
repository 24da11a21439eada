import API
import Cluster
import Encoding
import Labs
import Session
import Simulation

/// The goals of the objects that a step has written.
extension GoalDrafter {
    private static let workloadKinds = ["Pod", "Deployment", "StatefulSet", "DaemonSet", "Job"]

    /// The step's writes, object by object.
    var histories: [[History.Write]] {
        var histories: [[History.Write]] = []
        for write in commands.flatMap(\.writes) where !testPods.contains(write.subject) {
            if let place = histories.firstIndex(where: { $0[0].subject == write.subject }) {
                histories[place].append(write)
            } else {
                histories.append([write])
            }
        }
        return histories
    }

    var objectGoals: [DraftGoal] {
        let rights = grants
        return histories.flatMap { writes -> [DraftGoal] in
            let subject = writes[0].subject
            guard let object = writes[writes.count - 1].stored else { return deletionGoals(writes) }
            let isNew = writes.contains { $0.old == nil }
            let existence = isNew ? [goal(.exists, of: subject, texts.existsName(subject))] : []
            // How rights are granted is up to the learner, unless the comment names the object.
            if rights.contains(where: { $0.objects.contains(subject) }) {
                return comment.has(subject.name) ? existence : []
            }
            // Of the many objects of a chart or a downloaded manifest, only the workloads count.
            guard !isNew || typed.has(subject.name) || Self.workloadKinds.contains(subject.kind)
            else { return [] }
            let reach = subject.kind == "Service" ? reachGoal(of: subject, object) : nil
            let fields = wantedFields(writes, object).filter {
                reach == nil || !$0.keys.contains("selector") && $0.key != "targetPort"
            }
            let stated = fields.compactMap { goal(for: $0, of: subject) } + removals(writes, object)
            let isRolledOut = isNew || fields.contains { $0.keys[0] == "spec" }
            let behaviour = [reach, isRolledOut ? readiness(of: subject, object) : nil]
            return existence + stated + behaviour.compactMap(\.self)
        }
    }

    private func goal(
        _ test: StateCondition.Test, of subject: History.Subject, _ name: String,
        _ more: [DraftGoal.Detail] = []
    ) -> DraftGoal {
        DraftGoal(
            rule: .state(subject.state(test)), name: name, details: details(of: subject) + more)
    }

    private func wait(for state: StateCondition, of subject: History.Subject, _ name: String)
        -> DraftGoal
    {
        DraftGoal(rule: .wait(state), name: name, details: details(of: subject))
    }

    private func deletionGoals(_ writes: [History.Write]) -> [DraftGoal] {
        let subject = writes[0].subject
        guard let old = writes[0].old as? Value else { return [] }
        guard old["metadata"]["ownerReferences"] != nil else {
            let isMeans = subject.kind.hasSuffix("RoleBinding") && !comment.has(subject.name)
            return isMeans
                ? [] : [wait(for: subject.state(.isGone), of: subject, texts.goneName(subject))]
        }
        // Its controller makes another, so no state tells of the deletion. Which pods a drain evicts is chance.
        guard let command = commands.first(where: { $0.writes.contains { $0.subject == subject } }),
            !command.requests.contains(where: { $0.resource == "pods/eviction" })
        else { return [] }
        return [changeGoal(writes[writes.count - 1], command.addresses)]
    }

    // MARK: - Fields

    /// The fields that the teacher has given the object, and that it still has.
    private func wantedFields(_ writes: [History.Write], _ object: Value) -> [ObjectField] {
        let before = Set(ObjectField.writable(in: writes[0].old as? Value))
        let given = Set(writes.flatMap { $0.old == nil ? created(by: $0) : changed(by: $0) })
        return ObjectField.writable(in: object).filter {
            given.contains($0) && !before.contains($0) && !Self.isOwnName($0)
        }
    }

    /// What the client has sent has no defaults of the server's, and what was typed has none of kubectl's.
    private func created(by write: History.Write) -> [ObjectField] {
        let bodies = commands.flatMap(\.requests).filter { $0.method != "GET" }
            .flatMap { (try? Manifest.documents($0.body)) ?? [] }
            .filter {
                $0.objectName == write.subject.name
                    && $0["kind"].string ?? write.subject.kind == write.subject.kind
            }
        let sent = bodies.flatMap(ObjectField.writable)
        return ObjectField.writable(in: write.stored).filter { field in
            if Self.isData(field) { return true }
            // The server rewrites a quantity: `0.5` becomes `500m`.
            let isQuantity = ["limits", "requests", "hard"].contains(where: field.keys.contains)
            return !isIncidental(field)
                && sent.contains {
                    $0.keys == field.keys && (isQuantity || $0.value == field.value)
                        && typed.has($0.value)
                }
        }
    }

    private func changed(by write: History.Write) -> [ObjectField] {
        let old = Set(ObjectField.writable(in: write.old as? Value))
        return ObjectField.writable(in: write.stored).filter { field in
            !old.contains(field)
                && (Self.isData(field) || typed.has(field.value) && field.key != "protocol"
                    || ["unschedulable", "paused"].contains(field.key))
        }
    }

    private static func isData(_ field: ObjectField) -> Bool { field.keys[0] == "data" }

    /// The names of containers, volumes and ports only connect the parts of one object. That of a variable or a
    /// taint is in the paths of its other fields.
    private static func isOwnName(_ field: ObjectField) -> Bool {
        let owners = [
            "containers", "initContainers", "volumes", "volumeMounts", "ports", "env", "taints",
            "tolerations", "matchExpressions",
        ]
        return ["name", "key"].contains(field.key)
            && owners.contains(field.keys.dropLast().last ?? "")
    }

    /// Whether a manifest has the field by habit, and the teacher has not asked for it.
    private func isIncidental(_ field: ObjectField) -> Bool {
        if ["labels", "selector"].contains(where: field.keys.contains) {
            let pair = "\(field.key)=\(field.value)"
            return !comment.hasAny(of: [pair, "\(field.key): \(field.value)"])
                && !Wording(commands.flatMap(\.typed)).has(pair)
        }
        let habits = [
            "apiGroups", "apiGroup", "apiVersion", "containerPort", "dnsPolicy", "imagePullPolicy",
            "pathType", "protocol", "restartPolicy",
        ]
        let defaults = ["replicas=1", "type=ClusterIP", "type=Opaque", "operator=Equal"]
        return (habits.contains(field.key) || defaults.contains("\(field.key)=\(field.value)"))
            && !comment.has(field.key)
    }

    private func goal(for field: ObjectField, of subject: History.Subject) -> DraftGoal? {
        if Self.isData(field) { return dataGoal(for: field, of: subject) }
        guard field.fitsInGoal else { return nil }
        let value = field.value
        if field.keys.suffix(2) == ["containers", "image"], !field.keys.contains("jobTemplate") {
            return goal(
                .runs(image: value), of: subject, texts.runsName(subject, image: value),
                [.init(texts.imageWord, value)])
        }
        if field.isCommandLine {
            // kubectl run writes `args` where a manifest usually has `command`.
            return outputGoal(
                "{..command[*]} {..args[*]}", .shows(value), of: subject,
                texts.hasName(subject, texts.theCommand(value)), [.init(texts.commandWord, value)])
        }
        if field.keys.contains("envFrom"), field.key == "name" {
            let kind = field.keys.contains("secretRef") ? "Secret" : "ConfigMap"
            let member = kind == "Secret" ? "secret" : "configMap"
            return outputGoal(
                "{..\(member)Ref.name} {..\(member)KeyRef.name}", .shows(value), of: subject,
                texts.variablesName(subject, from: "\(kind) \(value)"), [.init(kind, value)])
        }
        let detail = Self.detail(of: field)
        return goal(
            .has(path: "{\(field.path)}", value: value), of: subject,
            texts.hasName(subject, "\(detail.label) \(detail.text)".trimmed), [detail])
    }

    private static func detail(of field: ObjectField) -> DraftGoal.Detail {
        let (key, value) = (field.key, field.value)
        let parent = field.keys.dropLast().last ?? ""
        if ["labels", "annotations", "matchLabels", "selector", "nodeSelector"].contains(parent) {
            let label = ["labels": "label", "annotations": "annotation"][parent] ?? parent
            return .init(label, "\(key)=\(value)", words: [key, value])
        }
        if let item = field.item, item != value {
            if key == "effect" { return .init(parent, "\(item):\(value)", words: [item, value]) }
            return key == "value"
                ? .init(parent, "\(item)=\(value)", words: [item, value])
                : .init("\(item): \(parent).\(key)", value, words: [item, value])
        }
        let label =
            ["", "spec", "ports", "rules", "containers"].contains(parent) ? key : "\(parent).\(key)"
        return .init(label, value, words: ["true", "false"].contains(value) ? [key] : [value])
    }

    /// A key of a ConfigMap or Secret; with its value if the teacher has typed that.
    private func dataGoal(for field: ObjectField, of subject: History.Subject) -> DraftGoal {
        let decoded = subject.kind == "Secret" ? Base64.decode(field.value) : nil
        let plain = decoded.map { String(decoding: $0, as: UTF8.self) } ?? field.value
        guard field.fitsInGoal, !plain.contains(where: { $0.isNewline || $0 == "`" }),
            typed.hasAny(of: [plain, field.value])
        else {
            return outputGoal(
                "{.data}", .shows("\"\(field.key)\":"), of: subject,
                texts.hasName(subject, texts.theKey(field.key)), [.init(texts.keyWord, field.key)])
        }
        let pair = "\(field.key)=\(plain)"
        return goal(
            .has(path: "{\(field.path)}", value: field.value), of: subject,
            texts.hasName(subject, pair), [.init("", pair, words: [field.key, plain])])
    }

    /// The labels, keys, taints and marks that the step has taken away.
    private func removals(_ writes: [History.Write], _ object: Value) -> [DraftGoal] {
        guard !writes.contains(where: { $0.old == nil }) else { return [] }
        let (subject, left) = (writes[0].subject, ObjectField.writable(in: object).map(\.path))
        let own = Wording(commands.flatMap(\.typed).map { $0.replacing(/-(?=\s|$)/, with: "") })
        return ObjectField.writable(in: writes[0].old as? Value).compactMap { field in
            let isNamed = field.item == field.value
            guard !left.contains(field.path), isNamed || !field.path.contains("["),
                case let name = field.item ?? field.key,
                own.has(name) || ["unschedulable", "paused"].contains(name)
            else { return nil }
            return outputGoal(
                "{\(field.path)}", .prints(StateCondition.nothing), of: subject,
                texts.lacksName(subject, name), own.has(name) ? [.init("", name)] : [])
        }
    }

    /// A goal on what kubectl prints for the JSONPath `template`.
    private func outputGoal(
        _ template: String, _ test: StateCondition.Test, of subject: History.Subject,
        _ name: String, _ more: [DraftGoal.Detail]
    ) -> DraftGoal {
        let command = "kubectl get \(subject.kubectlWords) -o jsonpath='\(template)'"
        return DraftGoal(
            rule: .state(StateCondition(command: command, test: test)), name: name,
            details: details(of: subject) + more)
    }

    // MARK: - Behaviour

    private func readiness(of subject: History.Subject, _ object: Value) -> DraftGoal? {
        func being(_ word: String, _ name: String) -> DraftGoal {
            wait(for: subject.state(.isInState(word)), of: subject, name)
        }
        switch subject.kind {
        case "Pod":
            var goal = being("Running", texts.runningName(subject))
            goal.substitutes = [being("Succeeded", texts.finishedName(subject))]
            return goal
        case "Job": return being("Complete", texts.finishedName(subject))
        case "Deployment", "DaemonSet":
            let status = StateCondition(
                command: "kubectl rollout status \(subject.kubectlWords) --watch=false",
                test: .prints("*successfully rolled out"))
            return wait(for: status, of: subject, texts.readyName(subject))
        case "StatefulSet":
            let count = String(object["spec"]["replicas"].int ?? 1)
            let ready = subject.state(.has(path: "{.status.readyReplicas}", value: count))
            return wait(for: ready, of: subject, texts.readyName(subject))
        default: return nil
        }
    }

    /// That a Service leads to ready pods of the workload that it selects, whatever their labels are.
    private func reachGoal(of subject: History.Subject, _ service: Value) -> DraftGoal? {
        guard let selector = service["spec"]["selector"].stringMap, !selector.isEmpty else {
            return nil
        }
        let selected = ["deployments", "statefulsets", "daemonsets", "pods"].lazy.flatMap {
            cluster.cachedObjects(called: $0, in: subject.namespace)
        }.first { object in
            let labels = (object["spec"]["template"] ?? object)["metadata"]["labels"]
            return selector.allSatisfy { labels[$0.key].string == $0.value }
        }
        guard let workload = selected?.objectName else { return nil }
        let isPod = selected["spec"]["template"] == nil
        let ports = service["spec"]["ports"].array ?? []
        let target = ports.count == 1 ? ports[0]["targetPort"].int : nil
        let template =
            "{.items[*].endpoints[?(@.conditions.ready==true)].targetRef.name}"
            + (target == nil ? "" : " port {.items[*].ports[*].port}")
        let state = StateCondition(
            command: "kubectl get endpointslices\(namespaceFlag(subject.namespace))"
                + " -l kubernetes.io/service-name=\(subject.name) -o jsonpath='\(template)'",
            test: .prints(
                (isPod ? "*\(workload)*" : workload + "-*") + (target.map { " port \($0)" } ?? "")))
        var goal = wait(for: state, of: subject, texts.reachName(subject, workload))
        goal.details += target.map { [.init("targetPort", String($0))] } ?? []
        return goal
    }
}
