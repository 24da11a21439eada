import Machine
import PodNetwork
import Simulation
import Userland

/// The servers of one HAProxy backend. Tracks which servers are up and which one gets the next connection.
final class Backend: Sendable {
    private typealias Server = HAProxyConfiguration.Server

    let proxy: HAProxyConfiguration.Proxy
    private let process: Process
    private let state: Confined<(down: Set<Int>, connections: Int)>

    init(_ proxy: HAProxyConfiguration.Proxy, _ process: Process) {
        self.proxy = proxy
        self.process = process
        state = Confined(process.simulation, ([], 0))
    }

    /// The servers that get connections: those that are up. A backup is used only if no other server is up.
    private var usable: [Server] {
        let up = proxy.servers.indices.filter { !state.value.down.contains($0) }.map {
            proxy.servers[$0]
        }
        return up.contains { !$0.isBackup } ? up.filter { !$0.isBackup } : Array(up.prefix(1))
    }

    var hasServer: Bool { !usable.isEmpty }

    private func next() -> PodNetwork.Endpoint? {
        let servers = usable
        if servers.isEmpty { return nil }
        state.value.connections += 1
        return servers[proxy.takesFirst ? 0 : (state.value.connections - 1) % servers.count]
            .endpoint
    }

    /// The route to `kept` if that server is up, or else to the next server in round-robin order. Nil if no server
    /// accepts the connection; the client's connection is then closed.
    ///
    /// Differs: a component's connection through HAProxy moves to another server as soon as its own is marked as down.
    func route(keeping kept: PodNetwork.Endpoint? = nil) async -> SimulatedNetwork.Route? {
        if let kept, usable.contains(where: { $0.endpoint == kept }), let route = try? open(kept) {
            return route
        }
        var server = next()
        for attempt in 0...proxy.retries {
            guard let endpoint = server else { break }
            do { return try open(endpoint) } catch {
                let pause =
                    error == .refused ? min(.seconds(1), proxy.connectLimit) : proxy.connectLimit
                guard (try? await process.simulation.sleep(for: pause)) != nil else { break }
            }
            if proxy.redispatches && attempt == proxy.retries - 1
                || !usable.contains(where: { $0.endpoint == endpoint })
            {
                server = next()
            }
        }
        return nil
    }

    private func open(_ endpoint: PodNetwork.Endpoint) throws(SocketError) -> SimulatedNetwork.Route
    {
        _ = try process.network.offer(at: endpoint)
        return try process.network.network.route(from: process.network, to: endpoint)
    }

    // MARK: - Health checks

    /// Health-checks the server at `index` until cancelled. At startup, one failed check marks the server as down.
    func watch(_ index: Int) async {
        let server = proxy.servers[index]
        var streak = server.fall
        await Routine(process.simulation, every: server.interval).run(startingNow: true) {
            let failure = await check(server)
            let isDown = state.value.down.contains(index)
            streak = (failure == nil) == isDown ? streak + 1 : 0
            guard streak >= max(1, isDown ? server.rise : server.fall), !Task.isCancelled else {
                return failure == nil && streak == 0 ? .repeats : .changed
            }
            streak = 0
            if isDown { state.value.down.remove(index) } else { state.value.down.insert(index) }
            let passed =
                proxy.checkPath == nil ? "Layer4 check passed" : "Layer7 check passed, code: 200"
            let up = proxy.servers.indices.filter { !state.value.down.contains($0) }
            let backups = up.count { proxy.servers[$0].isBackup }
            try? await process.error.write(
                "[WARNING]  (\(process.id)) : Server \(proxy.name)/\(server.name) is \(isDown ? "UP" : "DOWN"), reason: \(failure ?? passed). "
                    + "\(up.count - backups) active and \(backups) backup servers \(isDown ? "online" : "left").\n"
                    + (usable.isEmpty
                        ? "[ALERT]    (\(process.id)) : backend '\(proxy.name)' has no server available!\n"
                        : ""))
            return .changed
        }
    }

    /// Why the check fails; nil if it passes.
    private func check(_ server: Server) async -> String? {
        do { _ = try open(server.endpoint) } catch {
            if error == .refused {
                return "Layer4 connection problem, info: \"Connection refused\""
            }
            try? await process.simulation.sleep(for: server.interval)
            return "Layer4 timeout"
        }
        guard let path = proxy.checkPath else { return nil }
        if server.checksWithTLS,
            let target = try? process.network.offer(at: server.endpoint) as? any HealthCheckTarget
        {
            return Self.failure(of: await target.status(ofGet: path))
        }
        let url = "http\(server.checksWithTLS ? "s" : "")://\(server.endpoint)\(path)"
        guard
            let status = try? await WebClient(process: process, limit: server.interval).get(url)
                .status
        else {
            return "Layer7 timeout"
        }
        return Self.failure(of: status)
    }

    private static func failure(of status: Int) -> String? {
        (200..<400).contains(status) ? nil : "Layer7 wrong status, code: \(status)"
    }
}
