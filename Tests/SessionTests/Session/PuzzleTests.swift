import API
import Cluster
import ContainerRuntime
import Phrases
import Simulation
import TestSupport
import Testing

@testable import Client
@testable import Races
@testable import Session

@Suite("Puzzles", .contained)
struct PuzzleTests {
    private static let rules = """
        rules:
          - text: Never more pods than wanted
            facts:
              wanted: .replicasets[0].spec.replicas
              pods: .pods | length
            holds: $pods <= $wanted
            finding: web wants {wanted} pod, and has {pods}

        """
    private static let start = """
        actors: [replicaset]
        setup: |
          kubectl create -f - <<'END'
          apiVersion: apps/v1
          kind: ReplicaSet
          metadata: {name: web}
          spec:
            replicas: 0
            selector: {matchLabels: {app: web}}
            template:
              metadata: {labels: {app: web}}
              spec: {schedulerName: none, containers: [{name: web, image: nginx}]}
          END
          sleep 1
        opening:
          - kubectl scale replicaset web --replicas=1
          - step replicaset hear replicasets

        """
    private static let moves = [
        "step replicaset", "step replicaset", "step replicaset", "step replicaset hear replicasets",
        "step replicaset", "step replicaset",
    ]
    private static let puzzle =
        start + rules + """
            without: [expectations, own-writes]
            interventions:
              - {command: kubectl label replicaset web color=blue, text: The ReplicaSet gets a label}
            solution: [\(moves.joined(separator: ", "))]
            isShortest: true

            """

    private func console(files: [String: String] = ["twice.yaml": puzzle]) throws -> SessionConsole
    {
        let session = try LearnerSession(.init(simulation: Simulation(seed: 3)))
        for (name, text) in files.sorted(by: { $0.key < $1.key }) {
            session.feed(.file(path: "/root/" + name, contents: Array(text.utf8)), to: "")
        }
        return SessionConsole(session)
    }

    @discardableResult
    private func type(_ line: String, at console: SessionConsole) -> [String] {
        console.run(ConsoleCommand(input: [line])).output
    }

    private func isReached(_ goal: PuzzleGoal, _ console: SessionConsole) -> Bool {
        console.holds(StateCondition(name: "twice", test: .puzzle(goal, source: Self.puzzle)))
            == .holds
    }

    @Test(
        "an error in the file is reported with its location",
        arguments: [
            ("actors: [replicaset]", "rules needs at least one rule"),
            ("actor: [replicaset]", "actor is unknown; the keys are actors, resources,"),
            (start + rules + "crashes: many", "crashes must be a whole number, at least 0"),
            (
                start + rules + "without: [luck]",
                "without has luck; the safeguards are expectations,"
            ),
            (start + rules + "    when: later", "rules[0].when must be `always` or `in the end`"),
            (
                start + rules + "solution: [step job]",
                "solution has `step job`, but job is not among"
            ),
            (start + rules + "solution: [ls]", "solution has `ls`, which is not an intervention"),
            (start + "rules: [{text: a, holds: $b, finding: c}]", "rules[0].holds is not valid jq"),
            (
                start + "rules: [{text: a, holds: ., finding: '{b}'}]",
                "rules[0].finding has {b}, which"
            ),
        ])
    func mistake(source: String, message: String) {
        let error = #expect(throws: PuzzleError.self) { try Puzzle(parsing: source) }
        #expect(error?.description.hasPrefix(message) == true)
    }

