package import API
import Encoding
package import Simulation

/// The API server's connection to the nodes, for logs, exec, attach, forwarded ports and proxies.
///
/// The cluster provides an implementation that finds the kubelet on the simulated network.
package protocol KubeletConnection: Sendable {
    /// Checks that the kubelet is reachable, before the client's connection is upgraded.
    ///
    /// - Throws: 500 if the kubelet is unreachable.
    func dial(node: String) async throws(Status)

    /// The log of a container, as the kubelet's `/containerLogs` serves it.
    ///
    /// - Throws: The kubelet's error, or 500 if the kubelet is unreachable.
    func logs(node: String, _ request: ContainerLogRequest) async throws(Status) -> any ByteSource

    /// Starts a command in a container.
    func exec(node: String, _ request: ContainerExecRequest) async throws(Status) -> RemoteSession

    /// Attaches to the streams of a container's main process; `command` is empty.
    func attach(node: String, _ request: ContainerExecRequest) async throws(Status) -> RemoteSession

    /// Gives access to a pod's ports through the node's kubelet.
    func ports(node: String, namespace: String, pod: String) -> any PodPorts

    /// Forwards a request to a server in the cluster's network, and returns its response.
    ///
    /// - Throws: 503 if the server is unreachable.
    func proxy(_ request: APIRequest, to backend: ProxyBackend) async throws(Status) -> APIResponse
}

/// A server somewhere in the cluster's network.
package struct ProxyBackend: Hashable, Sendable {
    /// True for `https`, false for `http`.
    package var isSecure: Bool
    /// An IPv4 address.
    package var address: String
    package var port: Int
    /// The client certificate that the API server presents to that server.
    package var identity: Identity = .none
    /// How the server's certificate is verified; nil to skip verification.
    package var verification: Verification?

    package enum Identity: Sendable {
        case none
        /// The certificate for connections to a kubelet.
        case kubeletClient
        /// The certificate for an extension API server, which then trusts the user headers.
        case frontProxy
    }

    package struct Verification: Hashable, Sendable {
        /// The name that the certificate must be for.
        package var serverName: String
        /// PEM text of the trusted CAs.
        package var authorities: String
    }

    package init(isSecure: Bool, address: String, port: Int) {
        self.isSecure = isSecure
        self.address = address
        self.port = port
    }
}

/// The parameters of a request for a container's log.
package struct ContainerLogRequest: Sendable {
    package var namespace: String
    package var pod: String
    package var container: String
    package var follow = false
    /// Whether to return the log from before the container's last restart.
    package var previous = false
    package var timestamps = false
    package var tailLines: Int?
    package var limitBytes: Int?
    package var sinceSeconds: Int?
    /// A timestamp in RFC 3339 format.
    package var sinceTime: String?

    package init(namespace: String, pod: String, container: String) {
        self.namespace = namespace
        self.pod = pod
        self.container = container
    }
}

/// The parameters of an exec or attach request: the command, the container and the streams.
package struct ContainerExecRequest: Sendable {
    package var namespace: String
    package var pod: String
    package var container: String
    package var command: [String]
    package var stdin = false
    package var stdout = false
    package var stderr = false
    package var tty = false
    /// The caller's terminal, if the caller runs inside this process.
    package var terminal: (any Terminal)?

    package init(namespace: String, pod: String, container: String, command: [String]) {
        self.namespace = namespace
        self.pod = pod
        self.container = container
        self.command = command
    }
}

/// A failed connection to a kubelet. It provides the error text for each of the three kinds of request.
package struct UnreachableKubelet: Error {
    /// The kubelet's `ADDRESS:PORT`, or `NODE:PORT` if the node's address is unknown.
    private let host: String
    /// Go's error text, such as `dial tcp 192.168.2.205:10250: connect: connection refused`.
    private let failure: String

    package init(host: String, failure: String) {
        self.host = host
        self.failure = failure
    }

    package init(unknown node: String) {
        self.init(
            host: "\(node):\(Node.kubeletPort)", failure: "dial tcp: lookup \(node): no such host")
    }

    /// The error for a failure before the streams are opened.
    package var dialing: Status { .plainInternal("error dialing backend: \(failure)") }

    package func asking(_ log: ContainerLogRequest) -> Status {
        var query: [(String, String)] = []
        if log.follow { query.append(("follow", "true")) }
        if let bytes = log.limitBytes { query.append(("limitBytes", "\(bytes)")) }
        if log.previous { query.append(("previous", "true")) }
        if let seconds = log.sinceSeconds { query.append(("sinceSeconds", "\(seconds)")) }
        if let time = log.sinceTime { query.append(("sinceTime", time)) }
        if let lines = log.tailLines { query.append(("tailLines", "\(lines)")) }
        if log.timestamps { query.append(("timestamps", "true")) }
        let path = "containerLogs/\(log.namespace)/\(log.pod)/\(log.container)"
        return .plainInternal("Get \(url(path, query)): \(failure)")
    }

    /// The error for a request that could not be sent. `verb` is `exec` or `attach`.
    package func asking(_ verb: String, _ request: ContainerExecRequest) -> Status {
        var query = request.command.map { ("command", $0) }
        if request.stderr { query.append(("error", "1")) }
        if request.stdin { query.append(("input", "1")) }
        if request.stdout { query.append(("output", "1")) }
        if request.tty { query.append(("tty", "1")) }
        let path = "\(verb)/\(request.namespace)/\(request.pod)/\(request.container)"
        return .internalError("error sending request: Post \(url(path, query)): \(failure)")
    }

    private func url(_ path: String, _ query: [(name: String, value: String)]) -> String {
        let pairs = query.map { "\($0.name)=\(URLQuery.encode($0.value, spaceAsPlus: true))" }
        let end = pairs.isEmpty ? "" : "?" + pairs.joined(separator: "&")
        return GoText.quoted("https://\(host)/\(path)\(end)")
    }
}

/// A connection that reaches nothing, for servers without nodes.
package struct NoKubelets: KubeletConnection {
    package init() {}

    package func dial(node: String) async throws(Status) {
        throw UnreachableKubelet(unknown: node).dialing
    }
    package func logs(
        node: String, _ request: ContainerLogRequest
    ) async throws(Status) -> any ByteSource {
        throw UnreachableKubelet(unknown: node).asking(request)
    }
    package func exec(
        node: String, _ request: ContainerExecRequest
    ) async throws(Status) -> RemoteSession {
        throw UnreachableKubelet(unknown: node).asking("exec", request)
    }
    package func attach(
        node: String, _ request: ContainerExecRequest
    ) async throws(Status) -> RemoteSession {
        throw UnreachableKubelet(unknown: node).asking("attach", request)
    }
    package func ports(node: String, namespace: String, pod: String) -> any PodPorts {
        NoPorts(node: node)
    }
    package func proxy(
        _ request: APIRequest, to backend: ProxyBackend
    ) async throws(Status) -> APIResponse {
        throw .serviceUnavailable(
            "error trying to reach service: dial tcp \(backend.address):\(backend.port): "
                + "connect: no route to host")
    }

    private struct NoPorts: PodPorts {
        let node: String

        func connect(to port: Int) async throws(PortForwardFailure) -> any ByteChannel {
            throw PortForwardFailure("dial tcp: lookup \(node): no such host")
        }
    }
}

extension Registry {
    /// The Node object, read from the cache if it is there.
    func node(_ name: String) async throws(Status) -> Node? {
        if let node = cached(Node.self, name: name) { return node }
        return try await newest(Node.resource, name: name).map { Node($0) }
    }
}
