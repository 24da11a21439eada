import Evidence
import LabTestSupport
import Phrases
@testable import LabPrompt
@testable import Tutor
@testable import Grading
import Cluster
import Foundation
import Session
import Simulation
import Synchronization
import TestSupport
import Testing
import Transcript

@testable import Labs

@Suite("Console texts of a learner who types slowly", .contained)
struct SlowLearnerTests {
    private static let texts = Texts(.english)

    private final class Screen: Sendable { let text = Mutex("") }

    /// Types `lines`, or else the lab's solution, with pauses of `seconds`. Returns the screen and the proof.
    /// If `breakIndex` is set, the learner takes a two-hour break before that step, and types `check` at the start of
    /// every step. If `breakIndex` is nil, the scene must match the cluster after each step.
    private func session(
        of lab: Lab, typing lines: [String]? = nil, pausing seconds: Int = 9,
        breakBefore breakIndex: Int? = nil
    ) throws -> (screen: String, proof: String) {
        let screen = Screen()
        var recording = SessionRecording(seed: lab.seed, etcdMembers: lab.etcdMembers)
        recording.profile = lab.profile
        recording.nodeCount = lab.profile?.topology.nodeCount ?? recording.nodeCount
        let host = TestHost { shown in
            switch shown {
            case .own(let text), .echo(let text, _): screen.text.withLock { $0 += text }
            case .output(let bytes):
                screen.text.withLock { $0 += String(decoding: bytes, as: UTF8.self) }
            }
        }
        let labSession = try LabSession(
            LabWorkbench(library: nil, texts: Self.texts), recording: recording, host: host,
            known: lab)
        /// Lets time pass, and announces a step as soon as it is done, as the prompt does.
        func pause(seconds: Int, while isWaiting: () -> Bool = { true }) {
            for _ in 0..<seconds where isWaiting() {
                labSession.session.pause(for: .nanoseconds(1_013_579_246))
                if labSession.isStateCheckDue { labSession.judgeState() }
            }
        }
        _ = labSession.open(lab)
        for line in lines ?? [] {
            pause(seconds: seconds)
            labSession.play(ConsoleCommand(terminal: "", input: [line]).asTyped(in: lab.steps[0]))
        }
        for (index, step) in lab.steps.enumerated() where lines == nil {
            if index == breakIndex {
                labSession.session.pause(for: .hours(2))
                pause(seconds: 1)
            }
            if breakIndex != nil {
                let start = screen.text.withLock(\.count)
                labSession.enter("check", at: labSession.session.control.terminal)
                let answer = screen.text.withLock { String($0.dropFirst(start)) }
                expectNoRule(in: answer, of: labSession)
                let detour = Self.detours[lab.name + "/" + step.name]
                if let detour, Self.ownText(in: answer).contains(detour.advice) {
                    for line in detour.lines {
                        labSession.play(
                            ConsoleCommand(terminal: "", input: [line]).asTyped(in: step))
                    }
                }
            }
            for command in Solution(lab).commands(of: step) {
                pause(seconds: 3)
                labSession.play(command)
            }
            pause(seconds: 180) { labSession.progress.stepIndex == index }
            if breakIndex == nil {
                expectSceneAgrees(lab.scene(at: index), with: labSession.session, after: step.name)
            }
        }
        pause(seconds: 9)
        return (screen.text.withLock(\.self), labSession.proof.rendered)
    }

    /// Texts that occur only in a goal's raw rule, in English and in Chinese.
    private static let ruleSyntax = [
        "expected:", "found: ", "{.", "raft/", "or an equivalent", "or similar", "came close, but",
        "goals above it", "a look at a", "应为：", "或等效的做法", "类似的值", "上面的目标",
    ]

    /// Expects that no raw rule appears in `answer` (the output of `check`) or in the page's text for any open goal.
    private func expectNoRule(in answer: String, of labSession: LabSession) {
        guard let step = labSession.progress.step else { return }
        let goals = labSession.progress.openGoals(Texts(.chinese), in: labSession.peekingView)
        // Exempt the advice in the lab's file, which may contain a command with a JSONPath.
        let own = (step.goals.compactMap(\.advice) + step.obstacles.map(\.text)).joined()
        let text =
            answer.replacing("\n## ", with: " ")
            + (goals?.checklist.items.flatMap(\.explanation) ?? []).joined(separator: " ")
        let shown = Self.ruleSyntax.filter { text.contains($0) && !own.contains($0) }
        #expect(shown.isEmpty, "\(step.name): \(text)")
    }

