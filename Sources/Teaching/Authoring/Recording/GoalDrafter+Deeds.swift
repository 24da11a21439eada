import API
import Encoding
import Labs
import Session
import Simulation
import Transcript

/// Drafts goals for actions that leave no lasting change in the cluster: sending a request, reading
/// an object, or making a change that the step later reverts.
extension GoalDrafter {
    /// The goals for a step that changes no object. The learner must repeat each refused request and each
    /// `kubectl auth can-i`. If there are no such commands, the learner must repeat one of the step's last commands.
    var deeds: [PlacedGoal] {
        let asked = commands.indices.compactMap { place in question(at: place).map { ($0, place) } }
        guard asked.isEmpty else { return asked }
        let places = commands.indices.reversed().filter {
            !commands[$0].changesShell && !commands[$0].onlyWaits
                && (!commands[$0].hasFailed || showsBehaviour(at: $0))
        }
        let changes = places.filter { commands[$0].record.mayHaveChangedCluster }
        let goals = (changes + places).lazy.compactMap { place in
            deed(commands[place]).map { ($0, place) }
        }
        return Array(goals.prefix(1))
    }

    private func did(_ effect: String, _ english: String, _ chinese: String) -> DraftGoal {
        DraftGoal(rule: .fact("did " + effect), name: texts.either(english, chinese))
    }

    /// Returns the last request of the command at `place` if the API server has refused that request. Status 409 or 422
    /// counts as a refusal only in the step's last command, because it is probably an accident in an earlier command.
    func refusal(at place: Int) -> Effect.Request? {
        guard commands[place].hasFailed, let request = commands[place].requests.last else {
            return nil
        }
        let isMeant =
            [401, 403, 429].contains(request.status) || request.refusedBy == .admission
            || place == commands.count - 1 && [409, 422].contains(request.status)
        return isMeant ? request : nil
    }

