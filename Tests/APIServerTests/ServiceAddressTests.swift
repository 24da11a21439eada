import API
import Simulation
import TestSupport
import Testing

@testable import APIServer

@Suite("The addresses of services", .contained)
struct ServiceAddressTests {
    private static let services = "/api/v1/namespaces/default/services"
    private static let networking = "/apis/networking.k8s.io/v1"

    private static func service(_ name: String, _ address: String? = nil) -> Value {
        var service: Value = [
            "metadata": ["name": .string(name)], "spec": ["ports": [["port": 80]]],
        ]
        if let address { service["spec"]["clusterIP"] = .string(address) }
        return service
    }

    @Test("each Service has an IPAddress that refers to it until the Service is deleted")
    func addresses() throws {
        try TestServer().run { server in
            try await server.create(Self.services, Self.service("web", "10.96.7.1"))
            try await server.simulation.sleep(for: .milliseconds(10))
            let path = Self.networking + "/ipaddresses/10.96.7.1"
            let address = try await server.get(path)
            #expect(
                address["spec"]["parentRef"]
                    == ["resource": "services", "namespace": "default", "name": "web"])
            // Deleting the IPAddress does not take the service's address away.
            _ = try await server.value("DELETE", path)
            try await server.simulation.sleep(for: .milliseconds(10))
            #expect(try await server.get(path)["metadata"]["uid"] != address["metadata"]["uid"])
            _ = try await server.value("DELETE", Self.services + "/web")
            try await server.simulation.sleep(for: .milliseconds(10))
            #expect(try await server.failure("GET", path)?.code == 404)
        }
    }

    @Test("a headless Service without a selector gets both IP families")
    func headless() throws {
        try TestServer().run { server in
            let made = try await server.create(Self.services, Self.service("db", "None"))
            #expect(made["spec"]["ipFamilies"] == ["IPv4", "IPv6"])
            #expect(made["spec"]["ipFamilyPolicy"] == "RequireDualStack")
            let manager = made["metadata"]["managedFields"].array?.first
            #expect(manager["fieldsV1"]["f:spec"]["f:clusterIP"] != nil)
            #expect(manager["fieldsV1"]["f:spec"]["f:ipFamilies"] == nil)
        }
    }

    @Test(
        "a change of the cluster IP is rejected, whichever range the new address is in",
        arguments: ["10.0.0.12", "10.96.7.2"])
    func otherAddress(_ address: String) throws {
        try TestServer().run { server in
            try await server.create(Self.services, Self.service("web", "10.96.7.1"))
            let refusal = try await server.failure(
                "PATCH", Self.services + "/web", ["spec": ["clusterIP": .string(address)]],
                contentType: MediaType.strategicMergePatch)
            #expect(
                refusal?.message
                    == "Service \"web\" is invalid: spec.clusterIPs[0]: Invalid value: "
                    + "[\"\(address)\"]: may not change once set")
        }
    }

    @Test("a replaced service keeps its health check port, which is immutable")
    func healthCheck() throws {
        try TestServer().run { server in
            var service = Self.service("web")
            service["spec"]["type"] = "LoadBalancer"
            service["spec"]["externalTrafficPolicy"] = "Local"
            let port = try await server.create(Self.services, service)["spec"][
                "healthCheckNodePort"]
            let path = Self.services + "/web"
            let replaced = try await server.value("PUT", path, service)
            #expect(replaced["spec"]["healthCheckNodePort"] == port)
            service["spec"]["healthCheckNodePort"] = port == 30_100 ? 30_101 : 30_100
            #expect(
                try await server.failure("PUT", path, service)?.message.hasSuffix(
                    "spec.healthCheckNodePort: Forbidden: field is immutable") == true)
        }
    }

    @Test("an additional ServiceCIDR provides addresses, and is kept while a Service uses it")
    func furtherRange() throws {
        try TestServer().run { server in
            let outside = try await server.failure(
                "POST", Self.services, Self.service("web", "10.200.0.7"))
            #expect(outside?.message.contains("does not match the current range") == true)
            try await server.create(
                Self.networking + "/servicecidrs",
                ["metadata": ["name": "more"], "spec": ["cidrs": ["10.200.0.0/24"]]])
            try await server.simulation.sleep(for: .milliseconds(10))
            try await server.create(Self.services, Self.service("web", "10.200.0.7"))
            try await server.simulation.sleep(for: .milliseconds(10))
            let path = Self.networking + "/servicecidrs/more"
            _ = try await server.value("DELETE", path)
            try await server.simulation.sleep(for: .milliseconds(10))
            let conditions = try await server.get(path)["status"]["conditions"]
            #expect(conditions.array?.map { $0["reason"].string } == ["Terminating"])
            _ = try await server.value("DELETE", Self.services + "/web")
            try await server.simulation.sleep(for: .milliseconds(10))
            #expect(try await server.failure("GET", path)?.code == 404)
        }
    }
}
