import LabTestSupport
import Labs
import TestSupport
import Testing
import Tutor

@Suite("Work done ahead, and lines with several commands", .contained)
struct WorkAheadTests {
    private static let tea = "kubectl create configmap tea --from-literal=price=12"
    private static let uid = "kubectl get namespace default -o jsonpath={.metadata.uid}"
    private static let findsUID = "goal: find ${namespace/default .metadata.uid}"
    private static let listsNodes = "goal: did request verb=list resource=nodes"

    /// Three steps, some commands, and the step that is open after them.
    private static let cases: [([String], [String], String?)] = [
        (
            [findsUID, listsNodes, "goal: did request verb=list resource=pods"],
            [uid, "kubectl get nodes | wc -l", "kubectl get pods"], nil
        ),
        (
            [
                "goal: configmap/tea is there", "goal: did change sets=metadata.labels.hot=yes",
                "goal: did change sets=metadata.labels.green=yes",
            ],
            [tea, "kubectl label configmap tea hot=yes", "kubectl label configmap tea green=yes"],
            nil
        ),
        (
            [
                "goal: did request verb=create resource=configmaps",
                "goal: find 12\nfrom: did request verb=get resource=configmaps", listsNodes,
            ],
            [tea, "kubectl get configmap tea -o yaml > a", "grep price a"], "s3"
        ),
        // A step is done even if a later command ends the required state. A guard applies only once its step is open.
        (
            [
                "goal: configmap/tea has {.data.price} = 12",
                "goal: find ${configmap/tea .metadata.resourceVersion}\nkeep: ${configmap/tea .metadata.uid}\nnever: did change verb=deleted",
                "goal: configmap/tea is gone",
            ],
            [tea, "kubectl get configmap tea -o yaml", "kubectl delete configmap tea"], nil
        ),
        (
            ["goal: configmap/tea is there\nthen: did request resource=nodes", findsUID, findsUID],
            ["kubectl get nodes", tea], "s1"
        ),
        // One command finishes only one step, but typing the command twice finishes two steps.
        ([listsNodes, listsNodes, listsNodes], ["kubectl get nodes", "kubectl get nodes"], "s3"),
        ([listsNodes, listsNodes, listsNodes], ["kubectl get nodes", "true"], "s2"),
        // The listing does not count for step 2, because it shows the cluster before step 1's change.
        (
            ["goal: configmap/tea is there", listsNodes, findsUID], ["kubectl get nodes", tea], "s2"
        ),
        // The value counts because the cluster has returned it, although the learner put it there.
        (
            [listsNodes, "goal: find 8192", findsUID],
            [
                "kubectl get nodes", "kubectl label namespace default n=8192",
                "kubectl get namespace default -L n",
            ], "s3"
        ),
        // The value does not count, because `echo` only repeats what the learner has typed.
        (
            [listsNodes, "goal: find 8192", findsUID], ["echo -n 8192 ''", "kubectl get nodes"],
            "s2"
        ),
    ]

    @Test(
        "commands finish the same steps whether they are typed on one line or on separate lines",
        arguments: cases.indices, ["\n", "; ", " && "])
    func joined(_ index: Int, _ separator: String) throws {
        let (steps, commands, expected) = Self.cases[index]
        let open = try OpenLab(steps[0], steps[1], steps[2])
        for line in commands.joined(separator: separator).split(separator: "\n") {
            open.window.type(String(line))
        }
        #expect(open.step == expected)
        #expect(open.points == (["s1", "s2", "s3"].firstIndex { $0 == expected } ?? 3))
    }

    @Test("a script in a pipeline counts for only one step, even if its commands fit two steps")
    func oneCommand() throws {
        let open = try OpenLab(Self.listsNodes, Self.findsUID)
        open.window.type("sh -c 'kubectl get nodes; \(Self.uid)' | cat")
        #expect(open.step == "s2")
    }

    @Test(
        "output that a later step needs is kept while the open step waits for the cluster",
        arguments: ["sleep 30", "clock advance 30s"])
    func waiting(_ wait: String) throws {
        let open = try OpenLab("goal: pod/web is Running", Self.listsNodes)
        open.window.type("kubectl run web --image=nginx", "kubectl get nodes")
        #expect(open.step == "s1")
        open.window.type(wait)
        #expect(open.step == nil && open.points == 2)
    }

    @Test(
        "a goal that names an image without a tag accepts any tag",
        arguments: [
            ("nginx", "nginx:1.27", true), ("nginx", "docker.io/library/nginx", true),
            ("nginx", "busybox", false), ("nginx:latest", "nginx:1.27", false),
            ("nginx:1.29", "nginx", false),
        ])
    func images(_ wanted: String, _ image: String, _ counts: Bool) throws {
        let open = try OpenLab("goal: pod/web runs \(wanted)")
        open.window.type("kubectl run web --image=\(image)")
        #expect((open.step == nil) == counts)
    }
}
