import Cluster
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("A steady cluster", .contained)
struct SteadyClusterTests {
    private func open(
        seed: UInt64 = 1, on topology: Topology = Topology(nodeCount: 2), skips: Bool = true
    ) throws -> SessionConsole {
        let simulation = Simulation(seed: seed)
        simulation.skipsPeriodicWork = skips
        return SessionConsole(try LearnerSession(.init(simulation: simulation, topology: topology)))
    }

    /// Runs `lines`, and returns the output of `looks`. Does so twice, with and without skipping idle passes.
    private func bothWays(
        _ lines: [String], looks: [String], seed: UInt64 = 1,
        on topology: Topology = Topology(nodeCount: 2), becomesSteady: Bool = true
    ) throws -> (fast: [String], slow: [String]) {
        func play(skips: Bool) throws -> [String] {
            let console = try open(seed: seed, on: topology, skips: skips)
            for line in lines { console.type(line) }
            #expect((console.session.simulation.skippedPasses > 0) == (skips && becomesSteady))
            return looks.flatMap { console.type($0) }
        }
        return (try play(skips: true), try play(skips: false))
    }

    private func expectSameNumbers(_ outputs: (fast: [String], slow: [String])) {
        #expect(!outputs.slow.isEmpty && outputs.slow.allSatisfy { Double($0) ?? 0 > 0 })
        #expect(outputs.fast == outputs.slow)
    }

    private static let mayReadAll =
        "kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default"

    /// Prints the age in seconds of the oldest renewal of a Lease.
    private static let oldestRenewal =
        #"t=$(kubectl get leases -A -o jsonpath="{range .items[*]}{.spec.renewTime}{\"\n\"}{end}" | sort | head -1); echo $(( $(date +%s) - $(date -d $t +%s) ))"#

