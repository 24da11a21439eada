import Session
import Simulation
import Synchronization
import Testing
import Transcript

@testable import Labs

@Suite("Console texts of a learner who types slowly")
struct SlowLearnerTests {
    private static let texts = Texts(.english)

    private final class Screen: Sendable { let text = Mutex("") }

    /// The screen and the proof of a session in which `lines`, or else the lab's solution, are typed with pauses.
    private func session(of lab: Lab, typing lines: [String]? = nil) throws -> (
        screen: String, proof: String
    ) {
        let screen = Screen()
        let labSession = try LabSession(
            LabWorkbench(library: nil, texts: Self.texts),
            recording: SessionRecording(seed: lab.seed, etcdMembers: lab.etcdMembers), known: lab
        ) { shown in
            switch shown {
            case .own(let text), .echo(let text, _): screen.text.withLock { $0 += text }
            case .output(let bytes):
                screen.text.withLock { $0 += String(decoding: bytes, as: UTF8.self) }
            }
        }
        /// Lets time pass as the prompt does, which announces a step as soon as it is done.
        func pause(seconds: Int, while isWaiting: () -> Bool = { true }) {
            for _ in 0..<seconds where isWaiting() {
                labSession.session.advance(until: { false }, limit: .nanoseconds(1_013_579_246))
                if labSession.isStepReached { labSession.glance() }
            }
        }
        _ = labSession.open(lab)
        for line in lines ?? [] {
            pause(seconds: 9)
            labSession.play(ConsoleCommand(terminal: "", input: [line]).asTyped(in: lab.steps[0]))
        }
        for (index, step) in lab.steps.enumerated() where lines == nil {
            for command in Solution(lab).commands(of: step) {
                pause(seconds: 3)
                labSession.play(command)
            }
            pause(seconds: 180) { labSession.progress.stepIndex == index }
        }
        pause(seconds: 9)
        return (screen.text.withLock(\.self), labSession.proof.rendered)
    }

    private func judge(_ text: String, _ lab: Lab) throws -> Finding? {
        var judge = Judge(lab, on: try RealLab.console(lab), texts: Self.texts)
        return judge.judge(text)
    }

    @Test("the lab's solution passes, as a copied screen and as a proof", arguments: RealLab.chosen)
    func solution(_ name: String) throws {
        let lab = try RealLab.lab(name)
        let (screen, proof) = try session(of: lab)
        #expect(try judge(screen, lab) == nil)
        let workbench = LabWorkbench(library: nil, texts: Self.texts)
        #expect(try ProofJudge(lab, workbench).judge(proof).finding == nil)
    }

    @Test("a changed line costs its own step, and none of those that need time")
    func partialCredit() throws {
        let lab = try RealLab.lab("25-static-pods")
        let text = try session(of: lab).screen.replacing("is a directory", with: "is a file")
        let judge = SubmissionJudge(lab, texts: Self.texts)
        guard case .failed(let finding, let step) = judge.strict(text, on: try RealLab.console(lab))
        else { return #expect(Bool(false), "the changed text passes") }
        #expect(finding.message.contains("kubarium submit 25"))
        let verdict = judge.partial(text, first: finding, step: step, on: try RealLab.console(lab))
        #expect(verdict.steps.filter { $0.reason != nil }.map(\.name) == ["refused"])
    }

    @Test(
        "what follows from the clock may differ",
        arguments: [
            ["kubectl get pods -w &", "kubectl create -f dow.yaml"],
            ["kubectl create -f dow.yaml", "trace", "kubectl get events -o name"],
            ["kubectl create deployment web --image=nginx", "kubectl rollout status deploy/web"],
            ["kubectl get pods -v=6", "kubectl describe lease -n kube-node-lease server5-node1"],
        ])
    func noise(_ lines: [String]) throws {
        let lab = try RealLab.lab("03-downward-env")
        let finding = try judge(try session(of: lab, typing: lines).screen, lab)
        #expect(finding?.message.contains("is missing") == true, "\(String(describing: finding))")
    }

    @Test("what the prompt checks while the learner thinks does not change a proof's outputs")
    func peeks() throws {
        let lab = try RealLab.lab("03-downward-env")
        let proof = try session(
            of: lab, typing: ["kubectl get --raw /metrics | grep _total", "kubectl get pods -v=8"]
        ).proof
        let finding = try ProofJudge(lab, LabWorkbench(library: nil, texts: Self.texts))
            .judge(proof).finding
        #expect(finding?.message.contains("is missing") == true, "\(String(describing: finding))")
    }

    @Test("managers may come in another order, but may not be others")
    func managers() {
        func object(_ managers: [String]) -> [String] {
            ["  managedFields:"] + managers.flatMap { ["  - manager: \($0)", "    time: 1"] }
                + ["  name: web"]
        }
        var mask = TimingMask()
        let replayed = object(["calico", "kubectl"])
        for (managers, expected) in [(["kubectl", "calico"], nil), (["kubectl", "helm"], 1)] {
            let index = mask.firstDifference(
                claimed: object(managers), replayed: replayed, command: "kubectl get pod")
            #expect(index == expected)
        }
    }
}
