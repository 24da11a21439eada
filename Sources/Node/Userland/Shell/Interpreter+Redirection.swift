import Machine
import PodNetwork
import Simulation

/// Redirections, and the files and pipes of `<(...)` and `>(...)`.
extension Interpreter {
    /// The descriptors after the redirections, which are applied from left to right.
    func redirect(_ redirections: [Redirection], _ io: Descriptors) async throws -> Descriptors {
        var result = io
        for redirection in redirections {
            var numbers = [redirection.descriptor]
            if case .both = redirection.kind { numbers = [1, 2] }
            if redirection.target.parts.count == 1,
                try connectProcess(redirection.target.parts[0], to: numbers, &result)
            {
                continue
            }
            let target = try await singleText(redirection.target, io)
            switch redirection.kind {
            case .text: result.set(numbers[0], to: FixedSource(process.simulation, target.bytes))
            case .duplicate: try duplicate(numbers[0], target, &result)
            case _
            where state.dialect.isBash
                && (target.hasPrefix("/dev/tcp/") || target.hasPrefix("/dev/udp/")):
                try await connect(target, to: numbers, &result)
            case .read where target == "/dev/stdin": _ = result.duplicate(0, as: numbers[0])
            case .read, .readWrite:
                if case .readWrite = redirection.kind {
                    throw ShellFailure.unsupported("<> on a file")
                }
                do throws(FileError) {
                    result.set(numbers[0], to: try process.openForReading(target))
                } catch { throw ShellFailure(state.dialect.cannotOpen(target, error), status: 1) }
            case .write
            where state.options.contains(.noclobber)
                && (try? process.files.stat(process.resolve(target)))?.kind == .file:
                throw ShellFailure("\(target): cannot overwrite existing file", status: 1)
            case .write, .overwrite, .both(appends: false):
                try open(target, appends: false, numbers, &result)
            case .append, .both: try open(target, appends: true, numbers, &result)
            }
        }
        return result
    }

    private func open(_ target: String, appends: Bool, _ numbers: [Int], _ io: inout Descriptors)
        throws
    {
        // These paths duplicate a descriptor, so a terminal is still recognized as a terminal.
        if let same = ["/dev/stdout": 1, "/dev/stderr": 2, "/dev/fd/1": 1, "/dev/fd/2": 2][target] {
            for number in numbers { _ = io.duplicate(same, as: number) }
            return
        }
        do throws(FileError) {
            if target.isEmpty { throw .notFound }
            let sink = try process.openForWriting(target, appends: appends)
            for number in numbers { io.set(number, to: sink) }
        } catch { throw ShellFailure(state.dialect.cannotCreate(target, error), status: 1) }
    }

    private func duplicate(_ number: Int, _ target: String, _ io: inout Descriptors) throws {
        if target == "-" { return io.close(number) }
        guard let other = Int(target) else {
            throw ShellFailure("syntax error: bad fd number", status: 2)
        }
        guard io.duplicate(other, as: number) else {
            throw ShellFailure("\(other): Bad file descriptor", status: 1)
        }
    }

    /// Opens a connection for bash's special path `/dev/tcp/HOST/PORT`.
    private func connect(_ target: String, to numbers: [Int], _ io: inout Descriptors) async throws
    {
        let parts = target.split(separator: "/")
        guard parts[1] == "tcp", parts.count == 4, let port = UInt16(parts[3]) else {
            throw ShellFailure.unsupported(target)
        }
        do {
            let connection = try await WebClient(process: process).connect(
                String(parts[2]), Int(port))
            state.held.append(.connection(connection))
            for number in numbers {
                io.set(number, to: connection as any ByteSink)
                io.sources[number] = connection
            }
        } catch let failure as WebClient.Failure {
            let reason =
                failure.text.contains("refused")
                ? "Connection refused"
                : failure.text.contains("lookup")
                    ? "Name or service not known" : "Connection timed out"
            throw ShellFailure("\(target): \(reason)", status: 1)
        }
    }

    /// Starts the commands of `<(...)` or `>(...)` at the other end of a pipe. Returns false for any other `part`.
    private func connectProcess(_ part: WordPart, to numbers: [Int], _ io: inout Descriptors) throws
        -> Bool
    {
        var inner = io
        let pipe = BytePipe(process.simulation)
        switch part {
        case .processOutput(let script):
            inner.set(1, to: pipe as any ByteSink)
            _ = try startSubshell(
                inner, text: "", onEnd: { pipe.closeWriting() },
                body: { try await $0.run(script, $1, isTail: true) })
            state.held.append(.pipe(pipe, reader: nil))
            io.set(numbers[0], to: pipe as any ByteSource)
        case .processInput(let script):
            inner.set(0, to: pipe as any ByteSource)
            // Hide the `exec` redirections from the reading process, so that it cannot write into its own pipe.
            let outer = state.permanent.take()
            defer { state.permanent = outer }
            let reader = try startSubshell(
                inner, text: "", onEnd: { pipe.closeReading() },
                body: { try await $0.run(script, $1, isTail: true) })
            state.held.append(.pipe(pipe, reader: reader))
            for number in numbers { io.set(number, to: pipe as any ByteSink) }
        default: return false
        }
        return true
    }

    /// Makes a file that exists for one command.
    ///
    /// Differs: as an argument, `<(...)` ends before the command starts, and `>(...)` starts when it has ended.
    func makeHeldFile(_ bytes: [UInt8]) throws -> String {
        guard
            let path = (10...63).reversed().map({ "/dev/fd/\($0)" }).first(where: {
                !process.files.exists($0)
            })
        else {
            throw ShellFailure("cannot make pipe for process substitution", status: 1)
        }
        do throws(FileError) {
            try process.files.makeDirectory("/dev/fd", withParents: true)
            try process.files.write(path, bytes)
        } catch { throw ShellFailure("\(path): \(error.text)", status: 1) }
        return path
    }

    /// Releases the files and pipes in `state.held`, except the first `count`.
    func releaseHeld(after count: Int) async {
        while state.held.count > count {
            switch state.held.removeLast() {
            case .file(let path): try? process.files.remove(path)
            case .feed(let path, let script, var io):
                io.set(
                    0, to: FixedSource(process.simulation, (try? process.files.read(path)) ?? []))
                try? process.files.remove(path)
                _ = try? await wait(
                    for: startSubshell(io, text: "") { try await $0.run(script, $1, isTail: true) })
            case .pipe(let pipe, nil): pipe.closeReading()
            case .pipe(let pipe, let reader?):
                pipe.closeWriting()
                _ = try? await wait(for: reader)
            case .connection(let connection): connection.close()
            }
        }
    }
}
