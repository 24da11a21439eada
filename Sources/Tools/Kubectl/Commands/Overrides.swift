import API

/// `--overrides`: a patch of the object that a command is about to make.
///
/// Upstream: kubectl pkg/cmd/util/override_options.go.
struct Overrides {
    private let invocation: Invocation

    init(_ invocation: Invocation) { self.invocation = invocation }

    /// `object` with the patch applied; unchanged without `--overrides`.
    func applied(to object: Value) throws(KubectlError) -> Value {
        guard let text = invocation.flags.string("overrides"), !text.isEmpty else { return object }
        let name = invocation.flags.string("override-type") ?? "merge"
        guard let mediaType = LocalPatch.mediaTypes[name] else {
            throw .message("invalid override type: \(name)")
        }
        let body: Value
        do { body = try JSONParser.parse(text) } catch {
            throw .message("Invalid overrides: \(error.description)")
        }
        return try LocalPatch.apply(body, as: mediaType, to: object)
    }
}
