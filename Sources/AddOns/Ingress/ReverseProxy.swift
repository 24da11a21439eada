import Machine
import AddOnSupport
import Encoding
import PodNetwork
import Simulation
import Userland

/// The nginx of the controller: passes each request straight to a pod, in turn.
final class ReverseProxy: Sendable {
    let table: Confined<RoutingTable>
    let endpoints: Confined<[Backend: [PodNetwork.Endpoint]]>
    private let container: AddOnContainer
    private let turns: Confined<[Backend: Int]>
    private let open: Confined<Int>

    /// nginx's `worker_connections`; it also ends a route that leads back to the proxy.
    private static let openMax = 512

    init(_ container: AddOnContainer) {
        self.container = container
        table = Confined(container.simulation, RoutingTable())
        endpoints = Confined(container.simulation, [:])
        turns = Confined(container.simulation, [:])
        open = Confined(container.simulation, 0)
    }

    /// The headers that tell a pod about the original request. They replace any that the client sent.
    static func headers(client: String, host: String, port: String, scheme: String) -> [(
        String, String
    )] {
        [
            ("Host", host), ("X-Real-IP", client), ("X-Forwarded-For", client),
            ("X-Forwarded-Host", host), ("X-Forwarded-Port", port), ("X-Forwarded-Proto", scheme),
        ]
    }

    func answer(_ request: HTTPRequest, _ connection: Connection) async -> HTTPResponse {
        open.value += 1
        defer { open.value -= 1 }
        let server = table.value.server(for: request.host)
        let location = server.locations.first { $0.matches(request.path) }
        var (response, pod) = (Self.page(404), "-")
        if let location {
            if let refusal = refusal(
                request, connection, location.annotations, hasTLS: server.secret != nil)
            {
                response = refusal
            } else {
                (response, pod) = await forward(request, connection, to: location)
            }
        }
        let line = SiteProgram.logLine(
            request, response, from: connection.remote.address, at: container.simulation.now)
        try? await container.process.output.write(
            "\(line) [\(location?.backend.name ?? "")] \(pod)\n")
        return response
    }

    /// An answer for which no pod is asked.
    private func refusal(
        _ request: HTTPRequest, _ connection: Connection, _ wishes: Annotations, hasTLS: Bool
    ) -> HTTPResponse? {
        if open.value > Self.openMax { return Self.page(500) }
        if connection.tlsSession == nil, wishes.forcesTLS || hasTLS && wishes.redirectsToTLS {
            return Self.page(308, to: "https://" + request.host + request.target)
        }
        if let url = wishes.redirect { return Self.page(301, to: url) }
        if let root = wishes.appRoot, request.path == "/" { return Self.page(302, to: root) }
        if !wishes.allowed.isEmpty,
            !wishes.allowed.contains(where: { $0.contains(connection.remote.address) })
        {
            return Self.page(403)
        }
        return wishes.bodyLimit > 0 && request.body.count > wishes.bodyLimit ? Self.page(413) : nil
    }

    /// Tries up to three pods; returns the response and the last pod.
    private func forward(_ request: HTTPRequest, _ connection: Connection, to location: Location)
        async -> (HTTPResponse, String)
    {
        var headers = request.headers
        for (name, value) in Self.headers(
            client: "\(connection.remote.address)", host: headers["Host"] ?? "",
            port: "\(connection.local.port)",
            scheme: connection.tlsSession == nil ? "http" : "https")
        { headers[name] = value }
        headers["Host"] = location.annotations.upstreamHost ?? headers["Host"]
        headers["Transfer-Encoding"] = nil
        let target = location.rewritten(request.path) + request.target.drop { $0 != "?" }
        let web = WebClient(
            process: container.process, limit: .seconds(location.annotations.readTimeout))
        let pods = endpoints.value[location.backend] ?? []
        var result = (Self.page(503), "-")
        for _ in pods.prefix(3) {
            turns.value[location.backend, default: -1] += 1
            let pod = pods[turns.value[location.backend, default: 0] % pods.count]
            do {
                var response = try await web.send(
                    request.method, "http://\(pod)/\(target.trimmingPrefix("/"))", headers: headers,
                    body: request.body)
                for name in ["Server", "Transfer-Encoding"] { response.headers[name] = nil }
                response.headers["Connection"] = "keep-alive"
                return (response, "\(pod)")
            } catch {
                await container.log("[error] upstream failed", ["err": "\(error)"])
                result = (
                    Self.page((error as? WebClient.Failure)?.kind == .timedOut ? 504 : 502),
                    "\(pod)"
                )
            }
        }
        return result
    }

    private static func page(_ status: Int, to location: String? = nil) -> HTTPResponse {
        SiteProgram.page(
            status, HTTPHeaders(location.map { [("Location", $0)] } ?? []), server: "nginx")
    }
}

extension HTTPRequest {
    /// The `Host` header without a port.
    fileprivate var host: String { String((headers["Host"] ?? "").prefix { $0 != ":" }) }
}
