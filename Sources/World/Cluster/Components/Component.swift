import API
import Client
import Encoding
import Kubectl
import Machine
import PKI
import PodNetwork
import Settings
import Simulation
import Userland

/// A program of the cluster itself, such as `kube-scheduler`. A `SettingTable` declares its flags.
protocol Component: Sendable {
    static var table: SettingTable { get }
    init(_ start: ComponentStart)
    /// Runs until the task is cancelled.
    ///
    /// - Throws: If the component fails before it is cancelled.
    func run() async throws

    /// The bytes of memory that the component needs to start. With a lower limit, the container is killed.
    static var leastMemory: Int { get }
    /// The arguments to parse as flags.
    static func words(of process: Process, in cluster: Cluster) -> [String]
    /// What `--version` prints.
    static func versionText(_ version: String) -> String
    /// Formats an error that `run` has thrown as the last line of the log.
    static func lastLine(_ error: String, at now: SimulatedInstant) -> String
}

extension Component {
    static var leastMemory: Int { 10 << 20 }
    static func words(of process: Process, in cluster: Cluster) -> [String] {
        Array(process.arguments.dropFirst())
    }

    static func versionText(_ version: String) -> String { "Kubernetes " + version }

    static func lastLine(_ error: String, at now: SimulatedInstant) -> String {
        Klog.line(.error, at: now, "run.go:72", Klog.structured("command failed", ["err": error]))
    }
}

/// An error that ends a component and logs `line` without further formatting.
struct ComponentExit: Error {
    let line: String
    var status: Int32 = 1
}

/// Runs a component as a container's program.
struct ComponentRunner<Kind: Component>: Program {
    let cluster: Cluster
    /// The version of the image.
    let version: String

    func run(_ process: Process) async -> Int32 {
        process.endOnRequest()
        let settings: Settings
        do {
            settings = try Settings(
                Kind.table, Kind.words(of: process, in: cluster), notes: cluster.settingNotes)
        } catch {
            try? await process.error.write(error.text + "\n")
            return error.status
        }
        if let answer = settings.answer(version: Kind.versionText(version)) {
            try? await process.output.write(answer)
            return 0
        }
        do { try process.peak(at: Kind.leastMemory) } catch { return 137 }
        let start = ComponentStart(
            cluster: cluster, process: process, settings: settings, version: version)
        let log = Klog.Output(
            verbosity: settings.int("--v") ?? 0, process.simulation, to: process.error)
        do { try await Klog.$output.withValue(log) { try await Kind(start).run() } } catch {
            if error is CancellationError { return 0 }
            let known = (error as? KubectlError)?.text ?? (error as? SettingError)?.text
            let text = known ?? (error as? Status)?.message ?? "\(error)"
            let exit = error as? ComponentExit
            await start.write(exit?.line ?? Kind.lastLine(text, at: process.simulation.now))
            return exit?.status ?? 1
        }
        return 0
    }
}

/// One run of a component: its settings, and the files and ports that the settings name.
struct ComponentStart: Sendable {
    let cluster: Cluster
    let process: Process
    var settings: Settings
    let version: String

    // MARK: - The log

    func write(_ line: String) async { try? await process.error.write(line + "\n") }

    func log(_ severity: Klog.Severity, _ source: String, _ text: String) async {
        await write(Klog.line(severity, at: process.simulation.now, source, text))
    }

    /// Reports unsimulated settings both in the log and at the prompt. Call this method after the
    /// configuration file has been added to `settings`.
    ///
    /// - Throws: For a setting that is refused.
    func announceUnsimulated() async throws {
        for key in try settings.announceUnsimulated() {
            let text = Klog.structured(
                "This setting is not simulated by Kubarium", ["setting": key])
            await log(.warning, "options.go:1", text)
        }
    }

    // MARK: - Files

    /// - Throws: Go's error message, prefixed with `context`.
    func read(_ path: String, context: String = "") throws(ClusterError) -> String {
        do throws(FileError) {
            let bytes = try process.files.read(process.resolve(path))
            return Manifest.text(of: bytes)
        } catch {
            let call = error == .isDirectory ? "read" : "open"
            throw ClusterError("\(context)\(call) \(path): \(error.text.lowercased())")
        }
    }

    /// Reads the certificate and key from the files that two flags name. Returns nil if neither flag is set.
    func identity(_ certificateFlag: String, _ keyFlag: String, context: String = "")
        throws(ClusterError) -> Identity?
    {
        let certificate = settings.text(certificateFlag)
        let key = settings.text(keyFlag)
        if certificate == nil, key == nil { return nil }
        let texts = (
            try read(certificate ?? "", context: context), try read(key ?? "", context: context)
        )
        do { return try Identity(certificatePEM: texts.0, keyPEM: texts.1) } catch {
            throw ClusterError(context + error.description)
        }
    }

    /// The DER certificates in the file that `flag` names; empty if the flag is not set.
    func authorities(_ flag: String, context: String = "") throws(ClusterError) -> [[UInt8]] {
        guard let path = settings.text(flag) else { return [] }
        let found = PEM.decode(try read(path, context: context), type: "CERTIFICATE")
        guard found.isEmpty else { return found }
        throw ClusterError(
            context + "error loading CA bundle for \(GoText.quoted("client-ca-bundle::" + path)): "
                + "data does not contain any valid RSA or ECDSA certificates")
    }

    // MARK: - The network

    /// The kubeconfig at `path`.
    func kubeconfig(_ path: String, context: String = "") throws(ClusterError) -> KubectlConfig {
        if process.files.text(process.resolve(path))?.isEmpty == true { throw Self.noConfiguration }
        do { return try KubectlProgram.config(at: path, cluster, process) } catch {
            throw ClusterError(context + error.text)
        }
    }

    /// Returns a client that uses `config`, or the pod's service account if `config` is nil.
    func client(_ config: KubectlConfig?) throws -> KubeClient {
        if let config {
            return try KubectlProgram.client(config, cluster, process, version: version)
        }
        guard hasServiceAccount else { throw Self.noConfiguration }
        return SystemPrograms.inClusterClient(cluster, process, direct: false)
    }

    var hasServiceAccount: Bool { process.files.exists(ServiceAccountTransport.tokenFile) }

    private static let noConfiguration = ClusterError(
        "invalid configuration: no configuration has been provided, try setting "
            + "KUBERNETES_MASTER environment variable")

    /// - Throws: Go's message.
    func listen(_ port: Int, on address: IPv4Address) throws(ClusterError) -> Listener {
        do { return try process.listen(port, on: address) } catch {
            let why = error == .addressInUse ? "address already in use" : error.text.lowercased()
            throw ClusterError("listen tcp \(address):\(port): bind: \(why)")
        }
    }

    /// Listens on the address of `--bind-address` and the port of `--secure-port`.
    func listenSecurely(on port: Int) throws(ClusterError) -> Listener {
        let address = settings.text("--bind-address").flatMap { IPv4Address($0) } ?? .any
        guard (1...65_535).contains(port) else {
            throw ClusterError(
                "--secure-port \(port) must be between 1 and 65535, inclusive. "
                    + "It cannot be turned off with 0")
        }
        do { return try listen(port, on: address) } catch {
            throw ClusterError(
                "failed to create listener: failed to listen on \(address):\(port): \(error)")
        }
    }
}
