import LabTestSupport
import Phrases
@testable import LabPrompt
@testable import Tutor
import Session
import TestSupport
import Testing
import Transcript

@testable import Labs

@Suite("Explanation", .contained)
struct ExplanationTests {
    private static let host = Prompt(terminal: "", text: "[root@server4-master ~]$ ")

    /// A failed command, its output, and the expected explanation.
    struct Try: Sendable, CustomTestStringConvertible {
        let typed: String
        let output: [String]
        let says: [String]

        init(_ typed: String, _ output: [String], says: [String]) {
            self.typed = typed
            self.output = output
            self.says = says
        }

        var testDescription: String { typed + " ▶ " + says.joined(separator: "; ") }
    }

    private static let manifest = """
        apiVersion: v1
        kind: Pod
        metadata:
          name: downward
        spec:
          containers:
          - name: main
            image: busybox
            command: ["sleep", "9999"]
            env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
        """

    static let tries: [Try] = [
        Try(
            #"kubectl patch cm c -p '{"data":{"k":3}}'"#,
            [
                #"The request is invalid: patch: Invalid value: "map[data:map[k:3]]": cannot convert int64 to string"#
            ], says: ["this value must be a string: put the number in double quotes"]),
        Try(
            "kubeclt get po", ["-bash: kubeclt: command not found"],
            says: ["there is no command kubeclt; did you mean kubectl?"]),
        Try(
            "kubectl gt po",
            ["error: unknown command \"gt\" for \"kubectl\""],
            says: ["kubectl has no command gt; did you mean get?"]),
        Try(
            "kubectl aply -f a",
            ["error: unknown shorthand flag: 'f' in -f"],
            says: ["kubectl has no command aply; did you mean apply?"]),
        Try(
            "kubectl get po -z",
            ["error: unknown shorthand flag: 'z' in -z"],
            says: ["the command has no flag 'z'; --help lists those it has"]),
        Try(
            "kubectl get pdo",
            ["error: the server doesn't have a resource type \"pdo\""],
            says: ["the cluster has no kind of object called pdo; did you mean pdb or po?"]),
        Try(
            "kubectl get po downward",
            ["Error from server (NotFound): pods \"downward\" not found"],
            says: [
                "the pod downward is not there (yet), or is in another namespace: kubectl get pod -A"
            ]),
        Try(
            "kubectl run x -n shop",
            ["Error from server (NotFound): namespaces \"shop\" not found"],
            says: ["the namespace shop does not exist; kubectl create namespace shop makes it"]),
        Try(
            "kubectl create -f dow.yaml",
            [
                "Error from server (AlreadyExists): error when creating \"dow.yaml\": pods \"downward\" already exists"
            ],
            says: [
                "the pod downward is there already; a second one needs another name; if it is wrong, delete it first and create it again: kubectl delete pod downward"
            ]),
        Try(
            "kubectl run box --image=busybox",
            [
                "Error from server (AlreadyExists): object is being deleted: pods \"box\" already exists"
            ],
            says: [
                "the earlier pod box is still being deleted; wait until it is gone, or choose another name"
            ]),
        Try(
            "kubectl scale blog --replicas=2",
            ["error: the server doesn't have a resource type \"blog\""],
            says: [
                "the cluster has no kind of object called blog",
                "if blog is a deployment, put the kind before the name: kubectl scale deployment blog",
            ]),
        Try(
            "kubectl create deployment web --image=nginx -n shop",
            ["error: failed to create deployment: deployments.apps \"web\" already exists"],
            says: [
                "the deployment web is there already; a second one needs another name; if it is wrong, delete it first and create it again: kubectl delete deployment web -n shop"
            ]),
        Try(
            "kubectl describe hello", ["error: the server doesn't have a resource type \"hello\""],
            says: [
                "the cluster has no kind of object called hello",
                "if hello is a pod, put the kind before the name: kubectl describe pod hello",
            ]),
        Try(
            "kubectl logs helo",
            [
                "error: error from server (NotFound): pods \"helo\" not found in namespace \"default\""
            ],
            says: [
                "the pod helo is not there (yet), or is in another namespace: kubectl get pod -A"
            ]),
        Try("kubectl exec web -- curl db", ["curl: (6) Could not resolve host: db"], says: []),
        Try("CURL_CA_BUNDLE=ca.crt curl https://kubernetes", ["{}"], says: []),
        Try(
            "kubectl create -f dwo.yaml",
            ["error: the path \"dwo.yaml\" does not exist"],
            says: ["there is no file dwo.yaml here; ls shows what there is; did you mean dow.yaml?"]
        ),
        Try(
            "kubectl get po",
            [
                "The connection to the server 192.168.2.204:6443 was refused - did you specify the right host or port?"
            ],
            says: [
                "the API server does not answer; if you did not expect that, wait a minute, then "
                    + "check that etcd runs, look for a typo in /etc/kubernetes/manifests, or type undo"
            ]),
    ]

