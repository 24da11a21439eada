import Encoding
import Machine
import PodNetwork
import Simulation

/// One request on its way through nginx's phases.
///
/// ```
///   server's rewrites ─▶ choose a location ─▶ its rewrites ─▶ access ─▶ try_files ─▶ content
///          ▲                     ▲─── rewrite ───┘                          │           │
///          └──────────── internal redirect: try_files, index, error_page ◀──┴───────────┘
/// ```
/// A `return` therefore responds before `deny` and `auth_basic` are checked.
///
/// Upstream: nginx src/http/ngx_http_core_module.c ngx_http_core_run_phases.
struct SiteRequest {
    /// The result with which a phase ends the processing of a location.
    enum Outcome {
        case response(HTTPResponse)
        /// Respond with this status and nginx's own page. `error_page` may replace the page.
        case status(Int)
        /// Start again with a path, or with a named location.
        case redirect(String)
        /// Choose the location for the rewritten path.
        case rewritten
    }

    /// How many times a request may change its path before nginx answers 500.
    private static let mostRedirects = 10

    let site: Confined<Site>
    let program: SiteProgram
    private let server: SiteConfiguration
    var variables: SiteVariables
    var method: String
    /// The headers that the phases add to the answer.
    var headers = HTTPHeaders()
    /// Whether nginx has changed the path that the client sent.
    private(set) var isInternal = false

    var process: Process { variables.process }
    var request: HTTPRequest { variables.request }
    var location: SiteConfiguration { variables.site }

    init(
        _ request: HTTPRequest, from connection: Connection, to site: Confined<Site>,
        of program: SiteProgram, _ process: Process
    ) {
        self.site = site
        self.program = program
        method = request.method
        server = site.value.server(named: request.host, at: connection.local)
        variables = SiteVariables(
            request: request, connection: connection, process: process, site: server)
    }

    mutating func answer() async -> HTTPResponse {
        variables.query = request.target.splitOnce("?")?.1 ?? ""
        guard let uri = Self.normalized(request.path) else { return finished(page(400)) }
        variables.uri = uri
        let first = enterServer() ?? .rewritten
        let response = await follow(first)
        return finished(response)
    }

    /// Decodes a path, and resolves `//`, `.` and `..`; nil if it leads above the root.
    private static func normalized(_ path: String) -> String? {
        let decoded = FormFields.decoded(path.replacing("+", with: "%2B")[...].utf8)
        var parts: [Substring] = []
        for part in decoded.split(separator: "/") where part != "." {
            if part != ".." { parts.append(part) } else if parts.popLast() == nil { return nil }
        }
        let end = decoded.hasSuffix("/") && !parts.isEmpty ? "/" : ""
        return "/" + parts.joined(separator: "/") + end
    }

    /// Produces the response by following rewrites, internal redirects and at most one error page.
    private mutating func follow(_ first: Outcome) async -> HTTPResponse {
        var outcome = first
        var hasErrorPage = false
        var errorStatus: Int?
        // Allow two extra iterations: one chooses the first location, and one returns the response.
        for _ in 0..<Self.mostRedirects + 2 {
            switch outcome {
            case .response(var response):
                if let errorStatus {
                    response.status = errorStatus
                    response.reason = HTTPResponse.reason(for: errorStatus)
                }
                return response
            case .status(let status):
                let rule = location.all("error_page").first { $0.words.contains("\(status)") }
                guard let rule, !hasErrorPage else { return page(status) }
                hasErrorPage = true
                let target = variables.filled(rule.lastWord)
                // `=200` replaces the status, and `=` alone uses the error page's status.
                let change = rule.words.first { $0.hasPrefix("=") }
                errorStatus = change == nil ? status : change.flatMap { Int($0.dropFirst()) }
                if target.hasPrefix("/"), method != "HEAD" { method = "GET" }
                outcome =
                    target.hasPrefix("/") || target.hasPrefix("@")
                    ? .redirect(target)
                    : redirect(to: target, status: errorStatus == 301 ? 301 : 302)
            case .redirect(let target): outcome = await redirectInternally(to: target)
            case .rewritten: outcome = await enter(server.location(for: variables.uri))
            }
        }
        await logError(
            "rewrite or internal redirection cycle while processing \"\(variables.uri)\"")
        return page(500)
    }

