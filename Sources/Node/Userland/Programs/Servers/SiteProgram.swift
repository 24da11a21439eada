package import Encoding
import Machine
package import PodNetwork
package import Simulation

/// A server of files with an access log and 404 pages: `nginx`, and Apache.
package struct SiteProgram: Program {
    /// The version that the nginx images report.
    package static let nginxVersion = "1.29.3"

    /// As the header `Server` says it.
    let server: String
    /// The directory that is served.
    package let root: String
    /// Whether a line of the access log ends with `X-Forwarded-For`.
    let logsForwarding: Bool

    package static let nginx = SiteProgram(
        server: "nginx/\(SiteProgram.nginxVersion)", root: "/usr/share/nginx/html",
        logsForwarding: true)
    package static let apache = SiteProgram(
        server: "Apache/2.4.65 (Unix)", root: "/usr/local/apache2/htdocs", logsForwarding: false)

    /// A short page of our own, in the place of nginx's.
    static let welcome = """
        <!DOCTYPE html>
        <html>
        <head>
        <title>Welcome to nginx!</title>
        </head>
        <body>
        <h1>Welcome to nginx!</h1>
        <p>The web server of this pod is running.</p>
        </body>
        </html>

        """

    func run(_ process: Process) async -> Int32 {
        process.endOnRequest()
        let port = Self.port(process)
        guard let listener = try? process.listen(port) else {
            let name = Path.name(process.arguments.first ?? "")
            try? await process.error.write(
                "\(name): [emerg] bind() to 0.0.0.0:\(port) failed (98: Address already in use)\n")
            return 1
        }
        let time = CivilTime(process.simulation.now)
        let stamp = TimeFormat.render(time, "%Y/%m/%d %H:%M:%S")
        try? await process.error.write(
            "\(stamp) [notice] \(process.id)#\(process.id): start worker processes\n")
        await HTTPServer(process.simulation) { request, connection in
            let response = answer(request, process)
            let line = Self.logLine(
                request, response, from: connection.remote.address, at: process.simulation.now)
            let forwarding = " \"\(request.headers["X-Forwarded-For"] ?? "-")\""
            try? await process.output.write(line + (logsForwarding ? forwarding : "") + "\n")
            return response
        }.serve(listener)
        return 0
    }

    /// The port that the configuration listens on; 80 if it does not say.
    private static func port(_ process: Process) -> Int {
        for path in ["/etc/nginx/conf.d/default.conf", "/etc/nginx/nginx.conf"] {
            for line in ((try? process.files.read(path)) ?? []).lines {
                let words = text(line).split(whereSeparator: {
                    $0 == " " || $0 == ";" || $0 == "\t"
                })
                if words.first == "listen", words.count > 1,
                    let port = Int(words[1].split(separator: ":").last ?? "")
                {
                    return port
                }
            }
        }
        return 80
    }

    private func answer(_ request: HTTPRequest, _ process: Process) -> HTTPResponse {
        var headers = HTTPHeaders()
        headers.append("Server", server)
        headers.append("Date", CivilTime(process.simulation.now).httpDate)
        guard request.method == "GET" || request.method == "HEAD" else {
            return page(405, headers)
        }
        let target = String(request.target.prefix { $0 != "?" })
        var path = process.resolve(root + "/" + target)
        guard path == root || path.hasPrefix(root + "/") else { return page(400, headers) }
        if (try? process.files.stat(path))?.kind == .directory { path += "/index.html" }
        guard let status = try? process.files.stat(path), let body = try? process.files.read(path)
        else {
            return page(404, headers)
        }
        headers.append("Content-Type", Self.type(of: path))
        headers.append("Content-Length", String(body.count))
        headers.append("Last-Modified", CivilTime(status.modified).httpDate)
        headers.append("Connection", "keep-alive")
        headers.append("Accept-Ranges", "bytes")
        return HTTPResponse(status: 200, headers: headers, body: body)
    }

    private func page(_ status: Int, _ headers: HTTPHeaders) -> HTTPResponse {
        Self.page(status, headers, server: server)
    }

    /// The page that nginx sends with an error or a redirect.
    package static func page(_ status: Int, _ headers: HTTPHeaders, server: String) -> HTTPResponse
    {
        var headers = headers
        headers.append("Content-Type", "text/html")
        let reason =
            [405: "Not Allowed", 503: "Service Temporarily Unavailable", 504: "Gateway Time-out"][
                status] ?? HTTPResponse.reason(for: status)
        let title = "\(status) \(reason)"
        let body = [
            "<html>", "<head><title>\(title)</title></head>", "<body>",
            "<center><h1>\(title)</h1></center>", "<hr><center>\(server)</center>", "</body>",
            "</html>", "",
        ].joined(separator: "\r\n")
        return HTTPResponse(status: status, reason: reason, headers: headers, body: body.bytes)
    }

    private static func type(of path: String) -> String {
        switch path.split(separator: ".").last {
        case "html", "htm": "text/html"
        case "css": "text/css"
        case "js": "application/javascript"
        case "json": "application/json"
        case "txt": "text/plain"
        default: "application/octet-stream"
        }
    }

    /// A line of an access log in the combined format.
    package static func logLine(
        _ request: HTTPRequest, _ response: HTTPResponse, from client: IPv4Address,
        at now: SimulatedInstant
    ) -> String {
        let time = TimeFormat.render(CivilTime(now), "%d/%b/%Y:%H:%M:%S +0000")
        return
            "\(client) - - [\(time)] "
            + "\"\(request.method) \(request.target) \(request.version)\" "
            + "\(response.status) \(response.body.count) "
            + "\"\(request.headers["Referer"] ?? "-")\" "
            + "\"\(request.headers["User-Agent"] ?? "-")\""
    }
}
