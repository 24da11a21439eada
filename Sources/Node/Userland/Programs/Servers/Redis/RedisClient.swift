import Machine
import PodNetwork
import Simulation

/// `redis-cli [-h HOST] [-p PORT] [-a PASSWORD] [COMMAND]`: runs one command, or opens a prompt.
struct RedisClient: Applet {
    static let usage = "[-h HOST] [-p PORT] [-a PASSWORD] [-e] [COMMAND [ARG]...]"

    /// Why a connection has failed, in the words of the C library.
    static func reason(_ error: any Error) -> String {
        switch (error as? WebClient.Failure)?.kind {
        case .noSuchName: "Name or service not known"
        case .timedOut: "Connection timed out"
        default: "Connection refused"
        }
    }

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, "h:p:a:n:e", stopsAtOperand: true)
        _ = try options.choice("n", ["0": 0])
        let host = options["h"] ?? "127.0.0.1"
        let port = try options.number("p") ?? 6379
        let connection: Connection
        do { connection = try await WebClient(process: call.process).connect(host, port) } catch {
            throw AppletFailure(
                "Could not connect to Redis at \(host):\(port): \(Self.reason(error))")
        }
        defer { connection.close() }
        let server = Server(
            connection: connection, reader: HTTP1.Reader(call.simulation, connection))
        if let password = options["a"] ?? call.process.environment["REDISCLI_AUTH"] {
            _ = try await server.ask(["AUTH", password])
        }
        let isForPeople = call.process.streams.isOutputTerminal
        guard options.operands.isEmpty else {
            let answer = try await server.ask(options.operands)
            if options.has("e"), case .error(let text) = answer {
                try await call.process.error.write(text + "\n")
                return 1
            }
            try await call.print(isForPeople ? answer.described : answer.plain)
            return 0
        }
        if options.has("e") { throw AppletFailure.unsupported("-e without a command") }
        try await converse(call, server, prompt: "\(host):\(port)> ")
        return 0
    }

    private struct Server {
        let connection: Connection
        let reader: HTTP1.Reader

        func ask(_ words: [String]) async throws -> RedisValue {
            try await connection.write(RedisValue.list(words.map(RedisValue.word)).encoded)
            guard let answer = try await RedisValue.read(from: reader) else {
                throw AppletFailure("Error: Server closed the connection")
            }
            return answer
        }
    }

    /// The interactive prompt: sends each typed line to the server, until `exit`.
    private func converse(_ call: Call, _ server: Server, prompt: String) async throws {
        let input = HTTP1.Reader(call.simulation, call.process.input)
        let terminal = call.process.streams.terminal
        while true {
            let line =
                if let terminal { try await terminal.readLine(prompt: prompt) } else {
                    try await input.line()
                }
            guard let line else { return }
            let words = try XargsProgram.words(line.bytes)
            if ["exit", "quit"].contains(words.first?.lowercased()) { return }
            if words.isEmpty { continue }
            let answer = try await server.ask(words)
            try await call.print(terminal == nil ? answer.plain : answer.described)
            try await call.flush()
        }
    }
}