    private func question(at place: Int) -> DraftGoal? {
        guard showsBehaviour(at: place), let request = commands[place].requests.last else {
            return nil
        }
        if refusal(at: place) != nil {
            let verbs = Self.families.first { $0.contains(request.verb) } ?? [request.verb]
            return did(
                "request verb=\(verbs.joined(separator: "|")) resource=\(request.resource) status=\(request.status)",
                "The server refuses to \(request.verb) \(request.resource)",
                "服务器拒绝 \(request.verb) \(request.resource)")
        }
        guard let asked = (try? JSONParser.parse(request.body))["spec"]["resourceAttributes"] else {
            return nil
        }
        let sent = ["verb", "resource"].map {
            "sends=spec.resourceAttributes.\($0)=" + asked.text($0).replacing("*", with: #"\*"#)
        }
        // With `--as-group`, accept any user name.
        let user = commands[place].typed[0].hasPart("--as-group") ? [] : ["user=" + request.user]
        let action = asked.text("verb") + " " + asked.text("resource")
        return did(
            (["request resource=" + request.resource] + user + sent).joined(separator: " "),
            "Ask the server for the right to \(action)", "向服务器询问能否 \(action)")
    }

    private func deed(_ command: RecordedCommand) -> DraftGoal? {
        for effect in command.exchanges {
            switch effect.action {
            case .http(let request):
                let path = request.target.prefix { $0 != "?" }
                return did(
                    "http path=\(path) status=\(request.status)",
                    "Get the status \(request.status) for \(path)",
                    "请求 \(path)，得到状态码 \(request.status)")
            case .connection(let target, let outcome):
                let port = target.parts(between: ":").last ?? ""
                return did(
                    "connect to=*:\(port) outcome\(outcome == .ok ? "" : "!")=ok",
                    "Try to connect to port \(port)",
                    "尝试连接端口 \(port)")
            default: return did("lookup outcome=ok", "Resolve the name", "解析名称")
            }
        }
        let effects = command.record.ownEffects
        if let (namespace, pod) = effects.compactMap(\.container?.pod).first?.splitOnce("/") {
            let name =
                helpers.contains { $0.name == pod } ? "*" : command.addresses.pattern(ofPod: pod)
            return did(
                "run pod=\(namespace)/\(name)", "Run a command in the pod \(name)",
                "在 Pod \(name) 中执行命令")
        }
        if let request = command.requests.last(where: { $0.resource == "pods/log" })
            ?? command.requests.first
        {
            return look(request, by: command)
        }
        for case .etcd(let method, let key, _, _, .ok) in effects.map(\.action)
        where key.wholeMatch(of: /[\w\/.-]+/) != nil {
            return did(
                "etcd method=\(method) key=\(key) outcome=ok", "Send \(method) for \(key) to etcd",
                "向 etcd 发送 \(key) 的 \(method)")
        }
        let runs = effects.filter { effect in
            if case .run(let run) = effect.action {
                [.looks, .acts].contains(run.kind)
            } else {
                false
            }
        }
        guard let program = runs.first?.program, !command.isSetting else { return nil }
        let subcommand = effects.first { $0.program == program && !$0.subcommand.isEmpty }?
            .subcommand
        let words = ([program] + (subcommand?.parts(between: "/") ?? [])).joined(separator: " ")
        return did(
            "run program=\(program)" + (subcommand.map { " command=" + $0 } ?? "") + " outcome=ok",
            "Run \(words)", "执行 \(words)")
    }

    /// Returns a goal that requires the learner to make the same read as `request`. If the teacher
    /// has picked a field with JSONPath, the learner must find that field's value.
    private func look(_ request: Effect.Request, by command: RecordedCommand) -> DraftGoal {
        let name = command.addresses.pattern(ofPod: request.name)
        let target = request.resource + (name.isEmpty ? "" : "/" + name)
        let object =
            (request.namespace.isEmpty ? "" : request.namespace + "/") + (name.isEmpty ? "*" : name)
        let which =
            request.resource == "pods/log"
            ? " name=" + name : request.method == "GET" ? " object=" + object : ""
        let anyLook = did(
            "request resource=" + request.resource, "Look at \(target)", "查看 \(target)")
        let effect = "did request resource=\(request.resource)\(which) status=2*"
        let look = DraftGoal(rule: .fact(effect), name: anyLook.name, fallbacks: [anyLook])
        guard let path = command.typed[0].firstMatch(of: /jsonpath=['"]?\{(\.[^}]*)\}/)?.1,
            name == request.name, !name.isEmpty
        else { return look }
        let field = FieldReference(
            kind: request.resource, name: name,
            namespace: request.namespace.isEmpty ? "default" : request.namespace,
            path: String(path))
        return DraftGoal(
            rule: .fact(
                "find ${\(field.source)}", sources: ["request resource=" + request.resource]),
            name: texts.either("Find the value in \(target)", "在 \(target) 中找到该值"),
            fallbacks: [anyLook])
    }

    // MARK: - Changes

    func changeGoal(_ write: History.Write, _ addresses: Addresses) -> DraftGoal {
        let verb: History.Write.Verb = write.stored == nil ? .deleted : write.verb
        let (kind, name) = (write.subject.kind, addresses.pattern(ofPod: write.subject.name))
        let fields = ["change verb=" + verb.rawValue, write.change, "kind=\(kind) name=\(name)"]
        let (english, chinese) =
            verb == .deleted
            ? ("Delete", "删除") : verb == .created ? ("Create", "创建") : ("Change", "修改")
        return did(
            fields.compactMap(\.self).joined(separator: " "), "\(english) \(kind) \(name)",
            "\(chinese) \(kind) \(name)")
    }

    /// The mistakes related to a temporary change, such as a drain: skipping the change, and failing to revert it.
    var detourMistakes: [Mistake] {
        let drain = did("run program=kubectl command=drain outcome=ok", "Drain the node", "排空节点")
        let isDrained = work.contains { $0.record.ownEffects.contains { $0.subcommand == "drain" } }
        return (isDrained ? [skipping(drain)] : [])
            + histories.flatMap { writes -> [Mistake] in
                let subject = writes[0].subject
                guard let before = writes[0].old as? Value, let after = writes.last?.stored,
                    let field = writes[0].changedField,
                    field.links.value(in: before) == field.links.value(in: after)
                else { return [] }
                var change = changeGoal(writes[0], commands[0].addresses)
                change.name += ": \(field.key) = \(field.text)"
                let final = field.links.value(in: after)
                var setting = Setting(field.links.pattern(final ?? [:]))
                setting.isNegated = final == nil
                let restored = DraftGoal(
                    rule: .wait(subject.state(.sets(setting))),
                    name: texts.about(
                        subject, "has its old value for \(field.key) again", "恢复了原来的 \(field.key)"))
                // If the task names no node, the learner may have to drain a different node.
                return [
                    skipping(change, isStated: !isDrained || task.has(subject.name)),
                    skipping(restored),
                ]
            }
    }

    /// Returns the mistake of not reaching `goal`.
    func skipping(_ goal: DraftGoal, isStated: Bool = true) -> Mistake {
        let text = texts.either("the work misses the goal \"\(goal.name)\"", "没有达成目标“\(goal.name)”")
        return Mistake(text: text, mention: isStated ? .value : .name, demands: [goal])
    }
}
