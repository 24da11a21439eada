import Cluster
import Phrases
import Simulation
import TestSupport
import Testing

@testable import Races
@testable import Session

@Suite("Hunts in closed puzzles", .contained)
struct HuntTests {
    private static let puzzle = """
        actors: [replicaset]
        resources: [replicasets, pods]
        definitions: |
          def scale($n): {patch: {kind: "ReplicaSet", metadata: {name: "web"}, spec: {replicas: $n}}};
        text: web wants 1 pod
        start: |
          {create: {kind: "ReplicaSet", metadata: {name: "web"}, spec: {selector: {matchLabels: {app: "web"}},
            template: {metadata: {labels: {app: "web"}}, spec: {containers: [{name: "main", image: "nginx"}]}}}}}
        variations:
          - text: replicas
            cases: [{text: Instead it wants 2, start: scale(2)}]
          - text: deletions
            cases: [{interventions: [{name: delete, text: Somebody deletes a pod, writes: '.pods | min_by(.metadata.resourceVersion | tonumber) | values | {delete: .}'}]}]
        rules:
          - text: Enough pods
            when: in the end
            facts: {pods: .pods | length}
            holds: $pods >= .replicasets[0].spec.replicas
            finding: web has {pods}
        orders: 200

        """
    private static let faults = """
        crashes: 1
        refusals: 1
        lostAnswers: 1
        lostRequests: 1
        expiredWatches: 1

        """

    /// A controller that remembers created pods until their events arrive. `more` is added to its answer.
    private static func script(more: String = "{}") -> String {
        """
        jq '.object as $set | (.note // {pods: 0, since: .time}) as $note
          | ([.heard[] | select(.type == "ADDED")] + [.results[] | select(.outcome | IN("refused", "skipped"))] | length) as $seen
          | (if .time > $note.since + 300 then 0 else [$note.pods - $seen, 0] | max end) as $expected
          | ([$set.spec.replicas - (.cache.pods | length) - $expected, 0] | max) as $missing
          | {writes: [range($missing) | {create: ($set.spec.template | .kind = "Pod" | .metadata.generateName = "web-")}],
             note: {pods: ($expected + $missing), since: (if $missing > 0 then .time else $note.since end)}} | . + \(more)'
        """
    }

    private let session: LearnerSession
    private let console: SessionConsole

    init() throws {
        session = try LearnerSession(.init(simulation: Simulation(seed: 3)))
        console = SessionConsole(session)
    }

    @discardableResult
    private func hunt(_ puzzle: String, with script: String) -> [String] {
        for (name, text) in [("hunt.yaml", puzzle), ("own.sh", script)] {
            session.feed(.file(path: "/root/" + name, contents: Array(text.utf8)), to: "")
        }
        console.type("controller replicaset own.sh")
        return console.type("race hunt.yaml --hunt")
    }

