import API
import Client
import TestSupport
import Testing

@Suite("The variables for Services", .contained)
struct ServiceEnvironmentTests {
    private static func addService(_ name: String, to fixture: KubeletFixture) async throws {
        var service = Service(namespace: "default", name: name)
        service.value["spec"] = [
            "clusterIP": "10.96.0.9", "ports": [["port": 80, "protocol": "TCP"]],
        ]
        try await fixture.client.create(service)
    }

    /// What `env` prints in a new pod.
    private static func variables(_ name: String, links: Bool = true, _ fixture: KubeletFixture)
        async throws -> String
    {
        let container: Value = ["name": "main", "image": "busybox", "command": ["sleep", "999"]]
        try await fixture.create(
            name, ["enableServiceLinks": .bool(links), "containers": [container]])
        try await fixture.wait(10)
        return try await fixture.exec(name, ["env"])
    }

    @Test("if two Services define the same variable, the Service whose name sorts last wins")
    func sameVariable() throws {
        let fixture = try KubeletFixture()
        try fixture.run {
            for number in 0..<20 {
                try await Self.addService("web\(number)", to: fixture)
                try await Self.addService("web\(number)-service", to: fixture)
            }
            let text = try await Self.variables("web", fixture)
            let wrong = (0..<20).filter {
                !text.contains("WEB\($0)_SERVICE_PORT=tcp://10.96.0.9:80\n")
            }
            #expect(wrong == [])
        }
    }

    @Test("with enableServiceLinks, a pod gets variables for the Services that exist at its start")
    func laterService() throws {
        let fixture = try KubeletFixture()
        try fixture.run {
            let early = try await Self.variables("early", fixture)
            try await Self.addService("db", to: fixture)
            let late = try await Self.variables("late", fixture)
            let unlinked = try await Self.variables("unlinked", links: false, fixture)
            #expect(
                [early, late, unlinked].map { $0.contains("DB_SERVICE_HOST") } == [
                    false, true, false,
                ])
            #expect(unlinked.contains("KUBERNETES_SERVICE_HOST"))
        }
    }
}
