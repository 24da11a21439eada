import Machine
import PodNetwork
import Simulation
package import Userland

/// `haproxy`: a load balancer for TCP connections, with health checks.
package struct HAProxyProgram: Applet {
    package static let usage = "[-c] -f FILE"
    package static let file = "/etc/haproxy/haproxy.cfg"
    /// The default configuration that the Debian package installs at `file`.
    package static let packagedConfiguration = Embedded.haproxy

    package init() {}

    package func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, table: "c f= q V")
        guard let path = options["f"] else { throw AppletFailure("", showsUsage: true) }
        let process = call.process
        let text = try await call.text(of: path)
        var ports: [(listener: Listener, frontend: Frontend)] = []
        defer {
            for port in ports {
                port.listener.close()
                port.frontend.close()
            }
        }
        let configuration: HAProxyConfiguration
        let backends: [Backend]
        do throws(HAProxyError) {
            configuration = try HAProxyConfiguration(text, path: path, files: call.files)
            for keyword in configuration.unsimulated {
                call.simulation.gaps.note(.setting(keyword, owner: "haproxy"))
            }
            guard configuration.hasListener || options.has("c") else {
                throw HAProxyError("No enabled listener found (check for 'bind' directives) !")
            }
            backends = configuration.backends.map { Backend($0, process) }
            for proxy in configuration.frontends where !options.has("c") {
                let backend = backends.first { $0.proxy.name == proxy.backend }
                let frontend = Frontend(
                    backend, isHTTP: proxy.isHTTP || backend?.proxy.isHTTP == true, call.simulation)
                for place in proxy.binds {
                    ports.append((try listen(place, proxy.name, frontend, process), frontend))
                }
            }
        } catch {
            return try await call.fail(
                "[ALERT]    (\(process.id)) : config : \(error)\n[ALERT]    (\(process.id)) : config : Fatal errors found in configuration."
            )
        }
        for warning in configuration.warnings where !options.has("q") {
            _ = try await call.fail("[WARNING]  (\(process.id)) : config : \(warning)")
        }
        if options.has("c") {
            if !options.has("q") { try await call.print(Self.verdict(on: configuration)) }
            return configuration.hasListener ? 0 : 2
        }
        process.endOnRequest()
        await withDiscardingTaskGroup { [ports] group in
            for backend in backends {
                for (index, server) in backend.proxy.servers.enumerated() where server.isChecked {
                    group.addTask { await backend.watch(index) }
                }
            }
            for port in ports {
                group.addTask { await serve(port.listener, port.frontend.backend, process) }
            }
            await call.simulation.waitUntilCancelled()
        }
        return 0
    }

    private static func verdict(on configuration: HAProxyConfiguration) -> [String] {
        (configuration.warnings.isEmpty ? [] : ["Warnings were found."]) + [
            configuration.hasListener
                ? "Configuration file is valid"
                : "Configuration file has no error but will not start (no listener) => exit(2)."
        ]
    }

    private func listen(_ place: Endpoint, _ name: String, _ frontend: Frontend, _ process: Process)
        throws(HAProxyError) -> Listener
    {
        do {
            let listener = try process.listen(place.port, on: place.address)
            listener.offer.value = frontend
            return listener
        } catch {
            throw HAProxyError(
                "Binding for frontend \(name): cannot bind socket (\(error.text)) for [\(place)]")
        }
    }

    private func serve(_ listener: Listener, _ backend: Backend?, _ process: Process) async {
        await withDiscardingTaskGroup { group in
            while let client = try? await listener.accept() {
                group.addTask {
                    await TypedWork.serving(client.opener) {
                        guard let route = await backend?.route(),
                            let server = await Passage.continuing(
                                client, { try? await process.network.connect(to: route.endpoint) })
                        else { return client.close() }
                        await client.splice(with: server)
                    }
                }
            }
        }
    }
}
