import CertManager
import Ingress
import AddOnSupport
import Encoding
import PKI
import PodNetwork
import PublicFiles
import Simulation
import Userland

/// The network outside the cluster: a router that resolves names, and a few Internet hosts.
///
/// ```
///   master, pods ──▶ 192.168.2.1   name server of the machine room (pods: behind CoreDNS)
///                ──▶ github.com:443 ──302──▶ objects.githubusercontent.com:443
/// ```
/// Connections to these hosts behave like all simulated connections: they have latency, and they
/// can be blocked (`Cluster/network`). Their TLS certificates come from the public CA.
///
/// Differs: without `--online` or `--mirror`, the simulated Internet serves only etcd releases and our own
/// manifests, repositories and charts, which `docs/reference/material.md` lists.
final class OutsideWorld: Sendable {
    /// One host of the Internet.
    struct Site: Sendable {
        var name: String
        var aliases: [String] = []
        var address: IPv4Address
        /// The one-way latency in simulated time, in addition to the latency of the local network.
        var distance: Duration
        var answer: @Sendable (HTTPRequest) -> HTTPResponse
    }

    private let simulation: Simulation
    private let router: NetworkNamespace
    private let hosts: [Host]
    private let addOns: [AddOn]
    let realFiles: Confined<(any RealFiles)?>
    /// The certificates of the hosts that exist only in `realFiles`.
    private let realSites: Confined<[String: Identity]>
    /// The request targets that k8s.io has redirected to kubernetes.io.
    private let redirected: Confined<Set<String>>

    /// A site with its network namespace and its certificate.
    private struct Host: Sendable {
        var site: Site
        var namespace: NetworkNamespace
        var identity: Identity
    }

    init(_ network: SimulatedNetwork, _ topology: Topology) throws(ClusterError) {
        let further: [AddOn] = [
            .ingressNginxOnBareMetal, .gatewayFabricKinds, .gatewayFabric2Kinds, .certManagerKinds,
        ]
        addOns = AddOns.all.map { $0.fitting(topology) } + further + AddOn.gatewayFabricVariants
        simulation = network.simulation
        realFiles = Confined(simulation, nil)
        realSites = Confined(simulation, [:])
        redirected = Confined(simulation, [])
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
    /// - Throws: If a port is in use, which means that `start` was called before.
    func start() throws(ClusterError) {
        do {
            try router.answerDatagrams(at: Endpoint(.any, 53)) { [self] datagram, _ in
                resolve(datagram)
            }
            for host in hosts {
                let name = host.site.name
                serve(try host.namespace.listen(443), tls: tlsOptions(of: host)) { [self] in
                    answer($0, at: host.site, for: $1.opener)
                }
                serve(try host.namespace.listen(80), tls: nil) { request, _ in
                    Self.redirect(to: "https://\(request.headers["Host"] ?? name)\(request.target)")
                }
            }
        } catch { throw ClusterError("the outside world cannot start: \(error.text)") }
    }

    /// A real file is served in preference to a stand-in or a 404, but never replaces a file that Kubarium simulates.
    private func answer(_ request: HTTPRequest, at site: Site, for work: TypedWork?) -> HTTPResponse
    {
        let gaps = simulation.gaps
        var asked = request.headers["Host"] ?? site.name
        if asked == "k8s.io" {
            redirected.value.insert(request.target)
            return Self.redirect(to: "https://kubernetes.io" + request.target)
        }
        // Use the pre-redirect address, which identifies the file in mirrors, saved sessions and messages.
        if asked == "kubernetes.io", redirected.value.remove(request.target) != nil {
            asked = "k8s.io"
        }
        let response =
            PublicSite(addOns, gaps: gaps).answer(request.path, at: asked) ?? site.answer(request)
        let isMissing = response.status == 404
        if isMissing || PublicSite.isStandIn(request.path, at: asked),
            ["GET", "HEAD"].contains(request.method),
            let contents = realFiles.value?.file(
                at: asked.lowercased() + request.target, hasStandIn: !isMissing, for: work)
        {
            return HTTPResponse(status: 200, body: contents)
        }
        if isMissing {
            gaps.note(.address(asked + request.path))
        } else if let gap = EtcdDownloads.gap(at: asked + request.path) {
            gaps.note(gap)
        }
        return response
    }

    private static func redirect(to url: String) -> HTTPResponse {
        HTTPResponse(
            status: 301, headers: HTTPHeaders([("Content-Length", "0"), ("Location", url)]))
    }

    private func tlsOptions(of host: Host) -> TLSServerOptions {
        var options = TLSServerOptions(certificateChain: host.identity.chain)
        options.chainForName = { [realSites] in realSites.value[$0.lowercased()]?.chain }
        return options
    }

    private func serve(
        _ listener: Listener, tls: TLSServerOptions?, _ answer: @escaping HTTPServer.Handler
    ) {
        let server = HTTPServer(simulation, answer)
        simulation.spawn("web server") {
            await withDiscardingTaskGroup { group in
                while let connection = try? await listener.accept() {
                    group.addTask {
                        if let tls {
                            guard (try? await connection.acceptTLS(tls)) != nil else {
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

    /// Whether `name` may exist on the real Internet. False for the example names that RFC 2606 reserves.
    private static func isPublic(_ name: String) -> Bool {
        let labels = name.split(separator: ".").suffix(2)
        return labels.count == 2 && labels.first != "example"
            && ["com", "org", "net", "io", "dev", "sh", "app", "cn", "de", "ch", "edu"].contains(
                labels.last)
    }

    /// Resolves `name` to the server of `PublicSite` if the current command may download real files
    /// from that host.
    private func addresses(ofRealSite name: String) -> [IPv4Address]? {
        guard
            realFiles.value?.hasSite(name, looksPublic: Self.isPublic(name), for: TypedWork.current)
                == true
        else { return nil }
        if realSites.value[name] == nil {
            realSites.value[name] = try? PublicAuthority.make().issue(
                commonName: name, names: [name], for: .server, lifetime: Defaults.publicLifetime)
        }
        return [AddOns.site.address]
    }

    private func resolve(_ datagram: [UInt8]) -> [UInt8]? {
        guard let query = try? DNSMessage(bytes: datagram), !query.isResponse,
            let question = query.questions.first
        else { return nil }
        let name = question.name.description.lowercased()
        guard let addresses = addresses(of: name) ?? addresses(ofRealSite: name) else {
            if Self.isPublic(name) || SetUpTraffic.needsInternet(forName: name) {
                simulation.gaps.note(.address(name))
            }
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
