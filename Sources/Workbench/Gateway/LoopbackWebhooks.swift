package import APIServer
import NIOCore
package import Simulation

/// Lets the API server of `serve` call webhooks on this machine. The cluster keeps running while a call waits.
///
/// ```
///   task of the cluster ──post──▶ event loop ──TLS, HTTP/1.1──▶ 127.0.0.1:8443
///          ▲ waits                     │
///          └────── driver.inject ◀─────┘
/// ```
package final class LoopbackWebhooks: WebhookTransport {
    private let simulation: Simulation
    private let driver: RealTimeDriver

    package init(_ simulation: Simulation, driver: RealTimeDriver) {
        self.simulation = simulation
        self.driver = driver
    }

    package func post(
        _ body: [UInt8], to target: WebhookTarget
    ) async throws(WebhookFailure) -> [UInt8] {
        let answers = Mailbox<Result<[UInt8], WebhookFailure>>(simulation)
        LoopbackWebhookClient.post(body, to: target).whenSuccess { [driver] outcome in
            driver.inject { answers.send(outcome) }
        }
        guard let outcome = try? await answers.next() else {
            throw WebhookFailure("context canceled")
        }
        return try outcome.get()
    }
}
