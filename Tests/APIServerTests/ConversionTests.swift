import API
import Simulation
import TestSupport
import Testing

@testable import APIServer

/// Tests CRDs that use a conversion webhook: `hostPort: "a:1"` in v1 becomes `host` and `port` in v2.
@Suite("Conversion by webhook", .contained)
struct ConversionTests {
    private static let definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
    private static let group = "/apis/stable.example.com"

    private struct Converter: WebhookTransport {
        var spoil: @Sendable (inout Value) -> Void = { _ in }

        func post(
            _ body: [UInt8], to target: WebhookTarget
        ) async throws(WebhookFailure) -> [UInt8] {
            guard let review = try? JSONParser.parse(body) else { throw WebhookFailure("no JSON") }
            let request = review["request"]
            // The same transport also serves an admission webhook, whose rules match only v2.
            if review["kind"].string == "AdmissionReview" {
                let host = request["object"]["host"].string ?? "unknown"
                return JSONWriter.compact([
                    "kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1",
                    "response": [
                        "uid": request["uid"] ?? "", "allowed": .bool(host != "forbidden"),
                        "status": ["message": .string("\(host) of \(version(request))")],
                    ],
                ])
            }
            let objects = (request["objects"].array ?? []).map {
                Self.converted($0, request["desiredAPIVersion"].string ?? "")
            }
            var answer: Value = [
                "kind": "ConversionReview", "apiVersion": "apiextensions.k8s.io/v1",
                "response": [
                    "uid": request["uid"] ?? "", "convertedObjects": .array(objects),
                    "result": ["status": "Success"],
                ],
            ]
            spoil(&answer)
            return JSONWriter.compact(answer)
        }

        private func version(_ request: Value?) -> String {
            "\(request["requestKind"]["version"].string ?? "") as "
                + (request["kind"]["version"].string ?? "")
        }

        private static func converted(_ object: Value, _ version: String) -> Value {
            var result = object
            result["apiVersion"] = .string(version)
            if let pair = object["hostPort"].string {
                let parts = pair.split(separator: ":", omittingEmptySubsequences: false)
                    .map(String.init)
                result["hostPort"] = nil
                result["host"] = .string(parts[0])
                result["port"] = .string(parts[1])
            } else {
                result["host"] = nil
                result["port"] = nil
                result["hostPort"] = .string(
                    "\(object["host"].string ?? ""):\(object["port"].string ?? "")")
            }
            // The server must discard this change: a conversion may not edit such metadata.
            result["metadata"]["finalizers"] = ["forged.example.com/x"]
            return result
        }
    }

    private static func definition(storage: String) -> Value {
        func version(_ name: String, _ fields: [String]) -> Value {
            [
                "name": .string(name), "served": true, "storage": .bool(name == storage),
                "selectableFields": .array(fields.map { ["jsonPath": .string("." + $0)] }),
                "schema": [
                    "openAPIV3Schema": [
                        "type": "object",
                        "properties": .object(Object(fields.map { ($0, ["type": "string"]) })),
                    ]
                ],
            ]
        }
        return [
            "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
            "metadata": ["name": "sites.stable.example.com"],
            "spec": [
                "scope": "Namespaced", "group": "stable.example.com",
                "names": ["kind": "Site", "plural": "sites"],
                "versions": [version("v1", ["hostPort"]), version("v2", ["host", "port"])],
                "conversion": [
                    "strategy": "Webhook",
                    "webhook": [
                        "conversionReviewVersions": ["v1"],
                        "clientConfig": ["service": ["namespace": "default", "name": "hook"]],
                    ],
                ],
            ],
        ]
    }

    private static func sites(_ version: String) -> String {
        "\(group)/\(version)/namespaces/default/sites"
    }

    private static func site(_ name: String, _ hostPort: String) -> Value {
        [
            "apiVersion": "stable.example.com/v1", "kind": "Site",
            "metadata": ["name": .string(name)], "hostPort": .string(hostPort),
        ]
    }

    private func run(
        _ converter: Converter = Converter(),
        _ body: @escaping @Sendable (TestServer) async throws -> Void
    ) throws {
        try TestServer(webhooks: converter).run { server in
            try await server.create(Self.definitions, Self.definition(storage: "v1"))
            try await server.simulation.sleep(for: .seconds(1))
            try await body(server)
        }
    }

