import Cluster
import API
import Client
import ContainerRuntime
import Diagnosis
import Encoding
import Machine
import Phrases
import PodNetwork
import Simulation
import Transcript
import Userland

/// Checks whether a `StateCondition` holds in the cluster.
struct ConditionChecker: Sendable {
    let cluster: Cluster
    let machine: SimulatedMachine
    let traffic: TrafficBoard
    /// The ID of a write in the `History`. If set, objects are checked as they were before that write.
    var mark: Int?
    /// Whether the cluster is a copy made for a test. The learner cannot inspect the copy, so
    /// failure messages include the cause.
    var isInTest = false

    var client: KubeClient { cluster.admin }

    func check(_ condition: StateCondition) async -> ConditionOutcome {
        let test = await filled(condition.test)
        if !condition.command.isEmpty { return await checkCommand(of: condition, test) }
        if case .mayOnly(let permissions) = test {
            return await checkRights(of: condition, limitedTo: permissions)
        }
        if case .connections(let connections) = test {
            return ConnectionProbe(cluster).check(connections)
        }
        var condition = condition
        condition.test = test
        if condition.kind == RaftObjects.kind {
            return judge(RaftObjects(cluster)?.object(named: condition.name), condition)
        }
        if condition.kind == TrafficBoard.kind {
            return judge(traffic.object(named: condition.name, in: condition.namespace), condition)
        }
        if condition.isInHistory,
            let write = firstWriteSinceMark(to: condition.kind, condition.namespace, condition.name)
        {
            return judge(write.old as? Value, condition)
        }
        let isAny = condition.name == "*"
        guard let path = path(condition.kind, condition.namespace, isAny ? "" : condition.name)
        else {
            return .differs("there is no kind \(condition.kind)", "没有 \(condition.kind) 这种类型")
        }
        do throws(Status) {
            let reply = try await client.value("GET", path)
            return isAny ? judge(anyOf: reply.list("items"), condition) : judge(reply, condition)
        } catch {
            return error.code == 404
                ? judge(Value?.none, condition) : .differs(Phrase(error.message))
        }
    }

    /// Checks whether any of `objects` meets the condition. Objects that exist in every cluster are ignored.
    private func judge(anyOf objects: [Value], _ condition: StateCondition) -> ConditionOutcome {
        let outcomes = objects.compactMap { object -> ConditionOutcome? in
            var named = condition
            named.name = object["metadata"]["name"].string ?? ""
            let isBuiltIn = ["default", "kube-root-ca.crt", "kubernetes"].contains(named.name)
            return isBuiltIn ? nil : judge(object, named)
        }
        return outcomes.contains(.holds) ? .holds : outcomes.last ?? judge(Value?.none, condition)
    }

    /// Replaces the references in `texts` with their current values. A Secret's values are decoded.
    func filledWithPlainValues(_ texts: [String]) async -> [String] {
        var texts = texts
        for reference in FieldReference.references(in: texts) {
            guard let stored = await value(of: reference) else { continue }
            let decoded = reference.kind == "secret" ? Base64.decode(stored) : nil
            let plain = decoded.map { String(decoding: $0, as: UTF8.self) } ?? stored
            texts = texts.map { $0.replacing("${\(reference.source)}", with: plain) }
        }
        return texts
    }

    /// Returns `test` with its references replaced by their current values.
    private func filled(_ test: StateCondition.Test) async -> StateCondition.Test {
        switch test {
        case .shows(let text): return .shows(await filled(text))
        case .prints(let pattern): return .prints(await filled(pattern))
        case .has(let path, let value): return .has(path: path, value: await filled(value))
        case .isInState, .exists, .isGone, .kept, .mayOnly, .runs, .connections, .puzzle, .sets,
            .selects, .works, .rollsOut, .gives:
            return test
        }
    }

    private func filled(_ text: String) async -> String {
        var values: [String: String] = [:]
        for reference in FieldReference.references(in: [text]) {
            values[reference.source] = await value(of: reference)
        }
        if values.isEmpty { return text }
        return (try? LinePattern(text))?.filled { values[$0.name] ?? $0.source } ?? text
    }

    /// The object that `reference` names, or the list of all objects if the name is `*`.
    func object(of reference: FieldReference) async -> Value? {
        if reference.kind == RaftObjects.kind {
            return RaftObjects(cluster)?.object(named: reference.name)
        }
        if reference.kind == TrafficBoard.kind {
            return traffic.object(named: reference.name, in: reference.namespace)
        }
        if let write = firstWriteSinceMark(to: reference.kind, reference.namespace, reference.name)
        {
            return write.old as? Value
        }
        guard
            let path = path(
                reference.kind, reference.namespace, reference.name == "*" ? "" : reference.name)
        else { return nil }
        return try? await client.value("GET", path)
    }

