import API
import Simulation
import TestSupport
import Testing

@testable import APIServer

@Suite("Discovery", .contained)
struct DiscoveryTests {
    private func ask(_ path: String, accept: String? = nil) -> Discovery.Answer? {
        Discovery.respond(
            path: path, accept: accept, catalog: .shared, serverAddress: "192.168.49.2:6443")
    }

    @Test("every unaggregated discovery document matches the recording")
    func plainDocuments() throws {
        for name in try Recordings.names(in: "discovery") where name.hasSuffix(".json") {
            if name.hasPrefix("aggregated") { continue }
            let stem = name.dropLast(5)
            let path =
                stem == "apis_" ? "/apis/" : "/" + stem.split(separator: "_").joined(separator: "/")
            let value = try #require(ask(path)?.value, "\(path)")
            let recorded = try Recordings.json("discovery/" + name)
            #expect(JSONWriter.text(value) == JSONWriter.text(recorded), "\(path)")
        }
    }

    @Test("the aggregated discovery documents match the recorded text and content type")
    func aggregated() throws {
        for (path, name) in [("/api", "aggregated_api"), ("/apis", "aggregated_apis")] {
            let kubectl =
                Discovery.aggregatedType
                + ",application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList"
                + ",application/json"
            let answer = try #require(ask(path, accept: kubectl))
            let recorded = try Recordings.json("discovery/\(name).json")
            #expect(JSONWriter.text(answer.value) == JSONWriter.text(recorded))
            #expect(answer.contentType == Discovery.aggregatedType)
            #expect(answer.entityTag?.isEmpty == false)
        }
    }

    @Test("GET / lists the recorded paths")
    func rootPaths() throws {
        let text = try Recordings.output(
            of: "curl -s -i --cacert pki/ca.crt --cert pki/admin.crt --key pki/admin.key "
                + "-X GET 'https://127.0.0.1:6443/' ",
            in: "01-http-root-and-discovery.txt")
        let body = text[(text.firstIndex(of: "{") ?? text.startIndex)...]
        let end = body.lastIndex(of: "}") ?? body.startIndex
        let recorded = try JSONParser.parse(String(body[...end]))
        #expect(ask("/")?.value == recorded)
    }

    @Test("the discovery handler ignores paths that are not discovery paths")
    func otherPaths() {
        for path in [
            "/apis/nonsense", "/apis/batch/v2", "/api/v2", "/version", "/apis/batch/v1/jobs",
        ] {
            #expect(ask(path) == nil, "\(path)")
        }
    }

    @Test("a resource added to the catalog appears in plain and in aggregated discovery")
    func customResource() throws {
        var catalog = ResourceCatalog.shared
        catalog.add(
            APIResource(
                group: "example.com", version: "v1", name: "websites", singularName: "website",
                kind: "Website", isNamespaced: true, shortNames: ["ws"], verbs: ["get", "list"]))
        let list = Discovery.respond(
            path: "/apis/example.com/v1", accept: nil, catalog: catalog, serverAddress: "")
        #expect(list?.value["resources"].array?.first?["shortNames"].array == ["ws"])
        let all = Discovery.respond(
            path: "/apis", accept: Discovery.aggregatedType, catalog: catalog, serverAddress: "")
        #expect(all?.value["items"].array?.last?["metadata"]["name"].string == "example.com")
    }

    @Test("a group whose server is unavailable is listed without its resources")
    func unavailable() throws {
        try TestServer().run { server in
            try await server.create(
                "/apis/apiregistration.k8s.io/v1/apiservices",
                [
                    "metadata": ["name": "v1.example.com"],
                    "spec": [
                        "group": "example.com", "version": "v1", "groupPriorityMinimum": 100,
                        "versionPriority": 100, "insecureSkipTLSVerify": true,
                        "service": ["namespace": "default", "name": "none"],
                    ],
                ])
            try await server.simulation.sleep(for: .seconds(1))
            #expect(await server.curl("GET", "/apis/example.com").text.contains("example.com/v1"))
            #expect(await server.curl("GET", "/apis/example.com/v1").status == 503)
            let all = await server.curl(
                "GET", "/apis", headers: [("Accept", Discovery.aggregatedType)])
            #expect(
                all.text.contains(
                    #"{"metadata":{"name":"example.com"},"versions":[{"version":"v1","freshness":"Stale"}]}"#
                ))
        }
    }
}