    @Test("objects are read, listed and written in every version, whatever the storage version")
    func versions() throws {
        try run { server in
            try await server.create(Self.sites("v1"), Self.site("a", "local:80"))
            let read = try await server.get(Self.sites("v2") + "/a")
            #expect(read["host"] == "local")
            #expect(read["port"] == "80")
            #expect(read["metadata"]["finalizers"] == nil)

            // After the storage version changes, existing objects are not converted until they are written.
            var changed = try await server.get(Self.definitions + "/sites.stable.example.com")
            changed["spec"] = Self.definition(storage: "v2")["spec"]
            _ = try await server.value(
                "PUT", Self.definitions + "/sites.stable.example.com", changed)
            try await server.simulation.sleep(for: .seconds(1))
            try await server.create(Self.sites("v1"), Self.site("b", "remote:81"))
            for (version, field, values) in [
                ("v1", "hostPort", ["local:80", "remote:81"]), ("v2", "host", ["local", "remote"]),
            ] {
                let items = try await server.get(Self.sites(version))["items"].array ?? []
                #expect(items.compactMap { $0[field].string } == values)
            }
            let before = try await server.get(Self.sites("v2") + "/a")
            let after = try await server.value("PUT", Self.sites("v2") + "/a", before)
            #expect(after["metadata"]["resourceVersion"] != before["metadata"]["resourceVersion"])
        }
    }

    @Test("the response to a write is converted through the storage version, even in a dry run")
    func answers() throws {
        try run { server in
            let site: Value = [
                "apiVersion": "stable.example.com/v2", "kind": "Site", "metadata": ["name": "a"],
                "host": "local",
            ]
            for query in ["?dryRun=All", ""] {
                let made = try await server.create(Self.sites("v2") + query, site)
                #expect(made["port"] == "")
            }
            for query in ["?dryRun=All", ""] {
                let changed = try await server.value(
                    "PATCH", Self.sites("v2") + "/a" + query, ["host": "remote", "port": .null],
                    contentType: MediaType.mergePatch)
                #expect(changed["port"] == "")
            }
        }
    }

    /// Applies `fields` to the Site `a`. Returns the error message if the request is rejected.
    private static func apply(
        _ server: TestServer, _ version: String, _ fields: String, as manager: String
    ) async throws -> String? {
        let answer = await server.curl(
            "PATCH", sites(version) + "/a?fieldManager=\(manager)",
            "{apiVersion: stable.example.com/\(version), kind: Site, metadata: {name: a}, \(fields)}",
            contentType: MediaType.applyPatch)
        return try JSONParser.parse(answer.text)["message"].string
    }

    @Test("an apply conflicts with a manager that owns the same field in another API version")
    func applyConflict() throws {
        try run { server in
            #expect(try await Self.apply(server, "v1", "hostPort: 'local:80'", as: "old") == nil)
            #expect(try await Self.apply(server, "v2", "host: local", as: "new") == nil)
            #expect(
                try await Self.apply(server, "v2", "host: remote", as: "new")
                    == #"Apply failed with 1 conflict: conflict with "old": .hostPort"#)
            #expect(try await Self.apply(server, "v2", "host: remote", as: "new&force=true") == nil)
            let site = try await server.get(Self.sites("v1") + "/a")
            #expect(site["hostPort"] == "remote:80")
            #expect(site["metadata"]["managedFields"].array?.map { $0["manager"] } == ["new"])
        }
    }

    @Test("a manager that switches to another API version keeps the fields that it applies")
    func applyAfterUpgrade() throws {
        try run { server in
            #expect(try await Self.apply(server, "v2", "host: local, port: '80'", as: "a") == nil)
            #expect(try await Self.apply(server, "v1", "hostPort: 'local:81'", as: "a") == nil)
            let site = try await server.get(Self.sites("v1") + "/a")
            #expect(site["hostPort"] == "local:81")
        }
    }

    private static func first(_ member: String, _ value: Value) -> @Sendable (inout Value) -> Void {
        {
            var object = $0["response"]["convertedObjects"].array?.first ?? [:]
            object[member] = value
            $0["response"]["convertedObjects"] = [object]
        }
    }

