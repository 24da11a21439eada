/// A path into a JSON document: `/metadata/labels/example.com~1app`.
///
/// Source: RFC 6901.
package struct JSONPointer: Hashable, Sendable {
    package let tokens: [String]

    /// Nil unless `text` is empty or starts with a slash.
    package init?(_ text: String) {
        if text.isEmpty {
            tokens = []
            return
        }
        guard text.utf8.first == UInt8(ascii: "/") else { return nil }
        tokens = text.dropFirst().split(separator: "/", omittingEmptySubsequences: false)
            .map { Self.unescaped(String($0)) }
        if tokens.count > PatchLimits.depth { return nil }
    }

    private static func unescaped(_ token: String) -> String {
        guard token.contains("~") else { return token }
        var result = ""
        var isEscaped = false
        for character in token {
            if isEscaped {
                result += character == "1" ? "/" : character == "0" ? "~" : "~\(character)"
                isEscaped = false
            } else if character == "~" {
                isEscaped = true
            } else {
                result.append(character)
            }
        }
        return isEscaped ? result + "~" : result
    }

    /// The value at this path; nil if there is none.
    package func value(in document: Value) -> Value? {
        var value = document
        for token in tokens {
            switch value {
            case .object(let object):
                guard let next = object[token] else { return nil }
                value = next
            case .array(let items):
                guard let index = Self.index(token, in: items) else { return nil }
                value = items[index]
            default: return nil
            }
        }
        return value
    }

    /// Adds `value` at this path. Returns false if the path has no valid parent or index.
    package func add(_ value: Value, to document: inout Value) -> Bool {
        change(&document, tokens[...], to: value) { items, token in
            let index =
                token == "-"
                ? items.count : Self.index(token, count: items.count, forInsertion: true)
            if let index { items.insert(value, at: index) }
            return index != nil
        }
    }

    /// Returns false if the list item is missing, or the parent is not a list or an object.
    package func replace(with value: Value, in document: inout Value) -> Bool {
        change(&document, tokens[...], to: value) { items, token in
            guard let index = Self.index(token, in: items) else { return false }
            items[index] = value
            return true
        }
    }

    /// Returns false if there is no value at this path.
    package func remove(from document: inout Value) -> Bool {
        guard value(in: document) != nil else { return false }
        return change(&document, tokens[...], to: nil) { items, token in
            Self.index(token, in: items).map { items.remove(at: $0) } != nil
        }
    }

    /// Sets the member at `path` to `new`; if the path ends in a list, `edit` changes that list.
    ///
    /// The change is made in place. Otherwise each operation of a long patch would copy a large object.
    private func change(
        _ value: inout Value, _ path: ArraySlice<String>, to new: Value?,
        edit: (inout [Value], String) -> Bool
    ) -> Bool {
        guard let token = path.first else {
            if let new { value = new }
            return new != nil
        }
        let rest = path.dropFirst()
        if var items = value.array {
            value = .null
            defer { value = .array(items) }
            if rest.isEmpty { return edit(&items, token) }
            guard let index = Self.index(token, in: items) else { return false }
            return change(&items[index], rest, to: new, edit: edit)
        }
        guard value.object != nil else { return false }
        if rest.isEmpty {
            value[token] = new
            return true
        }
        guard var child = value[token] else { return false }
        value[token] = .null
        defer { value[token] = child }
        return change(&child, rest, to: new, edit: edit)
    }

    /// The position of the item that `token` names; nil if there is no such item.
    private static func index(_ token: String, in items: [Value]) -> Int? {
        index(token, count: items.count).flatMap { $0 < items.count ? $0 : nil }
    }

    private static func index(_ token: String, count: Int, forInsertion: Bool = false) -> Int? {
        guard let number = Int(token), number >= -count - 1, number <= count else { return nil }
        // -1 is the last item or, for an insertion, the position after it.
        let index = number < 0 ? number + count + (forInsertion ? 1 : 0) : number
        return index < 0 ? nil : index
    }
}
