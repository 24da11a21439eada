/// Times of the simulated network.
enum Defaults {
    /// One way within a namespace.
    static let loopbackLatency: Duration = .microseconds(20)
    /// One way between two pods of one host.
    static let bridgeLatency: Duration = .microseconds(60)
    /// One way between two hosts on the local network.
    static let wireLatency: Duration = .microseconds(250)
    /// How long a connection attempt lasts if its packets are dropped. Source: Linux tcp(7),
    /// `tcp_syn_retries` = 6, about 127 seconds.
    static let connectTimeout: Duration = .seconds(127)
    /// The pause before TCP repeats a first packet; it doubles each time. Source: RFC 6298 §2.1.
    static let firstRetransmission: Duration = .seconds(1)
    /// How long ARP waits for a host that does not answer. Source: Linux arp(7), three tries.
    static let neighbourTimeout: Duration = .seconds(3)
    /// Unit: bytes in flight in one direction before the sender must wait.
    static let bufferBytes = 65_536

    /// How long a translated connection is listed. Source: Linux `nf_conntrack_tcp_timeout_time_wait`.
    static let flowLifetime: Duration = .seconds(120)
    /// Unit: translated connections that a host remembers.
    static let flowsMax = 1024
    /// Unit: chains that one packet may enter on one host.
    static let jumpsMax = 200
    /// Unit: hosts that may forward one packet. A packet in a routing loop is then dropped.
    static let hopsMax = 8
    /// Unit: packets that wait for a slow `tcpdump`; further ones are dropped.
    static let captureBacklog = 10_000
}
