import Phrases
import TestSupport
import API
import Foundation
import Labs
import Migration

@testable import Classroom

/// A class folder for one test.
final class Lesson {
    static let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .deletingLastPathComponent().deletingLastPathComponent().path

    let path = FileManager.default.temporaryDirectory.path + "/class-" + UUID().uuidString

    /// Creates an empty folder, or a copy of the folder that release 2 wrote.
    init(release2: Bool = false) throws {
        guard release2 else { return }
        try FileManager.default.copyItem(
            atPath: Self.root + "/Tests/ClassroomTests/testdata/release-2", toPath: path)
    }

    deinit { try? FileManager.default.removeItem(atPath: path) }

    var settings: ClassSettings {
        var settings = ClassSettings(
            library: LabLibrary(root: Self.root, language: .english, formats: Migrator()),
            address: nil, port: 0,
            folder: path, limits: .init(learners: 2, megabytes: 500, seconds: 60))
        settings.program = BuiltProgram.url.path
        return settings
    }

    func text(_ name: String) -> String? {
        try? String(contentsOfFile: "\(path)/\(name)", encoding: .utf8)
    }

    func names(_ folder: String) -> [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: "\(path)/\(folder)")) ?? []).sorted()
    }

    func write(_ text: String, to name: String) throws {
        let url = URL(fileURLWithPath: "\(path)/\(name)")
        try FileManager.default.createDirectory(
            at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: url)
    }

    /// Returns the `proof` message that a session sends for a lab worth 15 points.
    static func proof(_ text: String, lab: Int = 7, points: Int, steps: Int, isAsked: Bool = true)
        -> Value
    {
        [
            "type": "proof", "lab": Value(count: lab), "value": .string(text), "of": 15,
            "points": Value(count: points), "steps": Value(count: steps), "isAsked": .bool(isAsked),
        ]
    }
}
