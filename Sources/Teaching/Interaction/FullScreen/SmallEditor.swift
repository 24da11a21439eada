import Phrases
import Editors
import Labs

/// A nano-like editor for computers without an editor. Its two bottom rows list the keys: Ctrl-O saves, Ctrl-X exits.
///
/// ```
///   nano             dow.yaml *
///   apiVersion: v1
///   ...
///                  [ Saved 12 lines ]
///   ^O Save     ^W Find      ^K Cut line   ^\ Replace
///   ^X Leave    ^C Position  ^U Paste      Alt-U Undo
/// ```
struct SmallEditor {
    private var name: String
    private let firstName: String
    /// Saves a file, and returns whether saving succeeded.
    var write: (_ name: String, [UInt8]) -> Bool = { _, _ in true }
    private let texts: Texts
    private var buffer: TextBuffer
    /// The content that was saved last; nil until the learner saves.
    private(set) var saved: [UInt8]?
    private var question: Question?
    private var answer = ""
    private var note: String?
    private var top = 0
    private var left = 0
    private var height = 20
    private var pattern = ""
    private var cutLines: [TextBuffer.Line] = []
    private var hasCutLastLine = false
    private var lastKey: Key?
    /// Whether the last character arrived immediately after the previous one, which indicates pasted text.
    var isPasting = false

    /// The question on the status line, above the list of keys.
    private enum Question: Equatable {
        case save, find, leave, findToReplace, replacement
        /// Whether to replace the text at the cursor.
        case replace(placesLeft: Int)
    }

    init(_ name: String, _ contents: [UInt8], _ texts: Texts, note: String? = nil) {
        self.name = name
        firstName = name
        self.texts = texts
        self.note = note
        buffer = TextBuffer(contents)
    }

    // MARK: - Keys

    /// Handles a key press. Returns false if the editor must close.
    mutating func press(_ key: Key) -> Bool {
        let before = exchange(&lastKey, with: key)
        // Undo treats consecutive typed characters as one step.
        if key.character == nil || before?.character == nil { buffer.endStep() }
        if let question { return reply(key, to: question) }
        note = nil
        switch key {
        // Terminals send Alt as Esc.
        case .character(let letter) where before == .escape:
            if !"uUeE".contains(letter) || !buffer.undo(isForward: "eE".contains(letter)) {
                note = texts.editorHelp
            }
        case .control("x"):
            guard buffer.isModified else { return false }
            question = .leave
        case .control("o"):
            question = .save
            answer = name
        case .control("s"): _ = save(as: name)
        case .control("w"), .control("f"):
            question = .find
            answer = ""
        case .control("\\"):
            question = .findToReplace
            answer = ""
        case .control("c"): note = texts.position(cursor.row + 1, of: buffer.lines.count)
        // After cutting the last line, the cursor moves up. Ignore repeats, so that a held key cuts no more lines.
        case .control("k") where before == key && hasCutLastLine: break
        case .control("k"):
            hasCutLastLine = cursor.row == buffer.lines.count - 1
            cutLines = (before == key ? cutLines : []) + [buffer.line]
            buffer.replace(rows: cursor.row..<cursor.row + 1, with: [])
            cursor.column = 0
        case .control("u"): put(cutLines + [[]])
        default: edit(key)
        }
        return true
    }

    private var cursor: Position {
        get { buffer.cursor }
        set { buffer.cursor = newValue }
    }

    private var previous: Position {
        cursor.column > 0 || cursor.row == 0
            ? Position(cursor.row, max(0, cursor.column - 1))
            : Position(cursor.row - 1, buffer.lines[cursor.row - 1].count)
    }

    private var next: Position {
        cursor.column < buffer.line.count
            ? Position(cursor.row, cursor.column + 1)
            : cursor.row + 1 < buffer.lines.count ? Position(cursor.row + 1, 0) : cursor
    }

    private mutating func put(
        _ lines: [TextBuffer.Line], from start: Position? = nil, to end: Position? = nil
    ) {
        guard lines != [[]] || start ?? cursor != end ?? cursor else { return }
        cursor = buffer.replace(from: start ?? cursor, to: end ?? cursor, with: lines)
    }

    private mutating func move(rows: Int) {
        cursor.row = max(0, min(cursor.row + rows, buffer.lines.count - 1))
        cursor.column = min(cursor.column, buffer.line.count)
    }

    private mutating func edit(_ key: Key) {
        switch key {
        case .character(let character): put([[character]])
        case .paste(let lines): put(lines)
        case .tab: put([isPasting ? ["\t"] : [" ", " "]])
        case .enter: put([[], []])
        case .backspace: put([[]], from: previous)
        case .delete, .control("d"): put([[]], to: next)
        case .up: move(rows: -1)
        case .down: move(rows: 1)
        case .pageUp, .control("y"): move(rows: -height)
        case .pageDown, .control("v"): move(rows: height)
        case .left: cursor = previous
        case .right: cursor = next
        case .home, .control("a"): cursor.column = 0
        case .end, .control("e"): cursor.column = buffer.line.count
        case .control, .escape: note = texts.editorHelp
        }
    }

