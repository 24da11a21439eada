/// What carries the messages of a command's streams, each with its stream's number in front.
///
/// `WebSocketPort` carries them as they are, `SPDYCommandPort` as frames of streams.
protocol MessagePort: Sendable {
    /// The client's next message; nil once there will be none.
    func receive() async -> [UInt8]?
    /// Sends a message as soon as there is room; false if the client is gone.
    func send(_ message: [UInt8]) async -> Bool
    /// Ends the connection in order, after what was sent.
    func close() async
    /// Sets the task that starts when the client leaves; at once if it has.
    func whenGone(_ action: @escaping @Sendable () -> Void)
}

extension WebSocketPort: MessagePort {}
