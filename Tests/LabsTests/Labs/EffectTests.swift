import LabTestSupport
import Labs
import Session
import Simulation
import TestSupport
import Testing

@Suite("The effects of a command", .contained)
struct EffectTests {
    private let console: SessionConsole

    init() throws { console = try RealLab.console(RealLab.lab("06-in-pod-api")) }

    @discardableResult
    private func type(_ line: String) -> ConsoleResult {
        console.run(ConsoleCommand(input: [line]))
    }

    private func expect(_ line: String, toHave met: String, butNot unmet: String) throws {
        let effects = type(line).record
        #expect(try EffectPattern(parsing: met).isMet(by: effects, in: console), "\(line)")
        #expect(try !EffectPattern(parsing: unmet).isMet(by: effects, in: console), "\(line)")
    }

    private func holds(_ text: String) throws -> Bool {
        var state = try #require(StateCondition(parsing: text))
        state.isIndependent = true
        return console.holds(state) == .holds
    }

    @Test(
        "a command's API requests, etcd calls, connections and DNS look-ups are recorded with their outcome"
    )
    func effects() throws {
        type("kubectl create -f curl.yaml; kubectl proxy & sleep 20")
        let account = "/var/run/secrets/kubernetes.io/serviceaccount"
        let inPod = "kubectl exec curl -- curl -s"
        for (line, met, unmet) in [
            (
                "k get po", "request verb=list resource=pods from=server4-master",
                "request via!=none"
            ),
            (
                "\(inPod) --cacert \(account)/ca.crt https://kubernetes/api",
                "request from=curl verified=true user=system:anonymous refused-by=authorization",
                "request from=curl status=2*"
            ),
            (
                "\(inPod) -k https://kubernetes/version", "request from=curl",
                "request from=curl verified=true"
            ),
            (
                "curl -s localhost:8001/apis", "request program=curl via=server4-master",
                "request via=none"
            ),
            (
                "k run Web --image=nginx", "request refused-by=validation",
                "request method=POST status=201"
            ),
            (
                "k run a -n no --image=nginx", "request refused-by=admission",
                "request refused-by=storage"
            ),
            ("k delete sa default --dry-run=server", "request dry-run=true", "request verb=delete"),
            ("k create cm d --dry-run=server", "request dry-run=true", "request verb=create"),
            ("etcdctl put a b", "etcd method=KV/Put key=a outcome=ok", "etcd method=KV/Range"),
            (
                "curl -s localhost:81", "connect to=127.0.0.1:81 outcome=refused",
                "connect outcome=ok"
            ),
            (
                "\(inPod) -k https://kubernetes",
                "connect to=${service/kubernetes .spec.clusterIP}:443 from=curl",
                "lookup from!=curl"
            ),
            (
                "\(inPod) nowhere", "lookup name=nowhere.default.* outcome=not-found",
                "lookup outcome=ok"
            ),
        ] {
            try expect(line, toHave: met, butNot: unmet)
        }
    }

    @Test("a recorded request lists the objects that the server returned")
    func objects() throws {
        type("k create cm a; k create cm b; k label cm a tier=web; k proxy & sleep 1")
        let watch = "curl -sm 1 localhost:8001/api/v1/configmaps?watch=1"
        for (line, met, unmet) in [
            ("k get cm a", "default/a", "default/b"),
            ("k get cm -A", "default/b", "a"),
            ("k get cm -l tier=web", "default/a", "default/b"),
            ("k get cm --field-selector metadata.name!=a", "default/b", "default/a"),
            ("k get cm a c", "default/a", "default/c"),
            ("k create cm d", "default/d", "default/a"),
            ("k get ns default", "default", "default/default"),
            (watch + "\\&labelSelector=tier", "default/a", "default/b"),
        ] {
            try expect(line, toHave: "request object=\(met)", butNot: "request object=\(unmet)")
        }
    }

