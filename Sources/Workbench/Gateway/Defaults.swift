import NIOCore

/// Limits of the gateway, with their sources.
enum Defaults {
    /// The most bytes of a request body to read: the API server's limit plus one, so that the API
    /// server sees that the limit was exceeded.
    static let bodyBytesMax = 3 * 1024 * 1024 + 1
    /// Unit: bytes. Longer responses are compressed. Source: kube-apiserver, 128 KiB at level 1.
    static let gzipBytesMin = 131_072
    static let gzipLevel: Int32 = 1
    /// How long the rest of a refused body is read, so that the client sees the answer.
    static let refusalLinger: TimeAmount = .milliseconds(500)
    /// Requests at a time on one HTTP/2 connection. Source: kube-apiserver, 100.
    static let streamsMax = 100
    /// How many streams a client may reset within `ClientTimeouts.resetsWindow`. Busy watchers and
    /// curl reset many streams in normal use, but an attack resets thousands per second.
    static let resetsMax = 1000
    /// PING, SETTINGS and PRIORITY frames within 30 s. Source: Go's server, the control frames it queues.
    static let controlFramesMax = 10_000
    /// The limit for the request line and headers, which include the command of `exec`. Unit: bytes.
    /// Source: kube-apiserver, `MaxHeaderBytes`.
    static let headerBytesMax = 1 << 20
    /// How many HTTP/2 CONTINUATION frames of 16 KiB such headers need.
    static let continuationsMax = headerBytesMax / 16_384
    /// Connections that may wait to be accepted.
    static let backlog: Int32 = 1024
    /// How much one stream may send before other clients are served. Unit: bytes.
    static let burstBytesMax = 262_144
    /// A long response is copied, encrypted and sent in pieces of this size, which fit the
    /// processor's cache. Unit: bytes.
    static let pieceBytes = 131_072
    /// The maximum size of the events that are sent with one flush. Unit: bytes.
    static let eventBatchBytesMax = 65_536
    /// How many encoded events `FrameMemory` caches: as many as the API server buffers for one watcher.
    static let framesRemembered = 4096
    /// The maximum total size of the cached events. Unit: bytes.
    static let rememberedBytesMax = 8 << 20
    /// How much is read from a stream at a time. Unit: bytes.
    static let streamReadBytes = 32_768
    /// The largest WebSocket message. A longer one closes the connection with 1009. Unit: bytes.
    /// Source: golang.org/x/net/websocket, `DefaultMaxPayloadBytes`, 32 MiB.
    static let messageBytesMax = 32 << 20
    /// The largest SPDY frame. Clients copy in pieces of 32 KiB. Unit: bytes.
    static let frameBytesMax = 1 << 20
    /// How much client input may wait for the cluster to read it. Unit: bytes.
    static let inboxBytesMax = 262_144
    /// How long a client may take to answer a WebSocket close frame.
    static let closeLinger: TimeAmount = .seconds(1)
    /// How long streams may be silent. Source: kubelet, `streamingConnectionIdleTimeout`.
    static let streamIdleMax: TimeAmount = .hours(4)
    /// Streams at a time in one tunnel.
    static let tunnelStreamsMax = 1000
    /// The most bytes that may wait for a client of a session's bridge before its call is ended.
    static let bridgeBacklogBytes = 64 << 20
    /// The most watch events that may wait for a client of a session's bridge.
    static let bridgeBacklogEvents = 10_000
    /// How long a client may take to begin the command that it has asked for.
    static let commandStartLimit: Duration = .seconds(30)
    /// How long the server waits for clients when it shuts down or closes a connection.
    static let farewellMillis = 300
    /// How long the simulation runs before the sockets are polled again. Unit: real time.
    static let turnMax: Duration = .milliseconds(10)
    /// How much simulated time is caught up at once before requests are served again.
    static let catchUpStep: Duration = .seconds(30)
    /// How long a watch collects events after a write: `pausePerBusyWatch` for each busy watch, clamped.
    static let watchPause = TimeAmount.milliseconds(10)...TimeAmount.milliseconds(50)
    static let pausePerBusyWatch = TimeAmount.microseconds(500)
}
