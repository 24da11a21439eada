import API
import Encoding
import JQ
import Machine
import Simulation
import Userland

/// `jq`: filters JSON. Each input value is processed as soon as it arrives.
struct JQProgram: Applet {
    static let usage =
        "[-acejnrRsSC] [--tab] [--arg NAME TEXT] [--argjson NAME JSON] [-f FILE | FILTER] [FILE]..."
    private static let table = """
        r,raw-output raw-output0 j,join-output c,compact-output n,null-input s,slurp e,exit-status S,sort-keys R,raw-input a,ascii-output
        M,monochrome-output C,color-output f,from-file V,version tab indent= unbuffered args jsonargs
        """

    /// Parsed filters, keyed by source text and variable names. A `Hunt` runs one filter thousands of times.
    private static let filters = Locked(RecentValues<[String], JQFilter>(capacity: 16))

    private static func compiled(_ source: String, variables: [String]) throws -> JQFilter {
        let key = [source] + variables
        let filter = try filters.withLock { $0[key] } ?? JQFilter(source, variables: variables)
        filters.withLock { $0[key] = filter }
        return filter
    }

    func main(_ call: Call) async throws -> Int32 {
        let context = call.filterContext
        let (words, named) = try await namedArguments(call)
        let options = try Options(words, table: Self.table)
        if options.has("version") { return try await call.succeed("jq-1.8.2") }
        var files = options.operands
        var source = files.isEmpty ? "." : files.removeFirst()
        if options.has("from-file") { source = try await call.text(of: source) }
        let positional =
            options.has("args") || options.has("jsonargs") ? exchange(&files, with: []) : []
        for (name, value) in named.pairs { context.variables[name] = value }
        context.variables["ARGS"] = JQValue(members: [
            "positional": JQValue(
                try positional.map {
                    options.has("args") ? .string($0) : try Self.json($0, for: "--jsonargs")
                }), "named": JQValue(named),
        ])
        let filter: JQFilter
        do {
            filter = try Self.compiled(source, variables: named.names + ["ARGS"])
        } catch JQStop.refusal(let reason) { throw AppletFailure(reason, status: 3) } catch {
            throw AppletFailure("error: \(error)\njq: 1 compile error", status: 3)
        }
        var run = try Run(call: call, options: options, filter: filter, context: context)
        do { return try await run.over(files) } catch JQStop.halt(let status, let message) {
            try await call.flush()
            try await call.process.error.write(message)
            return status
        }
    }

    private static func json(_ text: String, for option: String) throws -> JQValue {
        guard let value = try? JSONReader.value(of: text) else {
            throw AppletFailure("invalid JSON text passed to \(option)", status: 2)
        }
        return value
    }

    /// Removes `--arg` and similar options, which take two values each, from the command line.
    private func namedArguments(_ call: Call) async throws -> (rest: [String], JQValue.Members) {
        var words = call.arguments
        var named = JQValue.Members()
        while let index = words.firstIndex(
            where: ["--arg", "--argjson", "--rawfile", "--slurpfile"].contains)
        {
            guard index + 2 < words.count else {
                throw AppletFailure(
                    "\(words[index]) takes two parameters (e.g. \(words[index]) varname value)",
                    status: 2)
            }
            let text =
                words[index].hasSuffix("file")
                ? try await call.text(of: words[index + 2]) : words[index + 2]
            var reader = JSONReader()
            switch words[index] {
            case "--argjson": named[words[index + 1]] = try Self.json(text, for: words[index])
            case "--slurpfile":
                guard
                    let values = try? (text.utf8.map(Optional.some) + [nil]).flatMap({
                        try reader.take($0)
                    })
                else {
                    throw AppletFailure(
                        "Bad JSON in --slurpfile \(words[index + 1]) \(words[index + 2])", status: 2
                    )
                }
                named[words[index + 1]] = JQValue(values)
            default: named[words[index + 1]] = .string(text)
            }
            words.removeSubrange(index...index + 2)
        }
        return (words, named)
    }

    private struct Run {
        let call: Call
        let options: Options
        let filter: JQFilter
        let context: JQContext
        private var style = JSONStyle()
        /// The input values that are buffered until the input ends.
        private var held: [JQValue] = []
        /// The exit code for the last input.
        private var status: Int32

        init(call: Call, options: Options, filter: JQFilter, context: JQContext) throws {
            self.call = call
            self.options = options
            self.filter = filter
            self.context = context
            let indent = try options.number("indent") ?? 2
            guard indent <= 7 else {
                throw AppletFailure("--indent takes a number between -1 and 7", status: 2)
            }
            let layout = options.last(of: "tab", "indent", "c")
            style.indent =
                layout == "tab" ? "\t" : layout == "c" ? "" : String(repeating: " ", count: indent)
            style.sortsKeys = options.has("S")
            style.isASCII = options.has("a")
            style.isColored = options.has("C") && !options.has("M")
            status = options.has("e") ? 4 : 0
        }

