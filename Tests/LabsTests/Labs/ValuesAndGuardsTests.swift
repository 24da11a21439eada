import Evidence
import Foundation
import LabPrompt
import LabTestSupport
import Labs
import Phrases
import Session
import TestSupport
import Testing
import Transcript
import Tutor

@Suite("Named goals, values and guards", .contained)
struct ValuesAndGuardsTests {
    private static let tea = "kubectl create configmap tea --from-literal=price=12"
    private static let uid = "goal: find ${namespace/default .metadata.uid}\nname: Find the uid"

    @Test(
        "a value meets its goal in any output format and through any filter",
        arguments: [
            "-o yaml", "-o json | jq -c .", "-o jsonpath={.metadata.uid}",
            "-o yaml > f; grep uid f",
            "-o json | jq .metadata | jq -Rs .",
        ])
    func formats(_ rest: String) throws {
        let open = try OpenLab(Self.uid)
        open.window.type("kubectl get namespace default \(rest)")
        #expect(open.step == nil && open.points == 1)
    }

    @Test("a phrase meets its goal even if the output of `why` wraps it over two lines")
    func wrapped() throws {
        let open = try OpenLab("goal: seen repository does not exist\nname: Read")
        let shown = open.window.type(
            "kubectl run shop --image=ngimx", "sleep 20", "why pod/shop | tail -4")
        #expect(!shown.contains("repository does not exist"))
        #expect(shown.contains("Did you mean `nginx`?"))
        #expect(open.step == nil)
    }

    @Test("`answer` meets a goal only after the learner has requested the value from the cluster")
    func answers() throws {
        let open = try OpenLab(
            "goal: find Active\nfrom: did request resource=namespaces\nname: Find the phase")
        open.window.type("answer Active", "kubectl get nodes", "answer Active", "echo Active")
        #expect(open.step == "s1")
        let said = open.window.type(
            "kubectl get namespace default | rev", "check", "answer Terminating")
        #expect(open.step == "s1" && said.contains("type: answer VALUE"))
        #expect(open.window.type("answer it is active").contains("## step s1 done"))
        #expect(open.step == nil && open.points == 1)
    }

    @Test(
        "a value that one command line both writes and reads back meets a goal that has a `from:` line"
    )
    func readsBack() throws {
        let open = try OpenLab("goal: find 12\nfrom: did request verb=get resource=configmaps")
        open.window.type(Self.tea + " && kubectl get configmap tea -o jsonpath={.data.price}")
        #expect(open.step == nil)
    }

    @Test(
        "a goal with `from:` is met once the named source has returned the value and the screen shows it",
        arguments: [
            (["kubectl get ns default", "ls"], true),
            (
                ["kubectl get ns default > a", "cp a b", "kubectl get nodes; grep -o Active b"],
                true
            ),
            (["p=$(kubectl get ns default -o json | jq .status)", "echo $p"], true),
            (["kubectl get ns default -w > a &", "sleep 1", "cat a"], true),
            (["ssh server5-node1 cat < <(kubectl get ns default)"], true),
            (["kubectl get ns default > a"], false),
            (["kubectl get ns kube-system"], false),
            (["kubectl get ns default -o name", "kubectl get ns kube-system"], false),
        ])
    func origins(_ lines: [String], _ counts: Bool) throws {
        let open = try OpenLab(
            "goal: find Active\nfrom: did request resource=namespaces name=default")
        for line in lines { open.window.type(line) }
        #expect((open.step == nil) == counts && open.points == (counts ? 1 : 0))
    }

    @Test(
        "a goal that requires a value from a file accepts any way of reading that file, but no other file",
        arguments: [
            ("cat /etc/hostname", true), ("cd /etc; tr a a < hostname", true),
            ("ln -s /etc/hostname l; echo $(cat l)", true), ("cp /etc/hostname h; cat h", true),
            ("grep -r master /etc | grep hostname", true), ("cat /etc/hosts", false),
        ])
    func files(_ line: String, _ counts: Bool) throws {
        let open = try OpenLab("goal: find server4-master\nfrom: did read path=/etc/hostname")
        open.window.type(line)
        #expect((open.step == nil) == counts && open.points == (counts ? 1 : 0))
    }

