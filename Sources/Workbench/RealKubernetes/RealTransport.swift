import API
import APIServer
import Encoding
import NIOHTTP1
import Simulation

/// Sends a simulation's requests to a real server, and converts the responses to the simulated server's types.
struct RealTransport: APITransport {
    let server: RealServer
    let simulation: Simulation

    /// How long a command waits for the start of the server's response.
    private static let commandLimit = Duration.seconds(30)
    /// How long the check of a goal waits for the start of the server's response. The prompt is blocked during that
    /// time.
    private static let peekLimit = Duration.seconds(6)

    /// Source: client-go rest/request.go, `maxRetries`.
    private static let mostRetries = 10

    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        var request = request
        let accepted = (request.headers["Accept"] ?? "*/*").parts(between: ",")
        let offered = accepted.filter { !$0.contains(MediaType.valueTree) }
        request.headers["Accept"] =
            offered.isEmpty ? MediaType.json : offered.joined(separator: ",")
        let info = RequestInfo(request)
        let subresource = info.resource == "pods" ? info.subresource : ""
        if subresource == "portforward" {
            return APIResponse(
                status: 101, body: .upgrade(.ports(RealPorts(transport: self, request: request))))
        }
        let isCommand = ["exec", "attach"].contains(subresource)
        let (exchange, head) = try await answer(
            to: request, subprotocols: isCommand ? RealCommand.subprotocols : [])
        let status = Int(head.status.code)
        let headers = Encoding.HTTPHeaders(head.headers.map { ($0, $1) })
        let body: APIResponse.Body
        if status == 101 {
            let command = RealCommand(
                simulation: simulation, exchange: exchange,
                subprotocol: headers["Sec-WebSocket-Protocol"])
            body = .upgrade(.command(command.offer(for: request)))
        } else if status == 200, info.verb == "watch" {
            body = .watch(events(of: exchange))
        } else if status == 200, subresource == "log" {
            body = .stream(exchange)
        } else {
            guard let bytes = try? await exchange.readAll() else { throw .cancelled }
            if let failure = exchange.failure { throw .unreachable(failure) }
            let wantsTree = offered.count < accepted.count
            body =
                (wantsTree ? try? JSONParser.parse(bytes) : nil).map { .value($0) } ?? .bytes(bytes)
        }
        return APIResponse(status: status, headers: headers, body: body)
    }

    /// Sends `request`, and retries if the response asks for that. Upstream: client-go rest/with_retry.go.
    private func answer(to request: APIRequest, subprotocols: [String]) async throws(TransportError)
        -> (RealExchange, HTTPResponseHead)
    {
        let start = simulation.now
        var retries = 0
        while true {
            let exchange = begin(request, subprotocols: subprotocols)
            let head = try await exchange.head()
            guard head.status == .tooManyRequests || head.status.code >= 500,
                retries < Self.mostRetries,
                let seconds = head.headers.first(name: "Retry-After").flatMap({ UInt16($0) }),
                !Peek.isActive
                    || start.duration(to: simulation.now) + .seconds(seconds) <= Self.peekLimit
            else { return (exchange, head) }
            exchange.closeReading()
            retries += 1
            do { try await simulation.sleep(for: .seconds(seconds)) } catch { throw .cancelled }
        }
    }

    func begin(_ request: APIRequest, subprotocols: [String]) -> RealExchange {
        RealExchange(
            request, subprotocols: subprotocols, to: server,
            limit: Peek.isActive ? Self.peekLimit : Self.commandLimit, simulation)
    }

    private func events(of exchange: RealExchange) -> WatchStream {
        let stream = WatchStream(simulation, onStop: exchange.closeReading)
        simulation.spawn("real watch") {
            var unfinished: [UInt8] = []
            while let bytes = await exchange.nextBytes() {
                var lines = (unfinished + bytes).split(
                    separator: 10, omittingEmptySubsequences: false)
                unfinished = Array(lines.removeLast())
                for line in lines {
                    guard let event = try? JSONParser.parse(Array(line)),
                        let type = WatchEvent.Kind(rawValue: event.text("type"))
                    else { continue }
                    stream.send(WatchEvent(type: type, object: event["object"] ?? [:]))
                }
            }
            if let failure = exchange.failure {
                stream.send(
                    WatchEvent(type: .error, object: Status.serviceUnavailable(failure).value))
            }
            stream.end()
        }
        return stream
    }
}
