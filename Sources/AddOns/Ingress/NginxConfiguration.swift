import API
import Encoding
import PodNetwork

/// Writes a routing table as `nginx.conf`.
///
/// Differs: the Ingress controller routes by its table; editing `nginx.conf` has no effect. The file lists
/// the pods in `upstream` blocks, where ingress-nginx passes them to Lua code.
struct NginxConfiguration {
    let table: RoutingTable
    let endpoints: [Backend: [String]]

    /// The only certificate in the file. As in ingress-nginx, a host's own certificate is chosen
    /// during the handshake.
    static let certificateFile = "/etc/ingress-controller/ssl/default-fake-certificate.pem"

    var text: String {
        let headers = ReverseProxy.headers(
            client: "$remote_addr", host: "$http_host", port: "$server_port", scheme: "$scheme")
        let upstreams = endpoints.sorted { $0.key.name < $1.key.name }.flatMap { backend, pods in
            pods.isEmpty ? [] : block("upstream " + backend.name, pods.map { "server \($0);" })
        }
        let servers = table.servers.sorted { $0.key < $1.key }.flatMap {
            block("server", lines(of: $1, host: $0))
        }
        let http = block(
            "http", headers.map { "proxy_set_header \($0) \($1);" } + upstreams + servers)
        return (["# The controller rewrites this file after each change.", "events {}"] + http)
            .joined(separator: "\n") + "\n"
    }

    private func block(_ head: String, _ lines: [String]) -> [String] {
        [head + " {"] + lines.map { "  " + $0 } + ["}"]
    }

    private func lines(of server: RoutingTable.Server, host: String) -> [String] {
        let mark = host == "_" ? " default_server" : ""
        var lines = [
            "server_name \(host);", "listen 80\(mark);", "listen 443 ssl\(mark);",
            "ssl_certificate \(Self.certificateFile);",
        ]
        if let secret = server.secret {
            lines.append("# The controller shows the certificate of the Secret \(secret).")
        }
        var written: Set<String> = []
        for location in server.locations {
            for head in heads(of: location) where written.insert(head).inserted {
                lines += block(
                    "location " + head, self.lines(of: location, hasTLS: server.secret != nil))
            }
        }
        return lines + (written.contains("/") ? [] : block("location /", ["return 404;"]))
    }

    private func heads(of location: Location) -> [String] {
        switch location.match.kind {
        case .exact: ["= " + location.path]
        case .elements:
            [location.match.stem + "/"]
                + (location.match.stem.isEmpty ? [] : ["= " + location.match.stem])
        case .start: [location.path]
        case .pattern: ["~* " + GoText.quoted("^" + location.path)]
        }
    }

    private func lines(of location: Location, hasTLS: Bool) -> [String] {
        let wishes = location.annotations
        var lines =
            wishes.allowed.map { "allow \($0);" } + (wishes.allowed.isEmpty ? [] : ["deny all;"])
        if wishes.forcesTLS || hasTLS && wishes.redirectsToTLS {
            lines.append("# The controller redirects HTTP to HTTPS.")
        }
        if let root = wishes.appRoot { lines.append("# The controller redirects / to \(root).") }
        if let (status, url) = wishes.redirect { return lines + ["return \(status) \(url);"] }
        if endpoints[location.backend, default: []].isEmpty {
            return lines + ["return 503; # \(location.backend.name) has no endpoints"]
        }
        if case .pattern(let pattern) = location.match.kind, let target = wishes.rewriteTarget {
            lines.append("rewrite \(GoText.quoted(pattern.source)) \(target) break;")
        }
        if let host = wishes.upstreamHost { lines.append("proxy_set_header Host \(host);") }
        return lines + [
            "client_max_body_size \(wishes.bodyLimit);",
            "proxy_read_timeout \(wishes.readTimeout)s;",
            "proxy_pass \(wishes.backendScheme)://\(location.backend.name);",
        ]
    }
}
