import Encoding
package import Phrases

extension Scene {
    /// A whole SVG document with the terminal's layout. Its description has the scene's sentences.
    package func svg(in language: Language) -> String {
        let layout = Layout(title, fittedShapes, in: language)
        let width = SVG.x(Layout.width) + SVG.margin
        let height = SVG.y(layout.height) + SVG.margin
        return
            ([
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 \(width) \(height)\" width=\"\(width)\" height=\"\(height)\" "
                    + "role=\"img\" font-family=\"monospace\" font-size=\"15\">",
                "<title>\(title.text(in: language).xmlEscaped)</title>",
                "<desc>\(sentences(in: language).map(\.xmlEscaped).joined(separator: "\n"))</desc>",
                "<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>",
            ] + layout.marks.map(SVG.element) + ["</svg>", ""]).joined(separator: "\n")
    }
}

private enum SVG {
    /// The space around the picture, in pixels.
    static let margin = 12
    /// The width of one character cell, in pixels.
    static let cellWidth = 9
    /// The height of one character cell, in pixels.
    static let cellHeight = 22

    static func x(_ column: Int) -> Int { margin + column * cellWidth }
    static func y(_ row: Int) -> Int { margin + row * cellHeight }

    private static func centre(_ point: Layout.Point) -> (x: Int, y: Int) {
        (x(point.x) + cellWidth / 2, y(point.y) + cellHeight / 2)
    }

    static func element(_ mark: Layout.Mark) -> String {
        switch mark {
        case .frame(let point, let width, let height, let tone):
            let (x, y) = centre(point)
            return
                "<rect x=\"\(x)\" y=\"\(y)\" width=\"\((width - 1) * cellWidth)\" height=\"\((height - 1) * cellHeight)\" rx=\"6\" "
                + "fill=\"\(ink(tone, plain: "#3b6ea5"))\" fill-opacity=\"0.06\" stroke=\"\(ink(tone, plain: "#3b6ea5"))\" stroke-width=\"\(tone == .bad ? 2 : 1)\"/>"
        case .text(let point, let text, let tone, let isTitle):
            let words = text.trimmed
            if words.isEmpty { return "" }
            // A text padded with spaces is the label of a line, and gets a white background.
            let isLabel = text.hasPrefix(" ")
            let ground =
                "<rect x=\"\(x(point.x))\" y=\"\(y(point.y) + 2)\" width=\"\(TextWidth.columns(text) * cellWidth)\" height=\"\(cellHeight - 4)\" rx=\"4\" fill=\"#fff\"/>"
            return (isLabel ? ground : "")
                + "<text x=\"\(x(point.x + (isLabel ? 1 : 0)))\" y=\"\(y(point.y) + 16)\" textLength=\"\(TextWidth.columns(words) * cellWidth)\" fill=\"\(ink(tone))\"\(isTitle ? " font-weight=\"bold\"" : "")>"
                + "\(words.xmlEscaped)</text>"
        case .bar(let point, let width, let filled):
            return [(width, "#d9dee5"), (filled, "#3b6ea5")].map { cells, colour in
                "<rect x=\"\(x(point.x))\" y=\"\(y(point.y) + 5)\" width=\"\(cells * cellWidth)\" height=\"12\" fill=\"\(colour)\"/>"
            }.joined()
        case .line(let start, let end, let tone, let hasHead):
            let dx = (end.x - start.x).signum()
            let dy = (end.y - start.y).signum()
            // A vertical line covers the full height of its first and last rows.
            let x1 = centre(start).x
            let y1 = centre(start).y - dy * cellHeight / 2
            let x2 = centre(end).x + dx * 3
            let y2 = centre(end).y + dy * cellHeight / 2
            let cross = "M\(x2 - 5) \(y2 - 5)l10 10m0 -10l-10 10"
            let tip =
                "M\(x2 - dx * 7 - dy * 5) \(y2 - dy * 7 - dx * 5)L\(x2) \(y2)L\(x2 - dx * 7 + dy * 5) \(y2 - dy * 7 + dx * 5)"
            return
                "<path d=\"M\(x1) \(y1)L\(x2) \(y2)\(hasHead ? tone == .bad ? cross : tip : "")\" fill=\"none\" stroke=\"\(ink(tone))\" stroke-width=\"1.5\"/>"
        }
    }

    private static func ink(_ tone: Tone, plain: String = "#1c2430") -> String {
        switch tone {
        case .plain: plain
        case .good: "#1a7036"
        case .bad: "#b3261e"
        case .faint: "#626b77"
        }
    }
}
