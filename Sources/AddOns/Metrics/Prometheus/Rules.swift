import API
import Encoding
import PromQL
import Simulation

/// Rules that are evaluated together, in their order.
struct RuleGroup: Sendable {
    let name: String
    let file: String
    let interval: Duration
    let rules: [Rule]

    init(_ entry: Value, file: String, every interval: Duration, _ simulation: Simulation) throws {
        name = try entry.having("name interval rules")["name"].string ?? ""
        self.file = file
        self.interval = try entry.duration("interval") ?? interval
        rules = try (entry["rules"].array ?? []).map { try Rule($0, simulation) }
    }

    func evaluate(_ store: Confined<SeriesStore>, at now: SimulatedInstant) {
        for (index, rule) in rules.enumerated() {
            let samples = rule.evaluate(store.value, at: now)
            store.value.write(samples, from: "\(file) \(name) \(index)", at: now.milliseconds)
        }
    }

    /// Whether later evaluations will repeat the result at `now`. The cluster must not have changed since `start`.
    ///
    /// - Parameter derived: The names of the metrics that the rules of all groups write.
    func outcome(
        _ store: SeriesStore, from start: SimulatedInstant, to now: SimulatedInstant,
        derived: [String]
    ) -> Routine.Outcome {
        let span = start.milliseconds...now.milliseconds
        guard rules.allSatisfy({ $0.isConstant(in: store, over: span, derived: derived) }) else {
            return .undecided
        }
        return .repeatsUntil(rules.compactMap(\.nextFiring).min() ?? .distantFuture)
    }

    var json: Value {
        [
            "name": .string(name), "file": .string(file), "rules": .array(rules.map(\.json)),
            "interval": .double(interval.inSeconds),
        ]
    }
}

/// A recording rule stores the result of its query. An alerting rule creates an alert for each
/// series of the result. The alert is pending at first, and fires after the duration `for`.
///
/// Differs: the templates of alerts know only `$labels.NAME` and `$value`.
struct Rule: Sendable {
    private struct Alert {
        let sample: Sample
        let since: SimulatedInstant
        let state: String
    }

    private let entry: Value
    private let name: String
    private let query: Query
    private let delay: Duration
    private let active: Confined<[Alert]>
    private let failure: Confined<String?>

    private var isAlerting: Bool { entry["alert"] != nil }

    init(_ entry: Value, _ simulation: Simulation) throws {
        self.entry = try entry.having("alert record expr for labels annotations")
        guard let name = (entry["alert"] ?? entry["record"]).string else {
            throw QueryError("one of 'record' or 'alert' must be set")
        }
        self.name = name
        do { query = try Query(entry["expr"]?.scalarText ?? "") } catch {
            throw QueryError("rule \(GoText.quoted(name)): could not parse expression: \(error)")
        }
        delay = try entry.duration("for") ?? .zero
        active = Confined(simulation, [])
        failure = Confined(simulation, nil)
    }

    var metric: String { isAlerting ? "ALERTS" : name }

    /// The earliest time at which a pending alert will fire.
    var nextFiring: SimulatedInstant? {
        active.value.filter { $0.state == "pending" }.map { $0.since.advanced(by: delay) }.min()
    }

    /// Whether the rule's result stays the same, because all of its inputs were constant during `span`.
    func isConstant(in store: SeriesStore, over span: ClosedRange<Int>, derived: [String]) -> Bool {
        // After passes are skipped, range selectors and derived metrics temporarily lack points. That gap could wrongly
        // resolve an active alert.
        query.isConstant(in: store, over: span)
            && (active.value.isEmpty || !query.readsRangeOrMetric(named: derived))
    }

    /// Returns the samples to store.
    func evaluate(_ store: SeriesStore, at now: SimulatedInstant) -> [Sample] {
        var samples: [Sample] = []
        do {
            samples = try query.evaluate(in: store, at: now.milliseconds).samples
            failure.value = nil
        } catch { failure.value = error.description }
        samples = samples.map {
            Sample(
                $0.labels.unnamed.merging(expanded("labels", $0)).merging([
                    isAlerting ? "alertname" : Labels.name: name
                ]), $0.value)
        }
        guard isAlerting else { return samples }
        let starts = Dictionary(active.value.map { ($0.sample.labels, $0.since) }) { $1 }
        active.value = samples.map { sample in
            let since = starts[sample.labels] ?? now
            return Alert(
                sample: sample, since: since,
                state: since.duration(to: now) >= delay ? "firing" : "pending")
        }
        return active.value.map {
            Sample($0.sample.labels.merging([Labels.name: metric, "alertstate": $0.state]), 1)
        }
    }

    private func expanded(_ field: String, _ sample: Sample) -> [String: String] {
        entry.textMap(field).mapValues { template in
            expand(template) {
                $0 == "$value"
                    ? PromText.number(sample.value)
                    : $0.hasPrefix("$labels.")
                        ? sample.labels[String($0.trimmingPrefix("$labels."))]
                        : "<\($0) is not supported by Kubarium>"
            }
        }
    }

    var alerts: [Value] {
        active.value.map {
            [
                "labels": $0.sample.labels.json,
                "annotations": Labels(expanded("annotations", $0.sample)).json,
                "state": .string($0.state),
                "activeAt": .string(CivilTime($0.since).rfc3339(fractionDigits: 9)),
                "value": .string(PromText.number($0.sample.value)),
            ]
        }
    }

    var json: Value {
        var json: Value = [
            "name": .string(name), "query": entry["expr"] ?? "",
            "health": failure.value == nil ? "ok" : "err",
            "type": isAlerting ? "alerting" : "recording",
        ]
        json["lastError"] = failure.value.map(Value.string)
        guard isAlerting else { return json }
        json["state"] = .string(
            ["firing", "pending"].first(where: active.value.map(\.state).contains) ?? "inactive")
        json["duration"] = .double(delay.inSeconds)
        for field in ["labels", "annotations"] { json[field] = Labels(entry.textMap(field)).json }
        json["alerts"] = .array(alerts)
        return json
    }
}

/// Replaces each `{{ NAME }}` in `template` with the result of `value(NAME)`.
func expand(_ template: String, _ value: (String) -> String) -> String {
    let parts = template.split(separator: "{{", omittingEmptySubsequences: false)
    return parts.dropFirst().reduce(into: String(parts.first ?? "")) { text, part in
        let halves = part.split(separator: "}}", maxSplits: 1, omittingEmptySubsequences: false)
        text += halves.count == 2 ? value(String(halves[0]).trimmed) + halves[1] : "{{" + part
    }
}
