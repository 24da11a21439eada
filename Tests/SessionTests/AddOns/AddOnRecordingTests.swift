import Simulation
import TestSupport
import Testing

@testable import Session

/// Types commands that were recorded with the real programs, and compares the add-ons' output with the recordings.
@Suite("Add-ons compared with the real programs", .contained)
struct AddOnRecordingTests {
    /// The Services and the pod that the recorded queries refer to.
    private static let objects = """
        kubectl create service clusterip web --clusterip=10.96.0.50 --tcp=80; \
        kubectl patch service web --type=json -p '[{"op":"add","path":"/spec/ports/0/name","value":"http"}]'; \
        kubectl create service externalname ext --external-name=www.example; \
        kubectl run db-0 --image=busybox:1.36 -- sleep 9999; sleep 20
        """

    /// The lines of `text` without blank lines, HTTP headers, recording markers and time-dependent values.
    private func steady(_ text: String) -> [String] {
        text.replacing(/\[\d{10}(\.\d+)?,/, with: "[TIME,").replacing(/"took":\d+/, with: "")
            .replacing(/\d\d(?=\sIN\s)/, with: "TTL").split(whereSeparator: \.isNewline)
            .map(String.init).filter { $0.prefixMatch(of: /(?i)(content-|x-|location:)/) == nil }
            .filter { $0.wholeMatch(of: /\[(stderr|exit \d+|no newline.*)\]/) == nil }
    }

    /// `address` pairs the server's address in the recording with its address in the simulation.
    private func compare(_ file: String, after setUp: String, address: (String, String)? = nil)
        throws
    {
        let console = SessionConsole(try LearnerSession(.init(simulation: Simulation(seed: 3))))
        console.type(setUp)
        let exchanges = try Recordings.exchanges(in: file)
        #expect(exchanges.count >= 6)
        for exchange in exchanges {
            let command =
                address.map { exchange.command.replacing($0, with: $1) } ?? exchange.command
            #expect(
                steady(console.type(command).joined(separator: "\n")) == steady(exchange.output),
                "\(command)")
        }
    }

    @Test("nslookup and dig print the same output as with a real CoreDNS")
    func names() throws { try compare("79-cluster-dns.txt", after: Self.objects) }

    @Test("Prometheus answers and refuses queries as the real one does")
    func prometheus() throws {
        try compare(
            "75-prometheus.txt",
            after: "addons prometheus; kubectl apply -f prometheus.yaml; sleep 40",
            address: (":9090", ":30090"))
    }

    @Test("the search server stores, counts and deletes documents as OpenSearch does")
    func search() throws {
        try compare(
            "77-opensearch.txt", after: "addons logging; kubectl apply -f logging.yaml; sleep 40",
            address: ("127.0.0.1:9200", "localhost:30920"))
    }
}
