import API
import Cluster
import Diagnosis
import Encoding
import Phrases
import Races
import Scenes
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("The terminal and the page draw one scene", .contained)
struct BothDrawingsTests {
    /// Commands that prepare a cluster, and the scenes to compare in it.
    struct Example: CustomTestStringConvertible {
        let testDescription: String
        var etcdMembers = 1
        let lines: [String]
        let scenes: [String]
    }

    static let examples = [
        Example(
            testDescription: "a site with an Ingress and a volume",
            lines: [
                "site", "kubectl create ingress door --rule=a/=web:80",
                "volume disk 1Gi ReadWriteOnce",
                "claim data 1Gi", "kubectl exec client -- curl -s web",
            ],
            scenes: [
                "cluster", "overview", "owners", "scheduler client", "loop deploy/web",
                "pod client", "access client",
            ]),
        Example(
            testDescription: "a stuck rollout, a pod that fits nowhere, and a node that is off",
            lines: [
                "site", "kubectl set image deploy web nginx=nosuch",
                "box big resources: {requests: {cpu: 99}}",
                "power off server5-node1; sleep 60",
            ],
            scenes: ["cluster", "overview", "owners", "owners deploy/web", "scheduler big"]),
        Example(
            testDescription: "a partitioned etcd", etcdMembers: 5,
            lines: ["site", "partition etcd1; crash etcd2; sleep 5"], scenes: ["raft", "cluster"]),
        Example(
            testDescription: "a race",
            lines: ["site", "race replicaset", "kubectl scale deploy web --replicas=3; sleep 1"],
            scenes: ["loop", "owners"]),
    ]

    @Test("both show the same objects if there is room for all", arguments: examples)
    func sameObjects(_ example: Example) throws {
        let topology = Topology(nodeCount: 3, etcdMembers: example.etcdMembers)
        let console = SessionConsole(
            try LearnerSession(.init(simulation: Simulation(seed: 4), topology: topology)))
        for line in example.lines { console.type(PlantedFault.command(line)) }
        for scene in example.scenes {
            // Ignore components, which have labels instead of names, and what only the page shows: the name of the
            // control plane's node, and the `overview` cards in the `cluster` scene.
            let shapes = try Picture(scene, console).shapes.filter {
                scene != "cluster" || $0.text("form") != "wish"
            }
            let drawn = Set(shapes.map { $0.text("thing") })
                .filter {
                    !$0.isEmpty && !$0.hasPrefix("component/") && $0 != "node/server4-master"
                }
            let text = console.type("draw \(scene) --sentences").joined(separator: " ")
            let words = Set(
                text.split { !$0.isLetter && !$0.isNumber && $0 != "-" }.map(String.init))
            let figures = try JSONParser.parse(console.type("draw \(scene) --json").joined())
            #expect(!drawn.isEmpty, "\(scene)")
            // The board shortens the name of a pod to `web-…-xh2zp`.
            let missing = drawn.map(Self.name).filter {
                words.isDisjoint(with: [$0, String($0.suffix(6))])
            }
            #expect(missing.isEmpty, "\(scene): \(text)")
            #expect(Self.objects(in: figures).filter { !drawn.contains($0) } == [], "\(scene)")
        }
    }

    /// Returns the bare name of an object, for example `web` for `pod/web -n shop`.
    private static func name(of thing: String) -> String {
        String(thing.drop { $0 != "/" }.dropFirst().prefix { $0 != " " })
    }

    /// The ids of the boxes and lines that stand for an object, such as `pod/web`.
    private static func objects(in figure: Value) -> [String] {
        let id = figure.text("id")
        let isObject =
            id.contains("/") && !id.hasPrefix("component/") && id != "node/server4-master"
        return (isObject ? [id] : []) + ["figures", "boxes"].flatMap(figure.list).flatMap(objects)
    }
}
