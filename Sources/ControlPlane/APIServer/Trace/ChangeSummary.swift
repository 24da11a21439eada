import API
import Encoding

/// Summarizes an update's relevant changes for the `why` command, in lines such as `spec.replicas: 1 -> 3`.
///
/// Unlike `ValueDiff` it leaves out bookkeeping, and it never shows the values of `data`.
enum ChangeSummary {
    private static let bookkeeping: Set<String> = [
        "managedFields", "resourceVersion", "generation", "observedGeneration", "annotations",
        "fullyLabeledReplicas", "terminatingReplicas", "hostIP", "hostIPs", "podIPs", "startTime",
        "containerStatuses", "initContainerStatuses",
    ]

    /// Describes the changes, one per line. The result is empty for a creation or a deletion.
    static func lines(_ old: Value?, _ new: Value?) -> [String] {
        old == nil || new == nil ? [] : lines(old, new, at: "")
    }

    private static func lines(_ old: Value?, _ new: Value?, at path: String) -> [String] {
        if old == new { return [] }
        if path == "data" { return ["data changed"] }
        if path == "status.conditions" { return conditions(old.array ?? [], new.array ?? []) }
        if old.object != nil || new.object != nil {
            let names =
                (new.object?.names ?? []) + (old.object?.names ?? []).filter { new[$0] == nil }
            return names.filter { !bookkeeping.contains($0) }.flatMap {
                lines(old[$0], new[$0], at: path.isEmpty ? $0 : "\(path).\($0)")
            }
        }
        if old.array != nil || new.array != nil {
            let left = old.array ?? []
            let right = new.array ?? []
            guard left.count == right.count else {
                return ["\(path): \(left.count) -> \(right.count) entries"]
            }
            return left.indices.flatMap { lines(left[$0], right[$0], at: "\(path)[\($0)]") }
        }
        let texts = [old, new].map { $0.map { GoText.json($0) } }
        return ["\(path): " + (texts[0].map { $0 + " -> " } ?? "") + (texts[1] ?? "unset")]
    }

    private static func conditions(_ old: [Value], _ new: [Value]) -> [String] {
        let text = { (item: Value) in "\(item["type"].string ?? "")=\(item["status"].string ?? "")"
        }
        let before = Set(old.map(text))
        let changed = new.map(text).filter { !before.contains($0) }
        return changed.isEmpty ? [] : ["conditions: " + changed.joined(separator: " ")]
    }
}
