import API
import Encoding

/// A function that templates can call.
package struct TemplateFunction: Sendable {
    /// The arguments of one call; the accessors throw Go's error for a wrong type.
    package struct Arguments {
        package let values: [Datum]
        let run: TemplateRun

        /// The argument at `index`, of any type.
        package subscript(index: Int) -> Datum { values[index] }

        /// The argument at `index` as a string.
        package func text(_ index: Int) throws -> String {
            try expect(values[index].text, "string", index)
        }

        /// The argument as a Go `int`. Numbers in a values file and results of `add` are not `int`.
        package func int(_ index: Int) throws -> Int {
            try expect(values[index].typeName == "int" ? values[index].integer : nil, "int", index)
        }

        func bool(_ index: Int) throws -> Bool {
            try expect(values[index].typeName == "bool" ? values[index].isTrue : nil, "bool", index)
        }

        package func list(_ index: Int) throws -> [Datum] {
            guard let items = values[index].items else {
                throw TemplateError("cannot use type \(values[index].kind) as a list")
            }
            return items
        }

        func map(_ index: Int) throws -> TemplateMap {
            if case .none = values[index] { return TemplateMap([:]) }
            return try expect(values[index].map, "map[string]interface {}", index)
        }

        func pattern() throws -> LinearPattern { try LinearPattern(text(0)) }

        private func expect<Wanted>(_ value: Wanted?, _ type: String, _ index: Int) throws -> Wanted
        {
            if let value { return value }
            if case .none = values[index] {
                throw TemplateError("invalid value; expected \(type)", kind: .argument)
            }
            throw TemplateError(
                "wrong type for value; expected \(type); got \(values[index].isNil ? "interface {}" : values[index].typeName)",
                kind: .argument)
        }
    }

    let counts: ClosedRange<Int>
    let body: @Sendable (Arguments) throws -> Datum

    /// A function of exactly `count` arguments, or of at least `count` with `orMore`.
    package init(
        _ count: Int, orMore: Bool = false, _ body: @escaping @Sendable (Arguments) throws -> Datum
    ) {
        counts = count...(orMore ? max(count, 5000) : count)
        self.body = body
    }

    /// A function whose result is a string.
    package static func text(
        _ count: Int, orMore: Bool = false, _ body: @escaping @Sendable (Arguments) throws -> String
    ) -> Self {
        Self(count, orMore: orMore) { .string(try body($0)) }
    }

    /// The functions that every Go template has.
    static let standard: [String: Self] = {
        var all: [String: Self] = [:]
        // `TemplateRun` short-circuits, so the last evaluated argument is the result.
        for name in ["and", "or"] { all[name] = Self(1, orMore: true) { $0[$0.values.count - 1] } }
        all["not"] = Self(1) { .bool(!$0[0].isTrue) }
        all["eq"] = Self(2, orMore: true) { call in
            .bool(try call.values.dropFirst().contains { try isEqual(call[0], $0) })
        }
        all["ne"] = Self(2) { .bool(try !isEqual($0[0], $0[1])) }
        all["lt"] = Self(2) { .bool(try order($0[0], $0[1]) < 0) }
        all["gt"] = Self(2) { .bool(try order($0[0], $0[1]) > 0) }
        all["le"] = Self(2) { .bool(try order($0[0], $0[1]) <= 0) }
        all["ge"] = Self(2) { .bool(try order($0[0], $0[1]) >= 0) }
        all["len"] = Self(1) {
            guard let count = $0[0].count else {
                throw TemplateError(
                    $0[0].isNil ? "len of nil pointer" : "len of type \($0[0].typeName)")
            }
            return .int(count)
        }
        all["index"] = Self(1, orMore: true) { try $0.values.dropFirst().reduce($0[0], index) }
        all["slice"] = Self(1, orMore: true, slice)
        all["print"] = text(0, orMore: true) { try printed($0.values) }
        all["println"] = text(0, orMore: true) {
            try $0.values.map { try $0.printed() }.joined(separator: " ") + "\n"
        }
        all["printf"] = text(1, orMore: true) {
            try GoFormat.text($0.text(0), Array($0.values.dropFirst()))
        }
        all["urlquery"] = text(0, orMore: true) {
            URLQuery.encode(try printed($0.values), spaceAsPlus: true)
        }
        let escapes: [String: [Character: String]] = [
            "html": ["<": "&lt;", ">": "&gt;", "&": "&amp;", "'": "&#39;", "\"": "&#34;"],
            "js": [
                "\\": "\\\\", "'": "\\'", "\"": "\\\"", "<": "\\u003C", ">": "\\u003E",
                "&": "\\u0026", "=": "\\u003D", "\n": "\\u000A", "\t": "\\u0009",
            ],
        ]
        for (name, table) in escapes {
            all[name] = text(0, orMore: true) {
                try printed($0.values).map { table[$0] ?? String($0) }.joined()
            }
        }
        all["call"] = Self(1, orMore: true) {
            throw TemplateError("non-function of type \($0[0].typeName)")
        }
        return all
    }()

    /// kubectl's `base64decode`.
    package static let base64Decoding = text(1) {
        guard let bytes = Base64.decode(try $0.text(0)) else {
            throw TemplateError("illegal base64 data")
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func printed(_ values: [Datum]) throws -> String {
        try zip([.string("")] + values, values).map {
            ($0.text ?? $1.text == nil ? " " : "") + (try $1.printed())
        }.joined()
    }

    private static func isEqual(_ left: Datum, _ right: Datum) throws -> Bool {
        if left.isNil || right.isNil { return left.isNil && right.isNil }
        if case .bool(let first) = left, case .bool(let second) = right { return first == second }
        return try order(left, right) == 0
    }

    private static func order(_ left: Datum, _ right: Datum) throws -> Int {
        if let left = left.integer, let right = right.integer {
            return left < right ? -1 : left == right ? 0 : 1
        }
        if case .float(let left) = left, case .float(let right) = right {
            return left < right ? -1 : left == right ? 0 : 1
        }
        if let left = left.text?.utf8, let right = right.text?.utf8 {
            return left.elementsEqual(right) ? 0 : left.lexicographicallyPrecedes(right) ? -1 : 1
        }
        guard left.typeName != right.typeName, !left.isNil, !right.isNil else {
            throw TemplateError("invalid type for comparison")
        }
        throw TemplateError(
            "incompatible types for comparison: \(left.typeName) and \(right.typeName)")
    }

    private static func index(_ whole: Datum, _ key: Datum) throws -> Datum {
        if let map = whole.content.map {
            guard let name = key.text else {
                throw TemplateError("value has type \(key.typeName); should be string")
            }
            return map.members[name] ?? .null
        }
        guard let count = whole.count else {
            throw TemplateError(
                whole.isNil ? "index of untyped nil" : "can't index item of type \(whole.typeName)")
        }
        guard let position = key.integer else {
            throw TemplateError("cannot index slice/array with type \(key.typeName)")
        }
        guard (0..<count).contains(position) else {
            throw TemplateError("index out of range: \(position)")
        }
        return whole.items?[position] ?? .int(Int(Array((whole.text ?? "").utf8)[position]))
    }

    @Sendable private static func slice(_ call: Arguments) throws -> Datum {
        let count = try call[0].text?.utf8.count ?? call.list(0).count
        let (start, end) = try (
            call.values.count > 1 ? call.int(1) : 0, call.values.count > 2 ? call.int(2) : count
        )
        guard 0 <= start, start <= end, end <= count else {
            throw TemplateError("slice index out of range")
        }
        return try call[0].text.map {
            .string(String(decoding: Array($0.utf8)[start..<end], as: UTF8.self))
        } ?? .list(Array(call.list(0)[start..<end]))
    }
}
