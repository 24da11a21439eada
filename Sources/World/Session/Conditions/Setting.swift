package import API
import ContainerRuntime
import Encoding
package import Phrases
import Simulation

/// A field that an object must set, or must not set. All equivalent ways to write the field are recognized.
///
/// ```
/// sets spec.replicas to 3
/// sets spec.template.spec.containers.readinessProbe
/// sets spec.containers.env to {"name":"COLOR","value":"blue"}
/// sets no spec.taints to {"key":"gpu"}
/// ```
/// A list matches if any of its items matches. An object matches even if it has additional members. The setting is
/// compared with the object's `EffectiveFields`.
package struct Setting: Sendable, Hashable, CustomStringConvertible {
    package let keys: [String]
    /// The expected value; nil if any value is accepted. In a string, `*` matches any text.
    package private(set) var value: Value?
    package var isNegated = false

    /// How many characters of a value a message quotes.
    private static let longestQuote = 120

    /// Creates a setting from `pattern`, which is a partial object. An empty object matches any value.
    package init(_ pattern: Value) {
        var keys: [String] = []
        var rest = pattern
        while let members = rest.object, members.count == 1,
            members[0].name.wholeMatch(of: /\w+/) != nil
        {
            keys.append(members[0].name)
            rest = members[0].value
        }
        self.keys = keys
        value = rest == [:] ? nil : rest
    }

    init?(parsing text: String) {
        guard let match = text.wholeMatch(of: /sets (no )?(\w+(?:\.\w+)*)(?: to (.+))?/) else {
            return nil
        }
        keys = String(match.2).parts(between: ".")
        if let written = match.3.map(String.init) {
            let json = try? JSONParser.parse(written)
            if json == nil, written.starts(with: /[{\["]/) { return nil }
            value = json ?? .string(written)
        }
        isNegated = match.1 != nil
    }

    package var description: String {
        "sets " + (isNegated ? "no " : "") + keys.joined(separator: ".")
            + (value.map { " to " + Self.json($0) } ?? "")
    }

    /// Returns the setting with `new` in place of each value that is `old`.
    package func replacing(_ old: Value, with new: Value) -> Setting {
        func replaced(_ value: Value) -> Value {
            value == old
                ? new
                : value.object.map { .object(Object($0.map { ($0.name, replaced($0.value)) })) }
                    ?? value
        }
        var setting = self
        setting.value = value.map(replaced)
        return setting
    }

    // MARK: - Comparing

    /// Whether every object that has this setting also has `other`.
    package func implies(_ other: Setting) -> Bool {
        let least = keys.reversed().reduce(value ?? [:]) { .object(Object([($1, $0)])) }
        return !isNegated && !other.isNegated && other.difference(from: least) == nil
    }

    /// Returns the end of a sentence about `object`, such as "has `replicas: 1`"; nil if the object has the setting.
    func difference(from object: Value) -> Phrase? {
        let found = keys.reduce([object]) { values, key in
            values.compactMap { Self.member(key, of: $0) }.flatMap { $0.array ?? [$0] }
        }
        let matching = found.filter { Self.matches($0, value ?? [:], key: keys.last ?? "") }
        if matching.isEmpty == isNegated { return nil }
        if found.isEmpty { return Phrase("has no `\(label)`", "没有 `\(label)`") }
        var seen: Set<String> = []
        let quoted = (isNegated ? matching : found).map {
            "`\(text(of: Self.part(of: $0, like: value)))`"
        }.filter { seen.insert($0).inserted }
        return Phrase(
            "has \(quoted.joined(separator: " and "))", "有 \(quoted.joined(separator: "、"))")
    }

    /// Returns the member `key` of `object`. In a quota, `requests.cpu` means `cpu`, and `count/pods` means `pods`.
    private static func member(_ key: String, of object: Value) -> Value? {
        let plain = String(key.trimmingPrefix("requests.").trimmingPrefix("count/"))
        return object[key] ?? object[plain] ?? object["requests." + plain]
            ?? object["count/" + plain]
    }

    private static func matches(_ found: Value, _ wanted: Value, key: String) -> Bool {
        if let all = wanted.array { return all.allSatisfy { matches(found, $0, key: key) } }
        if let items = found.array { return items.contains { matches($0, wanted, key: key) } }
        if let members = wanted.object {
            return members.allSatisfy { member in
                Self.member(member.name, of: found).map {
                    matches($0, member.value, key: member.name)
                } == true
            }
        }
        let text = JSONPath.text(found).trimmed
        let pattern = JSONPath.text(wanted).trimmed
        switch key {
        case _ where found == EffectiveFields.anyValue: return true
        case "image": return ImageReference(text)?.fits(pattern) == true
        case "schedule": return runs(of: text) == runs(of: pattern)
        case _ where text.fits(wildcard: pattern): return true
        default:
            return key.contains(/cpu|memory|storage|hugepages|sizeLimit|averageValue/)
                && Quantity(text) != nil && Quantity(text) == Quantity(pattern)
        }
    }

    /// Returns the next run of `schedule` for many sample instants. The samples cover all hours and days of a year.
    private static func runs(of schedule: String) -> [SimulatedInstant?] {
        let parsed = try? CronSchedule(schedule)
        return stride(from: 0, to: 366 * 86_400, by: 25_980).map {
            parsed?.next(after: SimulatedInstant(secondsSinceEpoch: $0))
        }
    }

    // MARK: - Sentences

    /// The last keys of the path, which identify the field in messages: `resources.limits.cpu`.
    package var label: String {
        let start = keys.dropLast().lastIndex { ["spec", "containers", "metadata"].contains($0) }
        // In messages, show the manifest's field (`command`) instead of the derived one (`commandLine`).
        let usual = [
            "commandLine": "command", "mounts": "volumeMounts",
            "requiredNodeLabels": "nodeSelector",
        ]
        return keys[(start.map { $0 + 1 } ?? 0)...].map { usual[$0] ?? $0 }.joined(separator: ".")
    }

    /// The end of a sentence that says what is wanted, such as "should have `replicas: 3`".
    package var demand: Phrase {
        let wanted =
            value.map {
                keys.last == "schedule"
                    ? text(of: $0) : text(of: $0).replacing(/\*|\{\}/, with: "...")
            } ?? label
        return isNegated
            ? Phrase("should not have `\(wanted)`", "不应有 `\(wanted)`")
            : Phrase("should have `\(wanted)`", "应有 `\(wanted)`")
    }

    private func text(of value: Value) -> String {
        let text = Self.flowStyle(value)
        return "\(label): \(text.prefix(Self.longestQuote))"
            + (text.count > Self.longestQuote ? "..." : "")
    }

    /// Returns `found` with only the members that `wanted` has.
    private static func part(of found: Value, like wanted: Value?) -> Value {
        if let items = found.array { return .array(items.map { part(of: $0, like: wanted) }) }
        guard let members = found.object, let wanted, wanted.object?.isEmpty == false else {
            return found
        }
        let shared = members.filter { wanted[$0.name] != nil }
        // If a member is missing, show the whole object: the object may have `value` instead of `valueFrom`.
        return shared.count < wanted.object?.count ?? 0
            ? found
            : .object(Object(shared.map { ($0.name, part(of: $0.value, like: wanted[$0.name])) }))
    }

    /// Returns `value` on one line, as YAML's flow style has it: `{name: COLOR, value: blue}`.
    package static func flowStyle(_ value: Value) -> String {
        switch value {
        case .array(let items): "[" + items.map(flowStyle).joined(separator: ", ") + "]"
        case .object(let members):
            "{" + members.map { "\($0.name): \(flowStyle($0.value))" }.joined(separator: ", ") + "}"
        default: JSONPath.text(value).trimmed.replacing("\n", with: "\\n")
        }
    }

    private static func json(_ value: Value) -> String {
        String(decoding: JSONWriter.compact(value), as: UTF8.self)
    }
}

extension ImageReference {
    /// Whether this is the image `wanted`, under any of its names. Without a tag or digest, `wanted` matches all tags.
    func fits(_ wanted: String) -> Bool {
        let namesVersion = wanted.parts(between: "/").last?.hasPart(":") == true
        let image = ImageReference(wanted)
        return namesVersion ? self == image : repository == image?.repository
    }
}