    @Test("a hunt's verdict lists the conditions that it varied and those that it did not")
    func verdict() {
        let lines = hunt(Self.puzzle + "refusals: 1\nnotVaried: [owners]", with: Self.script())
        #expect(lines.first == "✓ Enough pods")
        #expect(
            lines.dropFirst().first?.hasPrefix("The rules have held in 4 situations and ") == true)
        #expect(
            lines.suffix(2) == [
                "  Varied: replicas; deletions; late events; a refused write.",
                "  Not varied: owners; a crash; a lost answer; a lost request; an expired watch.",
            ])
    }

    @Test(
        "a bug caused by a lost request is reported with the smallest situation and the fewest moves"
    )
    func lostRequest() {
        let lines = hunt(Self.puzzle + "lostRequests: 1", with: Self.script())
        #expect(
            lines.prefix(3) == [
                "✗ Enough pods", "This is the smallest situation found that breaks the rule:",
                "  web wants 1 pod.",
            ])
        #expect(
            lines[4]
                == "   2  own.sh tries to create a pod, but the request is lost, and no answer comes"
        )
        #expect(lines[6] == "Result: web has 0.")
    }

    @Test("an expired watch hides a short-lived pod's events, in the hunt and in its replay")
    func expiredWatch() {
        let lines = hunt(Self.puzzle + "expiredWatches: 1", with: Self.script())
        #expect(lines.contains { $0.contains("loses its watch of pods") })
        console.type(
            "kubectl run mine --image=nginx; kubectl create deployment shop --image=nginx --replicas=0"
        )
        #expect(console.type("step --replay").contains("✗ Enough pods: web has 0."))
        #expect(console.type("kubectl get replicasets -n hunt -o name") == ["replicaset.apps/web"])
        console.type("race --end; sleep 10")
        #expect(console.type("kubectl get replicasets -n hunt -o name").isEmpty)
        #expect(console.type("kubectl get pod mine -o jsonpath={.status.phase}") == ["Running"])
    }

    @Test("while a run's writes are pending, `controller --input` shows the input of that run")
    func inputInReplay() {
        hunt(Self.puzzle + "lostRequests: 1", with: Self.script())
        console.type("step --replay 1")
        #expect(
            console.type("controller replicaset --input | jq -r .object.metadata.name") == ["web"])
    }

    @Test("a program with a timer survives every fault")
    func timer() {
        let script = Self.script(more: "(if .note.pods > 0 then {runAgainAfter: 301} else {} end)")
        #expect(hunt(Self.puzzle + Self.faults, with: script).first == "✓ Enough pods")
    }

    @Test("a forbidden write is reported together with the writes that the role allows")
    func permission() {
        let script =
            #"jq '{writes: [{patch: (.object | {kind, metadata: {name: .metadata.name}})}]}'"#
        #expect(
            hunt(Self.puzzle, with: script).contains {
                $0.hasPrefix(#"own.sh may not use "patch" for the kind ReplicaSet"#)
                    && $0.hasSuffix(#"use: "update", "status"."#)
            })
    }

    @Test("a replay reads the verdict that a live session has recorded")
    func recording() throws {
        session.programs.use(nil)
        let lines = hunt(Self.puzzle, with: Self.script())
        #expect(lines.first == "✓ Enough pods")
        #expect(session.inputLog.count { $0.input.isAskedFor } == 1)
        let copy = try LearnerSession(.init(simulation: Simulation(seed: 3)))
        copy.replay(session.inputLog, until: session.simulation.now)
        #expect(copy.inputLog == session.inputLog)
    }

    @Test(
        "for a random sequence of moves, the model without a cluster offers the same choices as a whole cluster",
        arguments: 1...6)
    func agreement(seed: UInt64) throws {
        let puzzle = try Puzzle(parsing: Self.puzzle + Self.faults).applying([0, 0])
        let script = Self.script(more: "(if .note.pods > 0 then {runAgainAfter: 301} else {} end)")
        session.feed(.file(path: "/root/own.sh", contents: Array(script.utf8)), to: "")
        console.type("controller replicaset own.sh")
        let program = try #require(session.programs.installed("replicaset"))
        let server = try HuntServer(for: puzzle, program: program)
        defer { server.shutDown() }
        let rules = try PositionRules(puzzle, program: program, server: server)
        var position = try rules.start(of: puzzle)
        let game = PuzzleGame(
            puzzle, isSafe: false, race: session.control.race, cluster: session.cluster,
            shell: PuzzleShell(machine: session.master, folder: "/root").run)
        try session.simulation.run { try await game.begin() }
        var generator = SeededGenerator(seed: seed)
        for _ in 0..<25 {
            let choices = rules.summary(of: position, in: puzzle).choices
            let offered = choices.moves + choices.commands + choices.faults
            try #require(
                Set(offered)
                    == Set(game.choices.moves + game.choices.commands + game.choices.faults))
            #expect(
                position.stored["pods"].count == game.board?.truth.count { $0.resource == "pods" })
            guard let choice = offered.randomElement(using: &generator) else { break }
            _ = try rules.play(choice, of: puzzle, at: &position)
            #expect(try session.simulation.run { try await game.play(choice) } == nil)
        }
    }

    @Test(
        "the error for an invalid closed puzzle names the mistake",
        arguments: [
            ("setup: ls", "setup does not belong in a puzzle with start"),
            ("interventions: [{command: ls, text: a}]", "interventions[0].command is unknown"),
            (
                "interventions: [{name: a, text: a, writes: nothing}]",
                "interventions[0].writes is not valid jq"
            ),
        ])
    func mistake(line: String, message: String) {
        let error = #expect(throws: PuzzleError.self) { try Puzzle(parsing: Self.puzzle + line) }
        #expect(error?.description.hasPrefix(message) == true)
    }

    @Test("a file adds to the lists of the file that it extends, and cannot extend itself")
    func extending() throws {
        let own = "extends: base.yaml\nrules: [{text: Other, holds: 'true', finding: a}]\norders: 7"
        let puzzle = try Puzzle(parsing: Puzzle.source(of: own) { _ in Self.puzzle })
        #expect(
            puzzle.ruleTexts.map(\.english) == ["Enough pods", "Other"] && puzzle.orderLimit == 7)
        #expect(throws: PuzzleError.self) { try Puzzle.source(of: own) { _ in own } }
        #expect(throws: PuzzleError.self) { try Puzzle.source(of: own) { _ in nil } }
    }
}
