import LabTestSupport
import Phrases
@testable import Tutor
import Session
import Simulation
import TestSupport
import Testing
import Transcript

@testable import Labs

/// A fake cluster that has only the values and states that a test gives it.
private struct FakeView: ClusterView {
    var values: [String: String] = [:]
    var states: Set<String> = []

    func value(of reference: FieldReference) -> String? { values[reference.source] }

    func holds(_ condition: StateCondition) -> ConditionOutcome {
        states.contains(condition.description) ? .holds : .differs("\(condition)")
    }
}

/// A fake cluster in which no condition holds. It records the conditions that are checked.
private final class EmptyView: ClusterView {
    private(set) var asked: [String] = []

    func value(of reference: FieldReference) -> String? { nil }

    func holds(_ condition: StateCondition) -> ConditionOutcome {
        asked.append(condition.description)
        return .differs("there is nothing")
    }
}

@Suite("Goals of a step", .contained)
struct ShownFactTests {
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

    @Test(
        "a goal on output is met by any line that contains the expected words, whole and in order"
    )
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

    /// A scorecard at the step `address`.
    private func scorecard(files: [String: [UInt8]] = [:]) throws -> Scorecard {
        var lab = try lab()
        lab.files = files
        var scorecard = Scorecard(lab)
        scorecard.finishStep(in: Self.view)
        return scorecard
    }

    /// Types `lines`, and returns whether they meet lab 3's goal of showing the pod's memory limit.
    private func showLimit(_ lines: [String], on console: SessionConsole) throws -> Bool {
        var scorecard = try scorecard()
        var output: [String] = []
        for line in lines {
            var typed = command("")
            typed.input = line.split(separator: "\n").map(String.init)
            let result = console.run(ConsoleCommand(input: typed.input))
            scorecard.observe(typed, result, in: Self.view)
            output = result.output
        }
        #expect(output.contains { Fact.shows($0, ["8192"]) }, "\(lines) show \(output)")
        return !scorecard.openFacts.map(\.text).contains("8192")
    }

    private func consoleWithPod() throws -> SessionConsole {
        let console = try RealLab.console(RealLab.lab("03-downward-env"))
        _ = console.run(ConsoleCommand(input: ["kubectl create -f dow.yaml; sleep 20"]))
        return console
    }

    @Test("a goal on output is met by any command that shows the text")
    func shown() throws {
        let console = try consoleWithPod()
        let env = "kubectl exec downward -- env"
        let name = "CONTAINER_MEMORY_LIMIT_KIBIBYTES"
        for lines in [
            [env], ["\(env); echo $?"], ["k -n default exec downward -- printenv \(name) | cat"],
            ["\(env) | grep 8192"], ["OUT=$(\(env)); echo \"$OUT\""],
            ["OUT=$(\(env))", "echo $OUT"],
            ["\(env) > a", "cp a b", "awk -F= '{print $2}' b"], ["\(env) | rev | rev"],
            ["\(env) | while read line; do echo $line; done"], ["\(env) | xargs echo"],
            ["kubectl exec downward -- sh -c 'env | grep 8192'"],
            ["echo 8192 > a", env], ["export PATH=$PATH:~/bin", "env | grep PATH=", env],
            ["kubectl exec -it downward -- sh", "echo 8192", "echo $\(name)"],
        ] {
            #expect(try showLimit(lines, on: console), "\(lines)")
        }
    }

