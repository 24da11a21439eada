import Encoding
package import Phrases

/// A state of the cluster that a lab waits for or checks.
///
/// ```
/// pod/downward is Running
/// pod/downward in default is gone
/// configmap/shop has {.data.price} = 12
/// `kubectl exec downward -- cat /etc/downward/labels` shows foo="bar"
/// deployment/web kept {.status.availableReplicas} >= 3 since {.spec.template}
/// user/bob in team may only get,list pods
/// `kubectl auth can-i list pods --as=bob` prints yes
/// deployment/web runs nginx:1.29
/// pod/api can reach pod/db on 80
/// race/too-many-pods is broken
/// deployment/web sets spec.replicas to 3
/// service/* selects deployment/web
/// deployment/web works
/// deployment/web rolls out with at most 1 unavailable
/// ```
package struct StateCondition: Sendable, Hashable, CustomStringConvertible {
    package enum Test: Sendable, Hashable {
        /// The pod is in this phase with all containers ready, or the object has a true condition of this type.
        case isInState(String)
        /// The object exists.
        case exists
        /// The object does not exist.
        case isGone
        /// A JSONPath gives this text.
        case has(path: String, value: String)
        /// A command on the master shows a line with this text.
        case shows(String)
        /// A command's whole output fits this pattern.
        case prints(String)
        /// A container of the pod, or of the workload's template, has this image under any of its names.
        case runs(image: String)
        /// The number at `path` has stayed within `bound` ever since the last change to the field `since`.
        case kept(path: String, bound: Bound, since: String)
        /// The user or group has only these permissions.
        case mayOnly([Permission])
        /// The network policies allow, or block, these connections.
        case connections(Connections)
        /// The learner has reached this goal in the puzzle whose file has the text `source`.
        case puzzle(PuzzleGoal, source: String)
        /// The object has this setting, written in any equivalent way.
        case sets(Setting)
        /// The object's selector matches the pods of this workload.
        case selects(kind: String, name: String)
        /// All pods of the workload stay ready, or the Service leads to pods that accept connections.
        case works
        /// At most this many pods were unavailable during the Deployment's last rollout.
        case rollsOut(mostUnavailable: Int)
        /// A command typed at a terminal gives this result. This is allowed only in a test.
        case gives(Demonstration)
    }

    /// A limit for a number.
    package enum Bound: Sendable, Hashable, CustomStringConvertible {
        case atLeast(Int)
        case atMost(Int)

        func admits(_ number: Int) -> Bool {
            switch self {
            case .atLeast(let least): number >= least
            case .atMost(let most): number <= most
            }
        }

        package var description: String {
            switch self {
            case .atLeast(let least): ">= \(least)"
            case .atMost(let most): "<= \(most)"
            }
        }
    }

    /// The kind as typed after kubectl: `pod`, `po`, `configmap`. Empty for a command or connections.
    package var kind: String
    /// The object's name. `*` matches any one object of the kind.
    package var name: String
    package var namespace: String
    /// The command line, for `shows` and `prints`.
    package var command: String
    /// Definitions of shell functions that the command can call.
    package var functions = ""
    package var test: Test
    /// Whether the check uses Kubarium's own credentials and programs, and changes no files.
    /// Otherwise the command runs in the learner's environment.
    package var isIndependent = false
    /// Whether the condition holds when its step opens, and must keep holding.
    package var isGuard = false

    /// For a *test*, the commands to type before the check; otherwise nil. A test is a condition
    /// that is checked on a copy of the cluster.
    package var preparation: [[String]]?

    /// Whether the condition is checked on a copy of the cluster.
    package var isTest: Bool { preparation != nil }

    /// The pattern of `prints` for an empty output.
    package static let nothing = "nothing"

    package init(
        kind: String = "", name: String = "", namespace: String = "default", command: String = "",
        test: Test
    ) {
        self.kind = kind
        self.name = name
        self.namespace = namespace
        self.command = command
        self.test = test
    }

    /// Parses a condition; nil if the text is not valid.
    package init?(parsing text: some StringProtocol) {
        let text = String(text).trimmed
        if text.hasPrefix("`") {
            guard let parts = text.wholeMatch(of: /`(.+?)` (shows|prints) (.+)/) else { return nil }
            let wanted = String(parts.3)
            self.init(
                command: String(parts.1),
                test: parts.2 == "shows" ? .shows(wanted) : .prints(wanted))
            return
        }
        if let connections = Connections(parsing: text) {
            self.init(test: .connections(connections))
            return
        }
        guard let object = text.split(separator: " ").first,
            let slash = object.firstIndex(of: "/"), slash != object.startIndex
        else { return nil }
        let name = String(object[object.index(after: slash)...])
        guard !name.isEmpty else { return nil }
        self.init(kind: String(object[..<slash]), name: name, test: .exists)
        var rest = String(text.dropFirst(object.count)).trimmed
        if kind == PuzzleGoal.kind {
            guard let goal = PuzzleGoal(rawValue: rest) else { return nil }
            test = .puzzle(goal, source: "")
            return
        }
        if rest.hasPrefix("in ") {
            let words = rest.split(separator: " ", maxSplits: 2).map(String.init)
            guard words.count == 3 else { return nil }
            namespace = words[1]
            rest = words[2]
        }
        guard let test = Self.test(rest) else { return nil }
        self.test = test
    }

    private static func test(_ text: String) -> Test? {
        if text.hasPrefix("is ") {
            let word = String(text.dropFirst(3)).trimmed
            guard !word.isEmpty, !word.contains(" ") else { return nil }
            switch word {
            case "gone": return .isGone
            case "there": return .exists
            default: return .isInState(word)
            }
        }
        if text.hasPrefix("has "), let parts = text.dropFirst(4).splitOnce(" = ") {
            return .has(path: parts.0.trimmed, value: parts.1.trimmed)
        }
        if let kept = text.wholeMatch(of: /kept (\{.+\}) ([<>])= (\d+) since (\{.+\})/),
            let number = Int(kept.3)
        {
            let bound: Bound = kept.2 == ">" ? .atLeast(number) : .atMost(number)
            return .kept(path: String(kept.1), bound: bound, since: String(kept.4))
        }
        if let image = text.wholeMatch(of: /runs (\S+)/) { return .runs(image: String(image.1)) }
        if let setting = Setting(parsing: text) { return .sets(setting) }
        if let target = text.wholeMatch(of: /selects (\w+)\/(\S+)/) {
            return .selects(kind: String(target.1), name: String(target.2))
        }
        if text == "works" { return .works }
        if let most = text.wholeMatch(of: /rolls out with at most (\d+) unavailable/) {
            return Int(most.1).map(Test.rollsOut)
        }
        if let rights = text.wholeMatch(of: /may only (.+)/) {
            let parts = String(rights.1).parts(between: "; ")
            let permissions = parts.compactMap(Permission.init(parsing:))
            return permissions.count == parts.count ? .mayOnly(permissions) : nil
        }
        return nil
    }

    /// Whether the condition only limits how a task may be solved. Such a condition may hold from the start.
    package var isRestriction: Bool {
        switch test {
        case .kept, .mayOnly, .connections, .rollsOut: true
        case .isInState, .exists, .isGone, .has, .shows, .prints, .runs, .puzzle, .sets, .selects,
            .works, .gives:
            false
        }
    }

    /// Returns the expected and the actual state, given the `reason` why the condition does not
    /// hold. For `prints`, neither text includes the command.
    package func comparison(_ reason: Phrase, in language: Language) -> (
        expected: String, found: String
    ) {
        let found = reason.text(in: language)
        guard case .prints(let pattern) = test else {
            return (
                language == .chinese ? chinese : english,
                found.replacing(" still has ", with: " has ")
            )
        }
        return (pattern, String(found.trimmingPrefix(printing("").text(in: language))))
    }

    /// Returns the failure reason for a missing `object`, such as `pod/web`.
    package static func absence(of object: String) -> Phrase {
        Phrase("there is no \(object)", "\(object) 不存在")
    }

    func printing(_ output: String) -> Phrase {
        Phrase("`\(command)` prints \(output)", "`\(command)` 输出 \(output)")
    }

    package var description: String {
        let object = "\(kind)/\(name)" + (namespace == "default" ? "" : " in \(namespace)")
        switch test {
        case .isInState(let word): return "\(object) is \(word)"
        case .exists: return "\(object) is there"
        case .isGone: return "\(object) is gone"
        case .has(let path, let value): return "\(object) has \(path) = \(value)"
        case .shows(let text): return "`\(command)` shows \(text)"
        case .prints(let pattern): return "`\(command)` prints \(pattern)"
        case .runs(let image): return "\(object) runs \(image)"
        case .kept(let path, let bound, let since):
            return "\(object) kept \(path) \(bound) since \(since)"
        case .mayOnly(let permissions):
            return "\(object) may only " + permissions.map(\.description).joined(separator: "; ")
        case .connections(let connections): return connections.description
        case .puzzle(let goal, _): return "\(object) \(goal.rawValue)"
        case .sets(let setting): return "\(object) \(setting)"
        case .selects(let kind, let name): return "\(object) selects \(kind)/\(name)"
        case .works: return "\(object) works"
        case .rollsOut(let most): return "\(object) rolls out with at most \(most) unavailable"
        case .gives(let demonstration):
            return "run " + demonstration.input.joined(separator: "\n  ")
        }
    }

    private var english: String {
        guard case .kept(let path, let bound, let since) = test else { return description }
        return "\(path) of \(kind)/\(name) has been \(bound) ever since the last change of \(since)"
    }

    private var chinese: String {
        let object = (namespace == "default" ? "" : "\(namespace) 中的 ") + "\(kind)/\(name)"
        switch test {
        case .isInState(let word): return "\(object) 处于 \(word) 状态"
        case .exists: return "\(object) 存在"
        case .isGone: return "\(object) 不存在"
        case .has(let path, let value): return "\(object) 的 \(path) 为 \(value)"
        case .shows(let text): return "`\(command)` 显示 \(text)"
        case .prints(let pattern): return printing(pattern).text(in: .chinese)
        case .runs(let image): return "\(object) 运行 \(image)"
        case .kept(let path, let bound, let since):
            return "自 \(since) 上次变化以来，\(object) 的 \(path) 始终 \(bound)"
        case .mayOnly(let permissions):
            let parts = permissions.map { permission in
                let lists = [permission.verbs, permission.resources].map {
                    $0.joined(separator: "、")
                }
                return "在 \(permission.namespace ?? namespace) 中 \(lists.joined(separator: " "))"
            }
            return "\(name) 只能" + parts.joined(separator: "；")
        case .connections(let connections): return connections.sentence.text(in: .chinese)
        case .puzzle(let goal, _): return "\(object) \(goal.chinese)"
        case .sets(let setting): return "\(object) \(setting.demand.text(in: .chinese))"
        case .selects(let kind, let name): return "\(object) 选中 \(kind)/\(name)"
        case .works: return "\(object) 正常工作"
        case .rollsOut(let most): return "\(object) 更新期间最多有 \(most) 个 Pod 不可用"
        case .gives(let demonstration): return "`\(demonstration.input[0])` 给出正确的结果"
        }
    }
}

