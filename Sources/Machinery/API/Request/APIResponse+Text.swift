import Encoding

extension APIResponse {
    /// A plain-text response.
    package static func text(
        _ text: String, status: Int = 200, contentType: String = "text/plain; charset=utf-8"
    ) -> APIResponse {
        APIResponse(
            status: status, headers: HTTPHeaders([("Content-Type", contentType)]),
            body: .bytes(Array(text.utf8)))
    }

    /// A response with metrics in Prometheus' format.
    package static func metrics(_ text: String) -> APIResponse {
        .text(text, contentType: "text/plain; version=0.0.4; charset=utf-8")
    }
}
