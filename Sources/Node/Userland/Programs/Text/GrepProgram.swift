import Machine
import Patterns
import Simulation

/// `grep`: prints the lines that match a pattern.
struct GrepProgram: Applet {
    static let usage =
        "[-HhnlLoqvsrRiwFEPxc] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... } [FILE]..."
    private static let table = """
        E,extended-regexp F,fixed-strings G,basic-regexp P,perl-regexp e,regexp= f,file= i,y,ignore-case no-ignore-case w,word-regexp x,line-regexp
        z,null-data s,no-messages v,invert-match m,max-count= b,byte-offset n,line-number line-buffered H,with-filename h,no-filename label=
        o,only-matching q,quiet,silent a,text I r,recursive R,dereference-recursive include= exclude= exclude-dir= L,files-without-match
        l,files-with-matches c,count Z,null B,before-context= A,after-context= C,context= group-separator= no-group-separator color,colour=?
        """

    func main(_ call: Call) async throws -> Int32 {
        var options = try Options(call, Self.table, digits: "C")
        var patterns = options.all("e")
        if !options.has("e"), !options.has("f") {
            guard let first = options.takeOperand() else {
                throw AppletFailure("", status: 2, showsUsage: true)
            }
            patterns = [first]
        }
        patterns = patterns.flatMap { ($0.bytes + [.newline]).lines.map { text($0) } }
        for file in options.all("f") {
            do { patterns += try await call.content(file).lines.map { text($0) } } catch let failure
                as AppletFailure
            { throw AppletFailure(failure.message, status: 2) }
        }
        let isRecursive = options.last(of: "r", "R") != nil
        var names = options.operands.isEmpty && !isRecursive ? ["-"] : options.operands
        let hasMany =
            names.count != 1
            || isRecursive && call.files.isDirectory(call.process.resolve(names[0]))
        var search = try Search(
            call, options, patterns,
            showsNames: options.last(of: "H", "h").map { $0 == "H" } ?? hasMany)
        if isRecursive {
            names = walk(call, names.isEmpty ? [call.says(gnu: "", busyBox: ".")] : names, options)
        }
        var failed = false
        for name in names where name == "-" || isWanted(Path.name(name), options) {
            do { try await search.search(name) } catch let failure as AppletFailure {
                if !options.has("s") { try await call.warn(failure.message) }
                failed = true
            }
            if options.has("q"), search.found { return 0 }
        }
        return failed ? 2 : search.found ? 0 : 1
    }

    private func isWanted(_ name: String, _ options: Options) -> Bool {
        let rules = options.given.filter { $0.name == "include" || $0.name == "exclude" }
        return rules.last { Glob($0.value).matches(name) }.map { $0.name == "include" }
            ?? (rules.first?.name != "include")
    }

    private func walk(_ call: Call, _ names: [String], _ options: Options) -> [String] {
        var found: [String] = []
        func visit(_ path: String, _ depth: Int) {
            guard depth < 40, found.count < 20_000 else { return }
            guard call.files.isDirectory(call.process.resolve(path)) else {
                return found.append(path)
            }
            if options.all("exclude-dir").contains(where: { Glob($0).matches(Path.name(path)) }) {
                return
            }
            for name in (try? call.files.list(call.process.resolve(path))) ?? [] {
                let child = path.isEmpty ? name : Path.join(path, name)
                if options.has("R")
                    || (try? call.files.linkStat(call.process.resolve(child)))?.kind != .link
                {
                    visit(child, depth + 1)
                }
            }
        }
        for name in names { visit(name, 0) }
        return found
    }

    /// What to look for and how to show it.
    private struct Search {
        private struct Line {
            let number, offset: Int
            let bytes: [UInt8]
        }

        private let call: Call
        private let options: Options
        private let expressions: [RegularExpression]
        private let showsNames, inverts, isColored, wholeWords, wholeLines, showsOnlyMatch: Bool
        private let before, after, limit: Int
        private var hasShown = false
        var found = false

        init(_ call: Call, _ options: Options, _ patterns: [String], showsNames: Bool) throws {
            self.call = call
            self.options = options
            self.showsNames = showsNames
            let notation =
                options.last(of: "E", "F", "G", "P") ?? ["egrep": "E", "fgrep": "F"][call.name]
                ?? "G"
            expressions = try patterns.map { pattern in
                do throws(RegularExpression.Failure) {
                    return try RegularExpression(
                        notation == "F"
                            ? RegularExpression.escaped(pattern)
                            : notation == "E" && call.isGNU
                                ? String(pattern.drop(while: "*+?".contains)) : pattern,
                        syntax: notation == "G" ? .basic : notation == "P" ? .perl : .extended,
                        flags: .init(ignoresCase: options.last(of: "i", "no-ignore-case") == "i"))
                } catch {
                    throw AppletFailure(
                        call.says(gnu: "", busyBox: "bad regex '\(pattern)': ") + error.text,
                        status: 2)
                }
            }
            inverts = options.has("v")
            wholeWords = options.has("w")
            wholeLines = options.has("x")
            showsOnlyMatch = options.has("o")
            // `auto` gives no color, so that the output does not depend on an alias.
            isColored =
                try options.choice(
                    "color", ["": false, "auto": false, "never": false, "always": true]) ?? false
            let context = try options.number("C") ?? 0
            (before, after, limit) = try (
                options.number("B") ?? context, options.number("A") ?? context,
                options.number("m") ?? .max
            )
        }

