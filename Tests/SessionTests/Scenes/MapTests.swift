import API
import Cluster
import Diagnosis
import Encoding
import Phrases
import Scenes
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("The page's map", .contained)
struct MapTests {
    private func console(nodes: Int = 3, etcdMembers: Int = 1, seed: UInt64 = 4) throws
        -> SessionConsole
    {
        let topology = Topology(nodeCount: nodes, etcdMembers: etcdMembers)
        return SessionConsole(
            try LearnerSession(.init(simulation: Simulation(seed: seed), topology: topology)))
    }

    private func inspection(_ id: String, _ console: SessionConsole) throws -> Value {
        try #require(Inspection(id, in: ClusterReader(console.session.cluster))).value(in: .english)
    }

    @Test("a new Deployment's animation visits each component in order, and shows the pod's states")
    func deployment() throws {
        let console = try console()
        console.type("kubectl create deploy web --image=nginx")
        console.type("sleep 20")
        let pod = console.type("kubectl get pods -o name").joined()
        let node = console.type("kubectl get \(pod) -o jsonpath={.spec.nodeName}").joined()
        let picture = try Picture("cluster", console)
        let actors = picture.hops.map { hop in
            hop.texts("lit").filter { !$0.hasPrefix("pod/") && !$0.contains("/web") }.joined(
                separator: ", ")
        }
        let server = "component/kube-apiserver"
        let etcd = "component/etcd"
        let scheduler = "component/kube-scheduler"
        #expect(
            actors == [
                "user, \(server)", etcd, "\(server), controller 0", "controller 0, \(etcd)",
                "\(server), controller 1", "controller 1, \(etcd)", "\(server), \(scheduler)",
                "\(scheduler), \(etcd)", "\(server), kubelet/\(node)",
                "kubelet/\(node), containerd/\(node)",
                "kubelet/\(node), \(etcd)", "user, \(server)",
            ])
        let states = picture.frames.map { $0.first { $0.text("id") == pod }?.text("state") ?? "-" }
        #expect(
            states == [
                "-", "-", "-", "-", "-", "open", "open", "open", "open", "busy", "good", "good",
            ])
    }

    @Test(
        "after random changes, the animation has the recorded writes in order, and ends with the pods that kubectl lists",
        arguments: 1...UInt64(2))
    func record(seed: UInt64) throws {
        let console = try console(seed: seed)
        var random = SeededGenerator(seed: seed)
        console.type(
            "kubectl create deploy web --image=nginx --replicas=2; kubectl expose deploy web --port=80; sleep 20"
        )
        let moves = [
            "scale deploy web --replicas=3", "scale deploy web --replicas=1",
            "set image deploy web nginx=nosuch",
            "set image deploy web nginx=httpd", "delete $(kubectl get pods -o name | tail -1)",
            "create job once --image=busybox -- true",
            "run big --image=nginx --overrides='{\"spec\":{\"nodeSelector\":{\"a\":\"b\"}}}'",
        ]
        let history = console.session.simulation.history
        for move in moves.shuffled(using: &random) {
            console.type("kubectl \(move); sleep 60")
            for scene in ["cluster", "overview", "owners"] {
                let picture = try Picture(scene, console)
                let writes = picture.hops.filter { $0.text("key").hasPrefix("write ") }
                let ids = writes.compactMap { Int($0.text("key").dropFirst(6)) }
                #expect(!ids.isEmpty && ids == ids.sorted(), "\(move)")
                for (id, hop) in zip(ids, writes) {
                    let write = try #require(history[id]?.write)
                    #expect(
                        hop.text("details").hasPrefix(
                            "\(write.subject) \(write.verb) by \(write.user)"))
                }
                #expect(
                    Picture.pods(in: picture.frames.last ?? []) == Picture.pods(in: picture.shapes),
                    "\(move)")
            }
            let drawn = Picture.pods(in: try Picture("cluster", console).shapes)
            let listed = console.type("kubectl get pods --no-headers").map { line in
                let words = line.parts(between: " ", omittingEmpty: true)
                let states = ["Running": "good", "Completed": "done", "Pending": "open"]
                return "pod/\(words[0]) \(states[words[2]] ?? "bad")"
            }
            #expect(drawn == listed.sorted(), "\(move)")
            for scene in ["cluster", "overview", "loop", "scheduler", "pod", "access"] {
                #expect(try Picture(scene, console).height == 390, "\(scene)")
            }
        }
    }

    @Test("a refused request stops at the gate that refuses it")
    func gates() throws {
        let console = try console()
        let refusals = [
            "curl -sk https://192.168.2.204:6443/api -H 'Authorization: Bearer x'",
            "kubectl get pods --as=bob",
            "kubectl run p --image=nginx -n nowhere", "kubectl run P --image=nginx",
        ]
        for (gate, line) in refusals.enumerated() {
            console.type(line)
            let picture = try Picture("cluster", console)
            let refusing = picture.frames.joined().filter { $0.text("state") == "bad" }.map {
                $0.text("id")
            }
            #expect(
                refusing == ["gate \(gate)"]
                    && picture.hops[0].list("flights")[0].text("head") == "cross")
        }
    }

    @Test(
        "a write that exceeds a quota stops at admission, and a refused eviction stops before etcd"
    )
    func refusals() throws {
        let console = try console()
        console.type(
            "kubectl create deploy web --image=nginx; kubectl create pdb b --selector app=web --min-available 1; sleep 20"
        )
        console.type(
            "kubectl drain $(kubectl get pods -o jsonpath={..nodeName}) --ignore-daemonsets --timeout=3s"
        )
        let eviction = try #require(
            Picture("cluster", console).hops.last { $0.text("caption").contains("429") })
        #expect(
            eviction.text("caption").contains("disruption budget")
                && eviction.list("flights")[0].list("legs").count == 1)
        console.type("kubectl create quota q --hard=pods=1; sleep 2")
        console.type("kubectl create job j --image=busybox -- true; sleep 30")
        let picture = try Picture("cluster", console)
        #expect(
            picture.captions.count == 4
                && picture.captions[3].hasPrefix("The Job controller is refused: exceeded quota: q"),
            "\(picture.captions)")
        #expect(
            picture.frames.last?.filter { $0.text("state") == "bad" }.map { $0.text("id") } == [
                "gate 2"
            ])
    }

    @Test(
        "the map distinguishes namespaces, and shows a pod on an unknown node and an endpoint without a pod"
    )
    func oddities() throws {
        let console = try console()
        console.type(
            "kubectl create ns b; for n in default b; do kubectl -n $n create deploy web --image=nginx; done; sleep 20"
        )
        console.type(#"kubectl run lost --image=nginx --overrides='{"spec":{"nodeName":"ghost"}}'"#)
        let pods = try Picture("cluster", console).shapes.filter { $0.text("form") == "pod" }
        #expect(Set(pods.map { $0["hue"].int }).count == 3)
        #expect(pods.map { $0.text("note") }.sorted() == ["", "assigned", "in b"])
        console.type(
            "kubectl expose deploy web --port=80; sleep 2; mv /etc/kubernetes/manifests/kube-controller-manager.yaml ~; sleep 25"
        )
        console.type("kubectl delete pod -l app=web")
        #expect(
            try Picture("cluster", console)["service/web"]?.text("note")
                == "1 endpoint, 1 without a pod")
    }

    @Test(
        "the service scene lists each tried DNS name, and draws 127.0.0.1 in the client's machine"
    )
    func lookupsAndLoopback() throws {
        let console = try console()
        console.type("kubectl run a --image=nginx; sleep 20")
        console.type("kubectl exec a -- curl -m 2 github.com")
        let names = try Picture("service", console).shapes.filter { $0.text("form") == "row" }
        #expect(names.count == 4)
        #expect(names.first?.text("label") == "github.com.default.svc.cluster.local")
        console.type("curl 127.0.0.1:2381/health")
        let picture = try Picture("service", console)
        let host = try #require(picture["host"]).list("box").compactMap(\.int)
        let address = try #require(picture["127.0.0.1"]).list("box").compactMap(\.int)
        #expect(address[0] + address[2] < host[0] + host[2])
    }

    @Test("a connection that a NetworkPolicy drops ends in a cross")
    func droppedConnection() throws {
        let console = try console()
        console.type("kubectl run a --image=nginx; kubectl run b --image=nginx")
        console.type("kubectl expose pod b --port=80; sleep 20")
        console.type(
            #"echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"deny"},"spec":{"podSelector":{}}}' | kubectl apply -f -; sleep 5"#
        )
        console.type("kubectl exec a -- curl -m 2 b")
        #expect(try Picture("service", console)["to 0"]?.text("head") == "cross")
    }

    @Test("a mirror pod shows its node's name, and its deletion stops no container")
    func mirrorPod() throws {
        let console = try console()
        console.type("kubectl run web --image=nginx --dry-run=client -o yaml > web.yaml")
        console.type("scp web.yaml server5-node1:/etc/kubernetes/manifests/; sleep 45")
        let pod = try #require(try Picture("cluster", console)["pod/web-server5-node1"])
        #expect([pod.text("label"), pod.text("note")] == ["web-", "server5-node1"])
        console.type("kubectl delete pod web-server5-node1; sleep 30")
        let captions = try Picture("cluster", console).captions
        #expect(captions.contains { $0.hasSuffix("removes mirror pod web-server5-node1.") })
        #expect(!captions.contains { $0.contains("stops the containers") })
    }

    @Test("the scheduler scene shows a request that is far too large as rejected")
    func hugeRequest() throws {
        let console = try console()
        console.type(
            PlantedFault.command("box b resources: {requests: {memory: 7Ei}}") + "; sleep 2")
        let picture = try Picture("scheduler b", console)
        #expect(picture["server4-master memory with the pod"]?.text("note") == "999%")
        #expect(picture["verdict on server5-node1"]?.text("note") == "Insufficient memory")
    }

    @Test("the owners scene shows \"and N more\" for ReplicaSets and Ingresses that do not fit")
    func manyRelatives() throws {
        let console = try console()
        console.type("kubectl create deploy web --image=nginx; kubectl expose deploy web --port=80")
        for index in 1...4 { console.type("kubectl set env deploy/web N=\(index); sleep 20") }
        for name in ["a", "b"] {
            console.type("kubectl create ingress \(name) --rule=\(name)/=web:80")
        }
        let picture = try Picture("owners", console)
        #expect(picture["more of deployment/web"]?.text("label") == "and 2 more")
        #expect(picture["more of service/web"]?.text("label") == "and 1 more")
    }

    @Test("the owners scene draws each pod once, and names the image of a ReplicaSet")
    func podsOnce() throws {
        let console = try console()
        console.type(
            "kubectl create deploy web --image=nginx:1.27 --replicas=2; kubectl expose deploy web --port=80; sleep 20"
        )
        let picture = try Picture("owners", console)
        #expect(Picture.pods(in: picture.shapes).count == 2)
        #expect(picture.shapes.contains { $0.text("remark") == "nginx:1.27 · wants 2" })
        #expect(picture.shapes.contains { $0.text("label").hasPrefix("2 pods of web-") })
    }

    @Test("the versions scene shows both writers' files; an edit clears the last write's status")
    func copies() throws {
        let console = try console()
        let scene = "versions cm/c Ann=a.yaml Ben=b.yaml"
        console.type(
            "kubectl create cm c --from-literal=k=1; kubectl get cm c -o yaml | tee a.yaml > b.yaml"
        )
        console.type("sed -i 's/k: .*/k: new/' b.yaml; kubectl replace -f b.yaml")
        console.type("kubectl replace -f a.yaml")
        let refused = try Picture(scene, console)
        #expect(refused["status"]?.text("label") == "409")
        #expect(refused["copy 0 k"]?.text("label") == "k: 1")
        #expect(refused["copy 0"]?.text("state") == "busy")
        #expect(refused["object k"]?.text("label") == "k: new")
        #expect(refused["object k"]?["hue"] == refused["name 1"]?["hue"])
        #expect(console.type("draw " + scene).contains { $0.contains("Ann") && $0.contains("Ben") })
        console.type("kubectl get cm c -o yaml > a.yaml")
        let fresh = try Picture(scene, console)
        #expect(fresh["status"] == nil && fresh["copy 0 k"]?.text("label") == "k: new")
        console.type("sed -i 's/k: .*/k: 11/' b.yaml")
        #expect(try Picture(scene, console)["copy 1 k"]?.text("label") == "k: 11")
    }

    @Test("in the overview, a deletion moves to its pod; a Service with no endpoints has no colour")
    func deletion() throws {
        let console = try console()
        console.type("kubectl run p --image=nginx --port=80 --expose; sleep 20")
        let box = try #require(Picture("overview", console)["pod/p"]).list("box").compactMap(\.int)
        console.type("kubectl delete pod p")
        let picture = try Picture("overview", console)
        let way = picture.hops.first?.list("flights").first?.texts("legs").first
        #expect(way?.hasSuffix(" \(box[0] + box[2] / 2 - 22) \(box[1] + box[3] / 2)") == true)
        #expect(try #require(picture["service/p"])["hue"] == nil)
    }

    @Test("the pod scene shows \"and N more\" for containers that do not fit")
    func manyContainers() throws {
        let console = try console()
        let containers = (1...7).map { "{name: c\($0), image: busybox, command: [sleep, 1h]}" }
            .joined(separator: ", ")
        console.type(PlantedFault.command("pod p containers: [\(containers)]"))
        #expect(try Picture("pod p", console)["more containers"]?.text("label") == "and 2 more")
    }

    @Test("the pod scene has a line for each envFrom variable, and hides the values of Secrets")
    func imported() throws {
        let console = try console()
        console.type(
            "kubectl create cm c --from-literal=A=one; kubectl create secret generic s --from-literal=B=hidden"
        )
        console.type(
            PlantedFault.command(
                "pod p containers: [{name: c, image: nginx, envFrom: [{configMapRef: {name: c}, prefix: X_}, {secretRef: {name: s}}]}]"
            ) + "; sleep 20")
        let picture = try Picture("pod p", console)
        #expect(
            ["c 0", "c 1"].map { id in ["label", "note"].map { picture[id]?.text($0) } } == [
                ["X_A", "one"], ["B", ""],
            ])
    }

    @Test("the map's commands stop and start each component, whose work waits while it is stopped")
    func stopping() throws {
        let console = try console()
        console.type("kubectl create deploy web --image=nginx; sleep 20")
        console.type("echo mine > /etc/kubernetes/kube-scheduler.yaml")
        defer { #expect(console.type("cat /etc/kubernetes/kube-scheduler.yaml") == ["mine"]) }
        let cases = [
            (
                "component/kube-controller-manager", "kubectl scale deploy web --replicas=2",
                "controllers' work"
            ),
            ("component/kube-scheduler", "kubectl run a --image=nginx", "pod/a"),
            (
                "kubelet/server5-node1",
                #"kubectl run b --image=nginx --overrides='{"spec":{"nodeName":"server5-node1"}}'"#,
                "work of server5-node1"
            ),
            ("containerd/server6-node2", "true", "node/server6-node2"),
            ("component/kube-apiserver", "true", "pod/a"), ("component/etcd", "true", "pod/a"),
        ]
        for (id, work, witness) in cases {
            #expect(try inspection(id, console).text("logs") != "", "\(id)")
            for state in ["off", ""] {
                console.type(
                    try inspection(id, console).list("actions")[0].text("command") + "; sleep 25")
                console.type(state == "off" ? work : "sleep 120")
                let picture = try Picture("cluster", console)
                #expect(picture[id]?.text("state") == state, "\(id)")
                #expect(state != "off" || picture[witness] != nil, "\(id)")
                #expect(
                    state == "off" || !picture.shapes.contains { $0.text("form") == "pile" },
                    "\(id)")
            }
        }
    }

    @Test("with many pods and nodes, the shapes count every pod, and all nodes are equally large")
    func crowd() throws {
        let console = try console(nodes: 15)
        console.type(
            "for i in 1 2 3 4 5; do kubectl create deploy app$i --image=nginx --replicas=12; kubectl expose deploy app$i --port=80; done; sleep 30"
        )
        let shapes = try Picture("cluster", console).shapes
        let pods = shapes.filter { $0.text("form") == "pod" }
        #expect(pods.count <= 30 && pods.reduce(0) { $0 + ($1["count"].int ?? 1) } == 60)
        let nodes = shapes.filter {
            $0.text("id").hasPrefix("node ") || $0.text("id") == "other nodes"
        }
        #expect(nodes.count == 10 && Set(nodes.map { $0.list("box").suffix(2) }).count == 1)
        for scene in ["overview", "owners", "scheduler"] { _ = try Picture(scene, console) }
    }

    @Test("the pod scene shows a changed label reaching its file, but never its variable")
    func label() throws {
        let console = try console()
        let field = #"fieldRef: {fieldPath: "metadata.labels['"'"'t'"'"']"}"#
        let container =
            "{name: c, image: nginx, env: [{name: T, valueFrom: {\(field)}}], volumeMounts: [{name: v, mountPath: /v}]}"
        console.type(
            PlantedFault.command(
                "pod p containers: [\(container)], volumes: [{name: v, downwardAPI: {items: [{path: t, \(field)}]}}]"
            ))
        console.type("sleep 20")
        console.type("kubectl label pod p t=new; sleep 120")
        let picture = try Picture("pod p", console)
        #expect(
            picture.hops.map { $0.list("flights").map { $0.text("head") } } == [
                ["arrow"], ["barrier"], ["arrow"],
            ])
        let files = picture.frames.map { $0.first { $0.text("label") == "/v/t" }?.text("note") }
        #expect(files == ["", "", console.type("kubectl exec p -- cat /v/t").joined()])
        #expect(picture["c 0"]?.text("state") == "bad" && picture["c 0"]?.text("note") == "")
    }

    @Test("the access scene shows an ambassador's additions, and whether a call used token and CA")
    func access() throws {
        let console = try console()
        let proxy = "{name: a, image: bitnami/kubectl, command: [kubectl, proxy]}"
        let main = #"{name: m, image: curlimages/curl, command: [sleep, "9999"]}"#
        console.type(
            PlantedFault.command("pod p containers: [\(main), \(proxy)]")
                + "; sleep 30; kubectl run newer --image=nginx")
        let token = #"-H "Authorization: Bearer $(cat token)""#
        let server = "https://kubernetes/version"
        for (arguments, check, cargo, count) in [
            (server, "bad", false, 1), ("-k " + server, "busy", false, 3),
            ("--cacert ca.crt " + server, "good", false, 3),
            ("--cacert ca.crt \(token) " + server, "good", true, 3),
            ("localhost:8001/version", "good", true, 4),
        ] {
            console.type(
                "kubectl exec p -c m -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount; curl -s \(arguments)'"
            )
            let picture = try Picture("access", console)
            #expect(
                picture["check"]?.text("state") == check && picture.hops.count == count,
                "\(arguments)")
            #expect(
                picture.hops.flatMap { $0.list("flights") }.contains { $0.text("cargo") == "token" }
                    == cargo, "\(arguments)")
        }
        console.type("kubectl exec p -c m -- curl -sk -H 'Authorization: Bearer abc' \(server)")
        let refused = try Picture("access", console)
        #expect(refused["channel"]?.text("label") == "HTTPS, token refused")
        #expect(refused.hops.last?.texts("lit") == ["who"])

        console.type("kubectl create role reader --verb=list --resource=pods")
        let outdated = try Picture("access", console)
        #expect(outdated["status"] == nil && outdated.hops.isEmpty)
        console.type("curl $(kubectl get pod p -o jsonpath={.status.podIP}):8001")
        let dialled = try Picture("access", console)
        #expect(dialled["refused way"]?.text("head") == "cross" && dialled["status"] == nil)
    }

    @Test("the access scene shows an ambassador that is not running, and its mounted token")
    func stoppedAmbassador() throws {
        let console = try console()
        let proxy = "{name: a, image: bitnami/kubectl, command: [kubectl-proxy]}"
        let main = #"{name: m, image: curlimages/curl, command: [sleep, "9999"]}"#
        console.type(PlantedFault.command("pod p containers: [\(main), \(proxy)]"))
        for line in ["true", "sleep 30"] {
            console.type(line)
            let picture = try Picture("access p", console)
            #expect(picture["caller's container"]?.text("label") == "container a", "\(line)")
            #expect(picture["caller"]?.text("note") == "not running", "\(line)")
            #expect(picture["token"]?.text("note") == "", "\(line)")
        }
    }

    @Test(
        "the service scene counts each pod's connections; only userspace mode routes via kube-proxy"
    )
    func service() throws {
        let console = try console()
        console.type(
            "kubectl create deploy web --image=busybox --replicas=3 -- sh -c 'hostname > /tmp/index.html; httpd -f -h /tmp'"
        )
        console.type("kubectl expose deploy web --port=80 --cluster-ip=10.96.0.50; sleep 20")
        for mode in ["iptables", "ipvs", "userspace"] {
            let k = "kubectl -n kube-system"
            if mode == "userspace" {
                console.type(
                    "\(k) set image ds/kube-proxy kube-proxy=registry.k8s.io/kube-proxy:v1.25.16")
            }
            console.type(
                "\(k) get cm kube-proxy -o yaml | sed 's/mode: .*/mode: \(mode)/' | \(k) replace -f -; \(k) delete pods -l k8s-app=kube-proxy; sleep 20"
            )
            let answers = console.type("for i in $(seq 20); do curl -s 10.96.0.50; done")
            let picture = try Picture("service", console)
            let counts = Set(answers).sorted().map { name in String(answers.count { $0 == name }) }
            #expect((0..<3).map { picture["count \($0)"]?.text("note") } == counts, "\(mode)")
            let chooser = mode == "userspace" ? "kube-proxy/server4-master" : "choice"
            #expect(
                picture.hops.map { $0.texts("lit") }
                    == answers.prefix(7).map { ["pod/" + $0, chooser] }, "\(mode)")
        }
    }

    @Test(
        "the raft scene shows lost messages, an election, and an entry overwritten after a partition",
        arguments: 1...UInt64(3))
    func raft(seed: UInt64) throws {
        let console = try console(etcdMembers: 5, seed: seed)
        console.type("unset ETCDCTL_ENDPOINTS")
        func leader() throws -> String {
            let members = try Picture("raft", console).shapes.filter { $0.text("note") == "leader" }
            return try #require(members.first).text("label")
        }
        let old = try leader()
        console.type(
            "partition \(old); etcdctl --endpoints=https://\(old):2379 put colour red; sleep 5")
        let split = try Picture("raft", console)
        let new = try leader()
        let entry = try #require(
            split.hops.first { $0.text("caption").contains("sends the entry colour=red") })
        #expect(
            entry.list("flights").map { $0.text("head") } == Array(repeating: "cross", count: 4))
        #expect(split.captions.last?.hasPrefix("etcdctl gets no answer from \(old)") == true)
        #expect(
            split.captions.contains { $0.hasPrefix("\(old) hears from no majority") },
            "\(split.captions)")
        #expect(split.captions.count <= 9, "\(split.captions)")
        let order = ["for term", "a majority, and is the new leader"]
            .map { text in split.captions.firstIndex { $0.contains(text) } ?? -1 }
        #expect(new != old && order == order.sorted() && order[0] > 0, "\(split.captions)")
        let cells = split.shapes.filter { $0.text("form") == "cell" }
        #expect(cells.map { $0.text("label") + " " + $0.text("state") } == ["red open"])
        console.type("heal; sleep 5")
        let healed = try Picture("raft", console)
        let overwrite = try #require(
            healed.captions.firstIndex { $0.contains("overwrites colour=red") },
            "\(healed.captions)")
        let stamps = healed.frames.map { $0.count { $0.text("form") == "stamp" } }
        #expect(stamps.firstIndex(of: 1) == overwrite && stamps.last == 1)
        console.type("kubectl create cm shop")
        #expect(
            try Picture("raft", console).captions.contains { $0.hasSuffix("sends the entry shop.") }
        )
    }

    @Test(
        "an election's animation names the candidates once per term, and explains a split vote",
        arguments: 1...UInt64(3))
    func election(seed: UInt64) throws {
        let console = try console(etcdMembers: 5, seed: seed)
        let leader = try Picture("raft", console).shapes.first { $0.text("note") == "leader" }
        console.type("crash \(try #require(leader).text("label")); sleep 8")
        let captions = try Picture("raft", console).captions
        #expect(captions.last?.hasSuffix("is the new leader.") == true, "\(captions)")
        #expect(captions.dropLast().last?.contains("for term") == true, "\(captions)")
        #expect(
            captions.dropFirst().dropLast(2).allSatisfy { $0.hasSuffix("so none wins.") },
            "\(captions)")
    }

    @Test("making the page's scenes does not change the output of later commands")
    func harmless() throws {
        let screens = try [false, true].map { looks in
            let console = try console(etcdMembers: 3)
            for line in [
                PlantedFault.command("site"), "kubectl exec client -- curl -s web",
                "partition etcd1; sleep 3; heal; sleep 3",
            ] {
                console.type(line)
                let maker = SceneMaker(ClusterReader(console.session.cluster))
                for kind in looks ? SceneName.Kind.allCases : [] {
                    _ = try? maker.page(SceneName([kind.rawValue]), in: .chinese)
                }
            }
            return console.type(
                "kubectl exec client -- curl -s web; kubectl get all,events -o yaml; timeline")
        }
        #expect(screens[0] == screens[1])
    }

    @Test("a pod that is starting is not drawn as a problem")
    func startingPod() throws {
        let console = try console()
        let container = "{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}"
        console.type(
            PlantedFault.command(
                "pod p containers: [\(container)], volumes: [{name: v, configMap: {name: missing}}]"
            ) + "; sleep 5")
        #expect(console.type("draw nodes --sentences").contains("p ContainerCreating."))
    }
}
