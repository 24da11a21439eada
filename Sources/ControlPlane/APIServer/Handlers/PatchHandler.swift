import API
import Encoding
import Kinds

/// Handles PATCH: parses the patch once, and applies it to the current version of the object.
///
/// Upstream: kubernetes apiserver/pkg/endpoints/handlers/patch.go.
struct PatchHandler: Sendable {
    let writer: ResponseWriter
    let authorizer: any Authorizer

    func handle(
        _ context: RequestContext, _ target: ResourceHandler.Target, subresource: String
    ) async throws(Status) -> APIResponse {
        let options = try RequestOptions(context.request, kind: "PatchOptions")
        if context.request.isApply {
            return try await apply(context, target, subresource, options)
        }
        if target.resource.custom != nil { try Self.refuseForeign(context.request) }
        let (patch, duplicates) = try Self.patch(context.request)
        let kind = target.resource.groupVersionKind
        let decoder = BodyDecoder(
            kind: kind, validation: options.validation, warnings: context.warnings,
            custom: target.resource.custom)
        let name = target.name
        let result = try await target.store.update(
            namespace: target.namespace, name: name, subresource: subresource,
            options: writeOptions(context, options)
        ) { (old: Value?) throws(Status) -> Value in
            guard let old else { throw target.store.notFound(name) }
            var patched = try patch.apply(
                to: old, type: target.resource.type, in: Schema.shared)
            try Self.settleKind(&patched, patch, of: old, kind)
            return try decoder.canonicalPatched(
                patched, of: old, shown: patch.shown(in: patched, of: old), duplicates: duplicates,
                isTree: patch.isStrategic)
        }
        return writer.object(
            target.representer.object(result.object), negotiation: target.negotiation)
    }

    private func apply(
        _ context: RequestContext, _ target: ResourceHandler.Target, _ subresource: String,
        _ options: RequestOptions
    ) async throws(Status) -> APIResponse {
        let patch = try ApplyPatch(
            context, options, resource: target.resource, subresource: subresource,
            now: target.store.timestamp
        ).without(
            metadata: subresource == "status" ? target.store.strategy.metadataKeptByStatus : [])
        var write = writeOptions(context, options)
        write.isApply = true
        write.mayCreate = mayCreate(context, authorizer)
        let decoder = BodyDecoder(
            kind: target.resource.groupVersionKind, validation: options.validation,
            warnings: context.warnings, custom: target.resource.custom)
        let result = try await target.store.update(
            namespace: target.namespace, name: target.name, subresource: subresource, options: write
        ) { (old: Value?) async throws(Status) -> Value in
            let applied = try await patch.apply(to: old)
            return try decoder.canonicalPatched(applied, of: old ?? applied)
        }
        return writer.object(
            target.representer.object(result.object), status: result.isCreated ? 201 : 200,
            negotiation: target.negotiation)
    }

    /// Parses the patch in a request's body. Also returns the paths of any duplicate fields in a merge patch.
    ///
    /// - Throws: 415 for an unsupported patch type, 400 for a malformed patch.
    static func patch(_ request: APIRequest) throws(Status) -> (Patch, duplicates: [String]) {
        let media = request.bodyType
        let known = [MediaType.jsonPatch, MediaType.mergePatch, MediaType.strategicMergePatch]
        guard known.contains(media) else {
            throw Status(
                code: 415, reason: .unsupportedMediaType, message: "415: Unsupported Media Type",
                details: Status.Details())
        }
        switch request.body {
        case .value(let value): return (try Patch(mediaType: media, body: value), [])
        case .none: return try Self.patch([], media)
        case .bytes(let bytes): return try Self.patch(bytes, media)
        }
    }

    private static func patch(_ bytes: [UInt8], _ media: String) throws(Status) -> (
        Patch, duplicates: [String]
    ) {
        let body: JSONParser.Document
        do { body = try JSONParser.document(bytes) } catch {
            let prefix = media == MediaType.strategicMergePatch ? "" : "error decoding patch: "
            throw .badRequest("\(prefix)\(error)")
        }
        let duplicates = media == MediaType.jsonPatch ? [] : body.duplicateFields
        return (try Patch(mediaType: media, body: body.value), duplicates)
    }

