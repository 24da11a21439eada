import API
import Client
import Encoding
import Kubectl
package import Machine
import PKI
import PodNetwork
import Simulation
import Userland

/// kubectl as a program on the master or in a container, using that machine's files, network and
/// terminal.
package struct KubectlProgram: Program {
    private let cluster: Cluster

    package init(cluster: Cluster) { self.cluster = cluster }

    package func run(_ process: Process) async -> Int32 {
        var environment = Self.environment(cluster, process, variables: process.variables)
        // kubectl reads files synchronously, so the input for `-f /dev/stdin` is read in advance.
        let values = process.arguments.prefix { $0 != "--" }.flatMap { $0.parts(between: "=") }
        if let path = values.first(where: Process.inputPaths.contains),
            let bytes = try? await process.readFileOrInput(path)
        {
            if Task.isCancelled { return 130 }
            environment.files = MachineFiles(files: process.files, input: (path, bytes))
        }
        return await KubectlCommand.run(Array(process.arguments.dropFirst()), in: environment)
    }

    /// Reads the kubeconfig at `path` for a program other than kubectl.
    static func config(at path: String, _ cluster: Cluster, _ process: Process) throws(KubectlError)
        -> KubectlConfig
    {
        guard process.files.exists(process.resolve(path)) else {
            throw .message("stat \(path): no such file or directory")
        }
        return try KubectlConfig.load(
            in: environment(cluster, process, variables: ["KUBECONFIG": path]))
    }

    /// A client of the server that `config` names, with the program's name as its user agent.
    static func client(
        _ config: KubectlConfig, _ cluster: Cluster, _ process: Process, version: String? = nil
    )
        throws(KubectlError) -> KubeClient
    {
        KubeClient(
            transport: try KubectlDialer(cluster: cluster, process: process).dial(config),
            simulation: process.simulation,
            userAgent:
                "\(Path.name(process.arguments[0]))/\(version ?? cluster.topology.kubernetesVersion)"
        )
    }

    private static func environment(
        _ cluster: Cluster, _ process: Process, variables: [String: String]
    ) -> KubectlEnvironment {
        KubectlEnvironment(
            simulation: process.simulation,
            client: { config throws(KubectlError) in
                try KubectlDialer(cluster: cluster, process: process).dial(config)
            },
            standardInput: process.input, standardOutput: process.output,
            standardError: process.error, terminal: process.streams.terminal,
            isOutputTerminal: process.streams.isOutputTerminal, variables: variables,
            workingDirectory: process.workingDirectory, files: MachineFiles(files: process.files),
            host: MachineHost(process: process), memory: cluster.kubectlMemory)
    }
}

/// Finds the server that a kubeconfig names and verifies its identity.
private struct KubectlDialer {
    let cluster: Cluster
    let process: Process

    func dial(_ config: KubectlConfig) throws(KubectlError) -> any APITransport {
        if let real = cluster.real, config.server == real.cluster.server { return real }
        let chain = cluster.kubectlMemory.chain(in: config.clientCertificate ?? []) {
            PEM.decode(String(decoding: $0, as: UTF8.self), type: "CERTIFICATE")
        }
        if config.server == DirectTransport.url, cluster.topology.isStacked {
            return DirectTransport(cluster: cluster, chain: chain, token: config.token)
        }
        guard let address = ServerAddress(config.server) else {
            throw .message("parse \"\(config.server)\": no host in the server's URL")
        }
        guard let endpoint = address.endpoint(in: process.files) else {
            return Unreachable(
                reason: "dial tcp: lookup \(address.host): no such host")
        }
        guard address.isSecure else {
            let offer = try? process.network.offer(at: endpoint)
            if offer is ProxyPort {
                return ProxyTransport(
                    network: process.network, endpoint: endpoint, host: address.host)
            }
            guard offer is APIPort else {
                return Unreachable(reason: "dial tcp \(endpoint): connect: connection refused")
            }
            throw .message("the server at \(endpoint) speaks HTTPS: use https://")
        }
        var transport = cluster.transport(
            from: process.network, to: endpoint, certificateChain: chain)
        if !config.insecureSkipTLSVerify {
            let hostname = config.tlsServerName ?? address.host
            transport.verification = { [trust = cluster.serverTrust] in
                trust.problem(
                    with: $0, hostname: hostname, authorities: config.certificateAuthority ?? [])
            }
            TypedWork.noteVerified()
        }
        guard let token = config.token, !token.isEmpty else { return transport }
        return BearerTransport(
            base: transport, config: config, files: MachineFiles(files: process.files))
    }

}

/// A transport to an unreachable server: every request fails.
private struct Unreachable: APITransport {
    let reason: String

    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        throw .unreachable(reason)
    }
}

/// Adds a bearer token to each request.
private struct BearerTransport: APITransport {
    let base: ComponentTransport
    let config: KubectlConfig
    let files: MachineFiles

    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        var request = request
        request.headers["Authorization"] = config.currentToken(in: files).map { "Bearer " + $0 }
        return try await base.send(request)
    }
}

/// Gives kubectl access to a machine's files.
private struct MachineFiles: KubectlFiles {
    let files: FileSystem
    /// Standard input, if an argument names it as a file.
    var input: (path: String, bytes: [UInt8])?

    func read(_ path: String) throws(KubectlFileError) -> [UInt8] {
        if let input, input.path == path { return input.bytes }
        do { return try files.read(path) } catch { throw Self.error(error) }
    }

