import Foundation
import Session
import Simulation
import TestSupport
import Testing

/// Exercises on the themes of the CKA and CKAD, typed as courses type them; see `SessionScript`.
///
/// The exercises of a file share a cluster. Each has a namespace and a directory of its own.
@Suite("Course material")
struct MaterialTests {
    private static let folder =
        URL(fileURLWithPath: #filePath).deletingLastPathComponent().path + "/exercises/"
    private static var files: [String] {
        get throws {
            try FileManager.default.contentsOfDirectory(atPath: folder).filter {
                $0.hasSuffix(".txt")
            }.sorted()
        }
    }

    @Test("each exercise ends as it says", arguments: try files)
    func exercises(file: String) throws {
        let console = SessionConsole(try LearnerSession(.init(simulation: Simulation(seed: 3))))
        func type(_ lines: [String]) -> [String] {
            console.run(ConsoleCommand(terminal: "", input: lines)).output
        }
        for line in try String(contentsOfFile: Self.folder + "helpers.sh", encoding: .utf8).split(
            separator: "\n")
        { _ = type([String(line)]) }
        for failure in try SessionScript(path: Self.folder + file, preamble: { "begin e\($0)" })
            .failures(typing: type)
        { Issue.record("\(failure)") }
    }

    @Test("there are at least 150")
    func count() throws {
        #expect(
            try Self.files.map { try SessionScript(path: Self.folder + $0).titleCount }.reduce(0, +)
                >= 150)
    }
}
