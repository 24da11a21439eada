import API
import Encoding
import Machine
import PodNetwork
import Simulation

/// `agnhost guestbook`: a small store with one primary, replicas that follow it, and a front end.
///
/// ```
///   front end ──/set──▶ agnhost-primary ──/set──▶ each replica (they called /register)
///        └──────/get──▶ agnhost-replica
/// ```
struct GuestbookServer: Sendable {
    private struct State {
        var values: [String: String] = [:]
        /// `host:port` of the replicas.
        var replicas: [String] = []
    }
    private let server: AgnhostServer
    private let flags: AgnhostFlags
    private let state: Confined<State>

    init(_ process: Process, _ flags: AgnhostFlags) {
        server = AgnhostServer(process)
        self.flags = flags
        state = Confined(process.simulation, State())
    }

    private var backendPort: Int { flags.number("backend-port", 6379) }
    private var client: WebClient { WebClient(process: server.process) }

    func run() async -> Int32 {
        await withTaskGroup(of: Void.self) { group in
            if let primary = flags["replicaof"] ?? flags["slaveof"] {
                group.addTask { await register(with: primary) }
            }
            _ = await server.serve(on: flags.number("http-port", 80)) { request, _ in
                await answer(request.path, FormFields(request))
            }
            group.cancelAll()
        }
        return AgnhostServer.ended
    }

    /// Registers this replica with the primary, and retries each second until that succeeds.
    private func register(with primary: String) async {
        let own = server.process.network.addresses.first?.description ?? ""
        while !Task.isCancelled {
            let url = "http://\(primary):\(backendPort)/register?host=\(own)"
            await server.log("Registering to primary: \(primary):\(backendPort)")
            if (try? await client.get(url)) != nil { return await server.log("Registered.") }
            guard (try? await server.process.simulation.sleep(for: .seconds(1))) != nil else {
                return
            }
        }
    }

    private func answer(_ path: String, _ query: FormFields) async -> HTTPResponse {
        let key = query["key"] ?? ""
        let value = query["value"] ?? ""
        switch path {
        case "/register":
            let replica = "\(query["host"] ?? ""):\(backendPort)"
            state.value.replicas.append(replica)
            for (key, value) in state.value.values.sorted(by: { $0.key < $1.key }) {
                _ = try? await client.get("http://\(replica)/set?key=\(key)&value=\(value)")
            }
            return .text("")
        case "/get": return data(state.value.values[key] ?? "")
        case "/set":
            state.value.values[key] = value
            for replica in state.value.replicas {
                _ = try? await client.get("http://\(replica)/set?key=\(key)&value=\(value)")
            }
            return .text(JSONWriter.text(["message": "Updated"]))
        case "/guestbook": return await forward(query["cmd"] ?? "", key, value)
        default: return .notFound
        }
    }

    private func data(_ value: String) -> HTTPResponse {
        .text(JSONWriter.text(["data": .string(value)]))
    }

    /// The front end: forwards write requests to the primary, and read requests to the replicas.
    private func forward(_ command: String, _ key: String, _ value: String) async -> HTTPResponse {
        let target =
            command == "set"
            ? "agnhost-primary:\(backendPort)/set?key=\(key)&value=\(value)"
            : "agnhost-replica:\(backendPort)/get?key=\(key)"
        do { return .text(text(try await client.get("http://" + target).body)) } catch {
            let reason = (error as? WebClient.Failure)?.text ?? "\(error)"
            return .text(reason + "\n", status: 417)
        }
    }
}
