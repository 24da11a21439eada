import Phrases
import Editors
import Labs

/// Implements `less` at the prompt, which shows a text one screen at a time.
///
/// Inside the simulation, `less` prints the whole text at once, so that recordings and transcripts
/// do not depend on the window size. The prompt collects that output and passes it to this pager.
struct Pager {
    private let text: [Substring]
    private let texts: Texts
    /// The text, wrapped to the current width.
    private var rows: [String] = []
    private var columns = 0
    private var height = 1
    private var top = 0
    private var pattern = ""
    /// The search pattern that the learner is typing; nil if no pattern is being typed.
    private var typed: String?
    private var note: String?

    init(_ text: String, _ texts: Texts) {
        var lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        if lines.last?.isEmpty == true { lines.removeLast() }
        self.text = lines
        self.texts = texts
        note = texts.pagerKeys
    }

    /// Wraps the lines to fit `size`. The last row of the screen is reserved for the pager's status line.
    mutating func resize(_ size: ScreenSize) {
        height = max(1, size.rows - 1)
        guard size.columns != columns else { return }
        columns = size.columns
        rows = text.flatMap { TextWidth.wrap(Self.visible($0), to: columns) }
        move(to: top)
    }

    /// Whether the whole text fits on one screen.
    var fits: Bool { rows.count <= height }

    var picture: Picture {
        let shown = Array(rows[top..<min(rows.count, top + height)])
        let filled = shown + Array(repeating: "~", count: height - shown.count)
        let status = typed.map { "/" + $0 } ?? note ?? (isAtEnd ? "(END)" : ":")
        return Picture(
            rows: filled + [status.fitted(to: columns - 1)],
            marked: typed == nil && status != ":" ? [height] : [],
            cursor: (height, TextWidth.columns(status.fitted(to: columns - 1))))
    }

    /// Handles a key press. Returns false if the pager must close.
    mutating func press(_ key: Key) -> Bool {
        if typed != nil {
            type(key)
            return true
        }
        note = nil
        switch key {
        case .character("q"), .character("Q"), .control("c"): return false
        case .character(" "), .character("f"), .pageDown, .control("f"), .control("v"):
            move(to: top + height)
        case .character("b"), .pageUp, .control("b"): move(to: top - height)
        case .character("d"), .control("d"): move(to: top + height / 2)
        case .character("u"), .control("u"): move(to: top - height / 2)
        case .character("j"), .character("e"), .enter, .down: move(to: top + 1)
        case .character("k"), .character("y"), .up: move(to: top - 1)
        case .character("g"), .character("<"), .home: move(to: 0)
        case .character("G"), .character(">"), .end: move(to: rows.count)
        case .character("/"): typed = ""
        case .character("n"): find(isForward: true)
        case .character("N"): find(isForward: false)
        default: note = texts.pagerKeys
        }
        return true
    }

    private var isAtEnd: Bool { top + height >= rows.count }

    private mutating func move(to row: Int) { top = max(0, min(row, rows.count - height)) }

    private mutating func type(_ key: Key) {
        switch key {
        case .character(let character): typed?.append(character)
        case .backspace: if typed?.popLast() == nil { typed = nil }
        case .enter:
            if let typed, !typed.isEmpty { pattern = typed }
            typed = nil
            find(isForward: true)
        default: typed = nil
        }
    }

    /// Moves to the next row that contains the pattern. The search ignores case unless the pattern
    /// has a capital letter.
    private mutating func find(isForward: Bool) {
        guard !pattern.isEmpty else { return }
        let ignoresCase = pattern == pattern.lowercased()
        let candidates =
            isForward ? Array(rows.indices.dropFirst(top + 1)) : rows.indices.prefix(top).reversed()
        let found = candidates.first {
            (ignoresCase ? rows[$0].lowercased() : rows[$0]).contains(pattern)
        }
        guard let found else { return note = texts.notFound(pattern) }
        // The pager never scrolls past the end, so a match in the last rows appears below the top row.
        move(to: found)
    }

    /// Returns `line` with tabs expanded to spaces, and without control characters.
    private static func visible(_ line: Substring) -> String {
        var result = ""
        var column = 0
        for character in line {
            let shown = character == "\t" ? String(repeating: " ", count: 8 - column % 8) : nil
            let isControl = (character.unicodeScalars.first?.value ?? 0) < 32
            let text = shown ?? (isControl ? "" : String(character))
            result += text
            column += TextWidth.columns(text)
        }
        return result
    }
}
