import API
import Simulation

/// Carries a command's streams over SPDY, the protocol of client-go's older executor.
///
/// ```
///   client                                     here, as in ChannelForm v5
///   SYN_STREAM streamtype: stdin  id 3   ───▶
///   DATA 3 "hi"                          ───▶  00 68 69
///   DATA 3 FIN                           ───▶  ff 00
///   DATA 5 "hi"                          ◀───  01 68 69
/// ```
/// The client opens each standard stream that it needs, and the stream `error` for the exit status.
///
/// Upstream: client-go tools/remotecommand/v4.go, pkg/kubelet `cri/streaming/remotecommand`.
final class SPDYCommandPort: MessagePort {
    private struct State {
        var reader = SPDYReader()
        var writer = SPDYWriter()
        /// The open streams. Maps the stream number used in messages to the SPDY stream ID.
        var streams: [UInt8: UInt32] = [:]
        /// Messages that have been parsed, but that `receive` has not returned yet.
        var inbox: [[UInt8]] = []
    }
    private static let kinds = ["stdin", "stdout", "stderr", "error", "resize"]
    private let port: WebSocketPort
    private let state: Confined<State>

    init(_ simulation: Simulation, _ port: WebSocketPort) {
        self.port = port
        state = Confined(simulation, State())
    }

    /// Waits until the client has opened all streams that belong to `command`; false if it leaves.
    func open(for command: RemoteCommandRequest) async -> Bool {
        let wanted = [
            command.stdin, command.stdout, command.stderr && !command.tty, true, command.tty,
        ]
        while wanted.indices.contains(where: {
            wanted[$0] && state.value.streams[UInt8($0)] == nil
        }) {
            guard await takeFrames() else { return false }
        }
        return true
    }

    func receive() async -> [UInt8]? {
        while state.value.inbox.isEmpty {
            guard await takeFrames() else { return nil }
        }
        return state.value.inbox.removeFirst()
    }

    func send(_ message: [UInt8]) async -> Bool {
        guard let number = message.first, message.count > 1, let id = state.value.streams[number]
        else { return true }
        return await send(.data(id: id, bytes: Array(message.dropFirst()), isFinal: false))
    }

    func close() async {
        for (_, id) in state.value.streams.sorted(by: { $0.key < $1.key }) {
            _ = await send(.data(id: id, bytes: [], isFinal: true))
        }
        port.close()
    }

    func whenGone(_ action: @escaping @Sendable () -> Void) { port.whenGone(action) }

    // MARK: - Frames

    /// Reads the next frames. Returns false if the connection has ended or the data is invalid.
    private func takeFrames() async -> Bool {
        guard let bytes = await port.receive() else { return false }
        let frames: [SPDYFrame]
        do { frames = try state.value.reader.read(bytes) } catch {
            _ = await send(.goAway)
            return false
        }
        for frame in frames { await take(frame) }
        return true
    }

    private func take(_ frame: SPDYFrame) async {
        switch frame {
        case .synStream(let id, let headers, _):
            let kind = headers.first { $0.name == "streamtype" }?.value ?? ""
            guard let number = Self.kinds.firstIndex(of: kind).map({ UInt8($0) }),
                state.value.streams[number] == nil
            else {
                _ = await send(.reset(id: id, status: SPDYFrame.protocolError))
                return
            }
            state.value.streams[number] = id
            _ = await send(.synReply(id: id))
        case .data(let id, let bytes, let isFinal):
            guard let number = number(of: id) else { return }
            if !bytes.isEmpty { state.value.inbox.append([number] + bytes) }
            if isFinal { state.value.inbox.append([ChannelForm.endOfStream, number]) }
        case .reset(let id, _):
            guard let number = number(of: id) else { return }
            state.value.streams[number] = nil
        case .ping: _ = await send(frame)
        case .synReply, .goAway: return
        }
    }

    private func number(of id: UInt32) -> UInt8? {
        state.value.streams.first { $0.value == id }?.key
    }

    private func send(_ frame: SPDYFrame) async -> Bool {
        await port.send(state.value.writer.bytes(of: frame))
    }
}
