import Encoding
package import Phrases

extension Scene {
    /// The picture for a terminal, in lines of at most 80 columns.
    package func lines(in language: Language) -> [String] {
        let layout = Layout(title, fittedShapes, in: language)
        var grid = Grid(height: layout.height)
        for mark in layout.marks { grid.paint(mark) }
        return grid.cells.map { row in String(row.joined().reversed().drop { $0 == " " }.reversed())
        }
    }
}

/// Character cells. The second cell of a wide character is empty.
private struct Grid {
    private(set) var cells: [[String]]

    init(height: Int) {
        cells = Array(repeating: Array(repeating: " ", count: Layout.width), count: height)
    }

    private mutating func put(_ text: String, _ x: Int, _ y: Int) {
        var x = x
        for character in text {
            let width = max(1, character.columns)
            guard cells.indices.contains(y), x >= 0, x + width <= Layout.width else { return }
            cells[y].replaceSubrange(
                x..<x + width, with: [String(character)] + Array(repeating: "", count: width - 1))
            x += width
        }
    }

    mutating func paint(_ mark: Layout.Mark) {
        switch mark {
        case .text(let point, let text, _, _): put(text, point.x, point.y)
        case .bar(let point, let width, let filled):
            put(
                String(repeating: "█", count: filled)
                    + String(repeating: "░", count: width - filled), point.x, point.y)
        case .frame(let point, let width, let height, let tone):
            let signs = (tone == .bad ? "╔╗╚╝═║" : "┌┐└┘─│").map(String.init)
            let edge = String(repeating: signs[4], count: width - 2)
            put(signs[0] + edge + signs[1], point.x, point.y)
            put(signs[2] + edge + signs[3], point.x, point.y + height - 1)
            for y in point.y + 1..<point.y + height - 1 {
                put(signs[5], point.x, y)
                put(signs[5], point.x + width - 1, y)
            }
        case .line(let start, let end, let tone, let hasHead):
            let isUpright = start.x == end.x
            for y in min(start.y, end.y)...max(start.y, end.y) {
                put(
                    String(repeating: isUpright ? "│" : "─", count: abs(end.x - start.x) + 1),
                    min(start.x, end.x), y)
            }
            let head = isUpright ? (end.y > start.y ? "▼" : "▲") : (end.x > start.x ? "▶" : "◀")
            if hasHead { put(tone == .bad ? "✗" : head, end.x, end.y) }
        }
    }
}
