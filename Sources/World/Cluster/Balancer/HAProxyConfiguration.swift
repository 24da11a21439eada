import Encoding
import Machine
import PodNetwork
import Simulation

/// The part of `haproxy.cfg` that a load balancer for API servers needs.
///
/// Source: the configuration manual of HAProxy 2.6.
/// Differs: HAProxy passes on whole connections, also in `mode http`, where it only turns TLS away. A keyword that
/// would decide where a request goes is refused by name; `timeout` has an effect only for `connect`.
struct HAProxyConfiguration {
    /// A `frontend`, a `backend`, or a `listen`, which is both.
    struct Proxy {
        var name = ""
        var binds: [Endpoint] = []
        var backend: String?
        var isHTTP = false
        var takesFirst = false
        var redispatches = false
        var retries = 3
        var connectLimit = Duration.seconds(5)
        /// The path of `option httpchk`.
        var checkPath: String?
        var servers: [Server] = []
        /// What `default-server` and `http-check connect` set.
        fileprivate var template = Server()
    }

    struct Server {
        var name = ""
        var endpoint = Endpoint(.any, 0)
        var isChecked = false
        var checksWithTLS = false
        var verifies = true
        var isBackup = false
        var interval = Duration.seconds(2)
        var fall = 3
        var rise = 2
    }

    private enum Section: String { case global, defaults, frontend, backend, listen }

    private(set) var frontends: [Proxy] = []
    private(set) var backends: [Proxy] = []
    /// Keywords that are accepted and have no effect.
    private(set) var unsimulated: [String] = []

    /// Names are looked up in `files`. **Throws** what is wrong, with its place.
    init(_ text: String, path: String, files: FileSystem) throws(ClusterError) {
        var (section, defaults, proxy) = (Section?.none, Proxy(), Proxy())
        func close(_ all: inout HAProxyConfiguration) {
            if section == .defaults { defaults = proxy }
            if section == .frontend || section == .listen { all.frontends.append(proxy) }
            if section == .backend || section == .listen { all.backends.append(proxy) }
        }
        for (index, line) in SavedText.lines(text).enumerated() {
            let words = line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace).map(
                String.init)
            guard let keyword = words.first else { continue }
            if let next = Section(rawValue: keyword) {
                close(&self)
                (section, proxy) = (next, next == .defaults ? Proxy() : defaults)
                proxy.name = words.dropFirst().first ?? ""
                if next == .listen { proxy.backend = proxy.name }
            } else if section != .global {
                do throws(ClusterError) {
                    guard section != nil else {
                        throw ClusterError("unknown keyword '\(keyword)' out of section.")
                    }
                    try take(words[...], into: &proxy, files)
                } catch { throw ClusterError("parsing [\(path):\(index + 1)] : \(error)") }
            }
        }
        close(&self)
        for frontend in frontends where frontend.backend != nil {
            guard let backend = backend(of: frontend) else {
                throw ClusterError(
                    "Proxy '\(frontend.name)': unable to find required default_backend: '\(frontend.backend ?? "")'."
                )
            }
            if frontend.isHTTP, !backend.isHTTP {
                throw ClusterError(
                    "http frontend '\(frontend.name)' tries to use incompatible tcp backend '\(backend.name)' (see 'mode')."
                )
            }
        }
    }

    func backend(of frontend: Proxy) -> Proxy? { backends.first { $0.name == frontend.backend } }

    private mutating func take(
        _ line: ArraySlice<String>, into proxy: inout Proxy, _ files: FileSystem
    ) throws(ClusterError) {
        let (keyword, value, rest) = (
            line.first ?? "", line.dropFirst().first ?? "", line.dropFirst(2)
        )
        switch (keyword, value) {
        case ("bind", _) where rest.isEmpty:
            let text =
                value.hasPrefix(":") || value.hasPrefix("*")
                ? "0.0.0.0" + value.drop { $0 != ":" } : value
            proxy.binds.append(try Self.endpoint(text, files))
        case ("mode", "tcp"), ("mode", "http"): proxy.isHTTP = value == "http"
        case ("default_backend", _): proxy.backend = value
        case ("balance", "roundrobin"), ("balance", "static-rr"), ("balance", "first"):
            proxy.takesFirst = value == "first"
        case ("retries", _): proxy.retries = min(try Self.number(value), 100)
        case ("timeout", "connect"): proxy.connectLimit = try Self.time(rest.first ?? "")
        case ("option", "redispatch"): proxy.redispatches = true
        case ("option", "httpchk"), ("http-check", "send"):
            proxy.checkPath = rest.first { $0.hasPrefix("/") } ?? proxy.checkPath ?? "/"
        case ("http-check", "connect") where rest == ["ssl"]: proxy.template.checksWithTLS = true
        case ("http-check", "expect") where rest == ["status", "200"]: break
        case ("default-server", _): try take(options: line.dropFirst(), into: &proxy.template)
        case ("server", _):
            var server = proxy.template
            (server.name, server.endpoint) = (value, try Self.endpoint(rest.first ?? "", files))
            try take(options: rest.dropFirst(), into: &server)
            if server.checksWithTLS, server.verifies {
                throw ClusterError(
                    "'server \(proxy.name)/\(value)' : verify is enabled by default but no CA file specified. Add 'verify none'."
                )
            }
            proxy.servers.append(server)
        case ("log", _), ("timeout", _), ("errorfile", _): break
        case ("option", "tcplog"), ("option", "httplog"), ("option", "dontlognull"),
            ("option", "tcp-check"):
            break
        case ("option", _), ("balance", _), ("stats", _), ("maxconn", _):
            unsimulated.append("\(keyword) \(value)")
        default: throw ClusterError("'\(line.joined(separator: " "))' is not supported by Kubarium")
        }
    }

    private mutating func take(options: ArraySlice<String>, into server: inout Server)
        throws(ClusterError)
    {
        var words = options
        while let word = words.popFirst() {
            switch word {
            case "check": server.isChecked = true
            case "check-ssl": server.checksWithTLS = true
            case "backup": server.isBackup = true
            case "inter":
                server.interval = max(try Self.time(words.popFirst() ?? ""), .milliseconds(100))
            case "fall": server.fall = try Self.number(words.popFirst() ?? "")
            case "rise": server.rise = try Self.number(words.popFirst() ?? "")
            case "verify" where words.first == "none":
                server.verifies = false
                words.removeFirst()
            case "downinter", "fastinter", "slowstart", "maxconn", "maxqueue", "weight",
                "on-marked-down":
                unsimulated.append("\(word) \(words.popFirst() ?? "")")
            default:
                throw ClusterError("the server's option '\(word)' is not supported by Kubarium")
            }
        }
    }

    private static func endpoint(_ text: String, _ files: FileSystem) throws(ClusterError)
        -> Endpoint
    {
        guard text.contains(":"), let address = ServerAddress("https://" + text) else {
            throw ClusterError("'\(text)' is no ADDRESS:PORT")
        }
        guard let endpoint = address.endpoint(in: files) else {
            throw ClusterError("could not resolve address '\(address.host)'.")
        }
        return endpoint
    }

    private static func number(_ text: String) throws(ClusterError) -> Int {
        guard let number = Int(text), number >= 0 else {
            throw ClusterError("'\(text)' is no number")
        }
        return number
    }

    /// Without a unit it counts milliseconds.
    private static func time(_ text: String) throws(ClusterError) -> Duration {
        guard let time = GoDuration.parse(Int(text) == nil ? text : text + "ms"),
            (.zero ... .hours(24)).contains(time)
        else {
            throw ClusterError("'\(text)' is no length of time")
        }
        return time
    }
}
