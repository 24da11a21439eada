import Simulation

/// The tokens issued after password authentication. Each token is valid for a few minutes after its last use.
///
/// Each member keeps its own table. All members learn of a new token through the log, but using a token extends its
/// lifetime only on the member that served the request.
///
/// Upstream: etcd server/auth/simple_token.go.
struct SimpleTokens: Sendable {
    private struct Entry {
        var user: String
        var expiry: SimulatedInstant
    }

    private var entries: [String: Entry] = [:]

    mutating func add(_ token: String, of user: String, now: SimulatedInstant) {
        entries = entries.filter { $0.value.expiry > now }
        entries[token] = Entry(user: user, expiry: now.advanced(by: Defaults.tokenLifetime))
    }

    /// The user of `token`, if it is still valid; also extends its lifetime.
    mutating func user(of token: String, now: SimulatedInstant) -> String? {
        guard let entry = entries[token], entry.expiry > now else { return nil }
        entries[token]?.expiry = now.advanced(by: Defaults.tokenLifetime)
        return entry.user
    }

    mutating func removeAll(of user: String) { entries = entries.filter { $0.value.user != user } }

    mutating func removeAll() { entries = [:] }
}
