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

@Suite("Scenes", .contained)
struct SceneTests {
    private func console(etcdMembers: Int = 1, seed: UInt64 = 4) throws -> SessionConsole {
        let topology = Topology(nodeCount: 3, etcdMembers: etcdMembers)
        return SessionConsole(
            try LearnerSession(.init(simulation: Simulation(seed: seed), topology: topology)))
    }

    /// Checks that each non-empty scene fits 80 columns in both languages, and loses no text.
    static func drawEverything(_ console: SessionConsole) {
        let maker = SceneMaker(
            ClusterReader(console.session.cluster), board: console.session.control.board)
        for kind in SceneName.Kind.allCases {
            guard let name = try? SceneName([kind.rawValue]), let scene = try? maker.scene(name)
            else { continue }
            for language in Language.allCases {
                let lines = scene.lines(in: language)
                #expect(lines.allSatisfy { TextWidth.columns($0) <= 80 }, "\(kind)")
                var painted = Dictionary(lines.joined().map { ($0, 1) }, uniquingKeysWith: +)
                for character in texts(in: scene.value(in: language)).joined()
                where character != " " { painted[character, default: 0] -= 1 }
                #expect(painted.values.allSatisfy { $0 >= 0 }, "\(lines.joined(separator: "\n"))")
                // Check that the corners are paired. Text that overflowed a box would have overwritten one.
                for (left, right) in [("┌", "┐"), ("└", "┘"), ("╔", "╗"), ("╚", "╝")] {
                    #expect(
                        lines.allSatisfy {
                            $0.ranges(of: left).count == $0.ranges(of: right).count
                        }, "\(kind)")
                }
            }
        }
    }

    /// The texts that a layout must show in full.
    private static func texts(in value: Value) -> [String] {
        let own = ["title", "text", "from", "to", "reading", "caption", "result"].compactMap {
            value[$0].string
        }
        return own
            + ["figures", "boxes", "links", "gauges", "messages"].flatMap(value.list).flatMap(texts)
    }

    private func sentences(_ words: String, _ console: SessionConsole) -> [String] {
        console.type("draw \(words) --sentences")
    }

    @Test("the owners scene shows the namespace of the current context")
    func ownersOfContext() throws {
        let console = try console()
        console.type("kubectl config set-context --current --namespace kube-system")
        #expect(sentences("owners", console).joined().contains("coredns"))
        #expect(!sentences("owners -n default", console).joined().contains("coredns"))
    }

    @Test("the cluster scene does not show a later response under a failed command")
    func failedCommand() throws {
        let console = try console()
        console.type("kubectl create namespace default")
        console.type("kubectl get nodes")
        let text = sentences("cluster", console).joined()
        #expect(text.contains("409") && !text.contains("with 200"))
    }

    @Test("the pod scene shows the running container's values, even if the object has changed")
    func pod() throws {
        let console = try console()
        let field = #"fieldRef: {fieldPath: "metadata.labels['"'"'t'"'"']"}"#
        let container =
            "{name: c, image: nginx, env: [{name: T, valueFrom: {\(field)}}, {name: S, valueFrom: {secretKeyRef: {name: s, key: k}}}, "
            + "{name: M, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}], "
            + "resources: {limits: {memory: 1Gi}}, volumeMounts: [{name: v, mountPath: /v}]}"
        console.type("kubectl create secret generic s --from-literal=k=hidden")
        console.type(
            PlantedFault.command(
                "pod p containers: [\(container)], volumes: [{name: v, downwardAPI: {items: [{path: t, \(field)}]}}]"
            ))
        console.type("sleep 20; kubectl label pod p t=new; sleep 120")
        let lines = sentences("pod p", console)
        #expect(
            lines.contains(#"Problem: metadata.labels['t']: T=, but the field is "new" by now."#))
        #expect(
            lines.contains(
                "metadata.labels['t']: t: " + console.type("kubectl exec p -- cat /v/t").joined()
                    + "."))
        #expect(
            lines.contains(
                "limits.memory 1Gi / 1Mi: M="
                    + console.type("kubectl exec p -- printenv M").joined() + "."))
        #expect(lines.contains("secret/s: k: S.") && !lines.joined().contains("hidden"))
        #expect(lines.contains("nginx listens on 0.0.0.0:80."))
        Self.drawEverything(console)
    }

    @Test(
        "the pod scene shows whether a call used ca.crt and the token, and an ambassador on any port"
    )
    func wayOut() throws {
        let console = try console()
        let proxy = "{name: a, image: bitnami/kubectl, command: [kubectl, proxy, --port=9000]}"
        let main = #"{name: m, image: curlimages/curl, command: [sleep, "9999"]}"#
        console.type(
            PlantedFault.command("pod p containers: [\(main)]") + "; "
                + PlantedFault.command("pod q containers: [\(proxy), \(main)]") + "; sleep 30")
        let token = #"-H "Authorization: Bearer $(cat token)""#
        for (options, problems) in [
            ("", ["ca.crt"]), ("-k", ["ca.crt", "token"]), ("--cacert ca.crt", ["token"]),
            ("-k " + token, ["ca.crt"]), ("--cacert ca.crt " + token, []),
        ] {
            console.type(
                "kubectl exec p -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount; curl -s \(options) https://kubernetes/version'"
            )
            let found = sentences("pod p", console).compactMap {
                $0.firstMatch(of: /^Problem: (ca\.crt|token):/).map { String($0.1) }
            }
            #expect(found == problems, "\(options)")
        }
        console.type("kubectl exec q -c m -- curl -s localhost:9000/api/v1/pods")
        let lines = sentences("pod q", console)
        #expect(
            lines.contains {
                $0.hasPrefix(
                    "From container m (curlimages/curl) to container a (bitnami/kubectl): plain HTTP to 127.0.0.1:9000"
                )
            })
        #expect(
            lines.contains("OK: authentication: system:serviceaccount:default:default.")
                && lines.contains("GET /api/v1/pods: 403."))
        Self.drawEverything(console)
    }

    @Test("the request scene marks the stage that refused, and follows a write to the kubelet")
    func request() throws {
        let console = try console()
        let refusals = [
            "authentication":
                "curl -sk https://192.168.2.204:6443/api -H 'Authorization: Bearer x'",
            "authorization": "kubectl get pods --as=bob",
            "admission": "kubectl run p --image=nginx -n nowhere",
            "validation": "kubectl run P --image=nginx", "storage": "kubectl create ns default",
        ]
        for (station, line) in refusals.sorted(by: <) {
            console.type(line)
            #expect(
                sentences("request", console).compactMap {
                    $0.firstMatch(of: /^Problem: ([a-z]+):/).map { String($0.1) }
                } == [station])
        }
        console.type("kubectl create deploy web --image=nginx; sleep 20")
        let lines = sentences("request", console)
        let pod = console.type("kubectl get pods -o jsonpath='{..metadata.name} {..nodeName}'")
            .joined().parts(between: " ")
        #expect(
            ["create Pod \(pod[0]).", "\(pod[0]) to \(pod[1]).", "\(pod[0]): Running."].allSatisfy(
                lines.contains), "\(lines)")
    }

    @Test("the request scene lists admission after validation if a quota refused the write")
    func quota() throws {
        let console = try console()
        console.type("kubectl create quota q --hard=pods=0; sleep 2; kubectl run p --image=nginx")
        let stations = sentences("request", console).compactMap {
            $0.firstMatch(of: /^(OK|Problem): (admission|validation):/).map { String($0.0) }
        }
        #expect(stations == ["OK: validation:", "Problem: admission:"])
    }

    @Test("the loop scene shows failed syncs, and a controller that is stopped")
    func loop() throws {
        let console = try console()
        console.type(
            "kubectl create quota q --hard=pods=1; sleep 1; kubectl create deploy web --image=nginx --replicas=2; sleep 20"
        )
        let failing = sentences("loop $(kubectl get rs -o name)", console).joined()
        #expect(failing.contains("Failures in a row") && failing.contains("exceeded quota: q"))
        #expect(sentences("loop", console).joined() == failing)
        console.type(
            "mv /etc/kubernetes/manifests/kube-controller-manager.yaml ~; sleep 30; kubectl scale deploy web --replicas=5"
        )
        let stopped = sentences("loop", console).joined()
        #expect(
            stopped.contains("spec wants 5 pods, its status reports 1 ready")
                && stopped.contains("kube-controller-manager is stopped"))
        #expect(stopped.contains("lost when the controller stopped"))
        #expect(!stopped.contains("keeps a copy"))
        #expect(try !Picture("loop", console).shapes.contains { $0.text("form") == "pile" })
    }

    @Test("the loop scene shows the keys that the controller's queue really holds")
    func queue() throws {
        let console = try console()
        console.type("for n in web db; do kubectl create deploy $n --image=nginx; done; sleep 20")
        #expect(sentences("loop deploy/web", console).contains("no key is waiting."))
        console.type("clock pace step")
        console.type("kubectl scale deploy web --replicas=5")
        console.type("for n in 2 3; do kubectl scale deploy db --replicas=$n; done")
        console.type("kubectl get deploy")
        let held = sentences("loop deploy/web", console)
        #expect(held.contains("the worker has taken default/web."), "\(held)")
        #expect(held.contains("waiting: default/db."), "\(held)")
        #expect(try Picture("loop deploy/web", console)["key"]?.text("label") == "default/db")
    }

    @Test("a pod that was deleted by force is drawn for as long as its container runs")
    func forgottenPod() throws {
        let console = try console()
        let spec = #"{"spec":{"nodeName":"server5-node1"}}"#
        console.type("kubectl run db --image=nginx --overrides='\(spec)'; sleep 10")
        let line = "Problem: db still runs here, unknown to the API."
        #expect(!sentences("nodes", console).contains(line))
        console.type("partition server5-node1; kubectl delete pod db --force; sleep 5")
        #expect(sentences("nodes", console).contains(line))
        #expect(sentences("cluster", console).contains(line))
        let map = try Picture("cluster", console)
        #expect(Picture.pods(in: map.shapes) == ["forgotten on server5-node1: pod/db untrue"])
        console.type("heal; sleep 120")
        #expect(!sentences("nodes", console).contains(line))
    }

    @Test(
        "after random changes, the owners scene has the pods and endpoints that kubectl lists",
        arguments: 1...UInt64(2))
    func owners(seed: UInt64) throws {
        let console = try console(seed: seed)
        var random = SeededGenerator(seed: seed)
        console.type(PlantedFault.command("site"))
        let moves = [
            "scale deploy web --replicas=3", "scale deploy web --replicas=1",
            "set image deploy web nginx=nosuch", "set image deploy web nginx=httpd",
            "rollout undo deploy web",
            "label $(kubectl get pods -o name | tail -1) app=other --overwrite",
            "delete $(kubectl get pods -o name | tail -1)",
        ]
        for move in moves.shuffled(using: &random) {
            console.type("kubectl \(move); sleep 40")
            let lines = sentences("owners", console)
            let drawn = lines.compactMap {
                $0.firstMatch(of: /^(OK|Problem): (web-[-a-z0-9]+|client)/).map {
                    "\($0.2) \($0.1 == "OK")"
                }
            }
            let listed = console.type("kubectl get pods --no-headers").map {
                "\($0.prefix { $0 != " " }) \($0.contains(" 1/1 "))"
            }
            #expect(drawn.sorted() == listed.sorted(), "\(move)")
            let ready = lines.compactMap {
                $0.firstMatch(of: /^OK: endpoint ([0-9.]+):/).map { String($0.1) }
            }
            let addresses = console.type(
                "kubectl get endpoints web -o jsonpath='{.subsets[*].addresses[*].ip}' 2> /dev/null"
            )
            #expect(
                ready.sorted()
                    == addresses.joined().parts(between: " ", omittingEmpty: true).sorted(),
                "\(move)")
            Self.drawEverything(console)
        }
        console.type(
            "kubectl create deploy \(String(repeating: "long-name-", count: 4))x --image=nginx --replicas=30; sleep 20"
        )
        #expect(sentences("owners", console).contains("and 22 more."))
        #expect(!sentences("owners deploy/web", console).joined().contains("long-name"))
        Self.drawEverything(console)
    }

    @Test("`draw pod` and `draw access` show variables, mounts and the last call, despite a write")
    func feedsAndCall() throws {
        let console = try console()
        console.type(
            "kubectl create cm c $(for n in $(seq 10 21); do echo --from-literal=k$n=x; done)")
        console.type(
            PlantedFault.command(
                "pod p containers: [{name: c, image: nginx, envFrom: [{configMapRef: {name: c}}], "
                    + "volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, emptyDir: {}}]"
            ))
        console.type("sleep 20; kubectl exec p -- curl -sk https://kubernetes/api")
        console.type("kubectl create cm later")
        for scene in ["pod p", "access p"] {
            let lines = sentences(scene, console)
            for line in [
                "configmap/c: k19: k19=x.", "and 2 more.", "emptyDir v: /v.", "GET /api: 403.",
                "Problem: ca.crt: not used: anybody could have played the server.",
                "Problem: token: not sent, so the server does not know this pod.",
            ] { #expect(lines.contains(line), "\(lines)") }
            let fields = lines.first { $0.hasPrefix("metadata.name: p;") } ?? ""
            #expect(fields.contains("metadata.namespace: default"), "\(lines)")
        }
    }

    @Test("`draw pod` says that an idle pod has sent no API request yet, or that it has no token")
    func idlePod() throws {
        let console = try console()
        let spec = #"{"spec":{"automountServiceAccountToken":false}}"#
        console.type(
            "kubectl run p --image=nginx; kubectl run q --image=nginx --overrides='\(spec)'")
        console.type("sleep 20")
        #expect(sentences("pod p", console).last == "has got no request from this pod yet.")
        #expect(sentences("pod q", console).contains("has no token: the pod does not mount one."))
    }

    @Test("an arrow in the JSON has its direction and its cargo")
    func arrowFields() throws {
        let console = try console()
        console.type("kubectl run p --image=bitnami/kubectl --command -- sleep 9999; sleep 20")
        console.type("kubectl exec p -- kubectl get pods")
        let arrow = try JSONParser.parse(console.type("draw access p --json").joined())
            .list("figures").first { $0.text("type") == "arrow" }
        #expect(arrow["isUp"] == false && arrow["cargo"] == "token")
    }

    @Test("`draw nodes` and `draw owners` show the pods of the control plane")
    func controlPlanePods() throws {
        let console = try console()
        let name = "kube-scheduler-server4-master"
        #expect(
            sentences("owners -n kube-system", console).contains("OK: \(name) on server4-master."))
        console.type(
            "sed -i 's/--leader-elect=true/--nosuch/' /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 60"
        )
        #expect(sentences("nodes", console).contains { $0.hasPrefix("Problem: \(name) ") })
        #expect(!sentences("cluster", console).joined().contains(name + " "))
    }

    @Test("`draw owners` omits claims, volumes and Ingresses that the chosen object does not use")
    func ownersFocus() throws {
        let console = try console()
        for line in [
            "site", "claim data 1Gi", "volume spare 1Mi ReadWriteOnce",
            "kubectl create ingress door --rule=a/=web:80",
            "kubectl create ingress stray --rule=b/=nosuch:80",
        ] { console.type(PlantedFault.command(line)) }
        for (words, expected) in [
            ("owners", ["data", "spare", "door", "stray"]), ("owners deploy/web", ["door"]),
            ("owners pvc/data", ["data"]), ("owners pv/spare", ["spare"]),
        ] {
            let text = sentences(words, console).joined()
            #expect(["data", "spare", "door", "stray"].filter { text.contains($0) } == expected)
        }
    }

    @Test("`draw owners` shows how many of a CronJob's Jobs are not listed")
    func manyJobs() throws {
        let console = try console()
        console.type("kubectl create cronjob c --image=busybox --schedule='* * * * *' -- true")
        console.type(#"kubectl patch cronjob c -p '{"spec":{"successfulJobsHistoryLimit":9}}'"#)
        console.type("sleep 480")
        let lines = sentences("owners", console)
        #expect(
            lines.count { $0.hasPrefix("job/c-") } == 6 && lines.contains("and 2 more."), "\(lines)"
        )
    }

    @Test("`draw owners` compares available pods with the rollout's limits, even after the rollout")
    func rolloutLimits() throws {
        let console = try console()
        console.type("kubectl create deploy web --image=nginx --replicas=2; sleep 20")
        console.type(#"kubectl patch deploy web -p '{"spec":{"minReadySeconds":60}}'; sleep 60"#)
        for (line, pods) in [("kubectl set env deploy web A=1; sleep 30", 3), ("sleep 200", 2)] {
            console.type(line)
            let lines = sentences("owners", console)
            #expect(lines.contains("pods: \(pods); at most 3 = 2 + maxSurge 1."), "\(lines)")
            #expect(lines.contains("available: 2; at least 2 = 2 - maxUnavailable 0."), "\(lines)")
        }
    }

    @Test("`draw packet` counts a command's connections even if they go directly to a pod")
    func spread() throws {
        let console = try console()
        console.type("kubectl run web --image=nginx; kubectl run client --image=nginx")
        console.type("kubectl expose pod web --port=80 --cluster-ip=None; sleep 20")
        for host in ["web", "$(kubectl get pod web -o jsonpath={.status.podIP})"] {
            console.type(
                "kubectl exec client -- sh -c \"for n in 1 2 3; do curl -s \(host); done\"")
            #expect(
                sentences("packet", console).suffix(2) == [
                    "The last 3 connections of this command went to:", "web: 3.",
                ], "\(host)")
        }
    }

    @Test("`draw loop` reports a controller that is disabled in the running controller manager")
    func absentController() throws {
        let console = try console()
        console.type("kubectl create deploy web --image=nginx; sleep 20")
        console.type(
            "sed -i 's/--controllers=[*]/&,-deployment/' /etc/kubernetes/manifests/kube-controller-manager.yaml; sleep 60"
        )
        #expect(
            sentences("loop deploy/web", console).contains("not in a running controller manager."))
    }

    @Test("`draw versions` shows a conflict even if both writes come from one terminal")
    func versions() throws {
        let console = try console()
        let version = {
            console.type("kubectl get cm c -o jsonpath={.metadata.resourceVersion}").joined()
        }
        console.type("kubectl create cm c --from-literal=k=1; kubectl get cm c -o yaml > old.yaml")
        let old = version()
        console.type(#"kubectl patch cm c -p '{"data":{"k":"2"}}'"#)
        console.type("kubectl replace -f old.yaml")
        let new = version()
        let lines = sentences("versions", console)
        #expect(
            lines.contains {
                $0.hasPrefix("first terminal writes patch")
                    && $0.hasSuffix("etcd has v\(new), k: 2.")
            })
        #expect(
            lines.contains {
                $0.hasPrefix(
                    "first terminal gets 409 Conflict for a write old.yaml: based on v\(old)")
                    && $0.contains("has v\(new)")
            })
        console.type("for i in 1 2 3 4 5 6 7 8; do kubectl get cm c; done")
        console.type(#"kubectl patch cm c -p '{"data":{"k":"3"}}'"#)
        #expect(sentences("versions", console).contains { $0.hasSuffix("k: 3.") })
        Self.drawEverything(console)
    }

    @Test("the versions scene names each file, marks a lost update, and keeps old writes in lanes")
    func lostUpdate() throws {
        let console = try console()
        console.type("kubectl create cm c --from-literal=k=1; kubectl get cm c -o yaml > old.yaml")
        for (file, value) in [("bob", 2), ("alice", 1)] {
            console.type(
                "kubectl create cm c --from-literal=k=\(value) --dry-run=client -o yaml > \(file).yaml"
            )
            console.type("kubectl replace -f \(file).yaml")
        }
        func messages() throws -> [String] {
            try JSONParser.parse(console.type("draw versions cm/c --json").joined()).list(
                "figures")[0]
                .list("messages").map {
                    "\($0["isLeft"] == true) \($0.text("course")) \($0.text("label"))"
                }
        }
        let before: [String] = try messages()
        #expect(
            before.suffix(2) == [
                "true write bob.yaml: no version", "true loss alice.yaml: no version",
            ])
        #expect(sentences("versions cm/c", console).contains { $0.hasSuffix("k: 1. Lost: k: 2.") })
        console.type("kubectl replace -f old.yaml")
        #expect(try Array(messages().dropLast()) == before)
        console.type(
            "kubectl get cm c -o yaml | sed 's/k: .1./k: x/' > new.yaml; kubectl replace -f new.yaml"
        )
        #expect(try messages().last?.hasPrefix("true write new.yaml: based on v") == true)
        console.type(#"kubectl patch cm c -p '{"data":{"k":"y"}}'"#)
        #expect(try messages().last == "true write patch")
        console.type(
            #"kubectl patch cm c -p "$(kubectl get cm c -o json | jq -c '.data.k = "z"')""#)
        #expect(try messages().last?.hasPrefix("true write patch, based on v") == true)
    }

    @Test("the raft scene shows a quorum for exactly the members at which a write succeeds")
    func raft() throws {
        let console = try console(etcdMembers: 5)
        console.type("unset ETCDCTL_ENDPOINTS")
        for (index, fault) in [
            "partition etcd2,etcd5", "partition etcd1,etcd2 etcd3,etcd4", "heal; crash etcd1",
            "partition etcd4,etcd5",
        ].enumerated() {
            console.type(fault + "; sleep 5")
            let writing = (1...5).map { "etcd\($0)" }.filter {
                console.type(
                    "etcdctl --endpoints=https://\($0):2379 --command-timeout=1s put k\(index) \($0)"
                ) == ["OK"]
            }
            let scene = try JSONParser.parse(console.type("draw raft --json").joined())
            let sides = scene.list("figures").flatMap { $0.list("boxes") }.filter {
                $0.text("tone") == "good"
            }
            #expect(sides.flatMap { $0.text("id").parts(between: ",") } == writing, "\(fault)")
            if let last = writing.last {
                let row =
                    sentences("raft", console).first { $0.contains("entry: k\(index) = \(last);") }
                    ?? ""
                #expect(
                    row.matches(of: /(etcd\d): yes/).map { String($0.1) } == writing, "\(fault)")
            }
            Self.drawEverything(console)
        }
    }

    @Test("the raft scene shows an entry that a later leader has overwritten")
    func raftLoss() throws {
        let console = try console(etcdMembers: 5)
        console.type("unset ETCDCTL_ENDPOINTS")
        let leader = try #require(
            sentences("raft", console).joined().firstMatch(of: /(etcd\d): LEADER/)
        )
        .1
        console.type(
            "partition \(leader); etcdctl --endpoints=https://\(leader):2379 put colour red; sleep 5; heal; sleep 5"
        )
        let row = sentences("raft", console).first { $0.contains("colour = red") } ?? ""
        #expect(row.contains("\(leader): lost") && !row.contains("yes"), "\(row)")
    }

    @Test("the nodes scene draws each pod inside its node, and each pod can be inspected")
    func nodes() throws {
        let console = try console()
        console.type("kubectl create deploy web --image=nginx --replicas=5; sleep 20")
        let placed = console.type(
            #"kubectl get pods -o jsonpath='{range .items[*]}node/{.spec.nodeName} pod/{.metadata.name}{"\n"}{end}'"#
        )
        let boxes = try JSONParser.parse(console.type("draw nodes --json").joined()).list("figures")
            .flatMap { $0.list("boxes") }
        let drawn = boxes.flatMap { box in
            box.list("figures").filter { $0["type"] == "chip" }.map {
                "\(box.text("id")) \($0.text("id"))"
            }
        }
        #expect(drawn.sorted() == placed.sorted() && placed.count == 5)
        for id in drawn.flatMap({ $0.parts(between: " ") }) {
            let shown = Inspection(id, in: ClusterReader(console.session.cluster))?.value(
                in: .english)
            #expect(shown?.text("yaml").contains("name: " + id.parts(between: "/")[1]) == true)
        }
    }

    @Test("the packet scene ends at the pod that answered, in each mode of kube-proxy")
    func packet() throws {
        let console = try console()
        console.type(
            "kubectl create deploy web --image=busybox --replicas=3 -- sh -c 'hostname > /tmp/index.html; httpd -f -h /tmp'"
        )
        console.type(
            "kubectl expose deploy web --port=80; kubectl run client --image=busybox -- sleep 9999; sleep 20"
        )
        for (mode, sign) in [
            ("iptables", "chain KUBE-SEP-"), ("nftables", "chain endpoint-"), ("ipvs", "IPVS"),
            ("userspace", "a second connection"),
        ] {
            let k = "kubectl -n kube-system"
            if mode == "userspace" {
                console.type(
                    "\(k) set image ds/kube-proxy kube-proxy=registry.k8s.io/kube-proxy:v1.25.16")
            }
            console.type(
                "\(k) get cm kube-proxy -o yaml | sed 's/mode: .*/mode: \(mode)/' | \(k) replace -f -; \(k) delete pods -l k8s-app=kube-proxy; sleep 20"
            )
            let answer = console.type("kubectl exec client -- wget -qO- web").joined()
            let lines = sentences("packet", console)
            #expect(
                lines.contains { $0.hasPrefix("OK: pod/\(answer) on ") }
                    && lines.joined().contains(sign), "\(lines)")
            #expect(lines.joined().contains("asks 10.96.0.10:53"))
            Self.drawEverything(console)
        }
        console.type("iptables -I OUTPUT -d 192.168.2.205 -j REJECT; curl 192.168.2.205")
        #expect(
            sentences("packet", console).suffix(2) == [
                "Problem: it ends at server4-master:",
                "A packet rule in the chain OUTPUT on server4-master rejects it.",
            ])
    }

    @Test("the scheduler scene shows the same requests as describe, and marks the chosen node")
    func scheduler() throws {
        let console = try console()
        console.type(
            PlantedFault.command("box a resources: {requests: {cpu: 3}}") + "; "
                + PlantedFault.command("box b resources: {requests: {cpu: 2}}"))
        let full = console.type("kubectl get pod a -o jsonpath={.spec.nodeName}").joined()
        let chosen = console.type("kubectl get pod b -o jsonpath={.spec.nodeName}").joined()
        let taken = console.type("kubectl describe node \(full) | awk '$1 == \"cpu\" {print $2}'")
            .joined()
        let lines = sentences("scheduler", console)
        #expect(lines.drop { $0 != "Problem: \(full):" }.dropFirst().first == "cpu: \(taken) of 4.")
        #expect(lines.contains("Problem: Insufficient cpu.") && lines.contains("OK: \(chosen):"))
    }

    @Test("`draw` and `why` do not change the output of later commands")
    func harmless() throws {
        let screens = try [
            "true",
            "for s in pod request loop owners versions raft packet scheduler; do draw $s; done; why deploy/web; why",
        ].map { look in
            let console = try console()
            console.type(PlantedFault.command("site") + "; kubectl exec client -- curl -s web")
            console.type(look)
            return console.type(
                "kubectl exec client -- curl -s web > /dev/null; kubectl get all,events -o yaml; kubectl logs -l app=web"
            )
        }
        #expect(screens[0] == screens[1])
    }

    @Test("SVG escapes a user's text, and wrong arguments get a helpful error")
    func output() throws {
        let console = try console()
        console.type(
            #"kubectl create cm c --from-literal=k=1; kubectl patch cm c -p '{"data":{"k":"<script>&\u001b[2J"}}'"#
        )
        #expect(console.type("draw versions --svg v.svg") == ["a picture is in v.svg"])
        let svg = console.type("cat v.svg").joined()
        #expect(svg.contains("&lt;script&gt;&amp; [2J") && !svg.contains("<script"))
        #expect(
            console.type("draw pods").first?.hasPrefix(
                "draw: there is no scene pods; there are: cluster, pod") == true)
        #expect(console.type("draw raft now") == ["draw: usage: draw raft"])
        #expect(
            console.type("draw pod nosuch").first?.hasPrefix("draw: there is no pod/nosuch") == true
        )
        #expect(console.type("draw").first?.hasPrefix("draw cluster") == true)
    }
}
