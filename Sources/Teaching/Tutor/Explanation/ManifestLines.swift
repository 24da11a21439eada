import Labs
import Encoding
import Session

/// The fields of a manifest with their line numbers, which the YAML parser does not keep.
///
/// This type understands only YAML's block style. A flow value such as `{app: web}` is kept as
/// plain text.
struct ManifestLines {
    struct Entry: Equatable {
        /// The field's path as the API server writes it, such as `spec.containers[0].image`.
        var path: String
        /// The path with the names of list items instead of their positions, as in
        /// `spec.containers[main].image`. This makes the order of named items irrelevant.
        var key: String
        /// The field's value. Empty for a field that only contains other fields.
        var value: String
        /// The field's line number, counted from 1.
        var line: Int
        /// The text of the line, without leading and trailing whitespace.
        var text: String
    }
    private(set) var entries: [Entry] = []
    private var stack: [(indent: Int, path: String, isItem: Bool)] = []
    private var counts: [String: Int] = [:]
    private var document = 0
    /// The entry whose multi-line value (`|` or `>`) is being read, and the indentation of that
    /// entry's key.
    private var block: (index: Int, indent: Int)?

    init(_ text: String) {
        for (index, line) in TextFile.lines(text).enumerated() { take(String(line), index + 1) }
        nameItems()
    }

    func entry(_ path: String) -> Entry? { entries.first { $0.path == path } }

    /// The name of the field right before `entry`, if that field is empty and has the same indentation.
    /// The learner probably meant to nest `entry` in it.
    func emptyField(before entry: Entry) -> String? {
        guard let previous = entries.last(where: { $0.line < entry.line }),
            previous.text.hasSuffix(":"), !entry.path.hasPrefix(previous.path),
            let name = previous.path.parts(between: ".").last,
            entry.path.hasPrefix(String(previous.path.dropLast(name.count)))
        else { return nil }
        return name
    }

    /// The first field at or below `path` whose value YAML reads as a number or a boolean.
    ///
    /// - Parameter path: A path without list indices, as in Go's error messages.
    func unquotedScalar(below path: String) -> Entry? {
        entries.first { entry in
            (entry.path.replacing(/\[\d+\]/, with: "") + ".").hasPrefix(path + ".")
                && entry.value.wholeMatch(of: /(?i)-?\d+(\.\d+)?|true|false|yes|no|on|off/) != nil
                && !entry.text.contains(where: "\"'".contains)
        }
    }

    private mutating func take(_ line: String, _ number: Int) {
        let indent = line.prefix { $0 == " " }.count
        let content = line.trimmed
        if let open = block {
            if content.isEmpty || indent > open.indent {
                let entry = entries[open.index].value
                entries[open.index].value = entry.isEmpty ? content : entry + "\n" + content
                return
            }
            block = nil
        }
        guard !content.isEmpty, !content.hasPrefix("#") else { return }
        if content == "---" {
            document += 1
            stack = []
            return
        }
        takeContent(Self.withoutComment(content), indent, number, text: content)
    }

    private mutating func takeContent(
        _ content: String, _ start: Int, _ number: Int, text: String
    ) {
        var rest = content
        var indent = start
        while rest == "-" || rest.hasPrefix("- ") {
            while let last = stack.last,
                last.indent > indent || last.indent == indent && last.isItem
            {
                stack.removeLast()
            }
            let parent = stack.last?.path ?? root
            let index = counts[parent, default: 0]
            counts[parent] = index + 1
            stack.append((indent, "\(parent)[\(index)]", true))
            let body = rest.dropFirst().drop { $0 == " " }
            indent += rest.count - body.count
            rest = String(body)
        }
        guard let (name, value) = Self.field(rest) else {
            if let item = stack.last, item.isItem, !rest.isEmpty {
                add(item.path, rest, number, text)
            }
            return
        }
        while let last = stack.last, last.indent >= indent { stack.removeLast() }
        let parent = stack.last?.path ?? root
        let path = parent.isEmpty ? name : "\(parent).\(name)"
        stack.append((indent, path, false))
        counts[path] = 0
        if value.hasPrefix("|") || value.hasPrefix(">") {
            add(path, "", number, text)
            block = (entries.count - 1, indent)
        } else {
            add(path, value, number, text)
        }
    }

    /// The path prefix that distinguishes the YAML documents of one file: empty for the first
    /// document, `#1` for the second, and so on.
    private var root: String { document > 0 ? "#\(document)" : "" }

    private mutating func add(_ path: String, _ value: String, _ line: Int, _ text: String) {
        entries.append(
            Entry(path: path, key: path, value: Self.unquoted(value), line: line, text: text))
    }

    private static func field(_ text: String) -> (name: String, value: String)? {
        if text.hasPrefix("{") || text.hasPrefix("[") || text.hasPrefix("\"") { return nil }
        if text.hasSuffix(":"), !text.contains(": ") { return (String(text.dropLast()), "") }
        return text.splitOnce(": ").map { ($0.0.trimmed, $0.1.trimmed) }
    }

    /// Removes a trailing comment. A `#` after a space begins a comment, unless the `#` is inside
    /// quotes.
    private static func withoutComment(_ text: String) -> String {
        var quote: Character?
        var last: Character = " "
        for index in text.indices {
            let character = text[index]
            if let open = quote {
                if character == open { quote = nil }
            } else if character == "#", last == " " {
                return text[..<index].trimmed
            } else if last == " ", character == "\"" || character == "'" {
                quote = character
            }
            last = character
        }
        return text
    }

    private static func unquoted(_ text: String) -> String {
        for quote in ["\"", "'"] where text.count > 1 {
            if text.hasPrefix(quote), text.hasSuffix(quote) {
                return String(text.dropFirst().dropLast())
            }
        }
        return text
    }

    /// Replaces the list indices in each key with the names of the list items. For example,
    /// `containers[0]` becomes `containers[main]`.
    private mutating func nameItems() {
        var names: [String: String] = [:]
        for entry in entries where entry.path.hasSuffix("].name") {
            names[String(entry.path.dropLast(".name".count))] = entry.value
        }
        for index in entries.indices { entries[index].key = Self.key(entries[index].path, names) }
    }

    private static func key(_ path: String, _ names: [String: String]) -> String {
        var key = ""
        var head = ""
        for character in path {
            key.append(character)
            head.append(character)
            guard character == "]", let name = names[head] else { continue }
            if let open = key.lastIndex(of: "[") { key = key[..<open] + "[\(name)]" }
        }
        return key
    }
}
