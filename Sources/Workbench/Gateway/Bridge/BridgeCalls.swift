import API
import APIServer
import Cluster
import Encoding
import Foundation
import NIOCore
import Simulation
import Synchronization

/// Turns the gateway's requests into client inputs, and a session's output into the gateway's answers.
final class BridgeCalls: ClientBridge {
    private let simulation: Simulation
    private let driver: RealTimeDriver
    /// The only accepted client certificate, as DER. TLS has verified that the client holds its key.
    private let admitted: [UInt8]
    private let inputs = Mutex<ArraySlice<ClientInput>>([])
    /// The work that the session's thread has requested, in order.
    private let orders = Mutex<[@Sendable () -> Void]>([])
    private let calls: Confined<(last: Int, open: [Int: BridgeCall])>

    init(_ simulation: Simulation, _ driver: RealTimeDriver, admitting admitted: [UInt8]) {
        self.simulation = simulation
        self.driver = driver
        self.admitted = admitted
        calls = Confined(simulation, (0, [:]))
    }

    // MARK: - On the session's thread

    func nextInput() -> ClientInput? { inputs.withLock { $0.popFirst() } }

    func pause(for duration: Duration) { usleep(UInt32(duration.nanoseconds / 1000)) }

    func send(_ output: CallOutput, to call: Int) {
        order { [calls] in calls.value.open[call]?.take(output) }
    }

    func endCalls(upTo last: Int, with status: Status) {
        order { [calls] in
            for (number, call) in calls.value.open where number <= last {
                call.take(.event(WatchEvent(type: .error, object: status.value.withKindFirst)))
                call.take(.end)
            }
        }
    }

    func askWebhook(_ body: [UInt8], at target: WebhookTarget) -> Result<[UInt8], WebhookFailure> {
        (try? LoopbackWebhookClient.post(body, to: target).wait())
            ?? .failure(WebhookFailure("context canceled"))
    }

    private func order(_ work: @escaping @Sendable () -> Void) {
        let isFirst = orders.withLock { orders in
            orders.append(work)
            return orders.count == 1
        }
        guard isFirst else { return }
        driver.inject { [self] in
            for work in orders.withLock({ exchange(&$0, with: []) }) { work() }
        }
    }

    // MARK: - In the bridge's own simulation

    @Sendable func answer(_ request: APIRequest) async -> APIResponse {
        guard request.peer.certificateChain.first == admitted else {
            return Self.response(Status(code: 401, reason: .unauthorized, message: "Unauthorized"))
        }
        let asked = OutsideRequest(request)
        let call = begin(asked)
        guard case .answer(let status, let headers, let body)? = await call.next() else {
            return Self.response(
                .serviceUnavailable("the session has gone to another cluster; try again"))
        }
        let carried: APIResponse.Body
        switch body {
        case .bytes(let bytes): carried = .bytes(bytes)
        case .watch: carried = .watch(call.watch())
        case .stream: carried = .stream(call)
        case .command(let stdin, let stdout, let stderr, let tty):
            call.leave(unlessStartedWithin: Defaults.commandStartLimit)
            carried = .upgrade(
                .command(
                    RemoteCommandRequest(stdin: stdin, stdout: stdout, stderr: stderr, tty: tty) {
                        () async throws(Status) in try await call.start(hasInput: stdin)
                    }))
        case .ports:
            call.leave()
            carried = .upgrade(.ports(Ports(calls: self, request: asked)))
        }
        return APIResponse(status: status, headers: headers, body: carried)
    }

    private func begin(_ request: OutsideRequest) -> BridgeCall {
        calls.value.last += 1
        let number = calls.value.last
        let call = BridgeCall(simulation) { [self] input in
            inputs.withLock { $0.append(ClientInput(call: number, input)) }
        } onEnd: { [calls] in
            calls.value.open[number] = nil
        }
        calls.value.open[number] = call
        call.submit(.request(request))
        return call
    }

    private static func response(_ status: Status) -> APIResponse {
        APIResponse(status: status.code, body: .value(status.value.withKindFirst))
    }

    /// Makes a separate call for each connection, because the gateway does not report when a tunnel ends.
    private struct Ports: PodPorts {
        let calls: BridgeCalls
        let request: OutsideRequest

        func connect(to port: Int) async throws(PortForwardFailure) -> any ByteChannel {
            let call = calls.begin(request)
            guard case .answer(_, _, .ports)? = await call.next() else {
                throw PortForwardFailure("lost connection to pod")
            }
            do { try await call.begin(.connect(port: port)) } catch {
                throw PortForwardFailure(error.message)
            }
            return call
        }
    }
}
