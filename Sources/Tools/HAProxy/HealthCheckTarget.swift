/// A server that answers HAProxy's health check by a direct call, which saves a TLS handshake for each check.
///
/// The server's listener holds the target as its `offer`.
package protocol HealthCheckTarget: Sendable {
    /// Returns the HTTP status of an anonymous GET request for `path`.
    func status(ofGet path: String) async -> Int
}
