/// The timeouts of an etcd client.
///
/// ```
///   request ├─ no member reachable ─┼─ asked, no answer yet ─┤      at most `request` in all
/// ```
package struct EtcdTimeouts: Sendable {
    /// The timeout of one request, including the wait for a reachable member.
    package var request: Duration
    /// The timeout of the TLS handshake. If the client knows only one member, this timeout also limits connecting.
    package var dial: Duration
    /// How long a connection may be idle before a keepalive ping, and how long the ping's reply may take.
    package var keepaliveTime: Duration
    package var keepaliveTimeout: Duration
    /// How long a broken watch waits for a member on which it can resume.
    package var watch: Duration

    package init(
        request: Duration, dial: Duration, keepaliveTime: Duration, keepaliveTimeout: Duration,
        watch: Duration
    ) {
        self.request = request
        self.dial = dial
        self.watch = watch
        self.keepaliveTime = keepaliveTime
        self.keepaliveTimeout = keepaliveTimeout
    }

    /// The timeouts of an API server. They are long enough to outlast a restart of etcd.
    package static let ofServer = EtcdTimeouts(
        request: Defaults.requestTimeout, dial: Defaults.dialTimeout,
        keepaliveTime: Defaults.keepaliveTime, keepaliveTimeout: Defaults.keepaliveTimeout,
        watch: Defaults.watchResumeMax)

    /// The timeouts of etcdctl, from its flags `--command-timeout`, `--dial-timeout`,
    /// `--keepalive-time` and `--keepalive-timeout`. Its watches wait without a limit.
    package static func ofCommand(
        timeout: Duration, dial: Duration, keepaliveTime: Duration, keepaliveTimeout: Duration
    ) -> EtcdTimeouts {
        EtcdTimeouts(
            request: timeout, dial: dial,
            keepaliveTime: max(keepaliveTime, Defaults.keepaliveTimeMin),
            keepaliveTimeout: keepaliveTimeout, watch: .seconds(Int64(Int32.max)))
    }
}
