import API
import Cluster
import Encoding
import Labs
import Session
import Simulation

/// Lists the mistakes that a learner could make in one object of a step: using a different value,
/// leaving out a part, or keeping a part that the teacher removed.
///
/// The task's text affects only two things: which mistakes are allowed by default, and which values goal names show.
struct FieldMistakes {
    let subject: History.Subject
    let object: Value
    let before: Value?
    /// The fields that the step has set. Each value was typed by the teacher, or is a default that the task asks for.
    let fields: [ObjectField]
    let task: Wording
    /// All objects that the teacher has written so far.
    let written: [History.Subject]
    let effective: EffectiveFields
    let texts: Texts

    /// Returns nil if `writes`, the step's writes to one object, end with the object's deletion.
    ///
    /// - Parameters:
    ///   - sent: The bodies of the step's requests.
    ///   - typed: All that the teacher has typed so far.
    init?(
        _ writes: [History.Write], sent: Wording, typed: Wording, task: Wording,
        written: [History.Subject], in cluster: Cluster, _ texts: Texts
    ) {
        guard let object = writes.last?.stored else { return nil }
        let before = writes[0].old as? Value
        // An `autoscaling/v1` autoscaler is stored with field names that differ from those in the request.
        let isConverted = writes[0].subject.kind == "HorizontalPodAutoscaler"
        let old = ObjectField.writable(in: before).map { $0.links.pattern($0.value) }
        let given = Set(
            writes.flatMap { write in
                Set(ObjectField.writable(in: write.stored))
                    .subtracting(ObjectField.writable(in: write.old as? Value))
            })
        fields = ObjectField.writable(in: object).filter { field in
            // Data, quantities and Booleans may not be stored exactly as the teacher typed them.
            let isRespelled =
                ["data", "resources", "hard", "limits"].contains(where: field.keys.contains)
                || field.value.bool != nil
            let isWantedDefault =
                before == nil && field.keys.count == 2
                && (["replicas", "parallelism"].contains(field.key) && task.names(field.key)
                    || field.key == "type" && task.has(field.text)
                    || Self.isImplied(field, by: task))
            if isWantedDefault { return true }
            return given.contains(field) && !old.contains(field.links.pattern(field.value))
                && field.keys.suffix(2) != ["tolerations", "operator"]
                && !["apiVersion", "kind", "serviceAccount"].contains(field.key)
                && (isConverted
                    || field.keys.suffix(2).allSatisfy { sent.hasPart($0.parts(between: "/")[0]) })
                && (isRespelled || typed.states(field.text))
        }
        subject = writes[0].subject
        self.object = object
        self.before = before
        self.task = task
        self.written = written
        self.texts = texts
        effective = EffectiveFields(of: object, in: cluster)
    }

    var all: [Mistake] {
        let changes = fields.map(\.part).distinct.flatMap { part -> [Mistake] in
            let own = fields.filter { $0.part == part }
            return (mistakesByEffect(in: part, own) ?? mistakes(in: part, own)).map { mistake in
                var mistake = mistake
                mistake.part = subject.kubectlWords + part.pointer
                if part.through("initContainers") != nil { mistake.text += texts.inInitContainer }
                return mistake
            }
        }
        // Remove duplicates, such as the mistakes of two containers with the same image.
        return changes.reduce(into: []) { kept, mistake in
            if !([[]] + kept.map(\.demands)).contains(mistake.demands) { kept.append(mistake) }
        } + leftovers
    }

    private func mistakes(in part: [ObjectField.Link], _ own: [ObjectField]) -> [Mistake] {
        let changes = own.filter { !$0.isKeyOfItem && !$0.isFreeName }.flatMap(changes)
        guard !own.contains(where: { $0.key == "image" }) else { return changes }
        let presence = goal(part.pattern(), texts.has(name(of: part)))
        if let old = part.value(in: before), part.last?.index == nil {
            guard old.object == nil else { return changes }
            let change = goal(
                part.pattern(old),
                texts.either("has a new value for \(name(of: part))", "的 \(name(of: part)) 有了新值"),
                isNegated: true)
            let text = texts.stillHas(subject, "\(name(of: part)) = \(JSONPath.text(old))")
            return changes + [
                Mistake(
                    text: text, mention: changes.contains { $0.mention > .none } ? .value : .none,
                    demands: [presence, change], isOmission: true)
            ]
        }
        let isNamed =
            ownKeys(of: part).contains {
                task.names($0)
                    || task.names($0.parts(between: "/").last?.replacing("-", with: " ") ?? $0)
            }
            || itemName(of: part).map(task.has) == true
        var omission = Mistake(
            text: texts.lacks(subject, name(of: part)),
            mention: isNamed || changes.contains { $0.mention == .value } ? .value : .none,
            demands: [presence] + changes.filter { $0.mention == .value }.flatMap(\.demands))
        omission.edit = edit(own[0], [(part.pointer, nil)], against: presence)
        omission.isOmission = true
        return changes + otherKinds(of: part, own) + [omission]
    }

