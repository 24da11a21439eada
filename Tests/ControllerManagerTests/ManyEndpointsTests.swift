import API
import Client
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

@Suite("A Service with many pods", .contained)
struct ManyEndpointsTests {
    private func backends(_ numbers: some Sequence<Int>, readyBelow: Int = .max) -> ServiceEndpoints
    {
        var service = Service(namespace: "default", name: "web")
        service.value["spec"] = [
            "selector": ["app": "web"], "ports": [["port": 80, "protocol": "TCP"]],
        ]
        let pods = numbers.map { number in
            var pod = Pod(namespace: "default", name: "web-\(10_000 + number)")
            pod.metadata.labels = ["app": "web"]
            pod.value["status"] = [
                "podIP": .string("10.244.\(number / 250).\(number % 250)"),
                "conditions": [
                    ["type": "Ready", "status": number < readyBelow ? "True" : "False"]
                ],
            ]
            return pod
        }
        return ServiceEndpoints(service: service, pods: pods.compactMap(Backend.init))
    }

    /// Returns the slices for these pods, and names the new slices as the API server would.
    private func slices(_ numbers: some Sequence<Int>, over present: [EndpointSlice] = [])
        -> [EndpointSlice]
    {
        var slices = EndpointSliceReconciler.slices(backends(numbers), over: present) { _ in nil }
        for index in slices.indices where slices[index].metadata.name.isEmpty {
            slices[index].metadata.name = "web-\(present.count + index)"
        }
        return slices
    }

    @Test("adding or removing a pod changes only one slice, regardless of the pod's name")
    func oneSlice() {
        let before = slices(1...350)
        #expect(before.map(\.endpoints.count) == [100, 100, 100, 50])
        for numbers in [0...350, 2...350] {
            let after = slices(numbers, over: before)
            #expect(after.count { !before.contains($0) } == 1)
            let names = after.flatMap(\.endpoints).compactMap(\.targetRef?.name)
            #expect(names.sorted() == numbers.map { "web-\(10_000 + $0)" })
        }
    }

    @Test("a slice without pods is deleted, and the others are not written")
    func emptied() throws {
        try TestCluster().run { cluster in
            func write(_ numbers: ClosedRange<Int>, over present: [EndpointSlice]) async throws
                -> [EndpointSlice]
            {
                var wanted = EndpointSliceReconciler.slices(backends(numbers), over: present) { _ in
                    nil
                }
                // Controllers ignore these slices, because they have no owner and no Service.
                for index in wanted.indices { wanted[index].metadata.ownerReferences = [] }
                try await SliceWriter(client: cluster.admin).apply(wanted, over: present)
                return try await cluster.admin.list(
                    namespace: "default", labelSelector: "kubernetes.io/service-name=web"
                ).items
            }
            let before = try await write(1...300, over: [])
            let after = try await write(101...300, over: before)
            #expect(before.count == 3 && after.count == 2)
            #expect(after.allSatisfy(before.contains))
        }
    }

    @Test(
        "Endpoints list 1000 addresses at most, the ready ones first",
        arguments: [(1000, 600, 600, 400), (1200, 900, 900, 100), (1200, 1100, 1000, 0)])
    func truncated(pods: Int, ready: Int, listedReady: Int, listedOthers: Int) {
        let (subsets, isTruncated) = EndpointsReconciler.subsets(
            backends(0..<pods, readyBelow: ready))
        #expect(isTruncated == (pods > 1000))
        #expect(subsets.map(\.addresses.count) == [listedReady])
        #expect(subsets.map(\.notReadyAddresses.count) == [listedOthers])
    }
}
