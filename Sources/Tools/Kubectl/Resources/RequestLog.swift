import Encoding
import API
import Client
import Simulation

/// The log that `-v` writes to standard error. Level 6 shows each response, 7 adds the request's headers, 8 adds the
/// response's headers and both bodies, and 9 shows the request as a curl command.
///
/// Upstream: client-go transport/round_trippers.go, rest/request.go.
///
/// With `-v`, kubectl shows every body as JSON, where upstream sends some as protobuf.
struct RequestLog {
    private let invocation: Invocation
    private let level: Int

    init(_ invocation: Invocation) {
        self.invocation = invocation
        level = invocation.globalFlags.int("v") ?? 0
    }

    func note(_ request: APIRequest) async throws(KubectlError) {
        guard level >= 7 else { return }
        switch request.body {
        case .none: break
        case .bytes(let bytes):
            try await note("Request", body: String(decoding: bytes, as: UTF8.self))
        case .value(let value): try await note("Request", body: JSONWriter.text(value))
        }
        let url = try url(of: request)
        let headers = Self.lines(request.headers)
        guard level >= 9 else {
            return try await log(
                "round_trippers.go:527",
                "\"Request\" verb=\"\(request.method)\" url=\"\(url)\" headers="
                    + Self.block(headers))
        }
        let command =
            "curl -v -X\(request.method) " + headers.map { " -H " + GoText.quoted($0) }.joined()
            + " '\(url)'"
        try await log("round_trippers.go:473", "\"Request\" curlCommand=" + Self.block([command]))
    }

    func note(_ request: APIRequest, _ response: APIResponse, since started: SimulatedInstant)
        async throws(KubectlError)
    {
        guard level >= 6 else { return }
        let place =
            level == 6 || level >= 9
            ? " verb=\"\(request.method)\" url=\"\(try url(of: request))\"" : ""
        let reason = Self.reasons[response.status].map { " \($0)" } ?? ""
        let headers = level >= 8 ? " headers=" + Self.block(Self.lines(response.headers)) : ""
        let millis = started.duration(to: invocation.now).nanoseconds / 1_000_000
        try await log(
            "round_trippers.go:632",
            "\"Response\"\(place) status=\"\(response.status)\(reason)\"\(headers) milliseconds=\(millis)"
        )
        switch response.body {
        case .bytes(let bytes) where level >= 8:
            try await note("Response", body: String(decoding: bytes, as: UTF8.self))
        case .value(let value) where level >= 8:
            try await note("Response", body: JSONWriter.text(value) + "\n")
        default: break
        }
    }

    private func note(_ kind: String, body: String) async throws(KubectlError) {
        guard level >= 8 else { return }
        let limit = [8: 1024, 9: 10240][level] ?? .max
        let cut =
            body.utf8.count <= limit
            ? body
            : String(decoding: body.utf8.prefix(limit), as: UTF8.self)
                + " [truncated \(body.utf8.count - limit) chars]"
        try await log(
            "helper.go:113",
            "\"\(kind) Body\" body="
                + (cut.contains("\n")
                    ? Self.block(TextFile.lines(cut).map(String.init)) : GoText.quoted(cut)))
    }

    private func url(of request: APIRequest) throws(KubectlError) -> String {
        try invocation.config().server + request.target
    }

    private func log(_ place: String, _ text: String) async throws(KubectlError) {
        try await invocation.printError(Klog.line(.info, at: invocation.now, place, text) + "\n")
    }

    /// The headers as they would be sent, with credentials masked.
    private static func lines(_ headers: HTTPHeaders) -> [String] {
        headers.fields.map { name, value in
            let types = value.split(separator: ",").filter { !$0.hasPrefix(MediaType.valueTree) }
                .joined(separator: ",")
            return "\(name): "
                + (name == "Authorization"
                    ? value.prefix { $0 != " " } + " <masked>"
                    : value == MediaType.valueTree ? MediaType.json : types)
        }.sorted()
    }

    /// Formats a multi-line value as klog does.
    private static func block(_ lines: [String]) -> String {
        "<\n" + lines.map { "\t\($0)\n" }.joined() + " >"
    }

    private static let reasons: [Int: String] = [
        101: "Switching Protocols", 200: "OK", 201: "Created", 202: "Accepted",
        400: "Bad Request", 401: "Unauthorized", 403: "Forbidden", 404: "Not Found",
        405: "Method Not Allowed", 406: "Not Acceptable", 409: "Conflict", 410: "Gone",
        415: "Unsupported Media Type", 422: "Unprocessable Entity", 429: "Too Many Requests",
        500: "Internal Server Error", 503: "Service Unavailable", 504: "Gateway Timeout",
    ]
}