    /// Returns the mistake of omitting a member of `part`, if the task names the member ("HTTP probe" names `httpGet`).
    private func otherKinds(of part: [ObjectField.Link], _ own: [ObjectField]) -> [Mistake] {
        own.filter { $0.links.count > part.count + 1 }.map {
            Array($0.links.prefix(part.count + 1))
        }
        .distinct.filter { Wording.words(inKey: $0[part.count].key).prefix(1).allSatisfy(task.has) }
        .map { way in
            Mistake(
                text: texts.lacks(subject, name(of: way)), mention: .value,
                demands: [goal(way.pattern(), texts.has(name(of: way)))])
        }
    }

    /// The mistakes in which a learner keeps a label, a taint or another part that the teacher has removed.
    private var leftovers: [Mistake] {
        let left = ObjectField.writable(in: object).map { $0.part.pattern() }
        return ObjectField.writable(in: before).map(\.part).distinct
            .filter { !left.contains($0.pattern()) }.map { part in
                let words = ownKeys(of: part) + [itemName(of: part)].compactMap(\.self)
                return Mistake(
                    text: texts.stillHas(subject, name(of: part)),
                    mention: words.contains(where: task.names) ? .value : .none,
                    demands: [
                        goal(
                            part.pattern(),
                            texts.either(
                                "no longer has \(name(of: part))", "不再有 \(name(of: part))"),
                            isNegated: true)
                    ])
            }
    }

    // MARK: - Another value

    func changes(to field: ObjectField) -> [Mistake] {
        if field.key == "image" { return changesOfImage(field) }
        let isSecret = subject.kind == "Secret" && field.keys[0] == "data"
        let text =
            isSecret ? String(decoding: Base64.decode(field.text) ?? [], as: UTF8.self) : field.text
        let target = written.first(where: field.refers)
        let mention: Mistake.Mention =
            target != nil || field.key == "schedule" || isStated(field, text)
            ? .value
            : task.names(field.key) || !words(of: text).isEmpty
                || ownKeys(of: field.part).contains(where: task.names)
                ? .name : .none
        var wanted = isSecret ? .string(text) : field.value
        if mention != .value, !words(of: text).isEmpty {
            wanted = .string(Self.wildcard(words(of: text)))
        }
        var pattern = field.links.pattern(wanted)
        if let target, field.keys.contains("scaleTargetRef") {
            pattern = Array(field.links.dropLast()).pattern([
                "kind": .string(target.kind), "name": wanted,
            ])
        }
        // Always show a port in the goal's name, because a learner cannot guess the port.
        let nameStatesValue =
            (task.has(text) || field.value.int != nil && mention == .value) && text.count < 40
            || field.value.bool != nil
            || field.key.lowercased().hasSuffix("port")
        let label = name(of: field.links)
        var demand = goal(
            pattern,
            target.map { texts.uses($0) }
                ?? (nameStatesValue
                    ? texts.has(label, text.trimmed)
                    : texts.either("has \(label) with the right value", "的 \(label) 正确")))
        demand.reference = target
        var mistake = Mistake(
            text: texts.hasAnother(subject, label, than: text), mention: mention, demands: [demand])
        let other =
            field.links.value(in: before)
            ?? (isSecret ? .string(Base64.encode(Array("other".utf8))) : Self.other(than: field))
        mistake.edit = edit(field, [(field.links.pointer, other)], against: demand)
        mistake.isAlwaysAsked = target != nil || field.key == "schedule"
        return [mistake]
    }

    private func isStated(_ field: ObjectField, _ text: String) -> Bool {
        if field.value.bool != nil { return task.names(field.key) }
        if Self.isImplied(field, by: task) { return true }
        guard task.states(text) else { return false }
        // A task that says "3 replicas" specifies only `replicas`, even if another field also has the value 3.
        return field.value.int == nil || task.names(field.key)
            || !fields.contains { $0.value == field.value && task.names($0.key) }
    }

