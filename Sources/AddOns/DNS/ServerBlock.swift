import Encoding
import PodNetwork
import Simulation

/// The plugins of one server block of a Corefile, with their settings.
///
/// The plugins run in CoreDNS's fixed order, regardless of the order of the lines: log, rewrite,
/// hosts, kubernetes, forward.
struct ServerBlock: Sendable {
    /// The zones that the block is responsible for; `.` matches all names.
    var zones: [DNSName] = []
    /// The answers for which the plugin `log` writes a line.
    var loggedClasses: Set<QueryLog.ResponseClass> = []
    var rewrites: [NameRewrite] = []
    var hosts: HostsTable?
    var cluster: ClusterNames?
    var forwards: [Forward] = []
    var cache: AnswerCache.Rules?
    /// The enabled plugins that have no settings: `errors`, `loadbalance`, `loop`, `reload`.
    var switches: Set<Switch> = []
    var healthPort: Int? = nil
    var readyPort: Int? = nil
    /// How long the server keeps answering after SIGTERM. This is the `lameduck` setting of the plugin `health`.
    var lameDuck: Duration?
    /// The plugins and properties that are accepted but not simulated.
    var unsimulated: [String] = []

    enum Switch: String { case errors, loadbalance, loop, reload }

    /// The plugin `kubernetes`.
    struct ClusterNames: Sendable {
        var domains: [DNSName] = []
        var zones: [DNSName] = []
        var answersForPods = false
        /// The time to live of the records, in seconds.
        var timeToLive: UInt32 = 5
        var passesOn: [DNSName] = []
    }

    /// The plugin `forward`: the upstream servers for names in a zone.
    struct Forward: Sendable {
        var zone: DNSName
        var except: [DNSName] = []
        var servers: [Endpoint]

        func covers(_ name: DNSName) -> Bool {
            name.isWithin([zone]) && !name.isWithin(except)
        }
    }

    /// Reads a file of the server's container; nil if it is not there.
    typealias FileReader = @Sendable (_ path: String) -> String?

    /// The server blocks of a Corefile.
    ///
    /// - Throws: If CoreDNS would reject the Corefile, or if a plugin is not supported here.
    static func all(
        _ text: String, read: FileReader
    ) throws(CorefileError) -> [ServerBlock] {
        var blocks: [ServerBlock] = []
        for block in try Corefile(text).blocks { blocks.append(try ServerBlock(block, read)) }
        return blocks
    }

    private init(_ block: Corefile.Block, _ read: FileReader) throws(CorefileError) {
        for key in block.keys {
            let parts = key.split(separator: ":", omittingEmptySubsequences: false)
            if parts.count > 1, parts.last != "53" {
                throw CorefileError(
                    plugin: "bind", "port \(parts.last ?? "") is not supported by Kubarium, only 53"
                )
            }
            zones.append(DNSName(String(parts[0])).lowercased)
        }
        for directive in block.directives { try add(directive, read) }
    }

    private mutating func add(
        _ directive: Corefile.Directive, _ read: FileReader
    ) throws(CorefileError) {
        switch directive.name {
        case "log":
            loggedClasses.formUnion(try QueryLog.classes(of: directive))
            if ![[], ["."]].contains(directive.arguments) {
                unsimulated.append(directive.words.joined(separator: " "))
            }
            noteProperties(of: directive, besides: ["class"])
        case "rewrite":
            let rewrite = try NameRewrite(directive)
            rewrites.append(rewrite)
            unsimulated += rewrite.unsimulated
        case "hosts":
            hosts = try HostsTable(directive, zones: zones, read)
            unsimulated += hosts?.unsimulated ?? []
        case "kubernetes": cluster = try Self.cluster(directive, zones: zones)
        case "forward":
            forwards.append(try Self.forward(directive, read))
            noteProperties(of: directive, besides: ["except", "max_concurrent 1000"])
        case "cache":
            cache = try AnswerCache.Rules(directive, zones: zones)
            noteProperties(of: directive, besides: ["disable"])
        case "health":
            healthPort = try Self.port(of: directive) ?? 8080
            for line in directive.lines where line[0] == "lameduck" {
                guard line.count == 2, let duration = GoDuration.parse(line[1]) else {
                    throw CorefileError(plugin: "health", "unable to parse lameduck duration value")
                }
                lameDuck = duration
            }
            noteProperties(of: directive, besides: ["lameduck"])
        case "ready":
            readyPort = try Self.port(of: directive) ?? 8181
            noteProperties(of: directive, besides: [])
        case "bufsize", "minimal", "prometheus": unsimulated.append(directive.name)
        default:
            if let plugin = Switch(rawValue: directive.name) {
                switches.insert(plugin)
                if ![[], ["round_robin"], ["30s"]].contains(directive.arguments) {
                    unsimulated.append(directive.words.joined(separator: " "))
                }
                return noteProperties(of: directive, besides: [])
            }
            if Self.unsupported.contains(directive.name) {
                throw CorefileError(plugin: directive.name, "is not supported by Kubarium")
            }
            throw CorefileError(line: directive.number, "Unknown directive '\(directive.name)'")
        }
    }

