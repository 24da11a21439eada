import Session
import Simulation
import Testing
import Transcript

@testable import Labs

/// A cluster that has just what a test says.
private struct FakeView: ClusterView {
    var values: [String: String] = [:]
    var states: Set<String> = []

    func value(of reference: FieldReference) -> String? { values[reference.source] }

    func holds(_ condition: StateCondition) -> ConditionOutcome {
        states.contains(condition.description) ? .holds : .differs("\(condition)")
    }
}

/// A cluster in which nothing holds, and which notes what it is asked.
private final class EmptyView: ClusterView {
    private(set) var asked: [String] = []

    func value(of reference: FieldReference) -> String? { nil }

    func holds(_ condition: StateCondition) -> ConditionOutcome {
        asked.append(condition.description)
        return .differs("there is nothing")
    }
}

@Suite("Goals of a step")
struct GoalTests {
    private static let lab = """
        title: A sample
        format: 2
        seed: 7
        points: 5

        ```step create
        do: Create the pod web.
        goal: pod/web is Running
        ```
        ```step address
        do: Find its address.
        goal: seen ${pod/web .status.podIP}
        goal: seen 8192
        missing: You have not seen the limit.
        ```

        """
    private static let view = FakeView(
        values: ["pod/web .status.podIP": "10.244.1.3"], states: ["pod/web is Running"])

    private func lab() throws -> Lab {
        try LabParser.parse(
            Self.lab, file: "lab.md", name: "09-sample", transcript: Transcript())
    }

    private func command(_ line: String, at prompt: String = "[root@m ~]$ ") -> Transcript.Command {
        Transcript.Command(prompt: Prompt(terminal: "", text: prompt), input: [line])
    }

    @Test("a fact is shown by any line that has its words, each by itself")
    func words() {
        let address = ["10.244.1.3"]
        for line in [
            "10.244.1.3", "POD_IP=10.244.1.3", "\"podIP\": \"10.244.1.3\",",
            "web   1/1   Running   0   9s   10.244.1.3   node", "http://10.244.1.3:80/.",
        ] {
            #expect(Fact.shows(line, address), "\(line)")
        }
        for line in ["10.244.1.30", "110.244.1.3", "10.244.1.3.4", "", "10.244.1"] {
            #expect(!Fact.shows(line, address), "\(line)")
        }
        #expect(Fact.shows("pod/web-5d4f created", ["pod/web-5d4f"]))
        #expect(!Fact.shows("pod/web-5d4f created", ["web"]))
        #expect(Fact.shows("{\"kind\":\"Status\"}", ["\"kind\":", "\"Status\""]))
        #expect(!Fact.shows("b a", ["a", "b"]))
    }

    @Test(
        "whatever command shows it counts",
        arguments: [
            "kubectl exec web -- env | grep POD", "printenv POD_IP X", "echo $POD_IP",
            "echo the limit is ${LIMIT}", "kubectl get po web -o yaml", "cat notes.txt",
            "echo $((KIB * 1024))", "echo $(cat /etc/x)",
            "kubectl get po -o wide | grep 10.244.1.3",
            "awk '{print $2}' notes.txt", "rev < notes.txt", "sleep 5", "grep -r POD",
            "echo ---; kubectl get po -o wide | awk '{print $6}'", "sh -c 'head -n 3 notes.txt'",
            "echo $POD_IP | rev | rev > a; cat a", "echo x | rev > a; env > a; cat a",
        ])
    func shown(by line: String) throws {
        var tracker = GoalTracker(try lab())
        tracker.finishStep(in: Self.view)
        #expect(tracker.openFacts.count == 2)
        let hasSeen = tracker.take(
            command(line), output: ["a=10.244.1.3", "b=8192"], in: Self.view)
        #expect(hasSeen && tracker.openFacts.isEmpty)
    }