    @Test("each common mistake gets its explanation", arguments: tries)
    func explains(_ one: Try) {
        let attempt = CommandRun(
            typed: Transcript.Command(prompt: Self.host, input: [one.typed]), output: one.output,
            labFiles: ["dow.yaml": Self.manifest])
        let texts = Texts(.english)
        #expect(ErrorReader(attempt).reasons.map { texts.sentence($0) } == one.says)
        let chinese = Texts(.chinese)
        for reason in ErrorReader(attempt).reasons {
            let sentence = chinese.sentence(reason)
            #expect(sentence.contains { !$0.isASCII }, "\(sentence)")
        }
    }

    /// Each case has an edit of the manifest, the server's error, and the expected explanations.
    static let changes: [(String, String, String, [String])] = [
        (
            "image: busybox", "image: busibox", "",
            ["dow.yaml line 8: spec.containers[0].image is busibox, in the lab's manifest busybox"]
        ),
        (
            "status.podIP", "status.podIp", "",
            [
                "dow.yaml line 14: spec.containers[0].env[0].valueFrom.fieldRef.fieldPath is status.podIp, in the lab's manifest status.podIP"
            ]
        ),
        (
            "    image: busybox\n", "", "",
            ["dow.yaml has no spec.containers[0].image; the lab's manifest has busybox"]
        ),
        (
            "    image:", "    imag:",
            "Error from server (BadRequest): error when creating \"dow.yaml\": Pod in version \"v1\" cannot be handled as a Pod: strict decoding error: unknown field \"spec.containers[0].imag\"",
            ["dow.yaml line 8: there is no field spec.containers[0].imag; did you mean image?"]
        ),
        (
            "name: POD_IP", "name: POD_PI", "",
            [
                "dow.yaml line 11: spec.containers[0].env[0].name is POD_PI, in the lab's manifest POD_IP"
            ]
        ),
        (
            "name: downward", "name: Downward",
            "The Pod \"Downward\" is invalid: metadata.name: Invalid value: \"Downward\": a lowercase RFC 1123 subdomain",
            [
                "dow.yaml line 4: metadata.name: Invalid value: \"Downward\": a lowercase RFC 1123 subdomain",
                "dow.yaml line 4: metadata.name is Downward, in the lab's manifest downward",
            ]
        ),
        (
            "  name: downward", "\tname: downward",
            "error: error parsing dow.yaml: error converting YAML to JSON: yaml: line 4: found character that cannot start any token",
            ["dow.yaml line 4 is not valid YAML: indent with spaces, not with a tab"]
        ),
        (
            "  name: downward", "  name: downward\n  labels:\n    stage=test",
            "Error from server (BadRequest): error when creating \"dow.yaml\": Pod in version \"v1\" cannot be handled as a Pod: json: cannot unmarshal string into Go struct field ObjectMeta.metadata.labels of type map[string]string",
            ["dow.yaml line 5: in YAML, write `stage: test`, not `stage=test`"]
        ),
        ("image: busybox", "image: \"busybox\"  # the same", "", []),
    ]

    @Test(
        "advice is based on the programs that ran, not on how they were typed",
        arguments: [
            "kubectl create dow.yaml", "k create dow.yaml", "kubectl -n default create dow.yaml",
            "file=dow.yaml; kubectl create $file",
        ])
    func spellings(_ line: String) throws {
        let learner = try TestLearner(root: BuiltProgram.root)
        let window = try learner.window(lab: try learner.library.lab("3"), hasWorkspace: false)
        let advice = Texts(.english).sentence(.fileWithoutFlag(verb: "create", file: "dow.yaml"))
        #expect(window.type("alias k=kubectl", line).contains(advice))
    }

    @Test("a subcommand that moved from etcdctl to etcdutl gets a note, even outside a lab")
    func movedToEtcdutl() throws {
        let window = try TestLearner(root: BuiltProgram.root).window()
        for verb in ["restore s.db --data-dir restored", "status s.db"] {
            #expect(window.type("etcdctl snapshot " + verb).contains("use: etcdutl snapshot"))
        }
        #expect(!window.type("etcdctl snapshot save s.db").contains("etcdutl"))
    }

