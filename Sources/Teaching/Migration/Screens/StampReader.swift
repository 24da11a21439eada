import Labs
import Phrases
import Session
import Simulation

/// Decodes the bytes of a `## stamp` line (`Stamp`).
///
/// Numbers are varints, with seven bits in each byte and the lowest bits first. A stamp has these
/// parts, in order:
///
/// - Since release 4: a zero, the release's number, and the `Stamp.Result`.
/// - One number that combines the count of finished steps and the clock's pace. This number is
///   never zero. The list of the help that the learner used follows.
/// - The learner's inputs. Each input begins with its kind and two flags. One flag says that the
///   terminal changes, and the other that the time is in nanoseconds instead of ticks.
/// - A checksum of three bytes.
struct StampReader {
    private struct Damaged: Error {}

    private enum Kind: Int {
        case commandEnded, line, word, open, endOfFile, interrupt, lab, editor, failedEditor
        case suspend, english, chinese, linesNotShown
    }

    /// The length of a tick in nanoseconds. A stamp stores most times as a number of ticks.
    private static let tickLength: Int64 = 10_000_000
    private static let checksumLength = 3
    private static let lastReleaseWithStamps = 5

    private var rest: ArraySlice<UInt8>
    private var instant: SimulatedInstant
    private var terminal = ""

    /// Decodes a stamp. `link` has the checksum and time of the previous stamp.
    ///
    /// - Returns: The stamp, and the link for decoding the next stamp. Nil if the stamp is damaged
    ///   or does not follow `link`.
    static func read(_ bytes: [UInt8], after link: Stamp.Link) -> (stamp: Stamp, link: Stamp.Link)?
    {
        let body = bytes.dropLast(checksumLength)
        let expected = encoded(checksum: checksum(of: body, after: link))
        guard expected.elementsEqual(bytes.suffix(checksumLength)) else { return nil }
        var reader = StampReader(rest: body, instant: link.instant)
        do {
            var stamp = try reader.head()
            // Compute the link's checksum only from the learner's inputs. Leave out the stamp's
            // header, because the header of an earlier stamp changes after `undo`.
            var next = link
            next.checksum = checksum(of: reader.rest, after: link)
            while !reader.rest.isEmpty {
                if let entry = try reader.entry() { stamp.entries.append(entry) }
            }
            next.instant = reader.instant
            return (stamp, next)
        } catch { return nil }
    }

    private init(rest: ArraySlice<UInt8>, instant: SimulatedInstant) {
        self.rest = rest
        self.instant = instant
    }

    private static func checksum(of bytes: ArraySlice<UInt8>, after link: Stamp.Link) -> Int {
        Stamp.checksum(encoded(checksum: link.checksum) + bytes)
    }

    private static func encoded(checksum: Int) -> [UInt8] {
        [0, 8, 16].map { UInt8(truncatingIfNeeded: checksum >> $0) }
    }

    // MARK: - The head

    private mutating func head() throws(Damaged) -> Stamp {
        var releaseNumber = 3
        var result: Stamp.Result?
        if rest.first == 0 {
            rest.removeFirst()
            releaseNumber = try number()
            result = try self.result()
        }
        let paces = Pace.allCases
        let (steps, pace) = try number().quotientAndRemainder(dividingBy: paces.count)
        guard releaseNumber <= Self.lastReleaseWithStamps, let release = Release(releaseNumber),
            release.hasSeals == (result != nil), result?.points.count ?? steps == steps
        else { throw Damaged() }
        return Stamp(
            release: release, steps: steps, pace: paces[pace], usedHelp: try numbers(),
            result: result)
    }

    private mutating func result() throws(Damaged) -> Stamp.Result {
        guard let version = UInt32(exactly: try number()) else { throw Damaged() }
        let seedChecksum = try number()
        let stepCount = try count()
        let understanding = Understanding(
            understood: try count(), questions: try count(), hints: try count())
        var points: [Int] = []
        for _ in 0..<(try number()) { points.append(try count()) }
        return Stamp.Result(
            version: LabVersion(version), seedChecksum: seedChecksum, stepCount: stepCount,
            points: points, shownSteps: try numbers(), understanding: understanding)
    }

    // MARK: - Entries

    /// Reads the learner's next input. Returns nil if the entry only records a number of lines that
    /// the terminal did not show.
    private mutating func entry() throws(Damaged) -> Stamp.Entry? {
        let head = try number()
        guard let kind = Kind(rawValue: head >> 2) else { throw Damaged() }
        if head & 2 != 0 {
            guard case .literal(let name) = try text() else { throw Damaged() }
            terminal = String(decoding: name, as: UTF8.self)
        }
        try advance(unit: head & 1 == 1 ? 1 : Self.tickLength)
        guard let input = try input(kind) else { return nil }
        return Stamp.Entry(instant: instant, terminal: terminal, input: input)
    }

    /// Reads the time since the previous entry, in units of `unit` nanoseconds.
    private mutating func advance(unit: Int64) throws(Damaged) {
        let previous = instant.nanosecondsSinceEpoch
        let units = (previous / unit).addingReportingOverflow(Int64(try number()))
        let next = units.partialValue.multipliedReportingOverflow(by: unit)
        guard !units.overflow, !next.overflow, next.partialValue >= previous else {
            throw Damaged()
        }
        instant = SimulatedInstant(nanosecondsSinceEpoch: next.partialValue)
    }

    private mutating func input(_ kind: Kind) throws(Damaged) -> Stamp.Input? {
        switch kind {
        case .commandEnded: return .complete(.commandFinished)
        case .open: return .complete(.open)
        case .endOfFile: return .complete(.endOfFile)
        case .interrupt: return .complete(.interrupt)
        case .suspend: return .complete(.suspend)
        case .english: return .complete(.language(.english))
        case .chinese: return .complete(.language(.chinese))
        case .lab: return .lab
        case .line: return .line(try text())
        case .word: return .word(try text())
        case .failedEditor: return .editor(nil)
        case .editor:
            let removed = try numbers()
            let inserted = try numbers()
            var lines: [Stamp.Text] = []
            for _ in inserted { lines.append(try text()) }
            return .editor(Stamp.Edit(removed: removed, inserted: inserted, lines: lines))
        case .linesNotShown:
            _ = try number()
            return nil
        }
    }

    // MARK: - Numbers and texts

    private mutating func number() throws(Damaged) -> Int {
        var number = 0
        for shift in stride(from: 0, to: 63, by: 7) {
            guard let byte = rest.popFirst() else { break }
            number |= Int(byte & 127) << shift
            if byte < 128 { return number }
        }
        throw Damaged()
    }

    /// Reads a number of points, steps or questions.
    private mutating func count() throws(Damaged) -> Int {
        let count = try number()
        guard count <= Session.Defaults.mostPoints else { throw Damaged() }
        return count
    }

    private mutating func numbers() throws(Damaged) -> [Int] {
        var numbers: [Int] = []
        for _ in 0..<(try number()) { numbers.append(try number()) }
        return numbers
    }

    private mutating func bytes(_ count: Int) throws(Damaged) -> [UInt8] {
        guard count <= rest.count else { throw Damaged() }
        defer { rest.removeFirst(count) }
        return Array(rest.prefix(count))
    }

    private mutating func text() throws(Damaged) -> Stamp.Text {
        let head = try number()
        if head & 1 == 1 { return .literal(try bytes(head / 2)) }
        let checksum = try bytes(Self.checksumLength).reversed().reduce(0) { $0 << 8 | Int($1) }
        return .shown(visibleCount: head / 2, checksum: checksum)
    }
}
