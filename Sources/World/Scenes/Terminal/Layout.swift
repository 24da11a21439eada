import Phrases

/// Gives each part of a scene its place on a grid of character cells, 80 wide.
///
/// **Invariants**
/// 1. No two texts share a cell, and every mark lies inside the box that it belongs to.
/// 2. A text is wrapped, never cut; only the cells of a table are shortened.
struct Layout {
    /// A cell of the grid, counted from 0.
    struct Point {
        let x: Int
        let y: Int
    }

    /// One element for the terminal or for SVG. Later marks lie on top of earlier ones.
    enum Mark {
        case frame(Point, width: Int, height: Int, Tone)
        case text(Point, String, Tone, isTitle: Bool = false)
        /// A straight line. With a `head`, it is an arrow that points to `end`.
        case line(Point, end: Point, Tone, head: Bool)
        case bar(Point, width: Int, filled: Int)
    }

    static let width = 80
    /// The minimum width of a box, in columns. Boxes that would be narrower move to a new row.
    private static let narrowestBox = 25
    private static let barWidth = 10

    private(set) var marks: [Mark] = []
    /// The layout's height, in rows.
    private(set) var height = 0
    private let language: Language

    init(_ title: Phrase, _ shapes: [Shape], in language: Language) {
        self.language = language
        let top = write(title, .plain, at: Point(x: 0, y: 0), width: Self.width, isTitle: true)
        height = place(shapes, at: Point(x: 0, y: top), width: Self.width)
    }

    /// This method and the following ones each return the first row below the content that they have placed.
    private mutating func place(_ shapes: [Shape], at origin: Point, width: Int) -> Int {
        shapes.figures.reduce(origin.y) { y, figure in
            let point = Point(x: origin.x, y: y)
            let words = figure.words
            return switch words.style {
            case .line: write(words.text, words.tone, at: point, width: width)
            case .entry: entry(words.text, words.value, at: point, width: width)
            case .item: items(figure.items, words.tone, at: point, width: width)
            case .link: links(figure.shapes.map(\.words), at: point, width: width)
            case .gauge: gauges(figure.shapes.map(\.words), at: point, width: width)
            case .arrow: arrow(words.text, words.tone, at: point, width: width)
            case .box: boxes(figure.boxes, isCut: false, at: point, width: width)
            case .columns(let isCut): boxes(figure.boxes, isCut: isCut, at: point, width: width)
            case .indented: place(figure.parts, at: Point(x: origin.x + 2, y: y), width: width - 2)
            case .table(let rows): table(rows, at: point, width: width)
            case .lanes(let names, let messages): lanes(names, messages, at: point, width: width)
            case .watchers: watchers(figure.boxes, under: words.text, at: point, width: width)
            case .hidden, .group, .wire: y
            }
        }
    }

    /// An item that fits into one line is never split across two.
    private mutating func items(_ items: [Phrase], _ tone: Tone, at origin: Point, width: Int)
        -> Int
    {
        var lines: [Phrase] = []
        for item in items {
            if let last = lines.last,
                columns(last + " · " + item) <= width - (tone.sign == nil ? 0 : 2)
            {
                lines[lines.count - 1] = last + " · " + item
            } else {
                lines.append(item)
            }
        }
        return lines.reduce(origin.y) {
            write($1, tone, at: Point(x: origin.x, y: $0), width: width)
        }
    }

    private func columns(_ phrase: Phrase) -> Int { TextWidth.columns(phrase.text(in: language)) }

    private mutating func write(
        _ phrase: Phrase, _ tone: Tone, at point: Point, width: Int, isTitle: Bool = false
    ) -> Int {
        let indent = tone.sign == nil ? 0 : 2
        if let sign = tone.sign { marks.append(.text(point, sign, tone)) }
        let words = phrase.text(in: language).split(separator: " ").map {
            Self.broken($0, to: width - indent)
        }
        let lines = TextWidth.wrapWords(words.joined(separator: " "), to: width - indent)
        for (row, line) in lines.enumerated() {
            marks.append(
                .text(Point(x: point.x + indent, y: point.y + row), line, tone, isTitle: isTitle))
        }
        return point.y + lines.count
    }

    /// Splits a name that is too long for a line. Breaks come after punctuation or before a capital letter.
    private static func broken(_ word: Substring, to width: Int) -> String {
        guard word.count > width, word.allSatisfy(\.isASCII) else { return String(word) }
        let parts = word.matches(of: /[^\/.:=,-]*[\/.:=,-]*/).map(\.output).flatMap { part in
            part.count > width ? part.matches(of: /[A-Z]*[^A-Z]*/).map(\.output) : [part]
        }
        var pieces = [""]
        for part in parts {
            if pieces[pieces.count - 1].count + part.count > width { pieces.append("") }
            pieces[pieces.count - 1] += part
        }
        return pieces.filter { !$0.isEmpty }.joined(separator: " ")
    }

