import Encoding
import Machine
import PodNetwork
import Simulation

/// The part of `haproxy.cfg` that a load balancer for API servers needs.
///
/// Source: the configuration manual of HAProxy 2.6.
/// Differs: HAProxy passes on whole connections, also in `mode http`, where it only turns TLS away. A keyword that
/// would decide where a request goes is refused by name; `timeout` has an effect only for `connect`.
struct HAProxyConfiguration {
    enum Section: String {
        case global, defaults, frontend, backend, listen

        var sides: [HAProxyWords.Side] {
            switch self {
            case .global, .defaults: []
            case .frontend: [.frontend]
            case .backend: [.backend]
            case .listen: [.frontend, .backend]
            }
        }
    }

    /// A `frontend`, a `backend`, or a `listen`, which is both.
    struct Proxy {
        var name = ""
        var section = Section.defaults
        /// The line at which the section begins.
        var line = 0
        var binds: [Endpoint] = []
        var defaultBackend: String?
        /// The backend of an unconditional `use_backend`.
        var usedBackend: String?
        var isHTTP = false
        var takesFirst = false
        var redispatches = false
        var retries = 3
        var connectLimit = Duration.seconds(5)
        /// The path of `option httpchk`.
        var checkPath: String?
        var servers: [Server] = []
        /// The server defaults, which `default-server` and `http-check connect` set.
        var template = Server()

        /// The name of the backend that gets a frontend's connections.
        var backend: String? { usedBackend ?? defaultBackend ?? (section == .listen ? name : nil) }
    }

    struct Server {
        var name = ""
        var line = 0
        var endpoint = Endpoint(.any, 0)
        var isChecked = false
        var checksWithTLS = false
        var verifies = true
        var isBackup = false
        var interval = Duration.seconds(2)
        var fall = 3
        var rise = 2
    }

    let frontends: [Proxy]
    private(set) var backends: [Proxy]
    /// Keywords that are accepted and have no effect.
    let unsimulated: [String]
    let warnings: [String]
    /// Whether there is any listener. HAProxy does not start without one.
    let hasListener: Bool

    /// Parses the configuration, and resolves host names with `files`.
    ///
    /// - Throws: What is wrong, with its place.
    init(_ text: String, path: String, files: FileSystem) throws(HAProxyError) {
        let reader = try HAProxyReader(text, path: path, files: files)
        frontends = reader.proxies.filter { $0.section.sides.contains(.frontend) }
        backends = reader.proxies.filter { $0.section.sides.contains(.backend) }
        unsimulated = reader.unsimulated
        warnings =
            reader.warnings
            + frontends.filter(\.binds.isEmpty).map {
                "\($0.section) '\($0.name)' has no 'bind' directive. Please declare it as a backend if this was intended."
            }
        hasListener = reader.hasStatsSocket || frontends.contains { !$0.binds.isEmpty }
        for frontend in frontends { try checkBackend(of: frontend, path: path) }
        for index in backends.indices { backends[index] = try withPorts(backends[index]) }
    }

    private func checkBackend(of frontend: Proxy, path: String) throws(HAProxyError) {
        guard let name = frontend.backend else { return }
        guard let backend = backends.first(where: { $0.name == name }) else {
            let keyword = frontend.usedBackend == nil ? "default_backend" : "use_backend"
            throw HAProxyError(
                "Proxy '\(frontend.name)': unable to find required \(keyword): '\(name)'.")
        }
        if frontend.isHTTP, !backend.isHTTP {
            throw HAProxyError(
                "http frontend '\(frontend.name)' (\(path):\(frontend.line)) tries to use incompatible tcp backend '\(name)' (\(path):\(backend.line)) (see 'mode')."
            )
        }
    }

    /// A server without a port uses the port to which the client has connected.
    private func withPorts(_ backend: Proxy) throws(HAProxyError) -> Proxy {
        let ports = Set(
            frontends.filter { $0.backend == backend.name }.flatMap(\.binds).map(\.port))
        var result = backend
        for (index, server) in backend.servers.enumerated() where server.endpoint.port == 0 {
            guard !server.isChecked else {
                throw HAProxyError(
                    "config: \(backend.section) '\(backend.name)': server '\(server.name)' has neither service port nor check port nor tcp_check rule 'connect' with port information."
                )
            }
            guard ports.count <= 1 else {
                throw HAProxyError(
                    "a server without a port behind several ports is not supported by Kubarium")
            }
            result.servers[index].endpoint = Endpoint(server.endpoint.address, ports.first ?? 0)
        }
        return result
    }
}
