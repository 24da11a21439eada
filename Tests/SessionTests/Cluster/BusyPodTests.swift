import Cluster
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("Busy pods", .contained)
struct BusyPodTests {
    private func console(addOns: [String] = []) throws -> SessionConsole {
        var topology = Topology(nodeCount: 2)
        topology.addOns = addOns
        return SessionConsole(
            try LearnerSession(.init(simulation: Simulation(seed: 1), topology: topology)))
    }

    private func pod(_ name: String, _ script: String, resources: String = "{}") -> String {
        let container =
            #"{"name":"c","image":"busybox","command":["sh","-c","\#(script)"],"resources":\#(resources)}"#
        return
            #"kubectl run \#(name) --image=busybox --overrides='{"spec":{"containers":[\#(container)]}}'"#
    }

    /// What `kubectl top` shows after a while, in thousandths of a CPU, to the nearest ten.
    private func top(_ console: SessionConsole) -> [Int] {
        console.type("sleep 50; kubectl top pods --no-headers").map {
            ((Int($0.split(separator: " ")[1].dropLast()) ?? -99) + 5) / 10 * 10
        }
    }

    @Test(
        "a busy loop is not executed, but appears in `top`, obeys its limit, and shares CPU in proportion to requests"
    )
    func accounted() throws {
        let console = try console(addOns: ["metrics-server"])
        console.type(
            pod("a", "dd if=/dev/zero of=/dev/null", resources: #"{"limits":{"cpu":"300m"}}"#))
        console.type(pod("b", "while true; do :; done"))
        console.type(pod("c", "i=0; until false; do i=$((i+1)); echo $i > /dev/null; done"))
        console.type(pod("d", "sha1sum /dev/zero"))
        #expect(top(console) == [300, 1000, 1000, 1000])
        console.type("kubectl delete pod b c d --now")
        let three = "yes > /dev/null & cat /dev/urandom > /dev/null & yes > /dev/null & wait"
        console.type(pod("e", three, resources: #"{"requests":{"cpu":"300m"}}"#))
        console.type(pod("f", three, resources: #"{"requests":{"cpu":"200m"}}"#))
        #expect(top(console) == [300, 2220, 1480])
        console.type(
            #"kubectl patch pod a --subresource resize -p '{"spec":{"containers":[{"name":"c","resources":{"requests":{"cpu":"100m"},"limits":{"cpu":"100m"}}}]}}'"#
        )
        #expect(top(console) == [100, 2340, 1560])
        var steps = 0
        console.onStep = { steps += 1 }
        console.type("sleep 10")
        #expect(steps < 10_000)
    }

    @Test(
        "an endless pipe or awk loop counts as load, but is not executed",
        arguments: [
            "yes | md5sum", "dd if=/dev/urandom bs=1M | sha1sum",
            "cat /dev/zero | gzip -9 > /dev/null",
            "gzip -c /dev/urandom > /dev/null", "wc -c /dev/zero", "awk 'BEGIN { while (1) {} }'",
            "awk 'BEGIN { for (;;) for (i = 0; i < 9; i++) x += sqrt(i) / 2 }'",
        ])
    func endless(script: String) throws {
        let console = try console()
        console.type("kubectl run a --image=busybox -- sh -c \"\(script)\"; sleep 20")
        var steps = 0
        console.onStep = { steps += 1 }
        console.type("sleep 10")
        #expect(steps < 10_000)
        #expect(
            console.type("kubectl exec a -- top -bn1")[4].contains(" R     4404   0%   0  25% "))
        #expect(console.type("kubectl get pod a -o jsonpath={..restartCount}") == ["0"])
    }

    @Test("cpu.stat, top and uptime show a pod's load and its throttling")
    func inside() throws {
        let console = try console()
        console.type(pod("a", "yes > /dev/null", resources: #"{"limits":{"cpu":"200m"}}"#))
        console.type(pod("b", "yes > /dev/null", resources: #"{"limits":{"cpu":"2"}}"#))
        console.type(
            pod(
                "c", "i=0; while [ $i != x ]; do i=1; done", resources: #"{"limits":{"cpu":"40m"}}"#
            ))
        console.type("sleep 10")
        /// The pod's increase over 10 s in CPU milliseconds, periods, throttled periods and throttled milliseconds.
        func added(_ pod: String) -> [Int] {
            let read = "cut -d' ' -f2 /sys/fs/cgroup/cpu.stat"
            let numbers = console.type(
                "kubectl exec \(pod) -- sh -c \"\(read); sleep 10; \(read)\""
            ).compactMap { Int($0) }
            return zip([0, 3, 4, 5], [1000, 1, 1, 1000]).map {
                ((numbers[$0 + 6] - numbers[$0]) / $1 + 25) / 50 * 50
            }
        }
        #expect(added("a") == [2000, 100, 100, 8000])
        #expect(added("b") == [10_000, 100, 0, 0])
        #expect(added("c") == [400, 100, 100, 9600])
        #expect(console.type("kubectl exec a -- top -bn1")[4].hasSuffix("  5% yes"))
        #expect(console.type("kubectl exec c -- top -bn1")[4].contains("  1% sh"))
        #expect(console.type("kubectl exec a -- uptime")[0].contains("average: 1.3"))
        #expect(console.type("kubectl exec a -- cat /proc/loadavg")[0].hasPrefix("1.3"))
        let timed = console.type("kubectl exec a -- sh -c 'time timeout 10 yes > /dev/null'")
        #expect(timed.prefix(2) == ["real\t0m 10.00s", "user\t0m 1.00s"])
        let shown = console.type(
            "kubectl exec b -- sh -c 'head -1 /sys/fs/cgroup/cpu.stat; ps -o stat=,%cpu=,time= -p 1; ps'"
        )
        let seconds = try #require(Int(shown[0].dropFirst("usage_usec ".count))) / 1_000_000
        let time = "\(seconds / 60):\(seconds % 60 / 10)\(seconds % 10)"
        #expect(shown[1].wholeMatch(of: /R +(99|100)\.\d 00:0(.*)/)?.2 == time[...])
        #expect(shown[3].hasSuffix(" \(time) yes"))
    }

    @Test("Ctrl-Z does not suspend kubectl exec -it")
    func suspension() throws {
        let console = try console()
        let session = console.session
        console.type("kubectl run a --image=busybox -- sleep 1d; sleep 10")
        func suspended(_ line: String) -> String {
            session.feed(.line(line), to: "")
            session.simulation.advance(to: session.simulation.now.advanced(by: .seconds(3)))
            session.feed(.suspend, to: "")
            session.simulation.advance(to: session.simulation.now.advanced(by: .seconds(9)))
            return String(decoding: session.terminal("").takeOutput(), as: UTF8.self)
        }
        #expect(suspended("kubectl exec -it a -- sh -c 'sleep 5; echo end'") == "end\n")
        #expect(suspended("kubectl exec -it a -- true; sleep 5").contains("Stopped"))
        #expect(suspended("kubectl exec -it a -- sleep 9 & sleep 5").contains("Stopped"))
    }

    @Test("the autoscaler adds pods to a Deployment with a busy loop")
    func autoscaler() throws {
        let console = try console(addOns: ["metrics-server"])
        console.type("kubectl create deployment hog --image=busybox -- sh -c 'while :; do :; done'")
        console.type("kubectl set resources deployment hog --requests=cpu=100m --limits=cpu=200m")
        console.type("kubectl autoscale deployment hog --cpu=50% --max=3; sleep 120")
        #expect(console.type("kubectl get deployment hog -o jsonpath={.spec.replicas}") == ["3"])
    }

    @Test("tail /dev/zero runs out of memory")
    func memory() throws {
        let console = try console()
        console.type(
            pod("m", "tail /dev/zero", resources: #"{"limits":{"memory":"100Mi"}}"#)
                + " --restart=Never")
        #expect(
            console.type("sleep 10; kubectl get pod m -o jsonpath={..terminated.reason}") == [
                "OOMKilled"
            ])
    }

    @Test("a loop is really executed if it can end, prints, or has a counter that is read")
    func computed() throws {
        let console = try console()
        for (script, shown) in [
            ("i=0; while [ $i -lt 600 ]; do i=$((i+1)); done; echo $i", "600"),
            ("while true; do i=$((i+1)); [ $i = 600 ] && break; done; echo $i", "600"),
            ("for ((i=0; i<600; i++)); do :; done; echo $i", "600"),
            ("true() { i=$((i+1)); [ $i -lt 600 ]; }; while true; do :; done; echo $i", "600"),
            ("(sleep .1; touch f) & until [ -f f ]; do :; done; echo seen", "seen"),
            ("trap \"echo bye; exit\" TERM; (sleep 1; kill $$) & while :; do :; done", "bye"),
            (
                "trap \"[ \\$i -gt 999 ] && echo many; exit\" TERM; (sleep .1; kill $$) & while :; do i=$((i+1)); done",
                "many"
            ),
            ("dd if=/dev/zero of=/dev/null bs=1M count=2000 2>&1 | head -1; echo $SECONDS", "10"),
        ] {
            #expect(console.type("bash -c '\(script)'").last == shown, "\(script)")
        }
    }
}
