import ArgumentParser
import Commands
import Etcd
import EtcdGRPC
import Etcdctl
import Foundation
import Gateway
import HostTerminal
import Simulation
import UserFiles

extension EtcdctlSubcommand {
    func perform() throws {
        signal(SIGPIPE, SIG_IGN)
        let simulation = Simulation(seed: 1, start: RealTimeDriver.wallClock)
        let driver = RealTimeDriver(simulation)
        let code = Confined<Int32?>(simulation, nil)
        let words = words
        let command = simulation.spawn("etcdctl") {
            code.value = await EtcdctlCommand.run(
                arguments: words, environment: ProcessInfo.processInfo.environment,
                input: StandardInput(simulation: simulation),
                output: StandardSink(handle: .standardOutput),
                error: StandardSink(handle: .standardError), machine: RealMachine(),
                simulation: simulation
            ) { endpoint throws(EtcdConnectionError) in
                try await Self.connect(to: endpoint, simulation)
            }
        }
        // Ctrl-C releases a lock, or ends a watch.
        let interrupts = [SIGINT, SIGTERM].map { number in
            signal(number, SIG_IGN)
            let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
            source.setEventHandler { driver.inject { command.cancel() } }
            source.resume()
            return source
        }
        defer { for source in interrupts { source.cancel() } }
        driver.run { code.value != nil }
        throw ExitCode(code.value ?? 1)
    }

    private static func connect(
        to endpoint: EtcdEndpoint, _ simulation: Simulation
    ) async throws(EtcdConnectionError) -> any EtcdService {
        let credentials: EtcdCredentials
        let address: EtcdAddress
        do throws(EtcdGRPCError) {
            credentials = try EtcdCredentials(
                authority: endpoint.cacert, certificate: endpoint.cert, key: endpoint.key,
                skipsVerification: endpoint.skipsVerification)
            address = try EtcdAddress(
                endpoint.address,
                usesTLSByDefault: !(endpoint.cacert + endpoint.cert).isEmpty)
        } catch { throw .unusableFile(error.description) }
        do throws(EtcdGRPCError) {
            let etcd = try RemoteEtcd(
                simulation: simulation, addresses: [address], credentials: credentials,
                timeouts: .ofCommand(
                    timeout: endpoint.commandTimeout, dial: endpoint.dialTimeout,
                    keepaliveTime: endpoint.keepaliveTime,
                    keepaliveTimeout: endpoint.keepaliveTimeout))
            try await etcd.connect()
            return etcd
        } catch { throw .unreachable(error.goText) }
    }
}

/// What is typed, or piped in.
private struct StandardInput: ByteSource {
    /// The capacity of a pipe, in bytes. Source: Linux pipe(7).
    private static let pieceBytes = 65_536
    let simulation: Simulation

    func read(upTo limit: Int) async throws(CancellationError) -> [UInt8]? {
        let limit = min(limit, Self.pieceBytes)
        let bytes = await simulation.outside { () async -> [UInt8] in
            await withCheckedContinuation { continuation in
                // Read on a separate thread, because the call blocks until the user types.
                Thread.detachNewThread {
                    var buffer = [UInt8](repeating: 0, count: limit)
                    let count = Foundation.read(STDIN_FILENO, &buffer, limit)
                    continuation.resume(returning: Array(buffer.prefix(max(0, count))))
                }
            }
        }
        return bytes.isEmpty ? nil : bytes
    }

    func closeReading() {}
}

/// Writes to the real standard output or standard error.
struct StandardSink: ByteSink {
    let handle: FileHandle

    func write(_ bytes: [UInt8]) async throws(WriteError) {
        do { try handle.write(contentsOf: Data(bytes)) } catch { throw .broken }
    }

    func closeWriting() {}
}

/// The machine that runs Kubarium: real files, programs and time.
private struct RealMachine: EtcdctlMachine {
    private let files = RealFiles()
    private let start = ContinuousClock.now
    private let terminal = TerminalSettings()

    var stopwatch: Duration? { start.duration(to: .now) }

    func setEcho(_ isOn: Bool) { if isOn { terminal.restore() } else { terminal.silence() } }

    func read(_ path: String) throws(EtcdctlFileError) -> [UInt8] { try files.read(path) }

    func write(_ bytes: [UInt8], to path: String) throws(EtcdctlFileError) {
        try files.write(bytes, to: path)
    }

    func remove(_ path: String) throws(EtcdctlFileError) { try files.remove(path) }

    /// Runs a program. The clock keeps running meanwhile, so that leases are still renewed.
    func execute(
        _ words: [String], variables: [(name: String, value: String)]
    ) async throws(EtcdctlFileError) -> Int32 {
        let process = Process()
        process.executableURL = URL(filePath: try find(words[0]))
        process.arguments = Array(words.dropFirst())
        process.environment = ProcessInfo.processInfo.environment.merging(
            variables.map { ($0.name, $0.value) }
        ) { $1 }
        process.standardInput = FileHandle.nullDevice
        let status: Int32? = await withCheckedContinuation { continuation in
            process.terminationHandler = { continuation.resume(returning: $0.terminationStatus) }
            do { try process.run() } catch {
                process.terminationHandler = nil
                continuation.resume(returning: nil)
            }
        }
        guard let status else {
            throw EtcdctlFileError(reason: "fork/exec \(words[0]): exec format error")
        }
        return status
    }

    /// Upstream: Go's `os/exec` `LookPath`.
    private func find(_ name: String) throws(EtcdctlFileError) -> String {
        if name.contains("/") {
            guard access(name, X_OK) == 0 else {
                let reason = String(cString: strerror(errno)).lowercased()
                throw EtcdctlFileError(reason: "fork/exec \(name): \(reason)")
            }
            return name
        }
        let path = ProcessInfo.processInfo.environment["PATH"] ?? ""
        for folder in path.split(separator: ":") where access("\(folder)/\(name)", X_OK) == 0 {
            return "\(folder)/\(name)"
        }
        throw EtcdctlFileError(
            reason: "exec: \"\(name)\": executable file not found in $PATH")
    }
}

/// The files of the machine that runs Kubarium.
struct RealFiles: EtcdctlFiles {
    /// The largest snapshot that is read, in bytes. Source: etcd's default `--quota-backend-bytes`.
    private static let mostSnapshotBytes = 2 << 30

    func read(_ path: String) throws(EtcdctlFileError) -> [UInt8] {
        // The size of a device cannot be checked, so the general file size limit applies.
        let limit = RealFile(path).isStream ? RealFile.mostBytes : Self.mostSnapshotBytes
        do { return try RealFile(path).read(limit: limit) } catch {
            throw EtcdctlFileError(reason: error.description)
        }
    }

    func write(_ bytes: [UInt8], to path: String) throws(EtcdctlFileError) {
        do {
            try FileKeeper.write(bytes, toPath: path, mode: 0o600, cause: "kubarium etcdctl")
        } catch {
            throw EtcdctlFileError(reason: error.description)
        }
    }

    func remove(_ path: String) throws(EtcdctlFileError) {
        var keeper = FileKeeper(cause: "kubarium etcdctl")
        do { try keeper.remove(FilePlace(path: path), superseding: []) } catch {
            throw EtcdctlFileError(reason: error.description)
        }
    }
}
