import Digests
import Encoding
import Machine
import Simulation

/// `base64`, `od`, `hexdump`, `xxd`, `strings`: bytes as text.
enum EncodingPrograms {
    static let all: [(String, any Program)] = [
        ("base64", SmallProgram("[-d] [-w COL] [FILE]", base64)),
        ("hexdump", SmallProgram("[-Ccv] [-n N] [-s N] [FILE]...", hexdump)),
        ("xxd", SmallProgram("[-pru] [-c N] [-g N] [-l N] [-s N] [FILE]", xxd)),
        ("od", SmallProgram("[-bcdoxv] [-A BASE] [-t TYPE] [-j N] [-N N] [FILE]...", od)),
        ("strings", SmallProgram("[-n N] [FILE]...", strings)),
        ("md5sum", DigestProgram(digest: .md5)), ("sha1sum", DigestProgram(digest: .sha1)),
        ("sha256sum", DigestProgram(digest: .sha256)),
        ("sha512sum", DigestProgram(digest: .sha512)),
    ]

    private static func base64(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "d,decode i,ignore-garbage w,wrap=")
        try options.expectOperands(...1)
        let content = try await call.content(options.operands.first ?? "-")
        if options.has("d") {
            return try await decode(content, skipsGarbage: options.has("i") || !call.isGNU, call)
        }
        let encoded = Base64.encode(content).bytes
        let width = try options.number("w") ?? 76
        try await call.write(
            width == 0 ? encoded : encoded.pieces(of: width).flatMap { $0 + [.newline] })
        return 0
    }

    /// Prints the bytes decoded so far even if the input is invalid, because learners decode tokens that lack padding.
    private static func decode(_ content: [UInt8], skipsGarbage: Bool, _ call: Call) async throws
        -> Int32
    {
        func isDigit(_ byte: UInt8) -> Bool { byte.isAlphanumeric || "+/=".utf8.contains(byte) }
        for group in content.filter({ skipsGarbage ? isDigit($0) : $0 != .newline }).pieces(of: 4) {
            let digits = group.prefix { isDigit($0) && $0 != UInt8(ascii: "=") }
            try await call.write(
                (Base64.decode(text(digits) + String(repeating: "A", count: 4 - digits.count)) ?? [])
                    .prefix(max(0, digits.count - 1)))
            guard group.count == 4, digits.count > 1, group.allSatisfy(isDigit) else {
                throw AppletFailure(call.says(gnu: "invalid input", busyBox: "truncated input"))
            }
        }
        return 0
    }

    private static func printable(_ bytes: ArraySlice<UInt8>) -> String {
        text(bytes.map { $0.isPrintable ? $0 : 46 })
    }

    private static func digits(_ value: some BinaryInteger, radix: Int, _ width: Int) -> String {
        String(value, radix: radix).zeroPadded(width)
    }

    private static func escaped(_ byte: UInt8) -> String {
        [0: "\\0", 7: "\\a", 8: "\\b", 9: "\\t", 10: "\\n", 11: "\\v", 12: "\\f", 13: "\\r"][byte]
            ?? (byte.isPrintable ? text([byte]) : digits(byte, radix: 8, 3))
    }

    private static func little(_ bytes: ArraySlice<UInt8>) -> UInt64 {
        bytes.reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }

    /// Returns the selected part of the input. `skip` and `limit` are the names of the options that select it. The
    /// result's indices are offsets in the whole input.
    private static func input(_ call: Call, _ options: Options, skip: String, limit: String)
        async throws -> ArraySlice<UInt8>
    {
        var content: [UInt8] = []
        for name in options.operands.isEmpty ? ["-"] : options.operands {
            content += try await call.content(name)
        }
        return try content.dropFirst(options.number(skip) ?? 0).prefix(
            options.number(limit) ?? .max)
    }

    /// Prints rows. Repeated rows are replaced by `*` unless `-v` is given.
    private static func dump(
        _ bytes: ArraySlice<UInt8>, width: Int = 16, _ call: Call, _ options: Options,
        _ render: (ArraySlice<UInt8>) -> String
    ) async throws {
        var last = ArraySlice<UInt8>()
        var isSkipping = false
        for row in bytes.pieces(of: width) {
            let isSame = exchange(&last, with: row) == row && !options.has("v")
            if !exchange(&isSkipping, with: isSame) || !isSame {
                try await call.print(isSame ? "*" : render(row))
            }
        }
    }

    private static func hexdump(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call, "C,canonical c,one-byte-char v,no-squeezing n,length= s,skip=")
        let bytes = try await input(call, options, skip: "s", limit: "n")
        try await dump(bytes, call, options) { row in
            if options.has("C") {
                let halves = row.pieces(of: 8).map {
                    $0.map { Hex.text($0, width: 2) }.joined(separator: " ")
                }
                return
                    "\(Hex.text(row.startIndex, width: 8))  \(halves.joined(separator: "  ").leftAligned(49)) |\(printable(row))|"
            }
            let cells =
                options.has("c")
                ? row.map { escaped($0).rightAligned(4) }
                : row.pieces(of: 2).map { " " + Hex.text(little($0), width: 4) }
            return Hex.text(row.startIndex, width: 7)
                + cells.joined().leftAligned(options.has("c") ? 64 : 40)
        }
        if !bytes.isEmpty {
            try await call.print(Hex.text(bytes.endIndex, width: options.has("C") ? 8 : 7))
        }
        return 0
    }

    private static func xxd(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call.arguments.map { ["-ps", "-plain"].contains($0) ? "-p" : $0 },
            table: "p r u l= g= c= s=")
        guard options.operands.count < 2 else { throw AppletFailure.unsupported("a file to write") }
        let bytes = try await input(call, options, skip: "s", limit: "l")
        if options.has("r") {
            let rows = Array(bytes).lines.map {
                options.has("p")
                    ? text($0)
                    : text($0.drop { $0 != 58 }.dropFirst(2)).parts(between: "  ").first ?? ""
            }
            try await call.write(
                rows.joined().bytes.compactMap(\.hexValue).pieces(of: 2).filter { $0.count == 2 }
                    .map { UInt8($0.reduce(0) { $0 * 16 + $1 }) })
            return 0
        }
        let columns = min(try options.number("c") ?? (options.has("p") ? 30 : 16), 256)
        let width = columns > 0 ? columns : options.has("p") ? max(1, bytes.count) : 16
        let group = try options.number("g") ?? 2
        for row in bytes.pieces(of: width) {
            let size = options.has("p") || group == 0 ? width : min(group, width)
            let cells = row.pieces(of: size).map {
                options.has("u") ? Hex.text($0).uppercased() : Hex.text($0)
            }.joined(separator: " ")
            try await call.print(
                options.has("p")
                    ? cells
                    : "\(Hex.text(row.startIndex, width: 8)): \(cells.leftAligned(2 * width + (width - 1) / size))  \(printable(row))"
            )
        }
        return 0
    }

    private static func od(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            "b c d o x v,output-duplicates A,address-radix= t,format= j,skip-bytes= N,read-bytes=")
        let types = options.given.compactMap {
            $0.name == "t"
                ? $0.value : ["b": "o1", "c": "c", "d": "u2", "o": "o2", "x": "x2"][$0.name]
        }
        let type = types.first ?? "o2"
        let size = type == "c" ? 1 : type.count == 1 ? 4 : Int(type.dropFirst()) ?? 0
        // Each list has the column widths for values of 1, 2 and 4 bytes.
        guard types.count < 2, [1, 2, 4].contains(size),
            let widths = [
                "c": [3], "x": [2, 4, 8], "o": [3, 6, 11], "u": [3, 5, 10], "d": [4, 6, 11],
            ][type.prefix(1)]
        else {
            throw AppletFailure.unsupported("the format \(types.joined(separator: " with "))")
        }
        let radix = try options.choice("A", ["o": 8, "d": 10, "x": 16, "n": 0]) ?? 8
        let width = widths[min(size / 2, widths.count - 1)]
        func address(_ offset: Int) -> String {
            radix == 0 ? "" : digits(offset, radix: radix, radix == 16 ? 6 : 7)
        }
        let bytes = try await input(call, options, skip: "j", limit: "N")
        try await dump(bytes, call, options) { row in
            address(row.startIndex)
                + row.pieces(of: size).map { cell in
                    let value = little(cell)
                    switch type.first {
                    case "c": return escaped(UInt8(value)).rightAligned(4)
                    case "u": return String(value).rightAligned(width + 1)
                    case "d":
                        return String(
                            Int64(bitPattern: value << (64 - 8 * size)) >> (64 - 8 * size)
                        ).rightAligned(width + 1)
                    default: return " " + digits(value, radix: type.first == "x" ? 16 : 8, width)
                    }
                }.joined()
        }
        if radix > 0 { try await call.print(address(bytes.endIndex)) }
        return 0
    }

    private static func strings(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "a,all n,bytes=", digits: "n")
        let least = try options.number("n") ?? 4
        return try await call.forEachFile(options.operands) { _, content in
            for run in content.split(whereSeparator: { !$0.isPrintable && $0 != .tab })
            where run.count >= least { try await call.write(run + [.newline]) }
        }
    }
}

extension RandomAccessCollection where Index == Int {
    /// Splits into pieces of `size` elements. The last piece may be shorter.
    func pieces(of size: Int) -> [SubSequence] {
        stride(from: startIndex, to: endIndex, by: size).map { self[$0...].prefix(size) }
    }
}

extension String {
    /// Inserts zeros after the sign, to reach `width` characters.
    func zeroPadded(_ width: Int) -> String {
        (hasPrefix("-") ? "-" : "") + String(repeating: "0", count: Swift.max(0, width - count))
            + trimmingPrefix("-")
    }
}
