import API
import Encoding
import Userland

/// Reads the values given with `-f`, `--set` and the variants of `--set`.
///
/// As in Helm, only `--set` produces integers. Numbers from a file or from JSON are always floats.
enum ChartValues {
    static func parse(_ bytes: [UInt8], name: String) throws -> Value {
        let value: Value
        do { value = try Manifest.documents(bytes).first ?? [:] } catch {
            throw HelmError("cannot load \(name): \(error)")
        }
        guard value.object != nil else {
            throw HelmError("cannot load \(name): it must hold lines of the form key: value")
        }
        return value
    }

    static func given(_ options: Options, _ call: Call) async throws -> Value {
        var values: Value = [:]
        for path in options.all("values") {
            values = values.overlaid(with: floats(try parse(await call.content(path), name: path)))
        }
        for text in options.all("set-json") {
            if text.hasPrefix("{"), let object = try? JSONParser.parse(text) {
                values = values.overlaid(with: floats(object))
                continue
            }
            var cursor = TextCursor(text)
            values = try assign(&cursor, in: values) {
                guard let value = try? JSONParser.parse($0.take { _ in true }) else {
                    throw HelmError(
                        "failed parsing --set-json data \(text); give one KEY=JSON for each flag")
                }
                return floats(value)
            }
        }
        for flag in ["set", "set-string"] {
            for text in options.all(flag) {
                var cursor = TextCursor(text)
                repeat {
                    values = try assign(&cursor, in: values) {
                        plainValue(&$0, isTyped: flag == "set")
                    }
                } while cursor.take(",")
            }
        }
        for text in options.all("set-file").flatMap({ $0.split(separator: ",") }) {
            guard let (_, path) = text.halves(at: "=") else {
                throw HelmError("failed parsing --set-file data: key \"\(text)\" has no value")
            }
            let content = Manifest.text(of: try await call.content(path))
            var cursor = TextCursor(String(text))
            values = try assign(&cursor, in: values) { _ in .string(content) }
        }
        for text in options.all("set-literal") {
            var cursor = TextCursor(text)
            values = try assign(&cursor, in: values) { .string($0.take { _ in true }) }
        }
        return values
    }

    static func floats(_ value: Value) -> Value {
        mapped(value) { $0.real.map(Value.double) ?? $0 }
    }

    /// Converts whole floats to integers, as a round trip through JSON does.
    static func plain(_ value: Value) -> Value {
        mapped(value) { if case .double(let number) = $0 { Value(real: number) } else { $0 } }
    }

    private static func mapped(_ value: Value, _ change: (Value) -> Value) -> Value {
        if let items = value.array { return .array(items.map { mapped($0, change) }) }
        return value.object.map {
            .object(Object(uniqueMembers: $0.map { ($0.name, mapped($0.value, change)) }))
        } ?? change(value)
    }

    /// Merges `given` over `defaults`. A default is dropped if its merged value is null.
    static func coalesced(_ given: Value, over defaults: Value) -> Value {
        guard var result = given.object, let members = defaults.object else { return given }
        for (name, standard) in members {
            let own = result[name] ?? (standard.object == nil ? standard : [:])
            result[name] = own.isNull ? nil : coalesced(own, over: standard)
        }
        return .object(result)
    }

    /// Reads `value` or `{x,y}`.
    private static func plainValue(_ cursor: inout TextCursor, isTyped: Bool) -> Value {
        guard cursor.take("{") else { return scalar(word(&cursor, upTo: ","), isTyped: isTyped) }
        defer { cursor.advance() }
        return .array(
            word(&cursor, upTo: "}").split(separator: ",").map {
                scalar(String($0), isTyped: isTyped)
            })
    }

    /// Parses `a.b[0]=`, and returns `old` with the result of `read` stored at that path.
    private static func assign(
        _ cursor: inout TextCursor, in old: Value?, depth: Int = 0,
        read: (inout TextCursor) throws -> Value
    ) throws -> Value {
        guard depth < 30 else {
            throw HelmError("failed parsing --set data: the key is nested too deeply")
        }
        if depth > 0, cursor.take("=") { return try read(&cursor) }
        if depth > 0, cursor.take("[") {
            guard let index = UInt16(cursor.name()).map(Int.init), cursor.take("]") else {
                throw HelmError("failed parsing --set data: error parsing index")
            }
            var items = old.array ?? []
            items += repeatElement(.null, count: max(0, index + 1 - items.count))
            items[index] = try assign(&cursor, in: items[index], depth: depth + 1, read: read)
            return .array(items)
        }
        _ = cursor.take(".")
        var result = old ?? [:]
        let key = word(&cursor, upTo: ".[=,")
        guard !cursor.isAtEnd, !cursor.sees(",") else {
            throw HelmError("failed parsing --set data: key \"\(key)\" has no value")
        }
        result[key] = try assign(&cursor, in: old[key], depth: depth + 1, read: read)
        return result
    }

    private static func word(_ cursor: inout TextCursor, upTo ends: String) -> String {
        var text = ""
        while !cursor.isAtEnd, !ends.contains(cursor.peek()) {
            text +=
                cursor.sees("\\") ? cursor.escape() : cursor.take { !(ends + "\\").contains($0) }
        }
        return text
    }

    private static func scalar(_ text: String, isTyped: Bool) -> Value {
        guard isTyped else { return .string(text) }
        if let number = Int64(text), String(number) == text { return .int(number) }
        return (["true": true, "false": false, "null": .null] as [String: Value])[text]
            ?? .string(text)
    }
}
