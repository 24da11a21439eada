import API
import Digests
import Encoding

/// YAML, JSON, TOML, base64 and checksums.
extension Sprig {
    mutating func addEncodings() {
        all["toYaml"] = .text(1) { String(YAMLWriter.write(try $0[0].value()).dropLast()) }
        all["toYamlPretty"] = .text(1) { try Self.prettyYAML($0[0]).joined(separator: "\n") }
        all["toJson"] = .text(1) { JSONWriter.text(try $0[0].value()) }
        all["toRawJson"] = .text(1) { JSONWriter.text(try $0[0].value(), escapesHTML: false) }
        all["toPrettyJson"] = .text(1) {
            String(decoding: JSONWriter.pretty(try $0[0].value()), as: UTF8.self)
        }
        all["toToml"] = .text(1) {
            Self.toml(try $0.map(0), path: []).map { $0 + "\n" }.joined().trimmingPrefix("\n")
                .description
        }
        for format in ["Yaml", "Json"] {
            @Sendable func parse(_ call: Function.Arguments) throws -> Result<Value, any Error> {
                let text = try call.text(0)
                return Result {
                    try format == "Yaml" ? YAMLParser.parse(text) : JSONParser.parse(text)
                }
            }
            // Invalid text does not fail the template: the result contains the error message.
            all["from" + format] = Function(1) {
                guard case .success(let value) = try parse($0), value.isNull || value.object != nil
                else {
                    return Datum(["Error": .string("the text is no map in \(format.uppercased())")])
                }
                return Datum(value.isNull ? [:] : value, hasFloatsOnly: true)
            }
            all["from\(format)Array"] = Function(1) {
                guard case .success(let value) = try parse($0), value.isNull || value.array != nil
                else { return Datum(texts: ["the text is no list in \(format.uppercased())"]) }
                return Datum(value.isNull ? [] : value, hasFloatsOnly: true)
            }
        }
        all["mustFromJson"] = Function(1) {
            Datum(try JSONParser.parse($0.text(0)), hasFloatsOnly: true)
        }
        all["b64enc"] = .text(1) { Base64.encode(Array(try $0.text(0).utf8)) }
        all["b64dec"] = .text(1) {
            Base64.decode(try $0.text(0)).map { String(decoding: $0, as: UTF8.self) }
                ?? "illegal base64 data at input byte 0"
        }
        all["b32enc"] = .text(1) {
            let digits = Base32.encode(try $0.text(0).utf8).uppercased().filter { $0 != "=" }
            return digits + String(repeating: "=", count: -digits.count & 7)
        }
        all["b32dec"] = .text(1) {
            var bits = 0
            var count = 0
            var bytes = [UInt8]()
            for digit in try $0.text(0).utf8 where digit != 61 {
                guard
                    let value = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".utf8).firstIndex(of: digit)
                else { return "illegal base32 data at input byte 0" }
                bits = (bits << 5 | value) & 0xffff
                count += 5
                if count >= 8 {
                    count -= 8
                    bytes.append(UInt8(truncatingIfNeeded: bits >> count))
                }
            }
            return String(decoding: bytes, as: UTF8.self)
        }
        for (name, digest) in ["sha1sum": Digest.sha1, "sha256sum": .sha256, "sha512sum": .sha512] {
            all[name] = .text(1) { digest.hex(Array(try $0.text(0).utf8)) }
        }
        all["adler32sum"] = .text(1) {
            var low = 1
            var high = 0
            for byte in try $0.text(0).utf8 {
                low = (low + Int(byte)) % 65_521
                high = (high + low) % 65_521
            }
            return String(high << 16 | low)
        }
    }

    /// Like `toYaml`, but a list is indented below its key, and a float remains a float.
    private static func prettyYAML(_ datum: Datum) throws -> [String] {
        func plain(_ value: Value) -> [String] {
            YAMLWriter.write(value).parts(between: "\n").dropLast()
        }
        let value = try datum.value()
        if case .float = datum { return [try datum.printed()] }
        if let items = datum.items, !items.isEmpty {
            return try items.flatMap {
                try prettyYAML($0).enumerated().map { ($0 == 0 ? "- " : "  ") + $1 }
            }
        }
        guard let members = datum.content.map?.sorted, !members.isEmpty else { return plain(value) }
        return try members.flatMap { name, inner -> [String] in
            let key = plain(.string(name))[0] + ":"
            let lines = try prettyYAML(inner)
            if inner.text == nil, inner.count ?? 0 > 0 { return [key] + lines.map { "  \($0)" } }
            return ["\(key) \(lines[0])"] + lines.dropFirst()
        }
    }

    private static func toml(_ map: TemplateMap, path: [String]) -> [String] {
        func key(_ name: String) -> String {
            name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber) || "_-".contains($0) }
                ? name : GoText.quoted(name)
        }
        func inline(_ datum: Datum) -> String {
            if case .float(let number) = datum, let whole = Int(exactly: number), abs(number) < 1e6
            {
                return "\(whole).0"
            }
            return datum.text.map(GoText.quoted) ?? datum.items.map {
                "[" + $0.map(inline).joined(separator: ", ") + "]"
            } ?? (try? datum.printed()) ?? ""
        }
        guard path.count < 50, (try? Datum.map(map).checkSize()) != nil else { return [] }
        let margin = String(repeating: "  ", count: path.count)
        var pairs = [String]()
        var tables = [String]()
        for (name, datum) in map.sorted where !datum.isNil {
            let inner = path + [key(name)]
            let maps = datum.items?.compactMap(\.map) ?? []
            if let map = datum.map {
                tables +=
                    (path.isEmpty ? [""] : []) + ["\(margin)[\(inner.joined(separator: "."))]"]
                    + toml(map, path: inner)
            } else if !maps.isEmpty {
                tables += maps.flatMap {
                    ["", "\(margin)[[\(inner.joined(separator: "."))]]"] + toml($0, path: inner)
                }
            } else {
                pairs.append("\(margin)\(key(name)) = \(inline(datum))")
            }
        }
        return pairs + tables
    }
}
