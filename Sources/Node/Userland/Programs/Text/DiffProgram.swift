import Editors
import Encoding
import Machine
import Simulation

/// `diff`, in the normal and the unified format, or side by side. BusyBox has only the unified one.
///
/// Differs: where several differences are equally short, `diff` may show another one than GNU's.
struct DiffProgram: Applet {
    static let usage = "[-uqsyriwbZ] [-U N] FILE1 FILE2"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            """
            normal u U= unified=? q,brief s,report-identical-files y,side-by-side W,width= suppress-common-lines r,recursive N,new-file L,label= a,text
            i,ignore-case w,ignore-all-space b,ignore-space-change Z,ignore-trailing-space strip-trailing-cr color=?
            """)
        try options.expectOperands(2...2, status: 2)
        _ = try options.choice("color", ["": (), "auto": (), "never": ()])
        var names = options.operands
        let areDirectories = names.map { call.files.isDirectory(call.process.resolve($0)) }
        for side in 0...1 where areDirectories[side] && !areDirectories[1 - side] {
            names[side] = Path.join(names[side], Path.name(names[1 - side]))
        }
        do { return try await compare(names, depth: 0, call, options) ? 0 : 1 } catch var failure
            as AppletFailure
        {
            failure.status = 2
            throw failure
        }
    }

    /// Compares two files or directories, and returns whether they are equal.
    private func compare(_ names: [String], depth: Int, _ call: Call, _ options: Options)
        async throws -> Bool
    {
        let paths = names.map(call.process.resolve)
        guard paths.contains(where: call.files.isDirectory), depth < 60 else {
            return try await compareFiles(names, isInTree: depth > 0, call, options)
        }
        guard depth == 0 || options.has("r") else {
            try await call.print("Common subdirectories: \(names[0]) and \(names[1])")
            return true
        }
        let lists = paths.map { (try? call.files.list($0)) ?? [] }
        var isSame = true
        for name in Set(lists.joined()).sorted() {
            if !options.has("N"), let side = lists.firstIndex(where: { !$0.contains(name) }) {
                try await call.print("Only in \(names[1 - side]): \(name)")
                isSame = false
            } else if try await !compare(
                names.map { Path.join($0, name) }, depth: depth + 1, call, options)
            {
                isSame = false
            }
        }
        return isSame
    }

    private func compareFiles(_ names: [String], isInTree: Bool, _ call: Call, _ options: Options)
        async throws -> Bool
    {
        var contents: [[UInt8]] = []
        for name in names {
            contents.append(
                options.has("N") && name != "-" && !call.files.exists(call.process.resolve(name))
                    ? [] : try await call.content(name))
        }
        let sides = contents.map { content in
            content.lines.map {
                text($0) + ($0.endIndex == content.count ? "\n\\ No newline at end of file" : "")
            }
        }
        let keys = sides.map { $0.map { key($0, options) } }
        let script = LineChange.script(from: keys[0], to: keys[1])
        let labels = options.all("L")
        guard labels.count <= 2 else {
            throw AppletFailure("too many file label options", status: 2)
        }
        let isSame = keys[0] == keys[1]
        let pair = (labels + names.dropFirst(labels.count)).joined(separator: " and ")
        if options.has("y"), !options.has("q") {
            try await call.print(
                sideBySide(script, sides, width: min(try options.number("W") ?? 130, 1000), options)
            )
        } else if !isSame, options.has("q") || !options.has("a") && contents.joined().contains(0) {
            try await call.print((options.has("q") ? "Files " : "Binary files ") + pair + " differ")
        } else if !isSame {
            if isInTree, call.isGNU {
                try await call.print(
                    (["diff"] + call.arguments.filter { $0.hasPrefix("-") } + names).joined(
                        separator: " "))
            }
            guard options.last(of: "u", "U", "unified") != nil || !call.isGNU else {
                try await call.print(normal(script, sides))
                return false
            }
            for (side, mark) in ["---", "+++"].enumerated() {
                let time = CivilTime(
                    (try? call.files.stat(call.process.resolve(names[side])).modified)
                        ?? call.simulation.now, secondsFromUTC: call.process.secondsFromUTC)
                try await call.print(
                    "\(mark) "
                        + (options.all("L").dropFirst(side).first ?? names[side]
                            + call.says(gnu: TimeFormat.render(time, "\t%F %T.%N %z"), busyBox: ""))
                )
            }
            try await call.write(
                UnifiedDiff(
                    script, old: sides[0], new: sides[1],
                    context: min(
                        try options.number("U") ?? Int(options["unified"] ?? "") ?? 3, 1 << 30)
                ).text.utf8)
        }
        if isSame, options.has("s") { try await call.print("Files \(pair) are identical") }
        return isSame
    }

    /// The line as it is compared, without the differences that the options ignore.
    private func key(_ line: String, _ options: Options) -> [UInt8] {
        var bytes = options.has("i") ? line.bytes.map(\.lowered) : line.bytes
        if options.has("strip-trailing-cr"), bytes.last == .carriageReturn { bytes.removeLast() }
        while options.last(of: "Z", "b") != nil, bytes.last?.isSpace == true { bytes.removeLast() }
        guard options.last(of: "w", "b") != nil else { return bytes }
        return (bytes.first?.isSpace == true && !options.has("w") ? [.space] : [])
            + bytes.split(whereSeparator: \.isSpace).joined(
                separator: options.has("w") ? [] : [.space])
    }

    /// Runs of equal lines and of changes, as ranges in the old and the new text.
    private func runs(_ script: [LineChange]) -> [(old: Range<Int>, new: Range<Int>, isSame: Bool)]
    {
        var rest = script[...]
        var old = 0
        var new = 0
        var runs = [(Range<Int>, Range<Int>, Bool)]()
        while let first = rest.first {
            let run = rest.prefix { ($0 == .same) == (first == .same) }
            runs.append(
                (
                    old..<old + run.count { $0 != .added },
                    new..<new + run.count { $0 != .removed }, first == .same
                ))
            rest = rest.dropFirst(run.count)
            old = runs[runs.count - 1].0.upperBound
            new = runs[runs.count - 1].1.upperBound
        }
        return runs
    }

    private func normal(_ script: [LineChange], _ sides: [[String]]) -> [String] {
        func numbers(_ range: Range<Int>) -> String {
            (range.count > 1 ? "\(range.lowerBound + 1)," : "") + String(range.upperBound)
        }
        return runs(script).filter { !$0.isSame }.flatMap { old, new, _ -> [String] in
            let letter = old.isEmpty ? "a" : new.isEmpty ? "d" : "c"
            let removed = sides[0][old].map { "< " + $0 }
            let added = sides[1][new].map { "> " + $0 }
            return [numbers(old) + letter + numbers(new)] + removed + (letter == "c" ? ["---"] : [])
                + added
        }
    }

    private func sideBySide(
        _ script: [LineChange], _ sides: [[String]], width: Int, _ options: Options
    ) -> [String] {
        let offset = (width + 11) / 16 * 8
        let half = max(0, min(offset - 3, width - offset))
        func fill(_ line: String, to column: Int) -> String {
            let used = line.shown().count
            let tabs = max(0, column / 8 - used / 8)
            return line + String(repeating: "\t", count: tabs)
                + String(repeating: " ", count: max(0, tabs > 0 ? column % 8 : column - used))
        }
        return runs(script).filter { !$0.isSame || !options.has("suppress-common-lines") }.flatMap {
            old, new, isSame in
            (0..<max(old.count, new.count)).map { index in
                let left = sides[0][old].dropFirst(index).first
                let right = sides[1][new].dropFirst(index).first
                var line = String((left ?? "").prefix { $0 != "\n" }.prefix(half))
                if !isSame {
                    line =
                        fill(line, to: (half + offset - 1) / 2)
                        + (left == nil ? ">" : right == nil ? "<" : "|")
                }
                return right?.isEmpty == false
                    ? fill(line, to: half == 0 ? width : offset)
                        + (right ?? "").prefix { $0 != "\n" }.prefix(half) : line
            }
        }
    }

    /// `cmp`: reports the first byte that differs between two files.
    static let cmp = SmallProgram("[-s] [-n N] FILE1 [FILE2]") { call in
        let options = try Options(call, "s,quiet,silent n,bytes=")
        try options.expectOperands(1...2, status: 2)
        let names = Array((options.operands + ["-"]).prefix(2))
        let limit = try options.number("n") ?? .max
        var sides: [ArraySlice<UInt8>] = []
        do {
            for name in names { sides.append(try await call.content(name).prefix(limit)) }
        } catch let failure as AppletFailure {
            throw AppletFailure(options.has("s") ? "" : failure.message, status: 2)
        }
        guard sides[0] != sides[1], !options.has("s") else { return sides[0] == sides[1] ? 0 : 1 }
        let same = zip(sides[0], sides[1]).prefix { $0 == $1 }.map(\.0)
        if let side = sides.firstIndex(where: { $0.count == same.count }) {
            throw AppletFailure("EOF on \(names[side]) after byte \(same.count)")
        }
        try await call.print(
            "\(names[0]) \(names[1]) differ: \(call.says(gnu: "byte", busyBox: "char")) \(same.count + 1), line \(same.count { $0 == .newline } + 1)"
        )
        return 1
    }
}
