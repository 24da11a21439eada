import Foundation
package import UserFiles

/// A child process that reads inputs from a pipe and prints answers. Limits apply to each answer.
///
/// The caller's thread waits for each answer. When the program ends, the processes that it has started are killed.
package final class PipedProgram: RunningProgram {
    private typealias Ending = ProgramReply.Ending

    /// How long a program's children may keep printing after the program has exited, as `tee` does for a script.
    private static let childrenGrace = DispatchTimeInterval.milliseconds(100)
    /// Ctrl-C is ignored in the first second, because the key press may be meant for another command.
    private static let interruptGrace = DispatchTimeInterval.seconds(1)

    private var streams = ProgramStreams()
    private var group = ProcessGroup()
    /// The program's process ID; nil after the program has exited.
    private var id: Int32?
    /// The process that started the program. A forked copy of that process must not touch the program.
    private let parent = getpid()

    /// Starts `words` in `folder`, with the environment of this process.
    package init(_ words: [String], in folder: String) {
        // posix_spawn cannot change the folder. The shell also prints the error if the program cannot start.
        let command = ["/bin/sh", "-c", #"cd "$1" && shift && exec "$@""#, "sh", folder] + words
        id = group?.start(command, streams: streams.endsOfProgram)
        streams.closeOutputOfProgram()
    }

    deinit { end() }

    package func ask(
        _ input: [UInt8], isLast: Bool, seconds: Int, outputLimit: Int,
        isInterrupted: () -> Bool = { false }
    ) -> ProgramReply {
        guard id != nil else { return ProgramReply(.exited(126)) }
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
        return ProgramReply(ending ?? .interrupted, output: streams.output, errors: streams.errors)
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