    private func expectFresh(_ ages: [String]) throws {
        #expect(!ages.isEmpty)
        for age in ages { #expect(try #require(Int(age)) <= 11) }
    }

    // MARK: - Objects and logs

    private static let probed =
        #"kubectl run probed --image=nginx --overrides='{"spec":{"containers":[{"name":"c","image":"nginx","readinessProbe":{"httpGet":{"port":80},"periodSeconds":20}}]}}'"#

    /// Commands after which a cluster is steady, or has only occasional work.
    private static let ingredients = [
        "kubectl create deployment web --image=nginx --replicas=2",
        "kubectl create service clusterip web --tcp=80",
        "kubectl create quota q --hard=pods=50",
        "kubectl run nap --image=busybox -- sleep 1700",
        "kubectl create job once --image=busybox -- date",
        "kubectl create cronjob hourly --image=busybox --schedule='45 * * * *' -- date",
        "kubectl get pods -w -o name > pods.log &",
        probed,
        "kubectl run greedy --restart=Never --image=busybox -- sh -c 'sleep 1300; fallocate -l 85G /big; sleep 9999'",
        "(sleep 1500; kubectl cordon server5-node1) &",
    ]

    private static let looks = [
        "kubectl get pods -A -o custom-columns=:.metadata.name,:.status.phase,:.status.reason,:..restartCount",
        "kubectl get nodes,deployments,jobs,endpointslices -A",
        "kubectl get leases -A -o custom-columns=:.metadata.name,:.spec.holderIdentity,:.spec.leaseTransitions",
        "kubectl get events -A -o custom-columns=:.involvedObject.name,:.reason | sort -u",
    ]

    private static let probedPage =
        "livenessProbe: {httpGet: {path: /index.html, port: 80}, initialDelaySeconds: 5"

    private static func pod(_ container: String) -> String {
        "echo '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, \(container)}]}}' | kubectl apply -f -"
    }

    private static let restarts = "kubectl get pod p -o jsonpath={..restartCount}"

    /// Each case has set-up commands, a query to run after a one-hour jump, and the query's output without skipping.
    private static let slowEffects: [(lines: [String], look: String, expected: String)] = [
        (
            [
                "addons metrics-server; kubectl apply -f metrics-server.yaml",
                "kubectl create deployment web --image=nginx --replicas=5; kubectl set resources deployment web --requests=cpu=100m; sleep 60",
                "kubectl autoscale deployment web --cpu=50% --max=5",
                #"kubectl patch hpa web -p '{"spec":{"behavior":{"scaleDown":{"policies":[{"type":"Pods","value":1,"periodSeconds":300}]}}}}'"#,
            ], "kubectl get deployment web -o jsonpath={.spec.replicas}", "1"
        ),
        (
            [
                pod("image: nginx, \(probedPage), periodSeconds: 300}"),
                "sleep 30; kubectl exec p -- rm /usr/share/nginx/html/index.html",
            ], restarts, "1"
        ),
        (
            [
                pod(
                    "image: luksa/kubia-unhealthy, livenessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 15, periodSeconds: 60}"
                )
            ], restarts, "7"
        ),
        (
            [
                "kubectl create deployment web --image=nginx; kubectl autoscale deployment web --cpu=50% --max=3"
            ],
            "kubectl get events --field-selector reason=FailedGetResourceMetric -o jsonpath={..count}",
            "222"
        ),
        (
            [
                #"kubectl patch lease -n kube-system kube-scheduler --type=merge -p '{"spec":{"holderIdentity":"other","leaseDurationSeconds":900}}'"#,
                "sleep 20; kubectl run p --image=nginx",
            ], "kubectl get pod p -o jsonpath={.status.startTime} | cut -c12-16", "22:25"
        ),
    ]

    @Test(
        "autoscaling, probe failures and a Lease's expiry happen during a jump",
        arguments: slowEffects.indices)
    func slowEffect(index: Int) throws {
        let (lines, look, expected) = Self.slowEffects[index]
        let console = try open()
        for line in lines + ["clock advance 1h"] { console.type(line) }
        #expect(console.type(look) == [expected])
    }

    @Test("a jump of three control planes changes no leader and no endpoint")
    func highAvailability() throws {
        let looks =
            Self.looks + [
                "kubectl get endpoints kubernetes",
                "etcdctl endpoint status -w json | jq '.[].Status | .leader, .raftTerm'",
            ]
        let (fast, slow) = try bothWays(
            ["clock advance 70m"], looks: looks,
            on: Profile(builtIn: "ha").topology)
        #expect(fast == slow)
    }

    @Test("a powered-off node is noticed during a jump, even with a long grace period")
    func gracePeriod() throws {
        let lines = [
            "sed -i '/- kube-controller-manager$/a\\    - --node-monitor-grace-period=10m' /etc/kubernetes/manifests/kube-controller-manager.yaml",
            "sleep 60; power off server5-node1; start=$(date +%s); clock advance 1h",
        ]
        let look =
            "echo $(( $(date -d $(kubectl get node server5-node1 -o jsonpath={.status.conditions[0].lastTransitionTime}) +%s) - start ))"
        expectSameNumbers(try bothWays(lines, looks: [look]))
    }

    @Test("a jump compacts the history of etcd")
    func compaction() throws {
        let console = try open()
        console.type(
            "r=$(kubectl create configmap a -o jsonpath={.metadata.resourceVersion}); clock advance 1h"
        )
        #expect(
            console.type("etcdctl get /registry --rev=$r").contains {
                $0.contains("has been compacted")
            })
    }

    @Test(
        "a jump of half a year runs about as many jobs as a jump of two days",
        arguments: ["default", "ha"])
    func cost(profile: String) throws {
        let console = try open(
            on: profile == "ha" ? Profile(builtIn: profile).topology : .document)
        func jobs(of line: String) -> Int {
            let before = console.session.simulation.jobs
            console.type(line)
            return console.session.simulation.jobs - before
        }
        console.type(Self.probed + "; clock advance 48h")
        #expect(jobs(of: "clock advance 4400h") < jobs(of: "clock advance 48h") * 5 / 4)
    }

