import Encoding
import PodNetwork
import Simulation

/// `dig`: asks name servers and shows their answers as records.
struct DigProgram: Applet {
    static let usage = "[@SERVER] NAME [TYPE] [+short] [+search] [+tcp] [+noall +answer]"

    private static let types: [String: DNSType] = [
        "A": .a, "AAAA": .aaaa, "CNAME": .cname, "PTR": .ptr, "SRV": .srv, "SOA": .soa,
        "TXT": .txt, "ANY": .any,
    ]

    /// What the command line asks for.
    private struct Question {
        var name = "."
        var type = DNSType.a
        var server: String?
        /// Flags after `+`, without those that `+no...` took back.
        var flags: Set<String> = ["comments", "question", "answer", "stats"]

        init(_ words: [String]) throws(AppletFailure) {
            var rest = words[...]
            while let word = rest.popFirst() {
                if word.hasPrefix("+no") {
                    let flag = String(word.dropFirst(3))
                    if flag == "all" {
                        flags = flags.subtracting(["comments", "question", "answer", "stats"])
                    }
                    flags.remove(flag)
                } else if word.hasPrefix("+") {
                    flags.insert(String(word.dropFirst().prefix { $0 != "=" }))
                } else if word.hasPrefix("@") {
                    server = String(word.dropFirst())
                } else if word == "-x", let address = rest.popFirst() {
                    let labels = address.split(separator: ".").reversed()
                    (name, type) = (labels.joined(separator: ".") + ".in-addr.arpa.", .ptr)
                } else if word == "-t" {
                    continue
                } else if let type = DigProgram.types[word.uppercased()] {
                    self.type = type
                } else if word.hasPrefix("-") {
                    throw AppletFailure("Invalid option: \(word)", showsUsage: true)
                } else if word != "IN" {
                    name = word
                }
            }
        }
    }

    func main(_ call: Call) async throws -> Int32 {
        let question = try Question(call.arguments)
        var resolver = NameResolver(call.process)
        if let server = question.server {
            do throws(NameResolver.Failure) {
                resolver.use(try await resolver.address(of: server))
            } catch {
                throw AppletFailure("couldn't get address for '\(server)': not found", status: 10)
            }
        }
        let searches = question.flags.contains("search")
        let plain = question.name.hasSuffix(".") ? String(question.name.dropLast()) : question.name
        for name in searches ? resolver.candidates(question.name) : [plain] {
            let answer: DNSMessage
            do throws(NameResolver.Failure) {
                answer = try await resolver.ask(
                    name, question.type, usesTCP: question.flags.contains("tcp"))
            } catch {
                if case .cancelled = error { throw CancellationError() }
                try await call.print(";; connection timed out; no servers could be reached")
                return 9
            }
            let isLast = name == resolver.candidates(question.name).last || !searches
            if answer.responseCode == .nameError, !isLast { continue }
            try await show(call, question, answer, resolver.servers.first)
            return 0
        }
        return 0
    }

    private func show(
        _ call: Call, _ question: Question, _ answer: DNSMessage, _ server: IPv4Address?
    ) async throws {
        if question.flags.contains("short") {
            for record in answer.answers { try await call.print(Self.data(record)) }
            return
        }
        let flags = question.flags
        if flags.contains("comments") {
            let codes: [DNSMessage.ResponseCode: String] = [
                .noError: "NOERROR", .nameError: "NXDOMAIN", .serverFailure: "SERVFAIL",
                .refused: "REFUSED",
            ]
            let status = codes[answer.responseCode] ?? "FORMERR"
            let authoritative = answer.isAuthoritative ? " aa" : ""
            try await call.print(
                "\n; <<>> DiG 9.18 <<>> \(call.arguments.joined(separator: " "))\n;; Got answer:\n"
                    + ";; ->>HEADER<<- opcode: QUERY, status: \(status), id: \(answer.id)\n"
                    + ";; flags: qr\(authoritative) rd ra; QUERY: 1, ANSWER: \(answer.answers.count), "
                    + "AUTHORITY: \(answer.authorities.count), ADDITIONAL: 0\n")
        }
        if flags.contains("question"), let asked = answer.questions.first {
            let type = Self.types.first { $0.value == asked.type }?.key ?? ""
            try await call.print(";; QUESTION SECTION:\n;\(asked.name).\t\tIN\t\(type)\n")
        }
        if flags.contains("answer"), !answer.answers.isEmpty {
            if flags.contains("comments") { try await call.print(";; ANSWER SECTION:") }
            for record in answer.answers {
                let type = Self.types.first { $0.value == record.type }?.key ?? "TYPE"
                try await call.print(
                    "\(record.name).\t\(record.timeToLive)\tIN\t\(type)\t\(Self.data(record))")
            }
        }
        if flags.contains("stats"), let server {
            try await call.print(
                "\n;; Query time: 0 msec\n;; SERVER: \(server)#53(\(server)) (UDP)\n")
        }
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
