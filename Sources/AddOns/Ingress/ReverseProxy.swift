import PKI
import Client
import API
import Machine
import AddOnSupport
import Encoding
import PodNetwork
import Simulation
import Userland

/// The nginx server in an Ingress or Gateway controller. It sends requests directly to pods, round-robin.
final class ReverseProxy: Sendable {
    let table: Confined<RoutingTable>
    /// The `HOST:PORT` addresses of each backend's pods. For an ExternalName Service, the host is the external name.
    let endpoints: Confined<[Backend: [String]]>
    private let secret: @Sendable (NamespacedName) -> Secret?
    /// Whether each request gets a line in the log.
    private let logs: Bool
    private let container: AddOnContainer
    private let requestCounts: Confined<[Backend: Int]>
    private let open: Confined<Int>

    /// nginx's `worker_connections`. The limit also stops a route that loops back to the proxy.
    private static let openMax = 512
    /// The header that marks a mirrored request, so that it is not mirrored again if it comes back.
    private static let copyMark = "X-Mirrored"

    init(
        _ container: AddOnContainer, logs: Bool = true,
        secret: @escaping @Sendable (NamespacedName) -> Secret?
    ) {
        self.container = container
        self.logs = logs
        self.secret = secret
        table = Confined(container.simulation, RoutingTable())
        endpoints = Confined(container.simulation, [:])
        requestCounts = Confined(container.simulation, [:])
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

    /// A response and its source.
    struct Answer {
        var response: HTTPResponse
        var backend: Backend?
        var pod = "-"
        /// Whether the response came from a pod. If false, the proxy generated the response.
        var isFromPod = false
    }

    /// Creates TLS options that present each host's certificate. `name` maps a host to its Secret. A host without a
    /// certificate gets a self-signed one that is issued to `fallback`. If `fallback` is nil, such a host is rejected.
    func tls(
        otherwise fallback: (subject: String, name: String)?,
        _ name: @escaping @Sendable (_ host: String) -> NamespacedName?
    ) throws -> TLSServerOptions {
        let fake = try fallback.map {
            try Applicant(
                subject: $0.subject,
                privateKey: container.simulation.secretRandom("ingress").bytes(32),
                names: [$0.name]
            ).certificate(from: container.simulation.now, lifetime: .hours(24 * 365))
        }
        var tls = TLSServerOptions(certificateChain: fake.map { [$0] } ?? [])
        tls.chainForName = { [secret] in
            name($0).flatMap(secret).flatMap { $0.hasPrivateKey ? $0.certificateChain : nil }
        }
        return tls
    }

    /// Counts a request as open while `body` answers it, and then logs the request.
    func logged(_ request: HTTPRequest, _ connection: Connection, _ body: () async -> Answer) async
        -> HTTPResponse
    {
        open.value += 1
        defer { open.value -= 1 }
        let answer = open.value > Self.openMax ? Answer(500) : await body()
        guard logs else { return answer.response }
        let line = SiteProgram.logLine(
            request, answer.response, from: connection.remote.address, at: container.simulation.now)
        try? await container.process.output.write(
            "\(line) [\(answer.backend?.name ?? "")] \(answer.pod)\n")
        return answer.response
    }

    /// Serves a request according to the routing table of the Ingresses.
    func answer(_ request: HTTPRequest, _ connection: Connection) async -> HTTPResponse {
        await logged(request, connection) {
            if let key = table.value.settings.unsupportedRestriction {
                let text =
                    "The key \(key) is not supported by Kubarium; remove it from the controller's ConfigMap.\n"
                return Answer(response: .text(text, status: 501))
            }
            let server = table.value.server(for: request.host)
            guard let found = server.locations.first(where: { $0.match.matches(request.path) })
            else {
                return Answer(404)
            }
            let location = choose(beside: found, of: server, request)
            var answer: Answer
            if let refusal = refusal(
                request, connection, location.annotations, hasTLS: server.secret != nil)
                ?? challenge(request, location)
            {
                answer = Answer(response: refusal, backend: location.backend)
            } else {
                let limit = Duration.seconds(location.annotations.readTimeout)
                answer = await forward(request, connection, to: location, within: limit)
            }
            for (name, value) in location.annotations.sharing?.headers(for: request) ?? [] {
                answer.response.headers[name] = value
            }
            return answer
        }
    }

    /// Forwards a request unchanged.
    func pass(
        _ request: HTTPRequest, _ connection: Connection, to backend: Backend,
        within limit: Duration?
    ) async -> Answer {
        let plain = Location(
            match: PathMatch("/", .start), backend: backend, annotations: Annotations())
        return await forward(
            request, connection, to: plain, within: limit ?? .seconds(plain.annotations.readTimeout)
        )
    }

    /// Forwards a copy of a request, and discards the response.
    func copy(_ request: HTTPRequest, _ connection: Connection, to backend: Backend) {
        guard request.headers[Self.copyMark] == nil else { return }
        var request = request
        request.headers[Self.copyMark] = "true"
        container.simulation.spawn("mirrored request") { [self, request] in
            _ = await pass(request, connection, to: backend, within: nil)
        }
    }

    /// Returns `location`. If a canary for that path selects the request, the result has the canary's backend instead.
    private func choose(
        beside location: Location, of server: RoutingTable.Server, _ request: HTTPRequest
    ) -> Location {
        let random = container.simulation.random("ingress canary")
        guard let canary = server.canaries.first(where: { $0.path == location.path }),
            canary.annotations.canary?.takes(request, draw: { random.int(in: 0..<$0) }) == true,
            endpoints.value[canary.backend]?.isEmpty == false
        else { return location }
        return Location(
            match: location.match, backend: canary.backend,
            annotations: location.annotations)
    }

    /// The response that asks a client to log in; nil if the client is allowed.
    private func challenge(_ request: HTTPRequest, _ location: Location) -> HTTPResponse? {
        guard let login = location.annotations.login else { return nil }
        let (namespace, name) =
            login.secret.splitOnce("/") ?? (location.backend.service.namespace, login.secret)
        guard let file = secret(NamespacedName(namespace: namespace, name: name))?.bytes("auth")
        else {
            return Self.page(503)
        }
        let isAdmitted = PasswordFile.admits(request, by: String(decoding: file, as: UTF8.self))
        if isAdmitted == true { return nil }
        if isAdmitted == nil {
            container.announce("a password's hash other than $apr1$, {SHA} or {PLAIN}")
        }
        var response = Self.page(401)
        response.headers["WWW-Authenticate"] = "Basic realm=\(GoText.quoted(login.realm))"
        return response
    }

    /// The response for a path that has the unsupported access restriction `key`.
    static func refusal(ofAnnotation key: String) -> HTTPResponse {
        .text(
            "The annotation \(key) is not supported by Kubarium; remove it from the Ingress.\n",
            status: 501)
    }

    /// A response that the proxy generates without contacting a pod.
    private func refusal(
        _ request: HTTPRequest, _ connection: Connection, _ wishes: Annotations, hasTLS: Bool
    ) -> HTTPResponse? {
        if let key = wishes.unsupportedRestriction { return Self.refusal(ofAnnotation: key) }
        if connection.tlsSession == nil, wishes.forcesTLS || hasTLS && wishes.redirectsToTLS {
            return Self.page(308, to: "https://" + request.host + request.target)
        }
        if let (status, url) = wishes.redirect { return Self.page(status, to: url) }
        if wishes.sharing != nil, request.method == "OPTIONS" { return HTTPResponse(status: 204) }
        if wishes.denied.contains(where: { $0.contains(connection.remote.address) }) {
            return Self.page(403)
        }
        if let root = wishes.appRoot, request.path == "/" { return Self.page(302, to: root) }
        if !wishes.allowed.isEmpty,
            !wishes.allowed.contains(where: { $0.contains(connection.remote.address) })
        {
            return Self.page(403)
        }
        return wishes.bodyLimit > 0 && request.body.count > wishes.bodyLimit ? Self.page(413) : nil
    }

    /// Tries up to three pods, each with the timeout `limit`.
    private func forward(
        _ request: HTTPRequest, _ connection: Connection, to location: Location,
        within limit: Duration
    )
        async -> Answer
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
            process: container.process, limit: limit)
        let pods = endpoints.value[location.backend] ?? []
        var result = Answer(response: Self.page(503), backend: location.backend)
        let affinity = location.annotations.affinity
        let kept = affinity?.pod(of: request, among: pods)
        for attempt in pods.indices.prefix(3) {
            let pod = (attempt == 0 ? kept : nil) ?? next(of: pods, location.backend)
            do {
                var response = try await web.send(
                    request.method,
                    "\(location.annotations.backendScheme)://\(pod)/\(target.trimmingPrefix("/"))",
                    headers: headers,
                    body: request.body)
                for name in ["Server", "Transfer-Encoding"] { response.headers[name] = nil }
                response.headers["Connection"] = "keep-alive"
                if let affinity, pod != kept {
                    response.headers.append(
                        "Set-Cookie", affinity.cookie(for: pod, at: location.path))
                }
                return Answer(
                    response: response, backend: location.backend, pod: pod, isFromPod: true)
            } catch {
                await container.log("[error] upstream failed", ["err": "\(error)"])
                result.response = Self.page(
                    (error as? WebClient.Failure)?.kind == .timedOut ? 504 : 502)
                result.pod = pod
            }
        }
        return result
    }

    private func next(of pods: [String], _ backend: Backend) -> String {
        // A lab's check must not change which pod gets the learner's next request.
        if Peek.isQuiet {
            return pods[container.simulation.random("ingress").int(in: pods.indices)]
        }
        requestCounts.value[backend, default: -1] += 1
        return pods[requestCounts.value[backend, default: 0] % pods.count]
    }

    static func page(_ status: Int, to location: String? = nil) -> HTTPResponse {
        SiteProgram.page(
            status, HTTPHeaders(location.map { [("Location", $0)] } ?? []), server: "nginx")
    }
}

extension ReverseProxy.Answer {
    init(_ status: Int) { self.init(response: ReverseProxy.page(status)) }
}

extension Secret {
    /// Whether `tls.key` contains a private key. Without one, a server cannot use the certificate.
    var hasPrivateKey: Bool {
        String(decoding: bytes("tls.key") ?? [], as: UTF8.self).hasPart("PRIVATE KEY")
    }

    /// The certificates in `tls.crt`; nil if there is none.
    var certificateChain: [[UInt8]]? {
        let chain = PEM.decode(
            String(decoding: bytes("tls.crt") ?? [], as: UTF8.self), type: "CERTIFICATE")
        return chain.isEmpty ? nil : chain
    }
}
