import Encoding
import Editors
import Machine
import Simulation

/// `wc`, `uniq`, `nl`, `rev`, `tac`, `fold`, `expand`, `shuf`, `split`, `tee`: filters that work on whole lines.
enum LinePrograms {
    static let all: [(String, any Program)] = [
        ("wc", SmallProgram("[-cmlwL] [FILE]...", wc)),
        ("uniq", SmallProgram("[-cdDuiz] [-f,s,w N] [FILE [OUTFILE]]", uniq)),
        ("nl", SmallProgram("[-b a|t|n] [-n ln|rn|rz] [-s TEXT] [-w,v,i N] [FILE]...", nl)),
        ("rev", SmallProgram("[FILE]...", rev)),
        ("tac", SmallProgram("[FILE]...", tac)),
        ("fold", SmallProgram("[-s] [-w WIDTH] [FILE]...", fold)),
        ("expand", SmallProgram("[-i] [-t N] [FILE]...", expand)),
        ("shuf", SmallProgram("[-n COUNT] [-i LOW-HIGH | -e WORD... | FILE]", shuf)),
        ("split", SmallProgram("[-d] [-a N] [-l LINES | -b BYTES] [FILE [PREFIX]]", split)),
        ("tee", SmallProgram("[-ai] [FILE]...", tee)), ("more", SmallProgram("[FILE]...", pager)),
        ("less", SmallProgram("[-RFX] [FILE]...", pager)),
    ]

