import Machine
import Simulation

/// `head`: prints the first lines or bytes.
struct HeadProgram: Applet {
    static let usage = "[-n N] [-c N] [FILE]..."
    static let table = "n,lines= c,bytes= q,quiet,silent v,verbose z,zero-terminated"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call, Self.table, digits: "n")
        let unit = options.last(of: "n", "c") ?? "n"
        let count = try Self.count(options[unit] ?? "10")
        var titles = FileHeaders(options)
        return try await call.forEach(options.operands.isEmpty ? ["-"] : options.operands) { name in
            let source = try call.open(name)
            try await call.write(titles.title(name))
            guard count >= 0 else {
                let all = try await call.all(of: source)
                return try await call.write(
                    all.dropLast(
                        TailProgram.last(-count, of: all, end: unit == "c" ? nil : options.lineEnd)
                            .count))
            }
            var left = count
            // Leave the rest of a file for the next program, as in `(head -1; cat) < FILE`.
            while left > 0,
                let bytes = try await source.read(
                    upTo: unit == "c" || name == "-" && source is FixedSource ? left : 4096)
            {
                var end = unit == "c" ? min(left, bytes.count) : 0
                left -= end
                while end < bytes.count, left > 0 {
                    if bytes[end] == options.lineEnd { left -= 1 }
                    end += 1
                }
                try await call.write(bytes[..<end])
                if !(source is FixedSource) { try await call.flush() }
            }
        }
    }

    /// A number with a unit such as `K`, `MiB` or `MB`.
    static func count(_ word: String) throws -> Int {
        let digits = word.prefix { $0.isNumber || "+-".contains($0) }
        let unit = word.dropFirst(digits.count)
        let power = unit.first.flatMap { Array("KMGT").firstIndex(of: Character($0.uppercased())) }
        let base = ["": 1024, "iB": 1024, "B": 1000][unit.dropFirst()]
        let scale =
            ["": 1, "b": 512, "c": 1][unit]
            ?? power.flatMap { power in
                base.map { repeatElement($0, count: power + 1).reduce(1, *) }
            }
        guard let number = Int(digits), let scale, number.magnitude < (1 << 62) / scale else {
            throw AppletFailure("invalid number '\(word)'")
        }
        return number * scale
    }

    /// `==> NAME <==` before each of several files.
    struct FileHeaders {
        private let isWanted: Bool
        private var last: String?

        init(_ options: Options) {
            isWanted = options.last(of: "q", "v").map { $0 == "v" } ?? (options.operands.count > 1)
        }

        mutating func title(_ name: String) -> [UInt8] {
            defer { last = name }
            return isWanted && last != name
                ? "\(last == nil ? "" : "\n")==> \(name == "-" ? "standard input" : name) <==\n"
                    .bytes : []
        }
    }
}

/// `tail`: prints the last lines or bytes. With `-f`, it also prints data that is appended later.
struct TailProgram: Applet {
    static let usage = "[-n N] [-c N] [-f] [FILE]..."

    func main(_ call: Call) async throws -> Int32 {
        var options = try Options(
            call, HeadProgram.table + " f follow=? F retry s,sleep-interval=", digits: "n")
        if options.has("F"), options.operands.isEmpty {
            throw AppletFailure("cannot follow '-' by name")
        }
        if options.has("retry"), options.last(of: "f", "F", "follow") == nil {
            try await call.warn("warning: --retry ignored; --retry is useful only when following")
        }
        let unit = options.last(of: "n", "c") ?? "n"
        let word =
            options[unit]
            ?? (options.operands.first?.hasPrefix("+") == true ? options.takeOperand() : nil)
            ?? "10"
        let count = abs(try HeadProgram.count(word))
        let end = unit == "c" ? nil : options.lineEnd
        var sizes = [String: Int]()
        var titles = HeadProgram.FileHeaders(options)
        let status = try await call.forEach(options.operands.isEmpty ? ["-"] : options.operands) {
            name in
            guard word.hasPrefix("+") else {
                // /dev/zero is one endless line. Courses read it to make a container run out of memory.
                if name == "/dev/zero", unit == "n" {
                    try call.process.allocate(.max)
                    throw AppletFailure("memory exhausted")
                }
                let content = try await call.content(name)
                sizes[name] = content.count
                return try await call.write(
                    titles.title(name) + Self.last(count, of: content, end: end))
            }
            let source = try call.open(name)
            var skipped = 1
            try await call.write(titles.title(name))
            sizes[name] = 0
            while let bytes = try await source.read(upTo: 65_536) {
                sizes[name, default: 0] += bytes.count
                try await call.write(
                    bytes.drop { byte in
                        defer { if skipped < count, end ?? byte == byte { skipped += 1 } }
                        return skipped < count
                    })
                try await call.flush()
            }
        }
        let waits = options.last(of: "F", "retry") != nil
        if sizes.isEmpty, !waits, !call.isGNU { throw AppletFailure("no files") }
        guard options.last(of: "f", "F", "follow") != nil else { return status }
        guard let pause = SleepProgram.seconds(options["s"] ?? "1"), pause < 1e9 else {
            throw AppletFailure("invalid number '\(options["s"] ?? "")'")
        }
        // Only -F waits for a file that does not exist yet.
        let names = options.operands.filter { $0 != "-" && (sizes[$0] != nil || waits) }
        let looks = Routine(call.simulation, every: .seconds(max(pause, 0.1)))
        try await call.flush()
        while !names.isEmpty {
            try await looks.awaitNextLook()
            for name in names {
                guard let content = try? call.process.readFile(name) else { continue }
                let before = sizes.updateValue(content.count, forKey: name) ?? 0
                if content.count != before {
                    try await call.write(
                        titles.title(name) + content.dropFirst(content.count < before ? 0 : before))
                    try await call.flush()
                }
            }
        }
        return status
    }

    /// The last `count` lines, or the last `count` bytes if `end` is nil.
    static func last(_ count: Int, of content: [UInt8], end: UInt8?) -> ArraySlice<UInt8> {
        guard let end, count > 0 else { return content.suffix(count) }
        var left = count
        let cut = content.dropLast().lastIndex {
            if $0 == end { left -= 1 }
            return left == 0
        }
        return content.dropFirst(cut.map { $0 + 1 } ?? 0)
    }
}