    /// - Throws: 415 for a patch type that custom resources do not support. A strategic merge patch
    ///   needs a Go type, and custom resources have none.
    private static func refuseForeign(_ request: APIRequest) throws(Status) {
        let known = [MediaType.jsonPatch, MediaType.mergePatch, MediaType.applyPatch]
        guard !known.contains(request.bodyType) else { return }
        throw .unsupportedMediaType(known)
    }

    /// Rejects a patch that changes the object's kind. If the patch removes the kind, or is a
    /// strategic merge patch, the kind is restored instead.
    private static func settleKind(
        _ patched: inout Value, _ patch: Patch, of old: Value, _ kind: GroupVersionKind
    ) throws(Status) {
        let named = GroupVersionKind(
            apiVersion: patched["apiVersion"].string ?? kind.apiVersion,
            kind: patched["kind"].string ?? kind.kind)
        if named == kind || patch.isStrategic {
            for (name, text) in [("kind", kind.kind), ("apiVersion", kind.apiVersion)]
            where patched[name].string != text {
                patched[name] = .string(text)
            }
            return
        }
        throw .invalid(
            group: "", kind: "", name: "",
            [
                .invalid(
                    "patch", .string(patch.shown(in: patched, of: old)),
                    "no kind \(GoText.quoted(named.kind)) is registered for version "
                        + "\(GoText.quoted(named.apiVersion)) in scheme "
                        + "\"pkg/runtime/scheme.go:111\"")
            ])
    }
}

extension BodyDecoder {
    /// Like `canonical`, but for a patched object. The error messages quote the text `shown`.
    func canonicalPatched(
        _ value: Value, of old: Value, shown: @autoclosure () -> String? = nil,
        duplicates: [String] = [], isTree: Bool = false
    ) throws(Status) -> Value {
        let decoded: DecodedObject
        do throws(Status) {
            if let custom {
                decoded = try custom.decode(value)
            } else {
                decoded = try Schema.shared.decode(
                    value, as: kind, keepsEmptyLists: true, like: old, isTree: isTree)
            }
        } catch {
            let about =
                "\(kind.kind) in version \(GoText.quoted(kind.version)) cannot be handled as a "
                + "\(kind.kind): "
            let message =
                error.message.hasPrefix(about)
                ? String(error.message.dropFirst(about.count)) : error.message
            throw .invalid(
                group: "", kind: "", name: "",
                [.invalid("patch", .string(shown() ?? GoText.plain(value)), message)])
        }
        let problems =
            duplicates.map { "duplicate field \(GoText.quoted($0))" }
            // Upstream sorts a patched object's fields before decoding it, so its errors are sorted.
            + decoded.strictErrors.sorted()
        if problems.isEmpty || validation == .ignore { return decoded.value }
        if validation == .strict {
            throw .invalid(
                group: "", kind: "", name: "",
                [
                    .invalid(
                        "patch", .string(shown() ?? GoText.plain(value)),
                        "strict decoding error: " + problems.joined(separator: ", "))
                ])
        }
        warnings.add(problems)
        return decoded.value
    }
}

extension Patch {
    fileprivate var isStrategic: Bool { if case .strategic = self { true } else { false } }

    /// The text to quote in an error: the patch itself if it is a strategic merge patch, otherwise the patched object.
    fileprivate func shown(in patched: Value, of old: Value) -> String {
        if case .strategic(let body) = self { return GoText.plain(.object(body)) }
        return JSONWriter.text(Self.sorted(patched, unlike: old, isRoot: true))
    }

    /// Sorts fields by name in each object that the patch changed. Unchanged objects keep their order.
    private static func sorted(_ new: Value, unlike old: Value?, isRoot: Bool = false) -> Value {
        guard isRoot || new != old, let object = new.object else { return new }
        return .object(
            Object(
                uniqueMembers: object.sorted.map {
                    (name: $0.name, value: sorted($0.value, unlike: old?[$0.name]))
                }))
    }
}
