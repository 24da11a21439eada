import API
import Encoding
import Simulation
import TestSupport
import Testing

@testable import APIServer

@Suite("How long a service account's token is valid", .contained)
struct TokenLifetimeTests {
    private static let namespace = "/api/v1/namespaces/default"
    private static let pod: Value = [
        "metadata": ["name": "held", "finalizers": ["example.com/hold"]],
        "spec": ["containers": [["name": "c", "image": "nginx"]]],
    ]

    /// Sends a TokenRequest and returns its status. If `kind` is set, the token is bound to the object `kind/held`.
    private static func request(
        _ server: TestServer, boundTo kind: String?, seconds: Int64 = 3607, audiences: Value = [],
        account: String = "default"
    ) async throws -> Value? {
        var spec: Value = ["expirationSeconds": .int(seconds), "audiences": audiences]
        if let kind {
            spec["boundObjectRef"] = ["kind": .string(kind), "apiVersion": "v1", "name": "held"]
        }
        let path = "\(namespace)/serviceaccounts/\(account)/token"
        return try await server.create(path, ["spec": spec])["status"]
    }

    private static func isAccepted(_ status: Value?, by server: TestServer) async -> Bool {
        let header = [("Authorization", "Bearer \(status["token"].string ?? "")")]
        return await server.curl("GET", "/api", headers: header, as: []).status == 200
    }

    private static func claims(_ status: Value?) throws -> Value {
        let payload = try #require(status["token"].string).split(separator: ".")[1]
        return try JSONParser.parse(try #require(Base64.decodeURL(payload)))
    }

    @Test("a pod's default token is valid for a year, but its status reports about an hour")
    func extended() throws {
        try TestServer().run { server in
            try await server.create(Self.namespace + "/pods", Self.pod)
            let status = try await Self.request(server, boundTo: "Pod")
            let claims = try Self.claims(status)
            let issued = try #require(claims["iat"].int)
            #expect(claims["exp"].int == issued + 31_536_000)
            #expect(claims["kubernetes.io"]["warnafter"].int == issued + 3607)
            let renewal = CivilTime(SimulatedInstant(secondsSinceEpoch: Int64(issued + 3607)))
            #expect(status["expirationTimestamp"].string == renewal.rfc3339)
            try await server.simulation.sleep(for: .minutes(70))
            #expect(await Self.isAccepted(status, by: server))
        }
    }

    @Test(
        "only a pod's default token is extended, and only if extension is enabled",
        arguments: ["another lifetime", "another audience", "no pod", "flag is false"])
    func notExtended(_ reason: String) throws {
        try TestServer(extendsTokenExpiration: reason != "flag is false").run { server in
            try await server.create(Self.namespace + "/pods", Self.pod)
            let seconds = reason == "another lifetime" ? 3600 : 3607
            let status = try await Self.request(
                server, boundTo: reason == "no pod" ? nil : "Pod", seconds: Int64(seconds),
                audiences: reason == "another audience" ? ["vault"] : [])
            let claims = try Self.claims(status)
            #expect(claims["exp"].int == claims["iat"].int.map { $0 + seconds })
            #expect(claims["kubernetes.io"]["warnafter"] == nil)
        }
    }

    @Test(
        "a token expires a minute after its object's deletionTimestamp, despite a finalizer",
        arguments: ["Pod", "Secret", "Node", "ServiceAccount"])
    func deleted(_ kind: String) throws {
        try TestServer().run { server in
            let path = (kind == "Node" ? "/api/v1" : Self.namespace) + "/\(kind.lowercased())s"
            try await server.create(
                path, kind == "Pod" ? Self.pod : ["metadata": Self.pod["metadata"] ?? [:]])
            let isAccount = kind == "ServiceAccount"
            let status = try await Self.request(
                server, boundTo: isAccount ? nil : kind, account: isAccount ? "held" : "default")
            _ = try await server.value("DELETE", path + "/held")
            try await server.simulation.sleep(for: .seconds(58))
            #expect(await Self.isAccepted(status, by: server))
            try await server.simulation.sleep(for: .seconds(3))
            #expect(await Self.isAccepted(status, by: server) == false)
        }
    }
}
