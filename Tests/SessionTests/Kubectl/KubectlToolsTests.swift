import TestSupport
import Userland
import Foundation
import Session
import Simulation
import Testing

/// A learner's prompt at pace instant.
///
/// The texts are what kubectl 1.33 printed when the same lines were typed against `kubarium serve`.
private struct Prompt {
    let session: LearnerSession
    let console: SessionConsole

    init() throws {
        session = try LearnerSession(
            LearnerSession.Configuration(simulation: Simulation(seed: 5)))
        console = SessionConsole(session)
    }

    /// Types a line and returns its output. The random number in a temporary file's name is masked.
    @discardableResult
    func type(_ line: String, at terminal: String = "") -> String {
        let result = console.run(
            ConsoleCommand(
                terminal: terminal, input: line.split(separator: "\n").map(String.init)))
        return result.output.map { $0.replacing(/edit-\d+/, with: "edit-N") }
            .joined(separator: "\n")
    }

    func exitCode(_ line: String) -> Int? { console.run(ConsoleCommand(input: [line])).exitCode }
}

@Suite("kubectl edit", .contained)
struct EditTests {
    private static func prompt() throws -> Prompt {
        let prompt = try Prompt()
        prompt.type("kubectl create cm web --from-literal=a=1")
        return prompt
    }

    @Test("a scripted editor changes the object")
    func script() throws {
        let prompt = try Self.prompt()
        #expect(
            prompt.type(#"KUBE_EDITOR="sed -i 's/a: .*/a: b/'" kubectl edit cm web"#)
                == "configmap/web edited")
        #expect(prompt.type("kubectl get cm web -o jsonpath='{.data.a}'") == "b")
        #expect(
            prompt.type(#"EDITOR="sed -i 's/a: b/a: c/'" kubectl edit cm web --output-patch"#)
                == "Patch: {\"data\":{\"a\":\"c\"}}\nconfigmap/web edited")
    }

