import Foundation

/// One run of a real program that reads a given input and prints an answer, within limits.
///
/// The caller's thread waits meanwhile. However the run ends, the processes that the program has started are killed.
package struct PipedRun {
    /// How the run has ended.
    package enum Ending: Equatable {
        /// The exit code as a shell reports it: 126 or 127 if the program cannot start, and 128 + N after the signal N.
        case exited(Int32)
        case timedOut
        case printedTooMuch
        case interrupted
    }

    /// How long the children of a program that has ended may go on printing, as `tee` does for a script.
    private static let childrenGrace = DispatchTimeInterval.milliseconds(100)
    /// Ctrl-C is ignored in the first second, because it may be meant for another command.
    private static let interruptGrace = DispatchTimeInterval.seconds(1)

    package private(set) var output: [UInt8] = []
    package private(set) var errors: [UInt8] = []
    package private(set) var ending = Ending.exited(126)

    /// Runs `words` in `folder`, with the environment of this process.
    ///
    /// - Parameters:
    ///   - outputLimit: How many bytes the program may print to each of its two streams.
    ///   - isInterrupted: Returns whether Ctrl-C has been pressed.
    package init(
        _ words: [String], in folder: String, input: [UInt8], seconds: Int, outputLimit: Int,
        isInterrupted: () -> Bool = { false }
    ) {
        let start = DispatchTime.now()
        var streams = Streams(input: input)
        guard let group = ProcessGroup() else { return }
        defer { group.end() }
        // posix_spawn cannot change the folder. The shell also prints the error if the program cannot start.
        let command = ["/bin/sh", "-c", #"cd "$1" && shift && exec "$@""#, "sh", folder] + words
        guard let id = group.start(command, streams: streams.endsOfProgram) else { return }
        streams.closeOutputOfProgram()

        func reasonToStop() -> Ending? {
            if max(streams.output.count, streams.errors.count) > outputLimit {
                return .printedTooMuch
            }
            if DispatchTime.now() > start + .seconds(seconds) { return .timedOut }
            return DispatchTime.now() > start + Self.interruptGrace && isInterrupted()
                ? .interrupted : nil
        }
        var exitCode: Int32?
        while exitCode == nil, reasonToStop() == nil {
            streams.exchange()
            exitCode = Self.exitCode(of: id)
        }
        if let exitCode {
            let end = DispatchTime.now() + Self.childrenGrace
            while streams.isOpen, streams.exchange() || DispatchTime.now() < end,
                reasonToStop() == nil
            {}
            ending = reasonToStop() == .printedTooMuch ? .printedTooMuch : .exited(exitCode)
        } else {
            ending = reasonToStop() ?? .interrupted
            // The program may have left its group.
            kill(id, SIGKILL)
            while waitpid(id, nil, 0) < 0, errno == EINTR {}
        }
        output = streams.output
        errors = streams.errors
    }

    /// The exit code of the process `id`; nil if it still runs.
    private static func exitCode(of id: Int32) -> Int32? {
        var status: Int32 = 0
        if waitpid(id, &status, WNOHANG) == 0 { return nil }
        let signal = status & 0x7f
        return signal == 0 ? (status >> 8) & 0xff : 128 + signal
    }
}

/// The pipes to a program's input, and from its output and error stream.
///
/// This process keeps both ends of the input open, so a program that does not read causes no SIGPIPE.
private struct Streams {
    private(set) var output: [UInt8] = []
    private(set) var errors: [UInt8] = []
    private let pipes = [Pipe(), Pipe(), Pipe()]
    private var unwritten: ArraySlice<UInt8>
    private var buffer = [UInt8](repeating: 0, count: 1 << 16)
    /// This process's end of each pipe. A closed one has a negative descriptor, which poll ignores.
    private var ends: [pollfd]

    init(input: [UInt8]) {
        unwritten = input[...]
        for pipe in pipes { pipe.closeOnExec() }
        let inputEnd = pipes[0].fileHandleForWriting.fileDescriptor
        _ = fcntl(inputEnd, F_SETFL, O_NONBLOCK)
        let outputEnds = pipes.dropFirst().map {
            pollfd(fd: $0.fileHandleForReading.fileDescriptor, events: Int16(POLLIN), revents: 0)
        }
        ends = [pollfd(fd: inputEnd, events: Int16(POLLOUT), revents: 0)] + outputEnds
    }

    var endsOfProgram: [Int32] {
        [
            pipes[0].fileHandleForReading, pipes[1].fileHandleForWriting,
            pipes[2].fileHandleForWriting,
        ]
        .map(\.fileDescriptor)
    }

    /// Call this when the program has started, or else its output never ends.
    func closeOutputOfProgram() {
        for pipe in pipes.dropFirst() { try? pipe.fileHandleForWriting.close() }
    }

    /// Whether a process can still print to the output or the error stream.
    var isOpen: Bool { ends[1].fd >= 0 || ends[2].fd >= 0 }

    /// Waits a moment for the pipes, and then writes and reads what they allow. Returns false if none was ready.
    @discardableResult
    mutating func exchange() -> Bool {
        guard poll(&ends, 3, isOpen ? 20 : 1) > 0 else { return false }
        if ends[0].revents != 0 {
            let count = unwritten.withUnsafeBytes { write(ends[0].fd, $0.baseAddress, $0.count) }
            unwritten = unwritten.dropFirst(max(0, count))
            if unwritten.isEmpty {
                try? pipes[0].fileHandleForWriting.close()
                ends[0].fd = -1
            }
        }
        for stream in 1...2 where ends[stream].revents != 0 {
            let count = read(ends[stream].fd, &buffer, buffer.count)
            if count == 0 { ends[stream].fd = -1 }
            let bytes = buffer.prefix(max(0, count))
            if stream == 1 { output += bytes } else { errors += bytes }
        }
        return true
    }
}
