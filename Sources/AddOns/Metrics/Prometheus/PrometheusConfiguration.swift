import Userland
import API
import Encoding
import Machine
import PromQL

/// `prometheus.yml` and the rule files that it names.
///
/// Differs: Prometheus refuses other fields of its configuration than those in `docs/reference/add-ons.md`, and
/// sends alerts to no Alertmanager.
struct PrometheusConfiguration: Sendable {
    var jobs: [ScrapeJob] = []
    var groups: [RuleGroup] = []

    init() {}

    init(at path: String, _ process: Process) throws {
        let file = try process.yaml(at: path).having("global rule_files scrape_configs")
        let global = try (file["global"] ?? [:]).having(
            "scrape_interval scrape_timeout evaluation_interval external_labels")
        let scraping = try global.duration("scrape_interval") ?? .seconds(60)
        let evaluating = try global.duration("evaluation_interval") ?? .seconds(60)
        jobs = try (file["scrape_configs"].array ?? []).map {
            try ScrapeJob($0, every: scraping, process)
        }
        guard Set(jobs.map(\.name)).count == jobs.count else {
            throw QueryError("found multiple scrape configs with the same job name")
        }
        for name in file.texts("rule_files") {
            let rules = try process.yaml(at: name.hasPrefix("/") ? name : "\(path)/../\(name)")
                .having("groups")
            groups += try (rules["groups"].array ?? []).map {
                try RuleGroup($0, file: name, every: evaluating, process.simulation)
            }
        }
    }
}

/// One entry of `relabel_configs`: changes the labels of a target, or drops it.
struct Relabeling: Sendable {
    private enum Action: String { case replace, keep, drop, labelmap, labeldrop, labelkeep }

    private let action: Action
    private let pattern: LinearPattern
    private let entry: Value

    init(_ entry: Value) throws {
        self.entry = try entry.having(
            "action source_labels separator regex target_label replacement")
        let name = entry["action"].string ?? "replace"
        guard let action = Action(rawValue: name) else {
            throw QueryError("the relabel action \(name) is not supported by Kubarium")
        }
        guard action != .replace || entry["target_label"] != nil else {
            throw QueryError(
                "relabel configuration for replace action requires 'target_label' value")
        }
        self.action = action
        pattern = try LinearPattern(whole: entry["regex"]?.scalarText ?? "(.*)")
    }

    func apply(to labels: Labels) -> Labels? {
        let source = entry.texts("source_labels").map { labels[$0] }.joined(
            separator: entry["separator"].string ?? ";")
        let replacement = entry["replacement"]?.scalarText ?? "$1"
        var result = labels
        switch action {
        case .keep, .drop: return pattern.matches(source) == (action == .keep) ? labels : nil
        case .labelkeep, .labeldrop:
            return labels.filter { pattern.matches($0) == (action == .labelkeep) }
        case .replace:
            if let text = pattern.expand(replacement, matching: source) {
                result[entry["target_label"].string ?? ""] = text
            }
        case .labelmap:
            for label in labels.pairs {
                guard let new = pattern.expand(replacement, matching: label.key) else { continue }
                result[new] = label.value
            }
        }
        return result
    }
}

extension Value {
    /// A YAML scalar such as `true` or `80`, as text.
    var scalarText: String { string ?? JSONWriter.text(self) }

    /// Returns this value if it is a map with only the fields in `known`, a space-separated list. Otherwise throws.
    func having(_ known: String) throws(QueryError) -> Value {
        guard object != nil || isNull else { throw QueryError("expected a map, got \(scalarText)") }
        if let other = object?.names.first(where: { !known.split(separator: " ").contains($0[...]) }
        ) {
            throw QueryError(
                "field \(other) is unknown or not supported by Kubarium; known here: \(known)")
        }
        return self
    }

    func texts(_ name: String) -> [String] { (self[name].array ?? []).map(\.scalarText) }

    func textMap(_ name: String) -> [String: String] {
        Dictionary((self[name].object ?? Object()).map { ($0, $1.scalarText) }) { $1 }
    }

    func duration(_ name: String) throws(QueryError) -> Duration? {
        guard let text = self[name]?.scalarText else { return nil }
        guard let milliseconds = PromText.duration(text) else {
            throw QueryError("not a valid duration string: \(GoText.quoted(text))")
        }
        return .milliseconds(milliseconds)
    }
}
