@testable import Migration

import Evidence
import Foundation
import Judging
import LabTestSupport
import Labs
import Phrases
import Session
import TestSupport
import Testing
import Tutor

/// Each sample shows lab 4, solved with all points. `Tests/Releases` grades the screens of the other labs.
@Suite("Stored screens with stamps", .contained)
struct StampedScreenTests {
    private let library = LabLibrary(root: BuiltProgram.root, language: .english)
    private let lab: Lab

    init() throws { lab = try library.lab("4") }

    private func screen(ofRelease release: Int) throws -> String {
        let path = "/Tests/LabsTests/testdata/stamped-screens/release-\(release).txt"
        return try String(contentsOfFile: BuiltProgram.root + path, encoding: .utf8)
    }

    private func proof(on screen: String, of lab: Lab) throws -> String {
        try #require(StampedScreen(screen)?.proof(of: lab, in: library))
    }

    /// Returns `screen` as it is copied from a window with `width` columns.
    private func wrapped(_ screen: String, width: Int) -> String {
        screen.split(separator: "\n", omittingEmptySubsequences: false).flatMap { line in
            stride(from: 0, to: max(line.count, 1), by: width).map {
                String(line.dropFirst($0).prefix(width)).replacing(/[ ]+$/, with: "")
            }
        }.joined(separator: "\n")
    }

    @Test(
        "stamped terminal text from an earlier release is converted to a proof that keeps all points",
        arguments: [3, 4, 5])
    func points(release: Int) throws {
        let proof = try proof(on: try screen(ofRelease: release), of: lab)
        #expect(RecordingText.release(of: proof) == release)
        #expect(Seal(in: proof)?.points(in: lab) == (release == 3 ? nil : lab.points))
        let workbench = LabWorkbench(library: library, texts: Texts(.english))
        #expect(verdict(ofProof: proof, in: lab, workbench).points == lab.points)
    }

    @Test(
        "a proof that is recovered from terminal text contains the whole file that an editor saved")
    func editedFile() throws {
        let proof = try proof(on: try screen(ofRelease: 5), of: lab)
        var saved: [String] = []
        for case .editor(let bytes?) in try Migrator().recording(proof).entries.map(\.input) {
            saved.append(String(decoding: bytes, as: UTF8.self))
        }
        #expect(saved.contains { $0.contains("kind: Pod") })
    }

    @Test("wrapped lines and Windows line ends give the same proof")
    func copies() throws {
        let screen = try screen(ofRelease: 4)
        let expected = try proof(on: screen, of: lab)
        #expect(try proof(on: wrapped(screen, width: 61), of: lab) == expected)
        #expect(try proof(on: screen.replacing("\n", with: "  \r\n"), of: lab) == expected)
    }

    @Test(
        "stamped terminal text identifies its lab and seed, and cannot pass as work with another seed"
    )
    func labAndSeed() throws {
        let screen = try screen(ofRelease: 4)
        let label = Migrator.label(of: screen, among: [try library.lab("3"), lab])
        #expect(label.labs == [lab.name])
        #expect(label.isMade(with: lab.seed) && !label.isMade(with: 977))
        #expect(RecordingText.seed(of: try proof(on: screen, of: lab.with(seed: 977))) == lab.seed)
    }

    @Test(
        "stamped terminal text that lacks a typed line yields no proof, instead of a proof with fewer points"
    )
    func missingLine() throws {
        let cut = try screen(ofRelease: 4).replacing(
            "kubectl label pod downward tier=demo", with: "")
        #expect(StampedScreen(cut)?.proof(of: lab, in: library) == nil)
    }

    @Test("terminal text yields no proof if its stamps end before its last finished step")
    func missingStamp() throws {
        let screen = try screen(ofRelease: 4)
        let second = try #require(screen.ranges(of: "## stamp ").dropFirst().first)
        let damaged = screen.replacingCharacters(in: second, with: "## ")
        #expect(StampedScreen(damaged)?.proof(of: lab, in: library) == nil)
    }
}
