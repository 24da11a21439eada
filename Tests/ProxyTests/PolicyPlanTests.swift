import API
import Encoding
import PodNetwork
import TestSupport
import Testing

@testable import Proxy

@Suite("PolicyPlan", .contained)
struct PolicyPlanTests {
    private func pod(_ name: String, _ address: Value, in namespace: String = "default") -> Pod {
        var pod = Pod(namespace: namespace, name: name)
        pod.metadata.labels = ["app": name]
        pod.value["spec"] = [
            "nodeName": "n1",
            "containers": [["name": "c", "ports": [["name": "http", "containerPort": 8080]]]],
        ]
        pod.value["status"] = ["podIP": address]
        return pod
    }

    private func plan(_ spec: Value) -> [IPv4Address: PodPolicy] {
        var policy = NetworkPolicy(namespace: "default", name: "p")
        policy.value["spec"] = spec
        var team = Namespace(namespace: "", name: "team")
        team.metadata.labels = ["team": "a"]
        let pods = [
            pod("web", "10.244.1.1"), pod("db", "10.244.1.2"), pod("web", "10.244.1.3", in: "team"),
        ]
        let plan = PolicyPlan(
            policies: [policy], listPods: { pods },
            namespace: { $0 == "team" ? team : Namespace(name: $0) })
        return pods.reduce(into: [:]) { policies, pod in
            if let address = IPv4Address(pod.status.podIP ?? "") {
                policies[address] = plan.policy(of: pod)
            }
        }
    }

    private let web = IPv4Address(10, 244, 1, 1)
    private let db = IPv4Address(10, 244, 1, 2)

    @Test("a policy without rules isolates only the pods that it selects")
    func deny() {
        let all = plan(["podSelector": [:], "policyTypes": ["Ingress"]])
        #expect(all == [web: PodPolicy(ingress: []), db: PodPolicy(ingress: [])])
        let one = plan(["podSelector": ["matchLabels": ["app": "db"]], "policyTypes": ["Egress"]])
        #expect(one == [db: PodPolicy(egress: [])])
    }

    @Test("peers are pods in the policy's namespace or in selected namespaces; ports can be named")
    func peers() {
        let labels: Value = ["matchLabels": ["app": "web"]]
        let ports = [PodPolicy.Ports(.tcp, 8080...8080)]
        let near = plan([
            "podSelector": ["matchLabels": ["app": "db"]],
            "ingress": [["from": [["podSelector": labels]], "ports": [["port": "http"]]]],
        ])
        #expect(near == [db: PodPolicy(ingress: [.init(peers: .addresses([web]), ports: ports)])])
        let far = plan([
            "podSelector": ["matchLabels": ["app": "db"]],
            "ingress": [
                [
                    "from": [
                        [
                            "podSelector": labels,
                            "namespaceSelector": ["matchLabels": ["team": "a"]],
                        ]
                    ]
                ]
            ],
        ])
        let address = IPv4Address(10, 244, 1, 3)
        #expect(far == [db: PodPolicy(ingress: [.init(peers: .addresses([address]))])])
    }
}
