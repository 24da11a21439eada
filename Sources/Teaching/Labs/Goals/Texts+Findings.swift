import Encoding
import Phrases
import Session
import Transcript

/// Sentences that describe the actual state when a goal is not met. A method returns nil if no
/// sentence would help the learner.
///
/// These sentences never show a goal's rule. `Texts+Effects` and `StateCondition.comparison`
/// describe the rules for `check --all`.
extension Texts {
    /// A value is quoted in a sentence only if it has at most this many characters.
    private static let longestFinding = 100

    /// Returns the first line of the reply to `check` when the step is not done.
    package func notYet(_ what: String) -> String {
        Phrase("Not yet: ", "尚未达成：")[language] + closed(what)
    }

    /// Puts a "not reached" label before a goal's name. The name alone, such as "The price is 12",
    /// would read as if it were true.
    func notReached(_ goal: String) -> String {
        Phrase("Not yet reached: ", "尚未达成：")[language] + closed(goal)
    }

    func alsoOpen(_ names: [String]) -> String {
        Phrase("Also open: ", "同样尚未达成：")[language]
            + closed(names.joined(separator: Phrase("; ", "；")[language]))
    }

    package var mayAskForHint: String {
        Phrase("For a hint, type: hint", "需要提示，请输入：hint")[language]
    }

    package var checkerHasFailed: String {
        notYet(Phrase("this step's checker has failed", "本步骤的检查脚本没有通过")[language])
    }

    /// Returns `text` with a full stop at its end, unless `text` already ends a sentence.
    func closed(_ text: String) -> String {
        text.last.map(".!?。！？".contains) == true ? text : text + Phrase(".", "。")[language]
    }

    // MARK: - Objects

    /// Returns the object's kind and name for use in a sentence, such as "pod `web`".
    package func named(_ object: NamedObject) -> String {
        "\(Phrase(object.noun, object.kind)[language]) `\(object.name)`"
    }

    package func thereIsNo(_ object: NamedObject) -> String {
        object.namespace.isEmpty
            ? Phrase("There is no \(named(object)).", "没有 \(named(object))。")[language]
            : Phrase(
                "There is no \(named(object)) in the namespace `\(object.namespace)`.",
                "命名空间 `\(object.namespace)` 中没有 \(named(object))。")[language]
    }

    /// Describes how an existing object differs from `state`. `found` is the value that the state's
    /// rule has found.
    func instead(of state: StateCondition, found: String, in view: any ClusterView) -> String? {
        switch state.test {
        case .prints: return output(found)
        case .mayOnly, .connections, .puzzle: return atTheMoment(found)
        case .has(let path, _):
            let field = FieldReference(
                kind: state.kind, name: state.name, namespace: state.namespace,
                path: String(path.dropFirst().dropLast()))
            guard !field.path.contains("{"), let values = view.cachedValues(of: field) else {
                return nil
            }
            return self.field(field, having: values.joined(separator: " "))
        case .kept(let path, _, _):
            guard let object = NamedObject(state) else { return nil }
            // Read a missing number as 0, because Kubernetes omits a count of zero from an object.
            let count = found.split(separator: " ").last.flatMap { Int($0) } ?? 0
            let setting = "`\(Self.key(of: String(path.dropLast()))): \(count)`"
            return Phrase(
                "At one point, the \(named(object)) had \(setting).",
                "\(named(object)) 曾经是 \(setting)。")[language]
        case .runs:
            guard let object = NamedObject(state) else { return nil }
            let spec = object.kind == "Pod" ? ".spec" : ".spec.template.spec"
            let images = object.values(at: spec + ".containers[*].image", in: view) ?? []
            let list = images.map { "`\($0)`" }.joined(separator: Phrase(" and ", " 和 ")[language])
            return images.isEmpty
                ? nil
                : Phrase(
                    "The \(named(object)) runs \(list).", "\(named(object)) 运行的是 \(list)。"
                )[language]
        case .isGone:
            return NamedObject(state).map {
                Phrase("The \(named($0)) still exists.", "\(named($0)) 仍然存在。")[language]
            }
        case .sets where !isMissing(state, found: found):
            return closed("\(subject(of: state)) \(found)")
        case .gives: return Demonstration.finding(in: found, language)
        case .selects, .works, .rollsOut: return capitalized(found)
        case .isInState where state.isTest: return capitalized(found)
        case .exists, .isInState, .shows, .sets: return nil
        }
    }

    /// Returns a sentence that gives `value` as the current value of `field`.
    func field(_ field: FieldReference, having value: String) -> String? {
        guard Self.isQuotable(value) else { return nil }
        guard let object = NamedObject(field) else {
            return switch field.path {
            case ".leader" where value != "none":
                Phrase("The leader is \(value).", "当前的领导者是 \(value)。")[language]
            case ".members":
                Phrase(
                    "The members are \(value.replacing(",", with: ", ")).", "当前的成员是 \(value)。"
                )[language]
            default: nil
            }
        }
        let setting = "`\(Self.key(of: field.path)): \(value)`"
        return Phrase(
            "The \(named(object)) has \(setting).", "\(named(object)) 现在是 \(setting)。")[language]
    }

