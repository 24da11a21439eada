import Etcd
import Etcdctl
package import Machine
import PKI
import PodNetwork
import Simulation
import Userland

/// The etcdctl program, which runs on the master or in a container.
///
/// Differs: an older etcdctl release only reports its own version number; its commands and texts
/// are those of 3.6.
package struct EtcdctlProgram: Program {
    private let cluster: Cluster
    private let version: String

    package init(cluster: Cluster, version: String = Etcd.Defaults.version) {
        self.cluster = cluster
        self.version = version
    }

    /// The variables that the master's `.bashrc` exports. A flag overrides these variables, because
    /// they would not be set on a real kubeadm host.
    package static func presets(_ topology: Topology) -> [(name: String, value: String)] {
        [
            ("ETCDCTL_ENDPOINTS", topology.etcdClientURLs.joined(separator: ",")),
            ("ETCDCTL_CACERT", "/etc/kubernetes/pki/etcd/ca.crt"),
            ("ETCDCTL_CERT", "/etc/kubernetes/pki/etcd/healthcheck-client.crt"),
            ("ETCDCTL_KEY", "/etc/kubernetes/pki/etcd/healthcheck-client.key"),
            ("ETCDCTL_API", "3"),
        ]
    }

    package func run(_ process: Process) async -> Int32 {
        await EtcdctlCommand.run(
            arguments: Array(process.arguments.dropFirst()), environment: process.variables,
            presets: Dictionary(uniqueKeysWithValues: Self.presets(cluster.topology)),
            input: process.input, output: process.output, error: process.error,
            machine: ProcessMachine(process: process), simulation: process.simulation,
            version: version
        ) { endpoint throws(EtcdConnectionError) in
            try await connect(to: endpoint, process)
        }
    }

    private func connect(
        to endpoint: EtcdEndpoint, _ process: Process
    ) async throws(EtcdConnectionError) -> any EtcdService {
        var dialer = EtcdDialer(cluster: cluster, process: process)
        // Skipping verification has an effect only if at least one TLS file is given.
        let takesAny = endpoint.skipsVerification && Self.hasFiles(endpoint)
        dialer.authorities = takesAny ? nil : try pem(endpoint.cacert, process)
        dialer.chain = try pem(endpoint.cert, process)
        if let remote = ServerAddress(endpoint.hostAndPort)?.endpoint(in: process.files) {
            // The real client dials all endpoints in parallel, so an unresponsive endpoint must not delay the others.
            if Self.isSilent(remote, for: process) {
                throw .unreachable(EtcdDialer.dialing(endpoint.hostAndPort) + "i/o timeout")
            }
            // Connect only to simulate the delay. `dial` below determines the result.
            try? await process.network.connect(to: remote).close()
        }
        do {
            let (port, caller) = try dialer.dial(
                endpoint.hostAndPort, usesTLS: Self.usesTLS(endpoint))
            return caller.map { port.service.acting(as: EtcdCaller(commonName: $0)) }
                ?? port.service
        } catch { throw .unreachable(error.description) }
    }

    private static func isSilent(_ remote: PodNetwork.Endpoint, for process: Process) -> Bool {
        do { _ = try process.network.offer(at: remote) } catch { return error == .timedOut }
        return false
    }

    /// Whether to use TLS. The endpoint's scheme decides. Without a scheme, TLS is used if TLS files are given.
    ///
    /// Upstream: etcd client/v3/internal/endpoint/endpoint.go `translateEndpoint`.
    private static func usesTLS(_ endpoint: EtcdEndpoint) -> Bool {
        if endpoint.address.hasPrefix("http://") { return false }
        return endpoint.address.hasPrefix("https://") || hasFiles(endpoint)
    }

    private static func hasFiles(_ endpoint: EtcdEndpoint) -> Bool {
        [endpoint.cacert, endpoint.cert, endpoint.key].contains { !$0.isEmpty }
    }

    private func pem(
        _ path: String, _ process: Process
    ) throws(EtcdConnectionError) -> [[UInt8]] {
        guard !path.isEmpty else { return [] }
        do throws(FileError) {
            let bytes = try process.files.read(process.resolve(path))
            return PEM.decode(String(decoding: bytes, as: UTF8.self), type: "CERTIFICATE")
        } catch {
            throw .unusableFile("open \(path): \(error.text.lowercased())")
        }
    }
}

