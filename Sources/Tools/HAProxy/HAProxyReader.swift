import Encoding
import Machine
import PodNetwork
import Simulation

/// Reads `haproxy.cfg` line by line. `HAProxyConfiguration` then checks the sections against each other.
///
/// An unknown keyword gets HAProxy's error. A known keyword takes effect, or is noted as not
/// simulated. If an unsupported keyword would affect routing, it is refused by name.
struct HAProxyReader {
    typealias Proxy = HAProxyConfiguration.Proxy
    typealias Server = HAProxyConfiguration.Server
    typealias Words = ArraySlice<String>

    /// The sections that are read, without `global` and `defaults`.
    private(set) var proxies: [Proxy] = []
    private(set) var unsimulated: [String] = []
    private(set) var warnings: [String] = []
    /// `stats socket` in `global` counts as a listener.
    private(set) var hasStatsSocket = false

    private let path: String
    private let files: FileSystem
    private var number = 0
    /// The section that is being read; nil before the first.
    private var section: HAProxyConfiguration.Section?
    private var proxy = Proxy()
    private var defaults = Proxy()
    private var verifiesServers = true

    private var place: String { "parsing [\(path):\(number)] : " }

    /// Reads the configuration, and resolves host names with `files`.
    ///
    /// - Throws: The first error, with its place.
    init(_ text: String, path: String, files: FileSystem) throws(HAProxyError) {
        self.path = path
        self.files = files
        let lines = TextFile.lines(text)
        do throws(HAProxyError) {
            for line in lines {
                number += 1
                let words = line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace)
                if !words.isEmpty { try take(words.map(String.init)[...]) }
            }
            if let last = lines.last, text.utf8.last != UInt8(ascii: "\n") {
                throw HAProxyError(
                    "Missing LF on last line, file might have been truncated at position \(last.utf8.count + 1)."
                )
            }
        } catch { throw HAProxyError(place + "\(error)") }
        closeSection()
    }

    // MARK: - Sections

    private mutating func take(_ line: Words) throws(HAProxyError) {
        let keyword = line.first ?? ""
        if let next = HAProxyConfiguration.Section(rawValue: keyword) {
            return try open(next, names: line.dropFirst())
        }
        if HAProxyWords.sections.contains(keyword) { throw Self.unsupported(line) }
        guard let section else {
            throw HAProxyError("unknown keyword '\(keyword)' out of section.")
        }
        let words = keyword == "no" && line.count > 1 ? line.dropFirst() : line
        let known = section == .global ? HAProxyWords.global : HAProxyWords.ofProxy(after: [])
        if let word = words.first, !known.contains(word) {
            throw HAProxyError(
                "unknown keyword '\(word)' in '\(section)' section"
                    + HAProxyWords.suggestion(for: word, among: known + HAProxyWords.sections))
        }
        if section == .global {
            if line.starts(with: ["stats", "socket"]) { hasStatsSocket = true }
            if line == ["ssl-server-verify", "none"] { verifiesServers = false }
        } else if try belongs(words, in: section) {
            try take(setting: line)
        }
    }

    private mutating func open(_ next: HAProxyConfiguration.Section, names: Words)
        throws(HAProxyError)
    {
        closeSection()
        section = next
        proxy = next == .defaults ? Proxy() : defaults
        proxy.section = next
        proxy.line = number
        guard !next.sides.isEmpty else { return }
        guard let name = names.first else {
            throw HAProxyError("'\(next)' expects an <id> argument")
        }
        if let extra = names.dropFirst().first {
            throw extra == "from"
                ? Self.unsupported([next.rawValue] + names)
                : HAProxyError("'\(next)' cannot handle unexpected argument '\(extra)'.")
        }
        if let twin = proxies.first(where: { $0.name == name && $0.section == next }) {
            throw HAProxyError(
                "\(next) '\(name)' has the same name as \(next) '\(name)' declared at \(path):\(twin.line)."
            )
        }
        proxy.name = name
    }

    private mutating func closeSection() {
        if section == .defaults { defaults = proxy }
        if section?.sides.isEmpty == false { proxies.append(proxy) }
    }

    /// Whether the line applies to `section`. HAProxy warns about a frontend line in a backend, and vice versa.
    private mutating func belongs(_ line: Words, in section: HAProxyConfiguration.Section)
        throws(HAProxyError) -> Bool
    {
        let keyword = line.first ?? ""
        let value = line.dropFirst().first ?? ""
        let values = HAProxyWords.ofProxy(after: [keyword])
        guard values.isEmpty || values.contains(value) else {
            throw HAProxyError(
                keyword == "option"
                    ? "unknown option '\(value)'"
                        + HAProxyWords.suggestion(for: value, among: values)
                    : "'\(keyword)' supports \(Self.listed(values)) (got '\(value)')")
        }
        if section == .defaults, ["bind", "server", "use_backend"].contains(keyword) {
            throw HAProxyError("'\(keyword)' not allowed in 'defaults' section.")
        }
        guard section != .defaults,
            let side = HAProxyWords.side(of: keyword, after: [])
                ?? HAProxyWords.side(of: value, after: [keyword]), !section.sides.contains(side)
        else { return true }
        let reason = "because \(section) '\(proxy.name)' has no \(side) capability."
        if keyword == "server" { throw HAProxyError("'server' not allowed " + reason) }
        warnings.append(place + "'\(values.isEmpty ? keyword : value)' ignored " + reason)
        return false
    }

    // MARK: - The lines of a proxy

    private mutating func take(setting line: Words) throws(HAProxyError) {
        let keyword = line.first ?? ""
        let value = line.dropFirst().first ?? ""
        let rest = line.dropFirst(2)
        switch (keyword, value) {
        case ("bind", _): try bind(value, options: rest)
        case ("mode", "tcp"), ("mode", "http"): proxy.isHTTP = value == "http"
        case ("mode", _): throw HAProxyError("unknown proxy mode '\(value)'.")
        case ("default_backend", _): proxy.defaultBackend = value
        case ("use_backend", _) where rest.isEmpty: proxy.usedBackend = proxy.usedBackend ?? value
        case ("balance", _): try balance(value)
        case ("retries", _): proxy.retries = min(try Self.number(value, of: keyword), 100)
        case ("timeout", _):
            let limit = try time(rest.first, of: "timeout " + value)
            if value == "connect" { proxy.connectLimit = limit }
        case ("option", "redispatch"): proxy.redispatches = true
        case ("no", "option") where rest == ["redispatch"]: proxy.redispatches = false
        case ("option", "httpchk"), ("http-check", "send"):
            proxy.checkPath = rest.first { $0.hasPrefix("/") } ?? proxy.checkPath ?? "/"
        case ("http-check", "connect") where rest == ["ssl"]: proxy.template.checksWithTLS = true
        case ("http-check", "expect") where rest == ["status", "200"]: break
        case ("default-server", _):
            proxy.template = try server(proxy.template, with: line.dropFirst())
        case ("server", _): try addServer(value, rest)
        case ("log", _), ("errorfile", _), ("option", "tcplog"), ("option", "httplog"),
            ("option", "dontlognull"), ("option", "tcp-check"):
            break
        case ("option", _), ("stats", _), ("maxconn", _), ("monitor-uri", _),
            ("tcp-request", "inspect-delay"):
            unsimulated.append("\(keyword) \(value)")
        case ("no", _): unsimulated.append(line.joined(separator: " "))
        default: throw Self.unsupported(line)
        }
    }

    private mutating func bind(_ address: String, options: Words) throws(HAProxyError) {
        guard address.contains(":") else {
            throw HAProxyError("'bind' : missing port specification in '\(address)'")
        }
        if let option = options.first {
            throw HAProxyWords.ofBind.contains(option)
                ? Self.unsupported(["bind", address] + options)
                : HAProxyError(
                    "'bind \(address)' in section '\(proxy.section)': unknown keyword '\(option)'.")
        }
        let isAny = address.hasPrefix(":") || address.hasPrefix("*")
        proxy.binds.append(try endpoint(isAny ? "0.0.0.0" + address.drop { $0 != ":" } : address))
    }

    private mutating func balance(_ algorithm: String) throws(HAProxyError) {
        proxy.takesFirst = algorithm == "first"
        if ["", "roundrobin", "static-rr", "first"].contains(algorithm) { return }
        guard HAProxyWords.algorithms.contains(String(algorithm.prefix { $0 != "(" })) else {
            throw HAProxyError(
                "balance only supports 'roundrobin', 'static-rr', 'leastconn', 'source', 'uri', 'url_param', 'hdr(name)' and 'rdp-cookie(name)' options."
            )
        }
        unsimulated.append("balance " + algorithm)
    }

    // MARK: - Servers

    private mutating func addServer(_ name: String, _ words: Words) throws(HAProxyError) {
        guard let address = words.first else {
            throw HAProxyError("'server' expects <name> and <addr>[:<port>] as arguments.")
        }
        if let twin = proxy.servers.first(where: { $0.name == name }) {
            throw HAProxyError(
                "\(proxy.section) '\(proxy.name)', another server named '\(name)' was already defined at line \(twin.line), please use distinct names."
            )
        }
        do throws(HAProxyError) {
            var added = try server(proxy.template, with: words.dropFirst())
            added.name = name
            added.line = number
            added.endpoint = try endpoint(address)
            if added.checksWithTLS, added.verifies, verifiesServers {
                throw HAProxyError(
                    "verify is enabled by default but no CA file specified. Add 'verify none'.")
            }
            proxy.servers.append(added)
        } catch { throw HAProxyError("'server \(proxy.name)/\(name)' : \(error)") }
    }

    private mutating func server(_ template: Server, with options: Words) throws(HAProxyError)
        -> Server
    {
        var server = template
        var words = options
        while let word = words.popFirst() {
            switch word {
            case "check", "no-check": server.isChecked = word == "check"
            case "check-ssl": server.checksWithTLS = true
            case "backup": server.isBackup = true
            case "inter":
                server.interval = max(try time(words.popFirst(), of: word), .milliseconds(100))
            case "fall": server.fall = try Self.count(words.popFirst(), of: word)
            case "rise": server.rise = try Self.count(words.popFirst(), of: word)
            case "verify":
                try Self.checkVerifyMethod(words.popFirst())
                server.verifies = false
            case "downinter", "fastinter", "slowstart", "maxconn", "maxqueue", "weight",
                "on-marked-down":
                unsimulated.append("\(word) \(words.popFirst() ?? "")")
            case _ where HAProxyWords.ofServer.contains(word): throw Self.unsupported([word])
            default:
                throw HAProxyError(
                    "unknown keyword '\(word)'"
                        + HAProxyWords.suggestion(for: word, among: HAProxyWords.ofServer))
            }
        }
        return server
    }

    private static func checkVerifyMethod(_ method: String?) throws(HAProxyError) {
        guard let method else { throw HAProxyError("'verify' : missing verify method.") }
        if method == "required" { throw unsupported(["verify", method]) }
        guard method == "none" else {
            throw HAProxyError(
                "'verify' : unknown verify method '\(method)', only 'none' and 'required' are supported."
            )
        }
    }

    // MARK: - Values

    /// The port is 0 if `text` has none.
    private func endpoint(_ text: String) throws(HAProxyError) -> Endpoint {
        let host = text.prefix { $0 != ":" }
        let digits = text.dropFirst(host.count + 1)
        guard let port = digits.isEmpty ? 0 : UInt16(digits) else {
            throw HAProxyError("invalid port '\(digits)'")
        }
        guard let found = ServerAddress("https://" + host)?.endpoint(in: files) else {
            throw HAProxyError("could not resolve address '\(host)'.")
        }
        return Endpoint(found.address, Int(port))
    }

    private static func number(_ text: String?, of keyword: String) throws(HAProxyError) -> Int {
        guard let number = text.flatMap({ UInt32($0) }) else {
            throw HAProxyError("'\(keyword)' expects an integer argument.")
        }
        return Int(number)
    }

    private static func count(_ text: String?, of keyword: String) throws(HAProxyError) -> Int {
        let count = try number(text, of: keyword)
        guard count > 0 else { throw HAProxyError("'\(keyword)' has to be > 0.") }
        return count
    }

    private static let units: [(name: String, length: Duration)] = [
        ("us", .microseconds(1)), ("ms", .milliseconds(1)), ("s", .seconds(1)),
        ("m", .seconds(60)), ("h", .hours(1)), ("d", .hours(24)),
    ]

    /// Parses a time, by default in milliseconds. Extra letters, as in `5sec`, get a warning.
    private mutating func time(_ text: String?, of keyword: String) throws(HAProxyError) -> Duration
    {
        let digits = (text ?? "").prefix(while: \.isNumber)
        guard let text, let amount = UInt32(digits) else {
            throw HAProxyError("'\(keyword)' expects an integer value (in milliseconds)")
        }
        let suffix = digits.count == text.count ? "ms" : text.dropFirst(digits.count)
        guard let unit = Self.units.first(where: { suffix.hasPrefix($0.name) }) else {
            throw HAProxyError("unexpected character '\(suffix.prefix(1))' in '\(keyword)'")
        }
        if let extra = suffix.dropFirst(unit.name.count).first {
            warnings.append("unexpected character '\(extra)' after the timer value '\(text)'")
        }
        let time = unit.length * Int(amount)
        guard time <= .milliseconds(Int32.max) else {
            throw HAProxyError("timer overflow in argument '\(text)' to '\(keyword)'")
        }
        return time
    }

    private static func unsupported(_ words: some Sequence<String>) -> HAProxyError {
        HAProxyError("'\(words.joined(separator: " "))' is not supported by Kubarium")
    }

    private static func listed(_ words: [String]) -> String {
        words.map { "'\($0)'" }.joined(separator: ", ")
    }
}
