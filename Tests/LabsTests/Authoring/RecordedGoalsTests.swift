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

@Suite("The goals that record takes from a session", .contained)
struct RecordedGoalsTests {
    private func record(_ lines: [String], editing texts: [String: [String]] = [:]) throws
        -> LabRecorder.Recording
    {
        let inputs = lines.map {
            TypedInput(
                instant: SimulatedInstant(secondsSinceEpoch: 0), terminal: "", key: .line($0),
                editorText: texts[$0])
        }
        return try LabRecorder(LabWorkbench(library: nil, texts: Texts(.english)), seed: 3)
            .record(inputs, name: "recorded")
    }

    @Test("recording a lab turns a file saved in an editor into a command of the solution")
    func editors() throws {
        let manifest = ["apiVersion: v1", "kind: ConfigMap", "metadata:", "  name: tea"]
        // Create the ConfigMap in a second session to learn its UID, which is the same in each
        // session with this seed. `kubectl edit` needs that UID in the edited text.
        let console = SessionConsole(
            try LabWorkbench(library: nil, texts: Texts(.english)).session(seed: 3, pace: .instant)
                .session)
        let stored = console.run(ConsoleCommand(input: ["kubectl create configmap tea -o yaml"]))
        let edited =
            stored.output.filter { !$0.contains("resourceVersion") } + ["data:", "  price: twelve"]
        let recording = try record(
            ["# Create tea.", "vi tea.yaml", "kubectl create -f tea.yaml"]
                + ["# Set its price.", "kubectl edit cm tea"],
            editing: ["vi tea.yaml": manifest, "kubectl edit cm tea": edited])
        #expect(recording.finding == nil)
        for line in [
            "cat > tea.yaml <<'END_OF_FILE'\n> apiVersion: v1",
            #"kubectl patch configmap tea --type=merge -p '{"data":{"price":"twelve"}}'"#,
            "Set its price. Use `price=twelve`.",
        ] { #expect(recording.markdown.contains(line), "\(recording.markdown)") }
    }

    @Test(
        "recording a lab gives the same hints and names wherever kubectl's namespace flag stands",
        arguments: ["kubectl -n shop %", "kubectl % -n shop", "kubectl --namespace=shop %"])
    func namespace(_ form: String) throws {
        let commands = ["create deploy oven --image=nginx", "rollout status deploy/oven"]
        let recording = try record(
            ["# Create shop.", "kubectl create ns shop", "# Run it."]
                + commands.map { form.replacing("%", with: $0) })
        #expect(recording.markdown.contains("uses `kubectl create`, `kubectl rollout`."))
        #expect(NameLint.chosen(form.replacing("%", with: commands[0])) == ["oven"])
        let lab = try LabParser.parse(
            recording.markdown, file: "lab.md", name: "09-a",
            transcript: Transcript())
        let variants = SolutionVariant.all(ofStep: 1, in: lab, view: try RealLab.console(lab))
            .map(\.name)
        #expect(!variants.isEmpty && !variants.contains { $0.contains("rollout status") })
    }

    @Test(
        "a `kept` or `may only` goal is refused if it names an unknown field, verb or resource",
        arguments: [
            "deployment/a kept {.status.replicaz} <= 5 since {.spec.template}",
            "user/bob may only get,lst pods", "user/bob may only get pod",
        ])
    func typingErrors(_ goal: String) {
        let text = "title: T\nformat: 3\nseed: 3\npoints: 1\n\n```step a\ngoal: \(goal)\n```\n"
        #expect(throws: LabError.self) {
            try LabParser.parse(text, file: "lab.md", name: "09-a", transcript: Transcript())
        }
    }
}
