import API
import Foundation
import Simulation
import TestSupport
import Testing

@testable import Kubectl

@Suite("recorded sessions", .contained)
struct RecordingTests {
    @Test("kubectl create's generators match the recorded output")
    func generators() throws {
        let blocks = try Recordings.exchanges(in: "37-create-subcommands.txt").filter {
            $0.command.hasSuffix("--dry-run=client -o yaml") && $0.output == $0.standardOutput
        }
        #expect(blocks.count > 10)
        for block in blocks {
            if block.command.contains("tls.crt") || block.command.contains("-- sleep") { continue }
            let simulation = Simulation(seed: 1)
            let printed = try kubectl(
                Array(shellWords(block.command).dropFirst()), simulation, FakeServer(simulation))
            #expect(printed.output == block.output, "\(block.command) \(printed.error)")
        }
    }

    @Test(
        "kubectl describe matches the recorded output",
        arguments: [
            (
                "10-pod.txt", "get po full -o yaml", "describe po full",
                "/api/v1/namespaces/default/pods/full"
            ),
            (
                "10-pod.txt", "get po kubia-manual -o yaml", "describe po kubia-manual",
                "/api/v1/namespaces/default/pods/kubia-manual"
            ),
            (
                "04-job-raw-and-output-formats.txt", "get job my-job -o yaml",
                "describe job my-job", "/apis/batch/v1/namespaces/default/jobs/my-job"
            ),
            (
                "23-node.txt", "get node node-1 -o yaml", "describe node node-1",
                "/api/v1/nodes/node-1"
            ),
        ])
    func descriptions(_ file: String, _ source: String, _ command: String, _ path: String) throws {
        let yaml = try Recordings.output(of: "kubectl " + source, in: file)
        let wanted = try Recordings.output(of: "kubectl " + command, in: file)
        let simulation = Simulation(seed: 1)
        let server = FakeServer(simulation)
        let object = try #require(try Manifest.documents(yaml).first)
        server.answer("GET \(path)", object)
        server.answer("GET /api/v1/pods", ["kind": "PodList", "items": []])
        server.answer(
            "GET /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1",
            ["spec": ["holderIdentity": "node-1", "renewTime": "2026-11-22T11:11:29.540907Z"]])
        let printed = try kubectl(shellWords(command), simulation, server)
        // Compare only the first part, because the fake server has no events and no pods for the node.
        func head(_ text: String) -> [String] {
            let lines = text.components(separatedBy: "\n")
            return Array(
                lines.prefix { !$0.hasPrefix("Events:") && !$0.hasPrefix("Non-terminated") })
        }
        #expect(head(printed.output) == head(wanted))
    }

    @Test("a list is printed as a List object, as kubectl prints it")
    func lists() throws {
        let file = "04-job-raw-and-output-formats.txt"
        let wanted = try Recordings.output(of: "kubectl get jobs -o json", in: file)
        let list = try JSONParser.parse(wanted)
        let simulation = Simulation(seed: 1)
        let server = FakeServer(simulation)
        server.answer("GET /apis/batch/v1/namespaces/default/jobs", list)
        #expect(
            try kubectl(["get", "jobs", "-o", "json"], simulation, server).output == wanted)
        let yaml = try kubectl(["get", "jobs", "-o", "yaml"], simulation, server).output
        #expect(
            try yaml == Recordings.output(of: "kubectl get jobs -o yaml", in: file))
    }

    @Test("describe node counts sidecars and overhead")
    func sidecars() throws {
        let simulation = Simulation(seed: 1)
        let server = FakeServer(simulation)
        let yaml = try Recordings.output(of: "kubectl get node node-1 -o yaml", in: "23-node.txt")
        server.answer("GET /api/v1/nodes/node-1", try YAMLParser.parse(yaml))
        let spec: Value = [
            "containers": [["resources": ["requests": ["cpu": "100m"]]]],
            "initContainers": [
                ["restartPolicy": "Always", "resources": ["requests": ["cpu": "200m"]]]
            ],
            "overhead": ["cpu": "10m"],
        ]
        server.answer("GET /api/v1/pods", ["kind": "PodList", "items": [["spec": spec]]])
        let printed = try kubectl(["describe", "node", "node-1"], simulation, server)
        // Once in the pod's row, and once in the totals.
        #expect(printed.output.ranges(of: "310m (").count == 2)
    }
}
