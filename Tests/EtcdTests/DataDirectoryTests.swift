import Foundation
import SQLite
import Simulation
import TestSupport
import Testing

@testable import Etcd

/// Tests how opening a data directory affects its files.
@Suite("Data directory", .contained)
struct DataDirectoryTests {
    /// Ways to damage the files of a killed etcd, which are a database and a log with newer commits.
    enum Damage: CaseIterable {
        case flippedBitInLog, cutLog, noLog, emptiedDatabase, cutDatabase, noDatabase
        case garbage, garbageWithoutMark, halfMark, flippedValue, foreignDatabase, olderLayout
    }

    @Test("a refused start leaves every byte of the folder as it was", arguments: Damage.allCases)
    func refusal(_ damage: Damage) throws {
        let root = try TemporaryDirectory()
        try fill(root, members: 1)
        let folder = root.path("killed")
        try apply(damage, in: folder)
        let before = try files(in: folder)
        let simulation = Simulation(seed: 1)
        expectRefusal(before, folder) {
            _ = try EtcdProcess.open(simulation: simulation, dataDirectory: folder)
        }
        expectRefusal(before, folder) {
            _ = try EtcdMember(simulation: simulation, dataDirectory: folder)
        }
        // Reading the history reports no error if there is no database, so skip that case.
        if damage != .noDatabase {
            expectRefusal(before, folder) { _ = try EtcdProcess.history(of: folder) }
        }
        expectRefusal(before, folder) { try EtcdProcess.defragment(folder) }
    }

    @Test(
        "a group with a damaged member is rejected, and no member's folder is changed",
        arguments: [Damage.flippedBitInLog, .cutLog, .emptiedDatabase, .garbage])
    func refusedGroup(_ damage: Damage) throws {
        let root = try TemporaryDirectory()
        try fill(root, members: 3)
        let folder = root.path("killed")
        try apply(damage, in: folder + "/etcd2")
        let before = try files(in: folder)
        expectRefusal(before, folder) { _ = try EtcdProcess.history(of: folder) }
        expectRefusal(before, folder) { _ = try Testbed(3, directory: folder) }
    }

    @Test("a group of a different size is rejected, and its folders are unchanged")
    func otherGroup() throws {
        let root = try TemporaryDirectory()
        try fill(root, members: 3)
        let folder = root.path("killed")
        let before = try files(in: folder)
        expectRefusal(before, folder) { _ = try Testbed(1, directory: folder) }
        expectRefusal(before, folder) {
            _ = try EtcdProcess.open(simulation: Simulation(seed: 1), dataDirectory: folder)
        }
    }

    @Test("opening a folder without writing does not change it or lose data")
    func look() throws {
        let root = try TemporaryDirectory()
        try fill(root, members: 1)
        let folder = root.path("killed")
        let before = try files(in: folder)
        #expect(try EtcdProcess.history(of: folder) != nil)
        #expect(try files(in: folder) == before)
        let simulation = Simulation(seed: 1)
        let count = try simulation.run {
            let etcd = try EtcdProcess.open(simulation: simulation, dataDirectory: folder)
            defer { etcd.stop() }
            return try await etcd.range(RangeRequest(.all)).count
        }
        #expect(count == 40)
    }

