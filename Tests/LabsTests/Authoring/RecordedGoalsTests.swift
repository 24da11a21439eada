import LabTestSupport
import Phrases
import Session
import Simulation
import TestSupport
import Testing
import Transcript
@testable import Tutor

@testable import Authoring
@testable import Labs

@Suite("The goals that `record` derives from a session", .contained)
struct RecordedGoalsTests {
    @Test("saving a file in an editor and using `kubectl edit` are recorded as solution commands")
    func editors() throws {
        let console = SessionConsole(
            try LabWorkbench(library: nil, texts: Texts(.english)).session(seed: 3, pace: .instant)
                .session)
        func solution(of line: String, saving text: [String]) -> [String] {
            let result = console.run(ConsoleCommand(input: [line], editorText: text))
            let command = ConsoleCommand(input: [line]).asTyped(in: Lab.Step(name: "a", line: 1))
            return RecordedCommand(command, result, written: text, in: console.session).solution
        }
        let manifest = ["apiVersion: v1", "kind: ConfigMap", "metadata:", "  name: tea"]
        #expect(
            solution(of: "vi tea.yaml", saving: manifest)
                == ["cat > tea.yaml <<'END_OF_FILE'"] + manifest + ["END_OF_FILE"])
        let stored = console.run(ConsoleCommand(input: ["kubectl create -f tea.yaml -o yaml"]))
        #expect(
            solution(
                of: "kubectl edit cm tea", saving: stored.output + ["data:", "  price: twelve"])
                == [#"kubectl patch configmap tea --type=merge -p '{"data":{"price":"twelve"}}'"#])
    }

    @Test(
        "lint finds the same names and variants wherever kubectl's namespace flag stands",
        arguments: ["kubectl -n shop %", "kubectl % -n shop", "kubectl --namespace=shop %"])
    func namespace(_ form: String) throws {
        let commands = ["create deploy oven --image=nginx", "rollout status deploy/oven"].map {
            form.replacing("%", with: $0)
        }
        #expect(NameLint.chosen(commands[0]) == ["oven"])
        let text =
            ["# T", "## Run", "**Do:** Run it.", "```goals", "goal: deploy/oven is there", "```"]
            + ["```solution"] + commands + ["```"]
        let lab = try LabParser.parse(
            text.joined(separator: "\n"), file: "lab.md", name: "09-a", transcript: Transcript())
        let variants = SolutionVariant.all(ofStep: 0, in: lab, view: try RealLab.console(lab))
            .map(\.name)
        #expect(!variants.isEmpty && !variants.contains { $0.contains("rollout status") })
    }

    @Test(
        "a `kept`, `sets` or `may only` goal is refused if it names an unknown field, verb or resource",
        arguments: [
            "deployment/a kept {.status.replicaz} <= 5 since {.spec.template}",
            "user/bob may only get,lst pods", "user/bob may only get pod",
            "deployment/a sets spec.replicaz to 5",
        ])
    func typingErrors(_ goal: String) {
        let text = "title: T\nformat: 3\nseed: 3\npoints: 1\n\n```step a\ngoal: \(goal)\n```\n"
        #expect(throws: LabError.self) {
            try LabParser.parse(text, file: "lab.md", name: "09-a", transcript: Transcript())
        }
    }
}
