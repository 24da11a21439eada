import Encoding
import Machine
import PodNetwork
import Simulation

/// A loaded nginx configuration. nginx checks it, resolves names and reads certificates at each start or reload.
///
/// A Service's new address or a renewed certificate therefore has no effect until the next reload.
struct Site: Sendable {
    /// One address of a server behind `proxy_pass`.
    struct Peer: Sendable {
        var endpoint: Endpoint
        var weight = 1
        var isBackup = false
    }

    /// The servers, each with the settings that it inherits.
    private(set) var servers = [SiteConfiguration()]
    private(set) var files: [(path: String, text: String)] = []
    /// The first argument of each top-level and `http` directive, by directive name.
    private(set) var settings: [String: String] = [:]
    /// The nginx variables that the configuration uses but Kubarium does not support.
    private(set) var lackingVariables: [String] = []
    /// The backends, keyed by the name of an `upstream` or the `HOST:PORT` of a `proxy_pass`.
    private(set) var peers: [String: [Peer]] = [:]
    /// The addresses of the name servers listed in `resolver` directives.
    private(set) var resolvers: [String: IPv4Address] = [:]
    /// The certificates, keyed by the argument of `ssl_certificate`.
    private var certificates: [String: TLSServerOptions] = [:]
    /// The main file's directory. Relative paths of password files and certificates are resolved against it.
    private var directory = "/"

    /// The main configuration file with all included files.
    private var whole = SiteConfiguration()

    var requestCount = 0
    /// How many requests each group of `peers` has received, for round robin.
    var nextSlots: [String: Int] = [:]

    /// Creates a configuration with one server on port 80 and the default settings.
    init() {}

    /// - Throws: The `AppletFailure` with which nginx refuses to start.
    init(path: String, global: String, _ process: Process) throws {
        var reader = SiteReader(path: path, process)
        whole = try reader.read(global: global)
        try SiteDirectives.check(whole)
        guard whole["events"] != nil else {
            throw AppletFailure("[emerg] no \"events\" section in configuration")
        }
        lackingVariables = try SiteVariables.check(whole)
        files = reader.files
        directory = Path.parent(path)
        let http = whole.all("http")
        servers = http.flatMap { $0.all("server").map($0.narrowed) }
        for directive in whole.block + http.flatMap(\.block) {
            settings[directive.name] = directive.words.first ?? ""
        }
    }

    /// Looks up the names and reads the certificates.
    ///
    /// - Throws: The `AppletFailure` with which nginx refuses to start.
    mutating func resolve(_ process: Process) async throws {
        for upstream in whole.all("http").flatMap({ $0.all("upstream") }) {
            peers[upstream.lastWord] = try await Self.peers(of: upstream, process)
        }
        for directive in whole.descendants { try await prepare(directive, process) }
    }

    func absolute(_ path: String) -> String {
        path.hasPrefix("/") ? path : Path.join(directory, path)
    }

    // MARK: - Loading

    private mutating func prepare(_ directive: SiteConfiguration, _ process: Process) async throws {
        let word = directive.words.first ?? ""
        switch directive.name {
        case "proxy_pass" where !word.contains("$"):
            guard let url = WebAddress(word) else { throw directive.failure("invalid URL") }
            guard group(for: url) == nil else { return }
            let found = try await Self.addresses(of: url.host, for: directive, process)
            peers["\(url.host):\(url.port)"] = found.map { Peer(endpoint: Endpoint($0, url.port)) }
        case "resolver":
            let host = String(word.prefix { $0 != ":" })
            resolvers[word] = try await Self.addresses(of: host, for: directive, process).first
        case "ssl_certificate", "ssl_certificate_key":
            guard let certificate = AgnhostServer(process).certificate(absolute(word)) else {
                let kind = directive.name == "ssl_certificate" ? "certificate" : "certificate key"
                throw AppletFailure(
                    "[emerg] cannot load \(kind) \"\(absolute(word))\": No such file or directory")
            }
            if directive.name == "ssl_certificate" { certificates[word] = certificate }
        default: break
        }
    }

