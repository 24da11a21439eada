import Encoding
import API
import APIServer
import Cluster
import Foundation
import Simulation
import TestSupport
import Testing

@testable import Session

/// A bridge without sockets.
private final class TestBridge: ClientBridge {
    private struct State {
        var inputs: [ClientInput] = []
        var last = 0
        var outputs: [Int: [CallOutput]] = [:]
        var endedUpTo = 0
    }
    private let state = Locked(State())

    @discardableResult
    func ask(_ method: String, _ target: String, _ body: String = "", on connection: Int = 1) -> Int
    {
        let type = method == "PATCH" ? MediaType.mergePatch : MediaType.json
        let asked = OutsideRequest(
            connection: connection, method: method, target: target,
            headers: ["User-Agent:tool/1.0 (linux)", "Content-Type:\(type)"], body: Array(body.utf8)
        )
        let call = state.withLock { exchange(&$0.last, with: $0.last + 1) + 1 }
        submit(call, .request(asked))
        return call
    }

    func submit(_ call: Int, _ input: CallInput) {
        state.withLock { $0.inputs.append(ClientInput(call: call, input)) }
    }

    func status(of call: Int) -> Int? {
        if case .answer(let status, _, _)? = outputs(of: call).first { status } else { nil }
    }

    func outputs(of call: Int) -> [CallOutput] { state.withLock { $0.outputs[call] ?? [] } }
    var endedUpTo: Int { state.withLock { $0.endedUpTo } }

    func nextInput() -> ClientInput? {
        state.withLock { $0.inputs.isEmpty ? nil : $0.inputs.removeFirst() }
    }
    func pause(for duration: Duration) { usleep(UInt32(duration.nanoseconds / 1000)) }
    func send(_ output: CallOutput, to call: Int) {
        state.withLock { $0.outputs[call, default: []].append(output) }
    }
    func endCalls(upTo last: Int, with status: Status) { state.withLock { $0.endedUpTo = last } }

    /// A webhook that refuses each object whose name is `bad`.
    func askWebhook(_ body: [UInt8], at target: WebhookTarget) -> Result<[UInt8], WebhookFailure> {
        let request = (try? JSONParser.parse(body))?["request"]
        let review: Value = [
            "apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
            "response": [
                "uid": request?["uid"] ?? .null, "allowed": .bool(request?["name"] != "bad"),
            ],
        ]
        return .success(JSONWriter.compact(review))
    }
}

@Suite("Clients outside", .contained)
struct OutsideTests {
    private static let maps = "/api/v1/namespaces/default/configmaps"
    private static let pod = "/api/v1/namespaces/default/pods/web"

    private func session(seed: UInt64 = 1) throws -> LearnerSession {
        try LearnerSession(
            .init(simulation: Simulation(seed: seed), topology: Topology(nodeCount: 2)))
    }

