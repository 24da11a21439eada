import API
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// A client of a `DataServer`. If the client throws a `DataError`, the text is printed as is and the exit code is 1.
protocol DataClient: Applet {
    func converse(_ call: Call) async throws -> Int32
}

extension DataClient {
    func main(_ call: Call) async throws -> Int32 {
        do { return try await converse(call) } catch let error as DataError {
            return try await call.fail(error.description)
        }
    }
}

/// The address of a server, and the credentials for logging in.
struct DataAddress {
    var host: String
    var port: Int
    var user = ""
    var password = ""
    var database = ""

    var login: Value {
        ["user": .string(user), "password": .string(password), "database": .string(database)]
    }

    /// Parses `SCHEME://USER:PASSWORD@HOST:PORT/DATABASE`. Any other text is used as the database name.
    mutating func read(_ url: String) {
        guard
            let parts =
                (try? LinearPattern("^[a-z]+://(?:([^:@]*):?([^@]*)@)?([^:/?]+):?([0-9]*)/?([^?]*)"))?
                .allMatches(in: url).first
        else { return database = url }
        func part(_ group: String) -> String? {
            URLQuery.decode(parts.expand(group)).flatMap { $0.isEmpty ? nil : $0 }
        }
        self = DataAddress(
            host: part("$3") ?? host, port: Int(parts.expand("$4")) ?? port,
            user: part("$1") ?? user, password: part("$2") ?? password,
            database: part("$5") ?? database)
    }

    /// Connects to the server. `failure` returns the error text; its argument says whether the host
    /// name was resolved.
    func connect(_ call: Call, failure: (_ isKnown: Bool) -> String) async throws -> Connection {
        do {
            return try await WebClient(process: call.process).connect(
                host, Int(UInt16(clamping: port)))
        } catch let error as WebClient.Failure {
            throw DataError(failure(error.kind != .noSuchName))
        }
    }
}

extension Connection {
    /// - Throws: The error that the server returned.
    @discardableResult
    func ask(_ request: Value) async throws -> Value {
        guard (try? await send(request)) != nil, let answer = try await receive() else {
            throw DataError("Lost connection to the server")
        }
        if let error = answer["error"].string { throw DataError(error) }
        return answer
    }
}

/// Reads lines as they arrive, so that a piped client keeps its transaction or lock while it waits for input.
private struct StreamingLineReader {
    private let source: any ByteSource
    private var unfinishedLine: [UInt8] = []
    /// The number of bytes read so far.
    private var total = 0

    init(_ source: any ByteSource) { self.source = source }

    /// Waits for at least one complete line. Returns no lines at the end of the input. UTF-16 input
    /// is read completely first.
    mutating func next() async throws -> [Substring] {
        var bytes = exchange(&unfinishedLine, with: [])
        while let more = try await source.read(upTo: DataServer.limit) {
            total += more.count
            guard total <= 4 * DataServer.limit else { throw AppletFailure.outOfMemory() }
            bytes += more
            guard !TextFile.hasUTF16Mark(bytes), let end = more.lastIndex(of: 10) else { continue }
            unfinishedLine = Array(more[(end + 1)...])
            bytes.removeLast(unfinishedLine.count)
            break
        }
        return TextFile.lines(Manifest.text(of: bytes))
    }
}

extension Call {
    /// Calls `body` for each line until `exit`. The lines come from `script` or, if `script` is
    /// nil, from the terminal or standard input.
    ///
    /// At a terminal, a `DataError` does not end the loop: it is printed, and the next line is read.
    func eachLine(of script: String?, prompt: () -> String, _ body: (String) async throws -> Void)
        async throws
    {
        let terminal = script == nil ? process.streams.terminal : nil
        var lines = TextFile.lines(script ?? "")[...]
        var input = StreamingLineReader(process.input)
        while true {
            try await flush()
            if lines.isEmpty, script == nil, terminal == nil { lines = try await input.next()[...] }
            let line =
                if let terminal { try await terminal.readLine(prompt: prompt()) } else {
                    lines.popFirst().map(String.init)
                }
            guard let line,
                !["exit", "quit", "\\q"].contains(line.lowercased().filter { !" ;()".contains($0) })
            else { return }
            do { try await body(line) } catch let error as DataError where terminal != nil {
                _ = try await fail(error.description)
            }
        }
    }
}
