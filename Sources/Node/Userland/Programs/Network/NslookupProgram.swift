import Encoding
import Machine
import PodNetwork
import Simulation

/// `nslookup`: sends real DNS messages, and prints the answers in BusyBox's layout.
///
/// For a name without a dot, BusyBox queries all search domains, and fails if any query fails.
/// BIND's `nslookup`, and BusyBox up to 1.28, stop at the first name that exists.
///
/// Differs: BusyBox's `nslookup` also tries the search domains for a name with a dot, as version 1.28 did;
/// the other versions of `nslookup` print in BusyBox's layout.
struct NslookupProgram: Applet {
    static let usage = "[-type=TYPE] HOST [DNS_SERVER]"

    /// Whether this version stops at the first name that exists, and numbers the addresses.
    var stopsAtFirst = false

    func main(_ call: Call) async throws -> Int32 {
        var types: [DNSType] = [.a, .aaaa]
        var words: [String] = []
        for word in call.arguments {
            guard word.hasPrefix("-") else {
                words.append(word)
                continue
            }
            if ["-debug", "-d2"].contains(word) {
                throw AppletFailure(
                    "the option \(word) is not supported by Kubarium; use dig +showsearch")
            }
            let name = word.split(separator: "=").last.map { $0.lowercased() } ?? ""
            let known: [String: DNSType] = [
                "a": .a, "aaaa": .aaaa, "srv": .srv, "cname": .cname, "ptr": .ptr, "txt": .txt,
            ]
            guard let type = known[name] else {
                throw AppletFailure("invalid query type \"\(name)\"")
            }
            types = [type]
        }
        guard let host = words.first else { throw AppletFailure("", showsUsage: true) }
        var resolver = NameResolver(call.process)
        if words.count > 1 {
            do throws(NameResolver.Failure) {
                resolver.use(try await NameResolver.address(of: words[1], for: call.process))
            } catch {
                throw AppletFailure("can't resolve '\(words[1])'")
            }
        }
        guard let server = resolver.servers.first else { throw AppletFailure("no name servers") }
        let answers: [(name: String, message: DNSMessage)]
        do throws(NameResolver.Failure) {
            // BIND's nslookup is in the same package as dig, so the presence of dig identifies it.
            let isBIND = call.files.exists("/usr/bin/dig")
            if let address = IPv4Address(host) {
                answers = try await ask(
                    [NameResolver.reverseName(of: address.description)], [.ptr], resolver)
            } else if stopsAtFirst || isBIND || host.contains(".") || resolver.search.isEmpty {
                answers = try await askInTurn(host, types, resolver)
            } else {
                answers = try await ask(resolver.search.map { "\(host).\($0)" }, types, resolver)
            }
        } catch {
            if case .cancelled = error { throw CancellationError() }
            throw AppletFailure(
                "write to '\(server)': Connection refused\n;; connection timed out; no servers could be reached\n"
            )
        }
        if stopsAtFirst { return try await showAsOld(host, answers, server, resolver, call) }
        try await call.print("Server:\t\t\(server)")
        try await call.print("Address:\t\(server):53")
        try await call.print("")
        for (name, message) in answers { try await show(call, name, message) }
        return answers.allSatisfy { $0.message.responseCode == .noError } ? 0 : 1
    }

    private func showAsOld(
        _ host: String, _ answers: [(name: String, message: DNSMessage)], _ server: IPv4Address,
        _ resolver: NameResolver, _ call: Call
    ) async throws -> Int32 {
        func line(_ address: IPv4Address, number: Int) async -> String {
            let name = try? await resolver.pointer(of: address)
            return "Address \(number): \(address)" + (name.map { " " + $0 } ?? "")
        }
        try await call.print(["Server:    \(server)", line(server, number: 1), ""])
        let found = answers.flatMap(\.message.answers).compactMap {
            if case .a(let bits) = $0.data { IPv4Address(bits: bits) } else { nil }
        }
        let addresses = IPv4Address(host).map { [$0] } ?? found
        guard !addresses.isEmpty else { throw AppletFailure("can't resolve '\(host)'") }
        try await call.print("Name:      " + host)
        for (index, address) in addresses.enumerated() {
            try await call.print(line(address, number: index + 1))
        }
        return 0
    }

    private func ask(
        _ names: [String], _ types: [DNSType], _ resolver: NameResolver
    ) async throws(NameResolver.Failure) -> [(name: String, message: DNSMessage)] {
        var answers: [(name: String, message: DNSMessage)] = []
        for type in types {
            for name in names { answers.append((name, try await resolver.ask(name, type))) }
        }
        return answers
    }

    /// Tries each candidate name until one has answers. If none has any, returns the responses for `host` as typed.
    private func askInTurn(
        _ host: String, _ types: [DNSType], _ resolver: NameResolver
    ) async throws(NameResolver.Failure) -> [(name: String, message: DNSMessage)] {
        var asTyped: [(name: String, message: DNSMessage)] = []
        for name in resolver.candidates(host) {
            let answers = try await ask([name], types, resolver)
            if answers.contains(where: { !$0.message.answers.isEmpty }) { return answers }
            if name.count <= host.count { asTyped = answers }
        }
        return asTyped
    }

    private func show(_ call: Call, _ name: String, _ answer: DNSMessage) async throws {
        guard answer.responseCode == .noError else {
            let code = answer.responseCode == .nameError ? "NXDOMAIN" : "SERVFAIL"
            return try await call.print("** server can't find \(name): \(code)\n")
        }
        if answer.answers.isEmpty { return }
        if !answer.isAuthoritative { try await call.print("Non-authoritative answer:") }
        try await call.print(answer.answers.compactMap(Self.shown) + [""])
    }

    /// Formats a record as one or two lines; nil for a record type that is not shown.
    private static func shown(_ record: DNSRecord) -> String? {
        let name = record.name.description
        switch record.data {
        case .a(let bits): return "Name:\t\(name)\nAddress: \(IPv4Address(bits: bits))"
        case .cname(let target): return "\(name)\tcanonical name = \(target)"
        case .ptr(let target): return "\(name)\tname = \(target)"
        case .srv(let priority, let weight, let port, let target):
            return "\(name)\tservice = \(priority) \(weight) \(port) \(target)"
        case .other(.txt, let bytes): return "\(name)\ttext = \"\(text(bytes.dropFirst()))\""
        case .soa, .other: return nil
        }
    }
}
