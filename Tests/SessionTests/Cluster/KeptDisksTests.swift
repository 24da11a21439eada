import TestSupport
import Transcript
import Cluster
import Foundation
import Machine
import Simulation
import Testing

@testable import Session

@Suite("The machines' disks in a data folder", .contained)
final class KeptDisksTests {
    private let root = FileManager.default.temporaryDirectory.appending(path: "disks-\(UUID())")

    deinit { try? FileManager.default.removeItem(at: root) }

    private func file(in folder: String) -> URL { root.appending(path: "\(folder)/machines.db") }

    private func open(
        _ folder: String, _ topology: Topology = Topology(nodeCount: 0)
    ) throws -> SessionConsole {
        let storage = ClusterStorage.directory(root.appending(path: folder).path)
        let simulation = try Cluster.world(seed: 3, storage: storage)
        return SessionConsole(
            try LearnerSession(.init(simulation: simulation, topology: topology, storage: storage)))
    }

    /// Copies `folder` to `copy`, to capture what a kill would leave now. Then shuts the cluster down.
    private func kill(_ console: SessionConsole, in folder: String, leaving copy: String) throws {
        try FileManager.default.copyItem(
            at: root.appending(path: folder), to: root.appending(path: copy))
        console.session.cluster.shutDown()
    }

    private func play(_ script: String, at console: SessionConsole) throws {
        let path = testData.appending(path: "kept/\(script).txt").path
        let text = try String(contentsOfFile: path, encoding: .utf8)
        for failure in try SessionScript(text).failures(typing: { console.type($0[0]) }) {
            Issue.record("\(failure)")
        }
    }

    @Test("volumes, images and files outlive a kill, and a broken control plane can be repaired")
    func restarts() throws {
        let first = try open("1", Topology(nodeCount: 2))
        let harden = URL(filePath: BuiltProgram.root + "/labs/30-security/harden.sh")
        try first.session.master.files.write("/root/harden.sh", Array(Data(contentsOf: harden)))
        try play("1-first", at: first)
        try kill(first, in: "1", leaving: "2")
        let second = try open("2", Topology(nodeCount: 2))
        #expect(second.session.cluster.startNotes == [])
        try play("2-again", at: second)
        try kill(second, in: "2", leaving: "3")
        var topology = Topology(nodeCount: 2)
        topology.enableAdmissionPlugins = ["AlwaysPullImages"]
        let third = try open("3", topology)
        defer { third.session.cluster.shutDown() }
        let notes = third.session.cluster.startNotes
        try #require(notes.count == 2)
        #expect(notes[0].hasPrefix("--enable-admission-plugins=AlwaysPullImages has no effect"))
        #expect(notes[1].hasPrefix("the API server has not started"))
        try play("3-broken", at: third)
    }

    @Test("an idle cluster and a shutdown write nothing, and an appended line writes little")
    func cost() throws {
        let console = try open("d")
        try console.session.master.files.write("/root/log", Array(repeating: 65, count: 1 << 20))
        console.type("(trap 'touch /root/late' EXIT; sleep 99999; touch /root/later) &")
        let before = try Data(contentsOf: file(in: "d"))
        console.type("sleep 300")
        #expect(try Data(contentsOf: file(in: "d")) == before)
        console.type("echo more >> log")
        let after = try Data(contentsOf: file(in: "d"))
        let changedPages = stride(from: 0, to: before.count, by: 4096).count {
            before[$0..<$0 + 4096] != after[$0..<$0 + 4096]
        }
        #expect((1...8).contains(changedPages))
        console.session.cluster.shutDown()
        #expect(try Data(contentsOf: file(in: "d")) == after)
    }

    @Test("a damaged or newer file is refused with its name, and is not modified")
    func refusals() throws {
        let console = try open("d")
        console.type("echo precious > notes")
        console.session.cluster.shutDown()
        let good = try Data(contentsOf: file(in: "d"))
        var changed = good
        var newer = good
        changed[try #require(good.firstRange(of: Data("precious".utf8))).lowerBound] ^= 1
        // The last byte of SQLite's `user_version`.
        newer[63] += 1
        for (bytes, words) in [
            (changed, "is damaged: \"/root/notes\" has a wrong checksum"),
            (good.prefix(good.count - 4096), "is damaged"), (Data(), "is damaged"),
            (Data(repeating: 7, count: 9000), "is damaged"),
            (newer, "was written by a newer release"),
        ] {
            try bytes.write(to: file(in: "d"))
            let error = #expect(throws: ClusterError.self) { try self.open("d") }
            #expect(error?.description.contains("d/machines.db \(words)") == true, "\(words)")
            #expect(try Data(contentsOf: file(in: "d")) == bytes)
        }
        try good.write(to: file(in: "d"))
        let again = try open("d")
        #expect(again.type("cat notes") == ["precious"])
        again.session.cluster.shutDown()
    }
}
