/// Who sees a part of a seat's output: the learner, a teacher who watches, or both.
///
/// The seat's process writes a mark when the audience changes, and the class server removes the marks.
package enum Audience: UInt8, CaseIterable, Sendable {
    case all = 0x61
    case learner = 0x6c
    case watchers = 0x77

    /// The bytes after which all output is for this audience.
    package var mark: [UInt8] { Array("\u{1B}]7771;".utf8) + [rawValue, 7] }
}

/// Divides a seat's output by its `Audience` marks.
package struct AudienceSplitter {
    private static let marks = Audience.allCases.map { (audience: $0, bytes: $0.mark) }

    private var audience = Audience.all
    /// The last bytes, while they may be the beginning of a mark.
    private var held: [UInt8] = []

    package init() {}

    /// Returns what each side sees of `output`. A mark may be cut between two calls.
    package mutating func split(_ output: some Sequence<UInt8>) -> (
        learner: [UInt8], watchers: [UInt8]
    ) {
        var learner: [UInt8] = []
        var watchers: [UInt8] = []
        func release() {
            if audience != .watchers { learner += held }
            if audience != .learner { watchers += held }
            held.removeAll(keepingCapacity: true)
        }
        for byte in output {
            // Only a mark's first byte is an escape, so no mark can begin in what is held.
            if byte == 0x1b { release() }
            held.append(byte)
            guard let mark = Self.marks.first(where: { $0.bytes.starts(with: held) }) else {
                release()
                continue
            }
            if mark.bytes.count == held.count {
                audience = mark.audience
                held = []
            }
        }
        return (learner, watchers)
    }
}
