import API
import Client
import TestSupport
import Testing

@testable import Kubelet

@Suite("Kubelet: readiness", .contained)
struct ReadinessTests {
    private func container(_ members: Value) -> Value {
        var container: Value = ["name": "main", "image": "busybox", "command": ["sleep", "1000"]]
        for (name, value) in members.object ?? Object() { container[name] = value }
        return container
    }

    private func isReady(_ fixture: KubeletFixture, _ name: String) -> Bool? {
        fixture.pod(name)?.status[condition: "Ready"]?.isTrue
    }

    @Test("the readiness probe runs as soon as a container has started")
    func started() throws {
        let fixture = try KubeletFixture()
        try fixture.run {
            try await fixture.create(
                "slow",
                [
                    "containers": [
                        container([
                            "startupProbe": [
                                "exec": ["command": ["cat", "/up"]], "periodSeconds": 1,
                                "failureThreshold": 99,
                            ],
                            "readinessProbe": [
                                "exec": ["command": ["cat", "/up"]], "periodSeconds": 60,
                            ],
                        ])
                    ]
                ])
            try await fixture.wait(20)
            #expect(isReady(fixture, "slow") == false)
            _ = try await fixture.exec("slow", ["touch", "/up"])
            try await fixture.wait(3)
            #expect(isReady(fixture, "slow") == true)
        }
    }

    @Test("a terminating pod still gets readiness probes, but no liveness probes")
    func ending() throws {
        let fixture = try KubeletFixture()
        try fixture.run {
            let probe: Value = [
                "exec": ["command": ["cat", "/up"]], "periodSeconds": 1, "initialDelaySeconds": 3,
                "failureThreshold": 1,
            ]
            try await fixture.create(
                "old",
                ["containers": [container(["readinessProbe": probe, "livenessProbe": probe])]])
            try await fixture.wait(3)
            _ = try await fixture.exec("old", ["touch", "/up"])
            try await fixture.wait(5)
            #expect(isReady(fixture, "old") == true)
            // The program ignores SIGTERM, and the grace period is 30 seconds.
            _ = try await fixture.client.value("DELETE", "/api/v1/namespaces/default/pods/old")
            try await fixture.wait(2)
            #expect(isReady(fixture, "old") == true)
            _ = try await fixture.exec("old", ["rm", "/up"])
            try await fixture.wait(3)
            #expect(isReady(fixture, "old") == false)
            #expect(fixture.api.count(ofEvents: "Unhealthy: Liveness") == 0)
        }
    }

    @Test("a pod is not ready until its sidecars are ready")
    func sidecar() throws {
        let fixture = try KubeletFixture()
        try fixture.run {
            var sidecar = container([
                "restartPolicy": "Always",
                "readinessProbe": ["exec": ["command": ["cat", "/up"]], "periodSeconds": 1],
            ])
            sidecar["name"] = "side"
            try await fixture.create(
                "pair", ["initContainers": [sidecar], "containers": [container([:])]])
            try await fixture.wait(10)
            let condition = fixture.pod("pair")?.status[condition: "Ready"]
            #expect(condition?.message == "containers with unready status: [side]")
        }
    }

    @Test("quoted values in a file of environment variables are read literally")
    func environmentFile() throws {
        let text = "# comment\n\nCITY='Saint Petersburg'\nTWO='a\nb=c'\n"
        #expect(try EnvFile.parse(text) == ["CITY": "Saint Petersburg", "TWO": "a\nb=c"])
        #expect(throws: KubeletFailure.self) { try EnvFile.parse("CITY=Paris\n") }
    }

    @Test("setHostnameAsFQDN and hostnameOverride determine a pod's hostname")
    func hostname() {
        var pod = Pod(namespace: "ns", name: "web-0")
        pod.value["spec"] = ["subdomain": "web", "setHostnameAsFQDN": true]
        let domain = "cluster.local"
        #expect(
            PodHostname(pod, clusterDomain: domain).kernelName == "web-0.web.ns.svc.cluster.local")
        pod.value["spec"] = ["hostnameOverride": "db.example.com", "subdomain": "web"]
        #expect(PodHostname(pod, clusterDomain: domain).kernelName == "db.example.com")
        #expect(PodHostname(pod, clusterDomain: domain).domain == "")
    }
}
