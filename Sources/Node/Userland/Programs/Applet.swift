import API
import Encoding
package import Machine
package import Simulation

/// A BusyBox-style program, with shared handling of usage texts and errors.
///
/// `main` may throw: a broken pipe ends the program as SIGPIPE would, a cancelled task ends the program silently, and
/// an `AppletFailure` is shown with the program's name in front.
package protocol Applet: Program {
    /// The synopsis of the arguments, which the program's help shows.
    static var usage: String { get }

    /// The synopsis for this instance. If one type implements several programs, each has its own synopsis.
    var help: String { get }

    /// Runs the program and returns its exit code.
    func main(_ call: Call) async throws -> Int32
}

extension Applet {
    package var help: String { Self.usage }

    package func run(_ process: Process) async -> Int32 {
        let call = Call(process)
        do {
            let code = try await main(call)
            try await call.flush()
            return code
        } catch let failure as AppletFailure {
            try? await call.flush()
            // The error text comes from the machine, so do not treat it as text that the learner typed.
            TypedWork.current?.learn(from: .world)
            guard let (text, status) = call.text(for: failure, usage: help) else {
                try? await process.output.write("Usage: \(call.name) \(help)\n")
                return 0
            }
            try? await process.error.write(text)
            return status
        } catch let error as WriteError {
            switch error {
            case .broken: return 141
            case .cancelled: return 143
            case .noSpace:
                try? await process.error.write(
                    "\(call.name): write error: No space left on device\n")
                return 1
            }
        } catch {
            return 143
        }
    }
}

/// An error that ends an applet, with its message and exit code.
package struct AppletFailure: Error {
    /// The text, without the name of the program.
    package var message: String
    var status: Int32
    /// Whether the usage text is printed after the message.
    var showsUsage: Bool
    /// The offending option, which either is not in the program's table or lacks its value.
    var option: (word: String, lacksValue: Bool)?
    var isRefusal = false

    package init(_ message: String, status: Int32 = 1, showsUsage: Bool = false) {
        self.message = message
        self.status = status
        self.showsUsage = showsUsage
    }

    /// The error for a feature that only the real program has. The usage text is printed after the message.
    package static func unsupported(_ what: String) -> AppletFailure {
        var failure = AppletFailure(
            "\(what) is not supported by Kubarium", status: 2, showsUsage: true)
        failure.isRefusal = true
        return failure
    }

    /// The error for input that exceeds Kubarium's own memory limit. `limit` is in bytes.
    package static func outOfMemory(limit: Int? = nil, status: Int32 = 1) -> AppletFailure {
        let megabytes = (limit ?? ShellLimits.inputBytes) >> 20
        return AppletFailure(
            "out of memory: Kubarium lets a program hold \(megabytes) MB, so give it less",
            status: status)
    }

    /// The error for an unknown option or a missing value. `word` includes the dashes.
    package static func option(_ word: String, lacksValue: Bool = false) -> AppletFailure {
        var failure = AppletFailure(
            lacksValue
                ? "the option \(word) needs a value"
                : "the option \(word) is not supported by Kubarium")
        failure.option = (word, lacksValue)
        return failure
    }
}