    private mutating func redirectInternally(to target: String) async -> Outcome {
        isInternal = true
        if target.hasPrefix("@") {
            guard let named = server.all("location").first(where: { $0.words == [target] }) else {
                await logError("could not find named location \"\(target)\"")
                return .status(500)
            }
            return await enter(server.narrowed(to: named))
        }
        (variables.uri, variables.query) = target.splitOnce("?") ?? (target, "")
        if let outcome = enterServer() { return outcome }
        return await enter(server.location(for: variables.uri))
    }

    /// Runs the server's own phases; nil if the request continues to a location.
    private mutating func enterServer() -> Outcome? {
        variables.site = server
        let outcome = rewrite()
        if case .rewritten = outcome { return nil }
        return outcome
    }

    /// Runs the phases of a location, or of the server if no location fits.
    private mutating func enter(_ found: SiteConfiguration?) async -> Outcome {
        variables.site = found ?? server
        if let captures = location.captures(in: variables.uri) { variables.captures = captures }
        if location["internal"] != nil, !isInternal { return .status(404) }
        let limit = location.size("client_max_body_size") ?? 1 << 20
        if program.isNginx, !isInternal, limit > 0, request.body.count > limit {
            await logError("client intended to send too large body: \(request.body.count) bytes")
            return .status(413)
        }
        if needsSlash() { return redirectToDirectory() }
        if found != nil, let outcome = rewrite() { return outcome }
        if let status = await refusal() { return .status(status) }
        if let outcome = tryFiles() { return outcome }
        if let url = location["proxy_pass"]?.first { return await pass(to: url) }
        return await content()
    }

    /// Whether appending a slash to the path gives the prefix of a location that has `proxy_pass`.
    private func needsSlash() -> Bool {
        location.prefix != variables.uri
            && server.all("location").contains {
                $0.prefix == variables.uri + "/" && $0["proxy_pass"] != nil
            }
    }

    // MARK: - Rewrites

    /// Runs `set`, `rewrite` and `return` in their order; nil if the request stays in this location.
    private mutating func rewrite() -> Outcome? {
        var outcome: Outcome?
        for directive in location.block {
            let words = directive.words
            switch directive.name {
            case "set":
                variables.assigned[words[0].dropFirst().lowercased()] = variables.filled(words[1])
            case "return": return returned(words.map(variables.filled))
            case "rewrite":
                guard let captures = directive.captures(in: variables.uri) else { continue }
                variables.captures = captures
                let target = variables.filled(words[1])
                let flag = words.dropFirst(2).first
                let (path, query) = target.splitOnce("?") ?? (target, "")
                // The old query is appended to the new query, unless the replacement ends with `?`.
                let queries = target.hasSuffix("?") ? [query] : [query, variables.query]
                variables.query = queries.map { String($0.droppingSuffix("?")) }
                    .filter { !$0.isEmpty }.joined(separator: "&")
                if flag == "permanent" || flag == "redirect" || path.contains("://") {
                    return redirect(to: path + querySuffix, status: flag == "permanent" ? 301 : 302)
                }
                variables.uri = path
                isInternal = true
                if flag == "break" { return nil }
                if flag == "last" { return .rewritten }
                outcome = .rewritten
            default: break
            }
        }
        return outcome
    }

    private mutating func returned(_ words: [String]) -> Outcome {
        guard let status = Int(words[0]) else { return redirect(to: words[0], status: 302) }
        let text = words.dropFirst().first
        if [301, 302, 303, 307, 308].contains(status) {
            return redirect(to: text ?? "", status: status)
        }
        // 444 closes the connection without a response. `HTTPServer` does that for status 0.
        if status == 444, text == nil { return .response(HTTPResponse(status: 0)) }
        guard text != nil || status < 400 else { return .status(status) }
        return .response(
            HTTPResponse(
                status: status, headers: HTTPHeaders([("Content-Type", contentType)]),
                body: (text ?? "").bytes))
    }

