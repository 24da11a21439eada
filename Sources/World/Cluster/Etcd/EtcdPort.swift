import Encoding
import Etcd
import Kubeadm
import Machine
import PKI
import PodNetwork
import Simulation

/// The interface of an etcd client port. Clients in the cluster call the service directly, without gRPC.
struct EtcdPort: Sendable {
    var service: any EtcdService
    /// The service that an API server uses. For a member of a group, this is the whole group.
    var clusterService: any EtcdService
    /// The port's certificates; nil if the port does not use TLS.
    var tls: EtcdTLS?
    /// Identifies the data. It changes if etcd restarts with different data.
    var dataNumber = 0
    /// The route on which a client has reached the port; `EtcdDialer` sets it.
    var route: SimulatedNetwork.Route?
}

/// The certificates of a port of etcd.
struct EtcdTLS: Sendable {
    var chain: [[UInt8]]
    /// The DER CAs that a client certificate must be signed by; nil if clients need no certificate.
    var clientAuthorities: [[UInt8]]?

    /// The common name of a client.
    ///
    /// - Throws: The TLS alert that the client receives.
    func name(ofClient chain: [[UInt8]], now: SimulatedInstant) throws(ClusterError) -> String? {
        guard let clientAuthorities else { return nil }
        if chain.isEmpty { throw ClusterError("certificate required") }
        do {
            return try CertificateVerifier(roots: clientAuthorities)
                .verifyClient(chain: chain, now: now).commonName
        } catch {
            throw ClusterError(
                error == .expired ? "expired certificate" : "unknown certificate authority")
        }
    }
}

/// Connects etcdctl or an API server to an etcd, and performs both the client's and the server's TLS checks.
struct EtcdDialer: Sendable {
    let cluster: Cluster
    let process: Process
    var chain: [[UInt8]] = []
    /// The DER CAs that the client trusts; nil if it accepts any server certificate.
    var authorities: [[UInt8]]? = []

    /// Returns the prefix of gRPC's error message for a connection that could not be opened.
    static func dialing(_ hostAndPort: String) -> String {
        "transport: Error while dialing: dial tcp \(hostAndPort): "
    }

    /// Connects to the etcd at `HOST:PORT`. Returns its port and the name in the client's certificate.
    ///
    /// - Throws: gRPC's error message.
    func dial(_ hostAndPort: String, usesTLS: Bool) throws(ClusterError) -> (
        port: EtcdPort, caller: String?
    ) {
        let dialing = Self.dialing(hostAndPort)
        guard let address = ServerAddress("https://" + hostAndPort),
            let remote = address.endpoint(in: process.files)
        else { throw ClusterError(dialing + "lookup failed: no such host") }
        let offer: (any Sendable)?
        let route: SimulatedNetwork.Route
        do {
            offer = try process.network.offer(at: remote)
            route = try process.network.network.route(from: process.network, to: remote)
        } catch {
            throw ClusterError(dialing + "connect: connection refused")
        }
        let preface = "error reading server preface: "
        guard var port = offer as? EtcdPort ?? cluster.portOfEtcdGroup(at: remote) else {
            throw ClusterError(preface + "EOF")
        }
        port.route = route
        let handshake = "transport: authentication handshake failed: "
        guard let tls = port.tls else {
            guard usesTLS else { return (port, nil) }
            throw ClusterError(handshake + "tls: first record does not look like a TLS handshake")
        }
        // etcd closes a connection that does not begin with a TLS handshake.
        guard usesTLS else { throw ClusterError(preface + "EOF") }
        let now = process.simulation.now
        if let authorities {
            do {
                try CertificateVerifier(roots: authorities).verifyServer(
                    chain: tls.chain, hostname: address.host, now: now)
            } catch { throw ClusterError(handshake + error.goText) }
        }
        do { return (port, try tls.name(ofClient: chain, now: now)) } catch {
            throw ClusterError(preface + "remote error: tls: \(error)")
        }
    }
}

extension Cluster {
    /// The client port of the member of `etcdGroup` at `endpoint`.
    func portOfEtcdGroup(at endpoint: PodNetwork.Endpoint) -> EtcdPort? {
        guard endpoint.port == ComponentPorts.etcd,
            let seat = etcdGroup?.seat(at: endpoint.address),
            let identity = pki.etcdMember(seat.host.name)
        else { return nil }
        return EtcdPort(
            service: seat.member, clusterService: etcd,
            tls: EtcdTLS(chain: identity.chain, clientAuthorities: [pki.etcdAuthority.certificate]))
    }
}