    @Test("the file has kubectl's header and the object without managed fields")
    func header() throws {
        let prompt = try Self.prompt()
        let shown = prompt.type("KUBE_EDITOR=cat kubectl edit cm web").split(separator: "\n")
        #expect(
            shown.prefix(9) == [
                "# Please edit the object below. Lines beginning with a '#' will be ignored,",
                "# and an empty file will abort the edit. If an error occurs while saving this file will be",
                "# reopened with the relevant failures.", "#", "apiVersion: v1", "data:",
                "  a: \"1\"", "kind: ConfigMap", "metadata:",
            ])
        #expect(shown.last == "Edit cancelled, no changes made.")
        #expect(!shown.contains { $0.contains("managedFields") })
        let list = prompt.type("KUBE_EDITOR=cat kubectl edit cm/web svc/kubernetes")
        #expect(list.contains("\nitems:\n- apiVersion: v1\n"))
        #expect(prompt.type("ls /tmp") == "")
    }

    @Test("an edit that the server rejects is reopened, and saved to a file if the user gives up")
    func invalid() throws {
        let prompt = try Self.prompt()
        prompt.type("kubectl create deploy front --image=nginx")
        let edit = #"KUBE_EDITOR="sed -i 's/app: front/app: back/'" kubectl edit deploy front"#
        #expect(
            prompt.type(edit) == """
                error: deployments.apps "front" is invalid
                A copy of your changes has been stored to "/tmp/kubectl-edit-N.yaml"
                error: Edit cancelled, no valid changes were saved.
                """)
        #expect(prompt.exitCode(edit) == 1)
        #expect(
            prompt.type("head -7 /tmp/kubectl-edit-*.yaml | grep '^# [d*]' | sort -u") == """
                # * spec.selector: Invalid value: {"matchLabels":{"app":"back"}}: field is immutable
                # deployments.apps "front" was not valid:
                """)
    }

    @Test("changing the object's name is refused, and an invalid file gets an error comment")
    func identity() throws {
        let prompt = try Self.prompt()
        #expect(
            prompt.type(#"KUBE_EDITOR="sed -i 's/name: web/name: x/'" kubectl edit cm web"#) == """
                A copy of your changes has been stored to "/tmp/kubectl-edit-N.yaml"
                error: At least one of apiVersion, kind and name was changed
                """)
        prompt.type("rm /tmp/*")
        prompt.type(#"KUBE_EDITOR="sed -i /^kind/d" kubectl edit cm web"#)
        #expect(
            prompt.type("grep -h '^# [*]' /tmp/*.yaml")
                == "# * <nil>: Invalid value: \"The edited file failed validation\": kind not set")
    }

    @Test("a failing or missing editor is named in the error")
    func editors() throws {
        let prompt = try Self.prompt()
        #expect(
            prompt.type("KUBE_EDITOR=false kubectl edit cm web")
                == "error: there was a problem with the editor \"false\"")
        #expect(
            prompt.type("KUBE_EDITOR=nosuch kubectl edit cm web")
                == "error: unable to launch the editor \"nosuch\"")
    }

    @Test("vi is the learner's own editor, and its text is part of the recording")
    func learnersEditor() throws {
        let prompt = try Self.prompt()
        #expect(prompt.type("kubectl edit cm web").hasPrefix("vi: there is no screen to edit on"))
        prompt.session.editor.use { request in
            Array(
                String(decoding: request.contents ?? [], as: UTF8.self).replacing(
                    "a: \"1\"", with: "a: z"
                ).utf8)
        }
        #expect(prompt.type("kubectl edit cm web") == "configmap/web edited")
        let again = try Prompt()
        again.session.replay(prompt.session.inputLog, until: prompt.session.simulation.now)
        #expect(again.type("kubectl get cm web -o jsonpath='{.data.a}'") == "z")
    }

    @Test("create --edit shows each object before it is made")
    func create() throws {
        let prompt = try Self.prompt()
        prompt.type("kubectl create cm two --from-literal=q=1 --dry-run=client -o yaml > two.yaml")
        #expect(
            prompt.type(#"KUBE_EDITOR="sed -i 's/q: .*/q: k/'" kubectl create --edit -f two.yaml"#)
                == "configmap/two created")
        #expect(prompt.type("kubectl get cm two -o jsonpath='{.data.q}'") == "k")
        #expect(
            prompt.type("KUBE_EDITOR=true kubectl create --edit -f two.yaml")
                == "Edit cancelled, no changes made.")
    }
}

@Suite("kubectl cp", .contained)
struct CopyTests {
    private static func prompt() throws -> Prompt {
        let prompt = try Prompt()
        prompt.type("kubectl run web --image=nginx")
        prompt.type("kubectl wait --for=condition=Ready pod/web")
        prompt.type("mkdir -p d/e; echo hello > a.txt; echo x > d/x; echo y > d/e/y; ln -s x d/l")
        return prompt
    }

    @Test("files and folders are copied into a pod, under a new name or into an existing folder")
    func upload() throws {
        let prompt = try Self.prompt()
        for line in [
            "kubectl cp a.txt web:/tmp/", "kubectl cp a.txt web:/tmp/b.txt",
            "kubectl cp d web:/tmp/dd", "kubectl cp d/ default/web:/tmp",
        ] { #expect(prompt.type(line) == "") }
        #expect(
            prompt.type("kubectl exec web -- find /tmp -type f").split(separator: "\n").sorted()
                == [
                    "/tmp/a.txt", "/tmp/b.txt", "/tmp/d/e/y", "/tmp/d/x", "/tmp/dd/e/y",
                    "/tmp/dd/x",
                ])
        #expect(prompt.type("kubectl exec web -- cat /tmp/b.txt") == "hello")
        #expect(prompt.type("kubectl exec web -- readlink /tmp/dd/l") == "x")
    }

    @Test("a source that ends in /. stands for its contents, in both directions")
    func contents() throws {
        let prompt = try Self.prompt()
        prompt.type("rm d/l")
        // Each case has the source, a suffix for the existing target folder, and the resulting path of `x`.
        let copies = [
            ("d/.", "", "x"), ("d/./", "/", "x"), ("d/.", "/.", "x"), ("d/.", "/new", "new/x"),
            ("d/", "", "d/x"), ("d", "/.", "d/x"), ("./d", "/", "d/x"), ("d/", "/new/", "new/x"),
        ]
        for (index, (source, suffix, place)) in copies.enumerated() {
            prompt.type("kubectl exec web -- mkdir /tmp/\(index)")
            #expect(prompt.type("kubectl cp \(source) web:/tmp/\(index)\(suffix)") == "")
            #expect(
                prompt.type("kubectl exec web -- find /tmp/\(index) -name x")
                    == "/tmp/\(index)/\(place)", "\(source) \(suffix)")
        }
        // Copying a folder out of a container always copies its contents.
        for (index, suffix) in ["", "/", "/.", "/./"].enumerated() {
            prompt.type("mkdir out\(index); kubectl cp web:tmp/0\(suffix) out\(index)/")
            #expect(prompt.type("find out\(index) -name x") == "out\(index)/x", "\(suffix)")
        }
    }

    @Test("files and folders are copied out of a pod, and links are skipped")
    func download() throws {
        let prompt = try Self.prompt()
        prompt.type("kubectl cp d web:/tmp/d")
        #expect(
            prompt.type("kubectl cp web:/tmp/d out").split(separator: "\n") == [
                "tar: Removing leading `/' from member names",
                "warning: skipping symlink: \"out/l\" -> \"x\" (consider using \"kubectl exec -n \"\""
                    + " \"web\" -- tar cf - \"/tmp/d\" | tar xf -\")",
            ])
        #expect(prompt.type("cat out/x out/e/y") == "x\ny")
        #expect(prompt.type("kubectl cp web:tmp/d/x n/x --retries=2") == "")
        #expect(prompt.type("cat n/x") == "x")
    }

    /// Invalid arguments, and the error message for each.
    private static let refusals: [(words: String, text: String)] = [
        ("a.txt", "error: source and destination are required"),
        ("a.txt b.txt", "error: one of src or dest must be a remote file specification"),
        ("web:/a web:/b", "error: one of src or dest must be a local file specification"),
        ("nofile web:/b", "error: nofile doesn't exist in local filesystem"),
        ("a.txt web:", "error: filepath can not be empty"),
        (
            "a/b/c:/x q",
            "error: filespec must match the canonical format: [[namespace/]pod:]file/path"
        ),
        ("a.txt nopod:/x", "Error from server (NotFound): pods \"nopod\" not found"),
        (
            "a.txt web:/x -c zz",
            "Error from server (BadRequest): container zz is not valid for pod web"
        ),
        (
            "a.txt web:/nodir/b.txt",
            """
            tar: /nodir: Cannot open: No such file or directory
            tar: Error is not recoverable: exiting now
            command terminated with exit code 2
            """
        ),
        (
            "web:/etc/hostname .",
            "tar: Removing leading `/' from member names\nerror: open .: is a directory"
        ),
    ]

    @Test("kubectl cp's errors have upstream's wording")
    func refused() throws {
        let prompt = try Self.prompt()
        for (words, text) in Self.refusals { #expect(prompt.type("kubectl cp \(words)") == text) }
    }

    @Test("copying fails with a message if the container has no tar")
    func withoutTar() throws {
        let prompt = try Self.prompt()
        prompt.type("kubectl run bare --image=registry.k8s.io/pause:3.9")
        prompt.type("kubectl wait --for=condition=Ready pod/bare")
        let shown = prompt.type("kubectl cp a.txt bare:/x")
        #expect(
            shown.hasPrefix(
                "error: Internal error occurred: Internal error occurred: error executing"))
        #expect(shown.contains("exec: \"tar\": executable file not found in $PATH"))
    }
}

@Suite("kubectl port-forward", .contained)
struct PortForwardTests {
    private static func prompt() throws -> Prompt {
        let prompt = try Prompt()
        prompt.type("kubectl create deploy web --image=nginx --port=80")
        prompt.type("kubectl expose deploy web --port=8000 --target-port=80")
        prompt.type("kubectl rollout status deploy web")
        return prompt
    }

    @Test("port-forward lets curl in another terminal reach the pod until Ctrl-C")
    func terminals() throws {
        let prompt = try Self.prompt()
        let session = prompt.session
        let terminal = session.terminal("forward")
        _ = terminal.takeOutput()
        session.feed(.line("kubectl port-forward deploy/web 8080:80"), to: "forward")
        session.advance(until: { false }, limit: .seconds(2))
        #expect(prompt.type("curl -s localhost:8080").contains("Welcome to nginx!"))
        #expect(
            String(decoding: terminal.takeOutput(), as: UTF8.self)
                == "Forwarding from 127.0.0.1:8080 -> 80\nHandling connection for 8080\n")
        session.feed(.interrupt, to: "forward")
        session.advance(until: { terminal.isWaiting }, limit: .seconds(5))
        #expect(terminal.isWaiting)
        #expect(prompt.type("curl -s localhost:8080; echo $?") == "7")
    }

    @Test("port-forward works in the background, for a Service and with several ports")
    func background() throws {
        let prompt = try Self.prompt()
        prompt.type("kubectl port-forward svc/web 8000 9000:8000 > log 2>&1 &")
        #expect(prompt.type("curl -s localhost:8000").contains("Welcome to nginx!"))
        #expect(prompt.type("curl -s localhost:9000").contains("Welcome to nginx!"))
        #expect(
            prompt.type("cat log") == """
                Forwarding from 127.0.0.1:8000 -> 80
                Forwarding from 127.0.0.1:9000 -> 80
                Handling connection for 8000
                Handling connection for 9000
                """)
        #expect(
            prompt.type("kubectl port-forward svc/web 8000 --address=127.0.0.1") == """
                Unable to listen on port 8000: Listeners failed to create with the following errors: \
                [unable to create listener: Error listen tcp4 127.0.0.1:8000: bind: address already in use]
                error: unable to listen on any of the requested ports: [{8000 80}]
                """)
    }

    @Test("port-forward exits after a connection to a port on which nothing listens")
    func lost() throws {
        let prompt = try Self.prompt()
        prompt.type("kubectl port-forward deploy/web 8080:81 > log 2>&1 &")
        prompt.type("curl -s localhost:8080")
        let lines = prompt.type("cat log").split(separator: "\n")
        #expect(lines.count == 4)
        #expect(lines.last == "error: lost connection to pod")
        #expect(
            lines[2].contains(
                #/^E\d{4} [\d:.]{15} +\d+ portforward.go:424\] "Unhandled Error" err="an error occurred forwarding 8080 -> 81: error forwarding port 81 to pod /#
            ))
    }

    /// Invalid arguments, and the error message for each.
    private static let refusals: [(words: String, text: String)] = [
        (
            "deploy/web",
            """
            error: TYPE/NAME and list of ports are required for port-forward
            See 'kubectl port-forward -h' for help and examples
            """
        ),
        ("deploy/web 0", "error: remote port must be > 0"),
        (
            "deploy/web 99999",
            "error: error parsing local port '99999': strconv.ParseUint: parsing \"99999\": value out of range"
        ),
        ("svc/web 80:80", "error: Service web does not have a service port 80"),
        ("svc/web 80:foo", "error: Service 'web' does not have a named port 'foo'"),
        ("deploy/web 80 --address=foo", "error: foo is not a valid IP"),
        ("nopod 80", "Error from server (NotFound): pods \"nopod\" not found"),
        (
            "cm/kube-root-ca.crt 80",
            "error: cannot attach to *v1.ConfigMap: selector for *v1.ConfigMap not implemented"
        ),
    ]

    @Test("port-forward's errors have upstream's wording")
    func refused() throws {
        let prompt = try Self.prompt()
        for (words, text) in Self.refusals {
            #expect(prompt.type("kubectl port-forward \(words)") == text)
        }
    }
}

@Suite("kubectl describe", .contained)
struct DescriptionTests {
    /// A command and what the real kubectl printed for the objects of testdata/describe.yaml.
    private struct Recording {
        var command: String
        var lines: [String]
    }

    private static let folder = testData

    private static func recordings() throws -> [Recording] {
        let text = try String(
            contentsOf: folder.appendingPathComponent("describe.txt"), encoding: .utf8)
        var recordings: [Recording] = []
        for line in text.split(separator: "\n", omittingEmptySubsequences: false).dropLast() {
            if line.hasPrefix("$ ") {
                recordings.append(Recording(command: String(line.dropFirst(2)), lines: []))
            } else {
                recordings[recordings.count - 1].lines.append(String(line))
            }
        }
        return recordings
    }

    @Test("kinds with their own describer are printed as the real kubectl prints them")
    func layouts() throws {
        let prompt = try Prompt()
        let manifest = try Data(
            contentsOf: Self.folder.appendingPathComponent("describe.yaml"))
        prompt.session.feed(.file(path: "/root/all.yaml", contents: Array(manifest)), to: "")
        prompt.type("kubectl create -f all.yaml")
        /// Drops the timestamps, which depend on the day of the recording.
        func timeless(_ lines: [String]) -> [String] {
            lines.filter { !$0.hasPrefix("Created on:") && !$0.hasPrefix("CreationTimestamp:") }
        }
        for recording in try Self.recordings() {
            let shown = prompt.type(recording.command)
                .split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
            #expect(timeless(shown) == timeless(recording.lines), "\(recording.command)")
        }
    }
}

@Suite("kubectl set env", .contained)
struct SetEnvironmentTests {
    @Test("kubectl set env takes variables from the keys of a ConfigMap or a Secret")
    func references() throws {
        let prompt = try Prompt()
        prompt.type("kubectl create cm conf --from-literal=b.x=1 --from-literal=Z=3")
        prompt.type("kubectl create secret generic sec --from-literal=pw=1")
        prompt.type("kubectl create deploy web --image=nginx")
        #expect(
            prompt.type("kubectl set env --from=configmap/conf deploy/web X=1") == """
                Warning: key b.x transferred to B_X
                deployment.apps/web env updated
                """)
        prompt.type("kubectl set env --from=secret/sec --prefix=MY_ deploy/web")
        #expect(
            prompt.type("kubectl set env deploy/web --list") == """
                # Deployment web, container nginx
                X=1
                # Z from configmap conf, key Z
                # B_X from configmap conf, key b.x
                # MY_PW from secret sec, key pw
                """)
        #expect(prompt.type("kubectl set env deploy/web --list --resolve").hasSuffix("\nMY_PW=1"))
        #expect(
            prompt.type("kubectl set env --from=svc/kubernetes deploy/web")
                == "error: unsupported resource specified in --from")
    }
}

@Suite("kubectl config", .contained)
struct ConfigEntryTests {
    @Test("a user and a context are made, used, renamed and deleted")
    func entries() throws {
        let prompt = try Prompt()
        let lines: [(String, String)] = [
            ("set-credentials cem --token=abc", "User \"cem\" set."),
            (
                "set-cluster two --server=https://1.2.3.4:6443 --insecure-skip-tls-verify",
                "Cluster \"two\" set."
            ),
            ("set-context cem --cluster=kubernetes --user=cem", "Context \"cem\" created."),
            ("set-context cem --namespace=dev", "Context \"cem\" modified."),
            ("get-users", "NAME\ncem\nkubernetes-admin"),
            ("rename-context cem c", "Context \"cem\" renamed to \"c\"."),
            ("use-context c", "Switched to context \"c\"."),
            ("set contexts.c.namespace shop", "Property \"contexts.c.namespace\" set."),
            ("unset users.cem.token", "Property \"users.cem.token\" unset."),
            (
                "delete-context c",
                """
                warning: this removed your active context, use "kubectl config use-context" to \
                select a different one
                deleted context c from /root/.kube/config
                """
            ),
            ("delete-cluster nix", "error: cannot delete cluster nix, not in /root/.kube/config"),
            ("delete-user cem", "deleted user cem from /root/.kube/config"),
        ]
        for (words, text) in lines { #expect(prompt.type("kubectl config \(words)") == text) }
    }

    @Test("kubectl config can reference certificate files, embed them, and flatten them")
    func certificates() throws {
        let prompt = try Prompt()
        prompt.type("echo CERT > ann.crt; echo KEY > ann.key")
        let files = "--client-certificate=ann.crt --client-key=ann.key"
        prompt.type("kubectl config set-credentials ann \(files)")
        prompt.type("kubectl config set-credentials bea \(files) --embed-certs")
        let shown = prompt.type("kubectl config view --raw")
        #expect(
            shown.contains("    client-certificate: /root/ann.crt\n    client-key: /root/ann.key"))
        #expect(
            shown.contains("    client-certificate-data: Q0VSVAo=\n    client-key-data: S0VZCg=="))
        #expect(!prompt.type("kubectl config view --flatten").contains("ann.crt"))
    }
}

@Suite("Requests through the service proxy", .contained)
struct ServiceProxyTests {
    @Test("the service proxy finds a port only by its name or its number")
    func ports() throws {
        let prompt = try Prompt()
        prompt.type("kubectl run web --image=nginx --labels=app=web")
        prompt.type("kubectl create service clusterip web --tcp=8000:80")
        prompt.type("kubectl wait --for=condition=Ready pod/web")
        let welcome = "Welcome to nginx!"
        for (name, answer) in [
            ("web:8000", welcome), ("web:8000-80", welcome), ("http:web:8000", welcome),
            ("web", "no endpoints available for service \"web\""),
            ("web:81", "no service port 81 found for service \"web\""),
        ] {
            let path = "/api/v1/namespaces/default/services/\(name)/proxy/"
            #expect(prompt.type("kubectl get --raw \(path)").contains(answer), "\(name)")
        }
    }
}

@Suite("kubectl exec -it", .contained)
struct ExecTests {
    @Test("the output of kubectl exec -it can be piped and redirected")
    func redirected() throws {
        let prompt = try Prompt()
        prompt.type("kubectl run b --image=busybox -- sleep 10000")
        prompt.type("kubectl wait pod b --for=condition=Ready")
        #expect(prompt.type("kubectl exec -it b -- env | grep HOSTNAME") == "HOSTNAME=b")
        #expect(prompt.type("kubectl exec -it b -- env > f.txt") == "")
        #expect(prompt.type("grep -c HOSTNAME f.txt") == "1")
        #expect(prompt.type("kubectl exec -it b -- yes | head -n 2") == "y\ny")
        #expect(
            prompt.type("echo hello | kubectl exec -it b -- cat")
                == "Unable to use a TTY - input is not a terminal or the right kind of file\nhello")
    }
}

@Suite("Checking a condition", .contained)
struct LookTests {
    @Test("checking a condition does not use up a process ID")
    func numbers() throws {
        let prompt = try Prompt()
        let before = prompt.type("sleep 99 &")
        let state = try #require(StateCondition(parsing: "`ps | grep sleep` shows sleep 99"))
        #expect(prompt.console.holds(state) == .holds)
        #expect(before.hasPrefix("[1] "))
        let number = try #require(Int(before.dropFirst(4)))
        #expect(prompt.type("sleep 98 &") == "[2] \(number + 1)")
    }
}

@Suite("kubectl's generators", .contained)
struct DryRunTests {
    /// `Scripts/record/dry-runs.py` has typed the same lines into the real kubectl.
    @Test("each dry run prints what the real kubectl prints")
    func recorded() throws {
        let prompt = try Prompt()
        let exchanges = try Recordings.exchanges(in: "80-dry-runs.txt")
        #expect(exchanges.count > 300)
        for exchange in exchanges {
            let wanted = exchange.output.replacing("[stderr]\n", with: "")
            let printed = prompt.type("{ \(exchange.command); } 2> errors; cat errors")
            #expect(
                printed.split(separator: "\n") == wanted.split(separator: "\n"),
                "\(exchange.command)")
        }
    }
}

@Suite("kubectl in a pod", .contained)
struct InClusterTests {
    /// A pod whose token is valid for ten minutes, and is replaced after eight.
    private static let pod = """
        kubectl create -f - <<EOF
        apiVersion: v1
        kind: Pod
        metadata: {name: client}
        spec:
          containers:
          - name: proxy
            image: luksa/kubectl-proxy:1.6.2
            command: [/kubectl, proxy]
            volumeMounts: [{name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]
          - {name: main, image: curlimages/curl, command: [sleep, "9999"]}
          volumes:
          - name: account
            projected:
              sources:
              - serviceAccountToken: {path: token, expirationSeconds: 600}
              - configMap: {name: kube-root-ca.crt}
        EOF
        """

    @Test("kubectl proxy sends the token that the kubelet has renewed")
    func renewedToken() throws {
        let prompt = try Prompt()
        prompt.type(Self.pod)
        prompt.type("sleep 900")
        let curl = "curl -s -o /dev/null -w '%{http_code}' localhost:8001/api"
        #expect(prompt.type("kubectl exec client -c main -- " + curl) == "200")
    }
}
