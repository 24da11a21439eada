package import Encoding
import Machine
package import PodNetwork
package import Simulation

/// A file server with an access log and 404 pages: `nginx`, and Apache.
package struct SiteProgram: Applet {
    package static let usage = "[-v] [-t] [-T] [-s reload|stop|quit] [-c FILE] [-g DIRECTIVES]"

    static let nginx = SiteProgram(isNginx: true, root: "/usr/share/nginx/html")
    static let apache = SiteProgram(isNginx: false, root: "/usr/local/apache2/htdocs")

    let isNginx: Bool
    /// The directory that is served unless the configuration names another.
    let root: String
    /// Whether this is the daemon process that the original command started.
    var isInBackground = false

    package func main(_ call: Call) async throws -> Int32 {
        let process = call.process
        let options = try Options(isNginx ? call.arguments : [], "vVtTs:c:g:")
        if options.has("v") || options.has("V") {
            return try await call.fail("nginx version: \(product(process))", status: 0)
        }
        let path = process.resolve(options["c"] ?? "/etc/nginx/nginx.conf")
        let isConfigured = isNginx && (options.has("c") || call.files.exists("/etc/nginx"))
        let global = options["g"] ?? ""
        func read() throws -> Site {
            isConfigured ? try Site(path: path, global: global, process) : Site()
        }
        if !isNginx { try FileServerProgram.refuseConfiguration(process) }
        if isConfigured, process.isFirstOfContainer { fillTemplates(process) }
        var site = try read()
        let starts = !options.has("t") && !options.has("T") && !options.has("s")
        if !starts { try await site.resolve(process) }
        for name in site.lackingVariables {
            try await call.warn("the variable $\(name) is not supported by Kubarium; it is empty")
        }
        if options.has("t") || options.has("T") {
            try await process.error.write("nginx: configuration file \(path) test is successful\n")
            for file in site.files where options.has("T") {
                try await call.print("# configuration file \(file.path):\n\(file.text)")
            }
            return 0
        }
        if let signal = options["s"] {
            let processes = process.machine.processes
            guard
                let master = processes.all.first(where: {
                    Path.name($0.arguments[0]) == "nginx" && $0.id != process.id
                })
            else { throw AppletFailure("[error] nginx is not running") }
            return processes.signal(master.id, signal == "reload" ? .hangUp : .terminate) ? 0 : 1
        }
        process.endOnRequest()
        let reloads = WaitQueue(process.simulation)
        process.handle(.hangUp) { reloads.wakeAll() }
        for log in site.servers.compactMap({ $0["access_log"]?.first })
        where log.hasPrefix("/var/") && (try? call.files.linkStat(log)) == nil {
            try? call.files.write(log, [])
        }
        var listeners: [Listener]?
        var startUp = StartUp(of: "nginx", process, settings: site.settings)
        switch try await startUp.run(listen: { listeners = try listen(on: site.endpoints, process) }
        ) {
        case .exits(let status): return status
        case .hangs: await process.simulation.waitUntilCancelled()
        case .serves:
            let listeners = try listeners ?? listen(on: site.endpoints, process)
            // The ports are already open, so an early probe waits instead of being refused.
            try await site.resolve(process)
            if isNginx, !isInBackground, site.settings["daemon"] != "off",
                isConfigured || !global.hasPart("daemon off")
            {
                for listener in listeners { listener.close() }
                process.startDaemon(Self(isNginx: true, root: root, isInBackground: true))
                return 0
            }
            await serve(site, on: listeners, process) {
                try await reloads.wait()
                var next = try read()
                try await next.resolve(process)
                return next
            }
        }
        return 0
    }

    /// Like the image's entry point, writes each `templates/NAME.template` to `conf.d/NAME` with variables expanded.
    ///
    /// Upstream: nginx/docker-nginx entrypoint/20-envsubst-on-templates.sh.
    private func fillTemplates(_ process: Process) {
        let names = (try? process.files.list("/etc/nginx/templates")) ?? []
        for name in names where name.hasSuffix(".template") {
            let template = process.files.text("/etc/nginx/templates/" + name) ?? ""
            // nginx's own variables are kept, because they are not in the environment.
            let text = template.replacing(/\$\{(\w+)\}|\$(\w+)/) { match in
                process.environment[String(match.1 ?? match.2 ?? "")] ?? String(match.0)
            }
            try? process.files.put("/etc/nginx/conf.d/" + name.droppingSuffix(".template"), text)
        }
    }

    /// The release of nginx in the process's image.
    static func nginxVersion(_ process: Process) -> String {
        process.environment["NGINX_VERSION"] ?? "1.29.3"
    }

    /// The value of the `Server` header.
    func product(_ process: Process) -> String {
        isNginx
            ? "nginx/" + Self.nginxVersion(process) : "Apache/2.4.65 (Unix)"
    }

    /// What the server logs when it is ready.
    private func startLine(_ process: Process) -> String {
        let now = CivilTime(process.simulation.now)
        let id = process.id
        return isNginx
            ? TimeFormat.render(now, "%Y/%m/%d %H:%M:%S")
                + " [notice] \(id)#\(id): start worker processes"
            : TimeFormat.render(now, "[%a %b %d %H:%M:%S.000000 %Y]")
                + " [mpm_event:notice] [pid \(id):tid \(id)] AH00489: \(product(process)) configured -- "
                + "resuming normal operations"
    }

    private func listen(on endpoints: [Endpoint], _ process: Process) throws -> [Listener] {
        var listeners: [Listener] = []
        for endpoint in endpoints {
            do throws(SocketError) {
                listeners.append(try process.listen(endpoint.port, on: endpoint.address))
            } catch {
                for listener in listeners { listener.close() }
                let errno = [.permissionDenied: 13, .addressNotAvailable: 99][error] ?? 98
                throw AppletFailure(
                    isNginx
                        ? "[emerg] bind() to \(endpoint) failed (\(errno): \(error.text))"
                        : "(\(errno))\(error.text): AH00072: make_sock: could not bind to address \(endpoint)"
                )
            }
        }
        return listeners
    }

    /// Serves until the process ends. `nextSite` waits for a reload. A failed reload keeps the old configuration.
    private func serve(
        _ first: Site, on firstListeners: [Listener], _ process: Process,
        nextSite: () async throws -> Site
    ) async {
        try? await process.error.write(startLine(process) + "\n")
        let current = Confined(process.simulation, first)
        await withDiscardingTaskGroup { group in
            var open = firstListeners
            for listener in open { group.addTask { await accept(on: listener, current, process) } }
            while !Task.isCancelled {
                do {
                    let site = try await nextSite()
                    let kept = open.filter { site.endpoints.contains($0.local) }
                    let added = try listen(
                        on: site.endpoints.filter { !kept.map(\.local).contains($0) }, process)
                    for listener in open where !site.endpoints.contains(listener.local) {
                        listener.close()
                    }
                    for listener in added {
                        group.addTask { await accept(on: listener, current, process) }
                    }
                    open = kept + added
                    current.value = site
                } catch {
                    guard let failure = error as? AppletFailure else { break }
                    try? await process.error.write("nginx: \(failure.message)\n")
                }
            }
            group.cancelAll()
        }
    }

    private func accept(on listener: Listener, _ site: Confined<Site>, _ process: Process) async {
        await withDiscardingTaskGroup { group in
            while let connection = try? await listener.accept() {
                let tls = site.value.certificate(at: connection.local)
                let server = HTTPServer(process.simulation, tls: tls) { request, connection in
                    await handle(request, from: connection, site, process)
                }
                group.addTask { await server.converse(connection) }
            }
            listener.close()
            group.cancelAll()
        }
    }

    private func handle(
        _ request: HTTPRequest, from connection: Connection, _ site: Confined<Site>,
        _ process: Process
    ) async -> HTTPResponse {
        if !Peek.isQuiet { site.value.requestCount += 1 }
        Routine.pass?.onSkip { site.value.requestCount += $0.count }
        var handler = SiteRequest(request, from: connection, to: site, of: self, process)
        let response = await handler.answer()
        let line =
            Self.logLine(
                request, response, from: connection.remote.address, at: process.simulation.now)
            + (isNginx ? " \"\(request.headers["X-Forwarded-For"] ?? "-")\"\n" : "\n")
        // The image links its log to standard output; a volume at /var/log/nginx hides that link.
        let log = handler.location["access_log"]?.first ?? "/dev/stdout"
        if (try? process.files.readLink(log)) ?? log == "/dev/stdout" {
            try? await process.output.write(line)
        } else if log != "off", !Peek.isQuiet {
            try? process.files.append(log, line.bytes)
        }
        // A proxy rotates through its backends, so its response is not repeatable.
        return handler.location["proxy_pass"] == nil ? response.repeatable : response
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
