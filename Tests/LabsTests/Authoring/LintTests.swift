import LabTestSupport
import Phrases
@testable import Authoring
import Foundation
import Session
import Synchronization
import TestSupport
import Testing
import Transcript

@testable import Labs
@testable import Simulation

/// A small lab with a transcript and a translation, written to a separate folder.
private struct ExampleLab: ~Copyable {
    let root = FileManager.default.temporaryDirectory.path + "/labs-" + UUID().uuidString

    /// Writes the lab, and replaces `old` with `new` in the file whose name ends in `file` (by default, in all files).
    init(changing file: String = "", _ old: String = "", to new: String = "") throws {
        for (name, contents) in try Self.files() {
            let path = root + "/" + name
            let folder = URL(fileURLWithPath: path).deletingLastPathComponent()
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
            var text = contents
            if name.hasSuffix(file), !old.isEmpty {
                if !file.isEmpty { try #require(text.contains(old)) }
                text = text.replacing(old, with: new)
            }
            try Data(text.utf8).write(to: URL(fileURLWithPath: path))
        }
    }

    deinit { try? FileManager.default.removeItem(atPath: root) }

    private var library: LabLibrary { LabLibrary(root: root, language: .english) }

    func lab() throws -> Lab { try library.lab("90") }

    func findings(rehearsals: Int = 1) throws -> [LintFinding] {
        try LabLint(library: library, texts: Texts(.english), rehearsals: rehearsals)
            .findings(for: "90")
    }

    static func files() throws -> [(name: String, contents: String)] {
        let folder = LabFolder(confinedTo: RealLab.root + "/Tests/LabsTests/testdata/prices")
        return try folder.files(below: "").map { ($0, try folder.text($0)) }
    }
}

@Suite("Lint", .contained)
struct LintTests {
    @Test(
        "a lab passes lint, and each automatic variation of its solution is graded correctly",
        arguments: RealLab.chosen.share)
    func realLabs(_ name: String) async throws {
        try await onOwnThread {
            let ended = try BuiltProgram.run(
                ["lint", name], environment: ["KUBARIUM_HOME": RealLab.root])
            // Ignore notes, such as those about a puzzle's search. They require no change.
            let lines = ended.output.split(separator: "\n").map(String.init)
            #expect(lines.filter { !$0.contains(": note: ") } == ["\(name): good"])
        }
    }

    @Test("lint shuts down the clusters on which it plays a lab")
    func shutsDown() throws {
        _ = try ExampleLab().findings()
        let left = try #require(SimulationScope.current).simulations.withLock { $0 }
        #expect(left.map(\.taskCount).reduce(0, +) == 0)
    }

    @Test("the texts of all labs pass lint")
    func texts() throws {
        let library = LabLibrary(root: RealLab.root, language: .english)
        let lint = LabLint(library: library, texts: Texts(.english))
        let findings = try library.labs().map(\.withOptionalSteps).flatMap(lint.textFindings)
        #expect(findings.isEmpty, "\(findings.map { "\n\($0)" }.joined())")
        let chinese = try LabLibrary(root: RealLab.root, language: .chinese).labs()
        #expect(chinese.allSatisfy { $0.file.hasSuffix("/lab.zh.md") })
    }

    @Test("the example lab passes lint")
    func example() throws {
        #expect(try ExampleLab.files().count == 4)
        #expect(try ExampleLab().findings(rehearsals: 2).map(\.description) == [])
    }

    @Test("a lab needs no translation")
    func withoutTranslation() throws {
        let lab = try ExampleLab()
        try FileManager.default.removeItem(atPath: lab.root + "/labs/90-prices/lab.zh.md")
        #expect(try lab.findings(rehearsals: 2).map(\.description) == [])
    }

