import Cluster
import Evidence
import Foundation
import LabTestSupport
import Phrases
import Session
import Simulation
import Synchronization
import TestSupport
import Testing
import Transcript

@testable import Authoring
@testable import Grading
@testable import LabPrompt
@testable import Labs
@testable import Tutor

@Suite("Questions", .contained)
struct QuizTests {
    private static func lab(_ body: String) throws -> Lab {
        let step =
            "```step one\ndo: Do.\ngoal: configmap/one is there\nsolution: kubectl create cm one\n```\n"
        return try LabParser.parse(
            "title: T\nformat: 3\n\n" + body + step, file: "lab.md", name: "01-t",
            transcript: Transcript(parsing: ""))
    }

    private struct NoCluster: ClusterView {
        func holds(_ condition: StateCondition) -> ConditionOutcome { .differs("none") }
        func value(of reference: FieldReference) -> String? { nil }
    }

    @Test(
        "an answer may be a value, a letter, yes or no, or a sentence that clearly contains one of these",
        arguments: [
            (
                "answer: 3\nwrong 2: x", ["3", "three", "3 pods", "３", "三", "3个", "It will be 3."],
                ["2", "2 pods"], ["many", "2 or 3", "a", "一样", "not 3", "more than 3", "no"]
            ),
            (
                "answer: 0 | none | no more\nwrong 1: x", ["0", "none", "No more.", "zero"],
                ["one", "1 line"], ["0 1 2", "yes", "no new pods, still 1", "the new one"]
            ),
            (
                "answer: 300s\nwrong 50s: x", ["300", "5m", "5 minutes", "300 秒"],
                ["50", "50 seconds"], ["soon"]
            ),
            ("answer: 8\nwrong 8388608: x", ["8"], ["8Mi"], ["big"]),
            ("answer: 5Gi\nwrong 2Gi: x", ["5Gi", "5 GB", "5120Mi", "5"], ["2gi"], ["big"]),
            (
                "answer: no\nwrong yes: x", ["no", "N", "No, it stays.", "不", "不会", "否"],
                ["yes", "Y", "会", "是的", "可以，没问题"],
                ["maybe", "3", "no problem", "it will not", "会被拒绝", "没问题"]
            ),
            (
                "answer: server6-node2\nwrong server5-node1: x",
                ["node2", "on node/server6-node2", "\"SERVER6-NODE2\"", "在 node2 上"],
                ["node1", "the node server5-node1"],
                ["node1 node2", "not node2", "second worker", "node2 or the master"]
            ),
            (
                "answer: blue | same | 蓝\nwrong red | same as the label | 红: x",
                ["still blue", "the same", "还是蓝色的。"], ["it is red now", "the same as the label"],
                ["blue or red", "blue red", "it isn't blue", "不是蓝色", "绿色", "yes"]
            ),
            (
                "answer: 192.168.2.206\nwrong 10.244.1.3: x",
                ["192.168.2.206。", "the address 192.168.2.206", "HOST_IP=192.168.2.206"],
                ["10.244.1.3"], ["192.168.2.206 192.168.2.205"]
            ),
            (
                "answer: /api/v1/pods\nwrong /api/v1: x",
                ["GET /api/v1/pods/", "http://localhost:8001/api/v1/pods"], ["/api/v1"], []
            ),
            (
                "answer: 403 | forbidden\nwrong 401 | unauthorized: x",
                ["403 Forbidden", "it is forbidden"], ["Unauthorized"],
                ["forbidden or unauthorized", "an error"]
            ),
            (
                "answer: v1.36.2\nwrong v1.36.4: x", ["1.36.2", "V1.36.2"], ["1.36.4"],
                ["v1.36.2 v1.36.4"]
            ),
            (
                "option: a file\noption: only the variable\noption: both\nanswer: b | env\nwrong a: x",
                ["b", "B)", "option b", "选 b", "b. the variable", "Only the variable!", "the env"],
                ["a", "a file"], ["a file and the env", "a guess", "d", "a b", "a, b", "2", "no"]
            ),
        ])
    func spellings(_ lines: String, right: [String], mistaken: [String], unclear: [String]) throws {
        let lab = try Self.lab(
            "```question q\nask: On which node, and how many pods?\n\(lines)\nbecause: So.\n```\n")
        let key = AnswerKey(lab.questions[0], in: NoCluster())
        for (answers, judgement) in [
            (right, AnswerKey.Judgement.right), (mistaken, .wrong(mistake: 0)), (unclear, .unclear),
        ] {
            for answer in answers { #expect(key.judge(answer) == judgement, "\(answer)") }
        }
    }

    @Test(
        "an unclear answer shows the choices, and does not count as wrong",
        arguments: [
            ("option: red\noption: blue\nanswer: b\nwrong a: x", ["  a) red", "  b) blue"]),
            ("answer: red\nwrong blue: x", ["  blue", "  red"]),
        ])
    func choices(_ lines: String, _ shown: [String]) throws {
        var quiz = Quiz(
            try Self.lab("```question q\nask: A?\n\(lines)\nbecause: So.\n```\n").questions)
        quiz.ask(before: 0, in: NoCluster())
        let reply = quiz.take("blue rather than red", Texts(.english), in: NoCluster())
        #expect(Array(reply.dropFirst()) == shown && quiz.results.isEmpty)
    }

    @Test(
        "`answer` goes to the open question until the learner has requested a goal's value from the cluster"
    )
    func valueOfGoal() throws {
        let open = try OpenLab(
            head: "\n```question q\nask: Which?\nanswer: Bound\nbecause: So.\n```",
            "goal: find Active\nfrom: did request resource=namespaces")
        #expect(open.window.type("answer Active").contains("once more"))
        open.window.type("kubectl get ns -o yaml")
        #expect(open.window.type("answer Passive").contains("does not finish a goal"))
        open.window.type("answer Active")
        #expect(open.points == 1)
    }

    @Test(
        "if yes or no is not a valid answer to the newest question, it goes to the only open question that accepts it"
    )
    func lateAnswer() throws {
        let lab = try Self.lab(
            """
            ```question first\nask: Is it?\nanswer: no\nwrong yes: x\nbecause: So.\n```
            ```step zero\ndo: Do.\ngoal: configmap/zero is there\nsolution: kubectl create cm zero\n```
            ```question second\nask: How many?\nanswer: 0\nwrong 1: x\nbecause: So.\n```

            """)
        var quiz = Quiz(lab.questions)
        for place in 0...1 { quiz.ask(before: place, in: NoCluster()) }
        _ = quiz.take("no", Texts(.english), in: NoCluster())
        #expect(quiz.results == ["first": true] && quiz.current == 1)
    }

    @Test(
        "a malformed question is refused with its line",
        arguments: [
            ("```question q\nask: A?\n```\n", "lab.md:4: the question q needs"),
            ("```question q\ntell: A\n```\n", "lab.md:5: unknown line"),
            (
                "```question q\nask: A?\noption: x\noption: y\nanswer: c\nbecause: B.\n```\n",
                "name them by the letters"
            ),
            (
                "```question q\nask: A?\nanswer: 1\nbecause: B.\nproof after two: pod/a is there\n```\n",
                "no such step"
            ),
            ("```question q\nask: A?\nanswer: ${pod}\n```\n", "lab.md:6: not a text"),
        ])
    func malformed(_ body: String, _ message: String) {
        #expect { try Self.lab(body) } throws: { "\($0)".contains(message) }
    }

    @Test(
        "lint reports a quiz answer that is not verified, fails verification, or is also listed as wrong"
    )
    func lint() throws {
        let console = SessionConsole(
            try LabWorkbench(library: nil, texts: Texts(.english)).session(seed: 3, pace: .instant)
                .session)
        func findings(_ lines: String) throws -> String {
            let lint = QuestionLint(
                try Self.lab("```question q\nask: A?\n\(lines)\nbecause: B.\n```\n"),
                Texts(.english))
            return (lint.textFindings + lint.findings(afterSteps: 0, in: console, seed: 3)).map(
                \.message
            ).joined()
        }
        #expect(try findings("answer: count ${node/* .items[*].metadata.name}\nwrong 2: x") == "")
        #expect(
            try findings("answer: count ${node/* .items[*].metadata.name}\nwrong 3: x").contains(
                "3 cannot be distinguished"))
        #expect(try findings("answer: 3\nwrong 2: x").contains("nothing proves"))
        #expect(
            try findings("answer: 3\nwrong 2: x\nproof: pod/a is there").contains(
                "there is no pod/a"))
        #expect(try findings("answer: ${pod/a .spec.nodeName}\nwrong 2: x").contains("no value"))
    }

    @Test("each lab has three to five questions, and each lab except lab 35 has a picture")
    func coverage() throws {
        for lab in try LabLibrary(root: RealLab.root, language: .english).labs() {
            #expect((3...5).contains(lab.questions.count), "\(lab.name)")
            #expect(lab.scene(at: lab.steps.count) != nil || lab.number == 35, "\(lab.name)")
        }
    }

    private static let tea = "kubectl create configmap tea"
    private static let cup = "kubectl apply -f cup.yaml"
    private static let waiter = "kubectl run waiter --image=nginx; sleep 20"

    /// The lab of `testdata/questions` at the prompt, with its whole screen.
    private final class Learner {
        private static let root = BuiltProgram.root + "/Tests/LabsTests/testdata/questions"
        let labSession: LabSession
        let lab: Lab
        private let shown = Locked((all: "", new: ""))

        init(_ language: Language = .english) throws {
            let library = LabLibrary(root: Self.root, language: language)
            lab = try library.lab("1")
            let host = TestHost(columns: 1000) { [shown] piece in
                let text =
                    switch piece {
                    case .output(let bytes): String(decoding: bytes, as: UTF8.self)
                    case .echo(let text, _), .own(let text): text
                    }
                shown.withLock { $0 = ($0.all + text, $0.new + text) }
            }
            labSession = try LabSession(
                LabWorkbench(library: library, texts: Texts(language)),
                recording: SessionRecording(seed: lab.seed), host: host)
            _ = labSession.open(lab)
        }

        var screen: String { shown.withLock { $0.all } }

        @discardableResult
        func type(_ lines: String...) -> String {
            for line in lines {
                let session = labSession.session
                session.advance(until: { false }, limit: .seconds(2))
                labSession.type(.line(line), at: "")
                session.advance(until: { session.terminal("").isWaiting }, limit: .seconds(600))
                labSession.finished(at: "")
            }
            return shown.withLock { exchange(&$0.new, with: "") }
        }

        /// The English verdicts on the proof and on the console text. Only a proof is evidence of understanding.
        var graded: [Verdict] {
            let workbench = LabWorkbench(
                library: LabLibrary(root: Self.root, language: .english), texts: Texts(.english))
            return [labSession.proof.rendered, screen].map {
                verdict(ofProof: $0, in: lab, workbench)
            }
        }
    }

    @Test(
        "a prediction is checked against the cluster, and only the first answer counts, even after `undo`"
    )
    func predictions() throws {
        let learner = try Learner()
        #expect(learner.type(Self.tea).contains("Which size will the cup have?"))
        #expect(!learner.type("answer it's small").contains("Not so"))
        let reveal = learner.type(Self.cup)
        #expect(
            reveal.contains("You predicted: small. That is not correct. A cup must hold")
                && reveal.contains("The answer: medium."))
        #expect(learner.type("undo", "answer #1 medium", Self.cup).contains("step cup done"))
        #expect(
            learner.type("kubectl create namespace a", "answer yes").contains(
                "too late for a prediction"))
        #expect(
            learner.labSession.progress.understanding
                == Understanding(understood: 0, questions: 4, hints: 0))
    }

    @Test("`reset` says that it has withdrawn a prediction, and the learner can predict again")
    func predictionTakenBack() throws {
        let learner = try Learner()
        learner.type(Self.tea, "answer small", "kubectl create namespace a")
        #expect(!learner.type("undo").contains("prediction"))
        #expect(learner.type("reset").contains("Your prediction is taken back, too."))
        #expect(learner.type("answer").contains("Which size will the cup have?"))
        learner.type("answer medium", Self.cup)
        #expect(learner.labSession.progress.understanding?.understood == 1)
    }

    @Test("a right answer still counts after `undo` reverts the step that preceded the question")
    func rightAnswerStays() throws {
        let learner = try Learner()
        learner.type(Self.tea, "answer medium", Self.cup, "undo", "undo")
        #expect(learner.labSession.progress.understanding?.understood == 1)
        learner.type(Self.tea, "answer small")
        #expect(learner.type("answer medium").contains("is noted and stays"))
        #expect(learner.type(Self.cup).contains("your first try"))
        #expect(learner.graded.map(\.understanding?.understood) == [1, nil])
    }

    @Test(
        "an answer is compared with the value in the learner's cluster",
        arguments: [("server6-node2", "192.168.2.205"), ("server5-node1", "192.168.2.206")])
    func ownCluster(_ cordoned: String, _ address: String) throws {
        let learner = try Learner()
        learner.type("kubectl cordon " + cordoned, "skip", "skip", "skip")
        #expect(learner.type("answer " + address).contains("Right."))
    }

    @Test(
        "questions and hints do not change the points, and the teacher sees them in a proof",
        arguments: Language.allCases)
    func score(_ language: Language) throws {
        let learner = try Learner(language)
        learner.type("hint", "hint", "draw", "why", Self.tea, "answer medium", Self.cup)
        learner.type("answer yes", "kubectl cordon server5-node1", Self.waiter)
        learner.type("kubectl label pod waiter a=b", "answer #3 192.168.2.206", "undo")
        learner.type(
            "kubectl exec -it waiter -- sh", "hint", "exit", "undo",
            "kubectl exec -it waiter -- sh", "env", "exit")
        learner.type("skip", "answer no", "answer", "answer yes")
        let score = Understanding(understood: 3, questions: 4, hints: 3)
        #expect(learner.labSession.progress.understanding == score)
        let verdicts = learner.graded
        #expect(verdicts.map(\.points) == [8, 8])
        #expect(verdicts.map(\.understanding) == [score, nil])
        let row = GradeReport.Row(
            ReceivedHandIn(learner: "ann", path: "a", lab: "1"), verdicts[0])
        #expect(
            GradeFormat.table.text(GradeReport(rows: [row]), Texts(.english)).contains(
                "understood 3 of 4, 3 hints"))
        #expect(
            GradeFormat.csv.text(GradeReport(rows: [row]), Texts(.english)).contains(",3,4,3,"))
        #expect(
            try ProgressBook(parsing: learner.labSession.progress.book.rendered).understood(
                in: learner.lab) == 3)
    }

    @Test(
        "optional steps open after the lab is done, support `hint` and `reset`, and earn no points")
    func optional() throws {
        let learner = try Learner()
        #expect(learner.type("optional").contains("open when the lab is done"))
        for _ in learner.lab.steps.dropLast() { learner.type("skip") }
        #expect(
            learner.type("kubectl create configmap bill", "check").contains(
                "2 more steps without points"))
        #expect(learner.type("optional", "hint").contains("hint: Which command created the tea?"))
        #expect(
            learner.type("kubectl create configmap milk").contains("optional: milk is finished"))
        #expect(
            learner.type("kubectl create configmap salt", "reset").contains(
                "back at the start of step \"Sugar\""))
        #expect(learner.type("skip").contains("the optional steps are done"))
        let points = learner.labSession.progress.book.points(of: learner.lab)
        let verdicts = learner.graded
        #expect(verdicts.allSatisfy { $0.outcome == .passed && $0.points == points })
        #expect(verdicts[0].understanding?.hints == 0)
    }
}
