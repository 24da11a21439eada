package import API
import Encoding
package import PodNetwork

extension HTTPResponse {
    /// Creates a text response. Like Go's server, it detects HTML by looking at the first bytes.
    package static func text(_ text: String, status: Int = 200) -> HTTPResponse {
        let start = text.prefix(14).lowercased()
        let isHTML = ["<a ", "<a>", "<!doctype html", "<html", "<pre", "<p>", "<h1"].contains {
            start.hasPrefix($0)
        }
        return HTTPResponse(
            status: status,
            headers: HTTPHeaders([
                ("Content-Length", String(text.utf8.count)),
                ("Content-Type", "text/\(isHTML ? "html" : "plain"); charset=utf-8"),
            ]), body: text.bytes)
    }

    /// One line of JSON.
    package static func json(_ value: Value, status: Int = 200) -> HTTPResponse {
        HTTPResponse(
            status: status, headers: HTTPHeaders([("Content-Type", MediaType.json)]),
            body: JSONWriter.compact(value))
    }

    /// The response of Go's router for a path without a handler.
    package static let notFound = HTTPResponse.text("404 page not found\n", status: 404)

    /// A redirect, with a link in the body for clients that do not follow it.
    package static func redirect(to location: String, status: Int = 302) -> HTTPResponse {
        var response = text(
            "<a href=\"\(location)\">\(HTTPResponse.reason(for: status))</a>.\n\n", status: status)
        response.headers["Location"] = location
        return response
    }
}

/// The fields from a request's query string and posted form: `a=1&b=two%20words`.
package struct FormFields: Sendable {
    private(set) var values: [String: String] = [:]

    init(_ query: String) { add(query) }

    /// Parses the fields like Go's `FormValue`: the body takes precedence over the query.
    package init(_ request: HTTPRequest) {
        let type = request.headers["Content-Type"] ?? ""
        if type.hasPrefix("application/x-www-form-urlencoded") { add(text(request.body)) }
        let halves = request.target.split(separator: "?", maxSplits: 1)
        if halves.count > 1 { add(String(halves[1])) }
    }

    private mutating func add(_ query: String) {
        for part in query.split(separator: "&") {
            let halves = part.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let value = halves.count > 1 ? Self.decoded(halves[1].utf8) : ""
            let name = Self.decoded(halves[0].utf8)
            if values[name] == nil { values[name] = value }
        }
    }

    /// The first value of a field.
    package subscript(name: String) -> String? { values[name] }

    /// Decodes `%XX`, and `+` as a blank.
    static func decoded(_ text: Substring.UTF8View) -> String {
        var bytes: [UInt8] = []
        var rest = text
        while let byte = rest.popFirst() {
            if byte == UInt8(ascii: "%"), rest.count >= 2,
                let value = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
            {
                bytes.append(value)
                rest = rest.dropFirst(2)
            } else {
                bytes.append(byte == UInt8(ascii: "+") ? UInt8(ascii: " ") : byte)
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

extension HTTPRequest {
    /// The request's path, without the query.
    package var path: String { String(target.prefix { $0 != "?" }) }
}
