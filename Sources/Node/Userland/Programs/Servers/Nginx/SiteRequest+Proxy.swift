import Encoding
import Machine
import PodNetwork
import Simulation

/// `proxy_pass`: nginx as a reverse proxy.
///
/// `Site` resolves a literal host name at startup. A name that comes from a variable is resolved for each request, by
/// the `resolver` server and without search domains.
///
/// Differs: nginx's `resolver` keeps no answers, and an `upstream` remembers no failures: each request tries the next server if one fails.
///
/// Upstream: nginx ngx_http_proxy_module.
extension SiteRequest {
    /// Each proxy adds a header, so this limit on headers ends a proxy loop. Real nginx runs out of connections.
    private static let mostHeaders = 60

    func pass(to word: String) async -> Outcome {
        let text = variables.filled(word)
        guard text.hasPrefix("http://") || text.hasPrefix("https://"), let url = WebAddress(text)
        else {
            await logError("invalid URL prefix in \"\(text)\"")
            return .status(500)
        }
        guard request.headers.fields.count < Self.mostHeaders else { return .status(502) }
        let hasPath = text.count { $0 == "/" } > 2
        let target = hasPath && word.contains("$") ? url.target : target(hasPath ? url.target : nil)
        let outgoing = HTTPRequest(
            method: method, target: target, headers: outgoingHeaders(for: url), body: request.body)
        var status = 502
        for endpoint in await endpoints(for: url) {
            do {
                var response = try await send(outgoing, to: endpoint, url)
                let hidden = location.all("proxy_hide_header").map(\.lastWord)
                for name in ["Transfer-Encoding"] + hidden { response.headers[name] = nil }
                return .response(response)
            } catch {
                guard let failure = error as? WebClient.Failure else { break }
                let reason =
                    failure.kind == .refused
                    ? "connect() failed (111: Connection refused) while connecting to upstream"
                    : failure.text
                await logError(reason, upstream: "\(url.scheme)://\(endpoint)\(target)")
                status = failure.kind == .timedOut ? 504 : 502
            }
        }
        return .status(status)
    }

    /// The target of the upstream request. If `proxy_pass` has a path, that path replaces the location's prefix.
    private func target(_ path: String?) -> String {
        let own = isInternal ? variables.uri + querySuffix : request.target
        guard let path, own.hasPrefix(location.prefix) else { return own }
        return path + own.dropFirst(location.prefix.count)
    }

    private func outgoingHeaders(for url: WebAddress) -> HTTPHeaders {
        var headers = request.headers
        headers.append("Via", "1.1 nginx")
        headers["Host"] = nil
        for header in location.all("proxy_set_header") {
            let value = variables.filled(header.words[1])
            headers[header.words[0]] = value.isEmpty ? nil : value
        }
        headers["Host"] = headers["Host"] ?? url.hostHeader
        return headers
    }

    /// The servers to try, in order: round robin by weight, then the backups.
    private func endpoints(for url: WebAddress) async -> [Endpoint] {
        guard let group = site.value.group(for: url), let peers = site.value.peers[group] else {
            return await resolve(url.host).map { [Endpoint($0, url.port)] } ?? []
        }
        let active = peers.filter { !$0.isBackup }
        var slot =
            site.value.nextSlots[group, default: 0] % max(active.map(\.weight).reduce(0, +), 1)
        if !Peek.isQuiet { site.value.nextSlots[group] = slot + 1 }
        let passed = active.prefix { peer in
            slot -= peer.weight
            return slot >= 0
        }
        let rotated = Array(active.dropFirst(passed.count)) + Array(passed)
        return (rotated + peers.filter(\.isBackup)).map(\.endpoint)
    }

    /// Resolves `host`. If the host has no address, logs an error and returns nil.
    private func resolve(_ host: String) async -> IPv4Address? {
        if let address = IPv4Address(host) { return address }
        guard let server = location["resolver"]?.first.flatMap({ site.value.resolvers[$0] }) else {
            await logError("no resolver defined to resolve \(host)")
            return nil
        }
        var resolver = NameResolver(process)
        resolver.use(server)
        let limit = location.duration("resolver_timeout") ?? .seconds(30)
        let name = String(host.droppingSuffix("."))
        guard let answer = try? await resolver.ask(name, .a, limit: limit, tries: 1) else {
            await logError("\(host) could not be resolved (110: Operation timed out)")
            return nil
        }
        for case .a(let bits) in answer.answers.map(\.data) { return IPv4Address(bits: bits) }
        await logError("\(host) could not be resolved (3: Host not found)")
        return nil
    }

    /// - Throws: `WebClient.Failure`, or `CancellationError` when the process ends.
    private func send(_ outgoing: HTTPRequest, to endpoint: Endpoint, _ url: WebAddress)
        async throws -> HTTPResponse
    {
        func within<Answer: Sendable>(
            _ directive: String, _ activity: String,
            _ body: @escaping @Sendable () async throws -> Answer
        ) async throws -> Answer {
            let limit = location.duration(directive) ?? .seconds(60)
            guard let answer = try await TimeLimit.run(process.simulation, limit, body) else {
                throw WebClient.Failure(
                    kind: .timedOut,
                    text: "upstream timed out (110: Connection timed out) while " + activity)
            }
            return answer
        }
        let client = WebClient(process: process)
        let connection = try await within("proxy_connect_timeout", "connecting to upstream") {
            try await client.connect(endpoint.address.description, endpoint.port)
        }
        return try await within("proxy_read_timeout", "reading response header from upstream") {
            try await client.exchange(outgoing, url, on: connection)
        }
    }
}
