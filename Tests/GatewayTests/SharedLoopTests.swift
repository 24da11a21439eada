import API
import Foundation
import Gateway
import Simulation
import TestSupport
import Testing

/// The sockets and the simulation share one thread, so they must not keep each other waiting.
@Suite(
    "The gateway's event loop", .contained, .serialized,
    .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/curl")))
struct SharedLoopTests {
    @Test(
        "a cluster that is always behind real time still answers requests",
        arguments: GatewayTests.versions)
    func busyCluster(version: String) throws {
        let server = try TestServer { _ in { _ in text("ok") } }
        defer { server.stop() }
        server.driver.inject { [simulation = server.simulation] in
            while (try? await simulation.sleep(for: .nanoseconds(10))) != nil {}
        }
        #expect(try server.curl("/", [version]) == "ok")
    }

    @Test(
        "a cluster that waits for work outside the simulation still answers requests",
        arguments: GatewayTests.versions)
    func heldTime(version: String) throws {
        let server = try TestServer { simulation in
            { request in
                if request.path == "/hold" { simulation.holdTime() }
                if request.path == "/release" { simulation.releaseTime() }
                return text("\(simulation.now.nanosecondsSinceEpoch)")
            }
        }
        defer { server.stop() }
        let held = try #require(Int(server.curl("/hold", [version])))
        #expect(try Int(server.curl("/release", [version])) == held)
        #expect(try Int(server.curl("/", [version])) ?? 0 > held)
    }

    @Test("an endless stream does not block other clients", arguments: GatewayTests.versions)
    func endlessStream(version: String) throws {
        let hasBegun = DispatchSemaphore(value: 0)
        let server = try TestServer { _ in
            { request in
                guard request.path == "/log" else { return text("ok") }
                hasBegun.signal()
                return APIResponse(status: 200, body: .stream(Zeros()))
            }
        }
        defer { server.stop() }
        let reader = try server.start("/log", [version, "-o", "/dev/null"])
        defer { kill(reader.processIdentifier, SIGKILL) }
        #expect(hasBegun.wait(timeout: .now() + 20) == .success)
        #expect(try server.curl("/", [version]) == "ok")
        #expect(reader.isRunning)
    }
}

/// A source that never makes its reader wait.
private struct Zeros: ByteSource {
    func read(upTo limit: Int) async throws(CancellationError) -> [UInt8]? {
        [UInt8](repeating: 0, count: min(limit, 1024))
    }

    func closeReading() {}
}
