import LabTestSupport
import Phrases
import Foundation
import Labs
import TestSupport
import Testing
import Transcript

/// Labs that were copied, saved with other editors, or damaged.
@Suite("Lab library", .contained)
struct LabLibraryTests {
    private let lab = "title: T\npoints: 3\n\nRead.\n\n```step look\nhint: Look.\n```\n"
    private let transcript = "=== look\n[root@server4-master ~]$ echo a\na\n"

    private func withLibrary(
        _ files: [String: Data], _ body: (LabLibrary) throws -> Void
    ) throws {
        let root = FileManager.default.temporaryDirectory
            .appendingPathComponent("kubarium-labs-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: root) }
        for (name, data) in files {
            let file = root.appendingPathComponent(name)
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            if !name.hasSuffix("/") { try data.write(to: file) }
        }
        try body(LabLibrary(root: root.path, language: .english))
    }

    @Test("a lab with a mistake is reported, and the other labs can be used")
    func faults() throws {
        let files = [
            "labs/01-good/lab.md": lab, "transcripts/01-good.txt": transcript,
            "labs/01-good copy/lab.md": lab, "transcripts/01-good copy.txt": transcript,
            "labs/02-bad/lab.md": "titel: T\n\n", "transcripts/02-bad.txt": transcript,
            "labs/03-lone/lab.md": lab, "labs/04-empty/.keep": "",
            "labs/05-good/lab.md": lab, "transcripts/05-good.txt": transcript,
        ]
        try withLibrary(files.mapValues { Data($0.utf8) }) { library in
            let (labs, faults) = library.readableLabs()
            #expect(labs.map(\.name) == ["01-good", "05-good"])
            #expect(faults.map(\.number) == [1, 2, 3, 4])
            let texts = faults.map(\.error.description)
            #expect(texts[0].contains("01-good copy has the number of 01-good"))
            #expect(texts[1].contains("02-bad/lab.md:1: unknown key titel"))
            #expect(texts[2].contains("transcripts/03-lone.txt cannot be read"))
            #expect(texts[3].contains("04-empty/lab.md cannot be read"))
            let first = try library.lab("1")
            let copy = try library.lab("01-good copy")
            #expect(first.name == "01-good" && copy.name == "01-good copy")
            #expect(throws: LabError.self) { try library.lab("2") }
            #expect(labs.map { library.lab(after: $0)?.name } == ["05-good", nil])
        }
    }

    @Test(
        "Windows line endings, a byte-order mark and spaces after code fences do not change a lab")
    func saved() throws {
        let plain = try LabParser.parse(
            lab, file: "lab.md", name: "01-good", transcript: Transcript(parsing: transcript))
        let text = "\n" + lab.replacing("\n```\n", with: "\n``` \n")
        let mark = Data([0xEF, 0xBB, 0xBF])
        let files = [
            "labs/01-good/lab.md": mark + Data(text.replacing("\n", with: "\r\n").utf8),
            "transcripts/01-good.txt": mark + Data(transcript.replacing("\n", with: "\r\n").utf8),
        ]
        try withLibrary(files) { library in
            let lab = try library.lab("1")
            #expect(lab.title == plain.title && lab.points == plain.points)
            #expect(lab.prose(before: 0) == "Read.")
            #expect(lab.steps.map(\.name) == ["look"])
            #expect(lab.transcript == plain.transcript)
        }
    }

    @Test(
        "a hand-in that is opened as a lab is refused, and the message names the command that grades it"
    )
    func homeworkAsLab() throws {
        try withLibrary(["homework.txt": Data(transcript.utf8)]) { library in
            let file = library.root + "/homework.txt"
            let error = #expect(throws: LabError.self) {
                try LabLibrary(looseFile: file, language: .english).lab("homework")
            }
            #expect(error?.description.hasSuffix("kubarium verify N \(file)") == true)
        }
    }
}