/// One run of an applet: its process, its arguments, and buffered output.
package final class Call: Sendable {
    package let process: Process
    /// The name by which the program was called, without the directory.
    package let name: String
    /// The arguments, without the program's name.
    package let arguments: [String]
    private let buffer: Confined<[UInt8]>

    init(_ process: Process) {
        self.process = process
        name = Path.name(process.arguments.first ?? "")
        arguments = Array(process.arguments.dropFirst())
        buffer = Confined(process.simulation, [])
    }

    package var simulation: Simulation { process.simulation }
    package var files: FileSystem { process.files }

    /// Writes to standard output through a buffer.
    package func write(_ bytes: some Sequence<UInt8>) async throws {
        buffer.value += bytes
        if buffer.value.count >= 16_384 { try await flush() }
    }

    package func print(_ line: String) async throws { try await write((line + "\n").utf8) }

    /// Writes the buffered output.
    package func flush() async throws {
        let bytes = buffer.value
        guard !bytes.isEmpty else { return }
        buffer.value = []
        try await process.output.write(bytes)
    }

    /// Prints each of `lines`.
    package func print(_ lines: [String]) async throws {
        for line in lines { try await print(line) }
    }

    /// Prints `rows`, whose cells are separated by tabs, in columns.
    package func printTable(_ rows: [String], minimumWidth: Int = 0, padding: Int) async throws {
        let text = rows.map { $0 + "\n" }.joined()
        try await write(
            TabWriter.align(text, TabWriter(minimumWidth: minimumWidth, padding: padding)).utf8)
    }

    /// Writes `text` to standard error without the program's name; returns `status`.
    package func fail(_ text: String, status: Int32 = 1) async throws -> Int32 {
        try await flush()
        try await process.error.write(text + "\n")
        return status
    }

    /// Prints `text` and returns the exit code 0.
    package func succeed(_ text: String) async throws -> Int32 {
        try await print(text)
        return 0
    }

    /// Reads a text file in any encoding that editors commonly use. `-` means standard input.
    package func text(of path: String) async throws -> String {
        Manifest.text(of: try await content(path))
    }

    /// Writes a file, and creates the directories above it.
    package func save(_ bytes: [UInt8], as path: String, mode: UInt16 = 0o644) throws {
        let target = process.resolve(path)
        try attempt(path) { () throws(FileError) in
            if !files.exists(Path.parent(target)) {
                try files.makeDirectory(Path.parent(target), withParents: true)
            }
            try process.checkWrite(target)
            try files.write(target, bytes, mode: mode)
        }
    }

    /// Shows an error that does not end the program.
    package func warn(_ message: String) async throws {
        try await flush()
        TypedWork.current?.learn(from: .world)
        try await process.error.write("\(name): \(message)\n")
    }

    /// The whole content of a file; `-` is standard input.
    package func content(_ path: String) async throws -> [UInt8] {
        if path == "-" { return try await all(of: process.input) }
        let source = try open(path)
        // Read only the start of an endless device; a real program would run out of memory.
        if source is EndlessSource { return try await source.read(upTo: 4096) ?? [] }
        return try await all(of: source)
    }

    /// Reads `source` to its end. Throws if the data exceeds the memory limit.
    func all(of source: any ByteSource) async throws -> [UInt8] {
        guard let all = try await source.allThatFits() else { throw AppletFailure.outOfMemory() }
        return all
    }

    /// Opens a file as a stream; `-` is standard input.
    package func open(_ path: String) throws -> any ByteSource {
        if path == "-" { return process.input }
        do throws(FileError) { return try process.openForReading(path) } catch {
            if error == .notFound { noteMissing(path) }
            let wording = (isGNU ? Self.gnuOpenErrors : Self.busyBoxOpenErrors)[name] ?? "FILE"
            throw AppletFailure("\(wording.replacing("FILE", with: path)): \(error.text)")
        }
    }

    /// How GNU programs report a file that they cannot open. Unlisted programs print only the file name.
    private static let gnuOpenErrors = [
        "head": "cannot open 'FILE' for reading", "tail": "cannot open 'FILE' for reading",
        "split": "cannot open 'FILE' for reading",
        "tac": "failed to open 'FILE' for reading", "sort": "cannot read: FILE",
        "sed": "can't read FILE", "rev": "cannot open FILE", "dd": "failed to open 'FILE'",
    ]
    private static let busyBoxOpenErrors = Dictionary(
        uniqueKeysWithValues: [
            "cat", "md5sum", "sha1sum", "sha256sum", "sha512sum", "tail", "uniq",
        ].map { ($0, "can't open 'FILE'") })

    /// Replaces the content of a file, or creates the file.
    package func replace(_ path: String, with bytes: [UInt8]) throws {
        try attempt(path) { () throws(FileError) in
            if let file = try process.openForWriting(path, appends: false) as? FileSink {
                try files.append(file.path, bytes)
            }
        }
    }

    /// Reads the next line. Flushes the output first if the read has to wait.
    func nextLine(_ reader: inout LineReader) async throws -> [UInt8]? {
        if !reader.hasLine { try await flush() }
        return try await reader.next()
    }

    /// Runs `body` for each line of the named files or of standard input, as soon as it is read.
    func forEachLine(
        _ names: [String], end: UInt8 = .newline, _ body: ([UInt8]) async throws -> Void
    ) async throws -> Int32 {
        try await forEach(names.isEmpty ? ["-"] : names) { name in
            var reader = LineReader(try open(name), end: end)
            while let line = try await nextLine(&reader) { try await body(line) }
        }
    }

    /// Runs `body` for each operand; failures are shown and make the exit code 1.
    func forEach(_ operands: some Sequence<String>, _ body: (String) async throws -> Void)
        async throws -> Int32
    {
        var status: Int32 = 0
        for operand in operands {
            do { try await body(operand) } catch let failure as AppletFailure
                where !failure.isRefusal
            {
                try await warn(failure.message)
                status = 1
            }
        }
        return status
    }

    /// Runs `body` for each named file, or for standard input. An unreadable file is reported and
    /// makes the exit code 1. With `spinsIfEndless`, files are read by `contentOrSpin`.
    func forEachFile(
        _ names: [String], spinsIfEndless: Bool = false,
        _ body: (_ name: String, _ content: [UInt8]) async throws -> Void
    ) async throws -> Int32 {
        try await forEach(names.isEmpty ? ["-"] : names) {
            try await body($0, try await spinsIfEndless ? contentOrSpin($0) : content($0))
        }
    }

    /// Asks a question on standard error. Returns true if the answer begins with `y` or `Y`.
    package func confirm(_ question: String, isNamed: Bool = true) async throws -> Bool {
        try await flush()
        try await process.error.write(isNamed ? "\(name): \(question)" : question)
        var answer: [UInt8] = []
        while answer.last != .newline, let bytes = try await process.input.read(upTo: 1) {
            answer += bytes
        }
        return answer.first?.lowered == UInt8(ascii: "y")
    }

    /// Sleeps in the cluster's time.
    package func sleep(_ duration: Duration) async throws {
        try await flush()
        try await simulation.sleep(for: duration)
    }

    /// Runs a file operation and turns its error into the applet's message about `path`.
    package func attempt<Result>(
        _ path: String, _ body: () throws(FileError) -> Result
    ) throws -> Result {
        do { return try body() } catch { throw AppletFailure("\(path): \(error.text)") }
    }
}
