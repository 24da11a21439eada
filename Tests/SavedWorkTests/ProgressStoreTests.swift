import Evidence
import LabTestSupport
import Migration
import Phrases
@testable import LabPrompt
@testable import SavedWork
@testable import Tutor
@testable import Grading
import Foundation
import Session
import Synchronization
import TestSupport
import Testing
import Transcript
import UserFiles

@testable import Labs

@Suite("What is kept between runs", .contained)
struct ProgressStoreTests {
    private func withStore(_ body: (ProgressStore, _ file: String) throws -> Void) throws {
        let folder = FileManager.default.temporaryDirectory
            .appendingPathComponent("kubarium-state-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try body(ProgressStore(folder: folder), folder + "/progress.json")
    }

    @Test("merging two progress records keeps the better result of each step")
    func merges() throws {
        try withStore { store, file in
            var book = ProgressBook()
            book.note(.shown, "a", of: "1")
            book.note(.done, "b", of: "1")
            #expect(try store.merge(book) == nil)
            var other = ProgressBook()
            other.note(.done, "a", of: "1")
            other.note(.shown, "b", of: "1")
            other.note(.shown, "c", of: "2")
            #expect(try store.merge(other) == nil)
            let all = store.load().book
            #expect(all.labs == ["1": ["a": .done, "b": .done], "2": ["c": .shown]])
            #expect(try ProgressBook(parsing: all.rendered) == all)
            let text = try String(contentsOfFile: file, encoding: .utf8)
            #expect(text == all.rendered + "\n")
        }
    }

    @Test(
        "a damaged progress file is reported and moved aside",
        arguments: [
            "", "{", "[]", "{\"kubarium\": 2, \"labs\": {}}", "{\"kubarium\": 1, \"labs\": 3}",
            "{\"kubarium\": 1, \"labs\": {\"a\": 1}}", "\0\u{1}",
            "{\"kubarium\": 1, \"labs\": {\"a\": {\"b\": \"perhaps\"}}}",
        ])
    func damaged(_ text: String) throws {
        try withStore { store, file in
            #expect(try store.merge(ProgressBook()) == nil)
            try FileManager.default.createDirectory(
                atPath: String(file.dropLast(14)), withIntermediateDirectories: true)
            try text.write(toFile: file, atomically: true, encoding: .utf8)
            let (book, warning) = store.load()
            #expect(book == ProgressBook())
            #expect(warning?.contains("progress.json.damaged") == true)
            #expect(try String(contentsOfFile: file + ".damaged", encoding: .utf8) == text)
            #expect(store.load().warning == nil)
        }
    }

    @Test(
        "a damaged entry in an optional field of the progress file does not hide the other progress"
    )
    func damagedEntry() throws {
        let text = """
            {"kubarium": 1, "labs": {"a": {"one": "done"}}, "seen": {"a": ["two", 3], "b": 4},
             "points": {"a": 3, "b": "many"}, "totals": {"a": 15, "b": null}}
            """
        var expected = ProgressBook()
        expected.note(.done, "one", of: "a")
        expected.noteSeen("two", of: "a")
        expected.noteEarned(3, of: 15, in: "a")
        #expect(try ProgressBook(parsing: text) == expected)
        #expect(try ProgressBook(parsing: expected.rendered) == expected)
    }

    @Test(
        "adding an enrolment to a damaged class.json keeps the readable entries and backs up the file",
        arguments: [true, false])
    func damagedEnrolments(isValidJSON: Bool) throws {
        try withStore { store, _ in
            let text =
                #"[{"learner": "ann", "word": "spring", "seed": "7"}, {"word": "fall"}"#
                + (isValidJSON ? "]" : "")
            try store.write(text, to: "class.json")
            let readable = isValidJSON ? [Enrolment(learner: "ann", word: "spring", seed: 7)] : []
            #expect(store.enrolments == readable)
            let new = Enrolment(learner: "ann", word: "summer", seed: 8)
            try store.remember([new])
            #expect(store.enrolments == readable + [new])
            #expect(try store.folder.read("class.json.damaged") == Array(text.utf8))
        }
    }

    @Test("an export with a damaged entry is refused, and the message names the entry")
    func damagedExport() {
        let text = #"{"kubarium": 1, "labs": {}, "classes": [{"word": "fall"}]}"#
        let damage = #expect(throws: ProgressBook.Damage.self) {
            try ProgressExport(parsing: text, Migrator())
        }
        #expect(damage?.description == "classes.0 is damaged; export again")
    }

    @Test("only the owner can read the saved files, even if others could read them before")
    func modes() throws {
        try withStore { store, file in
            let folder = String(file.dropLast("/progress.json".count))
            func mode(_ name: String) throws -> Int? {
                let attributes = try FileManager.default.attributesOfItem(atPath: folder + name)
                return attributes[.posixPermissions] as? Int
            }
            func open() throws {
                for name in ["", "/sessions"] { chmod(folder + name, 0o755) }
                for name in ["/progress.json", "/sessions/09-t.session"] {
                    chmod(folder + name, 0o644)
                }
            }
            func check() throws {
                #expect(try ["", "/sessions"].map(mode) == [0o700, 0o700])
                #expect(try mode("/progress.json") == 0o600)
                #expect(try mode("/sessions/09-t.session") == 0o600)
            }
            let lab = try LabParser.parse(
                "title: T\n\n", file: "lab.md", name: "09-t", transcript: Transcript())
            var book = ProgressBook()
            book.note(.done, "a", of: "1")
            _ = try store.attempts(at: lab).save(
                RecordingText(SessionRecording(seed: 1)).rendered, Attempts.Summary(), mirror: nil,
                as: nil)
            #expect(try ["/attempts", "/attempts/09-t/1.session"].map(mode) == [0o700, 0o600])
            // Add a file in the folder `sessions`, which must become private too.
            try PrivateFolder(folder + "/sessions").write([], to: "09-t.session")
            #expect(try store.merge(book) == nil)
            try check()
            try open()
            _ = store.load()
            try check()
            // A folder that has other uses keeps its permissions. Only Kubarium's files in it become private.
            try open()
            #expect(FileManager.default.createFile(atPath: folder + "/other", contents: nil))
            chmod(folder + "/other", 0o644)
            _ = store.load()
            #expect(try mode("") == 0o755 && mode("/other") == 0o644)
            #expect(try mode("/progress.json") == 0o600 && mode("/sessions") == 0o700)
        }
    }

    @Test("a state folder that cannot be written is reported")
    func unwritable() throws {
        var book = ProgressBook()
        book.note(.done, "a", of: "1")
        let problem = #expect(throws: ProgressStore.Failure.self) {
            try ProgressStore(folder: "/dev/null/state").merge(book)
        }
        #expect(
            problem?.description.contains("cannot be saved in /dev/null/state: not a directory")
                == true)
    }

    @Test("environment variables choose the state folder")
    func places() {
        func folder(_ environment: [String: String]) -> String? {
            StateFolder.path(environment: environment)
        }
        #expect(folder(["HOME": "/h"]) == "/h/.local/state/kubarium")
        #expect(folder(["HOME": "/h", "XDG_STATE_HOME": "/s"]) == "/s/kubarium")
        #expect(folder(["HOME": "/h", "XDG_STATE_HOME": "s"]) == "/h/.local/state/kubarium")
        #expect(folder(["HOME": "/h", "KUBARIUM_STATE": "/k"]) == "/k")
        #expect(folder([:]) == nil)
    }
}