/// Parses a duration such as `30s`, `2m`, `1h30m` or `500ms`. Returns nil for any other text, including empty text.
package func parseDuration(_ text: some StringProtocol) -> Duration? {
    var total: Duration = .zero
    var rest = Substring(text)
    guard !rest.isEmpty else { return nil }
    while !rest.isEmpty {
        let digits = rest.prefix { $0.isASCII && $0.isNumber }
        guard let number = Int(digits), number <= 1_000_000 else { return nil }
        rest = rest.dropFirst(digits.count)
        let unit = rest.prefix { $0.isLetter }
        rest = rest.dropFirst(unit.count)
        switch unit {
        case "ms": total += .milliseconds(number)
        case "s": total += .seconds(number)
        case "m": total += .seconds(number * 60)
        case "h": total += .seconds(number * 3600)
        case "d": total += .seconds(number * 86_400)
        default: return nil
        }
    }
    return total
}

extension String {
    /// Whether the text matches `pattern`, in which `*` matches any text.
    package func fits(wildcard pattern: String) -> Bool {
        let pieces = pattern.parts(between: "*")
        guard pieces.count > 1, let first = pieces.first, let last = pieces.last else {
            return self == pattern
        }
        guard hasPrefix(first) else { return false }
        var rest = dropFirst(first.count)
        for piece in pieces.dropFirst().dropLast() where !piece.isEmpty {
            guard let found = rest.firstRange(of: piece) else { return false }
            rest = rest[found.upperBound...]
        }
        return rest.hasSuffix(last)
    }
}
