import API
import Simulation
import TestSupport
import Testing

@testable import Settings

@Suite("Flags and fields", .contained)
struct SettingsTests {
    private let simulation = Simulation(seed: 1)
    private let notes: SettingNotes

    init() { notes = SettingNotes(simulation) }

    private func settings(_ table: SettingTable, _ line: String) throws -> Settings {
        try Settings(table, line.split(separator: " ").map(String.init), notes: notes)
    }

    @Test(
        "no settings table has a duplicate key, or a flag that refers to a missing field",
        arguments: SettingTable.all.map(\.program))
    func tables(_ program: String) throws {
        let table = try #require(SettingTable.all.first { $0.program == program })
        #expect(Set(table.settings.map(\.key)).count == table.settings.count)
        #expect(table.settings.compactMap(\.field).allSatisfy { table[$0]?.acts == true })
    }

    @Test("a value may be a separate argument, `_` equals `-`, and repeated lists are joined")
    func spellings() throws {
        let read = try settings(
            .apiServer, "--secure_port 7443 --anonymous-auth --etcd-servers=a,b --etcd-servers=c")
        #expect(read.int("--secure-port") == 7443 && read.bool("--anonymous-auth") == true)
        #expect(read.list("--etcd-servers") == ["a", "b", "c"])
        #expect(try settings(.etcd, "-name a --data-dir=b").text("--name") == "a")
    }

    @Test("a flag overrides its configuration field, and unknown fields are returned")
    func fields() throws {
        var read = try settings(.kubelet, "--max-pods=5")
        let unknown = try read.add(
            file: ["maxPods": 7, "clusterDomain": "a", "authorization": ["mod": "x"], "maxPod": 1])
        #expect(read.int("maxPods") == 5 && read.text("clusterDomain") == "a")
        #expect(unknown == ["authorization.mod", "maxPod"])
        #expect(throws: SettingError.self) { try read.add(file: ["maxPods": "many"]) }
        #expect(throws: SettingError.self) { try read.add(file: ["logging": "verbosity:4"]) }
        #expect(try read.add(file: ["logging": .null]).isEmpty)
    }

    @Test("an unsimulated setting is reported once, unless its value matches Kubarium's behaviour")
    func announcing() throws {
        let read = try settings(.apiServer, "--allow-privileged=true --profiling=true --v=2")
        for _ in 0..<2 { #expect(try read.announceUnsimulated() == ["--profiling"]) }
        #expect(
            simulation.gaps.entries().map(\.gap) == [
                .setting("--profiling", owner: "kube-apiserver")
            ])
        #expect(simulation.gaps.mark == 1)
    }

    @Test(
        "a program refuses to start with an unsimulated feature gate or timeout",
        arguments: ["--feature-gates=SidecarContainers=false", "--request-timeout=1s"])
    func refusing(_ flag: String) throws {
        let read = try settings(.apiServer, flag)
        #expect(throws: SettingError.self) { try read.announceUnsimulated() }
    }

    @Test("an unsimulated field is reported only if its value would have an effect")
    func objects() {
        let ports: Value = [["protocol": "TCP"], ["protocol": "SCTP"]]
        let pod: Value = [
            "spec": [
                "securityContext": [
                    "fsGroupChangePolicy": "Always", "seLinuxChangePolicy": "Recursive",
                ],
                "imagePullSecrets": [],
                "containers": [["ports": [["protocol": "TCP"]]]],
                "initContainers": [["ports": ports]],
            ]
        ]
        #expect(
            UnsimulatedFields.all[0].used(by: pod)
                == [
                    "spec.securityContext.seLinuxChangePolicy",
                    "spec.initContainers[].ports[].protocol: SCTP",
                ])
    }
}