    /// Handles `key` as input for `question`. Returns false if the editor must close.
    private mutating func reply(_ key: Key, to question: Question) -> Bool {
        switch (question, key) {
        case (_, .control("c")), (_, .escape): self.question = nil
        case (.save, .enter), (.save, .control("o")):
            self.question = nil
            _ = save(as: answer)
        case (.save, .control("x")): return !save(as: answer)
        case (.leave, .character("y")), (.leave, .character("Y")), (.leave, .enter):
            self.question = nil
            return !save(as: name)
        case (.leave, .character("n")), (.leave, .character("N")): return false
        case (.find, .enter), (.findToReplace, .enter):
            if !answer.isEmpty { pattern = answer }
            self.question = question == .find ? nil : .replacement
            answer = ""
            if question == .find { _ = find { $0 > $1 } }
        case (.replacement, .enter): askToReplace(places.count)
        case (.replace(let count), .character(let letter)): replace(count, letter.lowercased())
        case (.save, .character(let character)), (.find, .character(let character)),
            (.findToReplace, .character(let character)),
            (.replacement, .character(let character)):
            answer.append(character)
        case (_, .backspace): _ = answer.popLast()
        default: break
        }
        return true
    }

    /// The positions of all matches of the search pattern.
    private var places: [Position] {
        let wanted = Array(pattern)
        return wanted.isEmpty
            ? []
            : buffer.lines.enumerated().flatMap { row, line in
                line.ranges(of: wanted).map { Position(row, $0.lowerBound) }
            }
    }

    /// Moves to the first match after the cursor, or wraps around. Returns false if there is no match.
    private mutating func find(isAfter: (Position, _ cursor: Position) -> Bool) -> Bool {
        let places = places
        guard let place = places.first(where: { isAfter($0, cursor) }) ?? places.first else {
            note = texts.notFound(pattern)
            return false
        }
        cursor = place
        return true
    }

    private mutating func askToReplace(_ count: Int) {
        question = find { $0 >= $1 } && count > 0 ? .replace(placesLeft: count) : nil
    }

    /// Handles the answer `y` (replace), `n` (skip) or `a` (replace all remaining matches).
    private mutating func replace(_ count: Int, _ choice: String) {
        guard ["y", "n", "a"].contains(choice) else { return }
        let around = places.filter { $0 >= cursor } + places.filter { $0 < cursor }
        let chosen = around.prefix(choice == "a" ? count : choice == "y" ? 1 : 0)
        if choice == "n" { cursor.column += pattern.count }
        for place in chosen.sorted(by: >) {
            put([Array(answer)], from: place, to: Position(place.row, place.column + pattern.count))
        }
        guard choice != "a", count > 1 else { return question = nil }
        askToReplace(count - 1)
    }

    private mutating func save(as file: String) -> Bool {
        guard write(file, buffer.contents) else {
            note = texts.cannotWrite
            return false
        }
        if file == firstName { saved = buffer.contents }
        name = file
        buffer.saved()
        note = texts.savedLines(buffer.lines.count)
        return true
    }

    // MARK: - What is seen

    mutating func picture(_ size: ScreenSize) -> Picture {
        height = max(1, size.rows - 4)
        top = min(top, cursor.row)
        if cursor.row >= top + height { top = cursor.row - height + 1 }
        let before = buffer.line.prefix(cursor.column).shown()
        let column = TextWidth.columns(before)
        // Scroll sideways by half a screen if the cursor is outside the visible columns.
        let half = max(1, size.columns / 2)
        if column < left || column >= left + size.columns {
            left = max(0, column / half - 1) * half
        }
        let shown = buffer.lines.dropFirst(top).prefix(height).map { line in
            Self.cut(line.shown(), from: left, columns: size.columns)
        }
        let title = "  nano  \(name)" + (buffer.isModified ? " *" : "")
        let status = statusLine
        let keys = texts.editorKeys.map { $0.fitted(to: size.columns - 1) }
        let empty = Array(repeating: "", count: height - shown.count)
        let place =
            question == nil || isAskingToReplace
            ? (1 + cursor.row - top, column - left)
            : (height + 1, min(TextWidth.columns(status), size.columns - 1))
        return Picture(
            rows: [title.fitted(to: size.columns, isFilled: true)] + shown + empty
                + [status.fitted(to: size.columns - 1)] + keys,
            marked: status.isEmpty ? [0] : [0, height + 1], cursor: place)
    }

    private var statusLine: String {
        switch question {
        case .save: texts.askSave + answer
        case .leave: texts.askLeave
        case .find, .findToReplace: texts.askFind(last: pattern) + answer
        case .replacement: texts.askReplacement + answer
        case .replace: texts.askReplace
        case nil: note.map { "[ \($0) ]" } ?? ""
        }
    }

    private var isAskingToReplace: Bool { if case .replace = question { true } else { false } }

    private static func cut(_ text: String, from start: Int, columns: Int) -> String {
        var position = 0
        let rest = text.drop { character in
            defer { position += TextWidth.columns(character) }
            return position < start
        }
        return String(rest).fitted(to: columns)
    }
}
