import LabTestSupport
import Labs
import TestSupport
import Testing
import Tutor

/// This process has threads, so each test of a lab runs on a replay, and not in a forked process.
@Suite("Settings, tests on a copy of the cluster, and goals that last", .contained)
struct TestOnCopyTests {
    private static let never = "goal: configmap/never is there"

    private static func pod(_ container: String, _ spec: String = "") -> String {
        "echo '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {\(spec)"
            + "containers: [{name: c, image: nginx, \(container)}]}}' | kubectl apply -f -"
    }

    private static let settings: [(String, String, Bool)] = [
        (
            #"pod/p sets spec.containers.resources.limits.cpu to "0.5""#,
            pod("resources: {limits: {cpu: 500m}}"), true
        ),
        (
            #"pod/p sets spec.containers.resources.limits.cpu to "5""#,
            pod("resources: {limits: {cpu: 500m}}"), false
        ),
        (
            #"pod/p sets spec.containers.commandLine to "*sleep 9*""#,
            pod(#"command: [sleep], args: ["9"]"#), true
        ),
        (
            #"pod/p sets spec.containers.env to {"name":"A","value":"b"}"#,
            pod("env: [{name: A, value: a}, {name: B, value: b}]"), false
        ),
        (
            "pod/p sets spec.containers.readinessProbe.httpGet.port to 80",
            pod("ports: [{name: web, containerPort: 80}], readinessProbe: {httpGet: {port: web}}"),
            true
        ),
        (
            #"pod/p sets spec.tolerations to {"key":"gpu","value":"yes","effect":"NoSchedule"}"#,
            pod("", "tolerations: [{key: gpu, operator: Exists}], "), true
        ),
        ("pod/p sets spec.requiredNodeLabels", pod("", "nodeName: server5-node1, "), true),
        ("pod/p sets spec.requiredNodeLabels", pod("") + "; sleep 5", false),
        (
            #"cronjob/c sets spec.schedule to "0 0 * * *""#,
            "kubectl create cronjob c --image=nginx --schedule=@daily", true
        ),
        (
            #"cronjob/c sets spec.schedule to "*/5 * * * *""#,
            "kubectl create cronjob c --image=nginx --schedule='*/5 * * * 1-6'", false
        ),
        (
            #"secret/* sets data.a to "b""#, "kubectl create secret generic s --from-literal=a=b",
            true
        ),
        (#"quota/q sets spec.hard.cpu to 2"#, "kubectl create quota q --hard=requests.cpu=2", true),
        ("service/* is there", "true", false),
        (
            "pod/p sets spec.securityContext.runAsUser to 7",
            pod("securityContext: {runAsUser: 8}", "securityContext: {runAsUser: 7}, "), true
        ),
        (#"cm/c sets data.v to "1.10""#, "kubectl create cm c --from-literal=v=1.1", false),
        (
            #"pod/p sets spec.containers.resources.requests.cpu to 1"#,
            pod("resources: {limits: {cpu: 1}}"), true
        ),
        (
            #"pod/p sets spec.containers.resources.requests.cpu to 1"#,
            pod("resources: {limits: {cpu: 1}, requests: {cpu: 100m}}"), false
        ),
        (
            "pod/p sets spec.containers.securityContext.runAsUser to 7",
            pod("", "securityContext: {runAsUser: 7}, "), true
        ),
        (
            "pod/p sets spec.securityContext.runAsUser to 7",
            pod("securityContext: {runAsUser: 7}"), true
        ),
        (
            "pod/p sets spec.containers.securityContext.runAsUser to 7",
            pod("securityContext: {runAsUser: 0}", "securityContext: {runAsUser: 7}, "), false
        ),
        (
            "deploy/d sets spec.strategy.rollingUpdate.maxSurge to 1",
            "kubectl create deploy d --image=nginx --replicas=3", true
        ),
        (
            "deploy/d sets spec.strategy.rollingUpdate.maxUnavailable to 1",
            "kubectl create deploy d --image=nginx --replicas=3", false
        ),
    ]

    @Test(
        "a goal on a setting accepts every equivalent spelling, and nothing else",
        arguments: settings.indices)
    func spellings(_ index: Int) throws {
        let (state, command, holds) = Self.settings[index]
        let open = try OpenLab("goal: " + state, Self.never)
        open.window.type(command)
        #expect(open.step == (holds ? "s2" : "s1"))
    }

    @Test("a test that deletes a pod leaves the learner's pod alone")
    func copy() throws {
        let open = try OpenLab(
            "goal: deployment/web is there\ntest: run kubectl exec deploy/web -- ls /srv/note\n"
                + "first: kubectl exec deploy/web -- touch /srv/note\nfirst: kubectl delete pods --all\nfails: yes",
            "goal: `kubectl get events | grep -c Killing` prints 0\nthen: did request resource=nodes"
        )
        open.window.type("kubectl create deployment web --image=nginx")
        #expect(open.step == "s2")
        open.window.type("sleep 120", "kubectl get nodes")
        #expect(open.step == nil)
    }

    @Test("a pod that its liveness probe kills fails the test `works`")
    func probe() throws {
        let open = try OpenLab("goal: pod/p is there\ntest: pod/p works", Self.never)
        open.window.type(Self.pod("livenessProbe: {httpGet: {port: 81}, initialDelaySeconds: 20}"))
        #expect(open.step == "s1")
        open.window.type("kubectl delete pod p", Self.pod(""))
        #expect(open.step == "s2")
    }

    @Test(
        "a step loses its points while a lasting goal does not hold",
        arguments: ["yes", "unless s2"])
    func lapse(_ lasts: String) throws {
        let open = try OpenLab("goal: configmap/tea is there\nlasts: " + lasts, Self.never)
        open.window.type("kubectl create configmap tea", "kubectl delete configmap tea")
        #expect(open.points == (lasts == "yes" ? 0 : 1))
        open.window.type("kubectl create configmap never")
        #expect(open.points == 1)
        open.window.type("kubectl create configmap tea")
        #expect(open.points == 2)
        open.window.type("kubectl delete configmap tea")
        #expect(open.points == 2)
    }
}
