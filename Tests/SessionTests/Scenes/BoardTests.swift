import API
import Cluster
import Encoding
import Races
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("The board of a race", .contained)
struct BoardTests {
    /// A cluster in which the Deployment `web` has one ready pod.
    private func console() throws -> SessionConsole {
        let console = SessionConsole(
            try LearnerSession(
                .init(simulation: Simulation(seed: 4), topology: Topology(nodeCount: 3))))
        console.type("kubectl create deployment web --image=nginx; sleep 20")
        return console
    }

    private func sentences(_ console: SessionConsole) -> String {
        console.type("draw loop --sentences").joined(separator: "\n")
    }

    private func shapes(_ form: String, _ console: SessionConsole) throws -> [Value] {
        try Picture("loop", console).shapes.filter { $0.text("form") == form }
    }

    @Test("the board shows two undelivered events, which then merge into one queue entry")
    func eventsMerge() throws {
        let console = try console()
        console.type("race deployment; step deployment")
        #expect(sentences(console).contains("cache: up to date."))
        #expect(sentences(console).contains("queue: empty."))
        console.type("for n in 5 3; do kubectl scale deployment web --replicas=$n; done")
        let waiting = sentences(console)
        #expect(waiting.contains("API server:\ndeployment/web wants 3."), "\(waiting)")
        #expect(waiting.contains("deployment/web wants 1 (old)."))
        #expect(waiting.contains("On the way: deployments: web: wants 5; web: wants 3."))

        // Only the oldest event can be delivered.
        let commands = try shapes("event", console).map { $0.text("command") }
        #expect(commands == ["step deployment hear deployments", ""])
        console.type(commands[0])
        #expect(sentences(console).contains("deployment/web wants 5 (old)."))
        console.type(commands[0])
        #expect(sentences(console).contains("cache: up to date."))
        #expect(try shapes("event", console).isEmpty)
        #expect(try shapes("cell", console).map { $0.text("label") } == ["default/web"])
    }

    @Test("the board marks objects that a cache lacks, and deleted objects that it still has")
    func missingAndDeleted() throws {
        let console = try console()
        console.type("race deployment")
        console.type("kubectl delete deployment web --wait=false")
        console.type("kubectl create deployment web --image=httpd")
        let cache = try shapes("object", console).filter {
            $0.text("id").hasPrefix("deployment deployment/web ")
        }
        #expect(cache.map { $0.text("remark") } == ["no longer exists", "not heard of yet"])
        // The two objects have one name, so each shows its UID.
        let uid = try #require(
            console.type("kubectl get deploy web -o jsonpath={.metadata.uid}").first)
        #expect(cache.last?.text("note") == "uid \(uid.prefix(4))")
        #expect(cache.first?.text("note").hasPrefix("uid ") == true)
    }

    @Test(
        "the board shows a force-deleted pod only if its node is not ready or a new pod has the same name"
    )
    func forgottenPod() throws {
        let console = try console()
        let create =
            #"kubectl run db --image=nginx --overrides='{"spec":{"nodeName":"server5-node1"}}'"#
        console.type("\(create); sleep 10; partition server5-node1")
        console.type("race replicaset; kubectl delete pod db --force")
        let line = "pod/db still runs on server5-node1 (unknown to API)."
        #expect(!sentences(console).contains(line))
        #expect(
            sentences(console).contains("On the machines:\nserver5-node1 cut off, still Ready."))
        console.type("kubectl run db --image=nginx")
        #expect(sentences(console).contains(line))
    }

    @Test("the map does not animate changes that were made during a race")
    func noFilm() throws {
        let console = try console()
        console.type("race scheduler")
        console.type("kubectl create configmap one")
        #expect(try Picture("cluster", console).hops.isEmpty)
        console.type("race --end")
        #expect(try Picture("cluster", console).hops.isEmpty)
        console.type("kubectl create configmap two")
        #expect(try !Picture("cluster", console).hops.isEmpty)
    }

    @Test("three actors and twelve pods fit 80 columns and 30 rows, and the page offers each move")
    func crowd() throws {
        let console = try console()
        console.type("kubectl scale deployment web --replicas=12; sleep 20")
        console.type("race replicaset replicaset-2 scheduler")
        console.type("kubectl scale deployment web --replicas=14; sleep 1")
        console.type("step replicaset hear replicasets; step replicaset; step replicaset")
        SceneTests.drawEverything(console)
        let lines = console.type("draw loop")
        #expect(lines.count <= 28, "\(lines.joined(separator: "\n"))")
        let offered = try Picture("loop", console).shapes.compactMap { $0["command"].string }
        let listed = try #require(console.session.control.board).moves.map(\.description)
        #expect(!listed.isEmpty && offered.sorted() == listed.sorted())
    }
}
