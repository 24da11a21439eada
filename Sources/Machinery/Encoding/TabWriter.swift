/// Aligns text in columns by its tabs.
///
/// A cell is text that ends with a tab. A column consists of the cells at one index in adjacent lines. A line without a
/// cell at that index ends the column. A column is as wide as its widest cell plus `padding`. The text after a line's
/// last tab belongs to no column.
///
/// Upstream: Go text/tabwriter; `remembersWidths` comes from kubectl's fork, which needs it for watches.
package struct TabWriter {
    private let minimumWidth: Int
    private let padding: Int
    private let remembersWidths: Bool
    /// The maximum number of columns that are aligned. This bounds the recursion.
    private static let columnLimit = 200
    private var pending = ""
    private var remembered: [Int] = []

    package init(minimumWidth: Int, padding: Int, remembersWidths: Bool = false) {
        self.minimumWidth = minimumWidth
        self.padding = padding
        self.remembersWidths = remembersWidths
    }

    /// The table layout of `kubectl get`: columns are three spaces apart, and at least six wide.
    package static var table: TabWriter {
        TabWriter(minimumWidth: 6, padding: 3, remembersWidths: true)
    }
    /// The layout of `kubectl describe`.
    package static var description: TabWriter { TabWriter(minimumWidth: 0, padding: 2) }

    package static func align(_ text: String, _ writer: TabWriter = .description) -> String {
        var writer = writer
        writer.write(text)
        return writer.flush()
    }

    package mutating func write(_ text: String) { pending += TerminalText.escaped(text) }

    package mutating func write(row cells: [String]) {
        write(cells.joined(separator: "\t") + "\n")
    }

    /// Returns the text written so far, aligned, and empties the buffer.
    package mutating func flush() -> String {
        guard !pending.isEmpty else { return "" }
        let endsInNewline = pending.hasSuffix("\n")
        var lines = pending.split(separator: "\n", omittingEmptySubsequences: false).map {
            $0.split(separator: "\t", omittingEmptySubsequences: false)
        }
        if endsInNewline { lines.removeLast() }
        pending = ""
        var output = ""
        var widths: [Int] = []
        format(lines[...], &widths, into: &output)
        if !endsInNewline { output.removeLast() }
        return output
    }

    private mutating func format(
        _ lines: ArraySlice<[Substring]>, _ widths: inout [Int], into output: inout String
    ) {
        let column = widths.count
        var start = lines.startIndex
        var index = lines.startIndex
        while index < lines.endIndex {
            guard column < lines[index].count - 1, column < Self.columnLimit else {
                index += 1
                continue
            }
            emit(lines[start..<index], widths, into: &output)
            start = index
            var width = minimumWidth
            if remembersWidths, column < remembered.count { width = max(width, remembered[column]) }
            while index < lines.endIndex, column < lines[index].count - 1 {
                width = max(width, lines[index][column].count + padding)
                index += 1
            }
            if remembersWidths {
                if column < remembered.count {
                    remembered[column] = width
                } else {
                    remembered.append(width)
                }
            }
            widths.append(width)
            format(lines[start..<index], &widths, into: &output)
            widths.removeLast()
            start = index
        }
        emit(lines[start..<lines.endIndex], widths, into: &output)
    }

    private func emit(
        _ lines: ArraySlice<[Substring]>, _ widths: [Int], into output: inout String
    ) {
        for line in lines {
            for (column, cell) in line.enumerated() {
                output += cell
                if column < widths.count {
                    output += String(repeating: " ", count: max(0, widths[column] - cell.count))
                }
            }
            output += "\n"
        }
    }
}