    /// Whether `task` describes the field's value in words, such as "headless" for `clusterIP: None`.
    private static func isImplied(_ field: ObjectField, by task: Wording) -> Bool {
        let terms = [
            "clusterIP=None": ["headless", "无头"],
            "parallelism=1": [
                "after the other", "after another", "at a time", "sequential", "依次", "逐个",
            ],
        ]
        return terms["\(field.key)=\(field.text)"]?.contains(where: task.hasPart) == true
    }

    /// Returns the words of `text`, such as a script, that also occur in the task. Empty if `text` is one word.
    private func words(of text: String) -> [String] {
        text.trimmed.contains(where: \.isWhitespace) ? task.sharedWords(with: text) : []
    }

    static func wildcard(_ words: [String]) -> String { "*" + words.map { $0 + "*" }.joined() }

    /// Returns another value for `field`. The API server may refuse it.
    private static func other(than field: ObjectField) -> Value {
        if let flag = field.value.bool { return .bool(!flag) }
        if let number = field.value.int { return Value(count: number + 1) }
        if field.key == "schedule" { return "7 7 7 7 *" }
        if field.text.hasPrefix("/") { return "/elsewhere" }
        let isAmount = !field.keys.contains("data") && field.key != "value"
        guard isAmount, let amount = Quantity(field.text) else { return "other" }
        return .string(Quantity(milli: amount.milliValue / 2, format: amount.format).description)
    }

    private func changesOfImage(_ field: ObjectField) -> [Mistake] {
        let repository = ObjectField.repository(of: field.text)
        let tag = String(field.text.dropFirst(repository.count + 1))
        let isTagNew =
            field.links.value(in: before).string.map(ObjectField.repository) == repository
        return [(repository, repository.parts(between: "/").last ?? ""), (field.text, tag)]
            .dropFirst(isTagNew ? 1 : 0).filter { !$1.isEmpty }.map { image, word in
                let isStated = task.hasAny(of: [word, image]) || task.hasPart(field.text)
                let demand = goal(
                    field.links.pattern(.string(image)),
                    texts.either("has the image \(image)", "使用镜像 \(image)"))
                var mistake = Mistake(
                    text: texts.hasAnother(subject, texts.either("image", "镜像"), than: image),
                    mention: isStated ? .value : .none, demands: [demand], isAlwaysAsked: true)
                let other =
                    image != repository ? repository : repository == "httpd" ? "nginx" : "httpd"
                mistake.edit = edit(field, [(field.links.pointer, .string(other))], against: demand)
                return mistake
            }
    }

    // MARK: - Goals and edits

    func goal(_ pattern: Value, _ predicate: String, isNegated: Bool = false) -> DraftGoal {
        var setting = Setting(pattern)
        setting.isNegated = isNegated
        return DraftGoal(
            rule: .state(subject.state(.sets(setting))), name: texts.about(subject, predicate))
    }

    func edit(
        _ anchor: ObjectField, _ changes: [(pointer: String, value: Value?)],
        against demand: DraftGoal
    ) -> Mistake.Edit? {
        demand.state.map {
            Mistake.Edit(subject: subject, anchor: anchor, changes: changes, original: $0)
        }
    }

    /// The keys in the path `way`, without structural keys such as `spec` and `template`.
    private func ownKeys(of way: [ObjectField.Link]) -> [String] {
        way.map(\.key).filter { !(ObjectField.frames + ["data", "resources"]).contains($0) }
    }

    private func itemName(of way: [ObjectField.Link]) -> String? {
        way.filter { $0.identity["image"] == nil }.compactMap { $0.identity.object?.first?.value }
            .last
            .map(JSONPath.text)
    }

    /// Returns how a goal's name refers to the field at the path `way`, such as "the variable COLOR".
    /// A label's key is left out unless the task mentions it, because the key may be the answer.
    func name(of way: [ObjectField.Link]) -> String {
        let keys = ownKeys(of: way)
        if way[0].key == "data" {
            return texts.either("the key \(way[way.count - 1].key)", "键 \(way[way.count - 1].key)")
        }
        if keys == ["name"] { return texts.either("the container name", "容器名称") }
        if keys.contains("env"), let variable = itemName(of: way) {
            return texts.either("the variable \(variable)", "变量 \(variable)")
        }
        if let map = ["labels", "annotations"].first(where: keys.contains), let key = keys.last {
            return texts.entry(of: map, key: task.has(key) ? key : nil)
        }
        return keys.suffix(3).joined(separator: ".") + (itemName(of: way).map { " (\($0))" } ?? "")
    }
}
