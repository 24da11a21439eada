import API
import Encoding
import Simulation
import TestSupport
import Testing

@testable import APIServer

@Suite("apply requests", .contained)
struct ApplyRequestTests {
    private static let deployments = "/apis/apps/v1/namespaces/default/deployments"

    private static func deployment(_ spec: String) -> String {
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: app, labels: {b: "2"}}
        spec:
          \(spec)
          selector: {matchLabels: {app: app}}
          template:
            metadata: {labels: {app: app}}
            spec:
              containers: [{name: c, image: "nginx:2"}]
        """
    }

    private static func apply(
        _ server: TestServer, _ path: String, _ manager: String, _ body: String
    ) async throws -> (status: Int, value: Value) {
        let answer = await server.curl(
            "PATCH", "\(path)?fieldManager=\(manager)", body, contentType: MediaType.applyPatch)
        return (answer.status, try JSONParser.parse(answer.text))
    }

    private static func managers(_ object: Value) -> [String] {
        (object["metadata"]["managedFields"].array ?? []).map {
            "\($0["manager"].string ?? "") \($0["operation"].string ?? "")"
                + " \(JSONWriter.text($0["fieldsV1"] ?? .null, escapesHTML: false))"
        }
    }

    /// Source: a recording of Kubernetes 1.36.
    @Test("apply creates an object, is a no-op if nothing changes, and conflicts with a scaler")
    func deployment() throws {
        try TestServer().run { server in
            let path = Self.deployments + "/app"
            let made = try await Self.apply(server, path, "kubectl", Self.deployment("replicas: 2"))
            #expect(made.status == 201)
            #expect(
                Self.managers(made.value) == [
                    #"kubectl Apply {"f:metadata":{"f:labels":{"f:b":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"c\"}":{".":{},"f:image":{},"f:name":{}}}}}}}"#
                ])
            try await server.simulation.sleep(for: .seconds(5))
            let again = try await Self.apply(
                server, path, "kubectl", Self.deployment("replicas: 2"))
            #expect(again.status == 200)
            #expect(again.value == made.value)

            _ = try await server.value(
                "PATCH", path + "/scale?fieldManager=kubectl", ["spec": ["replicas": 3]],
                contentType: MediaType.mergePatch)
            let conflict = try await Self.apply(
                server, path, "other", Self.deployment("replicas: 2"))
            #expect(
                JSONWriter.text(conflict.value)
                    == #"{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"Apply failed with 1 conflict: conflict with \"kubectl\" with subresource \"scale\" using apps/v1: .spec.replicas","reason":"Conflict","details":{"causes":[{"reason":"FieldManagerConflict","message":"conflict with \"kubectl\" with subresource \"scale\" using apps/v1","field":".spec.replicas"}]},"code":409}"#
            )
            let forced = try await Self.apply(
                server, path, "other&force=true", Self.deployment("replicas: 2"))
            #expect(forced.value["spec"]["replicas"].int == 2)
            #expect(forced.value["metadata"]["generation"].int == 3)
            // A field that is no longer applied returns to its default, not to the value that the scaler set earlier.
            let dropped = try await Self.apply(
                server, path, "other", Self.deployment("paused: false"))
            #expect(dropped.value["spec"]["replicas"].int == 1)
        }
    }

    @Test("after scaling to zero, no manager owns replicas, even after scaling up again")
    func scaledToNothing() throws {
        try TestServer().run { server in
            let path = Self.deployments + "/app"
            _ = try await Self.apply(server, path, "a", Self.deployment("replicas: 2"))
            for (replicas, owners) in [(3, ["scale"]), (0, []), (4, [])] {
                _ = try await server.value(
                    "PATCH", path + "/scale", ["spec": ["replicas": .int(Int64(replicas))]],
                    contentType: MediaType.mergePatch)
                let managers = try await server.get(path)["metadata"]["managedFields"].array ?? []
                let found = managers.filter { $0["fieldsV1"]["f:spec"]["f:replicas"] != nil }
                #expect(found.map { $0["subresource"].string ?? "" } == owners)
            }
        }
    }

    @Test(
        "scaling to the current count takes no ownership, but splits the owner's entry in two")
    func scaledToTheSame() throws {
        try TestServer().run { server in
            func owners(after scaler: String) async throws -> [String] {
                _ = try await server.value(
                    "PATCH", Self.deployments + "/app/scale?fieldManager=" + scaler,
                    ["spec": ["replicas": 1]], contentType: MediaType.mergePatch)
                let object = try await server.get(Self.deployments + "/app")
                return (object["metadata"]["managedFields"].array ?? []).map {
                    let hasReplicas = $0["fieldsV1"]["f:spec"]["f:replicas"] != nil
                    return "\($0["manager"].string ?? "") \(hasReplicas) \($0["time"] != nil)"
                }
            }
            let object = try YAMLParser.parse(Self.deployment("replicas: 1"))
            try await server.create(Self.deployments + "?fieldManager=maker", object)
            #expect(try await owners(after: "s") == ["maker true false", "maker false true"])
            #expect(try await owners(after: "s") == ["maker false true"])
        }
    }

    @Test(
        "an apply that changes nothing records no time, unless it carries a different status")
    func idleApply() throws {
        try TestServer().run { server in
            let path = Self.deployments + "/app"
            let config = Self.deployment("replicas: 1")
            _ = try await Self.apply(server, path, "a", config)
            _ = try await Self.apply(server, path, "b", config)
            let last = try await Self.apply(server, path, "c", config + "\nstatus: {replicas: 7}")
            #expect(last.value["status"]["replicas"] == nil)
            let entries = last.value["metadata"]["managedFields"].array ?? []
            #expect(
                entries.map { "\($0["manager"].string ?? "") \($0["time"] != nil)" }
                    == ["b false", "a true", "c true"])
        }
    }

    @Test("repeated applies do not duplicate an image pull secret that has no name")
    func namelessItem() throws {
        try TestServer().run { server in
            let pod = """
                apiVersion: v1
                kind: Pod
                metadata: {name: p}
                spec:
                  containers: [{name: c, image: i}]
                  imagePullSecrets: [{}, {name: a}]
                """
            let path = "/api/v1/namespaces/default/pods/p"
            for status in [201, 200] {
                let answer = try await Self.apply(server, path, "kubectl", pod)
                #expect(answer.status == status)
                #expect(answer.value["spec"]["imagePullSecrets"] == [[:], ["name": "a"]])
            }
        }
    }

    @Test("a Scale and a status are applied through their subresources")
    func subresources() throws {
        try TestServer().run { server in
            let path = Self.deployments + "/app"
            _ = try await Self.apply(server, path, "a", Self.deployment("paused: true"))
            let scale = try await Self.apply(
                server, path + "/scale", "s",
                "{apiVersion: autoscaling/v1, kind: Scale, metadata: {name: app}, spec: {replicas: 4}}"
            )
            #expect(scale.value["spec"]["replicas"].int == 4)
            let status = try await Self.apply(
                server, path + "/status", "t",
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: app, labels: {not: here}}
                spec: {replicas: 9}
                status: {replicas: 1, readyReplicas: 1}
                """)
            #expect(status.value["status"]["readyReplicas"].int == 1)
            #expect(status.value["spec"]["replicas"].int == 4)
            // An entry from the `scale` subresource has no time, so it is sorted first.
            let managers = Self.managers(status.value)
            #expect(managers.first == #"s Apply {"f:spec":{"f:replicas":{}}}"#)
            #expect(
                managers.last == #"t Apply {"f:status":{"f:readyReplicas":{},"f:replicas":{}}}"#)
        }
    }

    @Test("an apply that creates an object also stores the fields that no manager can own")
    func unowned() throws {
        try TestServer().run { server in
            let request = Base64.encode(
                Array(
                    """
                    -----BEGIN CERTIFICATE REQUEST-----
                    MIGPMEMCAQAwEDEOMAwGA1UEAwwFYWxpY2UwKjAFBgMrZXADIQAfUmUz/MFnYbdE
                    R7MkKhkGqJFNPSwWvRs7Hnra54haJaAAMAUGAytlcANBAIw7JlpijLiYxCFgmZK+
                    o1CkjLsXxiuQjt7s1lLTD7HMLTx9kpSvHowP9wVPLdcOryr/2ZLRYwfEJ+fi5zLK
                    nQc=
                    -----END CERTIFICATE REQUEST-----

                    """.utf8))
            let answer = try await Self.apply(
                server, "/apis/certificates.k8s.io/v1/certificatesigningrequests/r", "a",
                """
                apiVersion: certificates.k8s.io/v1
                kind: CertificateSigningRequest
                metadata: {name: r}
                spec: {request: \(request), signerName: a.b/c, usages: [client auth]}
                """)
            #expect(answer.status == 201)
            #expect(answer.value["spec"]["signerName"] == "a.b/c")
            #expect(answer.value["metadata"]["managedFields"] == nil)
        }
    }

    @Test("after its managers are cleared, an object's fields still cause apply conflicts")
    func clearedManagers() throws {
        try TestServer().run { server in
            let path = configMaps + "/x"
            let config = "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {k: "
            _ = try await Self.apply(server, path, "a", config + "a}}")
            let cleared = try await server.value(
                "PATCH", path, ["metadata": ["managedFields": [[:]]]],
                contentType: MediaType.mergePatch)
            #expect(cleared["metadata"]["managedFields"] == nil)
            let conflict = try await Self.apply(server, path, "a", config + "b}}")
            #expect(
                conflict.value["message"].string
                    == #"Apply failed with 1 conflict: conflict with "before-first-apply" using v1: .data.k"#
            )
        }
    }

    /// The messages come from a recording of Kubernetes 1.36, or else from upstream's source code.
    @Test("invalid apply requests are rejected")
    func refused() throws {
        let cases: [(query: String, body: String, code: Int, text: String)] = [
            (
                "?x=y", "{}", 422,
                "PatchOptions.meta.k8s.io \"\" is invalid: fieldManager: Required value: is required for apply patch"
            ),
            ("?fieldManager=a", "{kind: ConfigMap}", 400, "invalid object type: /, Kind=ConfigMap"),
            (
                "?fieldManager=a", "{apiVersion: v1, kind: ConfigMap, metadata: {name: z}}", 400,
                "the name of the object (z) does not match the name on the URL (x)"
            ),
            (
                "?fieldManager=a",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x, managedFields: [{}]}}", 400,
                "metadata.managedFields must be nil"
            ),
            (
                "?fieldManager=a",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x, uid: abc}}", 409,
                "Operation cannot be fulfilled on configmaps \"x\": uid mismatch: the provided object specified uid abc, and no existing object was found"
            ),
            (
                "?fieldManager=a",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {k: 1}}",
                500,
                "failed to create typed patch object (/x; /v1, Kind=ConfigMap): .data.k: expected string, got &value.valueUnstructured{Value:1}"
            ),
            (
                "?fieldManager=a&fieldValidation=Strict",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {k: a, k: b}}", 400,
                "error strict decoding YAML: error converting YAML to JSON: yaml: unmarshal errors:\n  line 1: key \"k\" already set in map"
            ),
        ]
        try TestServer().run { server in
            for (query, body, code, text) in cases {
                let answer = await server.curl(
                    "PATCH", configMaps + "/x" + query, body, contentType: MediaType.applyPatch)
                #expect(answer.status == code)
                let status = try JSONParser.parse(answer.text)
                #expect(status["message"].string == text)
            }
        }
    }

    @Test("kubectl's server-side apply takes over client-side fields, and updates last-applied")
    func lastApplied() throws {
        try TestServer().run { server in
            var first = configMap("x", ["k": "1"])
            first["metadata"]["annotations"] = [
                "kubectl.kubernetes.io/last-applied-configuration":
                    #"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"x"},"data":{"k":"1"}}"#
            ]
            _ = try await server.value(
                "POST", configMaps + "?fieldManager=kubectl-client-side-apply", first)
            let config = "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {k: '2'}}"
            let refused = try await Self.apply(server, configMaps + "/x", "me", config)
            #expect(refused.status == 409)
            let taken = try await Self.apply(server, configMaps + "/x", "kubectl", config)
            #expect(taken.value["data"]["k"].string == "2")
            #expect(
                taken.value["metadata"]["annotations"].object?.first?.value.string
                    == #"{"apiVersion":"v1","data":{"k":"2"},"kind":"ConfigMap","metadata":{"name":"x"}}"#
                    + "\n")
        }
    }

    @Test("a user who may patch but not create cannot create by applying")
    func authorization() throws {
        try TestServer().run { server in
            let rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/default"
            _ = try await server.create(
                rbac + "/roles",
                [
                    "metadata": ["name": "patcher"],
                    "rules": [
                        ["apiGroups": [""], "resources": ["configmaps"], "verbs": ["patch"]]
                    ],
                ])
            _ = try await server.create(
                rbac + "/rolebindings",
                [
                    "metadata": ["name": "patcher"],
                    "subjects": [
                        ["apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "ann"]
                    ],
                    "roleRef": [
                        "apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "patcher",
                    ],
                ])
            // Wait until the authorizer's cache has the new rules.
            try await server.simulation.sleep(for: .seconds(1))
            let chain = try server.certificate("ann")
            let refused = try await server.failure(
                "PATCH", configMaps + "/x?fieldManager=a", configMap("x"),
                contentType: MediaType.applyPatch, as: chain)
            #expect(
                refused?.message
                    == #"configmaps "x" is forbidden: User "ann" cannot create resource "configmaps" in API group "" in the namespace "default""#
            )
            try await server.create(configMaps, configMap("x"))
            let allowed = try await server.failure(
                "PATCH", configMaps + "/x?fieldManager=a", configMap("x", ["k": "v"]),
                contentType: MediaType.applyPatch, as: chain)
            #expect(allowed == nil)
        }
    }

    @Test("a list with one empty entry clears managedFields; omitting the list keeps them")
    func reset() throws {
        try TestServer().run { server in
            let path = configMaps + "/x"
            _ = try await server.value(
                "POST", configMaps + "?fieldManager=a", configMap("x", ["k": "1"]))
            let put = try await server.value(
                "PUT", path + "?fieldManager=b", configMap("x", ["k": "1", "l": "1"]))
            #expect(
                Self.managers(put) == [
                    #"a Update {"f:data":{".":{},"f:k":{}}}"#, #"b Update {"f:data":{"f:l":{}}}"#,
                ])
            let cleared = try await server.value(
                "PATCH", path, ["metadata": ["managedFields": [.object(Object())]]],
                contentType: MediaType.mergePatch)
            #expect(cleared["metadata"]["managedFields"] == nil)
        }
    }
}
