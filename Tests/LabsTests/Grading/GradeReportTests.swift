import API
import Encoding
import Evidence
import LabTestSupport
import Phrases
import SavedWork
import TestSupport
import Testing
import Transcript
import Tutor

@testable import Grading
@testable import Labs

@Suite("Received hand-ins", .contained)
struct ReceivedHandInTests {
    @Test(
        "the learner and the lab are read from the file's path",
        arguments: [
            ("alice.txt", "alice", nil), ("03-alice.txt", "alice", 3), ("03-a-b.txt", "a-b", 3),
            ("alice/03.txt", "alice", 3), ("alice/03-again.txt", "alice", 3),
            ("alice/notes.txt", "alice", nil), ("2024.txt", "2024", nil),
            ("2023002-li.txt", "2023002-li", nil), ("王芳.txt", "王芳", nil),
            ("03-.txt", "03-.txt", 3), ("a.b.txt", "a.b", nil), ("noext", "noext", nil),
        ] as [(String, String, Int?)])
    func names(_ path: String, _ learner: String, _ lab: Int?) {
        let name = HandInPath(path)
        #expect(name.learner == learner)
        #expect(name.labNumber == lab)
    }

    @Test("a file in memory has the same size limit as a file on disk")
    func largeFile() {
        let count = HandInText.mostBytes + 1
        let file = HandInFile(Array(repeating: 10, count: count), path: "ann.txt")
        #expect(throws: HandInText.Refusal.large(bytes: count)) { try file.texts() }
    }

    @Test("the solution that comes with each lab is recognized as the model solution")
    func modelSolutions() throws {
        for lab in try RealLab.names.map({ try RealLab.lab($0) }) {
            let screen = lab.steps.flatMap(Solution(lab).commands).map(\.rendered).joined()
            #expect(
                ModelSolution(lab).matches(
                    screen, LabWorkbench(library: nil, texts: Texts(.english))), "\(lab.name)")
        }
    }

    @Test("a hand-in's lab is guessed from commands that occur in only one lab")
    func guess() throws {
        let labs = try RealLab.names.map { try RealLab.lab($0) }
        let guess = LabGuess(labs)
        for lab in labs { #expect(guess.lab(of: lab.transcript.rendered) == lab.name) }
        let text = labs[2].transcript.rendered
        #expect(guess.lab(of: text.replacing("\n", with: "\r\n")) == labs[2].name)
        #expect(guess.lab(of: "hello") == nil)
        #expect(guess.lab(of: "[root@server4-master ~]$ true\n") == nil)
    }

    @Test(
        "a learner's seed depends on the name and the class word, but not on the case of the name"
    )
    func seeds() {
        let seeds = LearnerSeed(secret: "spring")
        #expect(seeds.seed(of: "Alice") == seeds.seed(of: " alice "))
        #expect(seeds.seed(of: "alice") != seeds.seed(of: "bob"))
        #expect(seeds.seed(of: "alice") != LearnerSeed(secret: "autumn").seed(of: "alice"))
    }

    @Test(
        "a file name such as josé-lee yields the seeds for José Lee, Jose Lee and José, but not for José Kim",
        arguments: ["josé-lee", "José_Lee", "josé.lee"])
    func punctuation(name: String) {
        let word = LearnerSeed(secret: "spring")
        let seeds = word.seeds(ofNames: [name])
        #expect(seeds.contains(word.seed(of: "José Lee")))
        #expect(seeds.contains(word.seed(of: "Jose Lee")))
        #expect(seeds.contains(word.seed(of: "José")))
        #expect(!seeds.contains(word.seed(of: "José Kim")))
    }
}

@Suite("Copies", .contained)
struct CopyTests {
    private func marks(_ kind: CopyMark.Kind, _ names: Range<Int>) -> Set<CopyMark> {
        Set(names.map { CopyMark(kind, "\(kind) \($0)") })
    }

    @Test(
        "in a class, only the two hand-ins that share their unusual timings are reported as copies")
    func found() {
        let class1 = [
            marks(.timing, 0..<6), marks(.timing, 10..<16), marks(.timing, 0..<6),
            marks(.slip, 0..<1), [],
        ]
        #expect(CopyFinder(class1).pairs == [CopyFinder.Pair(first: 0, second: 2, share: 100)])
    }

    @Test(
        "two hand-ins are copies if they share at least two failed commands, and 80 percent of the shorter list of them"
    )
    func threshold() {
        let whole = marks(.slip, 0..<10)
        func isFound(_ other: Set<CopyMark>) -> Bool { !CopyFinder([whole, other]).pairs.isEmpty }
        #expect(isFound(marks(.slip, 0..<2)))
        #expect(!isFound(marks(.slip, 0..<1)))
        #expect(isFound(marks(.slip, 2..<12).subtracting(marks(.slip, 0..<2))))
        #expect(!isFound(marks(.slip, 3..<13)))
    }

