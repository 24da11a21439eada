import API
import Encoding
import Simulation

/// One entry of a webhook configuration: which requests it wants to see, and where it listens.
struct Webhook: Sendable {
    let value: Value
    let name: String
    /// The resource and version in which the request is sent to the webhook.
    let resource: GroupVersionResource

    init(_ value: Value, seeing resource: GroupVersionResource) {
        self.value = value
        self.resource = resource
        name = value["name"].string ?? ""
    }

    var ignoresFailures: Bool { value["failurePolicy"].string == "Ignore" }
    var isReinvoked: Bool { value["reinvocationPolicy"].string == "IfNeeded" }
    /// Whether the webhook may be called for a dry run.
    var allowsDryRun: Bool {
        ["None", "NoneOnDryRun"].contains(value["sideEffects"].string)
    }

    // MARK: - Where

    var target: WebhookTarget {
        WebhookTarget(
            clientConfig: value["clientConfig"],
            timeout: .seconds(value["timeoutSeconds"].int ?? 10))
    }
}

extension WebhookTarget {
    /// Reads a `clientConfig`, which names a server by URL or by Service.
    ///
    /// Upstream: kubernetes apiserver/pkg/util/webhook/client.go.
    init(clientConfig config: Value?, timeout: Duration) {
        let bundle = config["caBundle"].string.flatMap { Base64.decode($0) } ?? []
        self.init(
            url: config["url"].string ?? "", service: nil,
            authorities: String(decoding: bundle, as: UTF8.self), timeout: timeout)
        if let service = config["service"] {
            let found = WebhookTarget.Service(
                namespace: service["namespace"].string ?? "", name: service["name"].string ?? "",
                port: service["port"].int ?? 443)
            let path = (service["path"].string ?? "/").drop { $0 == "/" }
            self.service = found
            url = "https://\(found.name).\(found.namespace).svc:\(found.port)/\(path)"
        }
        url += (url.contains("?") ? "&" : "?") + "timeout=\(timeout.components.seconds)s"
    }
}
