import Etcd
import Simulation
import TestSupport
import Testing

@testable import Etcdctl

/// Tests the commands that start other programs or keep running.
@Suite("etcdctl's long commands", .contained)
struct LongCommandTests {
    /// An etcd, and etcdctl on a machine beside it.
    private struct Bench: Sendable {
        let simulation: Simulation
        let etcd: EtcdProcess
        let machine: KeptMachine
        let output: CollectingSink

        init(_ simulation: Simulation) throws {
            self.simulation = simulation
            etcd = try EtcdProcess.open(simulation: simulation)
            machine = KeptMachine(simulation)
            output = CollectingSink(simulation)
        }

        func run(_ words: String..., on other: EtcdProcess? = nil) async -> Int32 {
            let etcd = etcd
            return await EtcdctlCommand.run(
                arguments: words, output: output, error: output, machine: machine,
                simulation: simulation
            ) { endpoint in
                if endpoint.address == "other:2379", let other { return other }
                return etcd
            }
        }
    }

    @Test("`lock` holds the lock while a command runs, and exits with the command's exit code")
    func lock() throws {
        let simulation = Simulation(seed: 1)
        try simulation.run {
            let bench = try Bench(simulation)
            #expect(await bench.run("lock", "l", "exit", "0") == 0)
            let variables = try #require(bench.machine.runs.value.first)
            #expect(variables["ETCD_LOCK_KEY"]?.hasPrefix("l/") == true)
            #expect(variables["ETCD_LOCK_REV"] == "2")
            #expect(await bench.run("lock", "l", "--", "exit", "3") == 3)
            #expect(await bench.run("lock", "l", "nosuch") == 1)
            #expect(
                bench.output.text == "Error: exit status 3\n"
                    + "Error: exec: \"nosuch\": executable file not found in $PATH\n")
            #expect(try await bench.etcd.range(RangeRequest(.all)).count == 0)
        }
    }

    @Test("`lease keep-alive`, `lock` and `elect` survive a short etcd outage")
    func absence() throws {
        let simulation = Simulation(seed: 1)
        try simulation.run {
            let member = try EtcdMember(simulation: simulation)
            try member.start()
            let lease = try await member.grantLease(timeToLive: 30, id: 0).id
            let id = String(lease, radix: 16)
            var runs: [(task: Task<Int32, Never>, output: CollectingSink)] = []
            for words in [
                ["lease", "keep-alive", id], ["lock", "l"], ["lock", "l"], ["elect", "e", "me"],
            ] {
                let output = CollectingSink(simulation)
                let task = simulation.spawn("etcdctl", returning: Int32.self) {
                    await EtcdctlCommand.run(
                        arguments: words, store: member, output: output, error: output,
                        simulation: simulation)
                }
                runs.append((task, output))
                try await simulation.sleep(for: .seconds(1))
            }
            // Stop etcd at a time when the leases are due for renewal.
            try await simulation.sleep(for: .seconds(15))
            member.stop()
            try await simulation.sleep(for: .seconds(5))
            try member.start()
            try await simulation.sleep(for: .seconds(100))
            #expect(try await member.leases().ids.count == 4)
            #expect(runs[0].output.text.split(separator: "\n").count > 8)
            #expect(runs[1].output.text.hasPrefix("l/") && runs[3].output.text.hasPrefix("e/"))
            // The second in the queue gets the lock when the first leaves.
            #expect(runs[2].output.text.isEmpty)
            runs[1].task.cancel()
            #expect(await runs[1].task.value == 0)
            try await simulation.sleep(for: .seconds(1))
            #expect(runs[2].output.text.hasPrefix("l/"))
            // The lease expires if etcd is down for longer than the lease's TTL.
            member.stop()
            #expect(await runs[0].task.value == 0)
            #expect(runs[0].output.text.hasSuffix("lease \(id) expired or revoked.\n"))
            #expect(await runs[3].task.value == 1)
            #expect(runs[3].output.text.hasSuffix("Error: session expired\n"))
        }
    }

    @Test("the timeouts of the command line reach the connection")
    func timeouts() throws {
        let simulation = Simulation(seed: 1)
        try simulation.run {
            let etcd = try EtcdProcess.open(simulation: simulation)
            let found = Confined<EtcdEndpoint?>(simulation, nil)
            let output = CollectingSink(simulation)
            let code = await EtcdctlCommand.run(
                arguments: [
                    "get", "a", "--command-timeout=30s", "--dial-timeout=7s", "--keepalive-time=1m",
                ], output: output, error: output, simulation: simulation
            ) { endpoint in
                found.value = endpoint
                return etcd
            }
            let endpoint = try #require(found.value)
            #expect(code == 0)
            #expect(endpoint.commandTimeout == .seconds(30) && endpoint.dialTimeout == .seconds(7))
            #expect(endpoint.keepaliveTime == .seconds(60))
            #expect(endpoint.keepaliveTimeout == .seconds(6))
        }
    }

    @Test("a watch runs a command for each event, and ends when one fails")
    func watch() throws {
        let simulation = Simulation(seed: 1)
        try simulation.run {
            let bench = try Bench(simulation)
            try await bench.etcd.put("w1", "a")
            _ = try await bench.etcd.transaction(
                TransactionRequest(success: [.delete(.key(Key("w1")))]))
            let watch = simulation.spawn("watch", returning: Int32.self) {
                await bench.run("watch", "w1", "--rev=1", "--", "exit", "0")
            }
            try await simulation.sleep(for: .seconds(1))
            watch.cancel()
            #expect(await watch.value == 130)
            let runs = bench.machine.runs.value
            #expect(runs.map { $0["ETCD_WATCH_EVENT_TYPE"] } == ["\"PUT\"", "\"DELETE\""])
            #expect(runs.map { $0["ETCD_WATCH_VALUE"] } == ["\"a\"", "\"\""])
            #expect(await bench.run("watch", "w1", "--rev=1", "--", "exit", "1") == 1)
            #expect(bench.output.text.hasSuffix("command [\"exit\" \"1\"] error (exit status 1)\n"))
            #expect(await bench.run("watch", "w1", "--") == 128)
        }
    }

    @Test("make-mirror copies the existing keys, and then each change")
    func mirror() throws {
        let simulation = Simulation(seed: 1)
        try simulation.run {
            let bench = try Bench(simulation)
            let other = try EtcdProcess.open(simulation: simulation)
            for number in 0..<1200 { try await bench.etcd.put("/a/\(number)", "\(number)") }
            try await bench.etcd.put("/else", "1")
            let mirror = simulation.spawn("mirror", returning: Int32.self) {
                await bench.run(
                    "make-mirror", "--prefix=/a", "--dest-prefix=/b", "other:2379", on: other)
            }
            try await simulation.sleep(for: .seconds(1))
            #expect(try await other.range(RangeRequest(.all)).count == 1200)
            _ = try await bench.etcd.transaction(
                TransactionRequest(success: [
                    .delete(.key(Key("/a/7"))), .put(Key("/a/new"), BytesPayload([1]), lease: 0),
                ]))
            try await simulation.sleep(for: .seconds(30))
            #expect(bench.output.text == "1202\n")
            #expect(try await other.range(RangeRequest(.prefix(Key("/b/")))).count == 1200)
            #expect(try await other.range(RangeRequest(.key(Key("/b/7")))).count == 0)
            mirror.cancel()
            #expect(await mirror.value == 130)
        }
    }

    @Test("`check perf` writes for a minute, prints a verdict, and deletes its keys")
    func performance() throws {
        let simulation = Simulation(seed: 1)
        try simulation.run {
            let bench = try Bench(simulation)
            let start = simulation.now
            #expect(await bench.run("check", "perf") == 0)
            #expect(start.duration(to: simulation.now) == .seconds(60))
            #expect(bench.output.text.contains("PASS: Throughput is 150 writes/s\n"))
            #expect(bench.output.text.hasSuffix("\nPASS\n"))
            #expect(try await bench.etcd.range(RangeRequest(.all)).count == 0)
            #expect(await bench.run("check", "perf", "--load=huge") == 4)
        }
    }

    @Test("the shell completion script includes subcommands, and an unknown shell is an error")
    func completion() throws {
        let simulation = Simulation(seed: 1)
        try simulation.run {
            let bench = try Bench(simulation)
            #expect(await bench.run("completion", "bash") == 0)
            let text = bench.output.text
            #expect(text.contains("\"endpoint\"|\"endpoint \"*) next=\"hashkv health status\" ;;"))
            #expect(text.hasSuffix("complete -o default -F _etcdctl etcdctl\n"))
            #expect(await bench.run("completion", "tcsh") == 1)
        }
    }
}

extension EtcdProcess {
    fileprivate func put(_ key: String, _ value: String) async throws {
        try await put(PutRequest(Key(key), BytesPayload(Array(value.utf8))))
    }
}
