import Foundation

/// Lets a forked copy ask its parent for something that only the parent may do.
final class ParentLine: Sendable {
    private let questions = Pipe()
    private let answers = Pipe()

    /// How many milliseconds the parent waits for the rest of a message. Without a limit, a dead copy would block it.
    private static let patience: Int32 = 60_000
    /// The number of bytes that can be written to a ready pipe without blocking.
    private static let chunk = 512

    init() {
        for pipe in [questions, answers] {
            _ = fcntl(pipe.fileHandleForReading.fileDescriptor, F_SETFD, FD_CLOEXEC)
            _ = fcntl(pipe.fileHandleForWriting.fileDescriptor, F_SETFD, FD_CLOEXEC)
        }
    }

    /// Sends `question` from the copy, and waits for the parent's answer.
    func ask(_ question: [UInt8]) -> [UInt8]? {
        send(question, through: questions, timeout: -1)
        return receive(from: answers, timeout: -1)
    }

    /// The descriptor that becomes readable when the copy asks.
    var descriptor: Int32 { questions.fileHandleForReading.fileDescriptor }

    /// Answers one question in the parent.
    func serve(with answer: ([UInt8]) -> [UInt8]) {
        guard let question = receive(from: questions, timeout: Self.patience) else { return }
        send(answer(question), through: answers, timeout: Self.patience)
    }

    /// Sends the message's length, followed by its bytes.
    private func send(_ message: [UInt8], through pipe: Pipe, timeout: Int32) {
        let descriptor = pipe.fileHandleForWriting.fileDescriptor
        var rest = (withUnsafeBytes(of: message.count, Array.init) + message)[...]
        while !rest.isEmpty, isReady(descriptor, for: POLLOUT, timeout: timeout) {
            let count = rest.withUnsafeBytes {
                write(descriptor, $0.baseAddress, min($0.count, Self.chunk))
            }
            rest = rest.dropFirst(max(0, count))
        }
    }

    private func receive(from pipe: Pipe, timeout: Int32) -> [UInt8]? {
        func take(_ count: Int) -> [UInt8]? {
            let descriptor = pipe.fileHandleForReading.fileDescriptor
            var bytes: [UInt8] = []
            var buffer = [UInt8](repeating: 0, count: count)
            while bytes.count < count {
                guard isReady(descriptor, for: POLLIN, timeout: timeout) else { return nil }
                let received = read(descriptor, &buffer, count - bytes.count)
                bytes += buffer.prefix(max(0, received))
            }
            return bytes
        }
        guard let length = take(MemoryLayout<Int>.size) else { return nil }
        return take(length.withUnsafeBytes { $0.loadUnaligned(as: Int.self) })
    }

    private func isReady(_ descriptor: Int32, for event: Int32, timeout: Int32) -> Bool {
        var entry = pollfd(fd: descriptor, events: Int16(event), revents: 0)
        while true {
            let count = poll(&entry, 1, timeout)
            if count >= 0 || errno != EINTR { return count > 0 }
        }
    }
}
