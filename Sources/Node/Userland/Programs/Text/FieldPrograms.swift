import Encoding
import Machine
import Patterns
import Simulation

/// `cut`, `tr`, `paste`, `comm`, `join`: filters that work on the parts of lines.
enum FieldPrograms {
    static let all: [(String, any Program)] = [
        ("cut", SmallProgram("{-b|c LIST | -f LIST [-d SEP] [-s]} [FILE]...", cut)),
        ("tr", SmallProgram("[-cdst] STRING1 [STRING2]", tr)),
        ("paste", SmallProgram("[-s] [-d LIST] [FILE]...", paste)),
        ("comm", SmallProgram("[-123] FILE1 FILE2", comm)),
    ]
    /// BusyBox has no `join`.
    static let join = SmallProgram(
        "[-i] [-t CHAR] [-1,2,j FIELD] [-a,v FILE] FILE1 FILE2", joinFiles)

    private static func cut(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            "b,bytes= c,characters= f,fields= d,delimiter= s,only-delimited n complement output-delimiter= z,zero-terminated"
        )
        guard let unit = options.last(of: "b", "c", "f") else {
            throw AppletFailure(
                call.says(gnu: "you must specify", busyBox: "expected")
                    + " a list of bytes, characters, or fields", showsUsage: call.isGNU)
        }
        guard ["b", "c", "f"].flatMap(options.all).count == 1 else {
            throw AppletFailure("only one list may be specified", showsUsage: call.isGNU)
        }
        let ranges = try (options[unit] ?? "").parts(between: ",").map(range).sorted {
            $0.lowerBound < $1.lowerBound
        }
        guard options["d"]?.utf8.count ?? 0 < 2 else {
            throw AppletFailure("the delimiter must be a single character", showsUsage: call.isGNU)
        }
        guard unit == "f" || options.last(of: "d", "s") == nil else {
            throw AppletFailure(
                "an input delimiter may be specified only when operating on fields",
                showsUsage: true)
        }
        let delimiter = options["d"].map { $0.utf8.first ?? 0 } ?? .tab
        let isComplement = options.has("complement")
        let end = options.lineEnd
        let separator = options["output-delimiter"]?.bytes ?? (unit == "f" ? [delimiter] : [])
        return try await call.forEachLine(options.operands, end: end) { line in
            guard unit != "f" || line.contains(delimiter) else {
                return options.has("s") ? () : try await call.write(line + [end])
            }
            // GNU cut counts bytes even with -c.
            let parts =
                unit == "f"
                ? line.split(separator: delimiter, omittingEmptySubsequences: false)
                : line.pieces(of: 1)
            var shown = [UInt8]()
            var last = Int?.none
            for (number, part) in zip(1..., parts) {
                let range = ranges.firstIndex { $0.contains(number) }
                guard (range == nil) == isComplement else { continue }
                if let before = exchange(&last, with: range ?? -1), unit == "f" || before != last {
                    shown += separator
                }
                shown += part
            }
            try await call.write(shown + [end])
        }
    }

    private static func range(_ word: String) throws -> ClosedRange<Int> {
        let (first, last) = word.halves(at: "-") ?? (word, word)
        guard let low = first.isEmpty ? 1 : Int(first), let high = last.isEmpty ? .max : Int(last),
            low > 0, low <= high, word != "", word != "-"
        else {
            throw AppletFailure("invalid range '\(word)'")
        }
        return low...high
    }

    private static func tr(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call, "c,C,complement d,delete s,squeeze-repeats t,truncate-set1", stopsAtOperand: true)
        let deletes = options.has("d")
        let squeezes = options.has("s")
        try options.expectOperands(deletes == squeezes ? 2...2 : deletes ? 1...1 : 1...2)
        var from = try members(options.operands[0], length: 0)
        if options.has("c") { from = (0...255).filter { [from] in !from.contains($0) } }
        let to = try options.operands.dropFirst().first.map { try members($0, length: from.count) }
        guard to != [] || deletes || options.has("t") || from.isEmpty else {
            throw AppletFailure("when not truncating set1, string2 must be non-empty")
        }
        var map: [UInt8?] = (0...255).map { deletes && from.contains($0) ? nil : $0 }
        if !deletes, let to {
            for (index, byte) in from.prefix(options.has("t") ? to.count : .max).enumerated() {
                map[Int(byte)] = to[min(index, to.count - 1)]
            }
        }
        let squeezed = Set(squeezes ? to ?? from : [])
        var last: UInt8?
        while let bytes = try await call.process.input.read(upTo: 65_536) {
            try await call.write(
                bytes.compactMap { map[Int($0)] }.filter {
                    exchange(&last, with: $0) != $0 || !squeezed.contains($0)
                })
            try await call.flush()
        }
        return 0
    }

    /// Expands a set of `tr`, such as `a-z`, `[:upper:]` or `\n`. `[x*]` pads the set to `length`.
    private static func members(_ word: String, length: Int) throws -> [UInt8] {
        var rest = word.bytes[...]
        var result = [UInt8]()
        func next() -> UInt8 {
            let digits = rest.dropFirst().prefix(3).prefix { $0.isDigit && $0 < 56 }.count
            let source = rest.prefix(rest.first == .backslash ? 1 + max(1, digits) : 1)
            rest.removeFirst(source.count)
            return
                (digits > 0 || "abfnrtv".utf8.contains(source.last ?? 0)
                ? Escapes.decode(Array(source), style: .ansi).bytes.last : source.last) ?? 0
        }
        while !rest.isEmpty {
            if let found = text(rest).prefixMatch(of: /\[:(\w+):\]/) {
                guard let ranges = ScalarSet.members(ofClass: String(found.1)) else {
                    throw AppletFailure("invalid character class '\(found.1)'")
                }
                result = result + ranges.joined().map { UInt8($0) }
                rest = rest.dropFirst(found.0.utf8.count)
            } else if let found = text(rest).prefixMatch(of: /\[([ -~])\*([0-9]{0,3})\]/) {
                result += repeatElement(
                    found.1.utf8.first ?? 0,
                    count: Int(found.2)
                        ?? max(0, length - result.count - rest.count + found.0.count))
                rest.removeFirst(found.0.count)
            } else {
                let low = next()
                let high =
                    rest.count > 1 && rest.first == UInt8(ascii: "-") && rest.popFirst() != nil
                    ? next() : low
                guard low <= high else {
                    throw AppletFailure(
                        "range-endpoints of '\(text([low]))-\(text([high]))' are in reverse collating sequence order"
                    )
                }
                result += low...high
            }
        }
        return result
    }

    private static func paste(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "d,delimiters= s,serial")
        let marks = Escapes.decode((options["d"] ?? "\t").bytes, style: .ansi).bytes.map {
            $0 == 0 ? [] : [$0]
        }
        let names = options.operands.isEmpty ? ["-"] : options.operands
        let input = names.contains("-") ? try await call.content("-").lines : []
        var columns = [[ArraySlice<UInt8>]]()
        var dashes = 0
        for name in names {
            // Several `-` operands read the lines of standard input alternately.
            let readers = options.has("s") ? 1 : names.count { $0 == "-" }
            columns.append(
                name == "-"
                    ? stride(
                        from: exchange(&dashes, with: dashes + 1), to: input.count, by: readers
                    )
                    .map { input[$0] } : try await call.content(name).lines)
        }
        let height: Int = columns.map(\.count).max() ?? 0
        let rows: [[ArraySlice<UInt8>]] =
            options.has("s")
            ? columns
            : (0..<height).map { row in
                columns.map { row < $0.count ? $0[row] : [] }
            }
        for row in rows {
            try await call.write(
                row.enumerated().flatMap {
                    ($0 == 0 || marks.isEmpty ? [] : marks[($0 - 1) % marks.count]) + $1
                } + [.newline])
        }
        return 0
    }

    private static func comm(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "1 2 3")
        try options.expectOperands(2...2)
        let files = try await [
            call.content(options.operands[0]).lines, call.content(options.operands[1]).lines,
        ]
        var left = files[0][...]
        var right = files[1][...]
        while let line = [left.first, right.first].compactMap(\.self).min(by: {
            $0.lexicographicallyPrecedes($1)
        }) {
            let column =
                (left.first == line && left.popFirst() != nil ? 1 : 0)
                + (right.first == line && right.popFirst() != nil ? 2 : 0)
            if !options.has(String(column)) {
                try await call.write(
                    (1..<column).filter { !options.has(String($0)) }.map { _ in .tab } + line + [
                        .newline
                    ])
            }
        }
        return files[0] == files[1]
            ? 0 : try await checkOrder(files.map { $0.map(Array.init) }, call)
    }

    private static func checkOrder(_ files: [[[UInt8]]], _ call: Call) async throws -> Int32 {
        guard call.isGNU,
            let index = files.firstIndex(where: {
                zip($0.dropFirst(), $0).contains { $0.lexicographicallyPrecedes($1) }
            })
        else { return 0 }
        throw AppletFailure("file \(index + 1) is not in sorted order")
    }

    private static func joinFiles(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "1= 2= j= a= v= t= i,ignore-case")
        try options.expectOperands(2...2)
        let separator = options["t"]?.utf8.first
        let unpaired = options.all("a") + options.all("v")
        var files: [[(key: [UInt8], fields: [ArraySlice<UInt8>])]] = []
        for (side, name) in zip(["1", "2"], options.operands) {
            let field = try options.number(side) ?? options.number("j") ?? 1
            files.append(
                try await call.content(name).lines.map { line in
                    var fields =
                        separator.map {
                            line.split(separator: $0, omittingEmptySubsequences: false)
                        } ?? line.split(whereSeparator: \.isBlank)
                    let key = fields.indices.contains(field - 1) ? fields.remove(at: field - 1) : []
                    return (key.map { options.has("i") ? $0.lowered : $0 }, [key] + fields)
                })
        }
        var left = files[0][...]
        var right = files[1][...]
        while let key = [left.first?.key, right.first?.key].compactMap(\.self).min(by: {
            $0.lexicographicallyPrecedes($1)
        }) {
            let lefts = left.prefix { $0.key == key }
            let rights = right.prefix { $0.key == key }
            left = left.dropFirst(lefts.count)
            right = right.dropFirst(rights.count)
            for first in lefts where !options.has("v") {
                for second in rights {
                    try await call.write(
                        (first.fields + second.fields.dropFirst()).joined(separator: [
                            separator ?? .space
                        ]) + [.newline])
                }
            }
            for row in lefts + rights
            where rights.isEmpty && unpaired.contains("1")
                || lefts.isEmpty && unpaired.contains("2")
            {
                try await call.write(
                    row.fields.joined(separator: [separator ?? .space]) + [.newline])
            }
        }
        let keys = files.map { $0.map(\.key) }
        return keys[0] == keys[1] ? 0 : try await checkOrder(keys, call)
    }
}
