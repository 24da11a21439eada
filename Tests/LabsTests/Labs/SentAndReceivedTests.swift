import LabPrompt
import LabTestSupport
import Labs
import Phrases
import Session
import TestSupport
import Testing
import Tutor

@Suite("Goals that judge what was sent, received and reached", .contained)
struct SentAndReceivedTests {
    private static let tea = "kubectl create configmap tea --from-literal=price=10"
    private static let price =
        "goal: did request verb=patch sends=data.price=12 sends!=data.stock=*\nname: Send the price"

    @Test(
        "`sends=` matches the fields of a request body in any notation, but not the same text in other fields",
        arguments: [
            (#"-p '{"data":{"price":"12"}}'"#, true),
            (#"--type=merge -p 'data: {price: "12", note: stock}'"#, true),
            (#"--type=json -p '[{"value":"12","op":"add","path":"/data/price"}]'"#, true),
            (#"--type=json -p '[{"op":"add","path":"/data","value":{"price":"12"}}]'"#, true),
            (#"-p '{"data.price":"12"}'"#, false),
            (#"-p '{"data":{"price":"11","tax":"12"}}'"#, false),
            (#"-p '{"metadata":{"labels":{"price":"12"}}}'"#, false),
            (#"-p '{"data":{"price":"12","stock":null}}'"#, false),
        ])
    func sends(_ patch: String, counts: Bool) throws {
        let open = try OpenLab(Self.price)
        open.window.type(Self.tea, "kubectl patch configmap tea \(patch)")
        #expect((open.step == nil) == counts)
    }

    @Test("`check` shows only the request field that differs from the goal")
    func sentInstead() throws {
        let open = try OpenLab(Self.price)
        open.window.type(Self.tea, #"kubectl patch cm tea -p '{"data":{"a":"b","price":"11"}}'"#)
        let shown = open.window.type("check --all")
        #expect(shown.contains("data.price=11") && !shown.contains("data.a"), "\(shown)")
    }

    @Test(
        "a value that a filter inserted into a reply meets no goal, even if typed with `answer`",
        arguments: [
            ("kubectl get ns -o name | sed 's/.*/Active/'", false),
            ("(kubectl get ns -o name; echo Active) | cat", false),
            ("x=$(kubectl get ns -o name); echo $x Active", false),
            ("kubectl get ns | awk '/Active/'", true),
            ("kubectl get ns > f; sed -n /Active/p f", true),
        ])
    func inserted(_ line: String, counts: Bool) throws {
        let open = try OpenLab(
            "goal: find Active\nfrom: did request resource=namespaces\nname: Find the phase")
        open.window.type(line)
        #expect((open.step == nil) == counts)
        open.window.type("answer Active")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "a deletion meets a `deleted` goal even while the object is still terminating",
        arguments: [
            ("delete pod web --wait=false", true), ("delete pod web --force", true),
            ("label pod web a=b", false),
        ])
    func deletion(_ command: String, counts: Bool) throws {
        let open = try OpenLab("goal: did change verb=deleted kind=Pod\nname: Delete the pod")
        open.window.type("kubectl run web --image=nginx; sleep 10", "kubectl \(command)")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "sends= matches the options of a deletion, whether they are in the body or in the query",
        arguments: [
            ("pod web --force", true), ("pod web --wait=false", false),
            ("--raw '/api/v1/namespaces/default/pods/web?gracePeriodSeconds=0'", true),
            ("--raw '/api/v1/namespaces/default/pods/web?gracePeriodSeconds=10'", false),
        ])
    func deleteOptions(_ arguments: String, counts: Bool) throws {
        let open = try OpenLab("goal: did request sends=gracePeriodSeconds=0\nname: Force it")
        open.window.type("kubectl run web --image=nginx; sleep 10", "kubectl delete \(arguments)")
        #expect((open.step == nil) == counts)
    }

    @Test("a job in the background can make the change that a goal asks for")
    func changeByJob() throws {
        let open = try OpenLab("goal: did change verb=created kind=ConfigMap\nname: Create one")
        open.window.type("(sleep 3; \(Self.tea)) &", "sleep 10")
        #expect(open.step == nil && open.points == 1)
    }

    @Test(
        "`check` says how the closest recorded action differs from the goal, and resolves references",
        arguments: [
            ("request verb=create sends=data.stock=5", "lacked data.stock (field in the request)"),
            ("change kind=ConfigMap sets=data.price=12", "(new value: data.price=10)"),
            ("request resource=configmaps verb=create body!=*price*", "differed here (body: {"),
            ("connect to=${endpoints/kubernetes .subsets[0].addresses[*].ip}:1", "192.168.2.204:1"),
        ])
    func difference(_ effect: String, _ said: String) throws {
        let open = try OpenLab("goal: did \(effect)\nname: Do it")
        open.window.host.columns = 300
        open.window.type(Self.tea, "kubectl get configmap tea")
        let shown = open.window.type("check --all")
        #expect(shown.contains(said), "\(shown)")
    }

    @Test("`answer zero` meets a goal that expects the quoted value 0")
    func quotedNumber() throws {
        let open = try OpenLab("goal: find \"0\"\nname: Find it")
        open.window.type(
            "kubectl create cm a --from-literal=n=0; kubectl get cm a -o json | wc -l")
        #expect(open.step != nil)
        open.window.type("answer zero")
        #expect(open.step == nil)
    }

    @Test(
        "a value without a final newline meets a goal, even if the next output continues on the same line"
    )
    func joined() throws {
        let open = try OpenLab("goal: find Active\nname: Find the phase")
        let shown = open.window.type("kubectl get ns default -o jsonpath={.status.phase}; hostname")
        #expect(shown.contains("Activeserver4") && open.step == nil && open.points == 1)
    }

    @Test(
        "a variable that awk prints in a container is not mistaken for text that the learner typed")
    func environment() throws {
        let open = try OpenLab("goal: find web\nfrom: did variable name=HOSTNAME\nname: Find it")
        open.window.type(
            "kubectl run web --image=busybox -- sleep 1d; sleep 10", "kubectl exec -it web -- sh",
            #"awk 'BEGIN { print ENVIRON["HOSTNAME"] }'"#)
        #expect(open.step == nil)
    }

    @Test(
        "an alias of a helm subcommand counts as that subcommand, but a request for help does not",
        arguments: [("helm -n default ls", true), ("helm list --help", false)])
    func helm(_ line: String, counts: Bool) throws {
        let open = try OpenLab("goal: did run program=helm command=list\nname: List the releases")
        open.window.type(line)
        #expect((open.step == nil) == counts)
    }

    @Test("an assignment without `export` meets a goal only if the variable is already exported")
    func reassigned() throws {
        let open = try OpenLab("goal: did variable name=CURL_CA_BUNDLE value=/ca.crt")
        #expect(open.window.type("CURL_CA_BUNDLE=/ca.crt").contains("only if it is exported"))
        #expect(
            !open.window.type("export CURL_CA_BUNDLE=a", "CURL_CA_BUNDLE=b").contains("only if"))
        #expect(open.step == "s1")
        open.window.type("CURL_CA_BUNDLE=/ca.crt")
        #expect(open.step == nil)
    }

    @Test(
        "`check` reports the field that a write lacks, instead of describing the accompanying read")
    func lackingField() throws {
        let open = try OpenLab(
            "goal: did request verb=update|patch resource=configmaps name=a sends=metadata.uid=* "
                + "sends=metadata.resourceVersion=*\nname: Send the whole copy")
        let said = open.window.type(
            "kubectl create configmap a", "kubectl label configmap a b=c; kubectl get configmap a",
            "check --all")
        #expect(
            said.filter { !$0.isWhitespace && $0 != "#" }.contains("lackedmetadata.uid("),
            "\(said)")
    }

    @Test(
        "an `until:` action makes the last action goal unmet again while the step still waits for a cluster state"
    )
    func lastEffectLapses() throws {
        let open = try OpenLab(
            "goal: did run program=kubectl command=cordon\nuntil: did run program=kubectl command=uncordon\n"
                + "goal: configmap/a is there")
        open.window.type(
            "kubectl cordon server5-node1", "kubectl uncordon server5-node1",
            "kubectl create configmap a")
        #expect(open.step == "s1")
        open.window.type("kubectl cordon server5-node1")
        #expect(open.step == nil)
    }

    @Test("`check` lists the paths of the fields that a request must not send")
    func excludedField() throws {
        let open = try OpenLab(
            "goal: did request verb=create sends=data.stock=5 sends!=data.price=*\nname: Send the stock"
        )
        let said = open.window.type(
            "kubectl create configmap a --from-literal=stock=5 --from-literal=price=1",
            "check --all")
        #expect(
            said.filter { !$0.isWhitespace && $0 != "#" }.contains("data.stock=5,andnodata.price)"))
    }

    @Test("an answer that contains a shell variable or a command does not use up the first try")
    func unexpanded() throws {
        let open = try OpenLab(
            head:
                "\n```question phase\nask: Which phase?\nanswer: ${namespace/default .status.phase}\nbecause: It is.\n```",
            Self.price)
        for typed in ["$P", "$(phase)"] {
            #expect(open.window.type("answer \(typed)").contains("does not expand"))
        }
        open.window.type("answer Active")
        #expect(open.window.labSession.progress.understanding?.understood == 1)
    }

    @Test(
        "`check` reveals a goal's `from:` condition only after the learner has acted without meeting it"
    )
    func source() throws {
        let open = try OpenLab(
            "goal: did http status=200\nfrom: did lookup name=teapot\nname: Visit")
        #expect(!open.window.type("check --all").contains("teapot"))
        open.window.type("curl -k https://192.168.2.204:6443/livez")
        #expect(open.window.type("check --all").contains("teapot"))
    }

    @Test("`check` names an excluded value only after a command has used that value")
    func excluded() throws {
        let open = try OpenLab(
            "goal: did run program=kubectl arguments=*tea*|*TEA* arguments!=*-o* outcome!=failed\nname: Look"
        )
        open.window.host.columns = 200
        let wanted = "a run of a program (program: kubectl; arguments: contains tea or similar"
        #expect(open.window.type("check --all").contains(wanted + ")"))
        let shown = open.window.type("kubectl get cm tea -o name", "check --all")
        #expect(shown.contains(wanted + ", and no -o)"), "\(shown)")
        #expect(shown.contains("came close, but differed here (arguments: get cm tea -o name)"))
    }

    @Test("a goal can test the state of etcd's members, even while etcd has no quorum")
    func members() throws {
        let open = try OpenLab(head: "etcd-members: 3", Self.price)
        let console = SessionConsole(open.window.labSession.session)
        func expect(_ states: String...) throws {
            for text in states {
                let state = try #require(StateCondition(parsing: "raft/" + text))
                #expect(console.holds(state) == .holds)
            }
        }
        try expect(
            "cluster has {.down} = none", "cluster has {.partitioned} = false", "etcd4 is gone")
        open.window.type("partition etcd3", "sleep 10")
        try expect(
            "cluster has {.groups} = etcd1,etcd2 etcd3", "cluster has {.partitioned} = true",
            "etcd1 has {.hearsLeader} = true", "etcd3 has {.hearsLeader} = false")
        open.window.type("crash etcd2", "sleep 10")
        try expect(
            "cluster has {.leader} = none", "cluster has {.down} = etcd2",
            "cluster has {.running} = 2", "cluster has {.quorum} = false",
            "etcd2 has {.running} = false")
    }

    @Test(
        "raft= tests the state that etcd's members had at the moment etcdctl started",
        arguments: [
            ("crash etcd3; etcdctl put a b; restart etcd3", true),
            ("etcdctl put a b; crash etcd3", false),
            ("crash etcd3; restart etcd3; etcdctl put a b", false),
        ])
    func membersAtTheTime(_ line: String, counts: Bool) throws {
        let open = try OpenLab(
            head: "etcd-members: 3", "goal: did etcd method=KV/Put raft=down=etcd3\nname: Write")
        open.window.type(line)
        #expect((open.step == nil) == counts && open.points == (counts ? 1 : 0))
        if !counts { #expect(open.window.type("check --all").contains("down=none")) }
    }

    @Test(
        "the condition server= matches the API server that answered, however the client got its address",
        arguments: [
            ("kubectl get ns --server https://cp3:6443", true),
            (
                "sed 's,server: .*,server: https://cp3:6443,' .kube/config > c; KUBECONFIG=c kubectl get ns",
                true
            ),
            ("curl -k https://cp3:6443/api/v1/namespaces", true),
            ("kubectl get ns --server https://cp2:6443 -l cp3=192.168.2.206", false),
        ])
    func apiServer(_ line: String, counts: Bool) throws {
        let open = try OpenLab(
            head: OpenLab.highlyAvailable,
            "goal: did request resource=namespaces server=192.168.2.206:6443\nname: Ask cp3")
        open.window.type(line)
        #expect((open.step == nil) == counts)
    }

    @Test(
        "`check` describes goals in Chinese, and takes the translation of command output from the lab"
    )
    func chinese() throws {
        let open = try OpenLab(
            head: "\n```phrases\nhot tea => 热茶\nno tea => 没有茶\n```",
            "goal: pod/web is Ready\nname: A\ngoal: `echo no tea` prints hot tea\nname: B")
        let session = open.window.labSession
        let goals = session.progress.openGoals(Texts(.chinese), in: SessionConsole(session.session))
        let gaps = goals?.checklist.items.compactMap(\.gap).map { [$0.expected, $0.found] }
        #expect(gaps == [["pod/web 处于 Ready 状态", "pod/web 不存在"], ["热茶", "没有茶"]])
    }

    @Test(
        "hints start at the first unmet goal, and never return to a vaguer hint",
        arguments: [("a", [3, 4, 4]), ("b", [1, 2, 3])])
    func hints(created: String, expected: [Int]) throws {
        let open = try OpenLab(
            "goal: cm/a is there\nname: A\ngoal: cm/b is there\nname: B\n"
                + (1...4).map { "hint: Advice \($0)." }.joined(separator: "\n"))
        open.window.type("kubectl create configmap \(created)")
        for number in expected { #expect(open.window.type("hint").contains("Advice \(number).")) }
    }
}