    @Test(
        "what the learner typed or wrote does not count",
        arguments: [
            ["echo 8192"], ["echo 81\"\"92"], ["printf '%s' 8192"], ["echo 8192 > a", "cat a"],
            ["cat <<E\n8192\nE"], ["echo $((8191 + 1))"], ["seq 9000"], ["x=81; echo ${x}92"],
            ["echo {8000..9000}"], ["printf '\\x38192'"], ["read y", "echo $y"],
            ["kubectl create cm a --from-literal=b=8192", "kubectl get cm a -o yaml"],
            ["export LIMIT=8192", "echo $LIMIT"],
            ["awk 'BEGIN{print 2^13}'"], ["awk -v n=13 'BEGIN{print 2^n}' web.yaml"],
            ["echo 2918 | rev"], ["rev <<E\n2918\nE"], ["sh -c 'echo 2918 | rev'"],
            ["(echo 7081 | tr 7081 8192)"], ["echo $(awk 'BEGIN{print 2^13}')"],
            ["echo 2918 | rev > a; cat a"], ["seq 9000 > /tmp/a", "tail /tmp/a"],
            ["echo 2918 | rev | tee a", "cp a b", "grep 8 b"], ["echo $((8191 + 1)) > a", "cat a"],
            ["echo 2918 | rev > a", "sh -c 'cat a'"],
        ])
    func typed(_ lines: [String]) throws {
        var tracker = GoalTracker(try lab())
        tracker.finishStep(in: Self.view)
        for (index, line) in lines.enumerated() {
            var typed = command("")
            typed.input = line.split(separator: "\n").map(String.init)
            _ = tracker.take(typed, output: index == lines.count - 1 ? ["8192"] : [], in: Self.view)
        }
        #expect(tracker.openFacts.map(\.text).contains("8192"))
        // It can still be found where it comes from.
        _ = tracker.take(command("printenv X", at: "/ # "), output: ["8192"], in: Self.view)
        #expect(!tracker.openFacts.map(\.text).contains("8192"))
        var inside = GoalTracker(try lab())
        inside.finishStep(in: Self.view)
        _ = inside.take(command("echo 8192", at: "/ # "), output: ["8192"], in: Self.view)
        #expect(inside.openFacts.count == 2)
        _ = inside.take(command("printenv X", at: "/ # "), output: ["8192"], in: Self.view)
        #expect(inside.openFacts.count == 1)
        var written = GoalTracker(try lab())
        written.finishStep(in: Self.view)
        _ = written.take(command("vi a"), output: [], written: ["limit\n8192\n"], in: Self.view)
        _ = written.take(command("cat a"), output: ["limit", "8192"], in: Self.view)
        #expect(written.openFacts.count == 2)
    }

    @Test("a file of the lab that was typed again is not the learner's own text")
    func retyped() throws {
        var lab = try lab()
        lab.files = ["web.yaml": Array("limit:\n  memory: 8192\n".utf8)]
        var tracker = GoalTracker(lab)
        tracker.finishStep(in: Self.view)
        _ = tracker.take(
            command("vi web.yaml"), output: [], written: ["limit:\n  memory: 8192\n"], in: Self.view
        )
        _ = tracker.take(command("kubectl exec web -- env"), output: ["A=8192"], in: Self.view)
        #expect(!tracker.openFacts.map(\.text).contains("8192"))
    }

    @Test("what is shown while a step waits for a state counts for the next step")
    func early() throws {
        var tracker = GoalTracker(try lab())
        #expect(tracker.openFacts.isEmpty)
        _ = tracker.take(command("env"), output: ["10.244.1.3"], in: Self.view)
        tracker.finishStep(in: Self.view)
        #expect(tracker.openFacts.map(\.text) == ["8192"])
    }

    @Test("an address that the cluster no longer has does not count")
    func present() throws {
        var tracker = GoalTracker(try lab())
        tracker.finishStep(in: Self.view)
        var view = Self.view
        view.values = ["pod/web .status.podIP": "10.244.1.4"]
        _ = tracker.take(command("env"), output: ["10.244.1.3"], in: view)
        #expect(tracker.openFacts.count == 2)
        _ = tracker.take(command("env"), output: ["10.244.1.4"], in: view)
        #expect(tracker.openFacts.count == 1)
    }

    @Test("goals that are open are told in words")
    func open() throws {
        let lab = try lab()
        let goals = OpenGoals(
            lab.steps[1], facts: lab.facts(of: lab.steps[1]), in: Self.view, Texts(.english))
        #expect(
            goals.sentences == [
                "not on the screen yet: .status.podIP of pod/web", "You have not seen the limit.",
            ])
    }

    @Test("each goal is checked once after a command, and none in a pod that does not run")
    func checksOnce() throws {
        let text = Self.lab.replacing(
            "goal: pod/web is Running",
            with: """
                goal: pod/web is Running
                goal: `kubectl exec web -- env` shows TEAM
                goal: pod/db is Running
                """)
        let lab = try LabParser.parse(
            text, file: "lab.md", name: "09-sample", transcript: Transcript())
        let (progress, view) = (LabProgress(Simulation(seed: 1)), EmptyView())
        progress.open(lab)
        #expect(progress.settle(Texts(.english), in: view).isEmpty)
        #expect(view.asked == ["pod/web is Running", "pod/db is Running"])
    }

    @Test("a reference is read, written and matched with what the cluster has")
    func references() throws {
        let line = "web ${pod/coredns in kube-system .status.podIP} ${:age}"
        let references = FieldReference.references(in: [line])
        #expect(references.map(\.source) == ["pod/coredns in kube-system .status.podIP"])
        let pattern = try LinePattern(line)
        var bindings: [String: String] = [:]
        #expect(!pattern.matches("web 10.244.1.2 9s", &bindings))
        bindings["pod/coredns in kube-system .status.podIP"] = "10.244.1.2"
        #expect(pattern.matches("web 10.244.1.2 9s", &bindings))
        #expect(!pattern.matches("web 10.244.1.3 9s", &bindings))
        #expect(pattern.holes.map(\.source).joined(separator: " ") == String(line.dropFirst(4)))
    }
}
