import Encoding
import Machine
import PKI
import PodNetwork
import Simulation

/// What the servers of `agnhost` have in common: Go's log lines, plain HTTP and TLS.
struct AgnhostServer: Sendable {
    let process: Process

    init(_ process: Process) { self.process = process }

    /// How a Go program ends that does not handle SIGTERM.
    static let ended: Int32 = 2

    /// A line as Go's package `log` writes it, to standard error.
    func log(_ text: String) async {
        let time = CivilTime(process.simulation.now)
        try? await process.error.write(
            TimeFormat.render(time, "%Y/%m/%d %H:%M:%S") + " " + text + "\n")
    }

    /// Answers requests until the process is ended.
    func serve(
        on port: Int, tls: TLSServerOptions? = nil, _ answer: @escaping HTTPServer.Handler
    ) async -> Int32 {
        guard let listener = await listen(port) else { return 1 }
        await HTTPServer(process.simulation, tls: tls, answer).serve(listener)
        return Self.ended
    }

    /// Serves TLS, configured by `--port`, `--tls-cert-file` and `--tls-private-key-file`.
    ///
    /// Differs: agnhost's TLS servers read only the certificate and do not check that the key
    /// matches it.
    func serveSecurely(
        _ flags: AgnhostFlags, _ answer: @escaping HTTPServer.Handler
    ) async -> Int32 {
        let file = flags["tls-cert-file"] ?? ""
        guard let tls = certificate(file) else {
            try? await process.error.write("panic: open \(file): no such file or directory\n")
            return Self.ended
        }
        return await serve(on: flags.number("port", 443), tls: tls, answer)
    }

    /// Logs an error and returns nil if the port is in use or invalid.
    func listen(_ port: Int) async -> Listener? {
        guard (0...65_535).contains(port) else {
            await log("listen tcp: address \(port): invalid port")
            return nil
        }
        do throws(SocketError) { return try process.listen(port) } catch {
            await log("listen tcp :\(port): bind: \(error.text.lowercased())")
            return nil
        }
    }

    /// TLS options with the certificate from a file in the container; nil without a file.
    func certificate(_ path: String?) -> TLSServerOptions? {
        guard let path, let bytes = try? process.files.read(process.resolve(path)) else {
            return nil
        }
        return TLSServerOptions(certificateChain: PEM.decode(text(bytes), type: "CERTIFICATE"))
    }
}

extension HTTPResponse {
    /// A text response; like Go's server, it detects HTML from the first bytes.
    static func text(_ text: String, status: Int = 200) -> HTTPResponse {
        let start = text.prefix(14).lowercased()
        let isHTML = ["<a ", "<a>", "<!doctype html", "<html", "<pre", "<p>", "<h1"].contains {
            start.hasPrefix($0)
        }
        return HTTPResponse(
            status: status,
            headers: HTTPHeaders([
                ("Content-Length", String(text.utf8.count)),
                ("Content-Type", "text/\(isHTML ? "html" : "plain"); charset=utf-8"),
            ]), body: text.bytes)
    }

    /// What Go's router says to a path that nobody serves.
    static let notFound = HTTPResponse.text("404 page not found\n", status: 404)

    /// A redirect, with a link in the body for clients that do not follow it.
    static func redirect(to location: String, status: Int = 302) -> HTTPResponse {
        var response = text(
            "<a href=\"\(location)\">\(HTTPResponse.reason(for: status))</a>.\n\n", status: status)
        response.headers["Location"] = location
        return response
    }
}

/// The fields of a query, and of a form that was posted: `a=1&b=two%20words`.
struct FormFields: Sendable {
    private var values: [String: String] = [:]

    init(_ query: String) { add(query) }

    /// What Go's `FormValue` finds: fields of the body count before those of the query.
    init(_ request: HTTPRequest) {
        let type = request.headers["Content-Type"] ?? ""
        if type.hasPrefix("application/x-www-form-urlencoded") { add(text(request.body)) }
        let halves = request.target.split(separator: "?", maxSplits: 1)
        if halves.count > 1 { add(String(halves[1])) }
    }

    private mutating func add(_ query: String) {
        for part in query.split(separator: "&") {
            let halves = part.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let value = halves.count > 1 ? Self.decoded(halves[1].utf8) : ""
            let name = Self.decoded(halves[0].utf8)
            if values[name] == nil { values[name] = value }
        }
    }

    subscript(name: String) -> String? { values[name] }

    private static func decoded(_ text: Substring.UTF8View) -> String {
        var bytes: [UInt8] = []
        var rest = text
        while let byte = rest.popFirst() {
            if byte == UInt8(ascii: "%"), rest.count >= 2,
                let value = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
            {
                bytes.append(value)
                rest = rest.dropFirst(2)
            } else {
                bytes.append(byte == UInt8(ascii: "+") ? UInt8(ascii: " ") : byte)
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

extension HTTPRequest {
    /// Without the query.
    var path: String { String(target.prefix { $0 != "?" }) }
}
