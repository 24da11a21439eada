import API
import Encoding

/// Parses and prints objects for kubectl, with the API module's encoders.
enum Formats {
    struct ParseError: Error, CustomStringConvertible {
        var description: String
    }

    /// Decodes a user's file, in any encoding that editors save.
    static func text(_ file: [UInt8]) -> String { Manifest.text(of: file) }

    /// The documents of a manifest, YAML or JSON; empty ones are skipped.
    static func documents(_ bytes: [UInt8]) throws(ParseError) -> [Value] {
        do { return try Manifest.documents(bytes) } catch {
            throw ParseError(description: "\(error)")
        }
    }

    /// The documents before the first parse error, and that error.
    static func readable(_ bytes: [UInt8]) -> (values: [Value], failure: String?) {
        let (documents, failure) = Manifest.partial(text(bytes))
        return (documents.map(\.value), failure?.description)
    }

    /// Formats a value as `-o json` does: indented by four spaces, with sorted keys and a final newline.
    static func json(_ value: Value, indent: Int = 4, isSorted: Bool = true) -> String {
        String(
            decoding: JSONWriter.pretty(value, indent: indent, sortedKeys: isSorted), as: UTF8.self)
            + "\n"
    }

    /// Formats a value as `-o yaml` does: with sorted keys and a final newline.
    static func yaml(_ value: Value) -> String { YAMLWriter.write(value) }
}

// MARK: - Parts of objects as text

extension Formats {
    /// A cell of a table: the first line of the value, and dots if there are more.
    ///
    /// Upstream: cli-runtime pkg/printers/tableprinter.go printRows.
    static func cell(_ value: Value) -> String {
        guard case .string(let text) = value else { return value.isNull ? "" : plain(value) }
        let end = text.unicodeScalars.firstIndex { "\n\r\u{0C}".unicodeScalars.contains($0) }
        let line = end.map { text[..<$0] + "..." } ?? text[...]
        return String(line).replacing("\t", with: " ")
    }

    /// Returns a string unchanged, a number in decimal, and any other value as JSON.
    static func plain(_ value: Value) -> String {
        switch value {
        case .string(let text): text
        case .null: "<none>"
        default: GoText.plain(value)
        }
    }

    /// `app=web,tier=front`, or `<none>`.
    static func labels(_ labels: [String: String]) -> String {
        guard !labels.isEmpty else { return "<none>" }
        return labels.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }.joined(
            separator: ",")
    }
}

extension Formats {
    /// The selector of a workload or a service as a query; nil if it has none.
    static func selector(of object: Value) -> String? {
        guard let selector = object["spec"]["selector"] else { return nil }
        if selector["matchLabels"] != nil || selector["matchExpressions"] != nil {
            return (try? LabelSelector(selector).selector())?.description
        }
        return selector.stringMap.map(labels)
    }
}

extension Formats {
    /// `object` with a JSON merge patch applied.
    static func merged(_ object: Value, _ patch: Value) -> Value {
        MergePatch.apply(patch, to: object)
    }
}

// MARK: - JSONPath

extension Formats {
    /// The same tree with the members of every object in the order of their names.
    static func sorted(_ value: Value) -> Value {
        switch value {
        case .array(let items): .array(items.map(sorted))
        case .object(let object):
            .object(Object(uniqueMembers: object.sorted.map { ($0.name, sorted($0.value)) }))
        default: value
        }
    }
}

extension Formats {
    /// - Throws: kubectl's complaint about a template that cannot be parsed.
    static func checkJSONPath(_ template: String) throws(KubectlError) { _ = try parsed(template) }

    private static func parsed(_ template: String) throws(KubectlError) -> JSONPath {
        do { return try JSONPath(parsing: template) } catch {
            throw .message("error parsing jsonpath \(template), \(error)")
        }
    }

    /// Renders `template` for `object`. With `asJSON`, returns the matched values as an indented list.
    static func jsonPath(
        _ template: String, _ object: Value, asJSON: Bool
    ) throws(KubectlError) -> String {
        let path = try parsed(template)
        do {
            let object = sorted(object)
            guard asJSON else { return try path.render(object) }
            return json(.array(try path.find(in: object).flatMap { $0 }))
        } catch {
            throw .message("error executing jsonpath \(GoText.quoted(template)): \(error)")
        }
    }

    /// The values that `template` finds; none where a field is missing.
    static func jsonPathValues(_ template: String, _ object: Value) throws(KubectlError) -> [Value]
    {
        let path = try parsed(template)
        return (try? path.find(in: object))?.flatMap { $0 } ?? []
    }
}
