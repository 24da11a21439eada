import Encoding
import Machine
import Simulation

/// `seq` and `numfmt`.
enum NumberPrograms {
    static let seq = SmallProgram("[-w] [-s SEP] [-f FORMAT] [FIRST [INC]] LAST") { call in
        // Do not parse a negative number as an option.
        let words = call.arguments.map { $0.wholeMatch(of: /-[0-9.]+/) == nil ? $0 : " " + $0 }
        let options = try Options(words, table: "w,equal-width s,separator= f,format=")
        try options.expectOperands(1...3)
        let texts = options.operands.map(\.trimmed)
        let numbers = try texts.map { word in
            guard let number = Double(word), number.magnitude < 1e15 else {
                throw AppletFailure("invalid number '\(word)'")
            }
            return number
        }
        let start = numbers.count > 1 ? numbers[0] : 1
        let step = numbers.count > 2 ? numbers[1] : 1
        let end = numbers[numbers.count - 1]
        guard step != 0 else { throw AppletFailure("invalid number '0'") }
        let places = texts.dropLast().map { $0.drop { $0 != "." }.dropFirst().count }.max() ?? 0
        let format = options["f"] ?? (places > 0 ? "%.\(places)f" : nil)
        guard format?.contains(/%[-+ #0-9.]*[efg]/) != false else {
            throw AppletFailure("format '\(format ?? "")' has no % directive")
        }
        func shown(_ value: Double) -> String {
            format.map { text(PrintfFormat($0, [String(value)]).output) } ?? String(Int(value))
        }
        let width =
            !options.has("w")
            ? 0
            : max(
                shown(start).count, shown(end).count,
                places > 0 ? 0 : max(texts[0].count, texts[texts.count - 1].count))
        let separator = options["s"] ?? "\n"
        let count = Int(max(0, min((end - start) / step + 1e-9 + 1, 1e18)))
        // Write in blocks for speed, because learners run `seq 1 100000000`.
        for first in stride(from: 0, to: count, by: 2048) {
            var block = ""
            for index in first..<min(first + 2048, count) {
                let digits = shown(start + Double(index) * step)
                block += width > 0 ? digits.zeroPadded(width) : digits
                block += index == count - 1 ? "\n" : separator
            }
            try await call.write(block.utf8)
        }
        return 0
    }

    static let numfmt = SmallProgram("[--from=UNIT] [--to=UNIT] [--suffix=TEXT] [NUMBER]...") {
        call in
        let options = try Options(call, "from= to= suffix=")
        let from =
            try options.choice(
                "from", ["none": 0, "auto": 1000, "si": 1000, "iec": 1024, "iec-i": 1024]) ?? 0
        let to = try options.choice("to", ["none": 0, "si": 1000, "iec": 1024, "iec-i": 1024]) ?? 0
        for line in options.operands.isEmpty
            ? try await call.content("-").lines.map({ text($0) }) : options.operands
        {
            guard let found = line.prefixMatch(of: /([0-9]+(?:\.[0-9]+)?)([KMGTP]?)(i?)(?=\s|$)/),
                var value = Double(found.1), found.2.isEmpty || from > 0,
                options["from"] == "auto"
                    || found.3.isEmpty == (options["from"] != "iec-i" || found.2.isEmpty)
            else { throw AppletFailure("invalid number: '\(line)'", status: 2) }
            for _ in 0..<(found.2.first.flatMap(Array(" KMGTP").firstIndex) ?? 0) {
                value *= found.3.isEmpty ? Double(from) : 1024
            }
            guard value < 1e18 else {
                throw AppletFailure("value too large to be converted: '\(line)'", status: 2)
            }
            let shown =
                to > 0
                ? HumanSize.roundedUp(Int(value.rounded(.up)), base: to)
                : found.2.isEmpty ? String(found.1) : String(Int(value.rounded(.up)))
            try await call.print(
                shown + (options["to"] == "iec-i" && shown.last?.isLetter == true ? "i" : "")
                    + (options["suffix"] ?? "") + line[found.range.upperBound...])
        }
        return 0
    }
}
