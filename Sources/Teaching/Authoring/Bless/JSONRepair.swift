import Labs
import API
import Transcript

/// Updates the JSON that a lab's transcript expects, so that it matches the actual output.
/// Placeholders for varying text are kept wherever they still match.
///
/// If the output has a member that the expected object lacks, the member is added. It is not added
/// if the expected object contains `"...": "..."`, which allows any further members.
struct JSONRepair {
    private let expected: [String]

    init(_ expected: [String]) { self.expected = expected }

    /// Returns the updated JSON as lines, or nil if the expected text or `output` is not JSON.
    func repaired(to output: [String]) -> [String]? {
        guard let wanted = try? JSONParser.parse(expected.joined(separator: "\n")),
            let found = try? JSONParser.parse(output.joined(separator: "\n"))
        else { return nil }
        // Keep the output's indentation: kubectl uses four spaces, and the API server two.
        let indent = output.lazy.map { $0.prefix { $0 == " " }.count }.first { $0 > 0 } ?? 2
        let bytes = JSONWriter.pretty(repaired(wanted, found), indent: indent, escapesHTML: false)
        return String(decoding: bytes, as: UTF8.self).split(separator: "\n").map(String.init)
    }

    private func repaired(_ wanted: Value, _ found: Value) -> Value {
        switch (wanted, found) {
        case (.object(let wanted), .object(let found)): .object(members(wanted, found))
        case (.array(let wanted), .array(let found)): .array(items(wanted, found))
        case (.string(let pattern), .string(let text)): .string(string(pattern, text))
        default: literal(found)
        }
    }

    private func string(_ pattern: String, _ text: String) -> String {
        var bindings: [String: String] = [:]
        let isFitting = (try? LinePattern(pattern))?.matches(text, &bindings) ?? false
        return isFitting ? pattern : LinePattern.literal(text)
    }

    private func members(_ wanted: Object, _ found: Object) -> Object {
        let isOpen = wanted["..."] != nil
        var result = Object()
        for (name, value) in found {
            if let pattern = wanted[name] {
                result[name] = repaired(pattern, value)
            } else if !isOpen {
                result[name] = literal(value)
            }
        }
        if isOpen { result["..."] = "..." }
        return result
    }

    private func items(_ wanted: [Value], _ found: [Value]) -> [Value] {
        let isOpen = wanted.last?.string == "..."
        let patterns = isOpen ? Array(wanted.dropLast()) : wanted
        var result = zip(patterns, found).map { repaired($0, $1) }
        if isOpen {
            result.append("...")
        } else {
            result += found.dropFirst(patterns.count).map(literal)
        }
        return result
    }

    /// Escapes any text in the strings of `value` that a transcript would read as a placeholder.
    private func literal(_ value: Value) -> Value {
        switch value {
        case .string(let text): .string(LinePattern.literal(text))
        case .array(let items): .array(items.map(literal))
        case .object(let object): .object(Object(object.map { ($0.name, literal($0.value)) }))
        case .null, .bool, .int, .double: value
        }
    }
}
