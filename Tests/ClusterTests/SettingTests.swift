import AddOnSupport
import Foundation
import Settings
import Simulation
import TestSupport
import Testing

@testable import Cluster

@Suite("The tables of settings", .contained)
struct SettingTests {
    @Test("each simulated setting is read, and the default cluster uses no unsimulated setting")
    func areRead() throws {
        let cluster = try Cluster(simulation: Simulation(seed: 1), topology: Topology(nodeCount: 1))
        defer { cluster.shutDown() }
        try cluster.boot()
        for table in SettingTable.all {
            let read = cluster.settingNotes.keysRead(by: table.program)
            let unread = table.settings.filter { $0.acts && !read.contains($0.field ?? $0.key) }
            #expect(unread.map(\.key) == [], "\(table.program)")
        }
        #expect(cluster.simulation.gaps.entries() == [])
    }

    @Test(
        "no add-on's manifest uses a setting that is reported as not simulated",
        arguments: AddOns.all.map(\.name))
    func addOns(_ name: String) throws {
        var topology = Topology(nodeCount: 2)
        topology.addOns = [name]
        let cluster = try Cluster(simulation: Simulation(seed: 1), topology: topology)
        defer { cluster.shutDown() }
        try cluster.boot()
        try cluster.simulation.run { try await cluster.simulation.sleep(for: .seconds(20)) }
        #expect(cluster.simulation.gaps.entries() == [])
    }

    @Test("docs/reference/settings.md matches the tables of settings")
    func page() throws {
        func list(_ keys: [String]) -> String {
            keys.sorted().map { "`\($0)`" }.joined(separator: ", ")
        }
        let programs = SettingTable.all.map { table in
            func line(_ title: String, _ support: Setting.Support) -> String {
                let keys = table.settings.filter { $0.support == support }.map { setting in
                    setting.key + (setting.fixedValue.map { "≠\($0)" } ?? "")
                }
                return keys.isEmpty ? "" : "- **\(title):** \(list(keys)).\n"
            }
            return "## \(table.program)\n\n" + line("Act", .acts) + line("Refused", .refused)
                + line("Accepted, not simulated", .accepted)
        }
        let fields = UnsimulatedFields.all.map { "- **\($0.kind):** \(list($0.names)).\n" }
        let url = URL(filePath: #filePath).appending(path: "../../../docs/reference/settings.md")
            .standardized
        let text = try String(contentsOf: url, encoding: .utf8)
        let head = try #require(text.components(separatedBy: "## etcd\n").first)
        let expected =
            head
            + (programs + ["## Fields of objects\n\n" + fields.joined()]).joined(separator: "\n")
        if ProcessInfo.processInfo.environment["REWRITE"] != nil {
            try expected.write(to: url, atomically: true, encoding: .utf8)
        }
        let isCurrent = text == expected
        #expect(isCurrent, "run this test with REWRITE=1")
    }
}
