import NIOCore

/// The gateway's timeouts for clients, in wall-clock time.
///
/// As upstream, a client may take any time to read a response. No timeout is needed, because buffered data is bounded,
/// and the API server ends a watch that falls behind.
package struct ClientTimeouts: Sendable {
    /// The timeout for TLS and the first request's head. Source: kube-apiserver, `ReadHeaderTimeout` 32 s.
    package var head = Duration.seconds(32)
    /// The timeout for a request's body. Source: kube-apiserver, `--request-timeout`.
    package var body = Duration.seconds(60)
    /// The timeout for the next request on a keep-alive connection. Source: kube-apiserver, 90 s.
    package var idle = Duration.seconds(90)
    /// Within this time, a client may reset `Defaults.resetsMax` streams.
    package var resetsWindow = Duration.seconds(2)

    package init() {}
}

extension TimeAmount {
    /// Converts a `Duration` to the time type of SwiftNIO.
    init(_ duration: Duration) {
        let (seconds, attoseconds) = duration.components
        self = .nanoseconds(seconds * 1_000_000_000 + attoseconds / 1_000_000_000)
    }
}
