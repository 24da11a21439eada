package import Machine
import Simulation

/// The open files of a command, by number.
struct Descriptors: Sendable {
    var sources: [Int: any ByteSource] = [:]
    var sinks: [Int: any ByteSink] = [:]
    /// The terminal, if descriptor 0 refers to one.
    var terminal: (any Terminal)?
    /// The descriptors that write to the terminal.
    var terminalSinks: Set<Int> = []
    /// The background jobs that keep descriptor 1 open. Nil unless that descriptor goes to a pipe or a substitution.
    ///
    /// Differs: a pipe ends with a script that writes into it, even if that script's background jobs still run.
    var outputJobs: Confined<[RunningProcess]>?
    /// The descriptors that have not been redirected since the shell started.
    private var inherited: Set<Int> = [0, 1, 2]

    init(_ streams: Process.Streams) {
        sources[0] = streams.input
        sinks[1] = streams.output
        sinks[2] = streams.error
        terminal = streams.terminal
        if streams.isOutputTerminal { terminalSinks = [1, 2] }
    }

    /// The standard streams for a new program. If standard error is closed, its output is discarded.
    var streams: Process.Streams {
        Process.Streams(
            input: sources[0] ?? ClosedFile(), output: sinks[1] ?? ClosedFile(),
            error: sinks[2] ?? DiscardingSink(), terminal: terminal,
            isOutputTerminal: terminalSinks.contains(1))
    }

    var output: any ByteSink { sinks[1] ?? ClosedFile() }
    var input: any ByteSource { sources[0] ?? ClosedFile() }

    /// Writes a message to standard error, and ignores write errors.
    func complain(_ message: String) async { try? await sinks[2]?.write(message) }

    mutating func set(_ number: Int, to sink: any ByteSink) {
        if number == 1 { outputJobs = nil }
        inherited.remove(number)
        sinks[number] = sink
        sources[number] = nil
        terminalSinks.remove(number)
    }

    mutating func set(_ number: Int, to source: any ByteSource) {
        inherited.remove(number)
        sources[number] = source
        sinks[number] = nil
        if number == 0 { terminal = nil }
    }

    mutating func close(_ number: Int) {
        if number == 1 { outputJobs = nil }
        inherited.remove(number)
        sources[number] = nil
        sinks[number] = nil
        terminalSinks.remove(number)
        if number == 0 { terminal = nil }
    }

    /// Returns a copy that keeps the redirected descriptors, and takes all other descriptors from `permanent`.
    func inheriting(_ permanent: Descriptors) -> Descriptors {
        var result = self
        let added =
            permanent.sources.keys.filter { $0 > 2 } + permanent.sinks.keys.filter { $0 > 2 }
        let missing = added.filter { sources[$0] == nil && sinks[$0] == nil }
        for number in inherited.union(missing) {
            result.sources[number] = permanent.sources[number]
            result.sinks[number] = permanent.sinks[number]
            result.terminalSinks.remove(number)
            if permanent.terminalSinks.contains(number) { result.terminalSinks.insert(number) }
            if number == 0 { result.terminal = permanent.terminal }
        }
        return result
    }

    /// Makes `number` a copy of `other`, like dup2(2). Returns false if `other` is closed.
    mutating func duplicate(_ other: Int, as number: Int) -> Bool {
        guard sources[other] != nil || sinks[other] != nil else { return false }
        if number == 1 { outputJobs = nil }
        inherited.remove(number)
        let isTerminal = terminalSinks.contains(other)
        sources[number] = sources[other]
        sinks[number] = sinks[other]
        if isTerminal { terminalSinks.insert(number) } else { terminalSinks.remove(number) }
        return true
    }
}

/// A closed descriptor: nothing to read, and writing fails.
struct ClosedFile: ByteSource, ByteSink {
    func read(upTo limit: Int) async throws(CancellationError) -> [UInt8]? { nil }
    func write(_ bytes: [UInt8]) async throws(WriteError) { throw .broken }
}

/// An open file; writes append to it.
struct FileSink: ByteSink {
    let file: OpenFile
    /// The path at which it was opened.
    let path: String
    /// The standard error of the opening process. NFS errors are written here, as `WriteError` has no case for them.
    let standardError: any ByteSink

    var discards: Bool { path == "/dev/null" }

