import Encoding
import Machine
import PodNetwork
import Simulation

/// `ping`, `nc`, `ip`, `ifconfig`, `route`: test and show this machine's network.
enum NetworkPrograms {
    static let all: [(String, any Program)] = [
        ("ping", SmallProgram("[OPTIONS] HOST", ping)),
        ("nc", SmallProgram("[IPADDR PORT]", netcat)), ("ip", IPProgram()),
        ("ifconfig", SmallProgram { try await NetworkText.show(\.ifconfig, $0) }),
        ("route", SmallProgram { try await NetworkText.show(\.routingTable, $0) }),
        ("netstat", SocketsProgram()), ("ss", SocketsProgram()),
    ]

    private static func resolve(_ call: Call, _ host: String) async throws -> IPv4Address {
        do throws(NameResolver.Failure) {
            return try await NameResolver.address(of: host, for: call.process)
        } catch {
            if case .cancelled = error { throw CancellationError() }
            throw AppletFailure("bad address '\(host)'")
        }
    }

    // MARK: - ping

    private static func ping(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, "c:W:w:i:s:q4")
        guard let host = options.operands.first else { throw AppletFailure("", showsUsage: true) }
        let count = try options.number("c") ?? .max
        let size = min(try options.number("s") ?? 56, 65_507)
        let interval = options["i"].flatMap { SleepProgram.seconds($0) } ?? 1
        let address = try await resolve(call, host)
        try await call.print("PING \(host) (\(address)): \(size) data bytes")
        try await call.flush()
        // In the busybox image, `ping` needs a raw socket. In a distribution's image it uses an
        // ICMP socket, which containerd allows for every user.
        let machine = call.process.machine
        if machine.isContainer, !machine.credentials.capabilities.contains(.rawSockets),
            !call.files.exists("/etc/os-release")
        {
            throw AppletFailure("permission denied (are you root?)")
        }
        var times: [Double] = []
        var sent = 0
        let statistics: () async throws -> Int32 = {
            try await call.print("\n--- \(host) ping statistics ---")
            let loss = sent == 0 ? 0 : (sent - times.count) * 100 / sent
            try await call.print(
                "\(sent) packets transmitted, \(times.count) packets received, \(loss)% packet loss"
            )
            if let least = times.min(), let most = times.max() {
                let mean = times.reduce(0, +) / Double(times.count)
                let shown = [least, mean, most].map {
                    FloatText.render($0, kind: UInt8(ascii: "f"), precision: 3)
                }
                try await call.print("round-trip min/avg/max = \(shown.joined(separator: "/")) ms")
            }
            return times.isEmpty ? 1 : 0
        }
        let end = try options.number("w").map {
            call.simulation.now.advanced(by: .seconds(min($0, 1 << 30)))
        }
        while sent < count,
            end.map({ call.simulation.now.advanced(by: .seconds(sent > 0 ? interval : 0)) < $0 })
                ?? true
        {
            if sent > 0 { try await call.sleep(.seconds(interval)) }
            sent += 1
            // Services do not forward ICMP, so their addresses do not answer a ping.
            switch Self.trip(call, to: address) {
            case .success(let trip):
                try await call.simulation.sleep(for: trip)
                let milliseconds = Double(trip.nanoseconds) / 1e6
                times.append(milliseconds)
                let shown = FloatText.render(milliseconds, kind: UInt8(ascii: "f"), precision: 3)
                guard !options.has("q") else { break }
                try await call.print(
                    "\(size + 8) bytes from \(address): seq=\(sent - 1) ttl=64 time=\(shown) ms")
                try await call.flush()
            case .failure(.networkUnreachable):
                throw AppletFailure("sendto: Network is unreachable")
            case .failure: break
            }
        }
        if times.count < sent, end == nil {
            try await call.sleep(.seconds(try options.number("W") ?? 10))
        }
        return try await statistics()
    }

    /// The round-trip time to an address.
    private static func trip(_ call: Call, to address: IPv4Address) -> Result<Duration, SocketError>
    {
        do throws(SocketError) {
            let route = try call.process.network.network.route(
                from: call.process.network, to: Endpoint(address, 0))
            return .success(route.latency * 2)
        } catch {
            return .failure(error)
        }
    }

    // MARK: - nc

    private static func netcat(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, "zvw:lp:nuq:kt")
        if options.has("l") {
            guard let port = try options.number("p") ?? options.operands.last.flatMap(Int.init),
                (1...65_535).contains(port)
            else { throw AppletFailure("", showsUsage: true) }
            if options.has("q") { call.simulation.gaps.note(.setting("-q with -l", owner: "nc")) }
            while options.has("k") { _ = try await listen(call, port) }
            return try await listen(call, port)
        }
        guard options.operands.count == 2, let port = Int(options.operands[1]),
            (1...65_535).contains(port)
        else { throw AppletFailure("", showsUsage: true) }
        let host = options.operands[0]
        let address = try await resolve(call, host)
        let network = call.process.network
        let limit = try options.number("w") ?? 200
        if options.has("u") {
            return try await exchangeDatagrams(call, Endpoint(address, port), .seconds(limit))
        }
        let outcome = try await TimeLimit.run(call.simulation, .seconds(limit)) {
            do throws(SocketError) {
                return Result<Connection, SocketError>.success(
                    try await network.connect(to: Endpoint(address, port)))
            } catch {
                return .failure(error)
            }
        }
        switch outcome {
        case .success(let connection):
            if options.has("v") {
                try await call.process.error.write("\(host) (\(address):\(port)) open\n")
            }
            if options.has("z") {
                connection.close()
                return 0
            }
            return try await relay(call, connection, quitsAfter: options.number("q"))
        case .failure(.cancelled): throw CancellationError()
        case .failure(let error): throw AppletFailure("\(host) (\(address):\(port)): \(error.text)")
        case nil: throw AppletFailure("\(host) (\(address):\(port)): Connection timed out")
        }
    }

    /// `nc -u`: sends each chunk of standard input as a datagram, and prints the replies.
    private static func exchangeDatagrams(
        _ call: Call, _ remote: Endpoint, _ limit: Duration
    ) async throws -> Int32 {
        while let bytes = try await call.process.input.read(upTo: 65_507) {
            let answer: [UInt8]
            do throws(SocketError) {
                answer = try await call.process.network.ask(bytes, of: remote, limit: limit)
            } catch {
                switch error {
                case .cancelled: throw CancellationError()
                // UDP does not report a lost datagram.
                case .timedOut: return 0
                default: return 1
                }
            }
            try await call.process.output.write(answer)
        }
        // `nc` cannot know whether more datagrams will come, so it waits.
        try await call.simulation.sleep(for: limit)
        return 0
    }

    private static func listen(_ call: Call, _ port: Int) async throws -> Int32 {
        let listener: Listener
        do throws(SocketError) { listener = try call.process.listen(port) } catch {
            throw AppletFailure("bind: \(error.text)")
        }
        defer { listener.close() }
        guard let connection = try await listener.accept() else { return 1 }
        return try await relay(call, connection)
    }

    /// Copies standard input to the connection, and the connection to standard output.
    private static func relay(
        _ call: Call, _ connection: Connection, quitsAfter seconds: Int? = nil
    ) async throws -> Int32 {
        defer { connection.close() }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                while let bytes = try await call.process.input.read(upTo: 65_536) {
                    do throws(WriteError) { try await connection.write(bytes) } catch {
                        // Stop sending, but still print the data that the peer sent before closing.
                        break
                    }
                }
                connection.closeWriting()
                // Without `-q`, wait until the peer closes; the reading task then ends the group.
                let year = 365 * 24 * 3600
                try await call.simulation.sleep(
                    for: .seconds(seconds.flatMap { $0 < 0 ? nil : min($0, year) } ?? year))
            }
            group.addTask {
                while let bytes = try await connection.read() {
                    try await call.process.output.write(bytes)
                }
            }
            try await group.next()
            group.cancelAll()
        }
        return 0
    }
}
