import API
import Simulation
import TestSupport
import Testing

@testable import Kubectl

/// Commands that people reach for when something has gone wrong.
@Suite("kubectl's commands for repairs", .contained)
struct RepairTests {
    let simulation = Simulation(seed: 1)

    /// Runs a command line. Returns its output, and the changes that it requested from the server.
    private func run(
        _ line: String, files: MemoryFiles = MemoryFiles(), _ answers: [String: Value]
    ) throws -> (printed: Printed, changes: [String], bodies: [Value]) {
        let server = FakeServer(simulation)
        for (request, body) in answers { server.answer(request, body) }
        let printed = try kubectl(shellWords(line), simulation, server, files: files)
        let changes = server.requests.value.filter { $0.method != "GET" }
        let bodies = changes.map { request -> Value in
            guard case .value(let body) = request.body else { return .null }
            return body
        }
        return (printed, changes.map { "\($0.method) \($0.path)" }, bodies)
    }

    // MARK: - Rollouts

    private static let sets = "/apis/apps/v1/namespaces/default/daemonsets"
    private static func template(_ image: String) -> Value {
        ["metadata": ["labels": ["a": "b"]], "spec": ["containers": [["image": .string(image)]]]]
    }
    private static func revision(_ number: Int, _ image: String, of uid: String = "u") -> Value {
        var template = template(image)
        template["$patch"] = "replace"
        return [
            "metadata": [
                "name": .string("r\(number)"),
                "ownerReferences": [["uid": .string(uid), "controller": true]],
            ],
            "revision": .int(Int64(number)), "data": ["spec": ["template": template]],
        ]
    }
    private static let rollout: [String: Value] = [
        "GET \(sets)/d": [
            "metadata": ["name": "d", "uid": "u"],
            "spec": ["selector": ["matchLabels": ["a": "b"]], "template": template("three")],
        ],
        "GET /apis/apps/v1/namespaces/default/controllerrevisions": [
            "items": [
                revision(3, "three"), revision(1, "one"), revision(2, "two"),
                revision(9, "nine", of: "other"),
            ]
        ],
        "PATCH \(sets)/d": ["metadata": ["name": "d"]],
    ]