    private func firstWriteSinceMark(to kind: String, _ namespace: String, _ name: String)
        -> History.Write?
    {
        guard let mark, let resource = ResourceCatalog.shared.resource(called: kind) else {
            return nil
        }
        let subject = History.Subject(
            kind: resource.kind, namespace: resource.isNamespaced ? namespace : "", name: name)
        let history = machine.simulation.history
        return (mark..<history.nextID).lazy.compactMap { history[$0]?.write }.first {
            $0.subject == subject
        }
    }

    /// The value that `reference` points to; nil if the object or the field does not exist.
    func value(of reference: FieldReference) async -> String? {
        guard reference.name != "*", let object = await object(of: reference),
            let field = try? JSONPath(parsing: "{\(reference.path)}"),
            let text = try? field.render(object), !text.isEmpty
        else { return nil }
        return text
    }

    private func judge(_ object: Value?, _ condition: StateCondition) -> ConditionOutcome {
        let name = "\(condition.kind)/\(condition.name)"
        guard let object else {
            return condition.test == .isGone ? .holds : .differs(StateCondition.absence(of: name))
        }
        var item: Item {
            Item(object, kind: ResourceCatalog.shared.resource(called: condition.kind)?.kind ?? "")
        }
        switch condition.test {
        case .exists: return .holds
        case .sets(let setting):
            return .unless(setting.difference(from: EffectiveFields(of: object, in: cluster).value))
        case .selects(let kind, let name):
            return .unless(mismatch(of: object, withKind: kind, name: name))
        case .works: return .unless(fault(of: item))
        case .rollsOut where object["spec"]["strategy"] == nil:
            return .differs(
                "`rolls out` can judge only a Deployment.", "`rolls out` 只能评判 Deployment。")
        case .rollsOut(let most):
            let missing = mostUnavailable(inLastRolloutOf: object)
            guard missing > most else { return .holds }
            return .differs(
                "\(missing) of its pods were unavailable at the same time.",
                "曾有 \(missing) 个 Pod 同时不可用。")
        case .isGone: return .differs("\(name) is still there", "\(name) 仍然存在")
        case .shows, .prints, .mayOnly, .connections, .puzzle, .gives:
            return .differs("\(name) is not an object", "\(name) 不是对象")
        case .runs(let image):
            let spec = object["spec"]["template"]["spec"] ?? object["spec"] ?? [:]
            let images = spec.list("containers").map { $0.text("image") }
            return images.compactMap(ImageReference.init).contains { $0.fits(image) }
                ? .holds
                : .differs(
                    "\(name) runs \(images.joined(separator: ", "))",
                    "\(name) 运行 \(images.joined(separator: "、"))")
        case .kept(let path, let bound, let since):
            let versions = versions(of: object, sinceChangeAt: since)
            // The API omits a counter that is zero, so a missing field counts as 0.
            let broken = versions.map { Self.text(at: path, in: $0) }.first {
                ($0.isEmpty ? 0 : Int($0)).map(bound.admits) != true
            }
            return broken.map {
                .differs("\(name) had \(path) = \($0)", "\(name) 的 \(path) 曾为 \($0)")
            } ?? .holds
        case .has(let path, let value):
            let found = Self.text(at: path, in: object)
            if found == value { return .holds }
            if found.isEmpty { return .differs("\(name) has no \(path)", "\(name) 没有 \(path)") }
            let line = found.replacing("\n", with: "\\n")
            return .differs("\(name) still has \(path) = \(line)", "\(name) 的 \(path) 为 \(line)")
        case .isInState("Running"):
            let phase = object["status"]["phase"].string ?? "unknown"
            guard phase == "Running" else {
                return .differs("\(name) is \(phase)", "\(name) 处于 \(phase) 状态")
            }
            let containers = object["status"]["containerStatuses"].array ?? []
            let ready = containers.allSatisfy { $0["state"]["running"] != nil }
            return ready
                ? .holds : .differs("not every container of \(name) runs", "\(name) 还有容器没有运行")
        case .isInState(let word):
            let conditions = object["status"]["conditions"].array ?? []
            let found = conditions.first { $0["type"].string == word }
            if found["status"].string == "True" { return .holds }
            if object["status"]["phase"].string == word { return .holds }
            if isInTest, let cause = cause(about: item) { return .differs(cause) }
            return .differs("\(name) is not \(word)", "\(name) 不处于 \(word) 状态")
        }
    }

    private static func text(at path: String, in object: Value) -> String {
        (try? JSONPath(parsing: path)).flatMap { try? $0.render(object) } ?? ""
    }