    @Test(
        "a recorded request keeps the output of the client that sent it, before any filter in the pipeline"
    )
    func outputs() throws {
        type("k create cm a --from-literal=tea=green; k create cm b --from-literal=tea=black")
        for line in [
            "k get cm a -o yaml; k get cm b -o name; echo black",
            "k get cm a -o yaml | wc -l; echo black | cat",
            "k get cm a -o yaml > a; echo black >> a; cat a",
            "k get cm a -o yaml | sed s/green/black/", "x=$(k get cm a -o yaml); echo black $x",
        ] {
            try expect(line, toHave: "request output=*green*", butNot: "request output=*black*")
        }
        try expect(
            "k get $(k get cm a -o name) -o jsonpath={.data.tea}",
            toHave: "request output=green", butNot: "request arguments=*name output=green")
    }

    @Test("a goal's reference to a list, such as a node's addresses, matches each item of the list")
    func listReferences() throws {
        let addresses = "${node/server5-node1 .status.addresses[*].address}"
        try expect(
            "curl -sk https://server5-node1:10250", toHave: "http host=\(addresses)",
            butNot: "http host!=\(addresses)")
    }

    @Test(
        "a recorded HTTP request names the pod that answered, however the request reached the pod")
    func webRequests() throws {
        type(
            "k run a --image=nginx; k run b --image=nginx; k expose pod a --port=81 --target-port=80"
        )
        type("sleep 30; k port-forward a 8080:80 & sleep 2")
        let address = "$(k get svc a -o jsonpath={.spec.clusterIP})"
        let a = "server=${pod/a .status.podIP}:80"
        let b = "server=${pod/b .status.podIP}:*"
        for (line, met) in [
            ("curl -s \(address):81/x?y=%41", "path=/x query=y=A status=404 scheme=http"),
            ("curl -s localhost:8080 -H 'Host: Shop:80'", "host=shop program=curl status=200"),
            ("k exec a -- curl -s localhost -H 'X-A: b'", "header=x-a:b from=a"),
            ("printf 'HEAD / HTTP/1.0\\r\\n\\r\\n' | nc \(address) 81", "method=HEAD"),
        ] { try expect(line, toHave: "http \(a) \(met)", butNot: "http \(b)") }
    }

    @Test("the actions of a container's command are recorded if kubectl waits for the command")
    func attachedContainers() throws {
        type("k run a --image=nginx; k expose pod a --port=80; sleep 30")
        try expect(
            "k run b -i --rm --restart=Never --image=busybox -- wget -qO- a",
            toHave: "http from=b program=wget status=200", butNot: "http from!=b")
        try expect(
            "k debug a -it --image=busybox -- wget -qO- localhost/x",
            toHave: "http from=a path=/x", butNot: "http status=200")
        try expect(
            "k run c --restart=Never --image=busybox -- wget -qO- a; sleep 30",
            toHave: "request verb=create", butNot: "http from=c")
    }

    @Test("a file that the machine cannot execute is refused, whichever program starts it")
    func refusedPrograms() throws {
        type("head -c 9 /dev/zero > junk; chmod +x junk")
        for line in ["./junk", "env ./junk", "sudo ./junk", "echo a | xargs ./junk"] {
            try expect(
                line, toHave: "run program=junk outcome=refused",
                butNot: "run program=junk outcome=ok")
        }
        try expect(
            "etcdctl junk", toHave: "run program=etcdctl outcome=failed",
            butNot: "run outcome=refused")
    }

