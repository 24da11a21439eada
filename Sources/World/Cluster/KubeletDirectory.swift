import API
import APIServer
import Kubelet
import PKI
import PodNetwork
import Simulation

/// Connects the API server to kubelets, over the network to port 10250 of each node.
struct KubeletDirectory: KubeletConnection {
    let cluster: Cluster
    /// The network of the API server's machine.
    let origin: NetworkNamespace
    let simulation: Simulation
    /// The client certificates that the API server presents to kubelets and extension API servers.
    let kubeletClient: [[UInt8]]
    let frontProxyClient: [[UInt8]]

    func dial(node: String) async throws(Status) {
        do { _ = try await reach(node) } catch { throw error.dialing }
    }

    func logs(
        node: String, _ request: ContainerLogRequest
    ) async throws(Status) -> any ByteSource {
        let target: ReachedKubelet
        do { target = try await reach(node) } catch { throw error.asking(request) }
        guard target.kubelet.knows(kubeletClient) else { throw .unauthorized }
        let log = try target.kubelet.logs(
            namespace: request.namespace, pod: request.pod, container: request.container,
            options: options(of: request))
        return target.route.carrying(log)
    }

    func exec(
        node: String, _ request: ContainerExecRequest
    ) async throws(Status) -> RemoteSession {
        let (target, session) = try await connect("exec", node, request)
        target.kubelet.exec(
            namespace: request.namespace, pod: request.pod, container: request.container,
            command: request.command, tty: request.tty, session: session, over: target.route)
        return session
    }

    func attach(
        node: String, _ request: ContainerExecRequest
    ) async throws(Status) -> RemoteSession {
        let (target, session) = try await connect("attach", node, request)
        target.kubelet.attach(
            namespace: request.namespace, pod: request.pod, container: request.container,
            tty: request.tty, session: session)
        end(session, whenBlocked: target.route)
        return session
    }

    /// Fails `session` when a partition or a packet rule blocks `route`. The container keeps running.
    private func end(_ session: RemoteSession, whenBlocked route: SimulatedNetwork.Route) {
        let watcher = simulation.spawn("attach route") {
            guard (try? await route.waitUntilBlocked()) != nil else { return }
            session.finish(.failed(.internalError("lost the connection to the node")))
        }
        simulation.spawn("attach end") {
            try? await session.waitForDeparture()
            watcher.cancel()
        }
    }

    func ports(node: String, namespace: String, pod: String) -> any PodPorts {
        KubeletPorts(directory: self, node: node, namespace: namespace, pod: pod)
    }

    func proxy(
        _ request: APIRequest, to backend: ProxyBackend
    ) async throws(Status) -> APIResponse {
        try await BackendProxy(
            simulation: simulation, network: origin,
            kubeletClient: kubeletClient,
            frontProxyClient: frontProxyClient
        ).send(request, to: backend)
    }

    /// Connects to the kubelet of `node`, and creates the streams for `request`.
    private func connect(
        _ verb: String, _ node: String, _ request: ContainerExecRequest
    ) async throws(Status) -> (ReachedKubelet, RemoteSession) {
        let target: ReachedKubelet
        do { target = try await reach(node) } catch {
            throw error.asking(verb, request)
        }
        guard target.kubelet.knows(kubeletClient) else {
            throw .internalError("unable to upgrade connection: Unauthorized")
        }
        let session = RemoteSession(
            simulation, hasInput: request.stdin, terminal: request.tty ? request.terminal : nil)
        return (target, session)
    }

    private func options(of request: ContainerLogRequest) -> LogOptions {
        var options = LogOptions()
        options.follow = request.follow
        options.previous = request.previous
        options.timestamps = request.timestamps
        options.tailLines = request.tailLines
        options.limitBytes = request.limitBytes
        if let seconds = request.sinceSeconds {
            options.since = simulation.now.advanced(by: .seconds(-min(seconds, 1 << 31)))
        } else if let text = request.sinceTime {
            options.since = CivilTime(rfc3339: text)?.instant
        }
        return options
    }

    /// Connects to the kubelet of the node `name`.
    fileprivate func reach(_ name: String) async throws(UnreachableKubelet) -> ReachedKubelet {
        guard let node = cluster.node(name) else {
            throw UnreachableKubelet(unknown: name)
        }
        let endpoint = PodNetwork.Endpoint(node.plan.address, Node.kubeletPort)
        let route: SimulatedNetwork.Route
        do {
            route = try cluster.network.route(from: origin, to: endpoint)
        } catch {
            let reason = error == .refused ? "connect: connection refused" : "i/o timeout"
            throw UnreachableKubelet(
                host: "\(endpoint)", failure: "dial tcp \(endpoint): \(reason)")
        }
        try? await cluster.simulation.sleep(for: route.latency)
        guard let kubelet = node.kubelet else {
            throw UnreachableKubelet(
                host: "\(endpoint)",
                failure: "dial tcp \(endpoint): connect: connection refused")
        }
        return ReachedKubelet(kubelet: kubelet, route: route)
    }
}

/// A kubelet, and the route of the API server's connection to it.
private struct ReachedKubelet {
    let kubelet: KubeletProcess
    let route: SimulatedNetwork.Route
}

/// Connects to the ports of one pod through the kubelet of its node.
private struct KubeletPorts: PodPorts {
    let directory: KubeletDirectory
    let node: String
    let namespace: String
    let pod: String

    func connect(to port: Int) async throws(PortForwardFailure) -> any ByteChannel {
        let target: ReachedKubelet
        do { target = try await directory.reach(node) } catch {
            throw PortForwardFailure(error.dialing.message)
        }
        let connection = try await target.kubelet.forward(namespace: namespace, pod: pod, to: port)
        return target.route.carrying(bothWays: connection)
    }
}
