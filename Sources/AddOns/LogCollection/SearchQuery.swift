import API

/// The `q` of a search, in Lucene's syntax: words, `"phrases"`, `field:word`, `prefix*`, `AND`, `OR`,
/// `NOT`, `+`, `-` and parentheses. Without an operator, any one of the words is enough.
indirect enum SearchQuery: Sendable {
    case text(String, field: String?, isPhrase: Bool)
    case group([(role: Role, query: SearchQuery)])

    enum Role: Sendable { case must, should, mustNot }

    private static let depthMax = 30

    init(_ text: String) throws(SearchError) {
        var rest = text[...]
        guard let query = try Self.group(&rest, field: nil, depth: 0), rest.isEmpty else {
            throw SearchError("query_shard_exception", "Failed to parse query [\(text)]")
        }
        self = query
    }

    private static func group(_ rest: inout Substring, field: String?, depth: Int)
        throws(SearchError) -> SearchQuery?
    {
        var clauses = [(role: Role, query: SearchQuery)]()
        var role = Role.should
        while !rest.isEmpty, !rest.hasPrefix(")") {
            if rest.take(" ") || rest.take("OR ") { continue }
            if rest.take("AND ") {
                if clauses.last?.role == .should { clauses[clauses.count - 1].role = .must }
                role = .must
            } else if rest.take("NOT ") || rest.take("-") {
                role = .mustNot
            } else if rest.take("+") {
                role = .must
            } else {
                guard depth < depthMax, let query = try clause(&rest, field: field, depth: depth)
                else { return nil }
                clauses.append((role, query))
                role = .should
            }
        }
        return clauses.isEmpty ? nil : .group(clauses)
    }

    private static func clause(_ rest: inout Substring, field: String?, depth: Int)
        throws(SearchError) -> SearchQuery?
    {
        let name = rest.prefix { !" ():\"".contains($0) }
        let field = rest.take(name + ":") ? (name == "*" ? nil : String(name)) : field
        if rest.take("(") {
            let inner = try group(&rest, field: field, depth: depth + 1)
            return rest.take(")") ? inner : nil
        }
        let isPhrase = rest.take("\"")
        let word = rest.prefix { isPhrase ? $0 != "\"" : !" ()".contains($0) }
        rest = rest.dropFirst(word.count)
        if !isPhrase, word.contains(where: "[{<>~^?".contains) || word.dropLast().contains("*") {
            throw .unsupported("a range, boost, fuzzy search or inner wildcard, as in [\(word)],")
        }
        return (isPhrase ? rest.take("\"") : !word.isEmpty)
            ? .text(String(word), field: field, isPhrase: isPhrase) : nil
    }

    func matches(_ document: Value) -> Bool {
        switch self {
        case .group(let clauses):
            func results(_ role: Role) -> [Bool] {
                clauses.filter { $0.role == role }.map { $0.query.matches(document) }
            }
            let must = results(.must)
            let should = results(.should)
            return !results(.mustNot).contains(true)
                && (must.isEmpty ? should.isEmpty || should.contains(true) : !must.contains(false))
        case .text(let text, let field, let isPhrase):
            let isKeyword = field?.hasSuffix(".keyword") == true
            let isPrefix = !isPhrase && text.hasSuffix("*")
            let wanted = isKeyword ? [text.dropLast(isPrefix ? 1 : 0)] : Self.words(text)
            return document.texts(at: field).contains { value in
                let found = isKeyword ? [value[...]] : Self.words(value)
                if isPhrase { return !wanted.isEmpty && found.contains(wanted) }
                return text == "*"
                    || found.contains { word in
                        wanted.contains { isPrefix ? word.hasPrefix($0) : word == $0 }
                    }
            }
        }
    }

    /// Splits text into lower-case words without punctuation. Dots inside a word, as in an address, are kept.
    private static func words(_ text: String) -> [Substring] {
        text.lowercased().split { !($0.isLetter || $0.isNumber || $0 == "_" || $0 == ".") }.map {
            $0.dropLast($0.hasSuffix(".") ? 1 : 0)
        }
    }
}

extension Substring {
    fileprivate mutating func take(_ prefix: Substring) -> Bool {
        guard hasPrefix(prefix) else { return false }
        removeFirst(prefix.count)
        return true
    }
}

extension Value {
    /// The values at or below a dotted path, or in the whole document if `path` is nil.
    func texts(at path: String?) -> [String] {
        let steps = path?.split(separator: ".").filter { $0 != "keyword" } ?? []
        guard let value = steps.reduce(Optional(self), { $0[String($1)] }) else { return [] }
        guard let children = value.array ?? value.object?.map(\.value) else {
            return [value.string ?? JSONWriter.text(value)]
        }
        return children.flatMap { $0.texts(at: nil) }
    }
}
