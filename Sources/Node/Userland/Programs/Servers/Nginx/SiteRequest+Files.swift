import Encoding
import Machine
import PodNetwork
import Simulation

/// The answers that nginx makes from files: `try_files`, `index`, `autoindex` and plain files.
extension SiteRequest {
    /// The content types by file extension.
    private static let types = [
        "html": "text/html", "htm": "text/html", "css": "text/css", "js": "application/javascript",
        "json": "application/json", "txt": "text/plain",
    ]

    var contentType: String {
        Self.types[String(variables.uri.split(separator: ".").last ?? "")]
            ?? location["default_type"]?.first ?? "application/octet-stream"
    }

    /// The file path for `uri`. An `alias` replaces the location's prefix; a `root` is prepended.
    private func path(of uri: String) -> String {
        guard let alias = location["alias"]?.first.map(variables.filled) else {
            let root = location["root"]?.first.map(variables.filled) ?? program.root
            return process.resolve(root + "/" + uri)
        }
        let rest = location.patternSource == nil ? uri.trimmingPrefix(location.prefix) : ""
        return process.resolve(alias + rest)
    }

    /// `try_files`: serves the first file that exists, or else falls back to the last argument.
    mutating func tryFiles() -> Outcome? {
        guard let words = location["try_files"], let last = words.last else { return nil }
        for word in words.dropLast() {
            let wantsDirectory = word.hasSuffix("/")
            let uri = variables.filled(wantsDirectory ? String(word.dropLast()) : word)
            let path = path(of: uri)
            if process.files.exists(path), process.files.isDirectory(path) == wantsDirectory {
                variables.uri = uri
                return nil
            }
        }
        if last.hasPrefix("="), let status = Int(last.dropFirst()) { return .status(status) }
        return .redirect(variables.filled(last))
    }

    mutating func content() async -> Outcome {
        guard method == "GET" || method == "HEAD" else { return .status(405) }
        if location["stub_status"] != nil { return .response(statusPage) }
        let path = path(of: variables.uri)
        guard let status = try? process.files.stat(path) else { return .status(404) }
        if process.files.isDirectory(path) {
            return variables.uri.hasSuffix("/") ? index(of: path) : redirectToDirectory()
        }
        guard !variables.uri.hasSuffix("/"), let body = try? process.files.read(path) else {
            return .status(404)
        }
        guard workerMayRead(path) else {
            await logError("open() \"\(path)\" failed (13: Permission denied)")
            return .status(403)
        }
        let headers = HTTPHeaders([
            ("Content-Type", contentType), ("Content-Length", String(body.count)),
            ("Last-Modified", CivilTime(status.modified).httpDate), ("Connection", "keep-alive"),
            ("Accept-Ranges", "bytes"),
        ])
        return .response(HTTPResponse(status: 200, headers: headers, body: body))
    }

    private func index(of directory: String) -> Outcome {
        let written = location.all("index").flatMap(\.words).map(variables.filled)
        for name in written.isEmpty ? ["index.html"] : written {
            if name.hasPrefix("/") { return .redirect(name + querySuffix) }
            if process.files.exists(Path.join(directory, name)) {
                return .redirect(variables.uri + name + querySuffix)
            }
        }
        guard location["autoindex"] == ["on"] else { return .status(403) }
        let links = ((try? process.files.list(directory)) ?? []).filter { !$0.hasPrefix(".") }
            .sorted().map { name in
                let end = process.files.isDirectory(Path.join(directory, name)) ? "/" : ""
                return "<a href=\"\(name.xmlEscaped)\(end)\">\(name.xmlEscaped)\(end)</a>\n"
            }
        let title = "Index of " + variables.uri.xmlEscaped
        return .response(
            .text("<html>\n<h1>\(title)</h1><hr><pre>\n\(links.joined())</pre><hr>\n</html>\n"))
    }

    /// The `stub_status` page, which reports each request as a separate connection.
    private var statusPage: HTTPResponse {
        let count = site.value.requestCount
        return .text(
            "Active connections: 1 \nserver accepts handled requests\n \(count) \(count) \(count) \n"
                + "Reading: 0 Writing: 1 Waiting: 0 \n")
    }

    /// Whether nginx's workers may read the file. If nginx starts as root, the workers run as the configured user.
    func workerMayRead(_ path: String) -> Bool {
        guard let status = try? process.files.stat(path) else { return false }
        // Most files are readable by all users, so there is usually no need to look up the worker's user.
        if status.mode & 0o444 == 0o444 { return true }
        let name = site.value.settings["user"] ?? (program.isNginx ? "nginx" : "www-data")
        guard process.machine.user.id == 0, let id = process.userID(name) else {
            return process.machine.credentials.allows(status, 4)
        }
        let worker = SimulatedMachine.User(
            name: name, id: id, groupID: id, groupName: name, home: "/")
        return Credentials(worker, process.machine.privileges).allows(status, 4)
    }
}