    @Test("files are owner-only, even in a public folder or if an earlier release wrote them")
    func permissions() throws {
        let root = try TemporaryDirectory()
        let folder = root.path("d")
        try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: false,
            attributes: [.posixPermissions: 0o755])
        let simulation = Simulation(seed: 1)
        @Sendable func modes() throws -> [String: Int] { try files(in: folder).mapValues(\.mode) }
        try simulation.run {
            let etcd = try EtcdProcess.open(simulation: simulation, dataDirectory: folder)
            try await etcd.put(PutRequest(Key("secret"), BytesPayload([1])))
            #expect(try modes() == ["etcd.db": 0o600, "etcd.db-wal": 0o600, "etcd.mark": 0o600])
            try root.copy("d", to: "killed")
            etcd.stop()
        }
        let killed = root.path("killed")
        for name in ["etcd.db", "etcd.db-wal"] {
            try FileManager.default.setAttributes(
                [.posixPermissions: 0o644], ofItemAtPath: "\(killed)/\(name)")
        }
        let etcd = try EtcdProcess.open(simulation: simulation, dataDirectory: killed)
        #expect(try files(in: killed).values.allSatisfy { $0.mode == 0o600 })
        etcd.stop()
    }

    // MARK: - Folders and their damage

    private struct File: Equatable {
        var mode: Int
        var bytes: Data
    }

    private func files(in folder: String) throws -> [String: File] {
        let manager = FileManager.default
        var files: [String: File] = [:]
        for name in try manager.subpathsOfDirectory(atPath: folder) {
            let path = "\(folder)/\(name)"
            let attributes = try manager.attributesOfItem(atPath: path)
            guard attributes[.type] as? FileAttributeType == .typeRegular else { continue }
            files[name] = File(
                mode: attributes[.posixPermissions] as? Int ?? 0,
                bytes: try Data(contentsOf: URL(filePath: path)))
        }
        return files
    }

    private func expectRefusal(
        _ before: [String: File], _ folder: String, _ open: () throws -> Void,
        at place: SourceLocation = #_sourceLocation
    ) {
        #expect(throws: EtcdError.self, sourceLocation: place, performing: open)
        let after = (try? files(in: folder)) ?? [:]
        #expect(after.keys.sorted() == before.keys.sorted(), sourceLocation: place)
        let changed = before.filter { after[$0.key] != $0.value }.keys.sorted()
        #expect(changed == [], sourceLocation: place)
    }

    /// Fills `killed` with the files of a killed etcd. They hold 20 old writes, and 20 more that are only in the log.
    private func fill(_ root: TemporaryDirectory, members: Int) throws {
        for life in 0...1 {
            let simulation: Simulation
            let write: @Sendable (String) async throws -> Void
            let close: () -> Void
            if members == 1 {
                simulation = Simulation(seed: 1)
                let etcd = try EtcdProcess.open(
                    simulation: simulation, dataDirectory: root.path("data"))
                write = { try await etcd.put(PutRequest(Key($0), BytesPayload(Self.long))) }
                close = etcd.stop
            } else {
                let bed = try Testbed(members, life: life, directory: root.path("data"))
                simulation = bed.simulation
                try simulation.run {
                    try bed.start()
                    _ = try await bed.leader()
                }
                write = { key in
                    let put = PutRequest(Key(key), BytesPayload(Self.long))
                    try await bed.leader().put(put)
                }
                close = bed.close
            }
            try simulation.run { for step in 0..<20 { try await write("\(life)-\(step)") } }
            if life == 1 { try root.copy("data", to: "killed") }
            close()
        }
    }

    private static let long = Array(String(repeating: "payload ", count: 100).utf8)

    private func apply(_ damage: Damage, in folder: String) throws {
        let file = "\(folder)/etcd.db"
        let log = "\(folder)/etcd.db-wal"
        let mark = "\(folder)/etcd.mark"
        func change(_ path: String, _ body: (inout Data) throws -> Void) throws {
            var bytes = try Data(contentsOf: URL(filePath: path))
            try body(&bytes)
            try bytes.write(to: URL(filePath: path))
        }
        let manager = FileManager.default
        switch damage {
        case .flippedBitInLog: try change(log) { $0[$0.count / 2] ^= 4 }
        case .cutLog: try change(log) { $0.removeLast($0.count / 2) }
        case .noLog: try manager.removeItem(atPath: log)
        case .emptiedDatabase: try change(file) { $0 = Data() }
        case .cutDatabase: try change(file) { $0.removeLast($0.count / 2) }
        case .noDatabase: try manager.removeItem(atPath: file)
        case .garbage: try change(file) { $0 = Data(repeating: 0x5a, count: $0.count) }
        case .garbageWithoutMark:
            try change(file) { $0 = Data(repeating: 0x5a, count: $0.count) }
            try manager.removeItem(atPath: mark)
        case .halfMark: try change(mark) { $0 = Data([1, 2, 3]) }
        case .flippedValue:
            try change(file) { bytes in
                while let place = bytes.range(of: Data("payload ".utf8))?.lowerBound {
                    bytes[place] ^= 1
                }
            }
        case .foreignDatabase:
            for path in [file, log, mark] { try manager.removeItem(atPath: path) }
            try SQLiteDatabase(path: file).transaction {
                try $0.run("CREATE TABLE notes (text TEXT)")
            }
        case .olderLayout: try change(file) { $0[63] = 1 }
        }
    }
}
