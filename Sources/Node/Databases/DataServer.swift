import API
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// An error from a database server, with the text that the client prints.
struct DataError: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}

/// The server's state for one client connection.
protocol DataSession {
    mutating func answer(_ request: Value) throws -> Value

    /// Called when the connection has ended.
    mutating func end()
}

extension DataSession {
    func end() {}
}

/// Accepts connections and answers their requests.
///
/// Differs: MySQL, PostgreSQL, MongoDB and RabbitMQ speak a protocol of Kubarium's own, so only the
/// clients inside the cluster can use them. None of them replicates.
struct DataServer: Sendable {
    /// The maximum size of a request, a response or a database, in bytes.
    static let limit = 8 << 20

    let process: Process
    /// The listen addresses from the server's options; empty to listen on all addresses.
    var boundNames: [String] = []

    /// The address to listen on: loopback if `boundNames` has only loopback names, otherwise all addresses.
    private var address: IPv4Address {
        let isLocal = boundNames.allSatisfy(["localhost", "127.0.0.1", "::1"].contains)
        return isLocal && !boundNames.isEmpty ? .loopback : .any
    }

    /// Logs the message `ready`, and serves until the process is asked to end.
    func serve(
        on port: Int, ready: String, session: @escaping @Sendable (Connection) -> any DataSession
    ) async throws {
        try await accept(on: port, ready: ready) { connection in
            var session = session(connection)
            defer { session.end() }
            while let request = try await connection.receive() {
                let answer: Value
                do { answer = try session.answer(request) } catch {
                    answer = ["error": .string((error as? FileError)?.text ?? "\(error)")]
                }
                try await connection.send(answer)
            }
        }
    }

    func accept(
        on port: Int, ready: String,
        _ converse: @escaping @Sendable (Connection) async throws -> Void
    ) async throws {
        process.endOnRequest()
        guard (1...65_535).contains(port) else { throw AppletFailure("invalid port \(port)") }
        let listener: Listener
        do throws(SocketError) { listener = try process.listen(port, on: address) } catch {
            throw AppletFailure("cannot listen on port \(port): \(error.text)")
        }
        try await log(ready)
        await withDiscardingTaskGroup { group in
            while let connection = try? await listener.accept() {
                group.addTask {
                    try? await converse(connection)
                    connection.close()
                }
            }
            group.cancelAll()
        }
    }

    func log(_ line: String) async throws {
        try await process.error.write("\(CivilTime(process.simulation.now).rfc3339) \(line)\n")
    }
}

/// A JSON document in a server's data directory.
struct DataFile: Sendable {
    let process: Process
    let path: String

    var exists: Bool { process.files.exists(path) }
    var value: Value { (try? JSONParser.parse(process.files.read(path))) ?? [:] }

    func change(_ body: (inout Value) throws -> Void) throws {
        var value = value
        try body(&value)
        let text = JSONWriter.text(value)
        guard text.utf8.count <= DataServer.limit else {
            throw DataError("a database holds at most \(DataServer.limit >> 20) MB in Kubarium")
        }
        try process.writeOwnFile(path, Array(text.utf8), withParents: true)
    }
}

extension Connection {
    func send(_ value: Value) async throws { try await write(JSONWriter.compact(value) + [10]) }

    /// Reads the next line of JSON. Each side sends one line and then waits for the other side.
    func receive() async throws -> Value? {
        var bytes: [UInt8] = []
        while bytes.last != 10, bytes.count < 4 * DataServer.limit, let more = try await read() {
            bytes += more
        }
        return try? JSONParser.parse(bytes)
    }
}

extension Process {
    /// The value of the first variable in `names` that is set. `NAME_FILE` may point to a file with the value.
    func setting(_ names: String...) -> String? {
        names.compactMap {
            environment[$0]
                ?? environment[$0 + "_FILE"].flatMap(files.text)?.filter { !$0.isNewline }
        }.first { !$0.isEmpty }
    }
}
