/// Durations and limits of the simulated network.
enum Defaults {
    /// The one-way latency within a network namespace.
    static let loopbackLatency: Duration = .microseconds(20)
    /// The one-way latency between two pods on one host.
    static let bridgeLatency: Duration = .microseconds(60)
    /// The one-way latency between two hosts on the local network.
    static let wireLatency: Duration = .microseconds(250)
    /// How long a connection attempt lasts if its packets are dropped. Source: Linux tcp(7),
    /// `tcp_syn_retries` = 6, about 127 seconds.
    static let connectTimeout: Duration = .seconds(127)
    /// The delay before TCP resends a connection's first packet. The delay doubles each time. Source: RFC 6298 §2.1.
    static let firstRetransmission: Duration = .seconds(1)
    /// How long ARP waits for a host that does not answer. Source: Linux arp(7), three tries.
    static let neighbourTimeout: Duration = .seconds(3)
    /// How many bytes can be in flight in one direction before the sender must wait.
    static let bufferBytes = 65_536

    /// How long a translated connection is listed. Source: Linux `nf_conntrack_tcp_timeout_time_wait`.
    static let flowLifetime: Duration = .seconds(120)
    /// The maximum number of translated connections that a host remembers.
    static let flowsMax = 1024
    /// The maximum number of chains that one packet may enter on one host.
    static let jumpsMax = 200
    /// The maximum number of hosts that may forward one packet. The limit stops packets caught in a routing loop.
    static let hopsMax = 8
    /// The maximum number of packets that wait for a slow `tcpdump`. Further packets are dropped.
    static let captureBacklog = 10_000
}
