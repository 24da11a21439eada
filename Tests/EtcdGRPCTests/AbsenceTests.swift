import Etcd
import Foundation
import RealEtcd
import Simulation
import TestSupport
import Testing

@testable import EtcdGRPC

/// Tests the API server's client against a real etcd that stops answering for a while.
@Suite(
    "An etcd that is temporarily unavailable", .contained, .serialized,
    .enabled(if: EtcdProcesses.isInstalled, "etcd-server and etcd-client are not installed"))
struct AbsenceTests {
    /// Runs `action` outside the simulation after `delay`, while the simulation waits for responses.
    private func later(_ delay: Duration, _ action: @escaping @Sendable () -> Void) {
        DispatchQueue.global().asyncAfter(deadline: .now() + delay.inSeconds, execute: action)
    }

    private final class Member: @unchecked Sendable {
        let real: EtcdProcesses
        init() throws { real = try EtcdProcesses() }
        func restart() { try? real.restart(0) }
        func resume() { real.resume(0) }
    }

    @Test("a pause of ten seconds and a restart fail no request, and a watch misses nothing")
    func away() async throws {
        try await onOwnThread { [self] in
            let member = try Member()
            let simulation = Simulation(seed: 1)
            let etcd = try RemoteEtcd(simulation: simulation, addresses: member.real.addresses())
            try simulation.run {
                try await etcd.connect()
                let watch = try await etcd.watch(WatchRequest(.prefix(Key("/"))))
                func write(_ key: String) async throws {
                    try await etcd.put(PutRequest(Key(key), BytesPayload([])))
                }
                try await write("/before")
                member.real.pause(0)
                later(.seconds(10), member.resume)
                try await write("/paused")
                member.real.kill9(0)
                // Wait until the client notices the broken connection. A write before that would fail.
                _ = await simulation.outside { try? await Task.sleep(for: .milliseconds(200)) }
                later(.milliseconds(300), member.restart)
                try await write("/restarted")
                #expect(try await etcd.range(RangeRequest(.prefix(Key("/")))).count == 3)
                var told: [String] = []
                while told.count < 3 {
                    for event in try #require(try await watch.next()) {
                        told.append(event.keyValue.key.description)
                    }
                }
                #expect(told == ["/before", "/paused", "/restarted"])
                watch.cancel()
                await etcd.close()
            }
        }
    }

    @Test("a request fails when its timeout expires")
    func limits() async throws {
        try await onOwnThread {
            let member = try Member()
            let simulation = Simulation(seed: 1)
            let brief = EtcdTimeouts.ofCommand(
                timeout: .milliseconds(400), dial: .seconds(2), keepaliveTime: .seconds(10),
                keepaliveTimeout: .seconds(3))
            let etcd = try RemoteEtcd(
                simulation: simulation, addresses: member.real.addresses(), timeouts: brief)
            try simulation.run {
                try await etcd.connect()
                member.real.pause(0)
                await #expect(throws: EtcdError.timeout) {
                    try await etcd.put(PutRequest(Key("a"), BytesPayload([])))
                }
                member.real.resume(0)
                #expect(try await etcd.range(RangeRequest(.all)).count <= 1)
                member.real.kill9(0)
                let start = ContinuousClock.now
                do throws(EtcdError) {
                    _ = try await etcd.range(RangeRequest(.all))
                    Issue.record("was answered")
                } catch { #expect(error.grpcCode == .unavailable) }
                #expect(ContinuousClock.now - start < .seconds(2))
                await etcd.close()
            }
        }
    }

    @Test("a request that a member cannot serve now is retried if it had no effect")
    func unavailable() {
        for text in [
            "etcdserver: request timed out, possibly due to previous leader failure",
            "etcdserver: request timed out, possibly due to connection lost",
            "etcdserver: unhealthy cluster", "etcdserver: leader changed",
        ] {
            #expect(EtcdError(.unavailable, text).isOfTheConnection, "\(text)")
        }
        #expect(
            !EtcdError.noSpace.isOfTheConnection && !EtcdError.permissionDenied.isOfTheConnection)
    }
}