    @Test(
        "a slowly typed solution passes as a proof and as copied text, and each step's scene matches the cluster",
        arguments: RealLab.chosen.share)
    func solution(_ name: String) throws {
        let lab = try RealLab.lab(name)
        let (screen, proof) = try session(of: lab)
        expectPass(of: screen, in: lab)
        expectPass(of: proof, in: lab)
    }

    /// For each step that a break can affect, the advice from `check` and the commands that the learner then types.
    private static let detours: [String: (advice: String, lines: [String])] = [
        "11-deployment/steps": (
            "kubectl rollout restart deployment web",
            ["kubectl rollout restart deployment web", "kubectl rollout status deploy/web"]
        ),
        "13-node-controller/who": ("DisruptionTarget still", ["kubectl get pods -o yaml"]),
        "30-security/forbidden": (
            "submit and approve it again",
            ["sh request.sh alice", "kubectl certificate approve alice"]
        ),
    ]

    /// For each lab, this seed chooses the step that follows the break. `BREAK_SEED=2` chooses other steps.
    private static let breakSeed =
        UInt64(ProcessInfo.processInfo.environment["BREAK_SEED"] ?? "") ?? 1

    /// Plays the solution with a break, expects that its proof passes, and returns the screen.
    @discardableResult
    private func solve(_ lab: Lab, breakBefore index: Int) throws -> String {
        let (screen, proof) = try session(of: lab, breakBefore: index)
        let outcome = verdict(of: proof, in: lab).outcome
        #expect(outcome == .passed, "break before \(lab.steps[index].name)")
        return screen
    }

    @Test(
        "the lab's solution passes after a two-hour break, and `check` never shows a goal's raw rule",
        arguments: RealLab.chosen.share)
    func solutionAfterBreak(_ name: String) throws {
        let lab = try RealLab.lab(name)
        var random = SeededGenerator(seed: Self.breakSeed, stream: name)
        // Never take the break before the first step, because the learner has not yet created anything that can expire.
        let index = try #require(lab.steps.indices.dropFirst().randomElement(using: &random))
        try solve(lab, breakBefore: index)
    }

    @Test(
        "tokens stay valid over a break, and `check` says how to continue if events have expired",
        arguments: ["06-in-pod-api/pods", "07-ambassador/call"] + detours.keys.sorted())
    func stepAfterBreak(_ place: String) throws {
        let names = place.split(separator: "/").map(String.init)
        let lab = try RealLab.lab(names[0])
        let index = try #require(lab.steps.firstIndex { $0.name == names[1] })
        let screen = try solve(lab, breakBefore: index)
        guard let advice = Self.detours[place]?.advice else { return }
        #expect(Self.ownText(in: screen).contains(advice))
    }

    /// Returns Kubarium's messages in `screen` as one line, without the prefix `## `.
    private static func ownText(in screen: String) -> String {
        screen.split(separator: "\n").filter { $0.hasPrefix("##") }
            .flatMap { $0.split(separator: " ").dropFirst() }.joined(separator: " ")
    }

    @Test(
        "an edited line costs the points of only one step; steps that wait for the cluster keep their points"
    )
    func partialCredit() throws {
        let lab = try RealLab.lab("25-static-pods")
        let text = try session(of: lab).screen.replacing("is a directory", with: "is a file")
        let verdict = verdict(of: text, in: lab)
        #expect(verdict.differences.count == 1)
        #expect(verdict.steps.filter { $0.reason != nil }.map(\.name) == ["refused"])
    }

    @Test(
        "a console text passes although its ages, times and watch output depend on the clock",
        arguments: [
            ["kubectl get pods -w &", "kubectl run web --image=nginx"],
            ["kubectl run web --image=nginx", "trace", "kubectl get events -o name"],
            ["kubectl run web --image=ngimx", "sleep 20", "kubectl describe pod web"],
            ["kubectl create deployment web --image=nginx", "kubectl rollout status deploy/web"],
            [
                "kubectl create secret generic s --from-literal=a=b",
                "etcdctl get /registry/secrets/default/s | cat -v",
                "etcdctl get /registry/pods/default --prefix",
            ],
            ["kubectl get pods -v=6", "kubectl describe lease -n kube-node-lease server5-node1"],
        ])
    func noise(_ lines: [String]) throws {
        let lab = try RealLab.lab("03-downward-env")
        #expect(isAccepted(try session(of: lab, typing: Self.firstStep + lines).screen, lab))
    }

