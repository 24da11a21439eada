import Foundation

/// The pipes for a program's standard input, output and error.
///
/// This process keeps both ends of the input pipe open, so it gets no SIGPIPE if the program stops reading.
struct ProgramStreams {
    private(set) var output: [UInt8] = []
    private(set) var errors: [UInt8] = []
    private let pipes = [Pipe(), Pipe(), Pipe()]
    private var unwritten: ArraySlice<UInt8> = []
    private var closesInput = false
    private var buffer = [UInt8](repeating: 0, count: 1 << 16)
    /// This process's end of each pipe. A closed end has a negative descriptor, which poll ignores.
    private var ends: [pollfd]

    init() {
        for pipe in pipes { pipe.closeOnExec() }
        let inputEnd = pipes[0].fileHandleForWriting.fileDescriptor
        _ = fcntl(inputEnd, F_SETFL, O_NONBLOCK)
        let outputEnds = pipes.dropFirst().map {
            pollfd(fd: $0.fileHandleForReading.fileDescriptor, events: Int16(POLLIN), revents: 0)
        }
        ends = [pollfd(fd: inputEnd, events: 0, revents: 0)] + outputEnds
    }

    var endsOfProgram: [Int32] {
        [
            pipes[0].fileHandleForReading, pipes[1].fileHandleForWriting,
            pipes[2].fileHandleForWriting,
        ]
        .map(\.fileDescriptor)
    }

    /// Closes this process's write ends after the program has started. Otherwise the output never ends.
    func closeOutputOfProgram() {
        for pipe in pipes.dropFirst() { try? pipe.fileHandleForWriting.close() }
    }

    /// Discards the earlier output, and begins to write `input`. If `closes` is true, the input ends after that.
    mutating func send(_ input: [UInt8], closes: Bool) {
        output = []
        errors = []
        unwritten = input[...]
        closesInput = closes
        ends[0].events = Int16(POLLOUT)
    }

    /// Whether a process can still print to the output or the error stream.
    var isOpen: Bool { ends[1].fd >= 0 || ends[2].fd >= 0 }

    /// Waits briefly for the pipes, then reads and writes those that are ready. Returns false if none was ready.
    @discardableResult
    mutating func exchange() -> Bool {
        guard poll(&ends, 3, isOpen ? 20 : 1) > 0 else { return false }
        if ends[0].revents != 0 {
            let count = unwritten.withUnsafeBytes { write(ends[0].fd, $0.baseAddress, $0.count) }
            unwritten = unwritten.dropFirst(max(0, count))
            if unwritten.isEmpty { ends[0].events = 0 }
            if unwritten.isEmpty, closesInput {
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