    @Test("a learner who types `hint` inside a container is told to return to the master")
    func inside() {
        let attempt = CommandRun(
            typed: Transcript.Command(
                prompt: Prompt(terminal: "", text: "/ # "), input: ["hint"]),
            output: ["sh: hint: not found"])
        #expect(ErrorReader(attempt).reasons == [.wordOfHost("hint")])
    }

    @Test(
        "a manifest is not parsed again for each line of kubectl's output",
        arguments: [
            "configmap/c created", "The ConfigMap \"C\" is invalid: metadata.name: Invalid value",
            "strict decoding error: unknown field \"dta\"",
        ])
    func longOutput(line: String) {
        let command = Transcript.Command(prompt: Self.host, input: ["kubectl apply -f big.yaml"])
        var reads = 0
        let attempt = CommandRun(
            typed: command, output: Array(repeating: line, count: 1000),
            file: { _ in
                reads += 1
                return Self.manifest
            })
        #expect(ErrorReader(attempt).reasons.isEmpty == line.hasSuffix("created"))
        #expect(reads < 20)
        let said = EventPrinter(texts: Texts(.english)).text(
            of: CommandAdvice.events(of: ErrorReader(attempt).reasons, Texts(.english)))
        #expect(said.count { $0 == "\n" } <= 1, "an error that repeats is explained once")
    }

    @Test("a hint is wrapped unless it is a command", arguments: Language.allCases)
    func wrapping(_ language: Language) {
        func isWrapped(_ hint: String) -> Bool {
            OwnLines.wrapped("## " + Texts(language).hint(hint), to: 30).contains("\n")
        }
        #expect(!isWrapped("curl -k -X PUT https://kubernetes/api"))
        #expect(isWrapped("curl needs -X PUT, a header, and the object."))
        #expect(isWrapped("curl 需要 -X PUT、一个请求头，以及 -d 后面的对象。"))
    }

    @Test(
        "if a pod is missing, only the first goal about that pod is reported",
        arguments: ["`kubectl exec web -- ls` shows a", "pod/web has {.spec.nodeName} = a"])
    func missingObject(second: String) throws {
        var parser = StepParser(name: "a", line: 1, file: "lab.md")
        for goal in ["pod/web is Running", second] { try parser.take("goal: " + goal, 1) }
        let console = try RealLab.console(try RealLab.lab("11-deployment"))
        let goals = OpenGoals(parser.step, facts: [], in: console, Texts(.english))
        #expect(goals.sentences.count == 1 && goals.reached == 0, "\(goals.sentences)")
    }

    @Test("an error in a manifest is explained with its line number", arguments: changes)
    func manifests(_ from: String, _ to: String, _ error: String, _ says: [String]) {
        let own = Self.manifest.replacing(from, with: to)
        let command = Transcript.Command(
            prompt: Self.host, input: ["kubectl create -f dow.yaml"],
            output: ["pod/downward created"])
        let attempt = CommandRun(
            typed: command, output: error.isEmpty ? [] : [error],
            labFiles: ["dow.yaml": Self.manifest], file: { $0 == "dow.yaml" ? own : nil })
        let reasons = ErrorReader(attempt).reasons
        let differences = ManifestComparison(own, Self.manifest, file: "dow.yaml").reasons
        let sentences = (reasons + differences).map { Texts(.english).sentence($0) }
        #expect(Array(sentences.prefix(says.count)) == says)
        #expect(sentences.isEmpty == says.isEmpty, "\(sentences)")
    }

    @Test("the order of named list items is ignored when manifests are compared")
    func order() {
        let one = "env:\n- name: A\n  value: x\n- name: B\n  value: y"
        let two = "env:\n  - name: B\n    value: y\n  - name: A\n    value: x"
        #expect(ManifestComparison(one, two, file: "x").reasons.isEmpty)
        let three = "env:\n- name: B\n  value: y\n- name: A\n  value: z"
        #expect(
            ManifestComparison(three, one, file: "x").reasons == [
                .manifestValue(file: "x", line: 5, path: "env[1].value", found: "z", expected: "x")
            ])
    }

    @Test(
        "a manifest that is not valid YAML gets an explanation",
        arguments: [
            "", "-", "- - -", ":\n: :\n-:", "a: |\n\tb\n", "---\n---", "\"", "a:\n- b\n-c",
            "\u{0}é: ü",
        ])
    func garbage(_ text: String) {
        let reasons =
            ManifestComparison(text, Self.manifest, file: "x").reasons
            + ManifestComparison(Self.manifest, text, file: "x").reasons
        #expect(!reasons.isEmpty)
    }
}
