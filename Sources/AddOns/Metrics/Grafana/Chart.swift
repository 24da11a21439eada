import Encoding
import API
import Simulation

/// One panel with its data. A chart can be drawn as text or as SVG.
struct Chart {
    static let columns = 61

    let title: String
    /// The time span of the chart. The last column is the current time.
    let length: Duration
    var queries: [String] = []
    /// The lines of the chart. Each has one value per column, or nil where data is missing.
    var lines: [(name: String, values: [Double?])] = []
    var failure: String?

    /// The range of the axis, which always includes zero.
    private var span: ClosedRange<Double> {
        let values = lines.flatMap(\.values).compactMap(\.self)
        let low = values.reduce(0, min)
        let high = values.reduce(0, max)
        return low...(high > low ? high : 1)
    }

    private var notice: String? {
        failure.map { "Error: " + $0 } ?? (lines.isEmpty ? "No data" : nil)
    }
    private var start: String { GoDuration.text(length) + " ago" }
    private var legend: [String] {
        lines.map { "\($0.name): \(($0.values.last ?? nil).map(Self.short) ?? "no value") now" }
    }

    /// The lines' values as fractions of the axis range.
    private var heights: [[Double?]] {
        let span = span
        return lines.map {
            $0.values.map {
                $0.map { ($0 - span.lowerBound) / (span.upperBound - span.lowerBound) }
            }
        }
    }

    private static func short(_ value: Double) -> String {
        let (size, unit) =
            [(1e9, "G"), (1e6, "M"), (1e3, "k")].first { abs(value) >= $0.0 } ?? (1, "")
        return GoNumber.fixed(value / size, digits: 2) + unit
    }

    /// The chart as text that fits a terminal of 80 columns.
    var text: String {
        if let notice { return "\(title)\n  \(notice)\n" }
        let marks = Array("*o+x#@")
        let top = 4
        var grid = Array(
            repeating: [Character](repeating: " ", count: Self.columns), count: top + 1)
        for (index, line) in heights.enumerated().reversed() {
            for case (let column, let height?) in line.enumerated() {
                grid[top - Int((height * Double(top)).rounded())][column] =
                    marks[index % marks.count]
            }
        }
        func aligned(_ text: String, _ width: Int) -> String {
            String(repeating: " ", count: max(0, width - text.count)) + text
        }
        let rows = grid.enumerated().map { row, cells in
            aligned([0: span.upperBound, top: span.lowerBound][row].map(Self.short) ?? "", 8) + " "
                + ("|" + String(cells)).trimmed
        }
        let axis = aligned("", 10) + start + aligned("now", Self.columns - start.count)
        return
            ([title] + rows + [axis]
            + legend.enumerated().map { "  \(marks[$0 % marks.count]) \($1)" }).joined(
                separator: "\n") + "\n"
    }

    // MARK: - For a browser

    /// Draws one line. Each line has its own dash pattern as well as its own colour.
    private static func path(_ steps: String, line index: Int) -> String {
        let colors = ["#2a7de1", "#d9730d", "#2f9e62", "#c2479b", "#888"]
        let dashes = ["none", "8 6", "1 6", "12 6 1 6"]
        return
            "<path d=\"\(steps)\" stroke=\"\(colors[index % colors.count])\" stroke-dasharray=\"\(dashes[index % dashes.count])\"/>"
    }

    private var html: String {
        let head =
            "<h2>\(title.xmlEscaped)</h2>"
            + queries.map { "<p><code>\($0.xmlEscaped)</code></p>" }.joined()
        if let notice { return "\(head)<p>\(notice.xmlEscaped)</p>" }
        let paths = heights.enumerated().map { index, line in
            let steps = line.enumerated().compactMap { column, height in
                height.map {
                    "\(column > 0 && line[column - 1] != nil ? "L" : "M")\(70 + 8 * column) \(170 - Int($0 * 160))h0"
                }
            }
            return Self.path(steps.joined(), line: index)
        }
        let entries = legend.enumerated().map {
            "<li><svg width=\"40\" height=\"10\">\(Self.path("M2 5H36", line: $0))</svg> \($1.xmlEscaped)</li>"
        }
        return """
            \(head)<svg viewBox="0 0 560 200" role="img" aria-label="\(title.xmlEscaped)">
            <path d="M70 10V170H550" stroke="#8886"/>\(paths.joined())
            <text x="62" y="16" text-anchor="end">\(Self.short(span.upperBound))</text>
            <text x="62" y="172" text-anchor="end">\(Self.short(span.lowerBound))</text>
            <text x="70" y="192">\(start)</text><text x="550" y="192" text-anchor="end">now</text>
            </svg><ul>\(entries.joined())</ul>
            """
    }

    /// Renders the charts as a page that reloads itself and uses no scripts.
    static func page(_ title: String, _ charts: [Chart]) -> String {
        """
        <!doctype html><html lang="en"><meta charset="utf-8"><meta http-equiv="refresh" content="15">
        <meta name="viewport" content="width=device-width"><title>\(title.xmlEscaped)</title>
        <style>
        :root { color-scheme: light dark; font-family: system-ui, sans-serif }
        main { display: grid; gap: 1em; grid-template-columns: repeat(auto-fit, minmax(22em, 1fr)) }
        section { border: 1px solid #8886; border-radius: 6px; padding: 0 1em; overflow-wrap: anywhere }
        path { fill: none; stroke-width: 3; stroke-linecap: round }
        text { fill: currentColor } ul { list-style: none; padding: 0 }
        </style>
        <h1>\(title.xmlEscaped)</h1>
        <main>\(charts.map { "<section>\($0.html)</section>" }.joined())</main></html>

        """
    }
}