    @Test("text that the learner typed, wrote or computed does not meet a goal on output")
    func typed() throws {
        let console = try consoleWithPod()
        for lines in [
            ["echo 8192"], ["echo 81\"\"92"], ["printf '%s' 8192"], ["echo 8192 > a", "cat a"],
            ["cat <<E\n8192\nE"], ["echo $((8191 + 1))"], ["seq 9000"], ["x=81; echo ${x}92"],
            ["echo {8000..9000}"], ["echo 2918 | { read y; echo $y | rev; }"], ["8192"],
            ["cat 8192"],
            ["kubectl create cm a --from-literal=b=8192", "kubectl get cm a -o yaml"],
            ["export LIMIT=8192", "env"], ["awk 'BEGIN{print 2^13}'"], ["rev <<E\n2918\nE"],
            ["sh -c 'echo 2918 | rev'"], ["echo $(awk 'BEGIN{print 2^13}')"],
            ["echo 2918 | rev | tee a", "cp a b", "grep 8 b"],
            ["echo 2918 | rev > a", "sh -c 'cat a'"],
            ["kubectl get ns; echo 2918 | rev"], ["kubectl get ns | sed 's/.*/8192/'"],
            ["kubectl exec downward -- echo 81''92"], ["f() { echo $1 | rev; }", "f 2918"],
            ["alias kubectl='echo 2918 | rev #'", "kubectl get po"],
        ] {
            #expect(try !showLimit(lines, on: console), "\(lines)")
        }
    }

    @Test(
        "text in an editor counts as typed by the learner, unless the text is a file of the lab",
        arguments: [true, false])
    func written(isOfLab: Bool) throws {
        let text = "limit:\n  memory: 8192\n"
        var scorecard = try scorecard(files: isOfLab ? ["web.yaml": Array(text.utf8)] : [:])
        scorecard.observe(command("vi web.yaml"), ConsoleResult(), written: [text], in: Self.view)
        scorecard.observe(command("cat web.yaml"), ConsoleResult(output: ["A=8192"]), in: Self.view)
        #expect(scorecard.openFacts.count == (isOfLab ? 1 : 2))
    }

    @Test("output from a step that has no output goals can meet the goals of the next step")
    func early() throws {
        var scorecard = Scorecard(try lab())
        #expect(scorecard.openFacts.isEmpty)
        scorecard.observe(command("env"), ConsoleResult(output: ["10.244.1.3"]), in: Self.view)
        scorecard.finishStep(in: Self.view)
        #expect(scorecard.openFacts.map(\.text) == ["8192"])
    }

    @Test("a learner may work two steps ahead, but each command counts for only one step")
    func twoAhead() throws {
        let more = "```step again\ngoal: seen 8192\ngoal: seen 4096\n```\n"
        var scorecard = Scorecard(
            try LabParser.parse(
                Self.lab + more, file: "lab.md", name: "09-sample", transcript: Transcript()))
        for output in [["10.244.1.3", "8192"], ["4096"]] {
            scorecard.observe(command("env"), ConsoleResult(output: output), in: Self.view)
        }
        scorecard.finishStep(in: Self.view)
        #expect(scorecard.openFacts.isEmpty)
        scorecard.finishStep(in: Self.view)
        #expect(scorecard.openFacts.map(\.text) == ["8192"])
    }

    @Test("an address that the cluster no longer has does not meet a goal")
    func present() throws {
        var scorecard = try scorecard()
        var view = Self.view
        view.values = ["pod/web .status.podIP": "10.244.1.4"]
        scorecard.observe(command("env"), ConsoleResult(output: ["10.244.1.3"]), in: view)
        #expect(scorecard.openFacts.count == 2)
        scorecard.observe(command("env"), ConsoleResult(output: ["10.244.1.4"]), in: view)
        #expect(scorecard.openFacts.count == 1)
    }

    @Test("unmet goals are described in plain sentences")
    func open() throws {
        let lab = try lab()
        let goals = OpenGoals(
            lab.steps[1], facts: lab.steps[1].facts, in: Self.view, Texts(.english))
        #expect(
            goals.sentences == [
                "not on the screen yet: .status.podIP of pod/web", "You have not seen the limit.",
            ])
    }

    @Test(
        "each goal is checked once after a command, and no check runs in a pod that is not running")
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
        let progress = LabProgress(Simulation(seed: 1))
        let view = EmptyView()
        progress.open(lab, in: view)
        #expect(progress.settle(Texts(.english), in: view).isEmpty)
        #expect(view.asked == ["pod/web is Running", "pod/db is Running"])
    }

    @Test(
        "a reference to an object's field is parsed, printed and matched against the cluster's value"
    )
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