    @Test(
        "failed commands that all learners share suggest copying in a class of three, but not in a class of four"
    )
    func common() {
        let everyone = marks(.slip, 0..<5)
        #expect(CopyFinder(Array(repeating: everyone, count: 4)).pairs.isEmpty)
        #expect(CopyFinder(Array(repeating: everyone, count: 3)).pairs.count == 3)
    }

    @Test(
        "a successful extra command is a quarter as strong as a failed command as evidence of copying"
    )
    func extras() {
        let seven = marks(.extra, 0..<7)
        #expect(CopyFinder([seven, seven]).pairs.isEmpty)
        let eight = marks(.extra, 0..<8)
        #expect(CopyFinder([eight, eight]).pairs.count == 1)
    }

    @Test("a shared uid is evidence of copying only if each learner has a different seed")
    func uids() {
        let command = Transcript.Command(prompt: Prompt(terminal: "", text: "$ "), input: ["x"])
        let line = "  uid: 6f1c2b3a-0000-4000-8000-000000000001"
        let lab = try? SampleLab.lab()
        let marks = lab.map {
            CopyMark.marks(of: command, claimed: [line], replayed: [line], exitCode: 0, in: $0)
        }
        let rows = ["alice", "bob"].map { name in
            GradeReport.Row(
                ReceivedHandIn(learner: name, path: name, lab: "09-sample"),
                Verdict(.passed, marks: marks ?? []))
        }
        var report = GradeReport(rows: rows)
        report.findCopies(seedsDiffer: false)
        #expect(report.rows.flatMap(\.copies).isEmpty)
        report.findCopies(seedsDiffer: true)
        #expect(report.rows.map { $0.copies.map(\.learner) } == [["bob"], ["alice"]])
    }

    @Test(
        "unusual timings, failed commands and extra commands are evidence of copying, but the lab's commands are not"
    )
    func marks() throws {
        let lab = try SampleLab.lab()
        func marks(_ input: String, _ claimed: String, _ replayed: String, _ code: Int)
            -> [CopyMark]
        {
            CopyMark.marks(
                of: Transcript.Command(prompt: Prompt(terminal: "", text: "$ "), input: [input]),
                claimed: [claimed], replayed: [replayed], exitCode: code, in: lab)
        }
        #expect(marks("kubectl get po web", "9s", "9s", 0).isEmpty)
        #expect(marks("kubectl get po web", "8s", "9s", 0).map(\.kind) == [.timing])
        #expect(marks("kubectl get ph", "x", "x", 1).map(\.kind) == [.slip])
        #expect(marks("kubectl get ns", "x", "x", 0).map(\.kind) == [.extra])
    }
}

@Suite("Grade formats", .contained)
struct GradeFormatTests {
    private static let report: GradeReport = {
        let steps = [
            StepVerdict(name: "a", points: 2),
            StepVerdict(name: "b", points: 3, reason: "lost, \"so\" <it> & goes\u{1}", line: 7),
        ]
        var rows = [
            GradeReport.Row(
                ReceivedHandIn(learner: "=cmd()|' /C calc'!A0", path: "e,vil.txt", lab: "03-x"),
                Verdict(.failed, steps: steps, reason: "lost, \"so\" <it> & goes\u{1b}[2J", line: 7)
            ),
            GradeReport.Row(
                ReceivedHandIn(learner: "bob", path: "bob.txt", lab: "03-x"),
                Verdict(.passed, steps: [steps[0]])),
            GradeReport.Row(
                ReceivedHandIn(learner: "eve", path: "eve.txt"),
                Verdict(.broken, reason: "this is no text")),
        ]
        rows[1].copies = [GradeReport.Copy(learner: "eve", percent: 92)]
        return GradeReport(rows: rows)
    }()

    private func text(_ format: GradeFormat) -> String {
        format.text(Self.report, Texts(.english))
    }