    @Test("moves that break a puzzle's rule no longer break it when the safeguard is restored")
    func breakAndReplay() throws {
        let console = try console()
        type("kubectl create configmap mine; race twice.yaml", at: console)
        #expect(type("race --hint", at: console) == ["To make move 1 of 6, type: step replicaset"])
        #expect(
            type(Self.moves.joined(separator: "; "), at: console).last
                == "✓ You have broken the rule in 6 moves: web wants 1 pod, and has 2. Nobody can do it in fewer."
        )
        #expect(isReached(.isBroken, console))
        #expect(!isReached(.hasHeld, console))
        #expect(
            type("step --replay --safe", at: console).last
                == "✓ The rule has held: web wants 1 pod, and has 1.")
        #expect(isReached(.hasHeld, console))
        #expect(type("kubectl get pods -o name", at: console).count == 1)
        #expect(type("kubectl get configmap mine -o name", at: console) == ["configmap/mine"])
    }

    @Test("restarting a puzzle stops the containers of the previous attempt")
    func containers() throws {
        let source = Self.puzzle.replacing("schedulerName: none, ", with: "")
        let console = try console(files: ["twice.yaml": source])
        type("race twice.yaml; " + Self.moves.joined(separator: "; "), at: console)
        type("race twice.yaml; clock advance 2s", at: console)
        let running = console.session.cluster.machines.flatMap { $0.runtime.containers(ofPod: nil) }
        #expect(!running.contains { $0.name == "web" && $0.state == .running })
    }

    @Test("a puzzle does not begin if the learner's own objects already break its rule")
    func brokenAtStart() throws {
        let console = try console()
        type("kubectl run a --image=nginx; kubectl run b --image=nginx", at: console)
        #expect(
            type("race twice.yaml", at: console).joined(separator: " ").contains(
                "the rule is broken before the first move: web wants 1 pod, and has 2."))
        #expect(!console.session.control.race.isRunning)
        #expect(!isReached(.isBroken, console))
        type("kubectl delete pod a b; race twice.yaml", at: console)
        #expect(type("race --hint", at: console) == ["To make move 1 of 6, type: step replicaset"])
    }

    @Test("a puzzle with no moves left says how to go back")
    func deadEnd() throws {
        let rules = "rules: [{text: Anything goes, holds: 'true', finding: none}]"
        let console = try console(files: [
            "a.yaml": "actors: [replicaset]\ninterventions: [{command: sleep 1, text: A second}]\n"
                + rules
        ])
        #expect(
            type("race a.yaml; sleep 1", at: console).last?.hasSuffix("begin again: race a.yaml")
                == true)
    }

    @Test("restarting a puzzle frees the CPU that the previous attempt's pods requested")
    func room() throws {
        let source = Self.puzzle.replacing("schedulerName: none", with: "nodeName: server5-node1")
            .replacing("image: nginx", with: "image: nginx, resources: {requests: {cpu: 3}}")
        let console = try console(files: ["twice.yaml": source])
        let attempt = "race twice.yaml; step replicaset; step replicaset"
        type("\(attempt); \(attempt); clock advance 20s", at: console)
        #expect(type("kubectl get pods -o 'jsonpath={..status.phase}'", at: console) == ["Running"])
    }

    @Test("an intervention is recognised in any equivalent spelling, also inside a longer line")
    func intervention() throws {
        let console = try console()
        type("race twice.yaml", at: console)
        type("kubectl get pods; k label rs/web color=blue && step replicaset", at: console)
        #expect(
            console.session.control.puzzles.game?.order.map(\.description) == [
                "kubectl label replicaset web color=blue", "step replicaset",
            ])
        #expect(console.session.control.board?.interventions.isEmpty == true)
    }

    @Test("a command or a fault that the puzzle does not offer solves nothing")
    func foreignCommand() throws {
        let console = try console()
        type("race twice.yaml; step replicaset", at: console)
        #expect(type("step replicaset lose", at: console).joined().contains("does not allow"))
        type("step replicaset", at: console)
        #expect(
            type("kubectl scale rs web --replicas=0", at: console).joined().contains(
                "does not count"))
        #expect(!isReached(.isBroken, console))
    }

    @Test("solving an edited copy of a puzzle meets no goal of the original puzzle")
    func editedPuzzle() throws {
        let console = try console(files: [
            "twice.yaml": Self.puzzle.replacing("<= $wanted", with: "< 1")
        ])
        let shown = type("race twice.yaml; step replicaset; step replicaset", at: console)
        #expect(shown.last?.hasPrefix("✓ You have broken the rule in 2 moves") == true)
        #expect(!isReached(.isBroken, console))
    }

    @Test("the hunt finds the bug of a program that trusts its cache, and the replay shows it")
    func hunt() throws {
        let script = """
            jq '{writes: [range(.object.spec.replicas - (.cache.pods | length)) as $i | .object
              | {create: (.spec.template | .apiVersion = "v1" | .kind = "Pod" | .metadata.generateName = "web-")}]}'
            """
        let source =
            Self.start + Self.rules + """
                interventions:
                  - {command: kubectl label replicaset web color=blue, text: The ReplicaSet gets a label}
                orders: 8
                """
        let console = try console(files: ["rs.sh": script])
        #expect(
            console.hunt(source).lines.first?.english.hasPrefix("Your program is not installed")
                == true)
        type("controller replicaset rs.sh", at: console)
        console.session.programs.use(nil)
        console.session.takeInterrupt = { true }
        #expect(console.hunt(source).lines.map(\.english) == ["Ctrl-C has ended the search."])
        #expect(console.session.inputLog.last?.input.isAskedFor == true)
        console.session.takeInterrupt = nil
        type("true", at: console)
        let verdict = console.hunt(source)
        #expect(!verdict.isPassed)
        #expect(verdict.lines.first?.english == "✗ Never more pods than wanted")
        #expect(verdict.lines.contains { $0.english.hasSuffix("The ReplicaSet gets a label") })
        #expect(
            type("step --replay", at: console).contains(
                "✗ Never more pods than wanted: web wants 1 pod, and has 2."))
    }

    @Test("if a program fails in a hunt, the report has the moves, the error output and a replay")
    func failingProgram() throws {
        let script = #"jq 'if .object.spec.replicas == 1 then error("oops") else {writes: []} end'"#
        let console = try console(files: ["rs.sh": script])
        type("controller replicaset rs.sh", at: console)
        let lines = console.hunt(Self.start + Self.rules).lines.map(\.english)
        #expect(lines.first == "✗ The program gives a valid answer to every input")
        #expect(lines.contains { $0.hasPrefix("   1  rs.sh") })
        #expect(lines.contains { $0.contains("oops") })
        let replay = type("step --replay", at: console)
        #expect(replay.contains { $0.hasSuffix("controller replicaset --input") })
        #expect(!replay.contains { $0.hasPrefix("✓") })
    }

    @Test("the report of a needless write ignores concurrent changes by other components")
    func writeOfOthers() {
        let set = Board.Item(resource: "replicasets", object: ["metadata": ["name": "web"]])
        let pod = Board.Item(resource: "pods", object: ["metadata": ["name": "web"]])
        let request = APIRequest(
            method: "PUT", path: "/apis/apps/v1/namespaces/default/replicasets/web/status")
        let write = NeedlessWrite(
            RaceActor.Write(request), by: "rs.sh", before: [set], after: [set, pod])
        #expect(write.finding.english.hasPrefix("the last write of rs.sh has changed nothing"))
    }

    @Test("a needless write is reported with the field that it has changed")
    func writeAtRest() throws {
        let script = """
            jq '{writes: [.object | select(.metadata.labels.color and .status.replicas == 0)
              | {status: (.status.replicas = 7)}]}'
            """
        let rules = "rules: [{text: Quiet, quietAfter: kubectl label replicaset web color=blue}]"
        let console = try console(files: ["rs.sh": script])
        type("controller replicaset rs.sh", at: console)
        let lines = console.hunt(Self.start + rules).lines.map(\.english)
        #expect(
            lines.contains {
                $0.hasPrefix("Result: rs.sh has changed .status.replicas of web from 0 to 7")
            })
    }
}
