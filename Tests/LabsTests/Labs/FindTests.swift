import LabTestSupport
import Labs
import Session
import TestSupport
import Testing
import Tutor
import Userland

@Suite("The rule for find", .contained)
struct FindTests {
    private static let phase =
        "goal: find Active\nfrom: did request resource=namespaces\nname: Find the phase"
    private static let request = "is in that output"

    @Test(
        "a `find` goal is met when the learner decodes the value from the cluster's output",
        arguments: [true, false])
    func decoded(hasSource: Bool) throws {
        let open = try OpenLab(
            "goal: secret/db is there",
            "goal: find jasmine-4711"
                + (hasSource ? "\nfrom: did request verb=get resource=secrets" : ""))
        let decode = "echo amFzbWluZS00NzExCg== | base64 -d"
        open.window.type(
            "echo jasmine-4711 > p; kubectl create secret generic db --from-file=p", decode,
            "kubectl get secret db -o yaml")
        #expect(open.step == "s2")
        open.window.type(decode)
        #expect(open.points == 2)
    }

    @Test("a `find` goal is met by a value from a file that has no final newline")
    func withoutLineEnd() throws {
        let open = try OpenLab("goal: find green\nfrom: did read path=/root/theme")
        open.window.type(
            "kubectl create cm a --from-literal=b=green",
            "kubectl get cm a -o jsonpath={.data.b} > theme", "cat theme | cat")
        #expect(open.points == 1)
    }

    @Test("one saved reply meets both a `find` goal and the `then:` goal that follows it")
    func savedReply() throws {
        let source = "\nfrom: did run command=explain\n"
        let open = try OpenLab("goal: find completions" + source + "then: find integer" + source)
        open.window.type("kubectl explain job.spec > f", "grep 'completions.<' f")
        #expect(open.points == 1)
    }

    @Test("a `then:` goal needs a request that is sent after the preceding goal's change")
    func earlyLook() throws {
        let open = try OpenLab(
            "goal: configmap/a is there\nthen: find Active\nfrom: did request resource=namespaces")
        open.window.type("kubectl get ns | tee f", "kubectl create cm a", "cat f", "answer Active")
        #expect(open.step == "s1")
        open.window.type("kubectl get ns")
        #expect(open.points == 1)
    }

    @Test(
        "a small number that is in no reply meets a goal only through `answer`, not through unrelated output"
    )
    func counted() throws {
        let open = try OpenLab("goal: find 4\nfrom: did request resource=namespaces")
        open.window.type("answer 4", "kubectl get ns -o name", "seq 5")
        #expect(open.step == "s1")
        open.window.type("answer 4")
        #expect(open.points == 1)
    }

    @Test(
        "if a goal's value was in one of many output lines, Kubarium quotes that line",
        arguments: [
            ("kubectl get ns default -o yaml", "phase: Active"), ("kubectl get ns default", nil),
            ("kubectl get ns -o json | jq -c .items[:3]", #""phase":"Active""#),
        ] as [(String, String?)])
    func quotation(_ command: String, _ quoted: String?) throws {
        let open = try OpenLab(Self.phase)
        open.window.host.columns = 100
        let line = open.window.type(command).split(separator: "\n").first { $0.contains("Found: ") }
        #expect(open.points == 1)
        #expect(quoted.map { line?.contains($0) == true } ?? (line == nil))
    }

    @Test(
        "if the output is longer than a screen, the learner must filter it or type the value with `answer`",
        arguments: ["answer Active", "kubectl get ns -o yaml | grep phase"])
    func longOutput(_ next: String) throws {
        let open = try OpenLab(Self.phase)
        #expect(open.window.type("kubectl get ns -o yaml").contains(Self.request))
        #expect(!open.window.type("kubectl get ns -o yaml").contains(Self.request))
        #expect(open.step == "s1")
        open.window.type(next)
        #expect(open.points == 1)
    }

    @Test(
        "a single line longer than a screen is treated as long output by a `find` goal, but not by a `seen` goal"
    )
    func longLine() throws {
        let command = "kubectl get --raw /openapi/v3/apis/batch/v1"
        let open = try OpenLab(
            "goal: seen replaceBatchV1NamespacedJob", "goal: find replaceBatchV1NamespacedJob")
        open.window.type(command)
        #expect(open.window.type(command).contains(Self.request) && open.step == "s2")
    }

    @Test("if a value appeared only in an editor, the learner must type it with `answer`")
    func editor() throws {
        let open = try OpenLab(Self.phase)
        open.window.host.editor = { $0.contents }
        #expect(open.window.type("kubectl edit ns default").contains(Self.request))
        open.window.type("answer Active")
        #expect(open.points == 1)
    }

    @Test("`skip` also types `answer` if the solution prints more than a screen")
    func skip() throws {
        let open = try OpenLab(Self.phase + "\nsolution: kubectl get ns -o yaml", Self.phase)
        #expect(open.window.type("skip").contains(Self.request) && open.step == "s2")
        open.window.type("kubectl get ns default")
        #expect(open.step == nil && open.points == 1)
    }
}
