import APIServer
import API
import Client
import ContainerRuntime
import Encoding
import Etcd
import Foundation
import PKI
import PodNetwork
import Simulation
import TestSupport
import Testing

@testable import Cluster

/// The profile `ha` while its control-plane nodes fail.
@Suite("A control plane of three nodes", .contained)
struct FailoverTests {
    private static let planes = ["cp1", "cp2", "cp3"]
    private static let components = ["kube-controller-manager", "kube-scheduler"]

    private static func booted(seed: UInt64) throws -> Cluster {
        let cluster = try Cluster(
            simulation: Simulation(seed: seed), topology: Profile(builtIn: "ha").topology)
        try cluster.boot()
        return cluster
    }

    /// A new connection from the load balancer's machine to the port of the API on `host`.
    private static func client(to host: String, _ cluster: Cluster) throws -> KubeClient {
        let transport = cluster.transport(
            from: cluster.terminalMachine.network,
            to: .init(try #require(cluster.node(host)).plan.address, 6443),
            certificateChain: try #require(cluster.pki.client("admin")).chain)
        return KubeClient(transport: transport, simulation: cluster.simulation, userAgent: "test")
    }

    private static func isolate(_ name: String, _ cluster: Cluster) {
        for other in planes where other != name {
            cluster.cut(from: name, to: other)
            cluster.cut(from: other, to: name)
        }
    }

    private static func holder(of lease: String, _ cluster: Cluster) -> String {
        let object = cluster.apiServer?.registry.cached(
            Lease.resource, namespace: "kube-system", name: lease)
        return String((object["spec"]["holderIdentity"].string ?? "").prefix { $0 != "_" })
    }

    // MARK: - The order of events

    /// Returns the recorded time of each event, in seconds after the fault.
    private static func recorded(_ fault: String) throws -> [String: Double] {
        let part = try #require(
            try Recordings.text("failover.txt").splitOnce("== part 1: \(fault)\n")?.1.splitOnce(
                "\n\n")?.0)
        let rows = part.parts(between: "\n").map { $0.parts(between: "\t") }
        return Dictionary(
            uniqueKeysWithValues: try rows.map { ($0[1], try #require(Double($0[0]))) })
    }

    private static func played(_ fault: String) throws -> [String: Double] {
        let cluster = try booted(seed: 1)
        let simulation = cluster.simulation
        let group = try #require(cluster.etcdGroup)
        let name = holder(of: components[0], cluster)
        try #require(holder(of: components[1], cluster) == name)
        let node = try #require(cluster.node(name))
        let own = try #require(group.member(name))
        let others = planes.filter { $0 != name }.compactMap(group.member)
        return try simulation.run(limit: .minutes(5)) {
            for member in others where member.standing?.role == .leader {
                try await member.moveLeader(to: own.configuration.memberID)
            }
            let start = simulation.now
            let events = Confined(simulation, [String: Double]())
            let logged = cluster.terminalMachine.journal(of: "haproxy").count
            @Sendable func note(_ event: String, if hasHappened: Bool = true) {
                if hasHappened, events.value[event] == nil {
                    events.value[event] = start.duration(to: simulation.now).inSeconds
                }
            }
            if fault == "partition" { isolate(name, cluster) } else { node.powerOff() }
            for tick in 0..<500 {
                if events.value["write-succeeds"] == nil {
                    simulation.spawn("writer") {
                        let map = ConfigMap(namespace: "default", name: "during-\(tick)")
                        if (try? await client(to: "lb", cluster).create(map)) != nil {
                            note("write-succeeds")
                        }
                    }
                }
                if tick == 300 {
                    cluster.heal()
                    node.powerOn()
                    note("heal")
                }
                try await simulation.sleep(for: .milliseconds(200))
                let isServing = cluster.servingMachines.contains { $0 === node }
                let log = cluster.terminalMachine.journal(of: "haproxy").dropFirst(logged)
                note("etcd-leader", if: others.contains { $0.standing?.role == .leader })
                note("unready", if: !isServing)
                note("ready", if: tick >= 300 && isServing)
                note("balancer-down", if: log.contains { $0.contains(name + " is DOWN") })
                note("balancer-up", if: log.contains { $0.contains(name + " is UP") })
                for component in components {
                    note(
                        component.dropFirst(5) + "-leads",
                        if: ![name, ""].contains(holder(of: component, cluster)))
                    let hasEnded = node.runtime.containers(ofPod: nil).contains {
                        $0.name == component && $0.state != .running
                    }
                    note(component.dropFirst(5) + "-exits", if: hasEnded && fault == "partition")
                }
                if tick >= 300, isServing, events.value["agree"] == nil {
                    let maps = try await client(to: name, cluster).list(
                        ConfigMap.self, namespace: "default", resourceVersion: "0")
                    note("agree", if: maps.items.contains { $0.metadata.name.hasPrefix("during") })
                }
            }
            return events.value
        }
    }

    /// Event times differed by up to 2.6 s between two real runs, so events less than that apart may swap places.
    @Test(
        "the events of a failover come in the order of the real components",
        arguments: ["partition", "power-off"])
    func order(fault: String) throws {
        let real = try Self.recorded(fault)
        let own = try Self.played(fault)
        try #require(own.keys.sorted() == real.keys.sorted())
        for (first, early) in real {
            for (second, late) in real where late - early > 2.6 {
                #expect(
                    own[first] ?? 0 < own[second] ?? 0,
                    "\(first) comes before \(second): \(own.sorted { $0.value < $1.value })")
            }
        }
    }

    // MARK: - Any faults

    /// Returns the machines on which `component` is running and acts as the leader of its Lease.
    private static func leaders(of component: String, _ cluster: Cluster) -> [String] {
        cluster.machines.filter { node in
            node.runtime.containers(ofPod: nil).contains { container in
                guard container.name == component, container.state == .running else { return false }
                let lines = (node.runtime.log(container.id)?.entries() ?? []).map {
                    String(decoding: $0.bytes, as: UTF8.self)
                }
                return lines.contains { $0.contains("successfully acquired") }
                    && !lines.contains { $0.contains("failed to renew") }
            }
        }.map(\.plan.name)
    }

    /// `FAILOVER_SEEDS=50` tries more seeds.
    @Test(
        "under random faults, no acknowledged write is lost and no two leaders act at once",
        arguments: 1...(UInt64(ProcessInfo.processInfo.environment["FAILOVER_SEEDS"] ?? "") ?? 2))
    func faults(seed: UInt64) throws {
        let cluster = try Self.booted(seed: seed)
        let simulation = cluster.simulation
        let dice = cluster.simulation.random("faults")
        try simulation.run(limit: .minutes(30)) {
            let acknowledged = Confined(simulation, Set<String>())
            let seen = Confined(simulation, Set<String>())
            let writers = (Self.planes + ["lb"]).map { host in
                simulation.spawn("writer") {
                    for number in 0... {
                        do { try await simulation.sleep(for: .seconds(2)) } catch { return }
                        let map = ConfigMap(namespace: "default", name: "\(host)-\(number)")
                        if (try? await Self.client(to: host, cluster).create(map)) != nil {
                            acknowledged.value.insert(map.metadata.name)
                        }
                    }
                }
            }
            func watch(for seconds: Int) async throws {
                for _ in 0..<seconds * 4 {
                    try await simulation.sleep(for: .milliseconds(250))
                    for component in Self.components {
                        let leaders = Self.leaders(of: component, cluster)
                        try #require(leaders.count <= 1, "\(component) leads on \(leaders)")
                        seen.value.formUnion(leaders)
                    }
                }
            }
            for _ in 0..<12 {
                // Half of the faults hit a leader.
                let leader = Self.leaders(of: Self.components[dice.int(in: 0..<2)], cluster).first
                let name =
                    (dice.int(in: 0..<2) == 0 ? leader : nil) ?? Self.planes[dice.int(in: 0..<3)]
                switch dice.int(in: 0..<6) {
                case 0: Self.isolate(name, cluster)
                case 1: cluster.cut(from: name, to: Self.planes[dice.int(in: 0..<3)])
                case 2: cluster.node(name)?.reboot()
                case 3: cluster.node(name)?.powerOff()
                default:
                    cluster.heal()
                    for machine in cluster.machines { machine.powerOn() }
                }
                try await watch(for: dice.int(in: 1..<40))
            }
            cluster.heal()
            for machine in cluster.machines { machine.powerOn() }
            for _ in 0..<40
            where cluster.servingMachines.count < 3
                || Self.components.contains(where: { Self.leaders(of: $0, cluster).isEmpty })
            {
                try await watch(for: 10)
            }
            for writer in writers { writer.cancel() }
            try await watch(for: 10)
            var contents: Set<Set<String>> = []
            for host in Self.planes {
                let maps = try await Self.client(to: host, cluster).list(
                    ConfigMap.self, namespace: "default")
                contents.insert(Set(maps.items.map(\.metadata.name)))
            }
            #expect(contents.count == 1 && contents.allSatisfy(acknowledged.value.isSubset))
            #expect(acknowledged.value.count > 20 && !seen.value.isEmpty)
            #expect(Self.components.allSatisfy { Self.leaders(of: $0, cluster).count == 1 })
        }
    }
}
