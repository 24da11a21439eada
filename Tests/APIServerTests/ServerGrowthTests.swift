import API
import Encoding
import Simulation
import TestSupport
import Testing

@testable import APIServer
@testable import Kinds

/// Counts the objects and watchers that the server looks at; no test here measures time.
@Suite("The API server with many objects", .contained)
struct ServerGrowthTests {
    private static let sizes = [200, 2000]

    /// Returns how many items `body` makes the server examine, including later work by its caches and controllers.
    private func work(of server: TestServer, _ body: () async throws -> Void) async throws -> Int {
        try await server.simulation.sleep(for: .seconds(1))
        let before = server.simulation.examined
        try await body()
        try await server.simulation.sleep(for: .seconds(1))
        return server.simulation.examined - before
    }

    @Test(
        "Services get distinct addresses and ports without a scan of all others", arguments: sizes)
    func services(count: Int) throws {
        try TestServer().run { server in
            var given: Set<Value?> = []
            let work = try await work(of: server) {
                for number in 0..<count {
                    let service = try await server.create(
                        "/api/v1/namespaces/default/services",
                        [
                            "metadata": ["name": .string("s\(number)")],
                            "spec": ["type": "NodePort", "ports": [["port": 80]]],
                        ])
                    given.formUnion([
                        service["spec"]["clusterIP"],
                        service["spec"]["ports"].array?.first["nodePort"],
                    ])
                    try await server.simulation.sleep(for: .milliseconds(1))
                }
            }
            #expect(given.count == 2 * count)
            #expect(work < 10 * count)
        }
    }

    @Test("a paginated list examines each object once", arguments: sizes)
    func pages(count: Int) throws {
        try TestServer().run { server in
            for number in 0..<count { try await server.create(configMaps, configMap("c\(number)")) }
            var names = [String]()
            var token = ""
            let work = try await work(of: server) {
                repeat {
                    let page = try await server.get(configMaps + "?limit=7&continue=\(token)")
                    names += (page["items"].array ?? []).compactMap {
                        $0["metadata"]["name"].string
                    }
                    token = page["metadata"]["continue"].string ?? ""
                } while !token.isEmpty
            }
            #expect(names == (0..<count).map { "c\($0)" }.sorted())
            #expect(work < 2 * count)
        }
    }

    @Test("a change is not offered to the watchers of other labels or namespaces", arguments: sizes)
    func watchers(count: Int) throws {
        try TestServer().run { server in
            var streams: [WatchStream] = []
            for number in 0..<count {
                streams.append(
                    try await server.watch(configMaps + "?watch=1&labelSelector=app%3Da\(number)"))
                _ = try await server.watch("/api/v1/namespaces/n\(number)/configmaps?watch=1")
            }
            let work = try await work(of: server) {
                try await server.create(configMaps, configMap("c", labels: ["app": "a0"]))
                _ = try await server.value(
                    "PUT", configMaps + "/c", configMap("c", labels: ["app": "a1"]))
            }
            #expect(streams.prefix(3).map(drain) == [["ADDED c", "DELETED c"], ["ADDED c"], []])
            #expect(work < 10)
        }
    }

    @Test("RBAC looks at no bindings of other namespaces")
    func bindings() throws {
        try TestServer().run { server in
            for number in 0..<200 {
                try await server.create(
                    "/api/v1/namespaces", ["metadata": ["name": .string("n\(number)")]])
                try await server.create(
                    "/apis/rbac.authorization.k8s.io/v1/namespaces/n\(number)/rolebindings",
                    [
                        "metadata": ["name": "b"], "subjects": [["kind": "Group", "name": "dev"]],
                        "roleRef": ["kind": "ClusterRole", "name": "cluster-admin"],
                    ])
            }
            let alice = try server.certificate("alice", groups: ["dev"])
            let work = try await work(of: server) {
                #expect(
                    await server.send("GET", "/api/v1/namespaces/n7/pods", as: alice).status == 200)
                #expect(await server.send("GET", configMaps, as: alice).status == 403)
            }
            #expect(work < 20)
        }
    }

    @Test("the number of warnings about duplicates grows at most linearly", arguments: sizes)
    func warnings(count: Int) {
        let ports = Value.array(Array(repeating: ["containerPort": 80], count: count))
        let items = Value.array(Array(repeating: ["key": "k", "path": "p"], count: count))
        for spec: Value in [
            ["containers": [["ports": ports]]], ["volumes": [["configMap": ["items": items]]]],
        ] {
            #expect(
                1...WarningRecorder.countMax + count ~= PodWarnings.problems(["spec": spec]).count)
        }
    }
}
