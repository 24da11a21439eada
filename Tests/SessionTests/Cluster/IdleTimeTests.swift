import Cluster
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("Idle time", .contained)
struct IdleTimeTests {
    /// Commands after which a cluster becomes idle, or has something to do now and then.
    private static let ingredients = [
        "kubectl create deployment web --image=nginx --replicas=2",
        "kubectl create service clusterip web --tcp=80",
        "kubectl run nap --image=busybox -- sleep 1700",
        "kubectl create job once --image=busybox -- date",
        "kubectl create cronjob hourly --image=busybox --schedule='45 * * * *' -- date",
        "kubectl get nodes -w -o custom-columns=:.metadata.resourceVersion > nodes.log &",
        "kubectl get events -w -o custom-columns=:.metadata.resourceVersion > events.log &",
        "(sleep 1500; kubectl get leases -A -o yaml > leases.log) &",
        "kubectl cordon server5-node1",
    ]

    /// Everything that skipped turns could have left different.
    private static let looks = [
        "etcdctl get --prefix /registry/leases -w json",
        "etcdctl get --prefix /registry/minions -w json",
        "etcdctl endpoint hashkv -w json",
        "etcdctl endpoint status -w json",
        "kubectl get --raw /metrics",
        "kubectl create clusterrolebinding m --clusterrole=system:monitoring --user=system:anonymous",
        "sleep 1; curl -sk https://127.0.0.1:10257/metrics https://127.0.0.1:10259/metrics",
        "kubectl exec deploy/web -- cat /var/run/secrets/kubernetes.io/serviceaccount/token",
        "cat *.log",
        "kubectl run late --image=nginx; sleep 20; kubectl get pod late -o yaml",
    ]

    private func play(
        _ lines: [String], seed: UInt64 = 1, nodes: Int = 2, skips: Bool = true
    ) throws -> (output: [String], skipped: Int, hasSkippedHeartbeat: Bool) {
        let simulation = Simulation(seed: seed)
        simulation.skipsIdleTurns = skips
        let console = SessionConsole(
            try LearnerSession(.init(simulation: simulation, topology: Topology(nodeCount: nodes))))
        let output = lines.flatMap { console.type($0) }
        return (output, simulation.skippedTurns, simulation.lastSkippedHeartbeat != nil)
    }

    @Test("skipping turns gives the same bytes as running them", arguments: 1...UInt64(5))
    func sameBytes(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let nodes = Int.random(in: 2...4, using: &random)
        let lines =
            Self.ingredients.filter { _ in Bool.random(using: &random) }
            + ["clock advance \(Int.random(in: 1200...5400, using: &random))s"] + Self.looks
        let short = try play(lines, seed: seed, nodes: nodes)
        let long = try play(lines, seed: seed, nodes: nodes, skips: false)
        #expect(short.skipped > 300)
        #expect(long.skipped == 0)
        #expect(long.output.contains { $0.hasPrefix("rest_client_requests_total") })
        #expect(short.output.count == long.output.count)
        let difference = zip(short.output, long.output).first { $0 != $1 }
        #expect(difference == nil)
    }

    /// What never comes to rest.
    private static let active = [
        #"kubectl create sa own; kubectl run typo --image=ngimx --overrides='{"spec":{"serviceAccountName":"own"}}'"#,
        "kubectl create deployment crash --image=busybox -- sh -c 'date; sleep 7; false'; kubectl expose deployment crash --port=80",
        "kubectl run tick --image=busybox -- sh -c 'while sleep 41; do date; done'",
        "kubectl run hog --image=busybox -- sh -c 'while :; do :; done'",
        #"kubectl run web --image=nginx --overrides='{"spec":{"containers":[{"name":"c","image":"nginx","readinessProbe":{"httpGet":{"port":80},"periodSeconds":20}}]}}'"#,
    ]

    @Test(
        "turns are skipped beside a pod or an add-on that is active, with the same bytes",
        arguments: [
            active,
            [
                "addons metrics-server prometheus; sed -i 's/_interval: [0-9]*s/_interval: 2m/' prometheus.yaml",
                "kubectl apply -f metrics-server.yaml -f prometheus.yaml",
            ],
            // One reads heartbeats, one fills the disk and is evicted, and one pulls an image late.
            [
                #"kubectl run slow --image=nginx --overrides='{"spec":{"initContainers":[{"name":"i","image":"busybox","command":["sh","-c","for i in $(seq 25); do sleep 60; done"]}]}}'"#,
                "kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default",
                "kubectl run tick --image=bitnami/kubectl --command -- sh -c 'for i in 1 2 3; do kubectl get leases -A -o yaml; sleep 290; done; sleep 9999'",
                "kubectl run greedy --image=busybox -- sh -c 'for i in $(seq 30); do sleep 60; done; fallocate -l 85G /big; sleep 9999'",
            ],
        ])
    func besideActive(lines: [String]) throws {
        let series =
            "curl -s localhost:30090/api/v1/query --data-urlencode 'query=sum by (job) (sum_over_time(scrape_samples_scraped[1h]))'"
        let looks =
            ["kubectl get pods,events,endpointslices -o yaml", "kubectl logs tick", series]
            + Self.looks
        let short = try play(lines + ["clock advance 50m"] + looks)
        let long = try play(lines + ["clock advance 50m"] + looks, skips: false)
        #expect(short.skipped > 1000)
        #expect(short.output.count == long.output.count)
        #expect(zip(short.output, long.output).first { $0 != $1 } == nil)
    }