        /// The matches in one line, from the left and without overlaps.
        private func matches(_ line: [UInt8]) throws -> [Range<Int>] {
            var ranges: [Range<Int>] = []
            do throws(RegularExpression.Failure) {
                for expression in expressions {
                    var position = 0
                    while showsOnlyMatch || isColored || ranges.isEmpty,
                        let range = try expression.firstMatch(in: line, from: position)?.range
                    {
                        let counts = accepts(range, line)
                        if counts { ranges.append(range) }
                        position = max(counts ? range.upperBound : 0, range.lowerBound + 1)
                    }
                }
            } catch { throw AppletFailure(error.text, status: 2) }
            var end = 0
            return ranges.sorted { ($0.lowerBound, $1.upperBound) < ($1.lowerBound, $0.upperBound) }
                .filter { range in
                    defer { end = max(end, range.upperBound) }
                    return range.lowerBound >= end
                }
        }

        private func accepts(_ range: Range<Int>, _ line: [UInt8]) -> Bool {
            if wholeLines { return range.count == line.count }
            return !wholeWords
                || line[..<range.lowerBound].last?.isNamePart != true
                    && line[range.upperBound...].first?.isNamePart != true
        }

        mutating func search(_ path: String) async throws {
            var reader = LineReader(try call.open(path), end: options.lineEnd)
            let name = path == "-" ? options["label"] ?? "(standard input)" : path
            let listing = options.last(of: "l", "L", "q")
            let countsOnly = options.has("c")
            let watchesBinary = call.isGNU && !options.has("a") && !options.has("z")
            var number = 0
            var offset = 0
            var count = 0
            var lastShown = -1
            var pendingAfter = 0
            var isBinary = false
            var earlier: [Line] = []
            while count < limit || pendingAfter > 0, let bytes = try await call.nextLine(&reader) {
                let line = Line(number: number + 1, offset: offset, bytes: bytes)
                number += 1
                offset = offset + bytes.count + 1
                isBinary = isBinary || watchesBinary && bytes.contains(0)
                if isBinary, options.has("I") { break }
                let ranges = try matches(bytes)
                guard ranges.isEmpty == inverts, count < limit else {
                    if pendingAfter > 0 {
                        pendingAfter -= 1
                        lastShown = number
                        try await show(line, name, "-", [])
                    } else if before > 0 {
                        earlier = earlier.suffix(before - 1) + [line]
                    }
                    continue
                }
                found = true
                count += 1
                if listing != nil { break }
                if countsOnly { continue }
                if isBinary { return try await call.warn("\(name): binary file matches") }
                if exchange(&hasShown, with: true), earlier.first?.number ?? number > lastShown + 1,
                    options.last(of: "A", "B", "C") != nil, !options.has("no-group-separator")
                {
                    try await call.print(painted(options["group-separator"] ?? "--", "36"))
                }
                for line in exchange(&earlier, with: []) { try await show(line, name, "-", []) }
                try await show(line, name, ":", inverts ? [] : ranges.filter { !$0.isEmpty })
                lastShown = number
                pendingAfter = after
            }
            if countsOnly, listing == nil {
                try await call.print((showsNames ? name + ":" : "") + String(count))
            }
            if !options.has("q"), listing == (count > 0 ? "l" : "L") {
                try await call.write((name + (options.has("Z") ? "\0" : "\n")).utf8)
            }
        }

        private func painted(_ text: String, _ color: String) -> String {
            isColored ? "\u{1b}[\(color)m\u{1b}[K\(text)\u{1b}[m\u{1b}[K" : text
        }

        private func show(_ line: Line, _ name: String, _ mark: String, _ ranges: [Range<Int>])
            async throws
        {
            let mark = painted(mark, "36")
            func head(at offset: Int) -> [UInt8] {
                var head = showsNames ? painted(name, "35") + (options.has("Z") ? "\0" : mark) : ""
                if options.has("n") { head += painted(String(line.number), "32") + mark }
                if options.has("b") { head += painted(String(line.offset + offset), "32") + mark }
                return head.bytes
            }
            func match(_ range: Range<Int>) -> [UInt8] {
                isColored
                    ? painted(text(line.bytes[range]), "01;31").bytes : Array(line.bytes[range])
            }
            guard !showsOnlyMatch else {
                return try await call.write(
                    ranges.flatMap { head(at: $0.lowerBound) + match($0) + [options.lineEnd] })
            }
            var shown = head(at: 0)
            var end = 0
            for range in ranges {
                shown +=
                    line.bytes[exchange(&end, with: range.upperBound)..<range.lowerBound]
                    + match(range)
            }
            try await call.write(shown + line.bytes[end...] + [options.lineEnd])
        }
    }
}
