import Machine
import Patterns
import Simulation

/// The files and pipes of an awk program.
struct AwkStreams {
    /// One input stream. `pending` holds what has been read but not yet returned.
    final class Input {
        var reader: LineReader
        var pending: ArraySlice<String> = []
        var status: Int32 = 0

        init(_ source: any ByteSource) { reader = LineReader(source) }
    }

    var main: Input?
    /// The index of the next element of `ARGV`.
    var argument = 1
    var hasOpened = false
    var inputs: [String: Input] = [:]
    var files: [String: any ByteSink] = [:]
    /// The input written to each command, in the order in which the pipes were opened.
    var commands: [(text: String, input: [UInt8])] = []
}

/// Reading and writing.
extension AwkMachine {
    /// The next record of the files on the command line.
    func nextRecord() async throws -> String? {
        while true {
            if let input = streams.main, let record = try await record(from: input) {
                for name in ["NR", "FNR"] { self[name] = .number(self[name].number + 1) }
                return record
            }
            let hasMore = streams.argument < self["ARGC"].whole
            guard hasMore || !streams.hasOpened else { return nil }
            let path = hasMore ? cell("ARGV").array[String(streams.argument)]?.text ?? "" : "-"
            streams.main = nil
            streams.argument += 1
            try spend(steps: 1)
            if try path.isEmpty || assign(path) { continue }
            guard let source = try? call.open(path) else {
                throw Self.failure(
                    call.says(gnu: "fatal: cannot open file `\(path)' for reading", busyBox: path)
                        + ": No such file or directory")
            }
            streams.main = AwkStreams.Input(source)
            streams.hasOpened = true
            self["FILENAME"] = .string(path)
            self["FNR"] = .number(0)
        }
    }

    /// Returns the next record. If `RS` is not a newline, the whole input is read first.
    private func record(from input: AwkStreams.Input) async throws -> String? {
        let separator = self["RS"].text
        if let record = input.pending.popFirst() { return record }
        if separator == "\n" {
            return try await call.nextLine(&input.reader).map { Userland.text($0) }
        }
        var all: [UInt8] = []
        while let line = try await input.reader.next() {
            all += line + (input.reader.lastHadNewline ? [.newline] : [])
            try spend(bytes: all.count > ShellLimits.expansionBytes ? all.count : 0)
        }
        let whole =
            separator.isEmpty ? Userland.text(all.drop { $0 == .newline }) : Userland.text(all)
        input.pending = try split(
            whole,
            by: separator.isEmpty
                ? "\n\n+|\n$"
                : separator.count == 1 ? RegularExpression.escaped(separator) : separator,
            isPattern: true)[...]
        if input.pending.last == "" { input.pending.removeLast() }
        return input.pending.popFirst()
    }

    /// `getline`: returns 1 for a record, 0 at the end, and -1 if the file cannot be read.
    func read(into place: Expression?, from target: AwkScript.Target?) async throws -> Int {
        let found: String?
        if let target {
            let name = try await evaluate(target.name).text
            if streams.inputs[name] == nil, target.kind == .command {
                let sink = BoundedSink(call.simulation, ShellLimits.inputBytes)
                let status = try await shell(name, output: sink)
                streams.inputs[name] = AwkStreams.Input(FixedSource(call.simulation, sink.bytes))
                streams.inputs[name]?.status = status
            }
            guard
                let input = streams.inputs[name]
                    ?? (try? call.open(name)).map(AwkStreams.Input.init)
            else { return -1 }
            streams.inputs[name] = input
            found = try await record(from: input)
        } else {
            found = try await nextRecord()
        }
        guard let found else { return 0 }
        try await set(locate(place ?? .field(.number(0))), .input(found))
        return 1
    }

    func write(_ bytes: [UInt8], to target: AwkScript.Target?) async throws {
        try spend(bytes: bytes.count)
        guard let target else { return try await call.write(bytes) }
        let name = try await evaluate(target.name).text
        if target.kind == .command {
            if let index = streams.commands.firstIndex(where: { $0.text == name }) {
                streams.commands[index].input += bytes
            } else {
                streams.commands.append((name, bytes))
            }
            return
        }
        if name.hasPrefix("/dev/") { try await call.flush() }
        if streams.files[name] == nil {
            streams.files[name] = try call.attempt(name) { () throws(FileError) in
                try call.process.openForWriting(name, appends: target.kind == .append)
            }
        }
        try await streams.files[name]?.write(bytes)
    }

    func shell(_ command: String, input: (any ByteSource)? = nil, output: (any ByteSink)? = nil)
        async throws -> Int32
    {
        try await call.runProgram(["/bin/sh", "-c", command], input: input, output: output) {
            AppletFailure("/bin/sh: \($0.text)")
        }
    }

    /// Closes a stream. Returns a command's exit status, 0 for a file, or -1 if no stream `name` is open.
    func close(_ name: String) async throws -> Int32 {
        guard let index = streams.commands.firstIndex(where: { $0.text == name }) else {
            return streams.inputs.removeValue(forKey: name)?.status
                ?? (streams.files.removeValue(forKey: name) == nil ? -1 : 0)
        }
        return try await shell(
            name, input: FixedSource(call.simulation, streams.commands.remove(at: index).input))
    }

    func closeAll() async throws {
        while let last = streams.commands.last { _ = try await close(last.text) }
    }
}