    @Test("a line that was cancelled with Ctrl-C passes, even with an empty line above the ^C")
    func cancelledLine() throws {
        let lab = try RealLab.lab("03-downward-env")
        let prompt = "[root@server4-master ~]$ "
        let screen = try session(of: lab, typing: Self.firstStep + ["true"]).screen
        let text = screen.replacing(prompt + "true\n", with: prompt + "half\n\n^C\n")
        #expect(text != screen && isAccepted(text, lab))
    }

    /// The commands of lab 3's first step. Finishing a step adds Kubarium's messages to the text.
    private static let firstStep = ["kubectl create -f dow.yaml", "sleep 5"]

    private func isAccepted(_ text: String, _ lab: Lab) -> Bool {
        let verdict = verdict(of: text, in: lab)
        return verdict.differences.isEmpty && verdict.steps[0].isDone
    }

    @Test("numbers that depend on typing speed may differ, but the rest of the output must match")
    func movingNumbers() throws {
        let lab = try RealLab.lab("03-downward-env")
        let lines = ["echo uptime $(($(date +%s) - 1678918000)); echo limit 8192; echo end"]
        let screen = try session(of: lab, typing: Self.firstStep + lines, pausing: 17).screen
        #expect(isAccepted(screen, lab))
        #expect(!isAccepted(screen.replacing("\nlimit 8192\n", with: "\nlimit 8193\n"), lab))
    }

    @Test("a text passes if the learner typed faster than the replay and saw an earlier state")
    func earlierState() throws {
        let lab = try RealLab.lab("03-downward-env")
        let lines = ["kubectl run late --image=busybox -- sleep 999", "kubectl get pod late"]
        let screen = try session(of: lab, typing: Self.firstStep + lines).screen
        func showing(_ row: String) -> String {
            screen.replacing(/late +1\/1 +Running +0 +\w+/, with: row)
        }
        #expect(showing("") != screen)
        #expect(isAccepted(showing("late   0/1     ContainerCreating   0          1s"), lab))
        #expect(!isAccepted(showing("late   0/1     Completed   0          1s"), lab))
    }

    @Test("a text passes if `cat` shows the ages that were saved in a file earlier")
    func agesInFile() throws {
        let lab = try RealLab.lab("03-downward-env")
        let lines = ["kubectl get pods > a", "true", "true", "kubectl get pods", "true", "cat a"]
        let screen = try session(of: lab, typing: Self.firstStep + lines, pausing: 50).screen
        #expect(isAccepted(screen, lab))
    }

    @Test("checking goals while the learner is idle does not change the outputs in a proof")
    func peeks() throws {
        let lab = try RealLab.lab("03-downward-env")
        let proof = try session(
            of: lab, typing: ["kubectl get --raw /metrics | grep _total", "kubectl get pods -v=8"]
        ).proof
        let verdict = verdict(of: proof, in: lab)
        #expect(!verdict.replayDiffers && verdict.reason?.contains("is missing") == true)
    }

    @Test(
        "a proof stays valid if the learner reads the log of a server that Kubarium contacted to check a goal"
    )
    func tracesOfStates() throws {
        let open = try OpenLab(
            "goal: `curl -s $(kubectl get pod a -o jsonpath={.status.podIP})/tea` prints ready")
        let labSession = open.window.labSession
        open.window.type("kubectl run a --image=nginx; sleep 10")
        for _ in 0..<20 {
            labSession.session.advance(until: { false }, limit: .seconds(1))
            if labSession.isStateCheckDue { labSession.judgeState() }
            labSession.reviewGoals()
        }
        open.window.type("curl -s $(kubectl get pod a -o jsonpath={.status.podIP})/milk")
        let log = open.window.type("kubectl logs a")
        #expect(log.contains("GET /milk") && !log.contains("GET /tea"))
        open.window.type("kubectl exec a -- sh -c 'echo ready > /usr/share/nginx/html/tea'")
        #expect(open.points == 1)
    }

    @Test("in copied terminal text, a command after `clock` on the same line can meet a goal")
    func behindClock() throws {
        let open = try OpenLab("goal: did request verb=list resource=nodes")
        let text = "[root@server4-master ~]$ clock advance 1s"
        expectPass(of: text + "; kubectl get nodes\n", in: open.lab)
        #expect(verdict(of: text + "\n", in: open.lab).points == 0)
    }
}
