package import API
import Encoding

/// A function that templates can call.
package struct TemplateFunction: Sendable {
    /// The arguments of one call; the accessors throw Go's error for a wrong type.
    package struct Arguments {
        let values: [Value]
        let run: TemplateRun
        /// The cell of the map that the function may change, if it has one.
        let cell: Cell?

        /// The argument at `index`, of any type.
        package subscript(index: Int) -> Value { values[index] }

        /// The argument at `index` as a string.
        package func text(_ index: Int) throws -> String {
            try expect(values[index].string, "string", index)
        }
        func int(_ index: Int) throws -> Int { try expect(values[index].int, "int", index) }
        func list(_ index: Int) throws -> [Value] {
            values[index].isNull ? [] : try expect(values[index].array, "a list", index)
        }
        func map(_ index: Int) throws -> Object {
            values[index].isNull ? Object() : try expect(values[index].object, "a map", index)
        }
        func pattern() throws -> LinearPattern { try LinearPattern(text(0)) }

        private func expect<Wanted>(_ value: Wanted?, _ type: String, _ index: Int) throws -> Wanted
        {
            guard let value else {
                throw TemplateError(
                    "wrong type for value; expected \(type); got \(GoText.typeName(of: values[index]))"
                )
            }
            return value
        }
    }

    let counts: ClosedRange<Int>
    let body: @Sendable (Arguments) throws -> Value

    /// A function of `count` arguments, or of at least so many.
    package init(
        _ count: Int, orMore: Bool = false, _ body: @escaping @Sendable (Arguments) throws -> Value
    ) {
        (counts, self.body) = (count...(orMore ? max(count, 500) : count), body)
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
        // `TemplateRun` has stopped at the argument that decides, if there was one.
        for name in ["and", "or"] { all[name] = Self(1, orMore: true) { $0[$0.values.count - 1] } }
        all["not"] = Self(1) { .bool(!$0[0].isTrue) }
        all["eq"] = Self(2, orMore: true) { .bool($0.values.dropFirst().contains($0[0])) }
        all["ne"] = Self(2) { .bool($0[0] != $0[1]) }
        all["lt"] = Self(2) { .bool(try isLess($0[0], $0[1])) }
        all["gt"] = Self(2) { .bool(try isLess($0[1], $0[0])) }
        all["le"] = Self(2) { .bool(try !isLess($0[1], $0[0])) }
        all["ge"] = Self(2) { .bool(try !isLess($0[0], $0[1])) }
        all["len"] = Self(1) {
            Value(count: try $0[0].string?.utf8.count ?? $0[0].object?.count ?? $0.list(0).count)
        }
        all["index"] = Self(1, orMore: true) { try $0.values.dropFirst().reduce($0[0], index) }
        all["slice"] = Self(1, orMore: true, slice)
        all["print"] = text(0, orMore: true) { call in
            zip([""] + call.values, call.values).map {
                ($0.string ?? $1.string == nil ? " " : "") + GoText.plain($1)
            }.joined()
        }
        all["println"] = text(0, orMore: true) {
            $0.values.map(GoText.plain).joined(separator: " ") + "\n"
        }
        all["printf"] = text(1, orMore: true, format)
        all["urlquery"] = text(1) { URLQuery.encode(GoText.plain($0[0]), spaceAsPlus: true) }
        return all
    }()

    /// Decodes base64: kubectl's `base64decode`, and Sprig's `b64dec`.
    package static let base64Decoding = text(1) {
        guard let bytes = Base64.decode(try $0.text(0)) else {
            throw TemplateError("illegal base64 data")
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func isLess(_ left: Value, _ right: Value) throws -> Bool {
        guard
            [left, right].allSatisfy({ $0.real != nil })
                || [left, right].allSatisfy({ $0.string != nil })
        else { throw TemplateError("incompatible types for comparison") }
        return left.precedes(right)
    }

    private static func index(_ value: Value, _ key: Value) throws -> Value {
        guard let items = value.array else { return value[GoText.plain(key)] ?? .null }
        guard let position = key.int, items.indices.contains(position) else {
            throw TemplateError("index out of range: \(GoText.plain(key))")
        }
        return items[position]
    }

    @Sendable private static func slice(_ call: Arguments) throws -> Value {
        let count = try call[0].string?.unicodeScalars.count ?? call.list(0).count
        let (start, end) = try (
            call.values.count > 1 ? call.int(1) : 0, call.values.count > 2 ? call.int(2) : count
        )
        guard 0 <= start, start <= end, end <= count else {
            throw TemplateError("slice index out of range")
        }
        return try call[0].string.map {
            .string(String($0.unicodeScalars.prefix(end).dropFirst(start)))
        }
            ?? .array(Array(call.list(0)[start..<end]))
    }

    /// `fmt.Sprintf` with the verbs s, v, d, t, q, f and x.
    @Sendable private static func format(_ call: Arguments) throws -> String {
        var (cursor, rest, result) = (TextCursor(try call.text(0)), call.values.dropFirst(), "")
        while true {
            result += cursor.take(upTo: "%")
            guard cursor.take("%") else { return result }
            let flags = cursor.take { "-+0# ".contains($0) }
            let width = Int(cursor.take(while: \.isNumber).prefix(3)) ?? 0
            let precision =
                cursor.take(".") ? Int(cursor.take(while: \.isNumber).prefix(2)) ?? 0 : nil
            let verb = cursor.peek()
            cursor.advance()
            let text =
                verb == "%"
                ? "%" : rest.popFirst().map { format($0, verb, precision) } ?? "%!\(verb)(MISSING)"
            let fill = String(
                repeating: flags == "0" ? "0" : " ", count: max(0, width - text.count))
            result += flags.contains("-") ? text + fill : fill + text
            try call.run.budget.charge(bytes: result.utf8.count)
        }
    }

    private static func format(_ value: Value, _ verb: Character, _ precision: Int?) -> String {
        switch (verb, value) {
        case ("s", .string(let text)): String(text.prefix(precision ?? .max))
        case ("v", _), ("s", .array), ("s", .object), ("d", .int), ("t", .bool): GoText.plain(value)
        case ("q", .string(let text)): GoText.quoted(text)
        case ("f", .double), ("f", .int): GoNumber.fixed(value.real ?? 0, digits: precision ?? 6)
        case ("x", .int(let number)): String(number, radix: 16)
        case (_, .null): "%!\(verb)(<nil>)"
        default: "%!\(verb)(\(GoText.typeName(of: value))=\(GoText.plain(value)))"
        }
    }
}
