import API

/// Basic authentication against the `htpasswd` file in the key `auth` of a Secret.
struct BasicLogin: Sendable {
    /// The Secret's name, as `NAME` or `NAMESPACE/NAME`.
    let secret: String
    let realm: String

    init?(_ reader: inout AnnotationReader) throws(Status) {
        secret = try reader.word("auth-secret") ?? ""
        realm = try reader.line("auth-realm") ?? ""
        _ = reader.choice("auth-secret-type", among: ["auth-file"])
        guard reader.choice("auth-type", among: ["basic"]) != nil else { return nil }
    }
}
