/// A transport for the messages of a command's streams. Each message starts with its stream's number.
///
/// `WebSocketPort` sends them unchanged, and `SPDYCommandPort` converts them to SPDY frames.
protocol MessagePort: Sendable {
    /// The client's next message; nil once there will be none.
    func receive() async -> [UInt8]?
    /// Sends a message as soon as there is room; false if the client is gone.
    func send(_ message: [UInt8]) async -> Bool
    /// Closes the connection cleanly, after the pending messages.
    func close() async
    /// Sets an action to run when the client disconnects, or at once if it already has.
    func whenGone(_ action: @escaping @Sendable () -> Void)
}

extension WebSocketPort: MessagePort {}
