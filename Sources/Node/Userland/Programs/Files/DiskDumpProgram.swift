import Machine
import Simulation

/// `dd`: copies blocks of bytes, from an offset in one file to an offset in another.
///
/// Differs: `dd` always fills a block, even from a pipe, and omits the line with time and speed.
struct DiskDumpProgram: Applet {
    static let usage =
        "[if=FILE] [of=FILE] [bs=N] [count=N] [skip=N] [seek=N] [conv=notrunc|fsync]"

    /// The operands of the form `name=value`.
    private struct Settings {
        var input = "-"
        var output: String?
        var blockSize = 512
        var count = Int.max
        /// The number of input blocks to skip.
        var skip = 0
        /// The number of output blocks to skip.
        var seek = 0
        var truncates = true
        var isQuiet = false

        init(_ arguments: [String]) throws {
            for word in arguments {
                let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
                guard parts.count == 2 else { throw AppletFailure("", showsUsage: true) }
                switch parts[0] {
                case "if": input = parts[1]
                case "of": output = parts[1]
                case "bs": blockSize = try HeadProgram.count(parts[1])
                case "count": count = try HeadProgram.count(parts[1])
                case "skip": skip = try HeadProgram.count(parts[1])
                case "seek": seek = try HeadProgram.count(parts[1])
                case "status": isQuiet = parts[1] == "none"
                case "conv", "oflag", "iflag":
                    // These flags have no effect: writes are synchronous, and blocks are full.
                    let flags = parts[1].split(separator: ",")
                    if let other = flags.first(where: {
                        !["notrunc", "fsync", "fdatasync", "direct", "dsync", "fullblock"].contains(
                            $0)
                    }) {
                        throw AppletFailure.unsupported("\(parts[0])=\(other)")
                    }
                    if flags.contains("notrunc") { truncates = false }
                case "ibs", "obs", "cbs", "iseek", "oseek":
                    throw AppletFailure.unsupported(parts[0])
                default: throw AppletFailure("unrecognized operand '\(word)'", showsUsage: true)
                }
            }
        }

        func check() throws {
            let isInRange = (1...ShellLimits.inputBytes).contains(blockSize)
            guard isInRange, min(count, skip, seek) >= 0,
                max(skip, seek) <= ShellLimits.inputBytes / blockSize
            else { throw AppletFailure("invalid number") }
        }
    }

    func main(_ call: Call) async throws -> Int32 {
        let settings = try Settings(call.arguments)
        // A whole block is held in memory, so a large `bs` can exceed the memory limit.
        try call.process.allocate(max(0, settings.blockSize))
        let (size, overflows) = settings.blockSize.multipliedReportingOverflow(by: settings.count)
        if settings.input == "/dev/zero", let name = settings.output, !name.hasPrefix("/dev/"),
            call.process.machine.hardware.disk != nil, overflows || size > ShellLimits.inputBytes
        {
            try Self.allocate(overflows ? .max : size, name, call)
            return try await finish(settings, full: settings.count, partial: 0, call)
        }
        try settings.check()
        let source = try call.open(settings.input)
        let (sink, rest) = try open(settings, call)
        let isEndless = source is EndlessSource && (overflows || settings.count == .max)
        if source is EndlessSource, sink.discards, !isEndless {
            try await call.process.work.pass(bytes: size)
            return try await finish(settings, full: settings.count, partial: 0, call)
        }
        var full = 0
        var partial = 0
        var written = 0
        try await call.writeOrSpin(into: sink, isEndless: isEndless) {
            for _ in 0..<settings.skip { _ = try await block(of: settings.blockSize, from: source) }
            while full + partial < settings.count {
                let bytes = try await block(of: settings.blockSize, from: source)
                if bytes.isEmpty { break }
                if bytes.count == settings.blockSize { full += 1 } else { partial += 1 }
                written += bytes.count
                try await sink.write(bytes)
            }
        }
        try await sink.write(Array(rest.dropFirst(written)))
        return try await finish(settings, full: full, partial: partial, call)
    }

    /// `fallocate`: makes a file that takes disk space.
    static func fallocate(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, "l:", long: ["length": "l"])
        guard let name = options.operands.first, let word = options["l"] else {
            throw AppletFailure("", showsUsage: true)
        }
        try allocate(
            max(0, try HeadProgram.count(word)), name, call)
        return 0
    }

    /// Makes `name` a file of `count` zeros on the host's disk.
    static func allocate(_ count: Int, _ name: String, _ call: Call) throws {
        guard let disk = call.process.machine.hardware.disk else {
            throw AppletFailure("Operation not supported")
        }
        try call.attempt(name) { () throws(FileError) in
            _ = try call.process.openForWriting(name, appends: false)
            try disk.allocate(count, at: call.process.resolve(name), in: call.files)
        }
    }

    private func finish(_ settings: Settings, full: Int, partial: Int, _ call: Call) async throws
        -> Int32
    {
        if !settings.isQuiet {
            let records = "\(full)+\(partial) records"
            try await call.process.error.write("\(records) in\n\(records) out\n")
        }
        return 0
    }

    /// Opens the output. Unless truncating, also returns the existing bytes after the seek offset.
    private func open(_ settings: Settings, _ call: Call) throws -> (any ByteSink, [UInt8]) {
        guard let name = settings.output else { return (call.process.output, []) }
        let old = (try? call.process.readFile(name)) ?? []
        let sink = try call.attempt("can't open '\(name)'") { () throws(FileError) in
            try call.process.openForWriting(name, appends: false)
        }
        let start = settings.seek * settings.blockSize
        let kept =
            Array(old.prefix(start)) + [UInt8](repeating: 0, count: max(0, start - old.count))
        if let file = sink as? FileSink {
            try call.attempt(name) { () throws(FileError) in
                try call.files.append(file.path, kept)
            }
        }
        return (sink, settings.truncates ? [] : Array(old.dropFirst(start)))
    }

    /// Reads `size` bytes, or fewer at the end of the input.
    private func block(of size: Int, from source: any ByteSource) async throws -> [UInt8] {
        var block: [UInt8] = []
        while block.count < size, let bytes = try await source.read(upTo: size - block.count) {
            block += bytes
        }
        return block
    }
}