    /// Returns a sentence that quotes the output of a goal's check command. Returns nil if the
    /// output is just "yes", "no" or an error message, because that would not help the learner.
    private func output(_ text: String) -> String? {
        let bare = [StateCondition.nothing, "yes", "no", "没有输出", "是", "否"]
        guard Self.isQuotable(text), !bare.contains(text), !text.lowercased().hasPart("error")
        else { return nil }
        return atTheMoment(text)
    }

    private func atTheMoment(_ text: String) -> String {
        Phrase("At the moment: ", "目前：")[language] + closed(text)
    }

    private static func isQuotable(_ text: String) -> Bool {
        !text.isEmpty && text.count <= longestFinding && !text.contains(where: "{\n".contains)
    }

    /// Returns the last key of a path, such as `price` for `.data.price`.
    static func key(of path: String) -> String {
        let keys = path.replacing(#"\."#, with: "\n").parts(between: ".").map { key in
            String(key.prefix { $0 != "[" }).replacing("\n", with: ".")
        }
        return keys.last { Int($0) == nil } ?? path
    }

    // MARK: - Commands

    /// Returns a sentence that says how the learner's command differed from the command that a goal
    /// requires.
    func sentence(_ miss: EffectPattern.NearMiss) -> String? {
        let value = miss.found.value
        guard Self.isQuotable(value) else { return nil }
        switch miss.found.field {
        case .status:
            return Phrase(
                "Your request was answered with \(value).", "你的请求得到的状态码是 \(value)。")[language]
        case .user:
            return Phrase(
                "The API server saw you as the user `\(value)`.", "API 服务器认定的用户是 `\(value)`。"
            )[language]
        case .refusedBy where value == "authentication":
            return Phrase(
                "The API server did not accept your credentials.", "API 服务器不接受你的凭据。")[language]
        case .refusedBy where value == "none":
            return Phrase(
                "The API server did not refuse your request.", "API 服务器没有拒绝你的请求。")[language]
        case .namespace:
            return Phrase(
                "Your command used the namespace `\(value)`.", "你的命令用的是命名空间 `\(value)`。")[language]
        case .verified where value == "false":
            return Phrase(
                "Your command did not verify the server's certificate.", "你的命令没有验证服务器的证书。"
            )[language]
        case .dryRun where value == "true":
            return Phrase("That was only a dry run.", "那只是一次试运行。")[language]
        case .running where value == "false":
            return Phrase(
                "Your program has ended, but it must keep running.", "你的程序已经结束，但它需要持续运行。")[language]
        case .via where value == "none":
            return Phrase(
                "Your request did not go through `kubectl proxy`.", "你的请求没有经过 `kubectl proxy`。"
            )[language]
        case .value:
            return Phrase(
                "Your command used the value `\(value)`.", "你的命令用的值是 `\(value)`。")[language]
        case .to, .endpoint, .host:
            return Phrase("Your command went to `\(value)`.", "你的命令访问的是 `\(value)`。")[language]
        case .outcome: return outcome(value)
        case .sends, .sets: return setting(miss.found)
        case .pod:
            return miss.wanted.literal?.splitOnce("/").map {
                Phrase("You ran that outside the pod `\($1)`.", "你是在 Pod `\($1)` 之外运行的。")[language]
            }
        case .container, .from:
            return miss.wanted.literal.flatMap { wanted in
                value == "none"
                    ? nil
                    : Phrase(
                        "You ran that on `\(value)`, not on `\(wanted)`.",
                        "你是在 `\(value)` 上运行的，而不是在 `\(wanted)` 上。")[language]
            }
        default: return nil
        }
    }

    private func outcome(_ outcome: String) -> String? {
        switch outcome {
        case "refused": Phrase("Your attempt was refused.", "你的尝试被拒绝了。")[language]
        case "timed-out": Phrase("Your attempt timed out.", "你的尝试超时了。")[language]
        case "not-found":
            Phrase("The name that you looked up was not found.", "你查询的名称不存在。")[language]
        case "unreachable", "failed": Phrase("Your attempt failed.", "你的尝试失败了。")[language]
        default: nil
        }
    }

    /// Returns a sentence about the value that the learner's command sent or set in a field, or
    /// about the absence of that field.
    private func setting(_ found: EffectPattern.Condition) -> String? {
        if found.isNegated {
            guard !found.value.contains("*") else { return nil }
            let key = Self.key(of: found.value)
            return Phrase("Your change had no `\(key)`.", "你的修改里没有 `\(key)`。")[language]
        }
        guard let (path, value) = found.value.splitOnce("="), !value.isEmpty else { return nil }
        let setting = "`\(Self.key(of: path)): \(value)`"
        return Phrase("Your change had \(setting).", "你的修改里是 \(setting)。")[language]
    }

    func sentence(_ lapse: FactSheet.Lapse) -> String {
        let text = lapsed(by: lapse)
        return closed(text.prefix(1).uppercased() + text.dropFirst())
    }

    func broken(by command: String) -> String {
        Phrase("You broke it with `\(command)`.", "是 `\(command)` 破坏了它。")[language]
    }
}
