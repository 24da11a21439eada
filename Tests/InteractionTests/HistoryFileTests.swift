import Foundation
import TestSupport
import Testing

@testable import Interaction

@Suite("HistoryFile", .contained)
struct HistoryFileTests {
    private func withFolder(_ body: (String) throws -> Void) throws {
        let path = NSTemporaryDirectory() + "kubarium-history-\(UInt64.random(in: 0...UInt64.max))"
        defer { try? FileManager.default.removeItem(atPath: path) }
        try body(path)
    }

    @Test("the history is saved for the next run, in a file that only its owner can read")
    func keeps() throws {
        try withFolder { folder in
            let file = HistoryFile(folder: folder)
            #expect(file.load().isEmpty)
            for line in ["kubectl get po", "clock"] { file.append(line) }
            #expect(file.load() == ["kubectl get po", "clock"])
            let attributes = try FileManager.default.attributesOfItem(atPath: folder + "/history")
            #expect(attributes[.posixPermissions] as? Int == 0o600)
        }
    }

    @Test("the size of the history file is limited")
    func caps() throws {
        try withFolder { folder in
            try FileManager.default.createDirectory(
                atPath: folder, withIntermediateDirectories: true)
            let file = HistoryFile(folder: folder)
            let lines = (1...5000).map { "echo \($0)\n" }.joined()
            try lines.write(toFile: folder + "/history", atomically: true, encoding: .utf8)
            #expect(file.load().count == HistoryFile.lineLimit)
            #expect(file.load().last == "echo 5000")
            let kept = try String(contentsOfFile: folder + "/history", encoding: .utf8)
            #expect(kept.split(separator: "\n").count == HistoryFile.lineLimit)
        }
    }
}
