import Foundation

/// A real program that reads inputs and prints answers, within limits.
///
/// The caller's thread waits for each answer. When the program ends, the processes that it has started are killed.
package final class PipedProgram {
    /// How the wait for an answer has ended.
    package enum Ending: Equatable {
        /// The program has printed a line, and goes on running.
        case answered
        /// The exit code as a shell reports it: 126 or 127 if the program cannot start, and 128 + N after the signal N.
        case exited(Int32)
        case timedOut
        case printedTooMuch
        case interrupted
    }

    /// What the program has printed for one input.
    package struct Reply {
        package var output: [UInt8] = []
        package var errors: [UInt8] = []
        package var ending = Ending.exited(126)
    }

    /// How long the children of a program that has ended may go on printing, as `tee` does for a script.
    private static let childrenGrace = DispatchTimeInterval.milliseconds(100)
    /// Ctrl-C is ignored in the first second, because it may be meant for another command.
    private static let interruptGrace = DispatchTimeInterval.seconds(1)

    private var streams = ProgramStreams()
    private var group = ProcessGroup()
    /// Nil once the program has ended.
    private var id: Int32?
    /// A forked copy of this process must leave the program alone.
    private let parent = getpid()

    /// Starts `words` in `folder`, with the environment of this process.
    package init(_ words: [String], in folder: String) {
        // posix_spawn cannot change the folder. The shell also prints the error if the program cannot start.
        let command = ["/bin/sh", "-c", #"cd "$1" && shift && exec "$@""#, "sh", folder] + words
        id = group?.start(command, streams: streams.endsOfProgram)
        streams.closeOutputOfProgram()
    }

    deinit { end() }

    /// Writes `input`, and waits for the answer. The program ends unless the reply's ending is `answered`.
    ///
    /// - Parameters:
    ///   - isLast: Whether to close the program's input, and wait for its end. Otherwise one line is the answer.
    ///   - outputLimit: How many bytes the program may print to each of its two streams.
    ///   - isInterrupted: Returns whether Ctrl-C has been pressed.
    package func ask(
        _ input: [UInt8], isLast: Bool, seconds: Int, outputLimit: Int,
        isInterrupted: () -> Bool = { false }
    ) -> Reply {
        guard id != nil else { return Reply() }
        let start = DispatchTime.now()
        streams.send(input, closes: isLast)

        func reasonToStop() -> Ending? {
            if max(streams.output.count, streams.errors.count) > outputLimit {
                return .printedTooMuch
            }
            if DispatchTime.now() > start + .seconds(seconds) { return .timedOut }
            return DispatchTime.now() > start + Self.interruptGrace && isInterrupted()
                ? .interrupted : nil
        }
        var ending: Ending?
        while ending == nil {
            streams.exchange()
            let hasLine = !isLast && streams.output.last == UInt8(ascii: "\n")
            ending =
                takeExitCode().map(Ending.exited) ?? reasonToStop() ?? (hasLine ? .answered : nil)
        }
        if case .exited? = ending {
            let end = DispatchTime.now() + Self.childrenGrace
            while streams.isOpen, streams.exchange() || DispatchTime.now() < end,
                reasonToStop() == nil
            {}
            if reasonToStop() == .printedTooMuch { ending = .printedTooMuch }
        }
        if ending != .answered { end() }
        return Reply(output: streams.output, errors: streams.errors, ending: ending ?? .interrupted)
    }

    private func end() {
        guard getpid() == parent else { return }
        // The program may have left its group.
        if let id = id.take() {
            kill(id, SIGKILL)
            while waitpid(id, nil, 0) < 0, errno == EINTR {}
        }
        group.take()?.end()
    }

    /// Returns the program's exit code; nil if it still runs.
    private func takeExitCode() -> Int32? {
        var status: Int32 = 0
        guard let id, waitpid(id, &status, WNOHANG) != 0 else { return nil }
        self.id = nil
        let signal = status & 0x7f
        return signal == 0 ? (status >> 8) & 0xff : 128 + signal
    }
}
