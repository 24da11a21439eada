package import Simulation

/// Reads a source line by line.
package struct LineReader {
    private let source: any ByteSource
    private let end: UInt8
    /// The number of bytes per read. With 1, the reader consumes nothing after the end of a line.
    private let chunk: Int
    private var buffer: [UInt8] = []
    private var position = 0
    /// The position at which the search for the next newline continues.
    private var searched = 0
    private var isAtEnd = false
    /// Whether the last line returned ended in a newline.
    package private(set) var lastHadNewline = true

    package init(_ source: any ByteSource, end: UInt8 = 10, chunk: Int = 65_536) {
        self.source = source
        self.end = end
        self.chunk = chunk
    }

    /// Whether `next` can return without waiting.
    package var hasLine: Bool { isAtEnd || buffer[max(position, searched)...].contains(end) }

    /// The next line without its newline; nil at the end.
    ///
    /// - Throws: If a line is longer than the memory allows.
    package mutating func next() async throws -> [UInt8]? {
        while true {
            if let stop = buffer[max(position, searched)...].firstIndex(of: end) {
                defer { position = stop + 1 }
                lastHadNewline = true
                return Array(buffer[position..<stop])
            }
            if isAtEnd {
                guard position < buffer.count else { return nil }
                defer { position = buffer.count }
                lastHadNewline = false
                return Array(buffer[position...])
            }
            buffer.removeFirst(position)
            position = 0
            searched = buffer.count
            guard buffer.count <= ShellLimits.inputBytes else {
                throw AppletFailure.outOfMemory(status: 2)
            }
            if let more = try await source.read(upTo: chunk) {
                buffer += more
            } else {
                isAtEnd = true
            }
        }
    }
}