    /// Returns the object's versions in the history, back to the last change of the field at `path`.
    func versions(of object: Value, sinceChangeAt path: String) -> [Value] {
        let uid = object["metadata"]["uid"]
        let written = machine.simulation.history.entries.reversed().lazy
            .compactMap { $0.write?.new as? Value }.filter { $0["metadata"]["uid"] == uid }
        // `kubectl replace` drops an annotation until its controller sets it again. Ignore those versions.
        let all = ([object] + written).map { (version: $0, text: Self.text(at: path, in: $0)) }
        let now = all.first { !$0.text.isEmpty }?.text ?? ""
        let oldest = all.prefix { [now, ""].contains($0.text) }.lastIndex { $0.text == now } ?? 0
        return all[...oldest].map(\.version)
    }

    /// The API path of an object; nil for an unknown kind.
    private func path(_ kind: String, _ namespace: String, _ name: String) -> String? {
        guard let resource = ResourceCatalog.shared.resource(called: kind) else {
            return customPath(kind, namespace, name)
        }
        return resource.path(
            namespace: cluster.real?.namespace(for: namespace) ?? namespace, name: name)
    }

    /// The API path of a custom resource. `kind` may be any name from its CustomResourceDefinition.
    private func customPath(_ kind: String, _ namespace: String, _ name: String) -> String? {
        guard
            let definitions = ResourceCatalog.shared.resource(called: "customresourcedefinitions"),
            cluster.apiServer != nil
        else { return nil }
        for spec in cluster.cachedObjects(definitions, namespace: "").compactMap({ $0["spec"] }) {
            let names = spec["names"] ?? [:]
            guard
                ([names.text("plural"), names.text("kind").lowercased()] + names.texts("shortNames"))
                    .contains(kind.lowercased()),
                let version = spec.list("versions").first(where: { $0["served"] == true })
            else { continue }
            let scope = spec["scope"] == "Namespaced" ? "/namespaces/\(namespace)" : ""
            return
                "/apis/\(spec.text("group"))/\(version.text("name"))\(scope)/\(names.text("plural"))/\(name)"
        }
        return nil
    }

    /// Runs the condition's command on the master, without showing it to the learner.
    private func checkCommand(of condition: StateCondition, _ test: StateCondition.Test) async
        -> ConditionOutcome
    {
        let command = condition.command
        let simulation = machine.simulation
        var machine = machine
        var environment = MasterHost.environment
        if condition.isIndependent {
            do {
                let inspector = try cluster.inspector(on: machine)
                machine = inspector.machine
                environment.merge(inspector.variables)
            } catch {
                return .differs(
                    "`\(command)` cannot be run: \(error.text)", "无法运行 `\(command)`：\(error.text)")
            }
        }
        let sink = CollectingSink(simulation)
        let streams = Process.Streams(
            input: FixedSource(simulation), output: sink, error: sink)
        let next = machine.processes.nextID
        let process = Peek.$isQuiet.withValue(condition.isIndependent) {
            machine.processes.start(
                ShellProgram(.bash), arguments: ["bash", "-c", condition.functions + command],
                environment: environment, workingDirectory: "/root", streams: streams,
                on: machine)
        }
        _ = try? await process.wait()
        machine.processes.reuse(from: next)
        guard case .shows(let text) = test else { return judge(sink.text, of: condition, test) }
        let isThere = sink.text.split(separator: "\n").contains { $0.contains(text) }
        return isThere
            ? .holds : .differs("`\(command)` shows no \(text)", "`\(command)` 没有显示 \(text)")
    }

    /// How many characters of an output a failure message quotes.
    private static let quotedOutput = 200

    private func judge(_ output: String, of condition: StateCondition, _ test: StateCondition.Test)
        -> ConditionOutcome
    {
        let words = output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let found = words.isEmpty ? StateCondition.nothing : words
        if case .prints(let pattern) = test,
            pattern.parts(between: " | ").contains(where: found.fits(wildcard:))
        {
            return .holds
        }
        let rest = found.count > Self.quotedOutput ? " ..." : ""
        return .differs(condition.printing(found.prefix(Self.quotedOutput) + rest))
    }
}

extension StateCondition {
    /// Whether the condition depends only on one version of one built-in object, so that it can be
    /// checked against the `History`.
    package var isInHistory: Bool {
        command.isEmpty && !isRestriction && !isTest
            && ResourceCatalog.shared.resource(called: kind) != nil
    }
}

extension APIResource {
    /// The API path of an object, or of the whole collection if `name` is empty.
    func path(namespace: String, name: String) -> String {
        let scope = isNamespaced ? "/namespaces/\(namespace)" : ""
        return (group.isEmpty ? "/api/" : "/apis/\(group)/") + "\(version)\(scope)/\(self.name)"
            + (name.isEmpty ? "" : "/\(name)")
    }
}