    private static func wc(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "l,lines w,words m,chars c,bytes L,max-line-length")
        let columns =
            options.given.isEmpty
            ? ["l", "w", "c"] : ["l", "w", "m", "c", "L"].filter(options.has)
        var rows: [(counts: [Int], name: String)] = []
        var size = 0
        var hasPipe = false
        let status = try await call.forEachFile(options.operands, spinsIfEndless: true) {
            name, content in
            size += content.count
            hasPipe =
                hasPipe || name == "-" && !(call.process.input is FixedSource)
                || name.hasPrefix("/dev/fd/")
            let counts = columns.map { column in
                switch column {
                case "l": content.count { $0 == .newline }
                case "w": content.split(whereSeparator: \.isSpace).count
                case "m": content.count { $0 & 0xc0 != 0x80 }
                case "c": content.count
                default:
                    content.lines.map { text($0).shown().reduce(0) { $0 + $1.columns } }.max() ?? 0
                }
            }
            rows.append((counts, options.operands.isEmpty ? "" : " " + name))
        }
        if options.operands.count > 1 {
            rows.append(
                (
                    columns.indices.map { index in
                        rows.map { $0.counts[index] }.reduce(0, columns[index] == "L" ? max : (+))
                    }, " total"
                ))
        }
        // GNU wc takes the column width from the file sizes, and uses a width of at least 7 for a pipe.
        let width =
            columns.count == 1 && options.operands.count < 2
            ? 0 : !call.isGNU ? 9 : max(hasPipe ? 7 : 1, String(size).count)
        try await call.print(
            rows.map {
                $0.counts.map { String($0).rightAligned(width) }.joined(separator: " ") + $0.name
            })
        return status
    }

    private static func uniq(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            "c,count d,repeated D u,unique i,ignore-case z,zero-terminated f,skip-fields= s,skip-chars= w,check-chars="
        )
        try options.expectOperands(...2)
        let (fields, skipped, compared) = try (
            options.number("f") ?? 0, options.number("s") ?? 0, options.number("w") ?? .max
        )
        let ignoresCase = options.has("i")
        let counts = options.has("c")
        let showsAll = options.has("D")
        let shown = (options.has("d") || showsAll ? 2 : 1)..<(options.has("u") ? 2 : Int.max)
        var group = [[UInt8]]()
        var key = [UInt8]()
        var count = 0
        var output = [UInt8]()
        let endGroup: () async throws -> Void = {
            for line in group where shown.contains(count) {
                output +=
                    (counts ? String(count).rightAligned(7) + " " : "").bytes + line + [
                        options.lineEnd
                    ]
            }
            group = []
            count = 0
            if options.operands.count < 2 { try await call.write(exchange(&output, with: [])) }
        }
        let status = try await call.forEachLine(
            Array(options.operands.prefix(1)), end: options.lineEnd
        ) { line in
            var rest = line[...]
            for _ in 0..<min(fields, line.count) {
                rest = rest.drop(while: \.isBlank).drop { !$0.isBlank }
            }
            let new = rest.dropFirst(skipped).prefix(compared).map { ignoresCase ? $0.lowered : $0 }
            if exchange(&key, with: new) != new { try await endGroup() }
            count += 1
            if count == 1 || showsAll && count < 1 << 20 { group.append(line) }
        }
        try await endGroup()
        if options.operands.count > 1 { try call.replace(options.operands[1], with: output) }
        return status
    }

    private static func nl(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            "b,body-numbering= n,number-format= s,number-separator= v,starting-line-number= w,number-width= i,line-increment="
        )
        let (shortest, width) = try (
            options.choice("b", ["a": 0, "t": 1, "n": Int.max]) ?? 1,
            min(options.number("w") ?? 6, 1000)
        )
        let format =
            try options.choice(
                "n", ["ln": String.leftAligned, "rn": String.rightAligned, "rz": String.zeroPadded])
            ?? String.rightAligned
        var (number, step, separator) = try (
            options.number("v") ?? 1, options.number("i") ?? 1, options["s"] ?? "\t"
        )
        return try await call.forEachLine(options.operands) { line in
            let head =
                line.count < shortest
                ? "".leftAligned(width + separator.count)
                : format(String(exchange(&number, with: number &+ step)))(width) + separator
            try await call.write(head.bytes + line + [.newline])
        }
    }

    /// The lines with their newlines; the last may lack one.
    private static func wholeLines(_ content: [UInt8]) -> [ArraySlice<UInt8>] {
        content.lines.map { content[$0.startIndex...].prefix($0.count + 1) }
    }

    /// Changes the text of each line, and keeps the line ending.
    private static func changeLines(_ call: Call, _ options: Options, _ change: (String) -> String)
        async throws -> Int32
    {
        try await call.forEach(options.operands.isEmpty ? ["-"] : options.operands) { name in
            var reader = LineReader(try call.open(name))
            while let line = try await call.nextLine(&reader) {
                try await call.write(
                    (change(text(line)) + (reader.lastHadNewline ? "\n" : "")).utf8)
            }
        }
    }

    private static func rev(_ call: Call) async throws -> Int32 {
        try await changeLines(call, Options(call, "")) {
            String(String.UnicodeScalarView($0.unicodeScalars.reversed()))
        }
    }

    private static func tac(_ call: Call) async throws -> Int32 {
        try await call.forEachFile(Options(call, "").operands) { _, content in
            try await call.write(wholeLines(content).reversed().joined())
        }
    }

    private static func fold(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "s,spaces w,width=", digits: "w")
        guard case let width = try options.number("w") ?? 80, width > 0 else {
            throw AppletFailure("invalid number of columns: '0'")
        }
        return try await changeLines(call, options) { line in
            var rest = line[...]
            var parts = [Substring]()
            while true {
                var column = 0
                var part = rest.prefix {
                    column += $0 == "\t" ? 8 - column % 8 : 1
                    return column <= width
                }
                if part.endIndex == rest.endIndex {
                    return (parts + [rest]).joined(separator: "\n")
                }
                if options.has("s"), let blank = part.lastIndex(where: \.isWhitespace) {
                    part = part[...blank]
                }
                parts.append(part.isEmpty ? rest.prefix(1) : part)
                rest = rest[parts[parts.count - 1].endIndex...]
            }
        }
    }

    private static func expand(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "i,initial t,tabs=", digits: "t")
        guard let stop = Int(options["t"] ?? "8"), (1...1000).contains(stop) else {
            throw AppletFailure.unsupported("the tab stops \(options["t"] ?? "")")
        }
        return try await changeLines(call, options) { line in
            let head = line.prefix { !options.has("i") || $0 == " " || $0 == "\t" }
            return head.reduce(into: "") {
                $0 += $1 == "\t" ? $1.shown(at: $0.count, tabStop: stop) : String($1)
            } + line[head.endIndex...]
        }
    }

    private static func shuf(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "e,echo i,input-range= n,head-count=")
        let random = call.simulation.random("shuf")
        let count = try options.number("n") ?? .max
        var lines = options.operands
        if let word = options["i"] {
            guard let (first, last) = word.halves(at: "-"), let low = Int(first),
                let high = Int(last), low <= high, high < .max
            else { throw AppletFailure("invalid input range: '\(word)'") }
            guard min(count, high - low) < 1 << 20 else {
                throw AppletFailure.unsupported("more than a million numbers")
            }
            var drawn: Set<Int> = count > (high - low) / 2 ? Set(low...high) : []
            while drawn.count < min(count, high - low + 1) {
                drawn.insert(random.int(in: low..<high + 1))
            }
            lines = drawn.sorted().map(String.init)
        } else if !options.has("e") {
            try options.expectOperands(...1)
            lines = try await call.content(options.operands.first ?? "-").lines.map { text($0) }
        }
        for index in lines.indices { lines.swapAt(index, random.int(in: index..<lines.count)) }
        try await call.print(Array(lines.prefix(count)))
        return 0
    }

    private static func split(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call, "l,lines= b,bytes= a,suffix-length= d,numeric-suffixes additional-suffix=",
            digits: "l")
        try options.expectOperands(...2)
        let (size, length) = try (
            HeadProgram.count(options["b"] ?? options["l"] ?? "1000"),
            min(options.number("a") ?? 2, 10)
        )
        guard size > 0 else { throw AppletFailure("invalid number '\(size)'") }
        let content = try await call.content(options.operands.first ?? "-")
        for (index, part)
            in (options.has("b")
            ? content.pieces(of: size).map(Array.init)
            : wholeLines(content).pieces(of: size).map { Array($0.joined()) }).enumerated()
        {
            let digits = String(index, radix: options.has("d") ? 10 : 26).zeroPadded(length)
            guard digits.count == length else {
                throw AppletFailure("output file suffixes exhausted")
            }
            let suffix =
                options.has("d")
                ? digits : text(digits.map { 97 + (UInt8(String($0), radix: 26) ?? 0) })
            try call.replace(
                (options.operands.dropFirst().first ?? "x") + suffix
                    + (options["additional-suffix"] ?? ""), with: part)
        }
        return 0
    }

    private static func tee(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "a,append i,ignore-interrupts")
        if options.has("i") { call.process.handle(.interrupt) {} }
        var sinks: [any ByteSink] = []
        let status = try await call.forEach(options.operands) { name in
            sinks.append(
                try call.attempt(name) { () throws(FileError) in
                    try call.process.openForWriting(name, appends: options.has("a"))
                })
        }
        while let bytes = try await call.process.input.read(upTo: 65_536) {
            for sink in [call.process.output] + sinks { try await sink.write(bytes) }
        }
        return status
    }

    /// `more` and `less` copy their input unchanged. The prompt then pages the output on the learner's screen, so that
    /// a recording does not depend on the window size. The prompt's pager always acts as if given -R, -F and -X.
    private static func pager(_ call: Call) async throws -> Int32 {
        try await call.forEachFile(Options(call.arguments, table: "R r F X").operands) {
            _, content in try await call.write(content)
        }
    }
}
