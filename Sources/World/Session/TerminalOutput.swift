import Simulation

/// The output that programs have written to a terminal, and the origin of each part of that output.
struct TerminalOutput {
    private(set) var bytes: [UInt8] = []
    /// The ranges of output that were derived only from typed text.
    private var invented: [Range<Int>] = []
    /// Where each origin begins.
    private var origins: [(start: Int, origin: Origin)] = []
    /// Where the output of each command of the typed line begins.
    private var commandStarts = [0]

    /// Records that the command at `position` in the typed line has started.
    mutating func reach(position: Int) {
        while commandStarts.count <= position { commandStarts.append(bytes.count) }
    }

    mutating func add(_ more: [UInt8], from origin: Origin) {
        let start = bytes.count
        bytes += more
        if origins.last?.origin != origin { origins.append((start, origin)) }
        if origin.isInvented {
            let from = invented.last?.upperBound == start ? invented.removeLast().lowerBound : start
            invented.append(from..<bytes.count)
        }
    }

    /// Returns `record` with the information about the output added.
    func completing(_ record: CommandRecord) -> CommandRecord {
        var whole = completing(record, within: bytes.indices)
        guard commandStarts.count > 1 else { return whole }
        whole.pieces = ranges(from: commandStarts).enumerated().map { position, range in
            CommandRecord.Piece(
                output: lines(range),
                record: completing(record.keepingEffects(at: position), within: range))
        }
        return whole
    }

    private func completing(_ record: CommandRecord, within bounds: Range<Int>) -> CommandRecord {
        var record = record
        record.inventedLines = invented.filter(bounds.overlaps).flatMap { whole in
            // Drop partial lines at the ends of the range, because the rest of such a line has another origin.
            let range = whole.clamped(to: bounds)
            var part = bytes[range]
            if range.lowerBound > bounds.lowerBound, bytes[range.lowerBound - 1] != 10 {
                part = part.drop { $0 != 10 }.dropFirst()
            }
            if range.upperBound < bounds.upperBound, bytes[range.upperBound] != 10 {
                part = part.prefix(upTo: part.lastIndex(of: 10) ?? part.startIndex)
            }
            return SessionConsole.lines(Array(part))
        }
        record.parts = zip(origins, ranges(from: origins.map(\.start))).compactMap { part, range in
            range.overlaps(bounds)
                ? .init(lines: lines(range.clamped(to: bounds)), origin: part.origin) : nil
        }
        return record
    }

    private func ranges(from starts: [Int]) -> [Range<Int>] {
        zip(starts, starts.dropFirst() + [bytes.count]).map { $0..<$1 }
    }

    private func lines(_ range: Range<Int>) -> [String] {
        SessionConsole.lines(Array(bytes[range]))
    }
}