    var querySuffix: String { variables.query.isEmpty ? "" : "?" + variables.query }

    mutating func redirectToDirectory() -> Outcome {
        redirect(to: variables.uri + "/" + querySuffix, status: 301)
    }

    /// Redirects the client. If `target` is a path, the URL uses the server's port, not the port the client dialed.
    private mutating func redirect(to target: String, status: Int) -> Outcome {
        let origin = variables.filled("$scheme://$host:$server_port")
        let isCompleted = target.hasPrefix("/") && location["absolute_redirect"] != ["off"]
        let url = isCompleted ? WebAddress(origin) : nil
        headers["Location"] = (url.map { "\($0.scheme)://\($0.hostHeader)" } ?? "") + target
        return .status(status)
    }

    // MARK: - Access

    /// The status with which `deny` or `auth_basic` refuses the request; nil if it may pass.
    private mutating func refusal() async -> Int? {
        let client = variables.connection.remote.address
        let rule = location.block.first {
            ["allow", "deny"].contains($0.name)
                && SiteDirectives.addresses($0.words[0])?.contains(client) == true
        }
        let isOneEnough = location["satisfy"] == ["any"]
        if isOneEnough, rule?.name == "allow" { return nil }
        if isOneEnough || rule?.name != "deny",
            let realm = location["auth_basic"]?.first.map(variables.filled), realm != "off",
            let file = location["auth_basic_user_file"]?.first.map(variables.filled)
        {
            return await checkLogin(realm: realm, file: site.value.absolute(file))
        }
        guard rule?.name == "deny" else { return nil }
        await logError("access forbidden by rule")
        return 403
    }

    private mutating func checkLogin(realm: String, file: String) async -> Int? {
        if let user = PasswordFile.login(of: request)?.user {
            guard let text = process.files.text(file) else {
                await logError("open() \"\(file)\" failed (2: No such file or directory)")
                return 403
            }
            guard workerMayRead(file) else {
                await logError("open() \"\(file)\" failed (13: Permission denied)")
                return 500
            }
            guard let isAdmitted = PasswordFile.admits(request, by: text) else {
                await logError(
                    "a password's hash other than $apr1$, {SHA} or {PLAIN} is not supported by Kubarium"
                )
                return 500
            }
            if isAdmitted { return nil }
            await logError("user \"\(user)\" was not found in \"\(file)\", or password mismatch")
        }
        headers["WWW-Authenticate"] = "Basic realm=\"\(realm)\""
        return 401
    }

    // MARK: - Responses and the error log

    private var product: String {
        location["server_tokens"] == ["off"] ? "nginx" : program.product(process)
    }

    private func page(_ status: Int) -> HTTPResponse {
        SiteProgram.page(status, HTTPHeaders(), server: product)
    }

    /// Returns `response` with the server's own headers and the headers from `add_header` directives.
    private func finished(_ response: HTTPResponse) -> HTTPResponse {
        var result = response
        result.headers = HTTPHeaders([
            ("Server", product), ("Date", CivilTime(process.simulation.now).httpDate),
        ])
        for (name, value) in response.headers.fields + headers.fields
        where !["server", "date"].contains(name.lowercased()) {
            result.headers.append(name, value)
        }
        for header in location.all("add_header")
        where response.status < 400 || header.words.last == "always" {
            let value = variables.filled(header.words[1])
            if !value.isEmpty { result.headers.append(header.words[0], value) }
        }
        return result
    }

    func logError(_ reason: String, upstream: String? = nil) async {
        guard program.isNginx else { return }
        let time = TimeFormat.render(CivilTime(process.simulation.now), "%Y/%m/%d %H:%M:%S")
        try? await process.error.write(
            "\(time) [error] \(process.id)#\(process.id): \(reason), "
                + "request: \"\(request.method) \(request.target) \(request.version)\""
                + (upstream.map { ", upstream: \"\($0)\"" } ?? "") + "\n")
    }
}
