import API
import Digests
import Encoding
import Simulation

/// The OpenAPI documents of a server, each built on first use and cached until a change to a
/// CustomResourceDefinition affects the document.
///
/// The index gives each document a URL with a hash of its content. Clients may cache such a URL
/// forever, so kubectl downloads each document only once.
///
/// Upstream: k8s.io/kube-openapi/pkg/handler3/handler.go, .../pkg/handler/handler.go.
///
/// Differs: groups of extension API servers appear only in OpenAPI v3, and v3 is served only as
/// JSON.
final class OpenAPIDocuments: Sendable {
    /// A document as it is sent.
    struct Document: Sendable {
        var bytes: [UInt8]
        /// The hash of the content, in upper-case hexadecimal.
        var hash: String

        init(_ bytes: [UInt8]) {
            self.bytes = bytes
            hash = Digest.sha512.hex(bytes).uppercased()
        }
    }
    private struct State {
        /// The generation of the registry's catalog that the cached documents describe.
        var generation = 0
        /// The v3 documents of custom resources, keyed by the path after `/openapi/v3/`.
        var v3: [String: Document] = [:]
        /// The single v2 document, and its two encodings.
        var v2: Value?
        var json: Document?
        var protobuf: Document?
    }
    private let registry: Registry
    private let writer: ResponseWriter
    private let state: Confined<State>

    init(_ registry: Registry, writer: ResponseWriter) {
        self.registry = registry
        self.writer = writer
        state = Confined(registry.simulation, State())
    }

    /// The response for `path`; nil if the path is not an OpenAPI document.
    func respond(_ path: String, _ request: APIRequest) -> APIResponse? {
        forgetOld()
        if path == "/openapi/v2" {
            guard
                let type = Negotiation.best(
                    of: [MediaType.json] + OpenAPIV2Protobuf.mediaTypes, for: request)
            else { return writer.nothing(status: 406) }
            var response =
                type == MediaType.json
                ? answer(json, request)
                : answer(protobuf, request, type: OpenAPIV2Protobuf.mediaTypes[0])
            response.headers["Vary"] = "Accept"
            return response
        }
        if path == "/openapi/v3" {
            var response = answer(index, request)
            // Upstream sets no Content-Type here, so Go's HTTP server detects the body as plain text.
            response.headers["Content-Type"] = "text/plain; charset=utf-8"
            response.headers["Etag"] = nil
            return response
        }
        guard path.hasPrefix("/openapi/v3/") else { return nil }
        let name = String(path.dropFirst("/openapi/v3/".count))
        guard let document = v3(name) else { return nil }
        guard Negotiation.best(of: [MediaType.json], for: request) != nil else {
            return writer.nothing(status: 406)
        }
        guard let hash = request.parameter("hash"), !hash.isEmpty else {
            return answer(document, request)
        }
        guard hash == document.hash else {
            var moved = writer.text("", status: 301)
            moved.headers["Location"] = Self.address(name, document)
            return moved
        }
        var response = answer(document, request)
        response.headers["Cache-Control"] = "public, immutable"
        let year = registry.simulation.now.advanced(by: .seconds(365 * 24 * 3600))
        response.headers["Expires"] = CivilTime(year).httpDate
        response.headers["Vary"] = "Accept"
        return response
    }

    private func answer(
        _ document: Document, _ request: APIRequest, type: String = MediaType.json
    ) -> APIResponse {
        var response = writer.text("")
        response.headers["X-Content-Type-Options"] = nil
        response.body = .bytes(document.bytes)
        response.headers["Content-Type"] = type
        response.headers["Etag"] = "\"\(document.hash)\""
        if request.headers["If-None-Match"] == "\"\(document.hash)\"" {
            response.status = 304
            response.body = .bytes([])
        }
        return response
    }

    // MARK: - Making them

    /// Drops the cached documents for custom resources if the catalog has changed.
    private func forgetOld() {
        let generation = registry.catalogGeneration
        guard generation != state.value.generation else { return }
        state.value = State(generation: generation)
    }

    private func v3(_ name: String) -> Document? {
        if let document = OpenAPIBuiltIn.shared.document(name) { return document }
        if let document = state.value.v3[name] { return document }
        let catalog = registry.ownCatalog
        let remote = registry.remoteDocuments[name]
        guard remote != nil || OpenAPIV3.names(catalog).contains(name) else { return nil }
        return kept(\.v3[name]) {
            Document(
                JSONWriter.compact(
                    remote
                        ?? OpenAPIV3.document(
                            name, catalog: catalog, custom: registry.customKinds)))
        }
    }

    private static func address(_ name: String, _ document: Document) -> String {
        "/openapi/v3/\(name)?hash=\(document.hash)"
    }

    private var index: Document {
        var paths: [Object.Member] = []
        for name in OpenAPIV3.names(registry.ownCatalog) + registry.remoteDocuments.keys.sorted() {
            guard let document = v3(name) else { continue }
            let address = Value.string(Self.address(name, document))
            paths.append((name: name, value: ["serverRelativeURL": address]))
        }
        return Document(
            JSONWriter.compact(["paths": .object(Object(uniqueMembers: paths))]))
    }

    private var v2: Value {
        kept(\.v2) {
            OpenAPIV2.document(registry.ownCatalog, custom: registry.customKinds)
        }
    }
    private var json: Document { kept(\.json) { Document(JSONWriter.compact(v2)) } }
    private var protobuf: Document {
        kept(\.protobuf) { Document(OpenAPIV2Protobuf.encode(v2)) }
    }

    /// Returns the value that is cached at `place`, and builds it first if necessary.
    private func kept<Part>(_ place: WritableKeyPath<State, Part?>, _ make: () -> Part) -> Part {
        if let part = state.value[keyPath: place] { return part }
        let part = make()
        state.value[keyPath: place] = part
        return part
    }
}
