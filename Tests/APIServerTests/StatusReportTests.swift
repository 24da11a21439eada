import API
import Simulation
import TestSupport
import Testing

@testable import APIServer

/// Tests the writes of the API server's own controllers, and the rules that apply to them.
@Suite("Writes by the server's own controllers", .contained)
struct StatusReportTests {
    private static func managers(_ object: Value) -> [String] {
        (object["metadata"]["managedFields"].array ?? []).map {
            [$0["manager"], $0["operation"], $0["subresource"]].compactMap(\.string)
                .joined(separator: " ")
        }
    }

    @Test("a controller that writes a status is its manager, even one inside the API server")
    func managers() throws {
        try TestServer().run { server in
            let ranges = "/apis/networking.k8s.io/v1/servicecidrs"
            try await server.create(
                ranges, ["metadata": ["name": "more"], "spec": ["cidrs": ["10.200.0.0/24"]]])
            try await server.simulation.sleep(for: .seconds(1))
            let range = try await server.get("\(ranges)/more")
            #expect(range["status"]["conditions"].array?.first?["status"].string == "True")
            #expect(
                Set(Self.managers(range)).isSuperset(of: [
                    "service-cidr-controller Apply status", "kube-controller-manager Update",
                ]))
            let schema = try await server.get(
                "/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas/exempt")
            #expect(
                Self.managers(schema) == [
                    "api-priority-and-fairness-config-consumer-v1 Apply status",
                    "api-priority-and-fairness-config-producer-v1 Update",
                ])
        }
    }

    @Test("finalizers of a namespace need a domain, and have a manager")
    func finalize() throws {
        try TestServer().run { server in
            var namespace = try await server.create(
                "/api/v1/namespaces", ["metadata": ["name": "n", "labels": ["a": "b"]]])
            namespace["spec"]["finalizers"] = ["plain"]
            let refusal = try await server.failure(
                "PUT", "/api/v1/namespaces/n/finalize", namespace)
            #expect(refusal?.message.contains("neither a standard finalizer name") == true)
            namespace["spec"]["finalizers"] = ["example.com/own"]
            let held = try await server.value("PUT", "/api/v1/namespaces/n/finalize", namespace)
            #expect(Self.managers(held).last?.hasSuffix("Update finalize") == true)
        }
    }

    @Test("deleting a collection returns the objects as they were before the deletion")
    func collection() throws {
        try TestServer().run { server in
            let path = "/api/v1/namespaces/default/configmaps"
            try await server.create(
                path, ["metadata": ["name": "held", "finalizers": ["example.com/x"]]])
            let deleted = try await server.value("DELETE", path)
            #expect(deleted["items"].array?.count == 1)
            #expect(deleted["items"].array?.first?["metadata"]["deletionTimestamp"] == nil)
            let left = try await server.get("\(path)/held")
            #expect(left["metadata"]["deletionTimestamp"] != nil)
        }
    }

    @Test("admin access to devices is allowed only in labelled namespaces")
    func adminAccess() throws {
        try TestServer().run { server in
            let claim: Value = [
                "metadata": ["name": "c"],
                "spec": [
                    "devices": [
                        "requests": [
                            [
                                "name": "r",
                                "exactly": ["deviceClassName": "c", "adminAccess": true],
                            ]
                        ]
                    ]
                ],
            ]
            let path = "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims"
            let refusal = try await server.failure("POST", path, claim)
            #expect(refusal?.code == 422)
            _ = try await server.value(
                "PATCH", "/api/v1/namespaces/default",
                ["metadata": ["labels": ["resource.kubernetes.io/admin-access": "true"]]],
                contentType: MediaType.mergePatch)
            try await server.create(path, claim)
        }
    }

    @Test("a nil pointer is written as null, and an empty string as an empty string")
    func pointers() throws {
        try TestServer().run { server in
            let claim = try await server.create(
                "/api/v1/namespaces/default/persistentvolumeclaims",
                [
                    "metadata": ["name": "c"],
                    "spec": [
                        "accessModes": ["ReadWriteOnce"], "storageClassName": "",
                        "resources": ["requests": ["storage": "1Gi"]],
                        "dataSource": ["kind": "PersistentVolumeClaim", "name": "other"],
                    ],
                ])
            for name in ["dataSource", "dataSourceRef"] {
                #expect(
                    claim["spec"][name]
                        == ["apiGroup": .null, "kind": "PersistentVolumeClaim", "name": "other"])
            }
            #expect(claim["spec"]["storageClassName"].string?.isEmpty == true)
        }
    }
}
