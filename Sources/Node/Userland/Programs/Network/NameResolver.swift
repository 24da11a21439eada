import Encoding
import Machine
import PodNetwork
import Simulation

/// Turns names into addresses as the C library does: `/etc/hosts`, then the name servers of
/// `/etc/resolv.conf` with its search path.
struct NameResolver {
    /// Why a name has no address.
    enum Failure: Error, Sendable {
        case noSuchName
        /// No name server answered.
        case noAnswer
        case cancelled
    }

    let process: Process
    private(set) var servers: [IPv4Address] = []
    private(set) var search: [String] = []
    private(set) var dotsForAbsolute = 1

    init(_ process: Process) {
        self.process = process
        for line in ((try? process.files.read("/etc/resolv.conf")) ?? []).lines {
            let words = text(line).split(whereSeparator: { $0 == " " || $0 == "\t" }).map(
                String.init)
            switch words.first {
            case "nameserver":
                if words.count > 1, let address = IPv4Address(words[1]) { servers.append(address) }
            case "search", "domain": search = Array(words.dropFirst())
            case "options":
                for word in words where word.hasPrefix("ndots:") {
                    dotsForAbsolute = Int(word.dropFirst(6)) ?? 1
                }
            default: break
            }
        }
    }

    /// Asks `server` instead of those of `/etc/resolv.conf`.
    mutating func use(_ server: IPv4Address) { servers = [server] }

    /// The first address of a name; a dotted quad is its own.
    func address(of name: String) async throws(Failure) -> IPv4Address {
        if let address = IPv4Address(name) { return address }
        if let address = fromHosts(name) { return address }
        if name == "localhost" || name == process.machine.hostname {
            return name == "localhost" ? .loopback : process.network.addresses.first ?? .loopback
        }
        for candidate in candidates(name) {
            let answer = try await ask(candidate, .a)
            if let address = answer.firstAddress { return address }
        }
        throw .noSuchName
    }

    private func fromHosts(_ name: String) -> IPv4Address? {
        hosts.first { $0.names.contains(name) }?.address
    }

    /// The full name of an address in `/etc/hosts`.
    func name(of address: IPv4Address) -> String? {
        hosts.first { $0.address == address }?.names.first
    }

    /// The lines of `/etc/hosts` with an IPv4 address.
    private var hosts: [(address: IPv4Address, names: [String])] {
        ((try? process.files.read("/etc/hosts")) ?? []).lines.compactMap { line in
            let plain = text(line).prefix { $0 != "#" }
            let words = plain.split(whereSeparator: { $0 == " " || $0 == "\t" }).map(String.init)
            return IPv4Address(words.first ?? "").map { ($0, Array(words.dropFirst())) }
        }
    }

    /// `getent hosts NAME`: what the C library finds; 2 if it finds nothing.
    static let getent: @Sendable (Call) async throws -> Int32 = { call in
        guard call.arguments.first == "hosts" else {
            throw AppletFailure("Unknown database: \(call.arguments.first ?? "")", status: 1)
        }
        for name in call.arguments.dropFirst() {
            let resolver = NameResolver(call.process)
            let address: IPv4Address
            do throws(Failure) { address = try await resolver.address(of: name) } catch {
                if case .cancelled = error { throw CancellationError() }
                return 2
            }
            let full = resolver.name(of: address) ?? name
            let alias = full == name ? "" : " \(name)"
            try await call.print("\("\(address)".leftAligned(16))  \(full)\(alias)")
        }
        return 0
    }

    /// The full names to try, in order. Source: resolv.conf(5), `ndots`.
    func candidates(_ name: String) -> [String] {
        if name.hasSuffix(".") { return [String(name.dropLast())] }
        let dots = name.utf8.count { $0 == UInt8(ascii: ".") }
        let searched = search.map { "\(name).\($0)" }
        return dots >= dotsForAbsolute ? [name] + searched : searched + [name]
    }

    /// What the name servers say to one question.
    func ask(
        _ name: String, _ type: DNSType, limit: Duration = .seconds(5), usesTCP: Bool = false
    ) async throws(Failure) -> DNSMessage {
        let id = process.simulation.random("dns query").int(in: 0..<65_536)
        var query = DNSMessage(id: UInt16(truncatingIfNeeded: id))
        query.recursionDesired = true
        query.questions = [DNSQuestion(DNSName(name), type)]
        // Each server is asked twice, as the C library does.
        for server in servers + servers {
            do throws(SocketError) {
                let remote = Endpoint(server, 53)
                let bytes =
                    usesTCP
                    ? try await askByStream(query.bytes, of: remote)
                    : try await process.network.ask(query.bytes, of: remote, limit: limit)
                guard let answer = try? DNSMessage(bytes: bytes) else { continue }
                report(name, answer.outcome, answer.firstAddress)
                return answer
            } catch {
                report(name, .failed)
                if error == .cancelled { throw .cancelled }
            }
        }
        throw .noAnswer
    }

    private func report(_ name: String, _ outcome: Effect.Outcome, _ address: IPv4Address? = nil) {
        TypedWork.report(.lookup(name: DNSName(name).lowercased.description, outcome))
        TypedWork.note(.lookup(name: name, address: address?.description, outcome))
    }

    /// By TCP a message follows its length. Source: RFC 1035 §4.2.2.
    private func askByStream(
        _ query: [UInt8], of remote: Endpoint
    ) async throws(SocketError) -> [UInt8] {
        let connection = try await process.network.connect(to: remote)
        defer { connection.close() }
        do {
            try await connection.write(DNSMessage.framed(query))
            var bytes: [UInt8] = []
            while let more = try await connection.read() {
                bytes += more
                if let message = DNSMessage.unframed(&bytes) { return message }
            }
        } catch {
            throw .cancelled
        }
        throw .reset
    }
}

extension DNSMessage {
    fileprivate var firstAddress: IPv4Address? {
        for case .a(let bits) in answers.map(\.data) { return IPv4Address(bits: bits) }
        return nil
    }
    fileprivate var outcome: Effect.Outcome {
        guard responseCode == .noError || responseCode == .nameError else { return .failed }
        return answers.isEmpty ? .notFound : .ok
    }
}