        mutating func over(_ files: [String]) async throws -> Int32 {
            var isMissing = false
            for file in files.isEmpty ? ["-"] : files where filter.takesInputs || !options.has("n")
            {
                context.fileName = file == "-" ? "<stdin>" : file
                guard let source = try? call.open(file) else {
                    try await call.warn(
                        "error: Could not open file \(file): No such file or directory")
                    isMissing = true
                    continue
                }
                do { try await options.has("R") ? readLines(source) : readValues(source) } catch let
                    error as JQError
                { throw AppletFailure("parse error: \(error)", status: 5) }
            }
            context.inputs =
                !options.has("s")
                ? held[...]
                : options.has("R") ? [.string(held.map(\.plain).joined())] : [JQValue(held)]
            if options.has("n") { try await process(.null) }
            while !options.has("n"), let input = context.inputs.popFirst() {
                try await process(input)
            }
            return isMissing ? 2 : status
        }

        private mutating func readLines(_ source: any ByteSource) async throws {
            var reader = LineReader(source)
            while let line = try await reader.next() {
                context.lineNumber += reader.lastHadNewline ? 1 : 0
                try await take(
                    .string(
                        String(
                            decoding: line
                                + (options.has("s") && reader.lastHadNewline ? [10] : []),
                            as: UTF8.self)))
                if !reader.hasLine { try await call.flush() }
            }
        }

        private mutating func readValues(_ source: any ByteSource) async throws {
            var reader = JSONReader()
            var total = 0
            while let bytes = try await source.read(upTo: .max) {
                // An editor may have put a byte order mark at the start of the input.
                let skipped = total == 0 && bytes.starts(with: [0xef, 0xbb, 0xbf]) ? 3 : 0
                total += bytes.count
                guard total <= WorkBudget.valueBytes else {
                    throw AppletFailure.outOfMemory(limit: WorkBudget.valueBytes, status: 2)
                }
                var next = skipped
                while next < bytes.count {
                    for value in try reader.take(bytes, from: &next) {
                        let index = next - 1
                        context.lineNumber =
                            reader.line
                            - (bytes[index] != 10 && bytes[index...].contains(10) ? 0 : 1)
                        try await take(value)
                        if held.isEmpty { total = 1 }
                    }
                }
                try await call.flush()
            }
            for value in try reader.take(nil) { try await take(value) }
        }

        private mutating func take(_ value: JQValue) async throws {
            guard options.has("s") || filter.takesInputs else { return try await process(value) }
            guard held.count < 1 << 20 else {
                throw AppletFailure(
                    "out of memory: Kubarium lets jq hold a million inputs", status: 2)
            }
            held.append(value)
        }

        private mutating func process(_ input: JQValue) async throws {
            var outputs = [String]()
            var size = 0
            var last: JQValue?
            let isRaw = options.has("r") || options.has("j") || options.has("raw-output0")
            let end = options.has("raw-output0") ? "\0" : options.has("j") ? "" : "\n"
            let result = Result {
                try filter.run(input, in: context) { value, _ in
                    outputs.append(
                        (isRaw && !style.isASCII ? value.text : nil) ?? style.text(of: value))
                    last = value
                    size = size + outputs[outputs.count - 1].utf8.count
                    guard size <= WorkBudget.valueBytes else {
                        throw JQStop.refusal(
                            "the output for one input is above \(WorkBudget.valueBytes >> 20) MB")
                    }
                }
            }
            if !context.diagnostics.isEmpty {
                try await call.process.error.write(exchange(&context.diagnostics, with: ""))
            }
            for output in outputs { try await call.write((output + end).utf8) }
            status =
                !options.has("e")
                ? 0 : last.map { $0.isTruthy ? 0 : 1 } ?? (status == 5 ? 4 : status)
            let place =
                "error (at \(context.fileName.map { "\($0):\(context.lineNumber)" } ?? "<unknown>"))"
            do { try result.get() } catch let error as JQError {
                try await call.warn(
                    place + (error.value.text == nil ? " (not a string): " : ": ")
                        + error.description)
                status = 5
            } catch JQStop.refusal(let reason) {
                throw AppletFailure("\(place): \(reason)", status: 5)
            } catch let limit as WorkBudget.Exceeded {
                throw AppletFailure(
                    "\(place): \(limit), which is not supported by Kubarium", status: 5)
            }
            try await call.process.work.count(steps: 100)
        }
    }
}

extension Call {
    /// The time and the environment, for a filter of jq or yq.
    var filterContext: JQContext {
        let context = JQContext(
            now: CivilTime(simulation.now, secondsFromUTC: process.secondsFromUTC),
            strftime: TimeFormat.render)
        context.variables["ENV"] = JQValue(
            JQValue.Members(process.environment.map { ($0.name, .string($0.value)) }))
        return context
    }
}
