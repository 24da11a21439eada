import TestSupport
import Testing

@testable import EtcdGRPC

@Suite("Addresses of etcd", .contained)
struct AddressTests {
    @Test(
        "an etcd address may have a host name, IPv4 or IPv6, with or without a scheme",
        arguments: [
            ("http://[::1]:2379", "http://[::1]:2379", "::1"),
            ("[fe80::2]:2379", "https://[fe80::2]:2379", "fe80::2"),
            ("localhost:2379", "https://localhost:2379", "localhost"),
            ("http://10.0.0.1:2379/", "http://10.0.0.1:2379", "10.0.0.1"),
        ])
    func taken(text: String, shown: String, host: String) throws {
        let address = try EtcdAddress(text, usesTLSByDefault: true)
        #expect(address.description == shown && address.host == host)
    }

    @Test(
        "an invalid address is refused",
        arguments: [
            "", "nonsense", "::1:2379", "[::1]", "[::1]2379", "[]:2379", "[host]:2379", ":2379",
            "a:b:2379", "https://a:70000", "a:2379/v3", "ftp://a:1",
        ])
    func refused(text: String) {
        #expect(throws: EtcdGRPCError.self) { try EtcdAddress(text) }
    }
}