    @Test(
        "a replay of random requests, streams and polls leaves the same cluster",
        arguments: 1...UInt64(2))
    func replay(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let live = try session(seed: seed)
        let bridge = TestBridge()
        let dispatcher = ClientDispatcher(bridge)
        SessionConsole(live).type("kubectl run web --image=nginx; sleep 10")
        var streams: [Int] = []
        for turn in 0..<60 {
            let name = "m\(turn % 4)"
            let connection = Int.random(in: 1...2, using: &random)
            switch Int.random(in: 0..<9, using: &random) {
            case 0:
                bridge.ask(
                    "POST", Self.maps, #"{"metadata":{"generateName":"a-"}}"#, on: connection)
            case 1:
                bridge.ask("POST", Self.maps, #"{"metadata":{"name":"\#(name)"}}"#, on: connection)
            case 2: bridge.ask("PATCH", "\(Self.maps)/\(name)", #"{"data":{"a b":"\#(turn)"}}"#)
            case 3: streams.append(bridge.ask("GET", Self.maps + "?watch=1&timeoutSeconds=3"))
            case 4:
                let call = bridge.ask("GET", Self.pod + "/exec?command=sh&stdin=true&stdout=true")
                bridge.submit(call, .start)
                bridge.submit(call, .bytes(Array("date +%s.$RANDOM >> /tmp/log\n".utf8)))
                streams.append(call)
            case 5:
                let call = bridge.ask("GET", Self.pod + "/portforward")
                bridge.submit(call, .connect(port: 80))
                bridge.submit(call, .bytes(Array("GET /\(turn) HTTP/1.0\r\n\r\n".utf8)))
            case 6:
                if let call = streams.popLast() {
                    bridge.submit(call, turn % 2 == 0 ? .leave : .endOfBytes)
                }
            default: bridge.ask("GET", [Self.maps, "/version", Self.pod][turn % 3], on: connection)
            }
            dispatcher.serve(live)
            live.advance(
                until: { false }, limit: .microseconds(Int.random(in: 0...400_000, using: &random)))
        }
        let text = RecordingText(SessionRecording(seed: seed, entries: live.inputLog)).rendered
        let replayed = try session(seed: seed)
        replayed.replay(try RecordingText.parse(text).entries, until: live.simulation.now)
        #expect(replayed.inputLog == live.inputLog)
        let look =
            "trace; kubectl get cm -o yaml; kubectl exec web -- cat /tmp/log; kubectl logs web; "
            + "kubectl get --raw /metrics; etcdctl endpoint hashkv"
        let shown = SessionConsole(live).type(look)
        #expect(
            shown.contains { $0.hasPrefix("16789") } && shown.contains { $0.contains("HTTP/1.0") })
        #expect(SessionConsole(replayed).type(look) == shown)
    }

    @Test(
        "repeated polls are answered but recorded once, and a watcher relists after a cluster change"
    )
    func pollsAndChanges() throws {
        let first = try session()
        let bridge = TestBridge()
        let dispatcher = ClientDispatcher(bridge)
        func status(_ target: String, in session: LearnerSession) -> Int? {
            let call = bridge.ask("GET", target)
            dispatcher.serve(session)
            return bridge.status(of: call)
        }
        #expect(
            (0..<5).map { _ in status(Self.maps, in: first) } == Array(repeating: 200, count: 5))
        #expect(first.calls.inputCount == 1)
        dispatcher.forgetReads()
        #expect(status(Self.maps, in: first) == 200 && first.calls.inputCount == 2)
        let resumed = Self.maps + "?watch=true&resourceVersion=\(first.origin.revision)"
        #expect(status(resumed, in: first) == 200 && dispatcher.isConnected)

        let second = try session()
        second.replay(first.inputLog)
        #expect(second.calls.open == [7])
        #expect(status(resumed, in: second) == 410)
        #expect(bridge.endedUpTo == 7 && second.calls.open.isEmpty)
        #expect(status(resumed, in: second) == 200)
    }

    @Test("a recording leaves out a request's credentials")
    func credentials() {
        var request = APIRequest(method: "GET", path: "/api", query: [("a", "b c")])
        request.headers = .init([
            ("Authorization", "Bearer x"), ("Cookie", "y"), ("Impersonate-User", "bob"),
        ])
        #expect(OutsideRequest(request).headers == ["Impersonate-User:bob"])
        #expect(OutsideRequest(request).request.parameter("a") == "b c")
    }

    @Test("`disturb` causes one real conflict, and ends watches with 410")
    func disturb() throws {
        let console = SessionConsole(try session())
        console.type(
            "kubectl create cm a; kubectl get cm a -o yaml > a.yaml; disturb conflict cm/a")
        #expect(
            console.type("kubectl replace -f a.yaml").first?.contains(
                "the object has been modified") == true)
        #expect(console.type("kubectl get cm a -o yaml | tee a.yaml | grep -c disturbed") == ["1"])
        #expect(console.type("kubectl replace -f a.yaml") == ["configmap/a replaced"])
        console.type("kubectl get --raw '\(Self.maps)?watch=1' > log &")
        console.type("disturb watches configmaps; sleep 1")
        #expect(console.type("tail -n 1 log | jq .object.code") == ["410"])
        #expect(
            console.type("disturb conflict cm/b") == [
                "disturb: there is no cm/b; see: kubectl get cm -A"
            ])
    }

    @Test("`disturb` delays each event of a client's open watch, and keeps their order")
    func delayedEvents() throws {
        let live = try session()
        let bridge = TestBridge()
        let dispatcher = ClientDispatcher(bridge)
        let console = SessionConsole(live)
        #expect(console.type("disturb delay cm 0s").last?.contains("No client outside") == true)
        let watch = bridge.ask("GET", Self.maps + "?watch=1&labelSelector=app")
        dispatcher.serve(live)
        func heard() -> [String] {
            bridge.outputs(of: watch).compactMap {
                if case .event(let event) = $0 {
                    event.object["metadata"]["name"].string
                } else {
                    nil
                }
            }
        }
        func create(_ name: String) {
            console.type("kubectl create cm \(name); kubectl label cm \(name) app=x")
        }
        #expect(
            console.type("disturb delay cm 30s --client other").last
                == #"No such client has connected yet. These have: "tool/1.0 (linux)""#)
        console.type("disturb delay cm 30s --client tool")
        create("a")
        create("b")
        console.type("disturb delay cm 0s --client tool")
        create("c")
        #expect(heard() == [])
        console.type("sleep 30")
        #expect(heard() == ["a", "b", "c"])
        create("d")
        #expect(heard().last == "d")
    }

    @Test("`disturb` drops the response to one write, although the API server stores the write")
    func lostAnswer() throws {
        let live = try session()
        let bridge = TestBridge()
        let dispatcher = ClientDispatcher(bridge)
        func create(_ name: String) -> Int? {
            let call = bridge.ask("POST", Self.maps, #"{"metadata":{"name":"\#(name)"}}"#)
            dispatcher.serve(live)
            return bridge.status(of: call)
        }
        #expect(create("a") == 201)
        SessionConsole(live).type("disturb lose configmaps")
        let dryRun = bridge.ask("POST", Self.maps + "?dryRun=All", #"{"metadata":{"name":"b"}}"#)
        dispatcher.serve(live)
        #expect(bridge.status(of: dryRun) == 201)
        #expect(["a", "b", "b", "c"].map(create) == [409, 504, 409, 201])
    }

    @Test(
        "a webhook on the learner's computer decides, and a replay needs only its recorded replies")
    func webhook() throws {
        let live = try session()
        let bridge = TestBridge()
        let dispatcher = ClientDispatcher(bridge)
        let configuration = """
            {"metadata":{"name":"names"},"webhooks":[{"name":"names.example.com","sideEffects":"None",
            "admissionReviewVersions":["v1"],"clientConfig":{"url":"https://127.0.0.1:8443/"},
            "rules":[{"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["secrets"]}]}]}
            """
        bridge.ask(
            "POST", "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
            configuration)
        dispatcher.serve(live)
        let console = SessionConsole(live)
        console.type("sleep 1; kubectl create secret generic good")
        #expect(console.type("kubectl create secret generic bad").first?.contains("denied") == true)

        let entries = live.inputLog.count
        let dryRun = OutsideRequest(
            connection: 1, method: "POST", target: "/api/v1/namespaces/default/secrets?dryRun=All",
            headers: [], body: Array(#"{"metadata":{"name":"unrecorded"}}"#.utf8))
        live.calls.peek(dryRun, in: 99)
        live.advance(until: { bridge.status(of: 99) != nil }, limit: .seconds(1))
        #expect(bridge.status(of: 99) == 201)
        #expect(live.inputLog.count == entries)

        let text = RecordingText(SessionRecording(seed: 1, entries: live.inputLog)).rendered
        let replayed = try session()
        replayed.replay(try RecordingText.parse(text).entries, until: live.simulation.now)
        let unconnected = SessionConsole(replayed)
        #expect(unconnected.type("kubectl get secrets -o name") == ["secret/good"])
        #expect(
            unconnected.type("kubectl create secret generic new").joined()
                .contains("start Kubarium with --kubeconfig FILE"))
    }
}
