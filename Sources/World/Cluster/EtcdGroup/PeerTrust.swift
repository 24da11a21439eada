import Encoding
import PKI
import Simulation

/// Decides whether two members of a stacked etcd accept each other's peer certificates.
///
/// An open connection is not affected when its certificates change or expire. Two members are therefore not checked
/// again after they have connected, until one of them restarts.
final class PeerTrust: Sendable {
    /// The peer port of a running member.
    struct Port: Sendable {
        let address: IPv4Address
        /// Reads the certificate files, as etcd does at each handshake; nil if they cannot be used.
        let readTLS: @Sendable () -> EtcdTLS?
        /// Logs why a connection with the member at an address has failed.
        let logRejection: @Sendable (_ peer: IPv4Address, _ reason: String) -> Void
    }

    private struct State {
        /// The peer ports, by member ID.
        var ports: [UInt64: Port] = [:]
        var connected: Set<Pair> = []
        var logged: Set<Pair> = []
    }

    private struct Pair: Hashable {
        let lower: UInt64
        let higher: UInt64

        func includes(_ member: UInt64) -> Bool { lower == member || higher == member }
    }

    private let simulation: Simulation
    private let state: Confined<State>

    init(_ simulation: Simulation) {
        self.simulation = simulation
        state = Confined(simulation, State())
    }

    /// Call this with the port when a member starts, and with nil when the member stops.
    func setPort(_ port: Port?, of member: UInt64) {
        state.value.ports[member] = port
        state.value.connected = state.value.connected.filter { !$0.includes(member) }
        state.value.logged = state.value.logged.filter { !$0.includes(member) }
    }

    /// False if a handshake between the two members fails. A member without a `Port` is not checked.
    func accepts(_ one: UInt64, _ other: UInt64) -> Bool {
        let pair = Pair(lower: min(one, other), higher: max(one, other))
        guard !state.value.connected.contains(pair), let first = state.value.ports[one],
            let second = state.value.ports[other]
        else { return true }
        guard let reason = problem(from: first, to: second) ?? problem(from: second, to: first)
        else {
            state.value.connected.insert(pair)
            return true
        }
        if state.value.logged.insert(pair).inserted {
            first.logRejection(second.address, reason)
            second.logRejection(first.address, reason)
        }
        return false
    }

    /// Why a connection from `client` to `server` fails; nil if it is opened.
    private func problem(from client: Port, to server: Port) -> String? {
        guard let own = client.readTLS(), let other = server.readTLS() else {
            return "tls: failed to load a peer certificate"
        }
        let now = simulation.now
        do throws(CertificateVerifier.Failure) {
            try CertificateVerifier(roots: own.clientAuthorities ?? [])
                .verifyServer(chain: other.chain, hostname: "\(server.address)", now: now)
            _ = try CertificateVerifier(roots: other.clientAuthorities ?? [])
                .verifyClient(chain: own.chain, now: now)
            return nil
        } catch { return error.goText }
    }
}
