import Machine
import Races
import Simulation
import TestSupport
import Testing
import UserFiles

@testable import Session

@Suite("A learner's program as a controller", .contained)
struct ControllerProgramTests {
    private static let bind = """
        jq '{writes: [{create: {kind: "Binding", metadata: {name: .object.metadata.name}, \
        target: {name: "server5-node1"}}}]}'
        """
    private static let nodeOfWeb = "kubectl get pod web -o jsonpath='{.spec.nodeName}{\"\\n\"}'"

    private let session: LearnerSession
    private let console: SessionConsole
    /// A computer whose programs bind the pod `web`.
    private let computer: MemoryComputer
    private let runs = Locked(0)

    init() throws {
        computer = MemoryComputer { [runs] _ in
            runs.withLock { $0 += 1 }
            let binding =
                #"{"kind": "Binding", "metadata": {"name": "web"}, "target": {"name": "server5-node1"}}"#
            return Array(#"{"writes": [{"create": \#(binding)}]}"#.utf8)
        }
        session = try computer.run { try LearnerSession(.init(simulation: Simulation(seed: 3))) }
        console = SessionConsole(session)
    }

    private func write(_ script: String) {
        session.feed(.file(path: "/root/own.sh", contents: Array(script.utf8)), to: "")
    }

    @Test("a script replaces a built-in component until --builtin, and `why` names the script")
    func script() {
        write("echo '{}'")
        #expect(
            console.type("controller scheduler own.sh") == [
                "own.sh has taken the place of the scheduler."
            ])
        console.type("kubectl run web --image=nginx")
        #expect(console.type(Self.nodeOfWeb) == [""])
        #expect(console.type("why pod/web").contains { $0.hasPrefix("cause  Your program own.sh") })

        write(Self.bind)
        console.type("sleep 1")
        #expect(console.type(Self.nodeOfWeb) == ["server5-node1"])
        #expect(console.type("why pod/web --all").contains { $0.contains(" own.sh") })

        write("echo '{}'")
        console.type("kubectl delete pod web --force; kubectl run web --image=nginx")
        console.type("controller scheduler --builtin")
        #expect(console.type(Self.nodeOfWeb).first?.hasPrefix("server") == true)
    }

    @Test("a controller program's next run gets its note, the events, and each write's outcome")
    func memory() {
        write(
            """
            jq 'def set($name): {create: {kind: "ReplicaSet",
                  metadata: {name: $name, labels: {app: "web"}},
                  spec: (.object.spec | {replicas: 0, selector, template})}};
                if .note == null then {note: [], writes: [set("a"), set("a"), set("b")]}
                else {note: (.note + [(.heard[] | select(.type == "ADDED").object.metadata.name),
                (.results[] | .outcome, (.code // empty))])} end'
            """)
        console.type("controller deployment own.sh; kubectl create deployment web --image=nginx")
        let note = #"["a","done","refused",409,"skipped"]"#
        #expect(console.type("controller").contains(#"  answer   {"note":\#(note)}"#))
    }

    @Test(
        "a failing script is reported with its error output, and none of its writes is sent",
        arguments: [
            ("echo oops >&2; exit 3", "own.sh has failed with the exit code 3."),
            ("echo oops >&2; sleep 9", "own.sh has not ended within 5 seconds."),
            ("echo oops >&2; seq 9999999", "own.sh has printed more than 1 MiB."),
            ("echo oops >&2; echo hello", "The answer of own.sh is not valid: it must be one JSON"),
            (
                "echo oops >&2; \(bind) | jq '.writes += [{drop: {}}]'",
                "The answer of own.sh is not valid: each write must be"
            ),
        ])
    func failure(script: String, sentence: String) {
        write(script)
        console.type("controller scheduler own.sh; kubectl run web --image=nginx")
        let lines = console.type("controller scheduler own.sh")
        #expect(lines.dropFirst().first?.hasPrefix(sentence) == true, "\(lines)")
        #expect(lines.last == "  oops")
        #expect(console.type(Self.nodeOfWeb) == [""])
    }

    @Test("the board names the program, and shows its note")
    func board() {
        write("jq '{note: .object.metadata.name}'")
        console.type("controller deployment own.sh; kubectl create deployment web --image=nginx")
        console.type("race deployment")
        console.type("step deployment")
        let drawing = console.type("draw loop")
        #expect(drawing.contains { $0.contains("┌ own.sh ") })
        #expect(drawing.contains { $0.contains(#"note on web: "web""#) })
    }

