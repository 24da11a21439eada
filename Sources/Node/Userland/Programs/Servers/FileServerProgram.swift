import Encoding
import Machine
import PodNetwork
import Simulation

/// `httpd`: BusyBox's web server for the files in a directory.
///
/// Differs: BusyBox's `httpd` runs no scripts. It, Apache and Caddy do not start with a configuration file, and say why.
struct FileServerProgram: Applet {
    static let usage = "[-fv[v]] [-p [IP:]PORT] [-h HOME]"

    /// Whether this is the daemon process that the original command started.
    var isInBackground = false

    /// Python's images set this variable, because `http.server` shows a listing for a directory without an index file.
    private static let listingVariable = "HTTPD_LISTS"

    /// Where BusyBox's, Apache's and Caddy's servers look for their configuration. No image has these files.
    private static let configurationPaths = [
        "/etc/httpd.conf", "/usr/local/apache2/conf/httpd.conf", "/etc/caddy/Caddyfile",
    ]

    /// - Throws: If a configuration file exists, because the server would ignore its restrictions.
    static func refuseConfiguration(_ process: Process) throws {
        let found = TypedWork.apart { configurationPaths.first { process.files.exists($0) } }
        guard let found else { return }
        throw AppletFailure(
            "the configuration \(found) is not supported by Kubarium; remove it, or use the image nginx"
        )
    }

    func main(_ call: Call) async throws -> Int32 {
        let process = call.process
        try Self.refuseConfiguration(process)
        let options = try Options(call.arguments, "fvp:h:")
        let home = process.resolve(options["h"] ?? ".")
        guard (try? process.files.stat(home))?.kind == .directory else {
            throw AppletFailure(
                "can't change directory to '\(options["h"] ?? ".")': \(FileError.notFound.text)")
        }
        let port = Int(options["p"]?.split(separator: ":").last ?? "80") ?? 0
        let address =
            options["p"]?.halves(at: ":").map { $0.0.isEmpty ? .any : IPv4Address($0.0) } ?? .any
        guard let address, (1...65_535).contains(port) else {
            throw AppletFailure("bad address '\(options["p"] ?? "")'")
        }
        let listener: Listener
        do throws(SocketError) { listener = try process.listen(port, on: address) } catch {
            throw AppletFailure("bind: \(error.text)")
        }
        guard options.has("f") || isInBackground else {
            listener.close()
            process.startDaemon(Self(isInBackground: true))
            return 0
        }
        let verbosity = options.given.filter { $0.name == "v" }.count
        await HTTPServer(process.simulation) { request, connection in
            let response = Self.answer(request, home, process)
            let client = "[::ffff:\(connection.remote.address)]:\(connection.remote.port)"
            if verbosity > 1 { try? await call.print("\(client): url:\(request.path)") }
            if verbosity > 0 { try? await call.print("\(client): response:\(response.status)") }
            try? await call.flush()
            return response.repeatable
        }.serve(listener)
        return 0
    }

    private static func answer(
        _ request: HTTPRequest, _ home: String, _ process: Process
    ) -> HTTPResponse {
        var headers = HTTPHeaders([
            ("Date", CivilTime(process.simulation.now).httpDate), ("Connection", "close"),
        ])
        guard request.method == "GET" || request.method == "HEAD" else {
            return page(501, "The requested method is not recognized", headers)
        }
        var path = process.resolve(home + "/" + request.path)
        guard path == home || path.hasPrefix(home == "/" ? home : home + "/") else {
            return page(400, "Unsupported method", headers)
        }
        if (try? process.files.stat(path))?.kind == .directory {
            guard request.path.hasSuffix("/") else {
                headers.append("Content-type", "text/html")
                headers.append("Location", request.path + "/")
                return HTTPResponse(status: 302, headers: headers)
            }
            if process.environment[listingVariable] != nil,
                !process.files.exists(path + "/index.html")
            {
                headers.append("Content-type", "text/html; charset=utf-8")
                return HTTPResponse(
                    status: 200, headers: headers, body: listing(path, request, process).bytes)
            }
            path += "/index.html"
        }
        guard let status = try? process.files.stat(path), let body = try? process.files.read(path)
        else {
            return page(404, "The requested URL was not found", headers)
        }
        if let type = types[Path.name(path).split(separator: ".").last ?? ""] {
            headers.append("Content-type", type)
        }
        let modified = CivilTime(status.modified)
        headers.append("Accept-Ranges", "bytes")
        headers.append("Last-Modified", modified.httpDate)
        headers.append("Content-Length", String(body.count))
        return HTTPResponse(status: 200, headers: headers, body: body)
    }

    private static func listing(_ folder: String, _ request: HTTPRequest, _ process: Process)
        -> String
    {
        func escaped(_ text: String) -> String {
            [("&", "&amp;"), ("<", "&lt;"), ("\"", "&quot;")].reduce(text) {
                $0.replacing($1.0, with: $1.1)
            }
        }
        let items = ((try? process.files.list(folder)) ?? []).sorted().map { name in
            let shown =
                escaped(name) + (process.files.isDirectory(Path.join(folder, name)) ? "/" : "")
            return "<li><a href=\"\(shown)\">\(shown)</a></li>\n"
        }
        return
            "<h1>Directory listing for \(escaped(request.path))</h1>\n<ul>\n\(items.joined())</ul>\n"
    }

    private static func page(
        _ status: Int, _ text: String, _ headers: HTTPHeaders
    ) -> HTTPResponse {
        var headers = headers
        headers.append("Content-type", "text/html")
        let title = "\(status) \(HTTPResponse.reason(for: status))"
        let body = """
            <HTML><HEAD><TITLE>\(title)</TITLE></HEAD>
            <BODY><H1>\(title)</H1>
            \(text)
            </BODY></HTML>

            """
        return HTTPResponse(status: status, headers: headers, body: body.bytes)
    }

    /// The content types by file extension. Other files are sent without a type.
    private static let types: [Substring: String] = [
        "txt": "text/plain", "html": "text/html", "htm": "text/html", "css": "text/css",
        "js": "application/javascript", "svg": "image/svg+xml", "png": "image/png",
        "gif": "image/gif", "jpg": "image/jpeg", "jpeg": "image/jpeg",
    ]
}
