package import API
package import APIServer
package import Encoding
import Simulation

/// Connects clients on the learner's own machine to a session's cluster.
///
/// ```
///   sockets ── ClientInput: call 7, CallInput ──▶ session: records it, carries it out
///           ◀─────────── CallOutput ─────────────
/// ```
/// A *call* is one request and the data that follows it on the same connection. The session never waits for
/// a client. The cluster's behavior depends only on the inputs, their times and the webhooks' replies.
package protocol ClientBridge: Sendable {
    /// The next input from a client; nil if no input is waiting.
    func nextInput() -> ClientInput?
    /// Lets `duration` of real time pass, in which clients can send more.
    func pause(for duration: Duration)
    /// Never blocks. Output for a call that has ended is dropped.
    func send(_ output: CallOutput, to call: Int)
    /// Ends the calls numbered up to `last`, because their cluster has shut down. A watch receives `status` first.
    func endCalls(upTo last: Int, with status: Status)
    /// Posts `body` to a webhook on the learner's machine, and blocks until it answers or the call times out.
    func askWebhook(_ body: [UInt8], at target: WebhookTarget) -> Result<[UInt8], WebhookFailure>
}

/// Something that a client has sent. Calls are numbered in the order in which they begin.
package struct ClientInput: Sendable, Hashable, Codable {
    package let call: Int
    package let input: CallInput

    package init(call: Int, _ input: CallInput) {
        self.call = call
        self.input = input
    }
}

/// What a client can send in a call.
package enum CallInput: Sendable, Hashable, Codable {
    /// Begins the call.
    case request(OutsideRequest)
    /// Starts the command of an `exec` or `attach`.
    case start
    /// Opens a connection after a `portforward`.
    case connect(port: Int)
    case bytes([UInt8])
    case endOfBytes
    case resize(columns: Int, rows: Int)
    /// The client has disconnected.
    case leave
}

/// What a client gets in a call.
package enum CallOutput: Sendable {
    case answer(status: Int, headers: HTTPHeaders, Body)
    case event(WatchEvent)
    /// The command has started, or the connection is open.
    case begun
    case bytes([UInt8])
    case errorBytes([UInt8])
    /// The result of a command, or the reason why a command or connection could not start.
    case outcome(RemoteSession.Outcome)
    case end

    /// Like `APIResponse.Body`, but without references to objects inside the simulation.
    package enum Body: Sendable {
        case bytes([UInt8])
        case watch, stream, ports
        case command(stdin: Bool, stdout: Bool, stderr: Bool, tty: Bool)
    }

    /// The error response for a request that is rejected before it reaches the API server.
    package static func refusal(_ status: Status) -> CallOutput {
        .answer(
            status: status.code, headers: HTTPHeaders([("Content-Type", MediaType.json)]),
            .bytes(JSONWriter.compact(status.value.withKindFirst) + [10]))
    }
}

/// A request as a session records it: without credentials.
package struct OutsideRequest: Sendable, Hashable, Codable {
    /// Identifies the client's connection among the open connections.
    package let connection: Int
    package let method: String
    /// Path and query.
    package let target: String
    /// Each element has the form `Name:value`.
    package let headers: [String]
    package let body: [UInt8]

    /// Headers that are not recorded: secrets, and headers that only the gateway reads.
    private static let unrecorded = [
        "authorization", "proxy-authorization", "cookie", "host", "content-length",
        "accept-encoding", "kubectl-", "sec-websocket-",
    ]

    package init(connection: Int, method: String, target: String, headers: [String], body: [UInt8])
    {
        self.connection = connection
        self.method = method
        self.target = target
        self.headers = headers
        self.body = body
    }

    package init(_ request: APIRequest) {
        connection = request.peer.port
        method = request.method
        target = request.target
        headers = request.headers.fields
            .filter { !Self.unrecorded.contains(where: $0.name.lowercased().hasPrefix) }
            .map { "\($0.name):\($0.value)" }
        body = request.body.encoded
    }

    /// This request, converted to an `APIRequest`.
    package var request: APIRequest {
        let (path, query) = URLQuery.split(target)
        return APIRequest(
            method: method, path: path, query: query,
            headers: HTTPHeaders(headers.compactMap { $0.splitOnce(":") }),
            body: body.isEmpty ? .none : .bytes(body))
    }
}
