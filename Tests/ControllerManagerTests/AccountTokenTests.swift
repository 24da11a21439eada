import API
import Client
import Encoding
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

/// Secrets that ask for the token of a service account.
@Suite("Tokens in Secrets", .contained)
struct AccountTokenTests {
    private static func secret(_ name: String, for account: String) -> Secret {
        Secret([
            "apiVersion": "v1", "kind": "Secret", "type": .string(AccountTokens.type),
            "metadata": [
                "name": .string(name), "namespace": "default",
                "annotations": ["kubernetes.io/service-account.name": .string(account)],
            ],
        ])
    }

    private static func review(_ token: String, _ cluster: TestCluster) async throws -> Value {
        try await cluster.admin.value(
            "POST", "/apis/authentication.k8s.io/v1/tokenreviews",
            body: [
                "apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview",
                "spec": ["token": .string(token)],
            ])["status"] ?? .null
    }

    /// Source: a recording of Kubernetes 1.36.
    @Test("a Secret gets a token that is valid as long as the Secret and the account exist")
    func filledIn() throws {
        try TestCluster().run { cluster in
            try await cluster.admin.create(ServiceAccount(namespace: "default", name: "robot"))
            try await cluster.admin.create(Self.secret("robot-token", for: "robot"))
            try await cluster.simulation.sleep(for: .seconds(1))
            let made: Secret = try await cluster.admin.get(
                namespace: "default", name: "robot-token")
            let account: ServiceAccount = try await cluster.admin.get(
                namespace: "default", name: "robot")
            #expect(
                made.metadata.annotations["kubernetes.io/service-account.uid"]
                    == account.metadata.uid)
            #expect(made.data["ca.crt"] == Base64.encode(Array("PEM".utf8)))
            let bytes = try #require(made.data["token"].flatMap(Base64.decode))
            let token = String(decoding: bytes, as: UTF8.self)
            let status = try await Self.review(token, cluster)
            #expect(status["user"]["username"].string == "system:serviceaccount:default:robot")
            let used: Secret = try await cluster.admin.get(
                namespace: "default", name: "robot-token")
            #expect(used.metadata.labels["kubernetes.io/legacy-token-last-used"]?.count == 10)

            try await cluster.admin.delete(
                ServiceAccount.self, namespace: "default", name: "robot")
            try await cluster.simulation.sleep(for: .seconds(1))
            #expect(try await Self.review(token, cluster)["authenticated"] == nil)
            await #expect(throws: Status.self) {
                let _: Secret = try await cluster.admin.get(
                    namespace: "default", name: "robot-token")
            }
        }
    }

    @Test("a Secret for an account that does not exist is deleted")
    func orphan() throws {
        try TestCluster().run { cluster in
            try await cluster.admin.create(Self.secret("lost", for: "nobody"))
            try await cluster.simulation.sleep(for: .seconds(1))
            let left: ObjectList<Secret> = try await cluster.admin.list(namespace: "default")
            #expect(left.items.isEmpty)
        }
    }
}
