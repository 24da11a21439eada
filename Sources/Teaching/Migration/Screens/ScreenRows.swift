import Encoding
import Labs
import Phrases

/// The rows of a text that a learner copied from a terminal. This type finds the `## stamp` lines
/// (`Stamp`) and the typed commands in those rows.
///
/// The window may have wrapped a line anywhere, and copying may have removed or added spaces at the
/// ends of the rows.
struct ScreenRows {
    /// The rows without terminal codes and without trailing spaces.
    let lines: [String]
    /// For each row, the number of bytes that are not spaces.
    private let visibleCounts: [Int]

    /// The maximum number of spaces that copying may have removed at a point where the window
    /// wrapped a line.
    private static let maxRemovedSpaces = 8
    /// The maximum number of `## stamp` lines that are read. The limit is needed because each of
    /// those lines is compared with every earlier one.
    private static let maxStamps = 1000
    /// The number of rows that the longest `## stamp` line fills in the narrowest window.
    private static let maxRowsOfStamp = 1500

    init(_ copied: String) {
        lines = CopiedText.lines(of: copied).map { line in
            String(line.dropLast(line.reversed().prefix { $0 == " " }.count))
        }
        visibleCounts = lines.map { line in line.utf8.count { $0 > 32 } }
    }

    /// The decoded bytes of each `## stamp` line, with the row in which the line begins.
    var encodedStamps: [(row: Int, bytes: [UInt8])] {
        let rows = lines.indices.filter { lines[$0].hasPrefix(Stamp.mark) }.prefix(Self.maxStamps)
        return rows.compactMap { row in
            // Join the stamp's rows, and restore the padding. The data is Base64 without padding,
            // and ends with a full stop. Kubarium or the window may have wrapped the data over
            // several rows.
            let text = lines[row...].prefix(Self.maxRowsOfStamp).lazy.joined()
                .dropFirst(Stamp.mark.count)
            let letters = String(text.prefix { $0 != "." }.filter { $0 != " " && $0 != "#" })
            let padding = String(repeating: "=", count: (4 - letters.utf8.count % 4) % 4)
            return Base64.decode(letters + padding).map { (row, $0) }
        }
    }

    /// Returns the bytes of the typed line that `text` describes. If `text` has only a length and a
    /// checksum, the nearest matching line above the row `end` is used. Returns nil if no line
    /// matches.
    func line(_ text: Stamp.Text, above end: Int) -> [UInt8]? {
        switch text {
        case .literal(let bytes): return bytes
        case .shown(let count, let checksum):
            for last in (0..<end).reversed() where visibleCounts[last] > 0 {
                let match = candidates(visibleCount: count, endingIn: last).first {
                    Stamp.checksum($0) == checksum
                }
                if let match { return match }
            }
            return nil
        }
    }

    /// Returns the candidates for an original line that ends in the row `last` and has
    /// `visibleCount` non-space bytes. There can be several, because copying may have removed
    /// spaces where the window wrapped the line.
    private func candidates(visibleCount: Int, endingIn last: Int) -> [[UInt8]] {
        var first = last
        var surplus = visibleCounts[last] - visibleCount
        while surplus < 0 {
            guard first > 0, visibleCounts[first - 1] > 0 else { return [] }
            first -= 1
            surplus += visibleCounts[first]
        }
        let wrapped = lines[first..<last].map { (text: $0, columns: TextWidth.columns($0)) }
        let widest = wrapped.map(\.columns).max() ?? 0
        return (0...(wrapped.isEmpty ? 0 : Self.maxRemovedSpaces)).map { removed -> [UInt8] in
            var joined: [UInt8] = []
            for (row, next) in zip(wrapped, lines[(first + 1)...]) {
                let gap = widest + removed - row.columns
                // Do not read an unused column as a space if a double-width character follows. The
                // character just did not fit into the row's last column.
                let isUnfilled = gap == 1 && next.first?.columns == 2
                joined += (row.text + String(repeating: " ", count: isUnfilled ? 0 : gap)).utf8
            }
            joined += lines[last].utf8
            if surplus == 0 { return joined }
            // The extra characters at the start are a shell prompt or a program's question. Remove
            // them, and one space after them.
            var line = joined[...]
            var left = surplus
            while left > 0 { left -= line.removeFirst() > 32 ? 1 : 0 }
            return Array(line.first == 32 ? line.dropFirst() : line)
        }
    }
}
