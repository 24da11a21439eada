import Simulation

/// The commands for one seed: a few workloads with periods from seconds to hours, and a clock jump.
package struct JumpScript {
    package private(set) var lines: [String] = []
    private var random: SeededGenerator
    /// The length of the jump, in seconds.
    private let span: Int

    package init(seed: UInt64) {
        random = SeededGenerator(seed: seed, stream: "script")
        let longest = seed % 10 == 0 ? 9_000 : 3_000
        span = Int.random(in: 1_200...longest, using: &random)
        let count = Int.random(in: 1...3, using: &random)
        for ingredient in Ingredient.allCases.shuffled(using: &random).prefix(count) {
            lines += commands(of: ingredient)
        }
        lines.append("clock advance \(span)s")
    }

    private enum Ingredient: CaseIterable {
        case probe, probedLoop, countingServer, script, cronJob, job, volume, quota
        case autoscaler, burst, alert, lease, etcdLease, nodeFailure, leaderFailure, brokenRules
    }

    /// Returns a random period in seconds. Each order of magnitude is equally likely.
    private mutating func period(from least: Int = 2) -> Int {
        let base = min(least << Int.random(in: 0...10, using: &random), span / 2)
        return base + Int.random(in: 0...base, using: &random)
    }

    /// Returns a time in seconds within the second half of the jump. By then, the cluster may be steady.
    private mutating func lateTime() -> Int {
        Int.random(in: span / 2...span - 100, using: &random)
    }

    private static func apply(_ manifest: String) -> String {
        "echo '\(manifest)' | kubectl apply -f -"
    }

    private static func pod(_ name: String, _ container: String, beside rest: String = "") -> String
    {
        apply(
            "{apiVersion: v1, kind: Pod, metadata: {name: \(name)}, spec: {\(rest)containers: [{name: c, \(container)}]}}"
        )
    }

    private mutating func probe(port: Int, path: String = "/") -> String {
        let kind = Bool.random(using: &random) ? "livenessProbe" : "readinessProbe"
        return
            "\(kind): {httpGet: {path: \(path), port: \(port)}, initialDelaySeconds: 5, periodSeconds: \(period(from: 5))}"
    }

    private static let metricsServer = "addons metrics-server; kubectl apply -f metrics-server.yaml"

    private static func autoscaler(of name: String, _ behavior: String) -> String {
        apply(
            "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: \(name)}, spec: {"
                + "scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: \(name)}, maxReplicas: 3, "
                + "metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}], "
                + "behavior: {scaleDown: \(behavior)}}}")
    }

    private mutating func commands(of ingredient: Ingredient) -> [String] {
        let page = "/usr/share/nginx/html/index.html"
        let worker = "$(kubectl get nodes -o jsonpath={.items[-1].metadata.name})"
        switch ingredient {
        case .probe:
            return [
                Self.pod("probed", "image: nginx, " + probe(port: 80, path: "/index.html")),
                "(sleep \(lateTime()); kubectl exec probed -- rm \(page)) &",
            ]
        case .probedLoop:
            let loop =
                "nginx & while sleep \(period(from: 100)); do mv \(page) /away; sleep \(period()); mv /away \(page); done"
            return [
                Self.pod(
                    "flaky",
                    "image: nginx, command: [sh, -c, \"\(loop)\"], "
                        + probe(port: 80, path: "/index.html"))
            ]
        case .countingServer:
            return [Self.pod("kubia", "image: luksa/kubia-unhealthy, " + probe(port: 8080))]
        case .script:
            let renewal = "kubectl get leases -n kube-node-lease -o jsonpath={..renewTime}"
            return [
                "kubectl run ticker --image=busybox -- sh -c 'while sleep \(period(from: 20)); do date; done'",
                "(sleep \(lateTime()); \(renewal) >> /tmp/jump.log) &",
            ]
        case .cronJob:
            let minute = Int.random(in: 0..<60, using: &random)
            return [
                "kubectl create cronjob cron --image=busybox --schedule='\(minute) * * * *' -- date"
            ]
        case .job:
            return [
                "kubectl create job nap --image=busybox -- sh -c 'sleep \(period(from: 300)); false'"
            ]
        case .volume:
            let loop =
                "sleep \(lateTime()); for i in $(seq 20); do cat /v/k; sleep 5; done; sleep 99999"
            return [
                "kubectl create configmap words --from-literal=k=old",
                Self.pod(
                    "reader",
                    "image: busybox, command: [sh, -c, \"\(loop)\"], volumeMounts: [{name: v, mountPath: /v}]",
                    beside: "volumes: [{name: v, configMap: {name: words}}], "),
                "(sleep \(lateTime()); kubectl patch configmap words -p '{\"data\":{\"k\":\"new\"}}') &",
            ]
        case .quota:
            return ["kubectl create quota room --hard=pods=50,count/configmaps=50"]
        case .autoscaler:
            let policy = "{type: Pods, value: 1, periodSeconds: \(min(period(from: 30), 1_800))}"
            return [
                Self.metricsServer, "kubectl create deployment idle --image=nginx --replicas=3",
                "kubectl set resources deployment idle --requests=cpu=100m",
                Self.autoscaler(of: "idle", "{policies: [\(policy)]}"),
            ]
        case .burst:
            let loop = "while sleep \(period(from: 200)); do timeout 60 yes > /dev/null; done"
            return [
                Self.metricsServer,
                "kubectl create deployment burst --image=busybox -- sh -c '\(loop)'",
                "kubectl set resources deployment burst --requests=cpu=500m",
                Self.autoscaler(
                    of: "burst", "{stabilizationWindowSeconds: \(min(period(), 3_600))}"),
            ]
        case .alert:
            let rule = "expr: vector(time()) > $(date +%s) + \(period(from: 60))"
            return [
                "addons prometheus",
                "sed -i \"s/_interval: 15s/_interval: 2m/g; s/expr: up == 0/\(rule)/; s/for: 30s/for: \(period(from: 60))s/\" prometheus.yaml",
                "kubectl apply -f prometheus.yaml",
            ]
        case .lease:
            let spec =
                "{\"holderIdentity\":\"other\",\"leaseDurationSeconds\":\(period(from: 100))}"
            return [
                "kubectl patch lease -n kube-system kube-scheduler --type=merge -p '{\"spec\":\(spec)}'",
                "sleep 20; kubectl run late --image=nginx",
            ]
        case .etcdLease:
            return [
                "etcdctl put /brief x --lease=$(etcdctl lease grant \(lateTime()) | cut -d' ' -f2)",
                "etcdctl watch /brief | while read word; do echo $word $(date) >> /tmp/jump.log; done &",
            ]
        case .nodeFailure:
            return [
                "kubectl create deployment spread --image=nginx --replicas=2",
                "node=\(worker); (sleep \(lateTime()); power off $node) &",
            ]
        case .leaderFailure:
            let manifest = "/etc/kubernetes/manifests/kube-controller-manager.yaml"
            return [
                "(sleep \(lateTime()); mv \(manifest) /tmp/m; sleep 40; mv /tmp/m \(manifest)) &"
            ]
        case .brokenRules:
            return [
                "(sleep \(lateTime()); iptables -t nat -F KUBE-SERVICES; sleep 60; iptables-save | wc -l >> /tmp/jump.log) &"
            ]
        }
    }
}