    /// Records each property of `directive` as not simulated, unless its name or its whole line is in `known`.
    private mutating func noteProperties(of directive: Corefile.Directive, besides known: [String])
    {
        unsimulated += directive.lines.filter {
            !known.contains($0[0]) && !known.contains($0.joined(separator: " "))
        }.map { "\(directive.name) \($0[0])" }
    }

    /// The port in the directive's `[HOST]:PORT` argument; nil if there is no such argument.
    private static func port(of directive: Corefile.Directive) throws(CorefileError) -> Int? {
        guard let address = directive.arguments.first else { return nil }
        guard let port = address.splitOnce(":").flatMap({ UInt16($0.1) }) else {
            throw CorefileError(
                plugin: directive.name, "address \(address): missing port in address")
        }
        return Int(port)
    }

    /// The properties of the plugin `kubernetes` that CoreDNS has and Kubarium lacks.
    private static let unsupportedProperties: Set = [
        "endpoint", "endpoint_pod_names", "ignore", "kubeconfig", "labels", "multicluster",
        "namespace_labels", "namespaces", "noendpoints", "pods", "startup_timeout", "tls",
    ]

    private static let unsupported: Set = [
        "acl", "any", "auto", "autopath", "azure", "bind", "cancel", "chaos", "clouddns", "debug",
        "dns64", "dnssec", "dnstap", "erratic", "etcd", "file", "geoip", "grpc", "header", "import",
        "k8s_external", "local", "metadata", "multisocket", "nsid", "on", "pprof", "root",
        "route53", "secondary", "sign", "template", "timeouts", "tls", "trace", "transfer", "tsig",
        "view", "whoami",
    ]

    private static func cluster(
        _ directive: Corefile.Directive, zones: [DNSName]
    ) throws(CorefileError) -> ClusterNames {
        var cluster = ClusterNames()
        cluster.zones = directive.arguments.map { DNSName($0).lowercased }
        if cluster.zones.isEmpty { cluster.zones = zones }
        cluster.domains = cluster.zones.filter { $0.labels.last != "arpa" }
        for words in directive.lines {
            switch (words[0], words.dropFirst().first) {
            case ("pods", "insecure"): cluster.answersForPods = true
            case ("pods", "disabled"): cluster.answersForPods = false
            case ("ttl", let seconds?):
                guard let seconds = UInt32(seconds), seconds <= 3600 else {
                    throw CorefileError(
                        plugin: directive.name, "ttl must be in range [0, 3600]: \(seconds)")
                }
                cluster.timeToLive = seconds
            case ("fallthrough", _): cluster.passesOn = DNSName.zones(words.dropFirst())
            case (let name, _) where unsupportedProperties.contains(name):
                throw CorefileError(
                    plugin: directive.name,
                    "'\(words.joined(separator: " "))' is not supported by Kubarium")
            default:
                throw CorefileError(
                    plugin: directive.name,
                    "unknown property '\(words.joined(separator: " "))'")
            }
        }
        return cluster
    }

    private static func forward(
        _ directive: Corefile.Directive, _ read: FileReader
    ) throws(CorefileError) -> Forward {
        guard directive.arguments.count > 1 else {
            throw CorefileError(
                line: directive.number,
                "Wrong argument count or unexpected line ending after '\(directive.words.last ?? "")'"
            )
        }
        var forward = Forward(zone: DNSName(directive.arguments[0]).lowercased, servers: [])
        for target in directive.arguments.dropFirst() {
            if let server = Endpoint(nameServer: String(target.trimmingPrefix("dns://"))) {
                forward.servers.append(server)
            } else if target.hasPrefix("tls://") {
                throw CorefileError(plugin: directive.name, "tls:// is not supported by Kubarium")
            } else if let text = read(target) {
                forward.servers += text.split(separator: "\n").compactMap { line in
                    let words = line.split(separator: " ")
                    return words.first == "nameserver"
                        ? words.dropFirst().first.flatMap { Endpoint(nameServer: String($0)) } : nil
                }
            } else {
                throw CorefileError(
                    plugin: directive.name, "not an IP address or file: \"\(target)\"")
            }
        }
        for words in directive.lines where words[0] == "except" {
            forward.except = DNSName.zones(words.dropFirst())
        }
        return forward
    }
}

extension DNSName {
    /// The zones in `words`. If `words` is empty, the result matches all names.
    static func zones(_ words: some Collection<String>) -> [DNSName] {
        words.isEmpty ? [DNSName(labels: [])] : words.map { DNSName($0).lowercased }
    }

    func isWithin(_ zones: [DNSName]) -> Bool {
        zones.contains { lowercased.labels(below: $0) != nil }
    }
}

extension Endpoint {
    /// Parses an address with an optional port, such as `10.0.0.10` or `10.0.0.10:5353`.
    fileprivate init?(nameServer text: String) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        guard let address = IPv4Address(String(parts[0])), parts.count < 3,
            let port = parts.count == 2 ? Int(parts[1]) : 53, 1...65_535 ~= port
        else { return nil }
        self.init(address, port)
    }
}
