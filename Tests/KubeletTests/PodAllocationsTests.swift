import API
import Simulation
import TestSupport
import Testing

@testable import Kubelet

@Suite("Kubelet: resource allocation", .contained)
struct PodAllocationsTests {
    private let simulation = Simulation(seed: 1)
    private let allocations: PodAllocations

    init() {
        allocations = PodAllocations(
            simulation,
            allocatable: ["cpu": Quantity(2), "memory": Quantity(1 << 30), "pods": Quantity(3)])
    }

    private func pod(_ name: String, cpu: Value, _ spec: Value = [:]) -> Pod {
        var pod = Pod(namespace: "default", name: name)
        pod.metadata.uid = name
        pod.value["spec"] = spec
        pod.value["spec"]["containers"] = [["name": "c", "resources": ["requests": ["cpu": cpu]]]]
        return pod
    }

    @Test("a container with a larger memory request gets a lower OOM score adjustment")
    func memoryPriority() {
        func score(_ resources: Value, _ spec: Value = [:]) -> Int {
            var pod = pod("a", cpu: "1", spec)
            pod.value["spec"]["containers"] = [["name": "c", "resources": resources]]
            return MemoryPriority.adjustment(
                of: pod.spec.containers[0], in: pod, memory: 8 << 30)
        }
        let exact: Value = ["cpu": "1", "memory": "1Gi"]
        #expect(score(["requests": exact, "limits": exact]) == -997)
        #expect(score(["requests": ["memory": "1Gi"]]) == 875)
        #expect(score(["requests": ["memory": "8Gi"]]) == 3)
        #expect(score(["requests": ["cpu": "1"]]) == 999)
        #expect(score([:]) == 1000)
        #expect(score([:], ["priorityClassName": "system-node-critical"]) == -997)
    }

    @Test("a resize is granted if it fits, and is otherwise deferred or infeasible")
    func resize() {
        _ = allocations.granted(pod("a", cpu: "500m"))
        _ = allocations.granted(pod("b", cpu: "1"))
        func cpu(_ wanted: Value) -> String? {
            allocations.granted(pod("a", cpu: wanted)).spec.containers[0].resources
                .requests["cpu"]?.description
        }
        #expect(cpu("800m") == "800m")
        #expect(allocations.pending("a") == nil)
        #expect(cpu("1500m") == "800m")
        #expect(allocations.pending("a")?.reason == "Deferred")
        #expect(cpu("3") == "800m")
        #expect(
            allocations.pending("a")?.message
                == "Node didn't have enough capacity: cpu, requested: 3000, capacity: 2000")
        // A waiting pod is notified when another pod is removed.
        let told = Confined(simulation, [String]())
        allocations.onRoom { told.value.append($0) }
        #expect(cpu("1500m") == "800m")
        allocations.forget("b")
        #expect(told.value == ["a"])
        #expect(cpu("1500m") == "1500m")
        #expect(allocations.pending("a") == nil)
    }

    @Test("a node rejects pods beyond its pod limit, even pods that request no resources")
    func podCount() {
        for name in ["a", "b", "c"] { _ = allocations.granted(pod(name, cpu: "0")) }
        let refusal = allocations.refusal(of: pod("d", cpu: "0"), node: nil)
        #expect(refusal?.reason == "OutOfpods")
        #expect(refusal?.message.hasSuffix("pods, requested: 1, used: 3, capacity: 3") == true)
        allocations.forget("a")
        #expect(allocations.refusal(of: pod("d", cpu: "0"), node: nil) == nil)
    }

    @Test("a node can reject a pod that bypassed the scheduler")
    func refusal() {
        _ = allocations.granted(
            pod("a", cpu: "1500m"))
        #expect(allocations.refusal(of: pod("b", cpu: "1"), node: nil)?.reason == "OutOfcpu")
        let unsafe: Value = [
            "securityContext": ["sysctls": [["name": "kernel.msgmax", "value": "1"]]]
        ]
        #expect(
            allocations.refusal(of: pod("c", cpu: "0", unsafe), node: nil)?.message
                == "forbidden sysctl: \"kernel.msgmax\" not allowlisted")
        let picky = pod("d", cpu: "0", ["nodeSelector": ["disk": "ssd"]])
        #expect(
            allocations.refusal(of: picky, node: Node(namespace: "", name: "n"))?.reason
                == "NodeAffinity")
        let foreign = pod("f", cpu: "0", ["os": ["name": "windows"]])
        #expect(allocations.refusal(of: foreign, node: nil)?.reason == "PodOSNotSupported")
        #expect(allocations.refusal(of: pod("e", cpu: "0"), node: nil) == nil)
        func onPort(_ name: String, _ address: String) -> Pod {
            var pod = pod(name, cpu: "0")
            pod.value["spec"]["containers"] = [
                [
                    "name": "c",
                    "ports": [
                        [
                            "containerPort": 80, "hostPort": 8080, "protocol": "TCP",
                            "hostIP": .string(address),
                        ]
                    ],
                ]
            ]
            return pod
        }
        _ = allocations.granted(onPort("f", "127.0.0.1"))
        #expect(allocations.refusal(of: onPort("g", "192.0.2.1"), node: nil) == nil)
        #expect(allocations.refusal(of: onPort("h", "0.0.0.0"), node: nil)?.reason == "NodePorts")
    }
}
