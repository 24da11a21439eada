import Encoding
package import Machine
import PKI
import PodNetwork
package import Simulation

/// Runs in place of an application whose program Kubarium cannot run.
///
/// ```
///   starts ── habits.start ──▶ listens, and passes probes ── SIGTERM ──▶ habits.onSigterm
/// ```
/// Each answer names the pod, the image and its version.
package struct StandInServer: Program {
    /// The description of the application, taken from the image and the pod.
    package struct Role: Sendable {
        package var ports: [Int] = []
        /// The ports in `ports` that use TLS.
        package var securePorts: [Int] = []
        /// Whether to exit with 0 instead of starting to listen. This is true for an init container or a Job.
        package var runsToEnd = false

        package init() {}
    }

    /// How long a response takes. It is not zero, so that SIGTERM can interrupt a request.
    package static let answerTime: Duration = .milliseconds(20)

    private let image: String
    private let version: String
    private let role: Role
    private let hasStarted: Confined<Bool>

    package init(image: String, version: String, role: Role, _ simulation: Simulation) {
        self.image = image
        self.version = version
        self.role = role
        hasStarted = Confined(simulation, false)
    }

    /// Whether the server has started. Exec probes use this value, because the application's own command cannot run.
    package var isUp: Bool { hasStarted.value }

    package func run(_ process: Process) async -> Int32 {
        let server = AgnhostServer(process)
        let habits: StandInHabits
        do { habits = try StandInHabits(process.environment) } catch {
            await server.log(error.message)
            return 2
        }
        await server.log("\(image) runs as a stand-in: Kubarium does not run its own program")
        if habits.onSigterm != .ignore { process.endOnRequest() }
        do { try await process.simulation.sleep(for: habits.start ?? .hours(24 * 365)) } catch {
            return 0
        }
        if role.runsToEnd { return 0 }
        var listeners: [(port: Int, listener: Listener)] = []
        for port in role.ports {
            guard let listener = await server.listen(port) else { continue }
            listeners.append((port, listener))
            await server.log("Listening on port \(port)")
        }
        hasStarted.value = true
        if habits.onSigterm == .finish { finishOnSigterm(process, listeners.map(\.listener)) }
        await withDiscardingTaskGroup { group in
            for (port, listener) in listeners {
                group.addTask { await serve(listener, on: port, as: process) }
            }
            while (try? await process.simulation.sleep(for: .hours(24 * 365))) != nil {}
        }
        return 0
    }

    /// On SIGTERM, closes the ports, and ends the process once the open requests are answered.
    private func finishOnSigterm(_ process: Process, _ listeners: [Listener]) {
        process.handle(.terminate) {
            for listener in listeners { listener.close() }
            process.simulation.spawn("stand-in's last requests") {
                try? await process.simulation.sleep(for: Self.answerTime * 2)
                _ = process.machine.processes.signal(process.id, .interrupt)
            }
        }
    }

    /// Unlike `HTTPServer.serve`, keeps serving open connections after the port is closed.
    private func serve(_ listener: Listener, on port: Int, as process: Process) async {
        let simulation = process.simulation
        let identity =
            role.securePorts.contains(port)
            ? try? Identity.selfMade(for: "localhost", addresses: [], simulation) : nil
        let page = "pod: \(process.machine.hostname)\nimage: \(image)\nversion: \(version)\n"
        let server = HTTPServer(
            simulation, tls: identity.map { TLSServerOptions(certificateChain: $0.chain) }
        ) { request, connection in
            if (try? await simulation.sleep(for: Self.answerTime)) == nil { connection.close() }
            let response =
                request.target == GRPCHealth.path
                ? GRPCHealth.answer(request, isServing: true)
                : .text("This is a stand-in.\n" + page)
            return response.repeatable
        }
        await withDiscardingTaskGroup { group in
            while let connection = try? await listener.accept() {
                group.addTask { await server.converse(connection) }
            }
        }
    }
}