/// The etcdutl program, which runs on the master or in a container.
package struct EtcdutlProgram: Program {
    private let isStacked: Bool

    package init(_ topology: Topology) { isStacked = topology.isStacked }

    package func run(_ process: Process) async -> Int32 {
        let machine = ProcessMachine(process: process)
        // The `--initial-*` flags are simulated only for a stacked etcd, which can have other members.
        for flag in process.arguments.map({ String($0.prefix { $0 != "=" }) })
        where flag.hasPrefix("--initial-") && !isStacked
            || flag == "--initial-cluster-token"
        {
            process.simulation.gaps.note(.setting(flag, owner: "etcdutl"))
        }
        return await EtcdutlCommand.run(
            arguments: Array(process.arguments.dropFirst()), output: process.output,
            error: process.error, files: machine, directories: machine)
    }
}

extension ProcessMachine: EtcdutlCommand.Directories {
    func restore(_ snapshot: [UInt8], to directory: String) throws(EtcdError) {
        _ = try SnapshotStatus(of: snapshot)
        let path = process.resolve(directory)
        guard !process.files.exists(path) || (try? process.files.list(path)) == [] else {
            throw .disk("data-dir \"\(directory)\" not empty or could not be read")
        }
        do throws(FileError) {
            let data = EtcdDirectory(files: process.files, path: path)
            try data.write(snapshot)
            let members = process.flag("initial-cluster")
            if !members.isEmpty { try data.setRestoredMembers(members.joined(separator: ",")) }
        } catch {
            throw .disk("mkdir \(directory): \(error.text.lowercased())")
        }
    }

    /// A snapshot has no free pages, so defragmenting it changes nothing.
    func defragment(_ directory: String) throws(EtcdError) {
        if EtcdDirectory(files: process.files, path: process.resolve(directory)).isEmpty {
            throw .disk("etcd: there are no data in \(directory)")
        }
    }
}

/// Gives etcdctl access to the machine on which a process runs.
private struct ProcessMachine: EtcdctlMachine {
    let process: Process

    /// Requests take no time in the simulation.
    var stopwatch: Duration? { nil }

    func setEcho(_ isOn: Bool) { process.streams.terminal?.setEcho(isOn) }

    func execute(
        _ words: [String], variables: [(name: String, value: String)]
    ) async throws(EtcdctlFileError) -> Int32 {
        var environment = process.environment
        for (name, value) in variables { environment[name] = value }
        let child: RunningProcess
        do { child = try process.launch(words, environment: environment) } catch {
            throw EtcdctlFileError(reason: error.runtimeText)
        }
        do { return try await child.wait() } catch {
            child.signal(.hangUp)
            return 130
        }
    }

    func read(_ path: String) throws(EtcdctlFileError) -> [UInt8] {
        do throws(FileError) { return try process.files.read(process.resolve(path)) } catch {
            throw EtcdctlFileError(reason: error.text.lowercased())
        }
    }

    func write(_ bytes: [UInt8], to path: String) throws(EtcdctlFileError) {
        do throws(FileError) { try process.files.write(process.resolve(path), bytes) } catch {
            throw EtcdctlFileError(reason: error.text.lowercased())
        }
    }

    func remove(_ path: String) throws(EtcdctlFileError) {
        do throws(FileError) { try process.files.remove(process.resolve(path)) } catch {
            throw EtcdctlFileError(reason: error.text.lowercased())
        }
    }
}
