import API
import Encoding
import TestSupport
import Testing

@testable import APIServer

/// Content negotiation with the `Accept` header.
@Suite("Negotiation", .contained)
struct NegotiationTests {
    private static let metadata = ";as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
    private static let metadataList = ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"

    /// Returns the response's `Content-Type`, or the error text if the request is rejected.
    private static func answer(
        _ server: TestServer, _ path: String, accept: String
    ) async -> String {
        let response = await server.send("GET", path, headers: [("Accept", accept)])
        if response.status == 200 { return response.headers["Content-Type"] ?? "" }
        // Errors are also sent in a media type that the client accepts.
        guard case .bytes(let bytes) = response.body,
            let status = (try? JSONParser.parse(bytes)) ?? (try? ProtobufCodec.decode(bytes))
        else { return "\(response.status)" }
        return "\(response.status) \(status["message"].string ?? "")"
    }

    @Test("a client gets the first accepted media type that the server can produce")
    func order() throws {
        try TestServer().run { server in
            let json = MediaType.json
            let protobuf = MediaType.protobuf
            let both = "\(protobuf),\(json)"
            #expect(await Self.answer(server, configMaps, accept: both) == protobuf)
            #expect(await Self.answer(server, configMaps, accept: "\(json),\(protobuf)") == json)
            #expect(await Self.answer(server, configMaps, accept: "*/*, \(protobuf)") == protobuf)
            #expect(
                await Self.answer(server, configMaps, accept: "\(protobuf);q=0.5,\(json)") == json)
            // Requests for built-in kinds pass through a router that does not support this wildcard.
            let range = "application/*"
            #expect(await Self.answer(server, configMaps, accept: range).hasPrefix("406 406: Not"))
            // Custom resources have no protobuf encoding.
            try await CustomResourceTests.define(on: server)
            #expect(await Self.answer(server, CustomResourceTests.websites, accept: both) == json)
            #expect(await Self.answer(server, CustomResourceTests.websites, accept: range) == json)
            #expect(
                await Self.answer(server, CustomResourceTests.websites, accept: protobuf)
                    == "406 only the following media types are accepted: "
                    + "application/json, application/yaml, application/vnd.kubernetes.protobuf")
        }
    }

    @Test("metadata-only responses have a protobuf form for every kind")
    func metadataInProtobuf() throws {
        try TestServer().run { server in
            try await server.create(configMaps, configMap("a", ["k": "v"]))
            try await CustomResourceTests.define(on: server)
            for path in [configMaps, CustomResourceTests.websites] {
                #expect(
                    await Self.answer(
                        server, path, accept: MediaType.protobuf + Self.metadataList)
                        == MediaType.protobuf)
            }
            let response = await server.send(
                "GET", configMaps,
                headers: [("Accept", MediaType.protobuf + Self.metadataList)])
            guard case .bytes(let bytes) = response.body else {
                throw TestServer.NoValue(response: "\(response)")
            }
            let list = try ProtobufCodec.decode(bytes)
            #expect(list["kind"].string == "PartialObjectMetadataList")
            #expect(list["items"].array?.map { $0["metadata"]["name"].string } == ["a"])
        }
    }

    @Test("every event of a metadata-only watch has only metadata, including the last bookmark")
    func metadataWatch() throws {
        try TestServer().run { server in
            try await server.create(configMaps, configMap("a"))
            let response = await server.send(
                "GET", configMaps + "?watch=1&timeoutSeconds=3&allowWatchBookmarks=true",
                headers: [("Accept", MediaType.protobuf + Self.metadata)])
            #expect(response.headers["Content-Type"] == MediaType.protobuf + ";stream=watch")
            guard case .watch(let stream) = response.body else {
                throw TestServer.NoValue(response: "\(response)")
            }
            var events: [String] = []
            while let event = try await stream.next() {
                events.append("\(event.type.rawValue) \(event.object["kind"].string ?? "")")
            }
            // One bookmark ends the initial events, and another ends the watch.
            let bookmark = "BOOKMARK PartialObjectMetadata"
            #expect(events == ["ADDED PartialObjectMetadata", bookmark, bookmark])
        }
    }

    @Test(
        "single-object metadata and list metadata are not interchangeable",
        arguments: [
            (configMaps, metadata, "requested PartialObjectMetadata, but the requested object is"),
            (configMaps + "/a", metadataList, "the requested object is not a list"),
            (configMaps, ";g=meta.k8s.io;v=v1", "only the following media types are accepted"),
        ])
    func mismatch(path: String, form: String, text: String) throws {
        try TestServer().run { server in
            try await server.create(configMaps, configMap("a"))
            let answer = await Self.answer(server, path, accept: MediaType.json + form)
            #expect(answer.hasPrefix("406 ") && answer.contains(text), "\(answer)")
        }
    }

    /// The expected responses come from a real API server.
    @Test("routed paths check the method and the media type; other paths accept any request")
    func routes() throws {
        try TestServer().run { server in
            func status(_ method: String, _ path: String, _ accept: String = "*/*") async -> Int {
                await server.send(method, path, headers: [("Accept", accept)]).status
            }
            for path in ["/", "/apis", "/apis/apps", "/openapi/v2", "/openapi/v3", "/metrics"] {
                #expect(await status("POST", path) == 200, "\(path)")
                #expect(await status("HEAD", path) == 200, "\(path)")
            }
            let routed = ["/version", "/api", "/apis/apps/v1", "/openid/v1/jwks"]
            for path in routed {
                #expect(await status("HEAD", path) == 405, "\(path)")
                #expect(await status("GET", path, "text/html") == 406, "\(path)")
            }
            #expect(await status("GET", "/openid/v1/jwks", MediaType.json) == 406)
            #expect(await status("GET", "/openapi/v2", "text/html") == 406)
            #expect(await status("GET", "/", "text/html") == 200)
            #expect(await status("GET", "/healthz/") == 404)
            // Authorization for the log is checked before the missing pod is looked up.
            let log = "/api/v1/namespaces/default/pods/none/log"
            #expect(await status("GET", log) == 404)
            #expect(await status("PUT", log) == 405)
            // A binding needs a namespace, and an encoded slash is treated as a slash.
            #expect(await status("POST", "/api/v1/bindings") == 404)
            #expect(await status("GET", "/api/v1/namespaces/a%2Fb/pods") == 404)
            #expect(await status("GET", "/api/v1/namespaces/%zz/pods") == 400)
        }
    }

    @Test("an error is sent as indented JSON if the client accepts no suitable type")
    func errorForms() throws {
        try TestServer().run { server in
            for (accept, beginning) in [
                ("*/*", "{\"kind\":"), ("text/html", "{\n  \"kind\":"),
                (MediaType.json + ";as=Table;v=v1;g=meta.k8s.io", "{\n  \"kind\":"),
                (MediaType.yaml, "apiVersion: v1\n"),
            ] {
                let answer = await server.send(
                    "GET", configMaps + "/none", headers: [("Accept", accept)])
                guard case .bytes(let bytes) = answer.body else {
                    throw TestServer.NoValue(response: "\(answer)")
                }
                #expect(bytes.starts(with: beginning.utf8), "\(accept)")
            }
        }
    }
}
