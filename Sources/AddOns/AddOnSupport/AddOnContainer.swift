package import Client
import Encoding
package import Machine
package import PodNetwork
package import Simulation
package import Userland

/// The facilities that an add-on's program can use in its container.
package struct AddOnContainer: Sendable {
    /// The program's process, with its arguments, files and network.
    package let process: Process
    /// Calls the API server with the pod's service account.
    package let client: KubeClient
    /// Notifies the user that a setting is accepted, but not simulated.
    package let announce: @Sendable (String) -> Void

    /// Where the kubelet puts the service account's `token` and `ca.crt`.
    package static let accountDirectory = "/var/run/secrets/kubernetes.io/serviceaccount"

    /// Creates the container in which `process` runs.
    package init(
        _ process: Process, client: KubeClient, announce: @escaping @Sendable (String) -> Void
    ) {
        self.process = process
        self.client = client
        self.announce = announce
    }

    /// Reports each command-line flag as not simulated, unless `read` lists the flag's name (without dashes).
    package func announceFlags(besides read: [String]) {
        for word in process.arguments.dropFirst() where word.hasPrefix("-") {
            let flag = word.splitOnce("=")?.0 ?? word
            if !read.contains(String(flag.drop { $0 == "-" })) { announce(flag) }
        }
    }

    /// The cluster's clock and scheduler.
    package var simulation: Simulation { process.simulation }
    /// An HTTP client for calling other servers.
    package var web: WebClient { WebClient(process: process) }

    /// Writes a timestamped line to the container's log.
    package func log(
        _ message: String,
        _ fields: KeyValuePairs<String, any CustomStringConvertible & Sendable> = [:]
    ) async {
        let pairs = fields.map { " \($0)=\(GoText.quoted($1.description))" }
        try? await process.error.write(
            "\(CivilTime(simulation.now).rfc3339) \(message)\(pairs.joined())\n")
    }

    /// Answers HTTP requests until the task is cancelled.
    package func serve(
        on port: Int, tls: TLSServerOptions? = nil, _ handler: @escaping HTTPServer.Handler
    ) async throws {
        guard (1...65_535).contains(port) else {
            throw StartFailure("listen tcp: address \(port): invalid port")
        }
        let listener: Listener
        do throws(SocketError) { listener = try process.listen(port) } catch {
            throw StartFailure("listen tcp :\(port): bind: \(error.text.lowercased())")
        }
        await HTTPServer(simulation, tls: tls, handler).serve(listener)
    }

    /// Runs `body` now and then once in each `period`, as a `Routine`, until the task is cancelled.
    package func every(
        _ period: Duration, as kind: Routine.Kind = .poll, retention: Duration = .zero,
        _ body: () async -> Routine.Outcome
    ) async throws(CancellationError) {
        await Routine(simulation, kind, every: max(period, .seconds(1)), retention: retention)
            .run(startingNow: true, body)
        throw CancellationError()
    }
}

/// Runs all `tasks` until the first one ends, and cancels the others.
package func together(_ tasks: [@Sendable () async throws -> Void]) async throws {
    try await withThrowingTaskGroup(of: Void.self) { group in
        for task in tasks { group.addTask { try await task() } }
        defer { group.cancelAll() }
        try await group.next()
    }
}