    func write(_ bytes: [UInt8], to path: String, mode: UInt16) throws(KubectlFileError) {
        do { try files.write(path, bytes, mode: mode) } catch { throw Self.error(error) }
    }

    func makeDirectory(_ path: String) throws(KubectlFileError) {
        if isDirectory(path) { return }
        do { try files.makeDirectory(path, withParents: true) } catch { throw Self.error(error) }
    }

    func status(_ path: String) throws(KubectlFileError) -> KubectlFileStatus {
        do throws(FileError) {
            let status = try files.linkStat(path)
            let kind: KubectlFileStatus.Kind =
                switch status.kind {
                case .directory: .directory
                case .link: .link(target: try files.readLink(path))
                case .file, .device: .file
                }
            return KubectlFileStatus(
                kind: kind, mode: status.mode,
                modifiedSeconds: Int(status.modified.secondsSinceEpoch))
        } catch { throw Self.error(error) }
    }

    func remove(_ path: String) throws(KubectlFileError) {
        do { try files.remove(path) } catch { throw Self.error(error) }
    }

    func list(_ path: String) throws(KubectlFileError) -> [String] {
        do { return try files.list(path) } catch { throw Self.error(error) }
    }

    func exists(_ path: String) -> Bool { path == input?.path || files.exists(path) }

    func isDirectory(_ path: String) -> Bool { files.isDirectory(path) }

    private static func error(_ error: FileError) -> KubectlFileError {
        KubectlFileError(error.text.lowercased())
    }
}

/// Gives kubectl access to a machine's network and programs.
private struct MachineHost: KubectlHost {
    let process: Process

    func run(_ command: [String]) async throws(CancellationError) -> Int32? {
        let running: RunningProcess
        do { running = try process.launch(command) } catch {
            if case .notInPath = error { return nil }
            return 126
        }
        do { return try await running.wait() } catch {
            running.signal(.interrupt)
            throw error
        }
    }

    func download(_ url: String) async throws(KubectlError) -> [UInt8] {
        let response: HTTPResponse
        do { response = try await getFollowingRedirects(url) } catch {
            throw error is CancellationError ? .interrupted : .message("\(error)")
        }
        guard response.status == 200 else {
            throw .message(
                "unable to read URL \(GoText.quoted(url)), server reported \(response.status) \(response.reason), status code=\(response.status)"
            )
        }
        return response.body
    }

    /// Follows redirects to absolute URLs, at most ten, like Go's `net/http`.
    private func getFollowingRedirects(_ url: String) async throws -> HTTPResponse {
        let client = WebClient(process: process, limit: .seconds(30))
        var response = try await client.get(url)
        for _ in 0..<10 {
            guard [301, 302, 303, 307, 308].contains(response.status),
                let location = response.headers["Location"], location.hasPrefix("http")
            else { break }
            response = try await client.get(location)
        }
        return response
    }

    func endOnInterrupt() { process.endOnRequest(by: [.interrupt]) }

    var processID: Int { process.id }
    var secondsFromUTC: Int { process.machine.secondsFromUTC }

    func listen(on address: String, port: Int) throws(KubectlError) -> any KubectlListener {
        guard let number = IPv4Address(address) else {
            // The simulated network has no other addresses.
            throw .message("bind: cannot assign requested address")
        }
        do { return MachineListener(listener: try process.listen(port, on: number)) } catch {
            throw .message("bind: \(error.text.lowercased())")
        }
    }

    func serve(
        on address: String, port: Int, onListening: @escaping @Sendable (Int) async -> Void,
        handle: @escaping @Sendable (APIRequest) async -> APIResponse
    ) async throws(KubectlError) {
        guard let number = IPv4Address(address == "localhost" ? "127.0.0.1" : address) else {
            throw .message("listen tcp: lookup \(address): no such host")
        }
        let listener: Listener
        do { listener = try process.listen(port, on: number) } catch {
            throw .message("listen tcp \(address):\(port): bind: \(error.text.lowercased())")
        }
        listener.offer.value = ProxyPort(host: process.machine.hostname, handle: handle)
        await onListening(listener.local.port)
        let conversation = HTTPConversation(simulation: process.simulation)
        await withDiscardingTaskGroup { group in
            while let connection = try? await listener.accept() {
                group.addTask {
                    defer { connection.close() }
                    let peer = APIRequest.Peer(address: connection.remote.address.description)
                    await TypedWork.serving(connection.opener, asProxyOn: process.machine.hostname)
                    {
                        await conversation.run(connection, from: peer, handle)
                    }
                }
            }
            listener.close()
            group.cancelAll()
        }
    }

    func matcher(of pattern: String) -> (@Sendable (String) -> Bool)? {
        guard let pattern = TextPattern(pattern) else { return nil }
        return { pattern.isFound(in: $0) }
    }
}

/// A port of a machine, for `kubectl port-forward`.
private struct MachineListener: KubectlListener {
    let listener: Listener

    var port: Int { listener.local.port }

    func accept() async throws(CancellationError) -> (any ByteChannel)? {
        try await listener.accept()
    }
}

extension Process {
    /// The environment as a dictionary. If a name occurs twice, the last value wins.
    package var variables: [String: String] {
        Dictionary(environment.map { ($0.name, $0.value) }) { _, last in last }
    }
}
