import Foundation
import RealEtcd
import TestSupport
import Testing

/// Runs Debian's etcdctl against our etcd and a real one, and compares the outputs.
@Suite(
    "etcdctl", .contained, .serialized,
    .enabled(if: EtcdProcesses.isInstalled, "etcd-server and etcd-client are not installed"))
struct EtcdctlTests {
    private struct Step {
        var words: [String]
        var input = ""
    }

    private static func steps() throws -> [Step] {
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("testdata/etcdctl.txt")
        var steps: [Step] = []
        for line in try String(contentsOf: file, encoding: .utf8).components(separatedBy: "\n") {
            if line.hasPrefix("|") {
                steps[steps.count - 1].input += line.dropFirst() + "\n"
            } else if !line.isEmpty, !line.hasPrefix("#") {
                let words = line.split(separator: " ").map { $0 == "\"\"" ? "" : String($0) }
                steps.append(Step(words: words))
            }
        }
        return steps
    }

    /// A command's output without the client's log, and without cluster-specific numbers.
    private static func comparable(_ text: String, port: Int) -> String {
        var lines = text.components(separatedBy: "\n")
        lines.removeAll { $0.hasPrefix("{\"level\"") }
        var text = lines.joined(separator: "\n")
        text = text.replacingOccurrences(of: String(port), with: "PORT")
        for (pattern, word) in [
            (#""cluster_id":\d+,"member_id":\d+"#, "IDS"), (#""raft_term":\d+"#, "TERM"),
            (#""(ClusterID|MemberID|RaftTerm)" : \d+"#, "$1"),
        ] {
            text = text.replacingOccurrences(of: pattern, with: word, options: .regularExpression)
        }
        return text
    }

    @Test("every command has the same output and exit code against our etcd and a real one")
    func comparison() async throws {
        try await onOwnThread {
            let keys = try EtcdKeys()
            let own = try OwnEtcd(keys)
            let real = try EtcdProcesses(keys: keys)
            for step in try Self.steps() {
                var results: [String] = []
                for port in [real.ports[0], own.port] {
                    let result = try CommandLine.run(
                        keys.etcdctl(port) + step.words, input: step.input,
                        environment: ["ETCDCTL_API": "3"])
                    results.append(
                        Self.comparable(result.output, port: port) + "[\(result.code)]")
                }
                #expect(results[0] == results[1], "\(step.words.joined(separator: " "))")
            }
        }
    }

    @Test("a watch reports changes, and an expired lease deletes its keys")
    func watching() async throws {
        try await onOwnThread {
            let keys = try EtcdKeys()
            let own = try OwnEtcd(keys)
            func etcdctl(_ words: String...) throws -> String {
                try CommandLine.run(
                    keys.etcdctl(own.port) + words, environment: ["ETCDCTL_API": "3"]
                ).output
            }
            let grant = try etcdctl("lease", "grant", "2")
            let lease = try #require(grant.split(separator: " ").dropFirst().first)
            #expect(try etcdctl("put", "brief", "1", "--lease=\(lease)") == "OK\n")
            // The watch starts at an old revision, and `timeout` ends it.
            let watch = try CommandLine.run(
                ["timeout", "4"] + keys.etcdctl(own.port) + ["watch", "brief", "--rev=1"],
                environment: ["ETCDCTL_API": "3"])
            #expect(watch.output == "PUT\nbrief\n1\nDELETE\nbrief\n\n")
            #expect(try etcdctl("get", "brief").isEmpty)
        }
    }

    @Test("a client without a certificate, or with one from another authority, is refused")
    func strangers() async throws {
        try await onOwnThread {
            let keys = try EtcdKeys()
            let others = try EtcdKeys()
            let own = try OwnEtcd(keys)
            let address = [
                "--endpoints", "https://127.0.0.1:\(own.port)", "--command-timeout", "1s",
            ]
            for words in [
                ["--cacert", keys.caPath],
                [
                    "--cacert", others.caPath, "--cert", keys.clientPath, "--key",
                    keys.clientKeyPath,
                ],
            ] {
                let result = try CommandLine.run(
                    ["etcdctl"] + address + words + ["get", "a"], environment: ["ETCDCTL_API": "3"])
                #expect(result.code == 1)
                #expect(result.output.contains("context deadline exceeded"))
            }
        }
    }
}
