import API
import Encoding
import PKI
import Simulation

/// Handles non-resource paths: health, version, discovery, keys.
struct PathHandler: Sendable {
    let writer: ResponseWriter
    let configuration: APIServerProcess.Configuration
    let feed: CacheFeed
    let registry: Registry
    let flows: FlowControl
    let documents: OpenAPIDocuments
    let discovery: DiscoveryCache

    func handle(_ context: RequestContext) async throws(Status) -> APIResponse {
        let request = context.request
        let path = context.info.path
        let health = Health(feed: feed)
        if let answer = health.answer(path, request) {
            return writer.text(answer.text, status: answer.status)
        }
        var response: APIResponse
        if path == "/version" || path == "/version/" {
            try Self.route(request, to: MediaType.json)
            var version = Self.version
            version["gitVersion"] = .string(configuration.version)
            response = json(version, isPretty: true)
        } else if path == "/openid/v1/jwks" || path == "/.well-known/openid-configuration" {
            let type = path == "/openid/v1/jwks" ? "application/jwk-set+json" : MediaType.json
            try Self.route(request, to: type)
            response = openID(path)
            response.headers["Cache-Control"] = "public, max-age=3600"
            response.headers["Content-Type"] = type
        } else if let document = documents.respond(path, request) {
            response = document
        } else if let text = metrics(path, health, context) {
            response = writer.text(text)
            response.headers["X-Content-Type-Options"] = nil
            response.headers["Content-Type"] =
                "text/plain; version=0.0.4; charset=utf-8; escaping=underscores"
        } else if let table = FlowControlDump(
            flows: flows, context: context, now: registry.simulation.now
        ).text(at: path) {
            response = writer.text(table)
        } else if let answer = discovery.respond(path: path, accept: request.headers["Accept"]) {
            response = try discovered(answer, request)
        } else {
            return try unknown(context)
        }
        return response
    }

    /// Upstream serves some paths through its router, which allows only GET and checks `Accept`.
    /// The other paths answer any method.
    private static func route(_ request: APIRequest, to type: String) throws(Status) {
        guard request.method == "GET" else { throw .methodNotAllowed }
        try Negotiation.route(request, to: [type])
    }

    private func metrics(
        _ path: String, _ health: Health, _ context: RequestContext
    ) -> String? {
        switch path {
        case "/metrics":
            registry.metrics.text(
                caches: feed.caches, besides: flows.metrics(asking: flows.flow(of: context)))
        case "/metrics/slis": MetricFamily.ofHealth(health.checks).text
        default: nil
        }
    }

    private func discovered(
        _ answer: Discovery.Answer, _ request: APIRequest
    ) throws(Status) -> APIResponse {
        // A browser gets the list of paths even if it does not accept JSON.
        if request.path == "/" { return json(answer.value, isPretty: true) }
        let isRouted = Self.isRouted(request)
        guard !isRouted || request.method == "GET" else { throw .methodNotAllowed }
        let isAggregated = answer.entityTag != nil
        var response = writer.object(
            answer.value,
            negotiation: isAggregated
                ? .forError(request)
                : try Negotiation(request, isWhole: true, isRouted: isRouted))
        guard isAggregated, case .bytes = response.body else { return response }
        // Clients may cache the aggregated form, so it supports `If-None-Match`.
        if let tag = answer.entityTag, request.headers["If-None-Match"] == tag {
            response.status = 304
            response.body = .bytes([])
        } else {
            response.body = .bytes(ResponseWriter.json(answer.value, isPretty: false))
        }
        response.headers["Content-Type"] = answer.contentType
        response.headers["ETag"] = answer.entityTag
        for (name, value) in answer.headers { response.headers[name] = value }
        return response
    }

    /// Whether upstream serves this discovery document through its router. It does so for the paths
    /// under `/api`, and for each version of a built-in group.
    private static func isRouted(_ request: APIRequest) -> Bool {
        let steps = request.path.split(separator: "/").map(String.init)
        return steps.first == "api"
            || steps.count > 2 && ResourceCatalog.shared.group(named: steps[1]) != nil
    }

    /// Builds a JSON response. If `isPretty` is nil, the body is one line without a final newline.
    private func json(_ value: Value, isPretty: Bool?) -> APIResponse {
        var response = writer.text("")
        response.headers["X-Content-Type-Options"] = nil
        response.headers["Content-Type"] = MediaType.json
        response.body = .bytes(
            isPretty.map { ResponseWriter.json(value, isPretty: $0) } ?? JSONWriter.compact(value))
        return response
    }

    /// The 404 response: a Status for a path inside a served group, and plain text for other paths.
    private func unknown(_ context: RequestContext) throws(Status) -> APIResponse {
        let parts = context.info.path.split(separator: "/", omittingEmptySubsequences: false)
            .dropFirst().map(String.init)
        if parts.count >= 3, parts[0] == "apis",
            registry.hasRouter(for: GroupVersion(group: parts[1], version: parts[2]))
        {
            throw .noSuchResource
        }
        if parts.count >= 2, parts[0] == "api" { throw .noSuchResource }
        return writer.text("404 page not found\n", status: 404)
    }

    /// Source: a recording of Kubernetes 1.36; the build fields are specific to Kubarium.
    static let version: Value = [
        "major": "1", "minor": "36", "emulationMajor": "1", "emulationMinor": "36",
        "minCompatibilityMajor": "1", "minCompatibilityMinor": "35",
        "gitVersion": .string(Schema.kubernetesVersion),
        "gitCommit": "0000000000000000000000000000000000000000", "gitTreeState": "clean",
        "buildDate": "2026-07-01T00:00:00Z", "goVersion": "go1.27.3", "compiler": "gc",
        "platform": "linux/amd64",
    ]

    private func openID(_ path: String) -> APIResponse {
        if path == "/openid/v1/jwks" {
            let key = configuration.tokenKey
            return json(
                [
                    "keys": [
                        [
                            "use": "sig", "kty": "OKP", "kid": .string(key.identifier),
                            "crv": "Ed25519", "alg": "EdDSA",
                            "x": .string(Base64.encodeURL(key.publicKey)),
                        ]
                    ]
                ], isPretty: nil)
        }
        let address = "https://\(configuration.advertiseAddress):\(configuration.port)"
        return json(
            [
                "issuer": .string(configuration.issuer),
                "jwks_uri": .string(address + "/openid/v1/jwks"),
                "response_types_supported": ["id_token"], "subject_types_supported": ["public"],
                "id_token_signing_alg_values_supported": ["EdDSA"],
            ], isPretty: nil)
    }
}
