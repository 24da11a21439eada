import API
import Diagnosis
import Encoding
import Phrases
import Simulation

/// Formats the report as JSON. `docs/learn/what-if.md` describes the fields.
extension Report {
    /// Returns the report as JSON.
    ///
    /// - Parameter command: The user's `what-if` command line, from which the report builds
    ///   commands for inspecting a finding. Nil if the command cannot be repeated.
    package func json(command: String?) -> String {
        let value: Value = [
            "simulation": true,
            "assumptions": Value(texts: assumptions.map { $0.text(in: setup.language) }),
            "findings": Value(count: findingCount),
            "summary": .array(findingsByCause.map(value)),
            "notJudged": .array(unjudgedByReason.map(value)),
            "podsWithData": .array(dataRemarks.map(value)),
            "workloadsWithRecreate": .array(recreateRemarks.map(value)),
            "results": .array(shownRows.map { result($0, command: command) }),
            "patches": .array(patches.map(value)),
        ]
        return String(decoding: JSONWriter.pretty(value, indent: 2), as: UTF8.self) + "\n"
    }

    private func result(_ row: Row, command: String?) -> Value {
        let impact = row.impact
        let head: Value = [
            "service": .string(impact.target),
            "event": impact.event.map { .string($0.rawValue) } ?? .null,
        ]
        var result = head.overlaid(with: figures(impact))
        result["remedies"] = Value(texts: row.remedies.map(\.rawValue))
        result["patched"] = row.patched.map(figures)
        if impact.hasTrouble, let command {
            result["open"] = .string("\(command) --open \(impact.place)")
        }
        return result
    }

    private func figures(_ impact: Impact) -> Value {
        [
            "finding": .bool(impact.isFinding), "failed": Value(count: impact.failed),
            "outageMillis": Self.millis(impact.outage),
            "longestOutageMillis": Self.millis(impact.longestOutage),
            "recovered": .bool(!impact.isLasting),
            "cause": .string(impact.explanation.text(in: setup.language)),
        ]
    }

    private static func millis(_ duration: Duration) -> Value {
        Value(count: Int((duration / .milliseconds(1)).rounded(.up)))
    }

    private func value(_ entry: SummaryEntry) -> Value {
        [
            "subjects": Value(texts: entry.subjects),
            "text": .string(entry.text.text(in: setup.language)),
        ]
    }

    private func value(_ patch: WorkloadPatch) -> Value {
        [
            "workload": .string(patch.workload.item.title),
            "namespace": .string(patch.workload.item.namespace),
            "remedies": .array(
                patch.remedies.map { ["name": .string($0.rawValue), "lab": Value(count: $0.lab)] }),
            "documents": .array(patch.documents),
        ]
    }
}