    @Test(
        "a goal that requires a value from a variable accepts any way of printing that variable, but no other source",
        arguments: [
            ("env", true), ("printenv HOSTNAME", true), ("sh -c 'echo $HOSTNAME'", true),
            ("sh -c set", true), (#"awk 'BEGIN { print ENVIRON["HOSTNAME"] }'"#, true),
            ("sh -c 'export -p'", true), ("hostname", false),
        ])
    func variables(_ command: String, _ counts: Bool) throws {
        let open = try OpenLab("goal: find shop\nfrom: did variable from=shop name=HOSTNAME")
        open.window.type(
            "kubectl run shop --image=nginx", "sleep 20", "kubectl exec shop -- " + command)
        #expect((open.step == nil) == counts)
    }

    @Test(
        "a goal to write a file is met only if the text comes from the request named in `from:`",
        arguments: [
            ("kubectl get nodes -w > f &", true), ("kubectl get no -w | tee f &", true),
            ("kubectl get nodes > f; kubectl get nodes -w > g &", false),
            ("timeout 1 kubectl get nodes -w > f", false),
            ("kubectl get nodes -l kubernetes.io/os=linux -w > f &", false),
        ])
    func writes(_ line: String, _ counts: Bool) throws {
        let open = try OpenLab(
            "goal: did write path=/root/f\nfrom: did request verb=watch query!=*Selector* running=true"
        )
        open.window.type(line, "sleep 2")
        #expect((open.step == nil) == counts && open.points == (counts ? 1 : 0))
    }

    @Test("a goal can call a shell function from a hidden code block above its step")
    func functions() throws {
        let open = try OpenLab(
            "goal: namespace/tea is there\n```\n\n```functions\nprice() {\n  kubectl get cm $1 -o jsonpath={.data.price}\n}",
            "goal: `price tea` prints 12")
        #expect(!open.window.type("kubectl create namespace tea").contains("jsonpath"))
        #expect(open.step == "s2")
        open.window.type(Self.tea)
        #expect(open.step == nil)
    }

    @Test(
        "a change goal is decided by the effect on the object, not by the text of the request",
        arguments: [
            ("kubectl label cm tea a=b", true),
            (
                #"kubectl patch cm tea --type=json -p '[{"value":{"a":"b"},"op":"add","path":"/metadata/labels"}]'"#,
                true
            ),
            (
                "kubectl get cm tea -o json | jq '.metadata.labels.a=\"b\"' | kubectl replace -f -",
                true
            ),
            (
                "kubectl get cm tea -o json | jq '.metadata.labels.a=\"b\"' | kubectl replace --force -f -",
                false
            ),
            ("kubectl annotate cm tea a=b", false),
            ("kubectl label cm tea a=b --dry-run=server", false),
        ])
    func changes(_ line: String, _ counts: Bool) throws {
        let open = try OpenLab(
            "goal: did change verb=updated kind=ConfigMap name=tea sets=metadata.labels.a=b")
        open.window.type(Self.tea, line)
        #expect((open.step == nil) == counts && open.points == (counts ? 1 : 0))
    }

    @Test(
        "a change goal can require removing a field, and `check` makes a newline in a value visible"
    )
    func removedField() throws {
        let open = try OpenLab(
            "goal: did change sets=data.price=\nname: Remove\ngoal: configmap/tea has {.data.a} = b\nname: Add"
        )
        open.window.type(Self.tea, #"kubectl patch cm tea -p '{"data":{"price":null,"a":"b\n"}}'"#)
        let said = open.window.type("check --all")
        #expect(said.contains("[x] Remove") && said.contains(#"= b\n"#))
    }

    @Test("`check` shows the resolved value of a field reference as the expected value")
    func expectedValue() throws {
        let open = try OpenLab(
            "goal: did connect to=${service/kubernetes .spec.clusterIP}:443\nname: Call")
        #expect(open.window.type("check --all").contains("(address: 10.96.0.1:443)"))
    }

    @Test(
        "output that was saved in an earlier step still counts as coming from its original source")
    func savedOutput() throws {
        let source = "\nfrom: did request resource=namespaces"
        let open = try OpenLab("goal: find default" + source, "goal: find kube-public" + source)
        open.window.type("kubectl get namespaces | tee a | grep default", "answer kube-public")
        #expect(open.step == "s2")
        open.window.type("grep public a")
        #expect(open.step == nil && open.points == 2)
    }

    @Test(
        "typed text does not count as a value from a pod, even if the pod prints it",
        arguments: [
            ("echo shop", false), ("sh -c 'echo shop'", false), ("sh -c 'echo $HOSTNAME'", true),
        ])
    func echoInPod(_ command: String, _ counts: Bool) throws {
        let open = try OpenLab("goal: find shop\nfrom: did run from=shop")
        open.window.type(
            "kubectl run shop --image=nginx", "sleep 20", "kubectl exec shop -- " + command)
        #expect((open.step == nil) == counts)
    }

    @Test("a container's output is not mistaken for the reply to kubectl's request for the pod")
    func lookUpOfPod() throws {
        let open = try OpenLab("goal: find shop\nfrom: did request verb=get resource=pods")
        open.window.type(
            "kubectl run shop --image=nginx", "sleep 20", "kubectl exec shop -- hostname")
        #expect(open.step == "s1")
        open.window.type("kubectl get Pod shop")
        #expect(open.step == nil)
    }

    @Test(
        "a subcommand is recognized in any spelling, but a request for help does not count",
        arguments: [
            ("run command=config/view outcome=ok", "kubectl -n a config --raw=false view", true),
            ("run command=config/view", "kubectl config view --help", false),
            ("run command=get outcome=failed", "kubectl get pod nothing", true),
            ("request resource=nodes command=get", "kubectl describe nodes", false),
            (
                "request resource=nodes command=get", "kubectl describe no; kubectl get no", true
            ),
            ("request verb=watch command=get", "kubectl get nodes -w &", true),
            ("run command=route/show", "ip -4 r", true),
            ("run command=token/list", "kubeadm token list", true),
            ("run command=is-active", "systemctl -q is-active kubelet", true),
            ("run command=ps", "crictl ps", true),
        ])
    func subcommands(_ effect: String, _ line: String, _ counts: Bool) throws {
        let open = try OpenLab("goal: did " + effect)
        open.window.type(line, "sleep 1")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "a goal becomes unmet again if its `until:` action happens before the later goals are met",
        arguments: [
            ("cordon drain uncordon", true), ("cordon uncordon drain", false),
            ("uncordon cordon drain", true), ("cordon uncordon cordon drain", true),
            ("drain cordon uncordon", false),
        ], [true, false])
    func until(_ order: (words: String, counts: Bool), isOneLine: Bool) throws {
        let open = try OpenLab(
            """
            goal: did run command=cordon
            name: Cordon
            until: did run command=uncordon
            then: did run command=drain
            name: Drain
            """)
        let lines = order.words.split(separator: " ").map { "kubectl \($0) nothing" }
        for line in isOneLine ? [lines.joined(separator: "; ")] : lines { open.window.type(line) }
        #expect((open.step == nil) == order.counts && open.points == (order.counts ? 1 : 0))
        if !order.counts {
            #expect(open.window.type("check").contains("took that back too early"))
        }
    }

    @Test(
        "`check` names a goal that has become unmet again, and describes `*yes*` as `contains yes`")
    func lostGoal() throws {
        let open = try OpenLab(
            "goal: configmap/tea is there\nname: Tea\ngoal: `echo no` prints *yes*\nname: Yes")
        open.window.type(Self.tea)
        #expect(!open.window.type("kubectl delete configmap tea").contains("##"))
        #expect(open.window.type("check").contains("Not yet reached: Tea"))
        #expect(open.window.type("check --all").contains("contains yes"))
    }

    @Test("`undo` reverts a deletion of events, and leaves the previous step done")
    func undoOfEvents() throws {
        let open = try OpenLab("goal: configmap/tea is there", Self.uid)
        open.window.type(Self.tea, "kubectl delete events --all")
        #expect(open.window.type("undo").contains("taken back (1): kubectl delete events"))
        #expect(open.step == "s2")
    }

    @Test("`check` lists each goal with the expected value and the actual value")
    func checklist() throws {
        let open = try OpenLab(
            """
            goal: configmap/tea is there
            name: Create tea
            goal: `kubectl auth can-i list pods --as=bob` prints yes
            name: Bob may list pods
            missing: A binding gives a role.
            goal: did request verb=get resource=configmaps name=tea status=200 user=kube*
            name: Read tea
            """)
        open.window.host.columns = 100
        open.window.type("kubectl get configmap tea")
        #expect(
            open.window.type(Self.tea).hasSuffix("## ✓ Create tea\n"))
        #expect(
            open.window.type("check --all") == """
                ## step s1 is not done yet
                ## [x] Create tea
                ## [ ] Bob may list pods
                ##   expected: yes
                ##   found:    no
                ##   A binding gives a role.
                ## [ ] Read tea
                ##   expected: a request to the API server (verb: get; resource: configmaps; name: tea; status: 200;
                ##             user: begins with kube)
                ##   found:    your attempt came close, but differed here (status: 404)

                """)
    }

