import NIOCore

/// Limits of the gateway, each with where it comes from.
enum Defaults {
    /// What a request's body may have before the API server is asked to refuse it: its own limit,
    /// and one byte that shows that it was passed.
    static let bodyBytesMax = 3 * 1024 * 1024 + 1
    /// Unit: bytes; longer answers are packed. Source: kube-apiserver, 128 KiB at level 1.
    static let gzipBytesMin = 131_072
    static let gzipLevel: Int32 = 1
    /// How long the rest of a refused body is read, so that the client sees the answer.
    static let refusalLinger: TimeAmount = .milliseconds(500)
    /// Requests at a time on one HTTP/2 connection. Source: kube-apiserver, 100.
    static let streamsMax = 100
    /// Streams that a client may reset within `ClientTimeouts.resetsWindow`. A busy watcher resets many, and curl
    /// resets each stream whose last byte it has seen before its end; a flood has thousands a second.
    static let resetsMax = 1000
    /// PING, SETTINGS and PRIORITY frames within 30 s. Source: Go's server, the control frames it queues.
    static let controlFramesMax = 10_000
    /// Unit: bytes of a request's line and header fields; the command of `exec` is among them.
    /// Source: kube-apiserver, `MaxHeaderBytes`.
    static let headerBytesMax = 1 << 20
    /// Frames of 16 KiB in which they come over HTTP/2, after the first.
    static let continuationsMax = headerBytesMax / 16_384
    /// Connections that may wait to be accepted.
    static let backlog: Int32 = 1024
    /// Unit: bytes that one stream sends before other clients have their turn.
    static let burstBytesMax = 262_144
    /// Unit: bytes of a long answer that are copied, encrypted and sent together, so that they
    /// stay in the processor's cache.
    static let pieceBytes = 131_072
    /// Unit: bytes of events that are sent with one flush.
    static let eventBatchBytesMax = 65_536
    /// Events whose bytes are kept for the next watcher (`FrameMemory`): as many as the API server
    /// lets wait for one watcher.
    static let framesRemembered = 4096
    /// Unit: bytes of all those events together.
    static let rememberedBytesMax = 8 << 20
    /// Unit: bytes read from a stream at a time.
    static let streamReadBytes = 32_768
    /// Unit: bytes of a message over a WebSocket; a longer one ends the connection with 1009.
    /// Source: golang.org/x/net/websocket, `DefaultMaxPayloadBytes`, 32 MiB.
    static let messageBytesMax = 32 << 20
    /// Unit: bytes of a frame of SPDY; clients copy in pieces of 32 KiB.
    static let frameBytesMax = 1 << 20
    /// Unit: bytes that a client may have sent before the cluster has read them.
    static let inboxBytesMax = 262_144
    /// How long a client may take to answer the end of a WebSocket.
    static let closeLinger: TimeAmount = .seconds(1)
    /// How long streams may be silent. Source: kubelet, `streamingConnectionIdleTimeout`.
    static let streamIdleMax: TimeAmount = .hours(4)
    /// Streams at a time in one tunnel.
    static let tunnelStreamsMax = 1000
    /// The most bytes that may wait for a client of a session's bridge before its call is ended.
    static let bridgeBacklogBytes = 64 << 20
    /// The most watch events that may wait for such a client.
    static let bridgeBacklogEvents = 10_000
    /// How long a client may take to begin the command that it has asked for.
    static let commandStartLimit: Duration = .seconds(30)
    /// How long a server that ends, or closes a connection, waits for its clients.
    static let farewellMillis = 300
    /// How long the simulation runs before the sockets have their turn. Unit: real time.
    static let turnMax: Duration = .milliseconds(10)
    /// How much of the cluster's time is caught up at once before requests have their turn.
    static let catchUpStep: Duration = .seconds(30)
    /// How long a watch gathers events after a write: this much for each busy watch, within limits.
    static let watchPause = TimeAmount.milliseconds(10)...TimeAmount.milliseconds(50)
    static let pausePerBusyWatch = TimeAmount.microseconds(500)
}