    @Test("CSV: cells are quoted as in RFC 4180, and no cell is a formula")
    func csv() {
        let lines = text(.csv).components("\r\n")
        #expect(
            lines[0]
                == "learner,lab,file,outcome,points,of,steps,lost,line,reason,copies,understood,questions,hints,"
                + "release,not_confirmed,unchecked,feedback,decision"
        )
        #expect(
            lines[1]
                == "'=cmd()|' /C calc'!A0,03-x,\"e,vil.txt\",failed,2,5,a=2/2;b=0/3,b,7,"
                + "\"lost, \"\"so\"\" <it> & goes\u{1b}[2J\",,,,,,,,"
                + "\"Step 2 (-3): lost, \"\"so\"\" <it> & goes\u{1}\",")
        #expect(lines[2] == "bob,03-x,bob.txt,passed,2,2,a=2/2,,,,eve=92%,,,,,,,,")
        #expect(lines[3] == "eve,,eve.txt,broken,,0,,,,this is no text,,,,,,,,,")
        #expect(lines.count == 5 && lines[4].isEmpty)
    }

    @Test(
        "CSV: escaping handles combining accents, and formulas that start with a full-width sign or a line break"
    )
    func csvByScalars() {
        let names = ["x\"\u{301},=1+1", "＝1+1", "\n=1+1", "-1"]
        let report = GradeReport(
            rows: names.map {
                GradeReport.Row(ReceivedHandIn(learner: $0, path: ""), Verdict(.missing))
            })
        let text = GradeFormat.csv.text(report, Texts(.english))
        #expect(text.hasPart("\n\"x\"\"\u{301},=1+1\",") && text.hasPart("\n'＝1+1,"))
        #expect(text.hasPart("\n\"'\n=1+1\",") && text.hasPart("\n'-1,"))
    }

    @Test(
        "feedback for Moodle cannot act as HTML or as a formula, and the teacher's own cells are kept"
    )
    func feedback() throws {
        let lab = try SampleLab.lab()
        let steps = [
            StepVerdict(name: "a", points: 2), StepVerdict(name: "b", points: 3, reason: "<pod>"),
        ]
        let rows = [
            GradeReport.Row(
                ReceivedHandIn(learner: "Ann", path: "a", lab: lab.name),
                Verdict(.failed, steps: steps)),
            GradeReport.Row(
                ReceivedHandIn(learner: "Bob", path: "b", lab: lab.name),
                Verdict(.failed, reason: "=1+1]")),
        ]
        let heading = "Identifier\tFull name\tGrade\tMaximum grade\tFeedback comments\r\n"
        let table = try TeachersTable(
            heading + "1\tAnn\t\t6,25\t\r\n2\tBob\t\t6,25\t\r\n3\tCy\t=A1\t6,25\t\r\n",
            Texts(.english))
        let book = Gradebook(GradeReport(rows: rows), labs: [lab], Texts(.english))
        let filled = [
            "1\tAnn\t2,50\t6,25\t[Kubarium: Step 2 (-3): &lt;pod&gt;]",
            "2\tBob\t0\t6,25\t[Kubarium: =1+1)]",
            "3\tCy\t=A1\t6,25\t",
        ]
        #expect(
            table.filled(from: book, labs: [], splitter: { [($0, false)] }).text == heading
                + filled.map { $0 + "\r\n" }.joined())
    }

    @Test("the CSV file for Excel differs only by a leading byte-order mark")
    func excel() {
        #expect(Array(text(.excel).utf8) == [0xEF, 0xBB, 0xBF] + Array(text(.csv).utf8))
    }

    @Test("JSON: the report has the totals, and each hand-in's points, reasons and copies")
    func json() throws {
        let value = try JSONParser.parse(text(.json))
        #expect(value["count"].int == 3 && value["passed"].int == 1)
        let first = value["submissions"].array?[0]
        #expect(first["points"].int == 2 && first["of"].int == 5 && first["line"].int == 7)
        #expect(first["steps"].array?[1]["reason"].string == "lost, \"so\" <it> & goes\u{1}")
        #expect(value["submissions"].array?[1]["copies"].array?[0]["percent"].int == 92)
    }

    @Test("JUnit: each step has a test case, texts are escaped, and the counts add up")
    func junit() {
        let text = text(.junit)
        #expect(text.hasPrefix("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites "))
        #expect(text.contains("tests=\"4\" failures=\"1\" errors=\"1\">"))
        #expect(text.contains("line 7: lost, &quot;so&quot; &lt;it&gt; &amp; goes?"))
        #expect(text.contains("<error message=\"this is no text\"/>"))
        #expect(text.contains("<system-out>the same as eve (92%)</system-out>"))
        #expect(!text.unicodeScalars.contains { $0.value < 32 && $0 != "\n" })
    }

    @Test("the deduction for a drill's failed step never exceeds the points missing from the total")
    func partialCredit() {
        var verdict = Verdict(
            .failed,
            steps: [
                StepVerdict(name: "a", points: 6),
                StepVerdict(name: "b", points: 10, reason: "lost"),
            ])
        verdict.limit = 10
        let row = GradeReport.Row(
            ReceivedHandIn(learner: "bob", path: "bob.txt", lab: "03-x"), verdict)
        #expect(row.feedback(Texts(.english)) == ["Step 2 (-4): lost"])
    }

    @Test("the text table has no control characters, and shows points instead of pass or fail")
    func table() {
        let lines = text(.table).components("\n")
        #expect(lines[0].hasPrefix("LEARNER"))
        #expect(lines[1].contains("2/5") && lines[1].contains("Step 2 (-3): lost"))
        #expect(!lines[1].contains("\u{1}"))
        #expect(!text(.table).contains(/passed|failed/))
    }
}

extension String {
    /// Splits at `separator`, even if the separator is only one Unicode scalar of a character.
    fileprivate func components(_ separator: String) -> [String] {
        var parts: [String] = []
        var rest = Array(unicodeScalars)
        let cut = Array(separator.unicodeScalars)
        var part = String.UnicodeScalarView()
        while !rest.isEmpty {
            if rest.starts(with: cut) {
                parts.append(String(part))
                part = String.UnicodeScalarView()
                rest.removeFirst(cut.count)
            } else {
                part.append(rest.removeFirst())
            }
        }
        return parts + [String(part)]
    }
}
