import Encoding
import Machine
import PodNetwork
import Simulation

/// The small web servers of tutorials. Each response names the pod and the version.
struct GreetingServer: Program {
    /// The data from which a response is built.
    struct ReceivedRequest: Sendable {
        var process: Process
        var request: HTTPRequest
        var connection: Connection

        var host: String { process.machine.hostname }
    }

    /// The port on which the server listens, unless `portVariable` sets another.
    let port: Int
    var portVariable = "PORT"
    /// Whether the server reads `--port`. If so, it reports all other flags as not simulated.
    var hasFlags = false
    /// The processor time that an answer takes.
    var cost: Duration?
    /// The line that the server logs at startup.
    let start: @Sendable (_ port: Int) -> String
    let answer: @Sendable (ReceivedRequest) -> String

    func run(_ process: Process) async -> Int32 {
        let flags = AgnhostFlags(hasFlags ? process.arguments.dropFirst() : [])
        for name in flags.names where name != "port" {
            process.simulation.gaps.note(
                .setting("--" + name, owner: Path.name(process.arguments[0])))
        }
        let port = (flags["port"] ?? process.environment[portVariable]).flatMap { Int($0) } ?? port
        let server = AgnhostServer(process)
        let first = start(port)
        if !first.isEmpty { await server.log(first) }
        return await server.serve(on: port) { request, connection in
            await server.log("Serving request: \(request.path)")
            if let cost {
                process.machine.cpu?.noteCost(
                    cost, ofRequestFrom: request.headers[RequestCost.senderHeader])
                try? await process.work.compute(cost)
            }
            let response = HTTPResponse.text(
                answer(ReceivedRequest(process: process, request: request, connection: connection)))
            return cost == nil ? response.repeatable : response
        }
    }

    // MARK: - The servers

    /// All servers, with their program names.
    static let all: [(String, any Program)] =
        [1, 2].map { ("hello-app-\($0)", helloApp(version: $0)) }
        + [1, 2].map { ("bootcamp-\($0)", bootcamp(version: $0)) }
        + [
            (
                "node-hello",
                GreetingServer(port: 8080, start: { _ in "" }, answer: { _ in "Hello Kubernetes!" })
            ),
            (
                "hpa-example",
                GreetingServer(
                    port: 80, cost: .milliseconds(100), start: { _ in "" }, answer: { _ in "OK!" })
            ),
            (
                "whoami-server",
                GreetingServer(
                    port: 80, portVariable: "WHOAMI_PORT_NUMBER", hasFlags: true,
                    start: { "Starting up on port \($0)" }, answer: whoami)
            ),
        ]

    /// `google-samples/hello-app`.
    private static func helloApp(version: Int) -> GreetingServer {
        GreetingServer(port: 8080, start: { "Server listening on port \($0)" }) { visit in
            "Hello, world!\nVersion: \(version).0.0\nHostname: \(visit.host)\n"
        }
    }

    /// `google-samples/kubernetes-bootcamp`, of the tutorial "Kubernetes basics".
    private static func bootcamp(version: Int) -> GreetingServer {
        GreetingServer(port: 8080, start: { _ in "Kubernetes Bootcamp App Started" }) { visit in
            "Hello Kubernetes bootcamp! | Running on: \(visit.host) | v=\(version)\n"
        }
    }

    /// `traefik/whoami`: prints the request, and the name and addresses of the pod.
    private static let whoami: @Sendable (ReceivedRequest) -> String = { visit in
        let addresses = [.loopback] + visit.process.network.addresses
        let request = visit.request
        let lines =
            ["Hostname: \(visit.host)"] + addresses.map { "IP: \($0)" }
            + [
                "RemoteAddr: \(visit.connection.remote)",
                "\(request.method) \(request.target) \(request.version)",
            ] + request.headers.fields.map { "\($0.name): \($0.value)" }
        return lines.joined(separator: "\n") + "\n\n"
    }
}

/// `hashicorp/http-echo -text=TEXT [-listen=:PORT]`: answers every request with the same text.
struct EchoServer: Program {
    func run(_ process: Process) async -> Int32 {
        let flags = AgnhostFlags(process.arguments.dropFirst())
        let server = AgnhostServer(process)
        guard let text = flags["text"] ?? process.environment["ECHO_TEXT"] else {
            try? await process.error.write("Missing -text option!\n")
            return 127
        }
        let address = flags["listen"] ?? ":5678"
        let port = address.split(separator: ":").last.flatMap { Int($0) } ?? 5678
        await server.log("[INFO] server is listening on \(address)")
        return await server.serve(on: port) { _, _ in .text(text + "\n").repeatable }
    }
}
