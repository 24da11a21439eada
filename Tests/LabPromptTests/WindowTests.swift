import LabTestSupport
import Phrases
@testable import LabPrompt
@testable import SavedWork
@testable import Tutor
import Foundation
import Session
import Synchronization
import TestSupport
import Testing

@testable import Labs

@Suite("What a learner reads in a window of 80 columns", .contained)
struct WindowTests {
    private func expectFits(_ text: String) {
        #expect(text.split(separator: "\n").filter { TextWidth.columns($0) > 80 } == [])
    }

    @Test("the list of labs fits the window's width", arguments: [Language.english, .chinese])
    func lists(_ language: Language) throws {
        expectFits(
            LabList.overview(
                try LabLibrary(root: RealLab.root, language: language).labs(), book: ProgressBook(),
                width: 80, Texts(language)))
    }

    @Test("`help` explains a term in English or Chinese; a search lists the term's lab first")
    func terms() throws {
        let help = PromptHelp(Texts(.english), width: 77)
        #expect(help.explanation(of: "Quorums") == help.explanation(of: "法定人数"))
        #expect(help.explanation(of: "quorum").first == "quorum (法定人数)")
        #expect(help.explanation(of: "quorum").last == "  Learn more in: lab 23")
        let labs = try ["00-first-steps", "39-high-availability", "23-brain-split"].map {
            try RealLab.lab($0)
        }
        #expect(LabList.search(for: "QUORUM", in: labs).map(\.number) == [23, 39])
    }

    @Test("`progress` repeats the missed questions of a finished lab, and gives the answers last")
    func missedQuestions() throws {
        let lab = try RealLab.lab("02-watch")
        var book = ProgressBook()
        func missed() -> MissedQuestions {
            MissedQuestions([lab], book: book, texts: Texts(.english))
        }
        #expect(missed().offer == [])
        for step in lab.steps { book.note(.done, step.name, of: lab.name) }
        #expect(missed().offer == [], "a question that was never answered is not missed")
        for question in lab.questions.prefix(2) { book.noteMistaken(question.name, of: lab.name) }
        book.noteUnderstood(lab.questions[1].name, of: lab.name)
        book = try ProgressBook(parsing: book.rendered)
        #expect(missed().offer == ["questions to look at again: 1 (type: progress --missed)"])
        #expect(missed().review.first?.hasPrefix("1. (lab 2) The watch's table") == true)
        #expect(missed().review.last?.hasPrefix("1. [yes] The server sends") == true)
    }

    @Test("a long last cell of a table is wrapped within its column, or moved below the row")
    func rows() {
        #expect(TextWidth.row("ab  ", "one two three", width: 12) == "ab  one two\n    three")
        #expect(TextWidth.row("abcdefgh  ", "one two", width: 12) == "abcdefgh\n    one two")
    }

    @Test("a command in backticks stays on one line, so that it can be copied")
    func code() {
        #expect(
            OwnLines.wrapped("## Now type `ls -l /a`, or `echo one two three four`. Go on", to: 18)
                == "## Now type\n## `ls -l /a`, or\n## `echo one two three four`.\n## Go on")
        #expect(OwnLines.wrapped("## a ` b c d e", to: 10) == "## a ` b c\n## d e")
    }

    @Test("if a picture would push the verdict off the screen, its `draw` command is shown instead")
    func tallPicture() throws {
        let scene = try #require(try RealLab.lab("00-first-steps").steps.compactMap(\.scene).first)
        func text(rows: Int) -> String {
            EventPrinter(
                texts: Texts(.english), rows: rows,
                draw: { _ in Array(repeating: "box", count: 25) }
            ).text(of: [.scene(scene), .question(["You predicted: yes."])])
        }
        #expect(text(rows: 50).contains("box"))
        #expect(!text(rows: 30).contains("box"))
        #expect(text(rows: 30).contains("For a picture, type: draw"))
        #expect(text(rows: 30).hasSuffix("You predicted: yes.\n"))
    }

    @Test("the timeline of five etcd members fits the window's width")
    func timeline() throws {
        let console = try RealLab.console(RealLab.lab("23-brain-split"))
        let text = console.run(ConsoleCommand(input: ["timeline"])).output.joined(separator: "\n")
        #expect(text.contains("etcd5") && text.contains("leader"))
        expectFits(text)
    }

    @Test(
        "every lab has a duration and a summary, and every step has a title and an explanation",
        arguments: RealLab.names)
    func parts(_ name: String) throws {
        let lab = try LabLibrary(root: RealLab.root, language: .english).lab(name)
        #expect(lab.minutes != nil && !lab.summary.isEmpty)
        #expect(lab.steps.filter { $0.title.isEmpty || $0.explanation.isEmpty }.map(\.name) == [])
    }

    @Test("`solution` shows the commands without their expected output, which has placeholders")
    func solution() throws {
        let library = LabLibrary(root: RealLab.root, language: .english)
        let said = Mutex("")
        let host = TestHost { shown in
            if case .own(let text) = shown { said.withLock { $0 += text } }
        }
        let labSession = try LabSession(
            LabWorkbench(library: library, texts: Texts(.english)),
            recording: SessionRecording(seed: 3), host: host)
        _ = labSession.open(try library.lab("21"))
        labSession.skip()
        said.withLock { $0 = "" }
        labSession.show(labSession.core.respond(to: PromptRequest(.solution)))
        let text = said.withLock { $0 }
        #expect(text.contains("kubectl get") && !text.contains("${"))
    }
}
