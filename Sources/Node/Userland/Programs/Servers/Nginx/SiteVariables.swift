import Encoding
import Machine
import PodNetwork
import Simulation

/// The variables of nginx, such as `$host`, for one request.
///
/// Upstream: nginx ngx_http_core_module, Embedded Variables.
struct SiteVariables {
    let request: HTTPRequest
    let connection: Connection
    let process: Process
    /// The server or the location that handles the request now.
    var site: SiteConfiguration
    /// The decoded path and the query, which a rewrite or an internal redirect changes.
    var uri = ""
    var query = ""
    /// The variables that `set` has assigned, by lowercase name.
    var assigned: [String: String] = [:]
    /// The capture groups of the last regular expression that has matched.
    var captures: [String?] = []

    private static let values: [String: @Sendable (SiteVariables) -> String] = [
        "args": { $0.query }, "query_string": { $0.query },
        "is_args": { $0.query.isEmpty ? "" : "?" },
        "content_length": { $0.request.headers["Content-Length"] ?? "" },
        "content_type": { $0.request.headers["Content-Type"] ?? "" },
        "document_root": { $0.site["root"]?.first ?? "" },
        "uri": { $0.uri }, "document_uri": { $0.uri },
        "remote_user": { PasswordFile.login(of: $0.request)?.user ?? "" },
        "request_uri": { $0.request.target }, "request_method": { $0.request.method },
        "request": { "\($0.request.method) \($0.request.target) \($0.request.version)" },
        "request_id": { Hex.text($0.process.simulation.random("nginx").bytes(16)) },
        "host": { $0.request.host }, "hostname": { $0.process.machine.hostname },
        "nginx_version": { SiteProgram.nginxVersion($0.process) }, "pid": { "\($0.process.id)" },
        "remote_addr": { "\($0.connection.remote.address)" },
        "remote_port": { "\($0.connection.remote.port)" },
        "server_addr": { "\($0.connection.local.address)" },
        "server_port": { "\($0.connection.local.port)" },
        "server_name": { $0.site["server_name"]?.first ?? "" },
        "server_protocol": { $0.request.version },
        "scheme": { $0.isSecure ? "https" : "http" }, "https": { $0.isSecure ? "on" : "" },
        "time_iso8601": { $0.time("%Y-%m-%dT%H:%M:%S+00:00") },
        "time_local": { $0.time("%d/%b/%Y:%H:%M:%S +0000") }, "msec": { $0.time("%s.000") },
        "proxy_add_x_forwarded_for": {
            ($0.request.headers["X-Forwarded-For"].map { $0 + ", " } ?? "")
                + "\($0.connection.remote.address)"
        },
    ]

    /// The prefixes of the variables for a request's headers, parameters and cookies.
    private static let families = ["http_", "arg_", "cookie_"]

    /// The prefixes of the variables that the real nginx has and Kubarium lacks.
    private static let lacking = """
        ancient_browser binary_remote_addr body_bytes_sent bytes_sent connection date_ fastcgi_ geoip_ gzip_ratio http2
        http3 invalid_referer limit_ modern_browser msie otel_ pipe proxy_ realip_ realpath_root request_
        secure_link sent_ slice_range ssl_ status tcpinfo_ uid_ upstream_
        """.split(whereSeparator: \.isWhitespace)

    /// `text` with each variable replaced by its value.
    func filled(_ text: String) -> String { Self.replacing(in: text, with: value) }

    private func value(_ name: String) -> String {
        if let group = Int(name) { return group < captures.count ? captures[group] ?? "" : "" }
        if let value = assigned[name] { return value }
        if let value = Self.values[name] { return value(self) }
        let key = name.splitOnce("_")?.1 ?? ""
        func find(in pairs: String, between separator: String) -> String {
            pairs.split(separator: separator).map(String.init).compactMap { $0.splitOnce("=") }
                .first { $0.0.lowercased() == key }?.1 ?? ""
        }
        if name.hasPrefix("http_") { return request.headers[key.replacing("_", with: "-")] ?? "" }
        if name.hasPrefix("arg_") { return find(in: query, between: "&") }
        return name.hasPrefix("cookie_")
            ? find(in: request.headers["Cookie"] ?? "", between: "; ") : ""
    }

    private var isSecure: Bool { connection.tlsSession != nil }

    private func time(_ format: String) -> String {
        TimeFormat.render(CivilTime(process.simulation.now), format)
    }

    // MARK: - Checking a configuration

    /// Returns the unsupported nginx variables that appear in response texts and headers.
    ///
    /// - Throws: Nginx's error for an undefined variable, or a refusal if routing or access needs an unsupported one.
    static func check(_ configuration: SiteConfiguration) throws -> [String] {
        let directives = configuration.descendants
        func names(in kinds: [String]) -> [String] {
            directives.filter { kinds.contains($0.name) }
                .flatMap { $0.words.dropFirst($0.name == "rewrite" ? 1 : 0) }.flatMap(Self.names)
        }
        let assigned = directives.filter { $0.name == "set" }.flatMap { $0.words.prefix(1) }
            .flatMap(Self.names)
        func isLacking(_ name: String) -> Bool {
            values[name] == nil && Int(name) == nil && !assigned.contains(name)
                && !families.contains(where: name.hasPrefix)
        }
        let mapped = names(in: ["map"])
        let deciding = names(in: [
            "set", "proxy_pass", "rewrite", "try_files", "root", "alias", "index", "error_page",
            "auth_basic", "auth_basic_user_file",
        ]).filter(isLacking)
        let shown = names(in: ["return", "add_header", "proxy_set_header"]).filter(isLacking)
        for name in deciding + shown + names(in: ["log_format"]).filter(isLacking) {
            let isCaptured = directives.contains { $0.words.contains { $0.contains("<\(name)>") } }
            if !isCaptured, !mapped.contains(name), !lacking.contains(where: name.hasPrefix) {
                throw AppletFailure("[emerg] unknown \"\(name)\" variable")
            }
        }
        if let name = deciding.first
            ?? names(in: ["return"]).first(where: { isLacking($0) && mapped.contains($0) })
        {
            throw AppletFailure("[emerg] the variable $\(name) is not supported by Kubarium")
        }
        return Set(shown).sorted()
    }

    private static func names(in text: String) -> [String] {
        var names: [String] = []
        _ = replacing(in: text) {
            names.append($0)
            return ""
        }
        return names
    }

    /// Replaces each `$NAME` and `${NAME}`. Names are passed in lowercase, because nginx ignores their case.
    private static func replacing(in text: String, with value: (String) -> String) -> String {
        let parts = text.parts(between: "$")
        return parts.dropFirst().reduce(parts.first ?? "") { result, part in
            let braces = part.hasPrefix("{") ? 1 : 0
            let word = part.dropFirst(braces).prefix {
                $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_")
            }
            // A capture group's number is a single digit.
            let name = word.first?.isNumber == true ? word.prefix(1) : word
            return result + (name.isEmpty ? "$" + part : value(name.lowercased()))
                + (name.isEmpty ? "" : part.dropFirst(name.count + 2 * braces))
        }
    }
}
