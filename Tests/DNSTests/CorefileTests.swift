import Encoding
import PodNetwork
import TestSupport
import Testing

@testable import DNS

@Suite("Corefile", .contained)
struct CorefileTests {
    private func blocks(_ text: String) throws(CorefileError) -> [ServerBlock] {
        try ServerBlock.all(text) { path in
            path == "/etc/resolv.conf" ? "nameserver 192.168.2.1\n" : nil
        }
    }

    private func ask(_ table: HostsTable, _ name: String) -> DNSMessage? {
        table.answer(DNSMessage(id: 7), DNSQuestion(DNSName(name), .a))
    }

    @Test("the log plugin logs only responses of the configured classes")
    func logClasses() throws {
        let query = DNSMessage(id: 7)
        let replies = [query.reply(.nameError), query.reply(.serverFailure)]
        func logged(_ lines: String) throws -> [DNSMessage] {
            let block = try #require(try blocks(". {\n log {\n \(lines)\n }\n}").first)
            #expect(block.unsimulated.isEmpty)
            return replies.filter { block.loggedClasses.contains(.init(of: $0)) }
        }
        #expect(try logged("").map(\.responseCode) == [.nameError, .serverFailure])
        #expect(try logged("class denial").map(\.responseCode) == [.nameError])
        #expect(try logged("class success error").map(\.responseCode) == [.serverFailure])
        #expect(throws: CorefileError.self) { try logged("class errors") }
    }

    @Test("kubeadm's Corefile is parsed")
    func kubeadm() throws {
        let text = """
            .:53 {
                errors
                health {
                   lameduck 5s
                }
                ready
                kubernetes cluster.local in-addr.arpa ip6.arpa {
                   pods insecure
                   fallthrough in-addr.arpa ip6.arpa
                   ttl 30
                }
                forward . /etc/resolv.conf  # the machine's own
                cache 30
            }
            """
        let block = try #require(try blocks(text).first)
        let cluster = try #require(block.cluster)
        #expect(cluster.domains == [DNSName("cluster.local")])
        #expect(cluster.timeToLive == 30)
        #expect(cluster.answersForPods)
        #expect(block.forwards.map(\.servers) == [[Endpoint(IPv4Address("192.168.2.1")!, 53)]])
    }

    @Test(
        "Corefile errors have CoreDNS's wording",
        arguments: [
            (
                ".:53 {\n    proxy . 8.8.8.8\n}",
                ":2 - Error during parsing: Unknown directive 'proxy'"
            ),
            (".:53 {\n    errors\n", ":2 - Error during parsing: Unexpected EOF"),
            (".:53 {\n    forward . nowhere\n}", "not an IP address or file: \"nowhere\""),
            (".:53 {\n    forward . tls://9.9.9.9\n}", "tls:// is not supported by Kubarium"),
            (".:53 {\n    template IN A\n}", "plugin/template: is not supported by Kubarium"),
        ])
    func mistakes(_ text: String, _ problem: String) {
        let error = #expect(throws: CorefileError.self) { try blocks(text) }
        #expect(error?.description.hasSuffix(problem) == true)
    }

    @Test("an upstream server of the forward plugin may have the scheme dns://")
    func scheme() throws {
        let block = try blocks(".:53 {\n forward . dns://10.0.0.9 10.0.0.9:53\n}").first
        let server = Endpoint(IPv4Address("10.0.0.9")!, 53)
        #expect(block?.forwards.map(\.servers) == [[server, server]])
    }

    @Test("the hosts plugin resolves its names, and passes on other names only with fallthrough")
    func hosts() throws {
        let text = ".:53 {\n hosts {\n 10.0.0.9 db.example\n fallthrough org\n }\n}"
        let table = try #require(try blocks(text).first?.hosts)
        #expect(ask(table, "DB.example.")?.answers.map(\.data) == [.a(0x0a00_0009)])
        #expect(ask(table, "other.example")?.responseCode == .nameError)
        #expect(ask(table, "other.org") == nil)
    }

    @Test(
        "each kind of rewrite rule changes the names that it matches",
        arguments: [
            ("a.example b.example", "a.example", "b.example"),
            ("exact a.example b.example", "x.a.example", nil),
            ("suffix .old. .new.", "a.old", "a.new"),
            ("prefix a. b.", "a.x", "b.x"),
            ("substring old new", "a.old.x", "a.new.x"),
        ] as [(String, String, String?)])
    func rewrite(_ rule: String, _ name: String, _ other: String?) throws {
        let rule = try #require(
            try blocks(".:53 {\n rewrite name \(rule)\n}").first?.rewrites.first)
        #expect(rule.apply(to: DNSName(name)) == other.map { DNSName($0) })
    }
}