    private static func cronJob(_ image: String, _ script: String, every minutes: Int = 12)
        -> String
    {
        "kubectl create cronjob c --image=\(image) --schedule='*/\(minutes) * * * *' -- sh -c '\(script)'"
    }

    @Test("turns are skipped up to the next run of a CronJob whose last run read no heartbeat")
    func beforeCronJob() throws {
        let lines = [
            Self.cronJob("busybox", "date"), "clock advance 62m",
            "kubectl get jobs,pods,events -o yaml",
        ]
        let short = try play(lines + Self.looks)
        // Between ordinary timers, twelve minutes are too short to skip a heartbeat.
        #expect(short.hasSkippedHeartbeat)
        #expect(short.output == (try play(lines + Self.looks, skips: false).output))
    }

    @Test(
        "a CronJob's pod, and a command that waits for a later run, find the heartbeats fresh",
        arguments: [
            [
                "kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default",
                cronJob("bitnami/kubectl", "kubectl get leases -A -o yaml"), "clock advance 40m",
                "kubectl logs -l job-name --tail=-1",
            ],
            [
                cronJob("busybox", "date"),
                "(kubectl get jobs -o name -w | head -9; kubectl get leases -A -o yaml) > seen &",
                "clock advance 55m", "cat seen",
            ],
        ])
    func afterCronJob(lines: [String]) throws {
        let output = try play(lines).output
        #expect(output.contains { $0.contains("renewTime") })
        #expect(output == (try play(lines, skips: false).output))
    }

    @Test(
        "a watcher of leases gets every renewal",
        arguments: [
            "kubectl get leases -n kube-node-lease --watch-only",
            "etcdctl watch --prefix /registry/leases/kube-node-lease",
        ])
    func watchers(command: String) throws {
        let count = "grep -acE '^(/registry.*/)?server5-node1' seen"
        let output = try play([command + " > seen &", "clock advance 20m", count]).output
        #expect(try #require(output.last.flatMap { Int($0) }) >= 120)
    }

    @Test("a watcher of nodes gets an unchanged status every five minutes")
    func nodeStatus() throws {
        let watch = "kubectl get node server5-node1 --watch-only --no-headers > seen &"
        #expect(try play([watch, "clock advance 62m", "wc -l < seen"]).output.last == "12")
    }

    private static let scraped = [
        "addons metrics-server; kubectl apply -f metrics-server.yaml",
        "kubectl run crash --image=busybox -- sh -c 'sleep 40; false'",
        "kubectl create deployment hog --image=busybox -- sh -c 'while :; do :; done'",
        "kubectl set resources deployment hog --requests=cpu=100m --limits=cpu=200m",
    ]

    private static let readMetrics = "kubectl get --raw /apis/metrics.k8s.io/v1beta1/pods"

    @Test(
        "whoever reads metrics after a jump, or during it, gets the figures of the last two scrapes",
        arguments: [
            [],
            ["kubectl autoscale deployment hog --cpu=500% --max=3; kubectl get hpa -w > hpa.log &"],
            ["(sleep 1500; \(readMetrics) > top.log) &"],
            [
                "kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default",
                cronJob("bitnami/kubectl", readMetrics),
            ],
            [
                "kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default",
                "kubectl run top -l job-name=none --image=bitnami/kubectl --command -- sh -c 'while sleep 280; do \(readMetrics); done'",
            ],
            ["tcpdump -i any -n port 10250 > packets.log &"],
        ])
    func scrapes(reader: [String]) throws {
        let lines =
            Self.scraped + reader + [
                "clock advance 40m", Self.readMetrics, "kubectl top nodes",
                "kubectl logs -l job-name --tail=-1", "kubectl get hpa -o yaml",
                "timeout 20 tcpdump -i any -n port 10250",
            ] + Self.looks
        let short = try play(lines).output
        let long = try play(lines, skips: false).output
        #expect(long.contains { $0.contains(#""window":"15s""#) })
        #expect(short.count == long.count)
        #expect(zip(short, long).first { $0 != $1 } == nil)
    }

    @Test("scrapes whose figures nobody reads are skipped")
    func unreadScrapes() throws {
        func skipped(_ lines: [String]) throws -> Int {
            try play(Self.scraped + lines + ["clock advance 1h"]).skipped
        }
        // Of 240 scrapes, those of the first ten and the last two minutes may run.
        #expect(try skipped([]) - skipped(["kubectl autoscale deployment hog --max=1"]) > 150)
    }

    @Test("input after an interrupted jump finds the leases renewed")
    func interrupted() throws {
        let session = try LearnerSession(.init(simulation: Simulation(seed: 1)))
        session.feed(.line("clock advance 9h"), to: "")
        session.advance(until: { session.simulation.skippedTurns > 9000 }, limit: .minutes(1))
        session.feed(.interrupt, to: "")
        let replay = try LearnerSession(.init(simulation: Simulation(seed: 1)))
        replay.replay(session.inputLog)
        let look = ConsoleCommand(terminal: "", input: ["etcdctl endpoint hashkv"])
        #expect(SessionConsole(session).run(look).output == SessionConsole(replay).run(look).output)
    }
}