    private mutating func boxes(_ boxes: [Shape], isCut: Bool, at origin: Point, width: Int) -> Int
    {
        let gap = isCut ? 3 : 1
        let count = max(1, min(boxes.count, (width + gap) / (Self.narrowestBox + gap)))
        let each = (width - gap * (count - 1)) / count
        return stride(from: 0, to: boxes.count, by: count).reduce(origin.y) { top, start in
            let row = boxes[start...].prefix(count).enumerated().map {
                (x: origin.x + $0.offset * (each + gap), box: $0.element)
            }
            let first = marks.count
            let bottom =
                row.map { fill($0.box, at: Point(x: $0.x, y: top), width: each) }.max() ?? top
            marks.insert(
                contentsOf: row.map {
                    .frame(
                        Point(x: $0.x, y: top), width: each, height: bottom - top + 1,
                        $0.box.words.tone)
                }, at: first)
            for (x, _) in row.dropFirst() where isCut {
                marks += (top...bottom).map { .text(Point(x: x - 2, y: $0), "╳", .bad) }
            }
            return bottom + 1
        }
    }

    /// The title is placed in the top border if it fits there.
    private mutating func fill(_ shape: Shape, at origin: Point, width: Int) -> Int {
        let box = shape.words
        let title = (box.tone.sign.map { $0 + " " } ?? "") + box.text.text(in: language)
        var top = origin.y + 1
        if TextWidth.columns(title) <= width - 4 {
            marks.append(
                .text(Point(x: origin.x + 1, y: origin.y), " \(title) ", box.tone, isTitle: true))
        } else {
            top = write(
                box.text, box.tone, at: Point(x: origin.x + 2, y: top), width: width - 4,
                isTitle: true)
        }
        return place(shape.parts, at: Point(x: origin.x + 2, y: top), width: width - 4)
    }

    private mutating func watchers(
        _ boxes: [Shape], under heading: Phrase, at origin: Point, width: Int
    ) -> Int {
        let source = boxes[0]
        let sourceWidth = width * 13 / 40
        let wiresX = origin.x + sourceWidth
        let wiresWidth = width * 11 / 40
        let watcherX = wiresX + wiresWidth
        let watcherWidth = origin.x + width - watcherX
        var frames: [Mark] = []
        let first = marks.count
        var wireTop = write(
            heading, .faint, at: Point(x: wiresX + 2, y: origin.y), width: wiresWidth - 3)
        var top = origin.y
        for watcher in boxes.dropFirst() {
            let corner = Point(x: watcherX, y: top)
            let wiresEnd = watcher.wires.reduce(wireTop) { y, wire in
                place(wire, at: Point(x: wiresX, y: y), width: wiresWidth)
            }
            let bottom = max(fill(watcher, at: corner, width: watcherWidth), wiresEnd - 1)
            frames.append(
                .frame(corner, width: watcherWidth, height: bottom - top + 1, watcher.words.tone))
            top = bottom + 1
            wireTop = top + 1
        }
        let bottom = max(fill(source, at: origin, width: sourceWidth), top - 1)
        frames.append(
            .frame(origin, width: sourceWidth, height: bottom - origin.y + 1, source.words.tone))
        marks.insert(contentsOf: frames, at: first)
        return bottom + 1
    }

    private mutating func entry(_ name: Phrase, _ words: Phrase, at origin: Point, width: Int)
        -> Int
    {
        if words.isEmpty || columns(name) + 1 + columns(words) <= width {
            return write(name + " " + words, .plain, at: origin, width: width)
        }
        let y = write(name, .plain, at: origin, width: width)
        return write(words, .plain, at: Point(x: origin.x + 2, y: y), width: width - 2)
    }

    /// The label is placed on the wire, and the cargo below the wire.
    private mutating func place(_ wire: Shape.Wire, at origin: Point, width: Int) -> Int {
        let end = Point(x: origin.x + width - 1, y: origin.y)
        marks.append(
            .line(wire.isBack ? end : origin, end: wire.isBack ? origin : end, .plain, head: true))
        let label = wire.label.text(in: language)
        let fits = TextWidth.columns(label) <= width - 5
        if fits { marks.append(.text(Point(x: origin.x + 2, y: origin.y), " \(label) ", .plain)) }
        return ((fits ? [] : [wire.label]) + wire.cargo).reduce(origin.y + 1) { y, line in
            write(line, .plain, at: Point(x: origin.x + 3, y: y), width: width - 3)
        }
    }

    private mutating func arrow(_ label: Phrase, _ tone: Tone, at origin: Point, width: Int) -> Int
    {
        let end = max(
            origin.y + 2,
            write(label, .plain, at: Point(x: origin.x + 5, y: origin.y), width: width - 5))
        let top = Point(x: origin.x + 3, y: origin.y)
        let bottom = Point(x: origin.x + 3, y: end - 1)
        marks.append(.line(top, end: bottom, tone, head: true))
        return end
    }