    @Test("a program that never stops writing is stopped")
    func endless() {
        write(#"jq '{writes: [{status: (.object | .status.collisionCount += 1)}]}'"#)
        console.type("controller deployment own.sh; kubectl create deployment web --image=nginx")
        console.type("sleep 30")
        #expect(
            console.type("kubectl get deployment web -o jsonpath='{.status.collisionCount}'") == [
                "205"
            ])
        #expect(console.type("controller").contains { $0.contains("own.sh is stopped") })
    }

    @Test("a program runs again after the time that its last answer has asked for")
    func timer() {
        let script = """
            jq '(.note // .time) as $start | if .time < $start + 60 then {note: $start, runAgainAfter: 25}
              else {writes: [{create: {kind: "Binding", metadata: {name: "web"}, target: {name: "server5-node1"}}}]} end'
            """
        session.feed(.file(path: "/root/slow.sh", contents: Array(script.utf8)), to: "")
        console.type("controller scheduler slow.sh; kubectl run web --image=nginx; sleep 60")
        #expect(console.type(Self.nodeOfWeb).joined().isEmpty)
        console.type("sleep 20")
        #expect(console.type(Self.nodeOfWeb) == ["server5-node1"])
    }

    @Test("a scheduler sees the pods of kube-system, which use room on the nodes")
    func systemPods() {
        session.feed(.file(path: "/root/idle.sh", contents: Array("echo {}".utf8)), to: "")
        console.type("controller scheduler idle.sh; kubectl run web --image=nginx; sleep 1")
        #expect(
            console.type(
                "controller scheduler --input | jq -r '[.cache.pods[].metadata.namespace] | unique[]'"
            )
                == ["default", "kube-system"])
    }

    @Test("a learner's controller can manage any kind, and watches the kinds given by --watch")
    func anyKind() {
        let script = """
            jq '.object.metadata.name as $name | {writes: [select($name == "tea" and .cache.secrets == [])
              | {create: {kind: "Secret", metadata: {name: $name}}}]}'
            """
        session.feed(.file(path: "/root/copy.sh", contents: Array(script.utf8)), to: "")
        #expect(
            console.type("controller cm copy.sh --watch secret") == [
                "copy.sh is now the ConfigMap controller."
            ])
        console.type("kubectl create cm tea; sleep 1; kubectl delete secret tea; sleep 1")
        #expect(console.type("kubectl get secrets -o name") == ["secret/tea"])
        console.type("controller configmap --builtin; kubectl delete secret tea; sleep 1")
        #expect(console.type("kubectl get secrets -o name").isEmpty)
        #expect(!console.type("race --list").contains { $0.hasPrefix("configmap") })
        #expect(console.type("controller tea copy.sh").joined().contains("has no kind tea"))
        #expect(
            console.type("controller rs copy.sh --watch secrets").joined().contains(
                "always watches pods"))
    }

    /// Allows the real program `own.py`, and runs `body` on the computer that has it.
    private func withRealProgram(_ body: () -> Void) throws {
        try computer.run {
            try PrivateFolder("/work").write(Array("#!python3".utf8), to: "own.py")
            session.programs.use(
                try ComputerPrograms(allowing: ["own.py"], in: Workspace(path: "/work")) { false })
            body()
        }
    }

    @Test("a replay has the answers of a real program, without the program")
    func replay() throws {
        try withRealProgram {
            console.type("controller scheduler own.py; kubectl run web --image=nginx")
            #expect(console.type(Self.nodeOfWeb) == ["server5-node1"])
        }
        #expect(runs.withLock { $0 } == 1)

        let text = RecordingText(SessionRecording(seed: 3, entries: session.inputLog)).rendered
        let copy = try LearnerSession(.init(simulation: Simulation(seed: 3)))
        copy.replay(try RecordingText.parse(text).entries, until: session.simulation.now)
        #expect(copy.inputLog == session.inputLog)
        #expect(SessionConsole(copy).type(Self.nodeOfWeb) == ["server5-node1"])
    }

    @Test("a real program runs only with --allow-program, and never from a course's command")
    func permission() throws {
        #expect(
            console.type("controller scheduler own.py").joined().contains(
                "kubarium --workspace . --allow-program ."))
        try withRealProgram {
            #expect(
                console.type("controller scheduler other.py").joined().contains("--allow-program"))
            let refusal = HiddenScript(text: "controller scheduler /root/own.py").run(in: session)
            #expect(refusal?.contains("only a command that you type") == true)
            session.feed(.courseTypes(true), to: "")
            #expect(console.type("controller scheduler own.py").joined().contains("that you type"))
            console.type("kubectl run web --image=nginx")
        }
        #expect(runs.withLock { $0 } == 0)
    }
}