    func write(_ bytes: [UInt8]) async throws(WriteError) {
        do { try file.append(bytes) } catch {
            if error == .hardMountWouldHang || error == .inputOutput {
                try? await standardError.write("\(path): \(error.text)\n")
            }
            throw error == .noSpace ? .noSpace : .broken
        }
    }
}

/// `/dev/zero` and `/dev/urandom`: an endless stream of bytes.
struct EndlessSource: ByteSource {
    let simulation: Simulation
    let random: RandomStream?
    /// The `Work` of the reading process. Reads are charged as work, because a program might never write.
    let work: Work

    func read(upTo limit: Int) async throws(CancellationError) -> [UInt8]? {
        let count = min(limit, 4096)
        try await work.count(bytes: count)
        return random?.bytes(count) ?? [UInt8](repeating: 0, count: count)
    }

    var isEndless: Bool { true }

    func waitWhileEndless() async throws(CancellationError) {
        await simulation.waitUntilCancelled()
        throw CancellationError()
    }
}

extension ByteSource {
    /// Reads to the end; nil if the data exceeds the memory limit.
    func allThatFits() async throws -> [UInt8]? {
        var all: [UInt8] = []
        while let bytes = try await read(upTo: .max) {
            all += bytes
            guard all.count <= ShellLimits.inputBytes else { return nil }
        }
        return all
    }
}

extension Process {
    package static let inputPaths = ["/dev/stdin", "/proc/self/fd/0"]

    /// Opens a file for reading, from its start.
    func openForReading(_ path: String) throws(FileError) -> any ByteSource {
        let path = resolve(path)
        switch path {
        case _ where Self.inputPaths.contains(path): return input
        case "/dev/null": return FixedSource(simulation)
        case "/dev/zero": return EndlessSource(simulation: simulation, random: nil, work: work)
        case "/dev/urandom", "/dev/random":
            return EndlessSource(
                simulation: simulation, random: simulation.secretRandom("urandom"), work: work)
        default: return FixedSource(simulation, try readFile(path))
        }
    }

    /// The whole content of a file, if this process may read it.
    func readFile(_ path: String) throws(FileError) -> [UInt8] {
        let path = resolve(path)
        let status = try files.stat(path)
        if status.kind == .directory { throw .isDirectory }
        guard allows(status, 4) else { throw .permissionDenied }
        return try files.read(path)
    }

    /// Like `readFile`, but also accepts `/dev/stdin`. An interrupted read returns no bytes.
    package func readFileOrInput(_ path: String) async throws(FileError) -> [UInt8] {
        guard Self.inputPaths.contains(resolve(path)) else { return try readFile(path) }
        let all: [UInt8]?
        do { all = try await input.allThatFits() } catch { return [] }
        guard let all else { throw .noSpace }
        return all
    }

    /// Opens a file for writing, and creates it if needed. Truncates it unless `appends`.
    func openForWriting(
        _ path: String, appends: Bool
    ) throws(FileError) -> any ByteSink {
        let path = resolve(path)
        switch path {
        case "/dev/stdout", "/proc/self/fd/1", "/dev/tty": return output
        case "/dev/stderr", "/proc/self/fd/2": return error
        default: break
        }
        try checkWrite(path)
        if let status = try? files.stat(path) {
            if status.kind == .directory { throw .isDirectory }
            if !appends { try files.write(path, []) } else { try files.append(path, []) }
        } else {
            try files.write(path, [], mode: 0o666 & ~mask)
            try own(path)
        }
        return FileSink(file: try OpenFile(path, of: files), path: path, standardError: error)
    }

    /// Whether this process's user has the permission bits `wanted` (4, 2, 1) on a file.
    func allows(_ status: FileStatus, _ wanted: UInt16) -> Bool {
        machine.credentials.allows(status, wanted)
    }

    /// Throws if the process's user may not write the file, or may not create it in its directory.
    func checkWrite(_ path: String) throws(FileError) {
        guard !machine.credentials.overridesPermissions else { return }
        let path = resolve(path)
        if let status = try? files.stat(path) {
            guard allows(status, 2) else { throw .permissionDenied }
        } else {
            try checkWriteDirectory(of: path)
        }
    }

    /// Throws if the process's user may not add or remove entries in the directory of `path`.
    func checkWriteDirectory(of path: String) throws(FileError) {
        guard !credentials.overridesPermissions else { return }
        let parent = Path.parent(resolve(path))
        if try files.isReadOnly(parent) { throw .readOnly }
        guard credentials.allows(try files.stat(parent), 2) else { throw .permissionDenied }
    }
}