    @Test(
        "the error for an invalid conversion response says what is wrong",
        arguments: [
            ({ $0 = "?" }, "failed: couldn't get version/kind; json parse error: "),
            (
                { $0["kind"] = nil },
                "failed: expected webhook response of apiextensions.k8s.io/v1, "
                    + "Kind=ConversionReview, got apiextensions.k8s.io/v1, Kind="
            ),
            ({ $0["response"] = nil }, "failed: no response provided"),
            (
                { $0["response"]["result"] = ["status": "Failure", "message": "no way"] },
                "failed: no way"
            ),
            ({ $0["response"]["convertedObjects"] = [] }, "returned 0 objects, expected 1"),
            (
                first("kind", "X"),
                "returned invalid object at index 0: invalid kind (expected Site, received X)"
            ),
            (
                first("metadata", ["name": "b"]),
                "returned invalid object: must have the same name: a != b"
            ),
        ] as [(@Sendable (inout Value) -> Void, String)])
    func badAnswers(_ spoil: @escaping @Sendable (inout Value) -> Void, _ text: String) throws {
        try run(Converter(spoil: spoil)) { server in
            try await server.create(Self.sites("v1"), Self.site("a", "local:80"))
            let failure = try await server.failure("GET", Self.sites("v2") + "/a")
            #expect(failure?.code == 500)
            #expect(
                failure?.message.hasPrefix(
                    "conversion webhook for stable.example.com/v1, Kind=Site \(text)") == true,
                "\(failure?.message ?? "")")
        }
    }

    @Test("labels that a conversion webhook adds are validated like a client's labels")
    func badLabels() throws {
        let spoil: @Sendable (inout Value) -> Void = {
            var object = $0["response"]["convertedObjects"].array?.first ?? [:]
            object["metadata"]["labels"] = ["x y": "z"]
            $0["response"]["convertedObjects"] = [object]
        }
        try run(Converter(spoil: spoil)) { server in
            try await server.create(Self.sites("v1"), Self.site("a", "local:80"))
            let failure = try await server.failure("GET", Self.sites("v2") + "/a")
            #expect(
                failure?.message.contains(
                    "returned invalid metadata: metadata.labels: Invalid value: \"x y\": name part")
                    == true)
        }
    }

    @Test("a watch selects by fields of the version that is watched")
    func watches() throws {
        try run { server in
            let all = try await server.watch(Self.sites("v2") + "?watch=1")
            let some = try await server.watch(
                Self.sites("v2") + "?watch=1&fieldSelector=host%3Dlocal")
            try await server.create(Self.sites("v1"), Self.site("a", "local:80"))
            try await server.create(Self.sites("v1"), Self.site("b", "remote:80"))
            _ = try await server.value(
                "PATCH", Self.sites("v1") + "/a", ["hostPort": "remote:80"],
                contentType: MediaType.mergePatch)
            try await server.simulation.sleep(for: .seconds(1))
            #expect(drain(all) == ["ADDED a", "ADDED b", "MODIFIED a"])
            #expect(drain(some) == ["ADDED a", "DELETED a"])
        }
    }

    @Test("an admission webhook receives an object in the API version that its rules name")
    func equivalent() throws {
        try run { server in
            try await server.create(
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                [
                    "metadata": ["name": "hooks"],
                    "webhooks": [
                        [
                            "name": "hook.example.com", "sideEffects": "None",
                            "admissionReviewVersions": ["v1"],
                            "clientConfig": [
                                "service": ["namespace": "default", "name": "hook"]
                            ],
                            "rules": [
                                [
                                    "operations": ["CREATE"], "apiGroups": ["stable.example.com"],
                                    "apiVersions": ["v2"], "resources": ["sites"],
                                ]
                            ],
                        ]
                    ],
                ])
            try await server.simulation.sleep(for: .seconds(1))
            try await server.create(Self.sites("v1"), Self.site("a", "local:80"))
            let refused = try await server.failure(
                "POST", Self.sites("v1"), Self.site("b", "forbidden:80"))
            #expect(refused?.message.hasSuffix("forbidden of v1 as v2") == true)
        }
    }
}
