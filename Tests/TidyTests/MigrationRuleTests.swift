import Foundation
import TestSupport
import Testing

/// Stored work is converted to the current format when it is read, so no other module needs to know older formats.
@Suite("Only Migration knows earlier releases", .contained)
struct MigrationRuleTests {
    private static let migration = "Sources/Teaching/Migration/"
    private static let commands = [
        "Sources/Development/kubarium-dev/",
        "Sources/Workbench/Commands/", "Sources/Workbench/kubarium-server/",
    ]

    private static let pattern = [
        // A number in a name, a path or a sentence. `format 0.0.4` and SQLite's format are not Kubarium's.
        #"([Rr]elease|(?<!SQLite )\b[Ff]ormat)s?[- (]?\d\b(?!\.\d)"#,
        #"\b([Ee]arlier|[Oo]lder|[Pp]revious) (release|format)s?\b"#,
        "(earlier|older) versions? of Kubarium",
        // A release or a format that is compared with a number, or that is passed as a numeric argument.
        #"\b(\w*(?<!current)Release|release|format)(\([^()]*\))?\)? *([<>=!]=?|\?\?|:) *[1-9]"#,
        #"\d *([<>=!]=?|\.\.[.<]) *[\w.]*\b(release|format)\b"#,
        #"\bbegan-in\b"#,
    ].joined(separator: "|")

    private static func namesThePast(_ line: String) -> Bool {
        ["elease", "ormat", "began-in", "of Kubarium"].contains(where: line.contains)
            && line.range(of: pattern, options: .regularExpression) != nil
    }

    /// Returns each line outside `folders` for which `isForbidden` is true, with its location.
    private func lines(outside folders: [String], where isForbidden: (String) -> Bool) throws
        -> [String]
    {
        try TidyTests.sources().filter { source in
            !folders.contains(where: source.path.hasPrefix)
                && !source.path.contains("/Schema/Data/")
        }.flatMap { source in
            source.lines.enumerated().filter { isForbidden($0.element) }.map {
                "\(source.path):\($0.offset + 1): \($0.element)"
            }
        }
    }

    @Test("no code or comment outside Migration names an earlier release or the number of a format")
    func pastStaysInMigration() throws {
        let findings = try lines(outside: [Self.migration], where: Self.namesThePast)
        #expect(findings.isEmpty, "\(findings.joined(separator: "\n"))")
    }

    @Test("only the commands import Migration")
    func onlyCommandsImportMigration() throws {
        let findings = try lines(outside: Self.commands) { $0.hasSuffix("import Migration") }
        #expect(findings.isEmpty, "\(findings.joined(separator: "\n"))")
    }

    @Test("only Migration and the commands mention a migrator")
    func onlyCommandsMentionMigrator() throws {
        // Kubernetes has a controller with this word in its name.
        let others = [Self.migration, "Sources/ControlPlane/ControllerManager/"]
        let findings = try lines(outside: Self.commands + others) { $0.contains("igrator") }
        #expect(findings.isEmpty, "\(findings.joined(separator: "\n"))")
    }

    @Test(
        "the search finds each way to name an earlier release or format",
        arguments: [
            "plan.release > 3", "2 <= recording.release", "isOfRelease3", "Release(3).hasSeals",
            "RecordingText.release(of: text) != 1", "verdict.release ?? 2", "oldestRelease = 1",
            "lab.format == 1", "Lab(format: 3)", "/// Nil in a proof of release 3.",
            "// In releases 1 and 2", "// labs of formats 1 and 2", "// as in an earlier release",
            "legacy/release-2",
        ])
    func spellings(line: String) {
        #expect(Self.namesThePast(line))
    }
}