    @Test(
        "an error in a pod's log causes no advice about the learner's files or commands",
        arguments: ["kubectl logs job", "why pod/job"])
    func quotedErrors(_ look: String) throws {
        let open = try OpenLab("goal: configmap/tea is there")
        open.window.type(
            "kubectl run job --image=busybox --restart=Never -- sh -c 'kubectll; cat /no/report'; sleep 20"
        )
        let said = open.window.type(look)
        #expect(said.contains("/no/report") && !said.contains("##"), "\(said)")
        #expect(open.window.type("cat notes; " + look).contains("## there is no file notes"))
        #expect(open.window.type("cd /notes").contains("## there is no file /notes "))
    }

    @Test(
        "in a terminal, empty lines separate the step's result, the lesson text and the next task")
    func terminal() throws {
        let open = try OpenLab("goal: configmap/tea is there", Self.uid)
        open.window.host.isTerminal = true
        let said = open.window.type(Self.tea)
        #expect(said.hasPrefix("configmap/tea created\n## ✓ "))
        #expect(
            said.hasSuffix(
                "## ✓ configmap/tea is there\n\n## Step 2 of 2\n## \n## Text.\n## \n## Do: Do it.\n"
            ))
    }

    @Test(
        "an image goal accepts every equivalent name of the image, but not another tag",
        arguments: [
            "nginx:1.29", "docker.io/library/nginx:1.29", "library/nginx:1.29", "nginx:1.28",
        ])
    func images(_ image: String) throws {
        let open = try OpenLab("goal: deployment/web runs nginx:1.29")
        open.window.type("kubectl create deployment web --image=\(image)")
        #expect((open.step == nil) == image.hasSuffix("29"))
    }

    @Test("an ordered goal can be met only after the preceding goals, even within one command line")
    func order() throws {
        let goals = """
            goal: did request verb=create resource=configmaps status=201
            then: did request verb=list resource=configmaps
            """
        let wrong = try OpenLab(goals)
        let right = try OpenLab(goals)
        wrong.window.type("kubectl get configmaps", "kubectl get configmaps; " + Self.tea)
        right.window.type(Self.tea + "; kubectl get configmaps")
        #expect(wrong.step == "s1" && right.step == nil)
        let twice = try OpenLab(goals)
        twice.window.type("kubectl get configmaps; \(Self.tea); kubectl get configmaps")
        #expect(twice.step == nil)
    }

    @Test("a goal can require that a particular value is written to etcd")
    func etcdValue() throws {
        let open = try OpenLab("goal: did etcd method=KV/Put key=colour value=blue")
        open.window.type("etcdctl put colour red")
        #expect(open.step == "s1")
        open.window.type("printf blue | etcdctl put colour")
        #expect(open.step == nil)
    }

    @Test(
        "a goal can exclude a text from a request's body, and can require that a program exits successfully"
    )
    func bodyAndOutcome() throws {
        let open = try OpenLab(
            "goal: did request verb=patch body!=*resourceVersion*",
            "goal: did run program=ls outcome=ok")
        open.window.type(
            Self.tea, #"kubectl patch configmap tea -p '{"metadata":{"resourceVersion":"1"}}'"#)
        #expect(open.step == "s1")
        open.window.type("kubectl label configmap tea a=b", "ls /nowhere")
        #expect(open.step == "s2")
        open.window.type("ls /")
        #expect(open.step == nil)
    }

    @Test(
        "a violated guard is reported at once, and keeps the step open until `undo` reverts the command",
        arguments: [
            "keep: configmap/tea is there", "keep: ${configmap/tea .metadata.uid}",
            "never: did request verb=delete resource=configmaps",
        ])
    func guards(_ line: String) throws {
        let open = try OpenLab(
            "goal: configmap/tea is there", "goal: secret/pot is there\n\(line)\nname: tea stays")
        open.window.type(Self.tea)
        #expect(
            open.window.type("kubectl delete configmap tea").contains(
                "## ✗ A rule of this step is broken: tea stays\n"))
        open.window.type("kubectl create secret generic pot")
        #expect(open.step == "s2")
        open.window.type("undo", "undo", "kubectl create secret generic pot")
        #expect(open.step == nil && open.points == 2)
    }

    @Test(
        "work for a later step counts when that step opens, and the learner is told which step is open"
    )
    func ahead() throws {
        let open = try OpenLab(
            Self.uid, "goal: did request resource=configmaps name=tea status=404",
            "goal: configmap/tea is there")
        let said = open.window.type("kubectl get configmap tea", Self.tea)
        #expect(said.components(separatedBy: "Step s1 is still open").count == 2)
        open.window.type("kubectl get namespace default -o yaml")
        #expect(open.step == nil && open.points == 3)
    }

    @Test(
        "a variable that is exported one step early still meets its goal, even if the earlier step changes the cluster"
    )
    func earlyExport() throws {
        let open = try OpenLab(
            "goal: configmap/tea is there", "goal: did variable program=export name=A value=b")
        open.window.type("A=b; export A", Self.tea)
        #expect(open.step == nil && open.points == 2)
    }

    @Test(
        "a read does not count for a later step if an earlier step changes the cluster after the read"
    )
    func staleLook() throws {
        let open = try OpenLab(
            Self.uid, "goal: configmap/tea is there",
            "goal: did request verb=list resource=configmaps")
        open.window.type(
            "kubectl get configmaps", "kubectl get namespace default -o yaml", Self.tea)
        #expect(open.step == "s3")
    }

    @Test(
        "`why` without arguments gives the cause of the last failure, even after the cause is repaired"
    )
    func earlierCause() throws {
        let open = try OpenLab(Self.uid)
        open.window.type(
            "kubectl get pods --as=bob",
            "kubectl create rolebinding bob --clusterrole=view --user=bob")
        let said = open.window.type("why")
        #expect(said.contains("No binding names this") && said.contains("has changed since"))
    }

    @Test("a guard with a lower-case kind is refused, because the guard would never match a change")
    func lowerCaseKind() {
        let error = #expect(throws: LabError.self) { try EffectPattern(parsing: "change kind=svc") }
        #expect(error?.description == "svc: write a kind as a manifest does, such as Service")
    }

    @Test("a goal's advice can quote the value that `check` has found")
    func foundInAdvice() throws {
        let open = try OpenLab(
            "goal: `echo milk` prints tea\nname: Tea\nmissing: It gives {found}.")
        #expect(open.window.type("check").contains("It gives milk."))
    }

    @Test("`why` counts as a hint only if it finds a cause, such as zero replicas")
    func whyWithoutCause() throws {
        let open = try OpenLab("goal: secret/pot is there\nclue: 0/0")
        let free = open.window.type(
            "kubectl create deployment web --image=nginx --replicas=0", "why service/kubernetes")
        #expect(
            free.contains("cost no hint")
                && open.window.labSession.progress.understanding?.hints == 0)
        #expect(open.window.type("why deployment/web").contains("deployment/web is scaled to 0."))
        #expect(open.window.labSession.progress.understanding?.hints == 1)
    }

    @Test("`why` never advises waiting for a pod whose liveness probe keeps killing it")
    func killedPod() throws {
        let open = try OpenLab(Self.uid)
        let probes =
            "livenessProbe: {tcpSocket: {port: 81}, periodSeconds: 3}, readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 6}"
        open.window.type(
            "echo '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: nginx, \(probes)}]}}' | kubectl create -f -",
            "sleep 20")
        for _ in 0..<20 {
            #expect(open.window.type("why pod/p | tail -5").contains("liveness probe of c"))
        }
    }

    @Test("a host name in a pod's log causes no advice about DNS on the master")
    func nameInLog() throws {
        let open = try OpenLab(Self.uid)
        open.window.type(
            "kubectl run p --image=curlimages/curl -- sh -c 'curl store; sleep 1d'", "sleep 20")
        let said = open.window.type("curl -s -m 1 localhost:1; kubectl logs p")
        #expect(said.contains("Could not resolve host") && !said.contains("resolves only in pods"))
        #expect(open.window.type("curl store").contains("resolves only in pods"))
    }

    @Test("a `harmless:` line in an optional step is refused, because lint would ignore the line")
    func harmlessInOptionalStep() {
        let step = "```step %\ngoal: secret/pot is there\nharmless: without\n```\n"
        let text =
            "title: T\nformat: 4\n\n"
            + ["a", "b"].map { step.replacing("%", with: $0) }.joined(separator: "=== optional\n")
        let error = #expect(throws: LabError.self) {
            try LabParser.parse(text, file: "lab.md", name: "09-a", transcript: Transcript())
        }
        #expect(error?.description.contains("no variants of an optional step") == true)
    }

    @Test("`check` shows a step's `blocked` explanation when its condition holds")
    func obstacle() throws {
        let open = try OpenLab(
            "goal: did request resource=configmaps status=404\nblocked when configmap/tea is there: Delete tea."
        )
        #expect(!open.window.type("check").contains("Delete tea."))
        #expect(open.window.type(Self.tea, "check").contains("## Delete tea.\n"))
    }

    @Test(
        "if the learner's changes make the solution fail, `skip` resets the step or ends it unsolved",
        arguments: [true, false])
    func skips(goesBack: Bool) throws {
        let open = try OpenLab(
            "goal: configmap/tea has {.data.price} = 12\nsolution: " + Self.tea, Self.uid)
        open.window.host.answer = goesBack
        open.window.type("kubectl create configmap tea --from-literal=price=9", "skip")
        #expect(open.step == "s2")
        #expect(
            open.window.type("kubectl get cm tea -o jsonpath={.data.price}")
                == (goesBack ? "12\n" : "9\n"))
        open.window.type("kubectl get namespace default -o yaml")
        #expect(open.points == 1)
    }

    @Test("`skip` ends a step whose solution cannot work, and the step earns nothing")
    func skipsImpossibleStep() throws {
        let open = try OpenLab(
            "goal: configmap/tea is there\nsolution: kubectl get nodes", Self.uid)
        open.window.type(
            "kubectl create secret generic pot", "skip", "kubectl get ns default -o yaml")
        #expect(open.step == nil && open.points == 1)
    }
}
