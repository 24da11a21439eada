import API

/// A patch that kubectl applies itself, without the server's defaults and checks.
enum LocalPatch {
    /// The media type for each word of `--type` and `--override-type`.
    static let mediaTypes: [String: String] = [
        "json": MediaType.jsonPatch, "merge": MediaType.mergePatch,
        "strategic": MediaType.strategicMergePatch,
    ]

    static func apply(_ body: Value, as mediaType: String, to object: Value) throws(KubectlError)
        -> Value
    {
        let kind = GroupVersionKind(
            apiVersion: object["apiVersion"].string ?? "", kind: object["kind"].string ?? "")
        do {
            return try Patch(mediaType: mediaType, body: body).apply(
                to: object, type: Schema.shared.type(of: kind), in: Schema.shared)
        } catch { throw .message(error.message) }
    }
}