    private static func peers(of upstream: SiteConfiguration, _ process: Process) async throws
        -> [Peer]
    {
        var peers: [Peer] = []
        for server in upstream.all("server") {
            guard let url = WebAddress(server.words[0]) else {
                throw server.failure("invalid port in upstream \"\(server.words[0])\"")
            }
            let found = try await addresses(of: url.host, for: server, process)
            guard !server.words.contains("down") else { continue }
            let weight = server.words.first { $0.hasPrefix("weight=") }.flatMap {
                UInt16($0.trimmingPrefix("weight="))
            }
            peers += found.map {
                Peer(
                    endpoint: Endpoint($0, url.port), weight: max(Int(weight ?? 1), 1),
                    isBackup: server.words.contains("backup"))
            }
        }
        return peers
    }

    /// Looks up `host` as any other program would, with `/etc/hosts` and the search domains.
    private static func addresses(
        of host: String, for directive: SiteConfiguration, _ process: Process
    ) async throws -> [IPv4Address] {
        if let address = IPv4Address(host) { return [address] }
        let entries = (try? await NameResolver(process).entries(of: host)) ?? []
        try Task.checkCancellation()
        guard !entries.isEmpty else {
            let role = directive.name == "resolver" ? "resolver" : "upstream"
            let name = directive.name == "server" ? directive.words[0] : host
            throw directive.failure("host not found in \(role) \"\(name)\"")
        }
        return entries.map(\.address)
    }

    /// The key under which `peers` stores the servers for `url`.
    func group(for url: WebAddress) -> String? {
        [url.host, "\(url.host):\(url.port)"].first { peers[$0] != nil }
    }

    // MARK: - Choosing a server

    /// One `listen` of a server.
    private struct Binding {
        let server: SiteConfiguration
        let endpoint: Endpoint
        let options: [String]
    }

    private var bindings: [Binding] {
        servers.flatMap { server -> [Binding] in
            let lines = server["listen"] == nil ? [["80"]] : server.all("listen").map(\.words)
            return lines.compactMap { words in
                Self.endpoint(words).map { Binding(server: server, endpoint: $0, options: words) }
            }
        }
    }

    /// The endpoint of a `listen` directive; nil for an IPv6-only socket.
    private static func endpoint(_ words: [String]) -> Endpoint? {
        let word = words[0]
        let port = UInt16(word.split(separator: ":").last ?? "").map(Int.init) ?? 80
        if word.hasPrefix("[") {
            return words.contains("ipv6only=off") ? Endpoint(.any, port) : nil
        }
        let host = String(word.prefix { $0 != ":" })
        return Endpoint(host == "localhost" ? .loopback : IPv4Address(host) ?? .any, port)
    }

    /// The sockets to open. If a port has a wildcard socket, specific addresses on that port share that socket.
    var endpoints: [Endpoint] {
        let all = Set(bindings.map(\.endpoint))
        return all.filter { $0.address == .any || !all.contains(Endpoint(.any, $0.port)) }.sorted()
    }

    /// The bindings for a connection to `local`, with the default server first.
    private func bindings(at local: Endpoint) -> [Binding] {
        let all = bindings
        let exact = all.filter { $0.endpoint == local }
        let found = exact.isEmpty ? all.filter { $0.endpoint == Endpoint(.any, local.port) } : exact
        let marked = found.filter {
            $0.options.contains("default_server") || $0.options.contains("default")
        }
        return marked + found
    }

    /// The TLS options of the socket `local`; nil if it does not use TLS.
    func certificate(at local: Endpoint) -> TLSServerOptions? {
        bindings(at: local).first { $0.options.contains("ssl") }?.server["ssl_certificate"]?.first
            .flatMap { certificates[$0] }
    }

    /// Selects the server for `host`. An exact name wins, then the longest wildcard, then the default server.
    func server(named host: String, at local: Endpoint) -> SiteConfiguration {
        let host = host.lowercased()
        let candidates = bindings(at: local).map(\.server)
        func rank(_ name: String) -> Int {
            if name == host { return .max }
            let suffix = name.trimmingPrefix("*")
            if suffix.hasPrefix("."), host.hasSuffix(suffix) || name == "." + host {
                return 1000 + suffix.count
            }
            return name.hasSuffix(".*") && host.hasPrefix(name.dropLast()) ? name.count : 0
        }
        let ranks = candidates.map { server in
            server.all("server_name").flatMap(\.words).map { rank($0.lowercased()) }.max() ?? 0
        }
        return zip(candidates, ranks).first { $1 == ranks.max() }?.0 ?? SiteConfiguration()
    }
}