    @Test("`rollout history` lists the controller revisions of a DaemonSet")
    func history() throws {
        let (printed, _, _) = try run("rollout history ds/d", Self.rollout)
        #expect(
            printed.output == """
                daemonset.apps/d 
                REVISION  CHANGE-CAUSE
                1         <none>
                2         <none>
                3         <none>


                """)
    }

    @Test("rollout status fails for a kind that has no rollouts")
    func noStatus() throws {
        let pod: Value = ["kind": "Pod", "metadata": ["name": "p"]]
        let (printed, _, _) = try run(
            "rollout status pod/p", ["GET /api/v1/namespaces/default/pods/p": pod])
        #expect(printed.error == "error: no status viewer has been implemented for Pod\n")
    }

    @Test("rollout undo restores the previous template, or the requested revision")
    func undo() throws {
        let (printed, changes, bodies) = try run("rollout undo ds/d", Self.rollout)
        #expect(printed.output == "daemonset.apps/d rolled back\n")
        #expect(changes == ["PATCH \(Self.sets)/d"])
        #expect(bodies.first?.array?.first?["value"] == Self.template("two"))
        let same = try run("rollout undo ds/d --to-revision=3", Self.rollout)
        #expect(same.printed.output.contains("skipped rollback (current template already matches"))
        #expect(same.changes == [])
        let never = try run("rollout undo ds/d --to-revision=7", Self.rollout).printed
        #expect(never.error == "error: unable to find specified revision 7 in history\n")
    }

    // MARK: - Debugging

    private static let pods = "/api/v1/namespaces/default/pods"
    private static let pod: [String: Value] = [
        "GET \(pods)/web": [
            "metadata": ["name": "web", "labels": ["app": "web"]],
            "spec": [
                "nodeName": "n1",
                "containers": [
                    ["name": "main", "image": "nginx", "args": ["x"], "livenessProbe": [:]]
                ],
            ],
        ],
        "GET /api/v1/nodes/n1": ["metadata": ["name": "n1"]],
        "PATCH \(pods)/web/ephemeralcontainers": ["metadata": ["name": "web"]],
        "POST \(pods)": ["metadata": ["name": "copy"]],
    ]

    @Test("debug adds a container to a pod that runs")
    func ephemeral() throws {
        let (printed, changes, bodies) = try run(
            "debug web --image=busybox -c shell -- sleep 9", Self.pod)
        #expect(printed == Printed(output: "", error: "", code: 0))
        #expect(changes == ["PATCH \(Self.pods)/web/ephemeralcontainers"])
        #expect(
            bodies == [
                [
                    "spec": [
                        "$setElementOrder/ephemeralContainers": [["name": "shell"]],
                        "ephemeralContainers": [
                            [
                                "name": "shell", "image": "busybox", "command": ["sleep", "9"],
                                "terminationMessagePolicy": "File",
                                "securityContext": ["capabilities": ["add": ["SYS_PTRACE"]]],
                            ]
                        ],
                    ]
                ]
            ])
    }

    @Test("debug --copy-to replaces the command, and drops the node, labels and probes")
    func copy() throws {
        let (printed, _, bodies) = try run(
            "debug web --copy-to=copy --container=main -- sleep 9", Self.pod)
        #expect(printed.code == 0)
        let copy = try #require(bodies.first)
        #expect(copy["metadata"] == ["name": "copy"])
        #expect(copy["spec"]["nodeName"] == nil)
        let main = copy["spec"]["containers"].array?.first
        #expect(main["image"].string == "nginx")
        #expect(main["command"] == ["sleep", "9"])
        #expect(main["args"] == nil && main["livenessProbe"] == nil)
    }

    @Test("a node debugging pod mounts the node's root folder, and tolerates all taints")
    func node() throws {
        let (printed, _, bodies) = try run("debug node/n1 --image=busybox", Self.pod)
        #expect(printed.output.hasPrefix("Creating debugging pod node-debugger-n1-"))
        let spec = try #require(bodies.first?["spec"])
        #expect(spec["nodeName"].string == "n1" && spec["hostPID"].bool == true)
        #expect(spec["tolerations"] == [["operator": "Exists"]])
        #expect(spec["volumes"].array?.first?["hostPath"]["path"].string == "/")
    }

    // MARK: - Certificates and pruning

    @Test("a certificate request is approved only once, and cannot be approved after a denial")
    func certificates() throws {
        let path = "/apis/certificates.k8s.io/v1/certificatesigningrequests/c"
        func answers(_ type: String?) -> [String: Value] {
            let conditions = type.map { [Value.object(Object([("type", .string($0))]))] } ?? []
            let object: Value = [
                "metadata": ["name": "c"], "status": ["conditions": .array(conditions)],
            ]
            return ["GET \(path)": object, "PUT \(path)/approval": object]
        }
        let fresh = try run("certificate approve c", answers(nil))
        #expect(
            fresh.printed.output
                == "certificatesigningrequest.certificates.k8s.io/c approved\n")
        #expect(fresh.changes == ["PUT \(path)/approval"])
        #expect(try run("certificate approve c", answers("Approved")).changes == [])
        let denied = try run("certificate approve c", answers("Denied"))
        #expect(
            denied.printed.error
                == "error: certificate signing request \"c\" is already Denied\n")
    }

    @Test("apply --prune deletes applied objects that are no longer in the files")
    func prune() throws {
        let maps = "/api/v1/namespaces/default/configmaps"
        func map(_ name: String, applied: Bool = true) -> Value {
            let annotation = LastApplied.annotation
            let annotations = applied ? Object([(annotation, "{}")]) : Object()
            return [
                "apiVersion": "v1", "kind": "ConfigMap",
                "metadata": ["name": .string(name), "annotations": .object(annotations)],
            ]
        }
        var files = MemoryFiles()
        files.contents["/root/kept.yaml"] = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: kept, namespace: default}
            """
        let (printed, changes, _) = try run(
            "apply -f kept.yaml --prune --all --prune-allowlist=core/v1/ConfigMap", files: files,
            [
                "GET \(maps)/kept": map("kept"), "PATCH \(maps)/kept": map("kept"),
                "GET \(maps)": ["items": [map("kept"), map("gone"), map("made", applied: false)]],
                "DELETE \(maps)/gone": ["kind": "Status", "status": "Success"],
            ])
        #expect(printed.error == "")
        #expect(printed.output.hasSuffix("configmap/gone pruned\n"))
        #expect(changes.last == "DELETE \(maps)/gone")
        #expect(!changes.contains("DELETE \(maps)/made"))
    }
}
