import Client
import Cluster
import Phrases
import Races
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("race and step NAME", .contained)
struct RaceTests {
    private static let replicaSet = """
        echo '{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web}, spec: {replicas: 1, \
        selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, \
        spec: {containers: [{name: web, image: nginx}]}}}}' | kubectl create -f -
        """

    /// How the description of a sync ends if the controller has not received the events of its new pods.
    private static let skip =
        "but waits, because its cache of pods is older than its last write. "
        + "It writes nothing. Its queue is empty."

    private let session: LearnerSession
    private let console: SessionConsole

    init() throws {
        session = try LearnerSession(.init(simulation: Simulation(seed: 1)))
        console = SessionConsole(session)
    }

    private var race: Race { session.control.race }
    private var podCount: Int { console.type("kubectl get pods -o name").count }

    /// What a line prints, with `web-*` in place of each generated name of a pod, and
    /// with each sentence of a move on one line.
    @discardableResult
    private func said(_ line: String) -> String {
        console.type(line).joined(separator: "\n").replacing("\n    ", with: " ").replacing(
            /pod\/web-[-\w]+/, with: "pod/web-*")
    }

    /// Makes the controller create a pod and write the status, and then delivers only the status event.
    private func overtakeThePod() {
        said(Self.replicaSet)
        #expect(
            said("step replicaset hear rs")
                == "replicaset  hears that replicaset/web exists, and queues it.")
        #expect(
            said("step replicaset")
                == "replicaset  finds 0 of 1 pods in its cache. Next it will: create a pod.")
        #expect(podCount == 0)
        #expect(
            said("step replicaset")
                == "replicaset  has created pod/web-*. Next it will: write the status of web.")
        #expect(
            said("step replicaset")
                == "replicaset  has written the status of web. Its queue is empty.")
        said("step replicaset hear replicasets")
    }

    @Test("without safeguards, a stale cache causes an extra pod, which is later deleted")
    func staleCache() throws {
        said("race replicaset --without expectations,own-writes")
        let start = session.simulation.now
        overtakeThePod()
        let board = try #require(race.board)
        #expect(board.truth.map(\.resource) == ["replicasets", "pods"])
        #expect(board.actors[0].cache.map(\.resource) == ["replicasets"])
        #expect(board.actors[0].events.map(\.item.resource) == ["pods"])
        #expect(board.actors[0].queue == ["default/web"])
        #expect(board.actors[0].removedSafeguards == ["expectations", "own-writes"])
        #expect(
            board.moves.map(\.description) == [
                "step replicaset", "step replicaset hear pods", "step replicaset crash",
            ])
        #expect(console.run(ConsoleCommand(input: ["step --list"])).record.mayHaveChanged == false)
        said("step replicaset; step replicaset")
        #expect(podCount == 2)
        // No time has passed for typing.
        #expect(start.duration(to: session.simulation.now) < .seconds(2))
        said("race --end; sleep 60")
        #expect(race.board == nil)
        #expect(podCount == 1)
    }

    @Test("expectations make a controller wait, until a crash makes it list again")
    func expectations() {
        said("race replicaset --without own-writes")
        overtakeThePod()
        #expect(race.board?.actors[0].notes.map(\.english) == ["expects 1 new pod of web"])
        #expect(
            said("step replicaset")
                == "replicaset  finds 0 of 1 pods in its cache, but still expects to hear of 1 "
                + "that it has created. It waits. Its queue is empty.")
        said("step replicaset crash")
        #expect(race.board?.actors[0].notes == [])
        #expect(said("step replicaset").hasPrefix("replicaset  finds 1 of 1 pods"))
    }

    @Test("after its expectation has expired, the controller still waits for its pod's event")
    func expiredExpectation() {
        said("race replicaset")
        overtakeThePod()
        said("clock advance 6m")
        // A newer event from another namespace does not make the cache of the race current.
        said("kubectl -n kube-system run other --image=nginx; clock advance 10s")
        #expect(
            race.board?.actors[0].notes.map(\.english) == [
                "has not heard of its last write for web (pods)"
            ])
        #expect(said("step replicaset") == "replicaset  looks at replicaset/web, " + Self.skip)
        #expect(said("step replicaset").contains("has nothing to do"))
        #expect(podCount == 1)
        said("step replicaset hear pods")
        #expect(said("step replicaset").hasPrefix("replicaset  finds 1 of 1 pods"))
    }

    @Test("a skipped sync runs after a relist, even if the list lacks the created pod")
    func newList() {
        said("race replicaset")
        overtakeThePod()
        #expect(said("step replicaset").hasSuffix(Self.skip))
        said("clock advance 6m; kubectl delete pods --all --force")
        said("crictl stop $(crictl ps -q --name kube-apiserver); clock advance 2m")
        #expect(
            said("step replicaset")
                == "replicaset  finds 0 of 1 pods in its cache. Next it will: create a pod.")
    }

    @Test(
        "the other controllers of pods skip a sync until their cache has their last write",
        arguments: ["DaemonSet", "StatefulSet", "Job"])
    func ownWrites(kind: String) {
        let name = kind.lowercased()
        let manifest = """
            {apiVersion: apps/v1, kind: \(kind), metadata: {name: web}, spec: {selector: \
            {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, \
            spec: {containers: [{name: web, image: nginx}]}}}}
            """
        said("race \(name)")
        said(
            kind == "Job"
                ? "kubectl create job web --image=nginx"
                : "echo '\(manifest)' | kubectl create -f -")
        // The first sync takes at most five moves.
        said("step \(name) hear \(name)s; for move in 1 2 3 4 5; do step \(name); done")
        let created = podCount
        #expect(created > 0)
        said("clock advance 6m; step \(name) hear \(name)s")
        #expect(said("step \(name)") == "\(name)  looks at \(name)/web, " + Self.skip)
        #expect(said("step \(name)").contains("has nothing to do"))
        #expect(podCount == created)
        said("for move in 1 2 3 4 5 6; do step \(name) hear pods; done")
        #expect(said("step \(name)").contains("Next it will: "))
    }

    @Test("a crash drops the pending write, and a lost answer hides a stored write")
    func crashAndLostAnswer() {
        said("race replicaset; \(Self.replicaSet); step replicaset hear rs; step replicaset")
        #expect(said("step replicaset crash").contains("crashes before it can create a pod."))
        #expect(podCount == 0)
        let story = said("why rs/web --all")
        #expect(story.contains("A race is running"))
        #expect(story.contains("the process has ended here"))
        said("step replicaset")
        #expect(said("step replicaset lose").contains("pod/web-*, but the answer is lost."))
        #expect(podCount == 1)
        // The controller reports the failure in the status, and retries after it receives that write's event.
        #expect(
            said("step replicaset; step replicaset hear rs; step replicaset").hasSuffix(
                "Next it will: create a pod."))
    }

    @Test("a scheduler frees a pod's resources when a relist shows that the pod was replaced")
    func replacedPod() {
        let run = { (name: String, cpus: Int) in
            let resources = #"{"requests": {"cpu": \#(cpus)}}"#
            let spec =
                #"{"containers": [{"name": "m", "image": "nginx", "resources": \#(resources)}]}"#
            return #"kubectl run \#(name) --image=nginx --overrides='{"spec": \#(spec)}'"#
        }
        said("kubectl cordon server5-node1; \(run("a", 3)); sleep 5; race scheduler")
        said("kubectl delete pod a --force --grace-period=0; \(run("a", 9)); \(run("b", 3))")
        said("step scheduler expire pods")
        #expect(
            said("step scheduler; step scheduler; step scheduler").contains(
                "chooses server6-node2 for pod/b"))
    }

    @Test("if two schedulers bind one pod, the second fails; `why` and `trace` name the winner")
    func twoSchedulers() {
        said("race scheduler scheduler-2; kubectl run a --image=nginx")
        for name in ["scheduler", "scheduler-2"] {
            #expect(said("step \(name) hear pods; step \(name)").contains("will: bind pod/a to "))
        }
        #expect(race.board?.actors.map(\.notes.count) == [1, 1])
        #expect(said("step scheduler-2").contains("has bound pod/a to "))
        #expect(said("trace").contains("the actor scheduler-2"))
        #expect(said("step scheduler").contains("fails with 409"))
        #expect(console.type("step scheduler; step scheduler").allSatisfy { $0.count <= 80 })
        #expect(said("why pod/a --all").contains("default-scheduler (scheduler-2) reconciles"))
    }

    @Test("after a failed binding, a scheduler first tries the other pods of its queue")
    func failedBindingWaits() {
        said("race scheduler; kubectl run a --image=nginx; kubectl run b --image=nginx")
        said("step scheduler hear pods; step scheduler hear pods; step scheduler")
        #expect(said("step scheduler lose").hasSuffix("Next it will: look at pod/b."))
        #expect(said("step scheduler; step scheduler").hasSuffix("Next it will: look at pod/a."))
    }

    @Test("a paused leader loses its Lease, and still sends its pending write")
    func pausedLeader() {
        said("race replicaset replicaset-2 --elect; \(Self.replicaSet)")
        said("step replicaset hear rs; step replicaset")
        #expect(said("step replicaset-2").contains("replicaset-2 has nothing to do"))
        said("clock advance 20s")
        #expect(said("step replicaset-2").contains("has taken the Lease."))
        #expect(said("step replicaset-2; step replicaset-2").contains("has created pod/web-*"))
        #expect(said("step replicaset").contains("has created pod/web-*"))
        #expect(podCount == 2)
        #expect(said("step replicaset").contains("tries to renew its Lease, and fails with 409"))
        #expect(said("step replicaset").contains("and exits."))
        #expect(race.board?.actors[0].notes.map(\.english) == ["waits for the Lease"])
        said("race --end")
        #expect(said("kubectl get leases -o name").isEmpty)
    }

    @Test("the garbage collector deletes a dependent only after the event of the owner's deletion")
    func garbageCollector() {
        said("kubectl create deployment web --image=nginx --replicas=0; race garbage-collector")
        said("step garbage-collector; kubectl delete deployment web")
        #expect(console.type("kubectl get rs -o name").count == 1)
        #expect(
            said("step garbage-collector hear deployments; step garbage-collector")
                .contains("its owner deployment/web is gone. Next it will: delete replicaset/web-"))
        said("step garbage-collector")
        #expect(said("kubectl get rs -o name").isEmpty)
    }

    @Test("a kubelet in a race acts only when stepped, and its crash leaves containers running")
    func kubelet() {
        let name = "kubelet-server5-node1"
        let containers = "ssh server5-node1 crictl ps -q --name '^a$'"
        said("race \(name)")
        said(#"kubectl run a --image=nginx --overrides='{"spec":{"nodeName":"server5-node1"}}'"#)
        said("clock advance 30s")
        #expect(said(containers).isEmpty)
        // The four moves are the sync and three writes: the first status, Calico's annotation and the address.
        said("step \(name) hear pods; for move in 1 2 3 4; do step \(name); done")
        let running = console.type(containers)
        #expect(running.count == 1)
        said("step \(name) crash; race --end; kubectl wait --for=condition=Ready pod/a")
        #expect(console.type(containers) == running)
        #expect(said("kubectl exec a -- echo hello") == "hello")
    }

    @Test("at the pace step, step NAME moves one component while the others still wait")
    func paceStep() {
        said("clock pace step; step 50; kubectl create deployment web --image=nginx")
        #expect(said("step --list") == "step deployment   look at deployment/web")
        #expect(said("step deployment-controller").contains("will: create replicaset/web-"))
        #expect(said("kubectl get rs -o name").isEmpty)
        said("step deployment; step deployment")
        #expect(podCount == 0)
        #expect(said("step").contains("replicaset-controller reconciles"))
        #expect(podCount == 1)
        said("race --end")
        #expect(
            said("kubectl delete pod -l app=web; sleep 3").contains("components ran freely for"))
    }

    @Test("every listed component can be an actor in a race, and the cluster works afterwards")
    func everyComponent() {
        let names = session.cluster.actors.components
        said("race " + names.joined(separator: " "))
        #expect(race.setup?.actors == names)
        #expect(
            names.filter { session.cluster.actors.actor(named: $0)?.watches.isEmpty != false } == []
        )
        said("kubectl create deployment web --image=nginx; clock advance 1m")
        #expect(said("kubectl get rs -o name").isEmpty)
        said("race --end")
        #expect(said("kubectl rollout status deploy web").hasSuffix("successfully rolled out"))
    }

    @Test("impossible commands are refused with a message that says what to type")
    func refusals() {
        #expect(said("step replicaset").hasSuffix("clock pace step"))
        #expect(said("race nosuch").hasSuffix("race --list"))
        #expect(said("race node-lifecycle").contains("node-lifecycle cannot be an actor"))
        #expect(said("race kubelet-server5-node1-2").contains("only one kubelet"))
        #expect(said("race scheduler --without expectations").hasSuffix("actor: replicaset"))
        #expect(said("race scheduler --without luck").contains("Choose from: expectations"))
        #expect(said("race kubelet-server5-node1 --elect").contains("in no leader election"))
        #expect(said("race job-2 --elect").hasSuffix("race job job-2 --elect"))
        #expect(said("race job job").contains("job is named twice"))
        #expect(said("race job -n kube-system").hasSuffix("Choose another namespace"))
        #expect(!race.isRunning)
        said("race replicaset")
        #expect(said("step").hasSuffix("step --list"))
        #expect(said("step scheduler").hasSuffix("The actors are: replicaset"))
        #expect(said("step replicaset hear pods").contains("no event of pods is on its way"))
        #expect(said("step replicaset lose").contains("has no write ready"))
        #expect(said("clock pace real").hasSuffix("race --end"))
    }
}
