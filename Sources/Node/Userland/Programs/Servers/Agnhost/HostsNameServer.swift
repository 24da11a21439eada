import Encoding
import Machine
import PodNetwork
import Simulation

/// `coredns -conf FILE` with a fixed hosts table: a name server for tests of `dnsConfig`.
///
/// ```
///   . { hosts { 1.1.1.1 name.example } }
/// ```
/// Differs: the `coredns` program supports only the `hosts` plugin; the cluster's own name server
/// is the module DNS.
struct HostsNameServer: Program {
    func run(_ process: Process) async -> Int32 {
        process.endOnRequest()
        let words = process.arguments
        let file = words.firstIndex(of: "-conf").flatMap { words.dropFirst($0 + 1).first }
        let path = process.resolve(file ?? "Corefile")
        guard let bytes = try? process.files.read(path) else {
            try? await process.error.write(
                "loading Caddyfile via flag: open \(path): no such file\n")
            return 1
        }
        let table = Self.table(text(bytes))
        do throws(SocketError) {
            try process.answerDatagrams(to: 53) { datagram, _ in Self.answer(datagram, table) }
        } catch {
            try? await process.error.write("listen udp :53: bind: \(error.text.lowercased())\n")
            return 1
        }
        try? await process.output.write(".:53\n")
        return await PauseProgram().run(process)
    }

    /// Collects every line of the form `ADDRESS NAME...`, in any block of the configuration.
    private static func table(_ configuration: String) -> [DNSName: IPv4Address] {
        var table: [DNSName: IPv4Address] = [:]
        for line in configuration.split(separator: "\n") {
            let words = line.split(whereSeparator: \.isWhitespace)
            guard let address = words.first.flatMap({ IPv4Address(String($0)) }) else { continue }
            for name in words.dropFirst() { table[DNSName(String(name)).lowercased] = address }
        }
        return table
    }

    private static func answer(_ datagram: [UInt8], _ table: [DNSName: IPv4Address]) -> [UInt8]? {
        guard let query = try? DNSMessage(bytes: datagram), let question = query.questions.first
        else { return nil }
        guard let address = table[question.name.lowercased] else {
            return query.reply(.nameError).bytes
        }
        var reply = query.reply()
        reply.isAuthoritative = true
        if question.type == .a {
            reply.answers = [DNSRecord(question.name, timeToLive: 3600, .a(address.bits))]
        }
        return reply.bytes
    }
}
