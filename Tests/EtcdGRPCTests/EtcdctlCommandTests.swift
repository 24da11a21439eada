import Foundation
import RealEtcd
import TestSupport
import Testing

/// `kubarium etcdctl` as a process, against our own etcd.
@Suite("kubarium etcdctl", .contained, .serialized)
struct EtcdctlCommandTests {
    @Test(
        "etcdctl put reads a value of any length from standard input", arguments: [0, 6, 300_000])
    func standardInput(length: Int) async throws {
        try await onOwnThread {
            let keys = try EtcdKeys()
            let own = try OwnEtcd(keys)
            let etcdctl = [BuiltProgram.url.path] + keys.etcdctl(own.port)
            let value = String(repeating: "v", count: length)
            let put = try CommandLine.run(etcdctl + ["put", "k"], input: value)
            #expect(put.output == "OK\n" && put.code == 0)
            let get = try CommandLine.run(etcdctl + ["get", "k", "--print-value-only"])
            #expect(get.output == value + "\n")
        }
    }
}
