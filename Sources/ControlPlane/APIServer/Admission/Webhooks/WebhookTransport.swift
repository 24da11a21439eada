/// How the API server reaches an admission webhook.
///
/// The cluster's implementation reaches a Service over the simulated network. If real sockets are
/// enabled, it can also reach a URL.
package protocol WebhookTransport: Sendable {
    /// Posts `body`, a JSON AdmissionReview, and returns the response body.
    ///
    /// - Throws: If the call fails, with Go's error text.
    func post(_ body: [UInt8], to target: WebhookTarget) async throws(WebhookFailure) -> [UInt8]
}

/// A webhook's address and the CAs that verify its certificate.
package struct WebhookTarget: Sendable {
    /// The webhook's URL, such as `https://hook.default.svc:443/validate?timeout=10s`.
    package var url: String
    /// A Service of the cluster; nil for a server at `url`.
    package var service: Service?
    /// The PEM certificates of the CAs that verify the webhook's certificate.
    package var authorities: String
    package var timeout: Duration

    package init(
        url: String, service: Service? = nil, authorities: String, timeout: Duration
    ) {
        self.url = url
        self.service = service
        self.authorities = authorities
        self.timeout = timeout
    }

    /// A reference to a Service, from `clientConfig.service`.
    package struct Service: Hashable, Sendable {
        package var namespace: String
        package var name: String
        package var port: Int
    }
}

/// Why a webhook did not answer.
package struct WebhookFailure: Error, Sendable, Codable, CustomStringConvertible {
    package var description: String
    /// True if the server did respond, but the response was unexpected.
    private(set) var isAnswer = false

    package init(_ description: String) { self.description = description }

    /// An unsuccessful HTTP status, with client-go's message.
    ///
    /// Upstream: kubernetes apimachinery/pkg/api/errors NewGenericServerResponse.
    package init(status: Int) {
        switch status {
        case 400: description = "the server rejected our request for an unknown reason"
        case 401: description = "the server has asked for the client to provide credentials"
        case 403: description = "unknown"
        case 404: description = "the server could not find the requested resource"
        case 503: description = "the server is currently unable to handle the request"
        case 504:
            description =
                "the server was unable to return a response in the time allotted, but may still be "
                + "processing the request"
        case 500...:
            description =
                "an error on the server (\"unknown\") has prevented the request from succeeding"
        default:
            description =
                "the server responded with the status code \(status) but did not return more information"
        }
        isAnswer = true
    }
}

/// A transport whose calls always fail, for a server without a network.
package struct NoWebhooks: WebhookTransport {
    package init() {}

    package func post(
        _ body: [UInt8], to target: WebhookTarget
    ) async throws(WebhookFailure) -> [UInt8] {
        throw WebhookFailure("dial tcp: no route to host")
    }
}
