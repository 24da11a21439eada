import NIOCore

/// Limits of the gateway, with their sources.
enum Defaults {
    /// The most bytes of a request body to read: the API server's limit plus one, so that the API
    /// server sees that the limit was exceeded.
    static let bodyBytesMax = 3 * 1024 * 1024 + 1
    /// Responses longer than this many bytes are compressed. Source: kube-apiserver, 128 KiB at level 1.
    static let gzipBytesMin = 131_072
    static let gzipLevel: Int32 = 1
    /// How long the gateway keeps reading the body of a refused request, so that the client sees the answer.
    static let refusalLinger: TimeAmount = .milliseconds(500)
    /// The most concurrent requests on one HTTP/2 connection. Source: kube-apiserver, 100.
    static let streamsMax = 100
    /// How many streams a client may reset within `ClientTimeouts.resetsWindow`. Busy watchers and
    /// curl reset many streams in normal use, but an attack resets thousands per second.
    static let resetsMax = 1000
    /// The most PING, SETTINGS and PRIORITY frames in 30 s. Source: Go's server, its limit on queued control frames.
    static let controlFramesMax = 10_000
    /// The most bytes in the request line and headers, which include the command of `exec`. Source:
    /// kube-apiserver, `MaxHeaderBytes`.
    static let headerBytesMax = 1 << 20
    /// How many HTTP/2 CONTINUATION frames of 16 KiB are needed to carry `headerBytesMax` bytes.
    static let continuationsMax = headerBytesMax / 16_384
    /// The maximum number of connections that may wait to be accepted.
    static let backlog: Int32 = 1024
    /// How many bytes one stream may send before other clients are served.
    static let burstBytesMax = 262_144
    /// A long response is copied, encrypted and sent in pieces of this many bytes, which fit the processor's cache.
    static let pieceBytes = 131_072
    /// The maximum size of the events that are sent with one flush, in bytes.
    static let eventBatchBytesMax = 65_536
    /// How many encoded events `FrameMemory` caches: as many as the API server buffers for one watcher.
    static let framesRemembered = 4096
    /// The maximum total size of the cached events, in bytes.
    static let rememberedBytesMax = 8 << 20
    /// How many bytes are read from a stream at a time.
    static let streamReadBytes = 32_768
    /// The largest WebSocket message, in bytes. A longer message closes the connection with code
    /// 1009. Source: golang.org/x/net/websocket, `DefaultMaxPayloadBytes`, 32 MiB.
    static let messageBytesMax = 32 << 20
    /// The largest SPDY frame, in bytes. Clients copy data in pieces of 32 KiB.
    static let frameBytesMax = 1 << 20
    /// How many bytes of client input may wait for the cluster to read them.
    static let inboxBytesMax = 262_144
    /// How long a client may take to answer a WebSocket close frame.
    static let closeLinger: TimeAmount = .seconds(1)
    /// How long streams may be silent. Source: kubelet, `streamingConnectionIdleTimeout`.
    static let streamIdleMax: TimeAmount = .hours(4)
    /// The most concurrent streams in one tunnel.
    static let tunnelStreamsMax = 1000
    /// A session's bridge ends a call when more than this many bytes are waiting for the client.
    static let bridgeBacklogBytes = 64 << 20
    /// The most watch events that may wait for a client of a session's bridge.
    static let bridgeBacklogEvents = 10_000
    /// How long a client may take to start a command after requesting it.
    static let commandStartLimit: Duration = .seconds(30)
    /// How long the server waits for clients when it shuts down or closes a connection.
    static let farewellMillis = 300
    /// How much real time the simulation may use before the sockets are polled again.
    static let turnMax: Duration = .milliseconds(10)
    /// When the cluster is behind, it advances by at most this much simulated time before it serves requests again.
    static let catchUpStep: Duration = .seconds(30)
    /// The limits of a `WatchPause`. Within these limits, each busy watch lengthens the pause by `pausePerBusyWatch`.
    static let watchPause = TimeAmount.milliseconds(10)...TimeAmount.milliseconds(50)
    static let pausePerBusyWatch = TimeAmount.microseconds(500)
}
