import Encoding
import Simulation

/// Checks scalars against their type and brings them into the form the API server stores.
///
/// Each function returns nil for a value that is in that form already.
enum ScalarDecoder {
    static func canonical(_ value: Value, _ type: FieldType) throws(TypeMismatch) -> Value? {
        switch (type, value) {
        case (.string, .string), (.bool, .bool), (.int64, .int), (.double, .int),
            (.double, .double),
            (.duration, .string), (.intOrString, .string), (.any, _):
            return nil
        case (.int32, .int(let number)):
            if Int32(exactly: number) != nil { return nil }
            throw TypeMismatch(outOfRange: number, expected: "int32")
        case (.intOrString, .int(let number)):
            if Int32(exactly: number) != nil { return nil }
            // In Go this type has a custom decoder, so the error has no field path.
            throw TypeMismatch(
                "json: cannot unmarshal number \(number) into Go value of type int32")
        case (.bytes, .string(let text)):
            if case .failure(let corruption) = Base64.decoded(text) {
                throw TypeMismatch(corruption.description)
            }
            return nil
        case (.quantity, _): return try quantity(value)
        case (.time, .string(let text)): return try time(text, fractionDigits: 0)
        case (.microTime, .string(let text)): return try time(text, fractionDigits: 6)
        case (.intOrString, _): throw TypeMismatch(given: value, expected: "int32")
        default: throw TypeMismatch(given: value, expected: TypeMismatch.goName(type))
        }
    }

    /// A number is accepted as well as a string: `cpu: 1` is stored as `"1"`.
    private static func quantity(_ value: Value) throws(TypeMismatch) -> Value? {
        let text: String
        switch value {
        case .string(let given): text = given
        case .int(let number): text = String(number)
        case .double(let number): text = GoNumber.json(number)
        default: throw TypeMismatch(given: value, expected: "resource.Quantity")
        }
        do throws(QuantityError) {
            let canonical = try Quantity(parsing: text).description
            return value == .string(canonical) ? nil : .string(canonical)
        } catch {
            throw TypeMismatch(error.description)
        }
    }

    private static func time(_ text: String, fractionDigits: Int) throws(TypeMismatch) -> Value? {
        if isPlainUTC(text, fractionDigits: fractionDigits) { return nil }
        func mismatch(_ rest: Substring, _ expected: String) -> TypeMismatch {
            let layout =
                fractionDigits > 0
                ? "2006-01-02T15:04:05.000000Z07:00" : "2006-01-02T15:04:05Z07:00"
            return TypeMismatch(
                "parsing time \"\(text)\" as \"\(layout)\": cannot parse \"\(rest)\" as \"\(expected)\""
            )
        }
        guard let time = CivilTime(rfc3339: text) else { throw mismatch(text[...], "2006") }
        // A microsecond timestamp must have all six fractional digits.
        let rest = text.dropFirst("2006-01-02T15:04:05".count)
        if fractionDigits > 0,
            rest.first != "." || rest.dropFirst().prefix(6).count(where: \.isNumber) < 6
        {
            throw mismatch(rest, ".000000")
        }
        let canonical = time.inUTC.rfc3339(fractionDigits: fractionDigits)
        return canonical == text ? nil : .string(canonical)
    }

    /// A quick check, without parsing, for the most common form: `2023-03-15T14:12:07Z`.
    private static func isPlainUTC(_ text: String, fractionDigits: Int) -> Bool {
        var text = text
        return text.withUTF8 { bytes in
            let shape: StaticString = "0000-00-00T00:00:00.000000"
            let end = 19 + (fractionDigits > 0 ? 1 + fractionDigits : 0)
            guard bytes.count == end + 1, bytes[end] == UInt8(ascii: "Z") else { return false }
            for index in 0..<end {
                let byte = bytes[index]
                let expected = shape.utf8Start[index]
                guard expected == 0x30 ? 0x30...0x39 ~= byte : byte == expected else {
                    return false
                }
            }
            func number(at index: Int) -> UInt8 { (bytes[index] - 48) * 10 + bytes[index + 1] - 48 }
            return 1...12 ~= number(at: 5) && 1...28 ~= number(at: 8) && number(at: 11) < 24
                && number(at: 14) < 60 && number(at: 17) < 60
        }
    }
}
