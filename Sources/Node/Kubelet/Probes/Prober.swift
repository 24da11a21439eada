import API
import Client
import ContainerRuntime
import Encoding
import PodNetwork
import Simulation

/// An address and a port. The alias avoids a conflict with the API type `Endpoint`.
typealias SocketAddress = PodNetwork.Endpoint

/// Runs one probe against a container.
///
/// Upstream: kubernetes pkg/kubelet/prober/prober.go, pkg/probe.
struct Prober: Sendable {
    let simulation: Simulation
    let runtime: any RuntimeService
    /// The node's network namespace. Probes are sent from the node, not from the pod.
    let network: NetworkNamespace

    struct Outcome: Sendable {
        /// The text after `Liveness probe failed: `; nil on success.
        var problem: String?
        /// Set if the probe succeeded with a warning.
        var warning: String?
        /// Whether the problem is only the status code of an HTTP response.
        var isBadStatus = false
    }

    func isRunning(_ id: String) -> Bool { runtime.containerStatus(id)?.state == .running }

    func run(
        _ probe: Probe, _ container: Container, _ id: String, podIP: String?
    ) async -> Outcome {
        let timeout = Duration.seconds(min(max(probe.timeoutSeconds, 1), 86_400))
        if let exec = probe.exec { return await run(exec, id, timeout) }
        if let get = probe.httpGet {
            return await self.get(get, container, podIP: podIP, timeout: timeout)
        }
        if let socket = probe.tcpSocket {
            return await connect(socket, container, podIP: podIP, timeout: timeout)
        }
        if let service = probe.grpc { return await check(service, podIP: podIP, timeout: timeout) }
        return Outcome(
            problem: "probe handler \(probe.value.object?.names.first ?? "") is not supported")
    }

    private func run(_ exec: ExecAction, _ id: String, _ timeout: Duration) async -> Outcome {
        if let isUp = runtime.isStandInUp(id) {
            return Outcome(problem: isUp ? nil : "the stand-in has not started")
        }
        do {
            let result = try await RaceActor.apart { () async throws(CRI.Failure) in
                try await runtime.execSync(id, exec.command, timeout: timeout)
            }
            if result.exitCode == 0 { return Outcome() }
            return Outcome(problem: String(decoding: result.output + result.error, as: UTF8.self))
        } catch {
            if error.code == .deadlineExceeded {
                let command = exec.command.joined(separator: " ")
                return Outcome(
                    problem: "command timed out: \"\(command)\" timed out after "
                        + GoDuration.text(timeout))
            }
            return Outcome(problem: error.description)
        }
    }

    func connect(
        _ socket: TCPSocketAction, _ container: Container, podIP: String?, timeout: Duration
    ) async -> Outcome {
        guard let target = target(socket.port, socket.host, container, podIP) else {
            return Self.noTarget(host: socket.host)
        }
        return await limited(timeout) {
            do throws(SocketError) {
                try await network.connect(to: target).close()
                return Outcome()
            } catch {
                return Outcome(problem: dialText(target, error))
            }
        } onTimeout: {
            Outcome(problem: "dial tcp \(target): i/o timeout")
        }
    }

    func target(
        _ port: IntOrString?, _ host: String?, _ container: Container, _ podIP: String?
    ) -> SocketAddress? {
        let number: Int?
        switch port {
        case .int(let value): number = value
        case .string(let name):
            number = container.ports.first { $0.name == name }?.containerPort ?? Int(name)
        case nil: number = nil
        }
        guard let number, (1...65_535).contains(number),
            let address = Self.address(host ?? podIP ?? "")
        else { return nil }
        return SocketAddress(address, number)
    }

    /// The outcome when `target` returns nil because the probe's host or port is not valid.
    static func noTarget(host: String?) -> Outcome {
        guard let host, address(host) == nil else {
            return Outcome(problem: "invalid port or host")
        }
        return Outcome(
            problem:
                "the host \(host) is not supported by Kubarium; use an IPv4 address or localhost, "
                + "or remove the field to reach the pod")
    }

    private static func address(_ host: String) -> IPv4Address? {
        host == "localhost" ? .loopback : IPv4Address(host)
    }

    func dialText(_ target: SocketAddress, _ error: SocketError) -> String {
        "dial tcp \(target): connect: \(error.text.lowercased())"
    }

    /// Runs `body`, and cancels it after `timeout`.
    func limited(
        _ timeout: Duration, _ body: @escaping @Sendable () async -> Outcome,
        onTimeout: () -> Outcome
    ) async -> Outcome {
        let isLate = Confined(simulation, false)
        let task = simulation.spawn("probe", returning: Outcome.self, body)
        let alarm = simulation.spawn("probe timeout") { [simulation] in
            guard (try? await simulation.sleep(for: timeout)) != nil else { return }
            isLate.value = true
            task.cancel()
        }
        let outcome = await task.value
        alarm.cancel()
        return isLate.value ? onTimeout() : outcome
    }
}
