import API
import Client
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

@Suite("Namespace deletion", .contained)
struct NamespaceTests {
    private static let group = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolic"

    /// Prevents the deletion of a ConfigMap called `kept`.
    private static func protect(_ cluster: TestCluster) async throws {
        let rule: Value = [
            "apiGroups": [""], "apiVersions": ["v1"], "operations": ["DELETE"],
            "resources": ["configmaps"],
        ]
        _ = try await cluster.admin.value(
            "POST", group + "ies",
            body: [
                "apiVersion": "admissionregistration.k8s.io/v1",
                "kind": "ValidatingAdmissionPolicy", "metadata": ["name": "keep"],
                "spec": [
                    "matchConstraints": ["resourceRules": [rule]],
                    "validations": [["expression": "oldObject.metadata.name != 'kept'"]],
                ],
            ])
        _ = try await cluster.admin.value(
            "POST", group + "ybindings",
            body: [
                "apiVersion": "admissionregistration.k8s.io/v1",
                "kind": "ValidatingAdmissionPolicyBinding", "metadata": ["name": "keep"],
                "spec": ["policyName": "keep", "validationActions": ["Deny"]],
            ])
    }

    @Test("a namespace reports an object that blocks its deletion; other objects are deleted")
    func failure() throws {
        try TestCluster().run { cluster in
            let admin = cluster.admin
            try await admin.create(Namespace(namespace: "", name: "stuck"))
            try await admin.create(ConfigMap(namespace: "stuck", name: "kept"))
            try await admin.create(Secret(namespace: "stuck", name: "other"))
            try await Self.protect(cluster)
            try await admin.delete(Namespace.self, name: "stuck")
            try await cluster.simulation.sleep(for: .seconds(20))
            let secrets: ObjectList<Secret> = try await admin.list(namespace: "stuck")
            #expect(secrets.items.isEmpty)
            let namespace: Namespace = try await admin.get(name: "stuck")
            let condition = namespace.status.conditions.first {
                $0.type == "NamespaceDeletionContentFailure"
            }
            #expect(condition?.status == "True")
            #expect(
                condition?.message?.hasPrefix(
                    "Failed to delete all resource types, 1 remaining: configmaps \"kept\" is")
                    == true)

            _ = try await admin.value("DELETE", Self.group + "ybindings/keep")
            try await cluster.simulation.sleep(for: .seconds(20))
            let left: ObjectList<Namespace> = try await admin.list()
            #expect(!left.items.contains { $0.metadata.name == "stuck" })
        }
    }
}
