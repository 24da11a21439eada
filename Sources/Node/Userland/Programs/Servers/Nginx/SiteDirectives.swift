import API
import Encoding

/// Checks a configuration against the directives that the simulated nginx accepts.
///
/// Differs: nginx accepts the directives for logs, buffers, compression, caching headers, ciphers and workers without
/// an effect. Each other directive acts, or nginx does not start and names it. `docs/reference/images.md` lists those that act.
enum SiteDirectives {
    private static let server: Set = ["server", "location"]
    private static let http: Set = ["http", "server", "location"]

    /// The implemented directives, with the blocks that may contain them. The top level is the block "".
    private static let acting: [String: Set<String>] = [
        ("user pid daemon events http", [""]),
        ("upstream map", ["http"]),
        ("server", ["http", "upstream"]),
        ("listen server_name", ["server"]),
        ("alias proxy_pass internal", ["location"]),
        ("location return rewrite set try_files stub_status", server),
        (
            """
            root index autoindex default_type error_page add_header access_log server_tokens absolute_redirect
            allow deny satisfy auth_basic auth_basic_user_file client_max_body_size ssl_certificate
            proxy_set_header proxy_hide_header proxy_connect_timeout proxy_read_timeout resolver resolver_timeout
            client_body_temp_path proxy_temp_path fastcgi_temp_path uwsgi_temp_path scgi_temp_path
            """, http
        ),
    ].reduce(into: [:]) { (table: inout [String: Set<String>], row: (String, Set<String>)) in
        for name in row.0.split(whereSeparator: \.isWhitespace) { table[String(name)] = row.1 }
    }

    /// Directives that are ignored, because they affect neither a response's status nor its body.
    private static let ignored = Set(
        """
        master_process error_log log_format log_not_found rewrite_log use multi_accept accept_mutex pcre_jit
        types charset sendfile tcp_nopush tcp_nodelay send_timeout reset_timedout_connection expires etag http2 zone least_conn
        client_body_timeout client_header_timeout client_body_buffer_size client_header_buffer_size large_client_header_buffers
        ssl_certificate_key ssl_protocols ssl_ciphers ssl_prefer_server_ciphers ssl_ecdh_curve ssl_dhparam
        proxy_http_version proxy_redirect proxy_send_timeout proxy_request_buffering proxy_busy_buffers_size
        proxy_max_temp_file_size proxy_cache_bypass proxy_ssl_server_name underscores_in_headers chunked_transfer_encoding
        """.split(whereSeparator: \.isWhitespace).map(String.init))

    /// Directives whose names begin with one of these are ignored, too.
    private static let ignoredPrefixes = """
        worker_ gzip keepalive open_file_cache proxy_buffer ssl_session_ ssl_stapling types_hash_ server_names_hash_
        proxy_headers_hash_ variables_hash_ map_hash_
        """.split(whereSeparator: \.isWhitespace)

    /// The minimum number of arguments, for the directives whose minimum is not 1.
    private static let fewestWords = [
        "events": 0, "http": 0, "server": 0, "internal": 0, "stub_status": 0, "set": 2,
        "rewrite": 2, "try_files": 2, "error_page": 2, "add_header": 2, "proxy_set_header": 2,
    ]

    /// - Throws: Nginx's error for the first wrong directive in the block of `parent`, or a refusal that names it.
    static func check(_ parent: SiteConfiguration) throws {
        for directive in parent.block {
            let name = directive.name
            if ignored.contains(name) || ignoredPrefixes.contains(where: name.hasPrefix) {
                continue
            }
            guard let blocks = acting[name] else {
                throw directive.failure("\"\(name)\" is unknown or not supported by Kubarium")
            }
            guard blocks.contains(parent.name) else {
                throw directive.failure("\"\(name)\" directive is not allowed here")
            }
            guard directive.words.count >= (parent.name == "upstream" ? 1 : fewestWords[name] ?? 1)
            else {
                throw directive.failure("invalid number of arguments in \"\(name)\" directive")
            }
            try checkWords(of: directive)
            if name != "map" { try check(directive) }
        }
    }

    private static func checkWords(of directive: SiteConfiguration)
        throws
    {
        let first = directive.words.first ?? ""
        if let source = directive.patternSource, (try? LinearPattern(source)) == nil {
            throw directive.failure(
                "the pattern \"\(source)\" is invalid or not supported by Kubarium")
        }
        let alone = SiteConfiguration(block: [directive])
        let isValid: Bool =
            switch directive.name {
            case "daemon": first == "on" || first == "off"
            case "allow", "deny": first.contains(":") || addresses(first) != nil
            case "listen":
                Int(first.split(separator: ":").last ?? "").map((1...65_535).contains) ?? true
            case "client_max_body_size": alone.size(directive.name) != nil
            case "proxy_connect_timeout", "proxy_read_timeout", "resolver_timeout":
                alone.duration(directive.name) != nil
            case "return":
                UInt16(first).map { $0 < 1000 } ?? (first.contains("://") || first.hasPrefix("$"))
            default: true
            }
        guard isValid else { throw directive.failure("invalid parameter \"\(first)\"") }
        if directive.name == "proxy_pass", !first.contains("$"),
            !first.hasPrefix("http://"), !first.hasPrefix("https://")
        {
            throw directive.failure("invalid URL prefix")
        }
        let refused = directive.words.first {
            switch directive.name {
            case "listen": $0 == "proxy_protocol" || $0 == "quic" || $0.hasPrefix("unix:")
            case "server": $0 == "resolve" || $0.hasPrefix("unix:")
            case "proxy_pass": $0.contains("//unix:")
            case "server_name": $0.hasPrefix("~")
            default: false
            }
        }
        if let refused {
            throw directive.failure("\"\(directive.name) \(refused)\" is not supported by Kubarium")
        }
    }

    /// The address range of an `allow` or `deny` directive; nil for IPv6, which no simulated client uses.
    static func addresses(_ word: String) -> IPv4Block? {
        IPv4Block(word == "all" ? "0.0.0.0/0" : word.contains("/") ? word : word + "/32")
    }
}
