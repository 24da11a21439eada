import API
import Encoding

/// Formats the differences between two objects as lines, such as `+ spec.priority: 0`.
///
/// Fields are compared by name, and list items by position. If a list only gained items, the diff shows those items.
enum ValueDiff {
    static func lines(_ old: Value, _ new: Value) -> [String] {
        var lines: [String] = []
        compare(old, new, at: "", into: &lines)
        return lines
    }

    private static func compare(
        _ old: Value?, _ new: Value?, at path: String, into lines: inout [String]
    ) {
        guard old != new else { return }
        switch (old, new) {
        case (.object(let left)?, .object(let right)?):
            let before = left.searchable
            let after = right.searchable
            for name in left.names + right.names.filter({ before[$0] == nil }) {
                let child = path.isEmpty ? name : "\(path).\(name)"
                compare(before[name], after[name], at: child, into: &lines)
            }
        case (.array(let left)?, .array(let right)?):
            for index in 0..<max(left.count, right.count) {
                compare(
                    index < left.count ? left[index] : nil,
                    index < right.count ? right[index] : nil, at: "\(path)[\(index)]", into: &lines)
            }
        default:
            if let old { lines.append("- \(path): \(GoText.json(old))") }
            if let new { lines.append("+ \(path): \(GoText.json(new))") }
        }
    }
}