    @Test(
        "lint reports an overly general placeholder, and an expected output that varies with the seed"
    )
    func transcript() throws {
        let lab = try ExampleLab(
            changing: "90-prices.txt", "  uid: ${:uid}", to: "  uid: 17\n...")
        let found = try lab.findings(rehearsals: 2)
        #expect(found.count(where: { $0.rule == .solution }) == 2)
        #expect(
            found.allSatisfy { $0.description.hasPrefix("transcripts/90-prices.txt:16: at seed ") },
            "\(found)")
        let wide = try ExampleLab(
            changing: "90-prices.txt", "=== create\n",
            to:
                "=== create\n[root@server4-master ~]$ kubectl get cm kube-root-ca.crt --no-headers\n"
                + "${:name}   ${:hash}     ${:name}\n")
        #expect(
            try wide.findings(rehearsals: 2).map(\.description) == [
                "transcripts/90-prices.txt:5: ${:hash} is always `1`: write that",
                "transcripts/90-prices.txt:5: ${:name} is always `kube-root-ca.crt`: write that",
                "transcripts/90-prices.txt:5: ${:name} is wider than needed: age fits",
            ])
    }

    @Test("lint reports an expected output of `clock`, because that output is never compared")
    func ownWords() throws {
        let lab = try ExampleLab(
            changing: "90-prices.txt", "=== create\n",
            to: "=== create\n[root@server4-master ~]$ clock advance 1m\n${:time} pace instant\n")
        let found = try lab.findings().map(\.description)
        #expect(
            found.contains {
                $0.hasPrefix("transcripts/90-prices.txt:4: this command's output is not judged")
            }, "\(found)")
    }

    @Test(
        "lint reports a step that needs no work, missing or unreachable hints, and a mismatched translation"
    )
    func labFile() throws {
        let lab = try ExampleLab(
            changing: "lab.md",
            "goal: configmap/prices has {.data.tea} = 12\nname: Tea costs 12\nhint: A Config",
            to:
                "goal: configmap/kube-root-ca.crt is there\nname: A\nhint when configmap/price is there: A"
        )
        #expect(
            try lab.findings().map(\.description) == [
                "labs/90-prices/lab.md:22: the check holds before anything is done: "
                    + "configmap/kube-root-ca.crt is there",
                "labs/90-prices/lab.md:22: the step exercise needs the name kube-root-ca.crt, "
                    + "but no earlier text mentions it",
                "labs/90-prices/lab.md:22: the step exercise passes by itself: "
                    + "nothing in it must be done",
                "labs/90-prices/lab.md:27: this hint is never shown: no state of the step meets "
                    + "the condition configmap/price is there",
                "labs/90-prices/lab.zh.md:22: the step exercise has other goal here than in lab.md",
                "labs/90-prices/lab.zh.md:22: the step exercise has other hint here than in lab.md",
            ])
    }

    @Test(
        "lint reports a name that a goal requires but the task does not mention")
    func names() throws {
        let lab = try ExampleLab(changing: "lab.md", "ConfigMap `prices`, in", to: "ConfigMap, in")
        #expect(
            try lab.findings().map(\.description) == [
                "labs/90-prices/lab.md:22: the step exercise needs the name prices, "
                    + "but no earlier text mentions it"
            ])
        for (line, names) in [
            ("kubectl create configmap shop --from-literal=price=10", ["shop", "price=10"]),
            ("kubectl -n b run web --image=nginx", ["web"]), ("kubectl create -f web.yaml", []),
            ("kubectl label po web tier=x", ["tier=x"]), ("etcdctl put a b", ["a", "b"]),
        ] { #expect(NameLint.chosen(line) == names) }
    }

    @Test("a failing solution and an invalid file are reported")
    func solutionAndFile() throws {
        let lab = try ExampleLab(
            changing: "", "tea\":\"12", to: "tea\":\"13")
        let found = try lab.findings().map(\.description)
        #expect(found.count == 1)
        #expect(
            found.first == "labs/90-prices/lab.md:22: at seed 3: not met yet: "
                + "configmap/prices still has {.data.tea} = 13", "\(found)")
        let broken = try ExampleLab(changing: "shop.yaml", "kind: ConfigMap", to: "kind: ConfigMop")
        let messages = try broken.findings().map(\.description)
        #expect(
            messages.contains { $0.hasPrefix("labs/90-prices/shop.yaml:1: the server refuses it") },
            "\(messages)")
    }

    @Test("lint reports a lab whose steps have more points than the lab")
    func syntax() throws {
        let lab = try ExampleLab(changing: "lab.md", "points: 4", to: "points: 5")
        #expect(
            try lab.findings().map(\.description)
                == ["labs/90-prices/lab.md:1: the lab has 10 points, its steps have 11"])
    }

    @Test(
        "lint reports a guard on a field that has no value",
        arguments: [
            ("shop .metadata.uid", 0), ("shopp .metadata.uid", 1), ("shop .metadata.uuid", 1),
        ])
    func emptyGuard(reference: String, notes: Int) throws {
        let lab = try ExampleLab(
            changing: "lab.md", "name: Tea costs 12\n",
            to: "name: Tea costs 12\nkeep: ${configmap/\(reference)}\nname: shop stays\n")
        let found = try lab.findings().filter { $0.message.contains("has no value when") }
        #expect(found.map(\.rule) == Array(repeating: .remark, count: notes))
    }

    @Test(
        "lint reports a goal that the cluster already meets when the lab starts",
        arguments: [true, false])
    func start(_ held: Bool) throws {
        let lab = try ExampleLab().lab()
        var rehearsal = Rehearsal(seed: 3)
        rehearsal.steps = lab.steps.map { _ in
            Rehearsal.Step(heldAtStart: [held], heldBefore: [held])
        }
        let findings = StartLint(lab, rehearsal, Texts(.chinese)).findings
        #expect(findings.count == (held ? 3 : 0))
    }
}

