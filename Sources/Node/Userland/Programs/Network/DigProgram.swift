import Encoding
import PodNetwork
import Simulation

/// `dig`: asks name servers and shows their answers as records.
///
/// Differs: `dig` uses no EDNS, so it shows no OPT pseudosection, and it does not warn about `.local`.
struct DigProgram: Applet {
    static let usage =
        "[@SERVER] NAME... [TYPE] [+short] [+search] [+showsearch] [+tcp] [+time=N] [+tries=N] [+noall +answer]"

    private static let types: [String: DNSType] = [
        "A": .a, "AAAA": .aaaa, "CNAME": .cname, "PTR": .ptr, "SRV": .srv, "SOA": .soa,
        "TXT": .txt, "ANY": .any,
    ]

    /// The parsed command line.
    private struct Request {
        private static let parts: Set<String> = [
            "cmd", "comments", "question", "answer", "authority", "additional", "stats",
        ]

        private static let switches = parts.union(["short", "search", "showsearch", "tcp"])
        /// These flags are accepted because they describe the default behavior of this `dig`.
        private static let defaults = ["+recurse", "+noedns", "+nocookie", "+nodnssec", "+notrace"]

        var names: [String] = []
        var type = DNSType.a
        var server: String?
        /// The `+` flags that are in effect. A `+no...` flag cancels its counterpart.
        var flags = parts
        var limit = NameResolver.limit
        var tries = NameResolver.tries

        init(_ words: [String]) throws(AppletFailure) {
            var rest = words[...]
            while let word = rest.popFirst() {
                if word.hasPrefix("+") {
                    try set(word)
                } else if word.hasPrefix("@") {
                    server = String(word.dropFirst())
                } else if word == "-x", let address = rest.popFirst() {
                    names.append(NameResolver.reverseName(of: address) + ".")
                    type = .ptr
                } else if word == "-t" {
                    continue
                } else if let type = DigProgram.types[word.uppercased()] {
                    self.type = type
                } else if word.hasPrefix("-") {
                    throw .option(word)
                } else if word != "IN" {
                    names.append(word)
                }
            }
            if names.isEmpty { names = ["."] }
        }

        private mutating func set(_ option: String) throws(AppletFailure) {
            if let (name, value) = option.halves(at: "="), let number = UInt8(value).map(Int.init) {
                switch name {
                case "+time", "+timeout": limit = .seconds(max(1, number))
                case "+tries": tries = max(1, number)
                case "+retry": tries = number + 1
                default: throw .option(option)
                }
            } else if !Self.defaults.contains(option) {
                let isOff = option.hasPrefix("+no")
                let name = String(option.dropFirst(isOff ? 3 : 1))
                let named = name == "all" ? Self.parts : [name]
                guard named.isSubset(of: Self.switches) else { throw .option(option) }
                flags = isOff ? flags.subtracting(named) : flags.union(named)
            }
        }

        var searches: Bool { !flags.isDisjoint(with: ["search", "showsearch"]) }
    }

    func main(_ call: Call) async throws -> Int32 {
        let request = try Request(call.arguments)
        var resolver = NameResolver(call.process)
        if let server = request.server {
            do throws(NameResolver.Failure) {
                resolver.use(try await NameResolver.address(of: server, for: call.process))
            } catch {
                throw AppletFailure("couldn't get address for '\(server)': not found", status: 10)
            }
        }
        if request.flags.contains("cmd"), !request.flags.contains("short") {
            try await call.print("\n; <<>> DiG 9.18 <<>> \(call.arguments.joined(separator: " "))")
        }
        for typed in request.names {
            let absolute = typed.hasSuffix(".") ? typed : typed + "."
            let candidates = resolver.candidates(request.searches ? typed : absolute)
            for name in candidates {
                let answer: DNSMessage
                do throws(NameResolver.Failure) {
                    answer = try await resolver.ask(
                        name, request.type, limit: request.limit, tries: request.tries,
                        usesTCP: request.flags.contains("tcp"))
                } catch {
                    if case .cancelled = error { throw CancellationError() }
                    try await call.print(";; no servers could be reached")
                    return 9
                }
                let isFinal = answer.responseCode != .nameError || name == candidates.last
                if isFinal || request.flags.contains("showsearch") {
                    for line in Self.lines(answer, request.flags, from: resolver.servers.first) {
                        try await call.print(line)
                    }
                }
                if isFinal { break }
            }
        }
        return 0
    }

