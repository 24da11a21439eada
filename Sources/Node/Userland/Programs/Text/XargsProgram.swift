import Machine
import Simulation

/// `xargs`: runs a program with the words of the input as arguments.
struct XargsProgram: Applet {
    static let usage = "[-0rt] [-a FILE] [-d CHAR] [-n N] [-L N] [-P N] [-I STR] [PROG ARGS]"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            "0,null d,delimiter= a,arg-file= r,no-run-if-empty t,verbose n,max-args= L= l,max-lines=? I= i,replace=? P,max-procs=",
            stopsAtOperand: true)
        let content = try await call.content(options["a"] ?? "-")
        let command = options.operands.isEmpty ? ["echo"] : options.operands
        let grouping = options.last(of: "I", "i", "L", "l") ?? "n"
        let delimiter =
            options.has("0")
            ? 0 : options["d"].flatMap { Escapes.decode($0.bytes, style: .ansi).bytes.first }
        let lines =
            try delimiter.map { content.lines(endingIn: $0).map { [text($0)] } }
            ?? content.lines.map { try Self.words($0, splits: grouping.lowercased() != "i") }.filter
        { !$0.isEmpty }
        var commands: [[String]]
        if grouping.lowercased() == "i" {
            let marker = options[grouping].flatMap { $0.isEmpty ? nil : $0 } ?? "{}"
            commands = lines.map { line in command.map { $0.replacing(marker, with: line[0]) } }
        } else {
            let size = options[grouping] == "" ? 1 : try options.number(grouping) ?? 5000
            guard size > 0 else {
                throw AppletFailure("value 0 for -\(grouping) option should be >= 1")
            }
            commands = (grouping == "n" ? lines.joined().map { [$0] } : lines).pieces(of: size).map
            { command + $0.joined() }
            if commands.isEmpty, !options.has("r") { commands = [command] }
        }
        return try await run(
            commands, atOnce: min(try options.number("P").map { $0 == 0 ? 100 : $0 } ?? 1, 100),
            call, options)
    }

    private func run(_ commands: [[String]], atOnce: Int, _ call: Call, _ options: Options)
        async throws -> Int32
    {
        var running = [RunningProcess]()
        var worst = Int32(0)
        defer { for child in running { child.signal(.hangUp) } }
        for (index, words) in commands.enumerated() {
            if options.has("t") {
                try await call.process.error.write(words.joined(separator: " ") + "\n")
            }
            running.append(
                try await call.start(
                    words, input: options.has("a") ? nil : FixedSource(call.simulation)
                ) { AppletFailure("\(words[0]): \($0.text)", status: $0.exitCode) })
            while running.count >= (index == commands.count - 1 ? 1 : atOnce) {
                let status = try await running[0].wait()
                running.removeFirst()
                if status == 255 {
                    throw AppletFailure(
                        "\(words[0]): exited with status 255; aborting", status: 124)
                }
                worst = max(worst, status == 0 ? 0 : 123)
            }
        }
        return worst
    }

    /// Splits a line into words, honoring quotes and backslashes. Without `splits`, only leading blanks are dropped.
    static func words(_ line: some Sequence<UInt8>, splits: Bool = true) throws -> [String] {
        var rest = Array(line).drop(while: \.isBlank)
        var words = [String]()
        while !rest.isEmpty {
            var word: [UInt8] = []
            while let byte = rest.popFirst(), !splits || !byte.isBlank {
                guard byte == .singleQuote || byte == .doubleQuote else {
                    word.append(byte == .backslash ? rest.popFirst() ?? byte : byte)
                    continue
                }
                guard let end = rest.firstIndex(of: byte) else {
                    throw AppletFailure(
                        "unmatched \(byte == .singleQuote ? "single" : "double") quote")
                }
                word = word + rest[..<end]
                rest = rest[(end + 1)...]
            }
            words.append(text(word))
            rest = rest.drop(while: \.isBlank)
        }
        return words
    }
}
