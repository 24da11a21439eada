import Phrases
import Session
import Simulation
import TestSupport
import Testing
import Transcript
import Tutor

@testable import Authoring
@testable import Labs

@Suite("The goals that record takes from a session", .contained)
struct RecordedGoalsTests {
    private func record(_ lines: [String]) throws -> LabRecorder.Recording {
        let inputs = lines.map {
            TypedInput(
                instant: SimulatedInstant(secondsSinceEpoch: 0), terminal: "", key: .line($0))
        }
        return try LabRecorder(LabWorkbench(library: nil, texts: Texts(.english)), seed: 3)
            .record(inputs, name: "recorded")
    }

    @Test("they name what each step changed, and no program's wording")
    func goals() throws {
        let lines = [
            "# Create web.", "kubectl create deployment web --image=nginx:1.25", "# Scale it.",
            "kubectl scale deployment web --replicas=3; kubectl rollout status deployment web",
            "# Expose it.", "kubectl expose deployment web --port=80", "# Delete the Service.",
            "kubectl delete service web",
        ]
        let recording = try record(lines)
        for goal in [
            "deployment/web runs nginx:1.25", "{.spec.replicas} = 3", "{.spec.selector.app} = web",
            "service/web is gone",
        ] { #expect(recording.markdown.contains(goal), "\(goal)") }
        #expect(
            !recording.markdown.contains("goal: seen") && !recording.markdown.contains(".name}"))
    }

    @Test("they demand a rollout that the author has waited for, unless the step begins another")
    func rollout() throws {
        let status = "kubectl rollout status deploy/oven"
        let recording = try record([
            "# Create oven.", "kubectl create deploy oven --image=nginx:1.27", status,
            "# Update it.", "kubectl set image deploy/oven nginx=nginx:1.28", status,
            "# Update it twice.", "kubectl set env deploy/oven HEAT=9", status,
            "kubectl set image deploy/oven nginx=ngimx",
        ])
        let goal =
            "goal: `kubectl rollout status deployment oven -n default --watch=false` prints *successfully rolled out"
        let steps = recording.markdown.split(separator: "```step ").dropFirst()
        #expect(recording.finding == nil)
        #expect(steps.map { $0.contains(goal) } == [true, true, false])
    }

    @Test(
        "a recording has the same hints and names wherever kubectl's namespace stands, and lint does not leave out its wait",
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
            transcript: Transcript(parsing: recording.transcript))
        let variants = SolutionVariant.all(ofStep: 1, in: lab).map(\.name)
        #expect(!variants.isEmpty && !variants.contains { $0.contains("rollout status") })
    }

    @Test("the recorder writes ... for the output of clock, as lint demands")
    func clock() throws {
        let recording = try record(["# Create tea.", "clock advance 40s", "kubectl create cm tea"])
        let commands = try Transcript(parsing: recording.transcript).commands
        #expect(recording.finding == nil)
        #expect(commands.map(\.output) == [["..."], ["configmap/tea created"]])
    }

    @Test("they name the value that a task asks for, and the recorder says where it has guessed")
    func values() throws {
        let lines = [
            "# Prepare.", "kubectl run tea --image=nginx",
            "kubectl wait --for=condition=Ready pod/tea",
            "kubectl create service clusterip kiosk --tcp=80",
            "kubectl create cm menu --from-literal=price=12",
            "# Find out on which node it runs.", "kubectl get pod tea -o wide",
            "# Find the address of the Service.", "kubectl get svc kiosk", "# Find the price.",
            "kubectl get cm menu -o yaml", "# Try to read a Secret as bob.",
            "kubectl get secrets --as=bob",
            "# Look at the pod.", "kubectl get pod tea",
        ]
        let recording = try record(lines)
        for goal in [
            "find ${pod/tea .spec.nodeName}", "find ${service/kiosk .spec.clusterIP}",
            "find ${configmap/menu .data.price}",
            "did request verb=list resource=secrets status=403",
        ] { #expect(recording.markdown.contains("goal: " + goal), "\(recording.markdown)") }
        #expect(recording.markdown.ranges(of: "guessed: yes").count == 1)
        #expect(
            recording.remarks.count == 1
                && recording.remarks[0].contains("guess a goal of step look-pod"))
    }

    @Test(
        "a restriction under a name that does not exist is refused",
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
