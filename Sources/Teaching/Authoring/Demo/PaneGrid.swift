import Phrases
import Labs

/// Lays out several terminals side by side on one screen, each below a line with its name.
///
/// ```
///  terminal 1                        │ bob
/// [root@server4-master ~]$ kubectl g │ (bob) [root@server4-master ~]$ grep
/// et configmap shop                  │ a.yaml
///  space pause  enter next  b back   t take over  q quit
/// ```
/// Callers `write` text into the panes and read the whole screen from `rows`. Each row is exactly `width` columns wide.
package struct PaneGrid: Sendable {
    private struct Pane: Sendable {
        var title: String
        /// The lines without their line ends. The last line is still being written.
        var lines = [""]
    }

    private var panes: [Pane]
    private let names: [String]
    /// The number of columns of the screen.
    package var width: Int
    /// The number of rows of the screen.
    package var height: Int
    package var status = ""

    /// The smallest readable width of a pane, in columns.
    package static let leastPaneWidth = 48
    private static let leastHeight = 10
    private static let keptLines = 500

    /// - Parameter names: The names of the terminals.
    /// - Parameter firstTitle: The title of the first terminal, which has no name.
    package init(names: [String], firstTitle: String, width: Int, height: Int) {
        self.names = names
        self.width = width
        self.height = height
        panes = names.map { Pane(title: $0.isEmpty ? firstTitle : $0) }
    }

    /// Whether `count` panes fit on a screen of this size.
    package static func fits(_ count: Int, width: Int, height: Int) -> Bool {
        count > 1 && width >= count * (leastPaneWidth + 1) - 1 && height >= leastHeight
    }

    /// Writes text into a terminal's pane; line breaks in it start new lines.
    package mutating func write(_ text: String, to terminal: String) {
        guard let index = names.firstIndex(of: terminal) else { return }
        for character in text {
            if character.isNewline {
                panes[index].lines.append("")
            } else if character == "\t" {
                panes[index].lines[panes[index].lines.count - 1] += "        "
            } else if TextWidth.columns(character) > 0 {
                panes[index].lines[panes[index].lines.count - 1].append(character)
            }
        }
        let surplus = panes[index].lines.count - Self.keptLines
        if surplus > 0 { panes[index].lines.removeFirst(surplus) }
    }

    /// Whether the cursor of `terminal` is at the start of a line.
    package func isAtLineStart(_ terminal: String) -> Bool {
        names.firstIndex(of: terminal).map { panes[$0].lines.last?.isEmpty ?? true } ?? true
    }

    /// The width of the narrowest pane, in columns.
    package var paneWidth: Int { max(1, (width - (panes.count - 1)) / panes.count) }

    /// Empties all panes.
    package mutating func clear() {
        for index in panes.indices { panes[index].lines = [""] }
    }

    /// The rows of the whole screen, from top to bottom.
    package var rows: [String] {
        let count = panes.count
        let widths = (0..<count).map { index in
            let whole = max(count, width - (count - 1))
            return whole / count + (index < whole % count ? 1 : 0)
        }
        let bodyHeight = max(1, height - 2)
        let bodies = zip(panes, widths).map { pane, width in
            Self.tail(pane.lines, width: width, height: bodyHeight)
        }
        var rows = [
            zip(panes, widths).map { Self.cell(" " + $0.title, $1) }.joined(separator: "│")
        ]
        for row in 0..<bodyHeight {
            rows.append(
                zip(bodies, widths).map { Self.cell($0[row], $1) }.joined(separator: "│"))
        }
        return rows + [Self.cell(" " + status, width)]
    }

    /// Wraps `lines` to `width`, and returns the last `height` rows. A shorter result is padded
    /// with empty rows at the end.
    private static func tail(_ lines: [String], width: Int, height: Int) -> [String] {
        var rows: [String] = []
        for line in lines.reversed() {
            rows = TextWidth.wrap(line, to: width) + rows
            if rows.count >= height { break }
        }
        rows = Array(rows.suffix(height))
        return rows + Array(repeating: "", count: height - rows.count)
    }

    /// Returns `text` cut or padded to exactly `width` columns.
    private static func cell(_ text: String, _ width: Int) -> String {
        let line = TextWidth.wrap(text, to: width)[0]
        return line + String(repeating: " ", count: max(0, width - TextWidth.columns(line)))
    }
}
