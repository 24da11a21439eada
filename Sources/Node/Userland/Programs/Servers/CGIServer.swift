import Encoding
import Machine
import PKI
import PodNetwork
import Simulation

/// `cgi-server SCRIPT PORT...`: runs a shell script for each request and answers with its output.
///
/// The script gets the CGI variables, a `FORM_name` for each field, `REQUEST_COUNT` and `UPTIME`. A first output line
/// such as `Status: 503` sets the status. If the script fails, the status is 500. Ports that end in 443 use TLS.
struct CGIServer: Applet {
    static let usage = "SCRIPT PORT..."

    func main(_ call: Call) async throws -> Int32 {
        let process = call.process
        let ports = call.arguments.dropFirst().compactMap { Int($0) }
        guard !ports.isEmpty else { throw AppletFailure("", showsUsage: true) }
        process.endOnRequest()
        let server = AgnhostServer(process)
        let started = call.simulation.now
        let count = Confined(call.simulation, 0)
        let answer: HTTPServer.Handler = { request, connection in
            let isProbe = request.headers["User-Agent"]?.hasPrefix("kube-probe") == true
            if !isProbe { count.value += 1 }
            var environment = Self.environment(request, connection, over: process.environment)
            environment.merge([
                "REQUEST_COUNT": "\(count.value)",
                "UPTIME": "\(started.duration(to: call.simulation.now).components.seconds)",
            ])
            guard
                let result = try? await process.capture(
                    ["sh", call.arguments[0]], input: request.body, environment: environment)
            else { return .text("", status: 503) }
            var response = HTTPResponse.text(
                text(result.output) + result.error, status: result.code == 0 ? 200 : 500)
            if let (first, rest) = text(response.body).halves(at: "\n"), first.hasPrefix("Status: ")
            {
                response = .text(rest, status: Int(first.dropFirst(8)) ?? 500)
            }
            await server.log(
                "\(connection.remote.address) \(request.method) \(request.target) \(response.status)"
            )
            return response
        }
        return await withTaskGroup(of: Int32.self) { group in
            for port in ports {
                let identity =
                    port % 1000 == 443
                    ? try? Identity.selfMade(for: "localhost", addresses: [], call.simulation) : nil
                await server.log("Listening on port \(port)")
                group.addTask {
                    await server.serve(
                        on: port,
                        tls: identity.map { TLSServerOptions(certificateChain: $0.chain) }, answer)
                }
            }
            defer { group.cancelAll() }
            return await group.next() == AgnhostServer.ended ? 0 : 1
        }
    }

    private static func environment(
        _ request: HTTPRequest, _ connection: Connection, over base: Environment
    ) -> Environment {
        var environment = base
        environment.merge([
            "REQUEST_METHOD": request.method, "REQUEST_URI": request.target,
            "PATH_INFO": request.path, "REMOTE_ADDR": "\(connection.remote.address)",
            "SERVER_ADDR": "\(connection.local.address)", "SERVER_PORT": "\(connection.local.port)",
        ])
        for field in request.headers.fields {
            environment["HTTP_" + field.name.uppercased().replacing("-", with: "_")] = field.value
        }
        for (name, value) in FormFields(request).values.sorted(by: <) {
            environment["FORM_" + name] = value
        }
        return environment
    }
}
