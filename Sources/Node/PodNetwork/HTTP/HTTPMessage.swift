package import Encoding
import Simulation

/// An HTTP/1.1 request.
package struct HTTPRequest: Sendable {
    package var method: String
    /// Path and query as sent: `/api/v1/pods?limit=5`.
    package var target: String
    package var version: String
    package var headers: HTTPHeaders
    package var body: [UInt8]

    package init(
        method: String, target: String, headers: HTTPHeaders = HTTPHeaders(), body: [UInt8] = [],
        version: String = "HTTP/1.1"
    ) {
        self.method = method
        self.target = target
        self.headers = headers
        self.body = body
        self.version = version
    }

    /// The `Host` header without a port.
    package var host: String { String((headers["Host"] ?? "").prefix { $0 != ":" }) }

    /// Whether the sender wants to use the connection again.
    package var keepsAlive: Bool {
        let connection = headers["Connection"]?.lowercased()
        return version == "HTTP/1.0" ? connection == "keep-alive" : connection != "close"
    }
}

/// An HTTP response: either only the head, or the head and the body.
package struct HTTPResponse: Sendable {
    package var status: Int
    package var reason: String
    package var version: String
    package var headers: HTTPHeaders
    package var body: [UInt8]
    /// Whether the response's status stays the same as long as the cluster is unchanged. If not, the `Routine` that
    /// sent the request must not be skipped. A server that counts requests calls `Pass.onSkip`.
    package var isRepeatable = false

    package init(
        status: Int, reason: String? = nil, headers: HTTPHeaders = HTTPHeaders(),
        body: [UInt8] = [], version: String = "HTTP/1.1"
    ) {
        self.status = status
        self.headers = headers
        self.body = body
        self.reason = reason ?? Self.reason(for: status)
        self.version = version
    }

    /// A copy of the response with `isRepeatable` set.
    package var repeatable: HTTPResponse {
        var response = self
        response.isRepeatable = true
        return response
    }

    /// Creates a health endpoint's response: 200 or 503. The response is `repeatable` and closes the connection.
    package static func health(isHealthy: Bool, _ body: String) -> HTTPResponse {
        let headers = HTTPHeaders([
            ("Content-Type", "text/plain; charset=utf-8"),
            ("Content-Length", String(body.utf8.count)), ("Connection", "close"),
        ])
        return HTTPResponse(status: isHealthy ? 200 : 503, headers: headers, body: Array(body.utf8))
            .repeatable
    }

    /// The reason phrase of a status code. Source: RFC 9110, section 15.
    package static func reason(for status: Int) -> String {
        switch status {
        case 100: "Continue"
        case 101: "Switching Protocols"
        case 200: "OK"
        case 201: "Created"
        case 202: "Accepted"
        case 204: "No Content"
        case 301: "Moved Permanently"
        case 302: "Found"
        case 304: "Not Modified"
        case 307: "Temporary Redirect"
        case 308: "Permanent Redirect"
        case 400: "Bad Request"
        case 401: "Unauthorized"
        case 403: "Forbidden"
        case 404: "Not Found"
        case 405: "Method Not Allowed"
        case 406: "Not Acceptable"
        case 409: "Conflict"
        case 410: "Gone"
        case 411: "Length Required"
        case 413: "Request Entity Too Large"
        case 415: "Unsupported Media Type"
        case 422: "Unprocessable Entity"
        case 429: "Too Many Requests"
        case 500: "Internal Server Error"
        case 501: "Not Implemented"
        case 502: "Bad Gateway"
        case 503: "Service Unavailable"
        case 504: "Gateway Timeout"
        default: "Status"
        }
    }
}

/// Why an HTTP message could not be read.
package enum HTTPError: Error, Hashable, Sendable {
    /// The peer closed the connection in the middle of a message, or before responding.
    case closed(beforeFirstByte: Bool)
    case malformed(String)
    /// The head exceeds 64 KiB, or the body exceeds its limit.
    case tooLarge
    case cancelled
}
