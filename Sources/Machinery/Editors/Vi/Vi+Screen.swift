import Encoding

/// What the screen shows, and the keys that scroll it.
extension Vi {
    private var height: Int { max(1, size.rows - 1) }
    private var margin: Int { min(settings.scrollOffset, (height - 1) / 2) }

    /// Handles a scrolling key. Returns false for any other key.
    func scroll(_ key: String, _ count: Int?) -> Bool {
        let page = max(1, height - 2)
        let times = count ?? 1
        if let rows = [
            "Ctrl-F": page * times, "Ctrl-B": -page * times, "Ctrl-D": height / 2,
            "Ctrl-U": -height / 2, "Ctrl-E": times, "Ctrl-Y": -times,
        ][key] {
            top = max(0, min(top + rows, lastRow))
            let isHalf = key == "Ctrl-D" || key == "Ctrl-U"
            if isHalf { top = max(0, min(top, lines.count - height)) }
            let row =
                isHalf
                ? cursor.row + rows
                : min(max(cursor.row, top == 0 ? 0 : top + margin), top + height - 1 - margin)
            if row != cursor.row { cursor = firstNonBlank(max(0, min(row, lastRow))) }
        } else if let above = ["zt": 0, "zz": height / 2, "zb": height - 1][key] {
            top = max(0, cursor.row - above)
        } else {
            return false
        }
        return true
    }

    private var gutter: Int {
        settings.showsNumbers || settings.showsRelativeNumbers
            ? min(max(4, String(lines.count).count + 1), size.columns / 2) : 0
    }

    /// The screen rows of one line, and where the cursor is among them.
    private func layOut(_ row: Int, marked: [Range<Int>]) -> (
        rows: [String], cursor: (row: Int, column: Int)
    ) {
        let room = max(2, size.columns - gutter)
        let number =
            settings.showsRelativeNumbers && (row != cursor.row || !settings.showsNumbers)
            ? abs(row - cursor.row) : row + 1
        let markedColumn = settings.marksColumn && row != cursor.row ? screenColumn(cursor) : -1
        var rows = [
            gutter == 0
                ? ""
                : "\u{1b}[33m"
                    + String((String(repeating: " ", count: gutter) + "\(number) ").suffix(gutter))
                    + "\u{1b}[0m"
        ]
        var column = 0
        var used = 0
        var place = (row: 0, column: gutter)
        let isInserting = if case .insert = mode { true } else { false }
        for index in 0...lines[row].count {
            let character = index < lines[row].count ? lines[row][index] : nil
            let isMarked = marked.contains { $0.contains(index) }
            var text =
                character?.shown(at: column, tabStop: settings.tabStop)
                ?? (isMarked || row == cursor.row && index == cursor.column && used >= room
                    ? " " : "")
            if settings.showsInvisible {
                text = character == nil ? "$" : character == "\t" ? "^I" : text
            }
            for (offset, sign) in text.enumerated() {
                if used + sign.columns > room {
                    rows.append(String(repeating: " ", count: gutter))
                    used = 0
                }
                // Outside insert mode the cursor stands at the end of a tab.
                if index == cursor.column,
                    offset == 0 || character == "\t" && !isInserting && !settings.showsInvisible
                {
                    place = (rows.count - 1, gutter + used)
                }
                let style =
                    isMarked || column == markedColumn
                    ? "7" : settings.marksLine && row == cursor.row ? "4" : nil
                rows[rows.count - 1] +=
                    style.map { "\u{1b}[\($0)m\(sign)\u{1b}[0m" } ?? String(sign)
                used += sign.columns
                column += sign.columns
            }
            if text.isEmpty, index == cursor.column { place = (rows.count - 1, gutter + used) }
        }
        return (rows, place)
    }

    /// Scrolls until the cursor is visible, and returns the screen contents.
    package func picture(_ size: ScreenSize) -> Picture {
        self.size = size
        top = max(0, min(top, cursor.row - margin), cursor.row - height)
        var heights = (top...min(cursor.row + margin, lastRow)).map {
            layOut($0, marked: []).rows.count
        }[...]
        while top < cursor.row, heights.reduce(0, +) > height {
            top += 1
            heights = heights.dropFirst()
        }

        let region: Region? = if case .visual(let shape) = mode { selection(shape) } else { nil }
        let found =
            settings.marksMatches && showsMatches
            ? lastSearch.flatMap { try? expression($0.pattern) } : nil
        var rows = [String]()
        var place = (row: 0, column: 0)
        for row in top...lastRow where rows.count < height || row <= cursor.row {
            var marked =
                found.flatMap { try? matches($0, in: lines[row]) }?.compactMap { $0[0] } ?? []
            if let region, region.rows.contains(row) {
                let range = columns(of: region, in: row)
                marked.append(
                    range.lowerBound..<range.upperBound
                        + (region.shape == .lines
                            || region.shape == .characters && row < region.end.row ? 1 : 0))
            }
            let laidOut = layOut(row, marked: marked)
            if row == cursor.row {
                place = (rows.count + laidOut.cursor.row, laidOut.cursor.column)
            }
            rows += laidOut.rows
        }
        // A line may be taller than the screen.
        let skipped = max(0, place.row - height + 1)
        rows = Array(
            (rows.dropFirst(skipped) + repeatElement("\u{1b}[34m~\u{1b}[0m", count: height)).prefix(
                height))
        guard let typed = typedLine?.shown() else {
            return Picture(
                rows: rows + [status], marked: hasFailed ? [height] : [],
                cursor: (place.row - skipped, place.column))
        }
        let shown = String(String(typed.reversed()).fitted(to: size.columns - 1).reversed())
        return Picture(rows: rows + [shown], cursor: (height, shown.width))
    }

    /// The text being typed after `:`, `/` or `?`.
    private var typedLine: String? {
        if case .commandLine(let typed) = mode { return typed }
        guard
            let start = pending.firstIndex(where: { $0 == .character("/") || $0 == .character("?") }
            )
        else { return nil }
        var keys = KeyQueue(pending[start...] + [.enter])
        return try? Self.typedPattern(&keys)
    }

    private var status: String {
        let name: String? =
            switch mode {
            case .insert:
                (insertion.overwrites ? "REPLACE" : "INSERT")
                    + (settings.isPasting ? " (paste)" : "")
            case .visual(let shape):
                shape == .characters ? "VISUAL" : shape == .lines ? "VISUAL LINE" : "VISUAL BLOCK"
            default: nil
            }
        let left =
            !message.isEmpty
            ? message.shown()
            : (settings.showsMode ? name.map { "-- \($0) --" } ?? "" : "")
                + (recording.map { "recording @\($0.name)" } ?? "")
        let right =
            String(pending.compactMap(\.character).suffix(10)).fitted(to: 11, isFilled: true)
            + (settings.showsRuler ? "\(cursor.row + 1),\(cursor.column + 1)" : "")
        let room = size.columns - 29
        return left.width < room
            ? left.fitted(to: room, isFilled: true) + right : left.fitted(to: size.columns - 1)
    }
}
