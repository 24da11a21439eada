import Encoding

extension APIResponse {
    /// An answer of plain text, as servers give that have no objects to show.
    package static func text(
        _ text: String, status: Int = 200, contentType: String = "text/plain; charset=utf-8"
    ) -> APIResponse {
        APIResponse(
            status: status, headers: HTTPHeaders([("Content-Type", contentType)]),
            body: .bytes(Array(text.utf8)))
    }

    /// A page of measurements, in Prometheus' format.
    package static func metrics(_ text: String) -> APIResponse {
        .text(text, contentType: "text/plain; version=0.0.4; charset=utf-8")
    }
}