    /// `host`: looks up a name like `dig`, and prints the answers as sentences.
    static let host = SmallProgram("[-t TYPE] NAME [SERVER]") { call in
        let options = try Options(call, "t=")
        var resolver = NameResolver(call.process)
        var typed = try options.operand(0, "the name")
        var type =
            try options.choice("t", types.merging(types.map { ($0.lowercased(), $1) }) { $1 }) ?? .a
        if IPv4Address(typed) != nil {
            typed = NameResolver.reverseName(of: typed) + "."
            type = .ptr
        }
        do throws(NameResolver.Failure) {
            if options.operands.count > 1 {
                resolver.use(
                    try await NameResolver.address(of: options.operands[1], for: call.process))
            }
        } catch {
            throw AppletFailure("couldn't get address for '\(options.operands[1])': not found")
        }
        for candidate in resolver.candidates(typed) {
            guard let answer = try? await resolver.ask(candidate, type, usesTCP: false) else {
                return try await call.fail(";; no servers could be reached")
            }
            if answer.responseCode == .nameError { continue }
            let verbs: [DNSType: String] = [
                .a: "has address", .cname: "is an alias for", .ptr: "domain name pointer",
            ]
            try await call.print(
                answer.answers.map {
                    "\($0.name) \(verbs[$0.type] ?? "has \(name($0.type)) record") \(data($0))"
                })
            return 0
        }
        try await call.print("Host \(typed) not found: 3(NXDOMAIN)")
        return 1
    }

    private static func lines(
        _ answer: DNSMessage, _ flags: Set<String>, from server: IPv4Address?
    ) -> [String] {
        if flags.contains("short") { return answer.answers.map(data) }
        let hasComments = flags.contains("comments")
        var lines = hasComments ? header(answer) : []
        let sections: [(name: String, rows: [String])] = [
            ("question", answer.questions.map { row([";\($0.name).", "", "IN", name($0.type)]) }),
            ("answer", answer.answers.map(row)), ("authority", answer.authorities.map(row)),
            ("additional", answer.additionals.map(row)),
        ]
        for (name, rows) in sections where flags.contains(name) && !rows.isEmpty {
            lines += hasComments ? [";; \(name.uppercased()) SECTION:"] + rows + [""] : rows
        }
        if flags.contains("stats"), let server {
            lines += [";; Query time: 0 msec", ";; SERVER: \(server)#53(\(server)) (UDP)", ""]
        }
        return lines
    }

    private static func header(_ answer: DNSMessage) -> [String] {
        let codes: [DNSMessage.ResponseCode: String] = [
            .noError: "NOERROR", .nameError: "NXDOMAIN", .serverFailure: "SERVFAIL",
            .refused: "REFUSED",
        ]
        let status = codes[answer.responseCode] ?? "FORMERR"
        let authority = answer.isAuthoritative ? " aa" : ""
        let recursion = answer.recursionAvailable ? " ra" : ""
        let lines = [
            ";; Got answer:", ";; ->>HEADER<<- opcode: QUERY, status: \(status), id: \(answer.id)",
            ";; flags: qr\(authority) rd\(recursion); QUERY: 1, ANSWER: \(answer.answers.count), "
                + "AUTHORITY: \(answer.authorities.count), ADDITIONAL: \(answer.additionals.count)",
        ]
        let warning = ";; WARNING: recursion requested but not available"
        return lines + (answer.recursionAvailable ? [""] : [warning, ""])
    }

    private static func name(_ type: DNSType) -> String {
        types.first { $0.value == type }?.key ?? "TYPE"
    }

    private static func row(_ record: DNSRecord) -> String {
        row(["\(record.name).", "\(record.timeToLive)", "IN", name(record.type), data(record)])
    }

    /// Aligns the cells with tabs at columns 0, 24, 32, 40 and 48. An overlong cell is followed by one space.
    private static func row(_ cells: [String]) -> String {
        var line = cells[0]
        var column = cells[0].count
        for (cell, stop) in zip(cells.dropFirst(), [24, 32, 40, 48]) where !cell.isEmpty {
            let start = max(stop, column + 1)
            let tabs = start / 8 - column / 8
            line += (tabs > 0 ? String(repeating: "\t", count: tabs) : " ") + cell
            column = start + cell.count
        }
        return line
    }

    private static func data(_ record: DNSRecord) -> String {
        switch record.data {
        case .a(let bits): return "\(IPv4Address(bits: bits))"
        case .cname(let name), .ptr(let name): return "\(name)."
        case .srv(let priority, let weight, let port, let target):
            return "\(priority) \(weight) \(port) \(target)."
        case .soa(let start):
            return "\(start.server). \(start.mailbox). \(start.serial) \(start.refresh) "
                + "\(start.retry) \(start.expire) \(start.minimum)"
        case .other(.txt, let bytes): return "\"\(text(bytes.dropFirst()))\""
        case .other(_, let bytes): return "\\# \(bytes.count)"
        }
    }
}