    @Test(
        "commands that only read count as no change, and commands that write, set variables or wait count as changes"
    )
    func changes() {
        for line in [
            "k get cm", "kubectl -n default get cm | sort", "kubectl get cm; echo $?", "nothing",
            "kubectl get cm 2>/dev/null", "kubectl auth can-i list pods", "etcdctl get a",
            "ls | wc", "jq -n 1",
        ] { #expect(!type(line).record.mayHaveChanged, "\(line)") }
        for line in [
            "k create cm a", "kubectl get cm > a", "a=1", "cd /tmp", "etcdctl put a b", "sleep 1",
            "kubectl get po -w &", "ssh server5-node1 touch a",
        ] { #expect(type(line).record.mayHaveChanged, "\(line)") }
    }

    @Test(
        "`trace` shows a request from the last client on the line, and prefers a write if there are several"
    )
    func trace() {
        for (line, head) in [
            (
                "kubectl create cm a; kubectl delete cm a",
                "DELETE /api/v1/namespaces/default/configmaps/a  ->  200"
            ),
            (
                "curl -sk https://192.168.2.204:6443/api -H 'Authorization: Bearer x'",
                "GET /api  ->  401"
            ),
            ("kubectl get --raw /version", "GET /version  ->  200"),
        ] {
            type(line)
            let lines = type("trace").output
            #expect(lines.first == head && lines[1].contains("authentication"), "\(lines)")
        }
    }

    @Test(
        "`trace` shows whether a read reached the storage or the kubelet, and why the storage refused a write"
    )
    func lastStation() {
        type("kubectl create -f curl.yaml; kubectl create cm a; sleep 20")
        for (line, text) in [
            ("get cm a", "read /registry/configmaps/default/a"), ("get cm b", "no such key"),
            ("create cm a", "the key exists"), ("label cm a x=1 --resource-version=1", ", not 1"),
            ("logs curl", "the kubelet of"), ("exec curl -- true", "the kubelet of"),
        ] {
            type("kubectl " + line)
            #expect(type("trace").output.contains { $0.contains(text) }, "\(line)")
        }
    }

    @Test("`trace`, `why` and `clock` work in a container's shell if typed alone on a line")
    func containerWords() throws {
        type("kubectl create -f curl.yaml; sleep 20")
        type("kubectl exec -it curl -- sh")
        type("curl -sk https://kubernetes/api")
        #expect(type("trace").output.first?.hasPrefix("GET /api  ->  403") == true)
        #expect(type("why pod/curl --all").output.contains { $0.contains("kubelet") })
        let before = console.session.simulation.now
        type("clock advance 5m")
        #expect(console.session.simulation.now >= before.advanced(by: .seconds(300)))
        #expect(type("trace; hostname").output == ["sh: trace: not found", "curl"])
        #expect(type("hostname").output == ["curl"])
    }

    @Test(
        "goals are still checked after the learner has deleted the kubeconfig and overwritten kubectl"
    )
    func credentials() throws {
        type("rm ~/.kube/config; echo 'echo default' > /usr/local/bin/kubectl")
        #expect(try holds("`kubectl get ns` shows kube-system"))
        #expect(!type("ls -a /").output.contains { $0.contains("inspector") })
    }

    @Test(
        "a `may only` goal fails if the subject has an extra permission in another namespace or through a group"
    )
    func rights() throws {
        let goal = "user/bob may only get,list pods"
        type(
            "k create role a --verb=list --resource=pods; k create rolebinding a --role=a --user=bob"
        )
        #expect(try holds(goal) && !holds("user/bob in kube-public may only list pods"))
        type(
            "k create rolebinding a -n kube-public --clusterrole=view --group=system:authenticated")
        #expect(try !holds(goal))
    }

    @Test("a `may only` goal fails if the subject has a right to a non-resource path")
    func rightsToPaths() throws {
        type("kubectl create clusterrole a --verb=get --non-resource-url=/metrics")
        #expect(try holds("user/alice may only get pods"))
        type("kubectl create clusterrolebinding a --clusterrole=a --user=alice")
        #expect(try !holds("user/alice may only get pods"))
    }

    @Test(
        "once a `kept` goal's limit is exceeded, the goal stays unmet until the `since` field changes"
    )
    func bounds() throws {
        let goal = "deployment/a kept {.spec.replicas} <= 2 since {.spec.template}"
        type("k create deployment a --image=nginx")
        #expect(try holds(goal))
        type("k scale deployment a --replicas=3; k scale deployment a --replicas=1")
        #expect(try !holds(goal))
        type("k set image deployment a nginx=httpd")
        #expect(try holds(goal))
    }

    @Test(
        "a goal that describes an action with an unknown field or value is refused",
        arguments: [
            "requests", "request colour=red", "connect outcome=slow", "lookup verb=get",
            "request verb=aply", "request status!=2oo", "request resource=deploy",
        ])
    func mistakes(_ text: String) {
        #expect(throws: LabError.self) { try EffectPattern(parsing: text) }
    }
}
