import API
import Cluster
import Encoding
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("The map follows the learner", .contained)
struct FollowingMapTests {
    private func console(etcdMembers: Int = 1) throws -> SessionConsole {
        let topology = Topology(nodeCount: 3, etcdMembers: etcdMembers)
        return SessionConsole(
            try LearnerSession(.init(simulation: Simulation(seed: 4), topology: topology)))
    }

    private func site() throws -> SessionConsole {
        let console = try console()
        console.type(
            "kubectl create deploy web --image=busybox --replicas=2 -- sh -c 'hostname > /tmp/index.html; httpd -f -h /tmp'"
        )
        console.type("kubectl expose deploy web --port=80 --cluster-ip=10.96.0.50; sleep 20")
        return console
    }

    @Test("the overview counts a Deployment's pods, and its animation names no component")
    func wishes() throws {
        let console = try site()
        console.type("kubectl create cm colours --from-literal=a=b")
        console.type("kubectl scale deploy web --replicas=3; sleep 20")
        let picture = try Picture("overview", console)
        let notes = picture.frames.map {
            $0.first { $0.text("id") == "wish deployment/web" }?.text("note")
        }
        #expect(notes.first == "wants 3, has 2" && notes.last == "wants 3, has 3")
        #expect(picture.captions.last == "The Service web now leads to 3 pods.")
        #expect(picture["wish configmap/colours"]?.text("note") == "1 key")
        #expect(picture["component/etcd"] == nil && picture["hinge"]?.text("opens") == "cluster")
        #expect(!picture.captions.joined().contains(/controller|scheduler|kubelet|watch/))
        for pod in picture.shapes where pod.text("form") == "pod" {
            #expect(pod.text("label") == "web-…-" + pod.text("id").suffix(5))
        }
    }

    @Test(
        "a connection's animation ends at the pod that answered",
        arguments: ["cluster", "overview"])
    func connection(scene: String) throws {
        let console = try site()
        let answers = console.type("for i in 1 2 3; do curl -s 10.96.0.50; done")
        #expect(
            try Picture(scene, console).hops.map { $0.texts("lit") }
                == answers.map { ["user", "service/web", "pod/" + $0] })
        for flight in try Picture(scene, console).hops.flatMap({ $0.list("flights") }) {
            #expect(flight.text("label").hasPrefix("10.244.") && flight.list("legs").count == 2)
        }
        console.type("curl -m 1 10.96.0.50:81")
        #expect(
            try Picture(scene, console).hops.map { $0.list("flights")[0].text("head") } == ["cross"]
        )
    }

    @Test("the wire of traffic is green while requests succeed, and red while they fail")
    func traffic() throws {
        let console = try site()
        func flows() throws -> Set<String> {
            Set(
                try Picture("cluster", console).shapes.filter { $0["pulses"] == true }.map {
                    $0.text("state")
                })
        }
        console.type("traffic service/web; sleep 3")
        #expect(try flows() == ["good"])
        console.type("kubectl scale deploy web --replicas=0; sleep 60")
        #expect(try flows() == ["bad"])
        #expect(try Picture("owners", console)["traffic web"]?.text("state") == "bad")
        #expect(try Picture("cluster", console)["traffic"]?.text("state") == "bad")
        console.type("kubectl scale deploy web --replicas=1; sleep 20")
        let tag = try #require(try Picture("cluster", console)["traffic"])
        #expect(tag["state"] == nil && tag.text("label").hasSuffix(" failed earlier"))
    }

    @Test("by default, the scenes `pod` and `access` show the pod that was used last")
    func lastPod() throws {
        let console = try console()
        for (line, pod) in [
            ("run a --image=nginx", "a"), ("run b --image=nginx; sleep 20", "b"),
            ("exec a -- true", "a"), ("get pods", "a"), ("logs b", "b"),
        ] {
            console.type("kubectl " + line)
            for scene in ["pod", "access"] {
                #expect(try Picture(scene, console)["pod/" + pod] != nil, "\(line)")
            }
        }
    }

    @Test("a connection to a pod shows the routes that `ip route` lists")
    func routes() throws {
        let console = try console()
        console.type("kubectl run a --image=nginx; sleep 20")
        console.type("curl $(kubectl get pod a -o jsonpath={.status.podIP})")
        let picture = try Picture("service", console)
        let route = try #require(picture["route server4-master"])
        #expect(
            console.type("ip route").contains {
                $0.hasPrefix(route.text("note") + " " + route.text("remark"))
            })
        #expect(picture.hops.count == 4 && picture["device 4"]?.text("label") == "veth")
    }

    @Test("the map shows an etcdctl call going directly to etcd")
    func etcdctl() throws {
        let console = try console()
        console.type("etcdctl get /registry/namespaces/default")
        #expect(
            try Picture("cluster", console).hops.map { $0.texts("lit") } == [
                ["user", "component/etcd"]
            ])
    }

    @Test("a crashed member keeps its place and its log, and is later shown catching up")
    func crash() throws {
        let console = try console(etcdMembers: 3)
        console.type(
            "unset ETCDCTL_ENDPOINTS; etcdctl --endpoints=https://etcd1:2379 put colour blue; sleep 1"
        )
        let before = try Picture("raft", console)
        #expect(before["answer"]?.text("label") == "OK")
        console.type("crash etcd3; sleep 5")
        let after = try Picture("raft", console)
        #expect(after["etcd/etcd3"]["box"] == before["etcd/etcd3"]["box"])
        let cells = after.shapes.filter { $0.text("id").hasPrefix("entry etcd3") }
        #expect(cells.map { $0.text("label") + $0.text("state") } == ["blue ✓done"])
        console.type("etcdctl --endpoints=https://etcd1:2379 put colour red")
        console.type("restart etcd3; sleep 5")
        let captions = try Picture("raft", console).captions
        #expect(
            captions.contains("etcd3 catches up: colour=red was committed before."), "\(captions)")
        console.type("partition etcd3; sleep 5")
        console.type("etcdctl --endpoints=https://etcd3:2379 get colour --consistency=s")
        #expect(try Picture("raft", console)["answer"]?.text("label") == "may be stale")
    }

    @Test(
        "the raft scene shows a log's last four values, hides routine entries, and shows an ellipsis for older values"
    )
    func logs() throws {
        let console = try console(etcdMembers: 3)
        console.type("unset ETCDCTL_ENDPOINTS")
        for colour in ["blue", "green", "white", "black", "gold"] {
            #expect(try Picture("raft", console)["earlier etcd2"] == nil)
            console.type("etcdctl --endpoints=https://etcd1:2379 put colour \(colour); sleep 10")
        }
        let picture = try Picture("raft", console)
        let cells = picture.shapes.filter { $0.text("id").hasPrefix("entry etcd2") }
        #expect(cells.map { $0.text("label") } == ["green ✓", "white ✓", "black ✓", "gold ✓"])
        #expect(picture["earlier etcd2"]?.text("label") == "…")
    }
}
