import API
import Simulation
import TestSupport
import Testing

@testable import APIServer

@Suite("managedFields", .contained)
struct ManagedFieldsTests {
    private func fields(_ value: Value, _ manager: String) -> String? {
        let entry = value["metadata"]["managedFields"].array?.first {
            $0["manager"].string == manager
        }
        return entry.map { JSONWriter.text($0["fieldsV1"] ?? .null, escapesHTML: false) }
    }

    /// Source: a recording of Kubernetes 1.36.
    @Test("a client that changes a map entry becomes its manager; the creator still owns the map")
    func handOver() throws {
        try TestServer().run { server in
            let made = await server.curl(
                "POST", configMaps + "?fieldManager=kubectl-create",
                #"{"metadata":{"name":"lock"},"data":{"n":"0"}}"#)
            let first = try JSONParser.parse(made.text)
            #expect(fields(first, "kubectl-create") == #"{"f:data":{".":{},"f:n":{}}}"#)
            let put = await server.curl(
                "PUT", configMaps + "/lock", #"{"metadata":{"name":"lock"},"data":{"n":"1"}}"#)
            let second = try JSONParser.parse(put.text)
            #expect(fields(second, "kubectl-create") == #"{"f:data":{}}"#)
            #expect(fields(second, "curl") == #"{"f:data":{"f:n":{}}}"#)
        }
    }

    /// Source: a recording of Kubernetes 1.36, the pod w4.
    @Test("kubectl run owns the pod fields that it sends; fields from admission have no owner")
    func pod() throws {
        try TestServer().run { server in
            let body = """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"w4","labels":{"run":"w4"}},
                "spec":{"containers":[{"name":"w4","image":"nginx","resources":{}}],
                "restartPolicy":"Always","dnsPolicy":"ClusterFirst"}}
                """
            let made = await server.curl(
                "POST", PodTests.pods + "?fieldManager=kubectl-run", body)
            let pod = try JSONParser.parse(made.text)
            #expect(
                fields(pod, "kubectl-run")
                    == #"{"f:metadata":{"f:labels":{".":{},"f:run":{}}},"f:spec":{"f:containers":{"k:{\"name\":\"w4\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:resources":{},"f:terminationMessagePath":{},"f:terminationMessagePolicy":{}}},"f:dnsPolicy":{},"f:enableServiceLinks":{},"f:restartPolicy":{},"f:schedulerName":{},"f:securityContext":{},"f:terminationGracePeriodSeconds":{}}}"#
            )
        }
    }

    @Test("a field that is always serialized has no owner until it is set")
    func zeros() throws {
        try TestServer().run { server in
            let claim = try await server.create(
                "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims",
                [
                    "metadata": ["name": "gpu"],
                    "spec": [
                        "devices": [
                            "requests": [["name": "one", "exactly": ["deviceClassName": "gpu"]]]
                        ]
                    ],
                ])
            let entry = claim["metadata"]["managedFields"].array?.first
            #expect(entry["fieldsV1"] == ["f:spec": ["f:devices": ["f:requests": [:]]]])
        }
    }

    @Test("an empty list has an owner, and is stored as null")
    func emptyLists() throws {
        try TestServer().run { server in
            let role = try await server.create(
                "/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles",
                ["metadata": ["name": "r"], "rules": []])
            #expect(role["rules"] == .null)
            let node = try await server.create(
                "/apis/storage.k8s.io/v1/csinodes",
                ["metadata": ["name": "n"], "spec": ["drivers": []]])
            #expect(node["spec"] == ["drivers": .null])
            #expect(
                role["metadata"]["managedFields"].array?.first["fieldsV1"] == ["f:rules": [:]])
        }
    }

    @Test("an item without a key clears managedFields; items that share a key count as one item")
    func names() throws {
        try TestServer().run { server in
            let account = try await server.create(
                "/api/v1/namespaces/default/serviceaccounts",
                ["metadata": ["name": "a"], "secrets": [["kind": "Secret"]]])
            #expect(account["metadata"]["managedFields"] == nil)
            let pod = try await server.create(
                PodTests.pods,
                [
                    "metadata": ["name": "p"],
                    "spec": [
                        "containers": [
                            ["name": "c", "image": "i", "env": [["name": "A"], ["name": "A"]]]
                        ]
                    ],
                ])
            let entry = pod["metadata"]["managedFields"].array?.first
            let container = entry["fieldsV1"]["f:spec"]["f:containers"][#"k:{"name":"c"}"#]
            #expect(container["f:env"] == [".": [:], #"k:{"name":"A"}"#: [:]])
        }
    }

    @Test("a job's creator owns its labels, including those copied from the pod template")
    func job() throws {
        try TestServer().run { server in
            let job = try await server.create(
                "/apis/batch/v1/namespaces/default/jobs",
                [
                    "metadata": ["name": "j"],
                    "spec": [
                        "template": [
                            "metadata": ["labels": ["a": "b"]],
                            "spec": [
                                "restartPolicy": "Never",
                                "containers": [["name": "c", "image": "i"]],
                            ],
                        ]
                    ],
                ])
            #expect(job["metadata"]["labels"] == job["spec"]["template"]["metadata"]["labels"])
            let entry = job["metadata"]["managedFields"].array?.first
            #expect(
                entry["fieldsV1"]["f:metadata"] == ["f:labels": [".": [:], "f:a": [:]]])
        }
    }

    @Test("an object created without ownable fields has no managers until it is applied")
    func untracked() throws {
        try TestServer().run { server in
            let empty = try await server.create(configMaps, ["metadata": ["name": "lock"]])
            #expect(empty["metadata"]["managedFields"] == nil)
            let path = configMaps + "/lock"
            let filled = try await server.value(
                "PUT", path, ["metadata": ["name": "lock"], "data": ["n": "0"]])
            #expect(filled["metadata"]["managedFields"] == nil)
            let applied = await server.curl(
                "PATCH", path + "?fieldManager=me",
                #"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"lock"},"data":{"m":"1"}}"#,
                contentType: MediaType.applyPatch)
            let object = try JSONParser.parse(applied.text)
            #expect(fields(object, "me") == #"{"f:data":{"f:m":{}}}"#)
            #expect(fields(object, "before-first-apply") == #"{"f:data":{".":{},"f:n":{}}}"#)
        }
    }

    @Test("a field set survives a round trip through JSON")
    func roundTrip() throws {
        let text = #"{"f:data":{".":{},"f:n":{}},"f:metadata":{"f:labels":{}}}"#
        let set = FieldSet.root(try JSONParser.parse(text))
        #expect(JSONWriter.text(set.value) == text)
    }
}
