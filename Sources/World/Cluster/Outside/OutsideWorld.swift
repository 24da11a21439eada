import CertManager
import Ingress
import AddOnSupport
import Encoding
import PKI
import PodNetwork
import PublicFiles
import Simulation
import Userland

/// What lies beyond the cluster: the router that resolves names, and a few hosts of the Internet.
///
/// ```
///   master, pods ──▶ 192.168.2.1   name server of the machine room (pods: behind CoreDNS)
///                ──▶ github.com:443 ──302──▶ objects.githubusercontent.com:443
/// ```
/// Connections to it are like any others of the simulated network: they take time, they can be cut
/// (`Cluster/network`), and TLS shows certificates of the public authority.
///
/// Differs: the simulated Internet serves only etcd releases and our own manifests, repositories and
/// charts, which `docs/reference/material.md` lists.
final class OutsideWorld: Sendable {
    /// One host of the Internet.
    struct Site: Sendable {
        var name: String
        var aliases: [String] = []
        var address: IPv4Address
        /// **Unit**: time for one way, beyond the machine room's own.
        var distance: Duration
        var answer: @Sendable (HTTPRequest) -> HTTPResponse
    }

    private let simulation: Simulation
    private let router: NetworkNamespace
    private let hosts: [Host]
    private let addOns: [AddOn]
    private let behavior: Confined<Behavior>

    /// A site with what it needs to be reached.
    private struct Host: Sendable {
        var site: Site
        var namespace: NetworkNamespace
        var identity: Identity
    }

    init(_ network: SimulatedNetwork, _ topology: Topology, behavior: Confined<Behavior>)
        throws(ClusterError)
    {
        addOns =
            AddOns.all.map { $0.fitting(topology) }
            + (topology.behavior.hasUpstreamAddOns
                ? [
                    .ingressNginxOnBareMetal, .gatewayFabricKinds, .gatewayFabric2Kinds,
                    .certManagerKinds,
                ]
                    + AddOn.gatewayFabricVariants : [])
        simulation = network.simulation
        self.behavior = behavior
        router = network.makeHost("router", addresses: [topology.nameServer])
        do {
            let authority = try PublicAuthority.make()
            var hosts: [Host] = []
            for site in EtcdDownloads.sites + [AddOns.site]
                + (topology.hasRepositories ? [AddOns.packageSite] : [])
            {
                hosts.append(
                    Host(
                        site: site,
                        namespace: network.makeHost(
                            site.name, addresses: [site.address], distance: site.distance),
                        identity: try authority.issue(
                            commonName: site.name, names: [site.name] + site.aliases, for: .server,
                            lifetime: Defaults.publicLifetime)))
            }
            self.hosts = hosts
        } catch { throw ClusterError(error.description) }
    }

    /// The addresses of a name on the Internet; nil if there is no such name.
    func addresses(of name: String) -> [IPv4Address]? {
        let found = hosts.filter { ([$0.site.name] + $0.site.aliases).contains(name.lowercased()) }
            .map(\.site.address)
        return found.isEmpty ? nil : found
    }

    /// Starts the name server and the hosts' web servers.
    ///
    /// **Throws** if a port is taken: the world was started before.
    func start() throws(ClusterError) {
        do {
            try router.answerDatagrams(at: Endpoint(.any, 53)) { [self] datagram, _ in
                resolve(datagram)
            }
            for host in hosts {
                let name = host.site.name
                serve(try host.namespace.listen(443), identity: host.identity) {
                    [addOns, behavior, gaps = simulation.gaps] request in
                    let asked = request.headers["Host"] ?? name
                    let response =
                        PublicSite(
                            addOns, gaps: gaps, hasEarlierCharts: behavior.value.servesEarlierCharts
                        ).answer(request.path, at: asked)
                        ?? host.site.answer(request)
                    if response.status == 404 {
                        gaps.note(.address(asked + request.path))
                    } else if let gap = EtcdDownloads.gap(at: asked + request.path) {
                        gaps.note(gap)
                    }
                    return response
                }
                serve(try host.namespace.listen(80), identity: nil) { request in
                    HTTPResponse(
                        status: 301,
                        headers: HTTPHeaders([
                            ("Content-Length", "0"),
                            (
                                "Location",
                                "https://\(request.headers["Host"] ?? name)\(request.target)"
                            ),
                        ]))
                }
            }
        } catch { throw ClusterError("the outside world cannot start: \(error.text)") }
    }

    private func serve(
        _ listener: Listener, identity: Identity?,
        _ answer: @escaping @Sendable (HTTPRequest) -> HTTPResponse
    ) {
        let server = HTTPServer(simulation) { request, _ in answer(request) }
        simulation.spawn("web server") {
            await withDiscardingTaskGroup { group in
                while let connection = try? await listener.accept() {
                    group.addTask {
                        if let identity {
                            let options = TLSServerOptions(certificateChain: identity.chain)
                            guard (try? await connection.acceptTLS(options)) != nil else {
                                return connection.close()
                            }
                        }
                        await server.converse(connection)
                    }
                }
            }
        }
    }

    // MARK: - Names

    /// Whether the real Internet may have `name`. The names that RFC 2606 keeps for examples do not count.
    private static func isPublic(_ name: String) -> Bool {
        let labels = name.split(separator: ".").suffix(2)
        return labels.count == 2 && labels.first != "example"
            && ["com", "org", "net", "io", "dev", "sh", "app", "cn", "de", "ch", "edu"].contains(
                labels.last)
    }

    private func resolve(_ datagram: [UInt8]) -> [UInt8]? {
        guard let query = try? DNSMessage(bytes: datagram), !query.isResponse,
            let question = query.questions.first
        else { return nil }
        guard let addresses = addresses(of: question.name.description) else {
            let name = question.name.description.lowercased()
            if Self.isPublic(name) { simulation.gaps.note(.address(name)) }
            return query.reply(.nameError).bytes
        }
        var reply = query.reply()
        if question.type == .a || question.type == .any {
            reply.answers = addresses.map {
                DNSRecord(question.name, timeToLive: 60, .a($0.bits))
            }
        }
        return reply.bytes
    }
}