    private mutating func links(_ links: [Words], at origin: Point, width: Int) -> Int {
        let spare = width - 5 - (links.map { columns($0.value) }.max() ?? 0)
        let left = max(
            1, min(links.map { columns($0.text) }.max() ?? 0, max(spare, (width - 5) * 2 / 5)))
        return links.reduce(origin.y) { y, link in
            let end = write(
                link.text, link.tone == .faint ? .faint : .plain, at: Point(x: origin.x, y: y),
                width: left)
            let start = origin.x + (end == y + 1 ? columns(link.text) : left) + 1
            marks.append(
                .line(
                    Point(x: start, y: y), end: Point(x: origin.x + left + 3, y: y),
                    link.tone == .faint ? .faint : .plain, head: true))
            return max(
                end,
                write(
                    link.value, link.tone, at: Point(x: origin.x + left + 5, y: y),
                    width: width - left - 5))
        }
    }

    private mutating func gauges(_ gauges: [Words], at origin: Point, width: Int) -> Int {
        let left = min(gauges.map { columns($0.text) }.max() ?? 0, width - Self.barWidth - 2)
        let room = width - left - Self.barWidth - 2
        return gauges.reduce(origin.y) { y, gauge in
            guard case .gauge(let part, let whole) = gauge.style else { return y }
            let end = write(gauge.text, .plain, at: Point(x: origin.x, y: y), width: left)
            let share = whole > 0 ? min(1, Double(part) / Double(whole)) : 0
            // A share above 0 fills at least one cell, and only 100% fills the whole bar.
            let filled =
                share == 1
                ? Self.barWidth
                : min(Self.barWidth - 1, Int((share * Double(Self.barWidth)).rounded(.up)))
            marks.append(
                .bar(Point(x: origin.x + left + 1, y: y), width: Self.barWidth, filled: filled))
            guard room >= min(columns(gauge.value), 20) else {
                return write(
                    gauge.value, .plain, at: Point(x: origin.x + 2, y: end), width: width - 2)
            }
            return max(
                end,
                write(gauge.value, .plain, at: Point(x: origin.x + width - room, y: y), width: room)
            )
        }
    }

    private mutating func table(_ rows: [[Phrase]], at origin: Point, width: Int) -> Int {
        var widths = rows[0].indices.map { column in rows.map { columns($0[column]) }.max() ?? 0 }
        if let widest = widths.indices.max(by: { widths[$0] < widths[$1] }) {
            widths[widest] -= max(0, widths.reduce(0, +) + 2 * (widths.count - 1) - width)
        }
        for (index, row) in rows.enumerated() {
            var x = origin.x
            for (cell, room) in zip(row, widths) {
                let text = TextWidth.shortened(cell.text(in: language), to: room)
                marks.append(
                    .text(Point(x: x, y: origin.y + index), text, .plain, isTitle: index == 0))
                x += room + 2
            }
        }
        return origin.y + rows.count
    }

    private mutating func lanes(
        _ names: [Phrase], _ messages: [Words.Message], at origin: Point, width: Int
    ) -> Int {
        let left = origin.x + 1
        let middle = origin.x + width / 2
        let right = origin.x + width - 2
        let heads = names.map { TextWidth.shortened($0.text(in: language), to: width / 3 - 1) }
        for (head, x) in zip(
            heads,
            [
                left, middle - TextWidth.columns(heads[1]) / 2,
                right + 1 - TextWidth.columns(heads[2]),
            ])
        {
            marks.append(.text(Point(x: x, y: origin.y), head, .plain, isTitle: true))
        }
        let bottom = messages.reduce(origin.y + 1) { y, message in
            let (party, store) = message.isLeft ? (left + 1, middle - 1) : (right - 1, middle + 1)
            let near = min(party, store) + 1
            let far = message.isLeft ? middle + 2 : left + 2
            let room = right - middle - 3
            let row = write(message.caption, .faint, at: Point(x: near, y: y), width: room)
            let (from, to) = message.course == .read ? (store, party) : (party, store)
            let tone: Tone = message.course == .bounce ? .bad : .plain
            marks.append(.line(Point(x: from, y: row), end: Point(x: to, y: row), tone, head: true))
            marks.append(
                .text(
                    Point(x: near + 2, y: row),
                    " \(TextWidth.shortened(message.label.text(in: language), to: room - 6)) ", tone
                ))
            guard message.course == .bounce else {
                let verdict: Tone = message.course == .loss ? .bad : .plain
                return max(
                    row + 1, write(message.result, verdict, at: Point(x: far, y: row), width: room))
            }
            marks.append(
                .line(
                    Point(x: store, y: row + 1), end: Point(x: party, y: row + 1), .plain,
                    head: true))
            marks.append(.text(Point(x: near + 2, y: row + 1), " 409 Conflict ", .bad))
            return max(row + 2, write(message.result, .bad, at: Point(x: far, y: row), width: room))
        }
        marks += [left, middle, right].map {
            .line(
                Point(x: $0, y: origin.y + 1), end: Point(x: $0, y: max(origin.y + 2, bottom - 1)),
                .faint, head: false)
        }
        return max(origin.y + 3, bottom)
    }
}

extension Tone {
    /// The sign before a text of this tone.
    fileprivate var sign: String? {
        switch self {
        case .good: "✓"
        case .bad: "✗"
        case .plain, .faint: nil
        }
    }
}