@Suite("Bless", .contained)
struct BlessTests {
    @Test(
        "updating a transcript rewrites outdated outputs, and keeps placeholders that still match")
    func rewrites() throws {
        let lab = try SampleLab.lab()
        let truth = try Transcript(
            parsing: SampleLab.session.replacing("4711", with: "4712")
                .replacing("Running   0  ", with: "Pending   1  ")
                .replacing("kind: Pod", with: "apiVersion: v1\nkind: Pod"))
        let console = ScriptedConsole(truth)
        let blessed = LabBless(lab, transcriptText: SampleLab.transcript).blessed { _ in console }
        #expect(
            blessed
                == SampleLab.transcript.replacing("Running   0  ", with: "Pending   1  ")
                .replacing("kind: Pod", with: "apiVersion: v1\nkind: Pod"))
    }

    @Test("updating a transcript that still matches changes no byte")
    func keeps() throws {
        let console = ScriptedConsole(try Transcript(parsing: SampleLab.session))
        let blessed = LabBless(try SampleLab.lab(), transcriptText: SampleLab.transcript)
            .blessed { _ in console }
        #expect(blessed == SampleLab.transcript)
    }

    @Test("updating an expected JSON output keeps its placeholders and its `...` entries")
    func json() {
        let expected = ["{", #""a": "${:rv}", "b": "x", "in": [{"n": "1", "...": "..."}]"#, "}"]
        let output = [#"{"a":"7","b":"y","c":true,"in":[{"n":"2","m":"3"}]}"#]
        #expect(
            JSONRepair(expected).repaired(to: output)?.joined(separator: "\n") == """
                {
                  "a": "${:rv}",
                  "b": "y",
                  "c": true,
                  "in": [
                    {
                      "n": "2",
                      "...": "..."
                    }
                  ]
                }
                """)
        #expect(JSONRepair(expected).repaired(to: ["no json"]) == nil)
        let deep = ["{", #"    "a": "8","#, #"    "b": 2"#, "}"]
        #expect(
            JSONRepair(["{", #""a": "${:rv}""#, "}"]).repaired(to: deep) == [
                "{", #"    "a": "${:rv}","#, #"    "b": 2"#, "}",
            ])
    }
}