    @Test("the control plane's certificates expire at the right time during a jump")
    func certificates() throws {
        let console = try open()
        console.type("clock advance 8759h")
        #expect(
            console.type("kubectl get nodes --no-headers").allSatisfy { $0.contains(" Ready ") })
        console.type("clock advance 80m")
        let failures = console.type(
            "crictl logs $(crictl ps -a -q --name kube-apiserver | head -1) 2>&1 | grep -m1 expired"
        )
        #expect(failures.first?.hasPrefix("E0314 22:10:0") == true)
        console.type("kubeadm certs renew all; cp /etc/kubernetes/admin.conf ~/.kube/config")
        let renewal =
            "kubectl get lease -n kube-system kube-scheduler -o jsonpath={.spec.renewTime}"
        #expect(console.type(renewal).first?.hasPrefix("2024-03-14T22:09:5") == true)
    }

    // MARK: - Who reads a heartbeat

    @Test("a command sees renewed Leases after a clock jump, even if it slept during the jump")
    func afterWait() throws {
        let console = try open()
        console.type("(sleep 9000; \(Self.oldestRenewal) > age) &")
        console.type("clock advance 5h; \(Self.oldestRenewal) >> age")
        try expectFresh(console.type("cat age"))
        #expect(console.session.simulation.skippedPasses > 9000)
    }

    @Test("a program in a pod finds the Leases renewed and its token valid")
    func fromPod() throws {
        let console = try open()
        console.type(Self.mayReadAll)
        console.type(
            "kubectl run reader --image=bitnami/kubectl --command -- bash -c 'while sleep 7000; do \(Self.oldestRenewal); done'"
        )
        console.type("clock advance 9h")
        try expectFresh(console.type("kubectl logs reader"))
    }

    @Test("a short-lived token is renewed in time")
    func shortToken() throws {
        let console = try open()
        console.type(
            #"kubectl run reader --image=busybox --overrides='{"spec":{"containers":[{"name":"c","image":"busybox","command":["sh","-c","while sleep 3600; do md5sum /t/token; done"],"volumeMounts":[{"name":"t","mountPath":"/t"}]}],"volumes":[{"name":"t","projected":{"sources":[{"serviceAccountToken":{"path":"token","expirationSeconds":3000}}]}}]}}'"#
        )
        console.type("clock advance 250m")
        #expect(console.type("kubectl logs reader | sort -u | wc -l") == ["4"])
    }

    @Test(
        "a watcher of Leases gets every renewal",
        arguments: [
            "kubectl get leases -n kube-node-lease --watch-only",
            "etcdctl watch --prefix /registry/leases/kube-node-lease",
        ])
    func watchers(command: String) throws {
        let console = try open()
        console.type(command + " > seen &")
        console.type("clock advance 20m")
        let count = console.type("grep -acE '^(/registry.*/)?server5-node1' seen")
        #expect(try #require(count.last.flatMap { Int($0) }) >= 120)
    }

    @Test("a watcher of nodes gets an unchanged status every five minutes")
    func nodeStatus() throws {
        let console = try open()
        console.type("kubectl get node server5-node1 --watch-only --no-headers > seen &")
        console.type("clock advance 62m")
        #expect(console.type("wc -l < seen") == ["12"])
    }

    // MARK: - Measurements

    @Test("the API server's counters grow during a jump as they do without skipping")
    func counters() throws {
        let look =
            #"kubectl get --raw /metrics | awk '/^apiserver_request_total.*"leases".*"PUT"/ { print $2 }'"#
        expectSameNumbers(try bothWays(["clock advance 2h"], looks: [look]))
    }

    private static let monitored = [
        "addons metrics-server prometheus; kubectl apply -f metrics-server.yaml",
        "sed -i 's/_interval: [0-9]*s/_interval: 1m/g' prometheus.yaml",
        "kubectl create deployment hog --image=busybox -- sh -c 'while :; do :; done'",
        "kubectl set resources deployment hog --requests=cpu=100m --limits=cpu=200m",
    ]

    private static func query(_ expression: String) -> String {
        "curl -s localhost:30090/api/v1/query --data-urlencode 'query=\(expression)' | jq -r '.data.result[].value[1]'"
    }

    @Test(
        "time series and `kubectl top` have the same values as without skipping, even during a jump"
    )
    func series() throws {
        let cpu = #"container_cpu_usage_seconds_total{container="busybox"}"#
        let looks = [
            Self.query("count_over_time(up[2h])"), Self.query("min_over_time(up[1h])"),
            Self.query("sum(rate(\(cpu)[5m] offset 1h))"), Self.query("sum(increase(\(cpu)[90m]))"),
            "kubectl top pods --no-headers | awk '{ print $2 + 0 }'",
        ]
        let lines = Self.monitored + ["kubectl apply -f prometheus.yaml", "clock advance 130m"]
        expectSameNumbers(try bothWays(lines, looks: looks, becomesSteady: false))
    }

    @Test("an alert that depends on the time fires at the right time during a jump")
    func alert() throws {
        let lines =
            Self.monitored + [
                #"sed -i "s/expr: up == 0/expr: vector(time()) > $(date +%s) + 1800/; s/for: 30s/for: 20m/" prometheus.yaml"#,
                "kubectl apply -f prometheus.yaml", "clock advance 90m",
            ]
        let looks = ["pending", "firing"].map {
            Self.query(#"count_over_time(ALERTS{alertstate="\#($0)"}[2h])"#)
        }
        expectSameNumbers(try bothWays(lines, looks: looks, becomesSteady: false))
    }

    @Test("a pending alert fires at the right time, even if the cluster was steady before")
    func longAlert() throws {
        let lines = [
            "addons prometheus; sed -i 's/_interval: 15s/_interval: 4m/g; s/up == 0/up == 1/; s/for: 30s/for: 10h/' prometheus.yaml",
            "kubectl apply -f prometheus.yaml; clock advance 610m",
        ]
        let looks = ["pending", "firing"].map {
            Self.query(#"count_over_time(ALERTS{alertstate="\#($0)"}[6h])"#)
        }
        expectSameNumbers(try bothWays(lines, looks: looks))
    }

    @Test("an autoscaler scales down five minutes after the load has ended, also during a jump")
    func autoscaler() throws {
        let lines =
            Self.monitored + [
                "kubectl autoscale deployment hog --cpu=50% --max=3; sleep 120",
                "kubectl patch hpa hog --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/metrics/0/resource/target/averageUtilization\",\"value\":900}]'",
                "start=$(date +%s); clock advance 50m",
            ]
        let look =
            "echo $(( $(date -d $(kubectl get hpa hog -o jsonpath={.status.lastScaleTime}) +%s) - start ))"
        expectSameNumbers(try bothWays(lines, looks: [look]))
    }

    @Test("when a program acts after a long sleep, a probe and an autoscaler notice at once")
    func afterCalm() throws {
        let script =
            "nginx & sleep 2000; timeout 100 yes > /dev/null; sleep 1200; rm /usr/share/nginx/html/index.html; sleep 9999"
        let lines = [
            "addons metrics-server; kubectl apply -f metrics-server.yaml",
            "kubectl create deployment web --image=nginx -- sh -c '\(script)'",
            #"kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","resources":{"requests":{"cpu":"100m"}},"readinessProbe":{"httpGet":{"port":80},"initialDelaySeconds":5}}]}}}}'"#,
            "kubectl autoscale deployment web --cpu=50% --max=2; start=$(date +%s); clock advance 59m",
        ]
        let looks = ["SuccessfulRescale", "Unhealthy"].map { reason in
            "echo $(( $(date -d $(kubectl get events --field-selector reason=\(reason) --sort-by .firstTimestamp -o jsonpath={.items[0].firstTimestamp}) +%s) - start ))"
        }
        expectSameNumbers(try bothWays(lines, looks: looks))
    }

    // MARK: - Replays

    @Test(
        "a replay skips the same passes as the session, although its clock advances in different increments",
        arguments: 1...UInt64(3))
    func replay(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let topology = Topology(nodeCount: 2, etcdMembers: seed == 1 ? 3 : 1)
        let live = try open(seed: seed, on: topology)
        let session = live.session
        func pause(upTo seconds: Int) {
            for _ in 0..<40 {
                session.simulation.advance(
                    to: session.simulation.now.advanced(
                        by: .milliseconds(Int.random(in: 1...seconds * 50, using: &random))))
                session.simulation.settle()
            }
        }
        for line in Self.ingredients.shuffled(using: &random).prefix(3) {
            live.type(line)
            pause(upTo: 3600)
        }
        session.feed(.line("clock advance 9h"), to: "")
        pause(upTo: 9000)
        session.feed(.interrupt, to: "")
        #expect(session.simulation.skippedPasses > 1000)
        let replay = try open(seed: seed, on: topology).session
        replay.replay(session.inputLog)
        let look = ConsoleCommand(
            terminal: "", input: ["etcdctl endpoint hashkv; \(Self.oldestRenewal)"])
        let output = SessionConsole(session).run(look).output
        #expect(output == SessionConsole(replay).run(look).output)
        try expectFresh(output.suffix(1))
    }
}
