/// The editor vi, modelled on Vim: it takes keys and produces the screen contents.
///
/// ```
///   insert ◀─ i a o c ─ normal ─ v V Ctrl-V ─▶ visual
///       └────── Esc ────▶ │ ▲
///                 : / ?   ▼ │ Enter
///                     command line
/// ```
/// In normal and visual mode keys are collected until they make a whole command. `.` and macros replay keys.
///
/// Differs: `vi` is Vim without plugins: no colours, no indentation by file type, one file and one window. What it
/// lacks is refused by name in its last line.
package final class Vi {
    /// File access for `:w`, `:r` and `:e!`. A failure is a message for the status line.
    package struct Files {
        let read: (_ name: String) -> [UInt8]?
        let write: (_ name: String, _ contents: [UInt8]) -> String?

        package init(
            read: @escaping (String) -> [UInt8]?, write: @escaping (String, [UInt8]) -> String?
        ) {
            self.read = read
            self.write = write
        }
    }

    enum Shape { case characters, lines, block }

    enum Mode {
        case normal
        case visual(Shape)
        case insert
        /// The typed line, with its `:`.
        case commandLine(String)
    }

    struct Register {
        var lines: [TextBuffer.Line]
        var shape: Shape
    }

    /// Why a command stops.
    enum Failure: Error {
        /// The command needs more keys.
        case incomplete
        /// The command is not possible at this position; Vim beeps.
        case impossible
        case error(String)

        static func unsupported(_ what: String) -> Failure {
            .error("\(what) is not supported by Kubarium")
        }
    }

    /// The change that `.` repeats.
    struct Change {
        var count: Int?
        var register: Character?
        var keys: [Key]
        /// The size of the selection: its additional rows, and its columns.
        var selection: (shape: Shape, rows: Int, columns: Int)?
    }

    /// The maximum number of keys that are processed. Vi needs limits because a macro can call itself.
    static let keysMax = 2_000_000
    /// The most lines that keys may create.
    static let linesMax = 200_000
    /// The greatest length to which keys may extend a line.
    static let lineLengthMax = 1 << 20

    var name: String
    let files: Files
    var buffer: TextBuffer
    var mode = Mode.normal
    var settings = ViSettings()
    var pending: [Key] = []
    /// The other end of the selection.
    var anchor = Position(0, 0)
    var lastSelection: (shape: Shape, anchor: Position, cursor: Position)?
    /// The screen column that `j` and `k` aim at; `Int.max` after `$`.
    var wantedColumn: Int?
    var registers: [Character: Register] = [:]
    var marks: [Character: Position] = [:]
    /// The rows that `:g` has not visited yet.
    var globalRows: [Int]?
    var lastChange: Change?
    var lastSearch: (pattern: String, isForward: Bool)?
    var lastSubstitution: (pattern: String, replacement: String)?
    var lastFind: (key: Character, target: Character)?
    var insertion = Insertion()
    var macros: [Character: [Key]] = [:]
    var recording: (name: Character, keys: [Key])?
    var history: [String] = []
    var showsMatches = true
    var isReadOnly: Bool
    var top = 0
    var size = ScreenSize()
    var replayDepth = 0
    var keysLeft = Vi.keysMax
    /// The message in the status line.
    package var message = ""
    /// Whether `message` is an error.
    package internal(set) var hasFailed = false
    /// Set once the editor has quit.
    package internal(set) var exitCode: Int32?

    /// `contents` is nil for a new file.
    package init(_ name: String, contents: [UInt8]?, files: Files) {
        self.name = name
        self.files = files
        buffer = TextBuffer(contents ?? [])
        isReadOnly = buffer.isLossy
        message = contents.map { summary(name, $0) } ?? "\"\(name)\" [New]"
        cursor = firstNonBlank(0)
    }

    func summary(_ name: String, _ contents: [UInt8]) -> String {
        "\"\(name)\" " + (buffer.isFromWindows ? "[dos] " : "")
            + (buffer.isLossy ? "[not UTF-8] [readonly] " : "")
            + "\(contents.count { $0 == 10 })L, \(contents.count)B"
    }

    var cursor: Position {
        get { buffer.cursor }
        set { buffer.cursor = newValue }
    }
    var lines: [TextBuffer.Line] { buffer.lines }
    var line: TextBuffer.Line { buffer.line }
    var lastRow: Int { lines.count - 1 }

    /// Handles a key. Returns false once the editor has quit.
    @discardableResult
    package func press(_ key: Key) -> Bool {
        recording?.keys.append(key)
        reporting { () throws(Failure) in try take(key) }
        return exitCode == nil
    }

    /// Runs a command from `~/.vimrc`, or from a `-c` or `+` argument.
    package func run(command: String) {
        let kept = message
        reporting { () throws(Failure) in try execute(command) }
        if message.isEmpty { message = kept }
    }

    private func reporting(_ body: () throws(Failure) -> Void) {
        hasFailed = false
        keysLeft = Self.keysMax
        if case .normal = mode, pending.isEmpty { message = "" }
        do { try body() } catch {
            if case .error(let text) = error {
                message = text
                hasFailed = true
            }
        }
        if case .insert = mode { return }
        buffer.endStep()
        settle()
    }

    func take(_ key: Key) throws(Failure) {
        keysLeft -= 1
        guard keysLeft > 0, replayDepth < 100 else { throw .error("E169: Command too recursive") }
        let isNormal = if case .normal = mode { true } else { false }
        switch (key, mode) {
        case (.paste(let lines), .commandLine): return try replay(lines[0].map(Key.character))
        case (.paste, .normal), (.paste, .visual):
            return try replay(
                pending.isEmpty ? [.character(isNormal ? "i" : "c"), key, .escape] : [])
        default: break
        }
        switch mode {
        case .insert: return try insert(key)
        case .commandLine(let typed): return try type(key, after: typed)
        case .normal, .visual: pending.append(key)
        }
        var keys = KeyQueue(exchange(&pending, with: []))
        do { try command(&keys) } catch .incomplete { return pending = keys.all }
        if case .insert = mode { return }
        settle()
    }

    /// Types `keys` as one undo step, and stops at the first key that fails.
    func replay(_ keys: [Key]) throws(Failure) {
        replayDepth += 1
        defer { replayDepth -= 1 }
        for key in keys where exitCode == nil { try take(key) }
    }

    /// Moves the cursor onto a character. Only a selection may include the end of the line.
    func settle() {
        cursor.row = max(0, min(cursor.row, lastRow))
        anchor.row = min(anchor.row, lastRow)
        let mayPass = if case .visual = mode { true } else { false }
        cursor.column = max(0, min(cursor.column, line.count - (mayPass ? 0 : 1)))
    }

    /// Replaces whole lines. Marks move with their lines.
    func replace(rows: Range<Int>, with new: [TextBuffer.Line]) throws(Failure) {
        guard lines.count + new.count - rows.count <= max(Self.linesMax, lines.count),
            new.allSatisfy({ $0.count <= Self.lineLengthMax })
        else { throw .unsupported("a text of this size") }
        keysLeft -= new.reduce(0) { $0 + $1.count } / 256
        buffer.replace(rows: rows, with: new)
        guard new.count != rows.count else { return }
        func moved(_ row: Int) -> Int? {
            row >= rows.upperBound
                ? row + new.count - rows.count : row < rows.lowerBound + new.count ? row : nil
        }
        marks = marks.compactMapValues { mark in moved(mark.row).map { Position($0, mark.column) } }
        globalRows = globalRows?.compactMap(moved)
    }

    /// Changes the text from `start` up to `end`; returns where the new text ends.
    @discardableResult
    func replace(from start: Position, to end: Position, with new: [TextBuffer.Line])
        throws(Failure) -> Position
    {
        let (joined, last) = buffer.splicing(from: start, to: end, with: new)
        try replace(rows: start.row..<end.row + 1, with: joined)
        return last
    }

    // MARK: - Columns

    func firstNonBlank(_ row: Int) -> Position {
        Position(row, min(lines[row].indent.count, max(0, lines[row].count - 1)))
    }

    func width(_ text: some Sequence<Character>) -> Int {
        text.shown(tabStop: settings.tabStop).width
    }

    /// The screen column in which the character at `position` begins.
    func screenColumn(_ position: Position) -> Int {
        width(lines[position.row].prefix(position.column))
    }

    /// The position of the character in `row` at a screen column, or the line's end if the line is too short.
    func position(_ row: Int, atScreenColumn wanted: Int) -> Position {
        var used = 0
        let index = lines[row].firstIndex {
            used += $0.shown(at: used, tabStop: settings.tabStop).width
            return used > wanted
        }
        return Position(row, index ?? lines[row].count)
    }

    /// Blanks from one screen column to another, with tabs unless `expandtab` is set.
    func blanks(from start: Int = 0, to end: Int) -> TextBuffer.Line {
        let end = max(start, min(end, Self.lineLengthMax))
        let tabs = settings.expandsTabs ? 0 : end / settings.tabStop - start / settings.tabStop
        return Array(repeating: "\t", count: tabs)
            + Array(repeating: " ", count: tabs == 0 ? end - start : end % settings.tabStop)
    }
}

/// The keys of one command, read from the front.
struct KeyQueue {
    let all: [Key]
    private(set) var position = 0

    init(_ keys: [Key]) { all = keys }

    var peek: Key? { position < all.count ? all[position] : nil }

    mutating func next() throws(Vi.Failure) -> Key {
        guard let key = peek else { throw .incomplete }
        position += 1
        return key
    }

    /// Reads the character argument of `f`, `r` or `m`. Esc cancels.
    mutating func character() throws(Vi.Failure) -> Character {
        let key = try next()
        guard let character = key == .tab ? "\t" : key == .enter ? "\n" : key.character else {
            throw .impossible
        }
        return character
    }

    mutating func count() -> Int? {
        var count: Int?
        while let digit = peek?.character, digit.isASCII, let value = digit.wholeNumberValue,
            value > 0 || count != nil
        {
            count = min((count ?? 0) * 10 + value, Vi.linesMax)
            position += 1
        }
        return count
    }

    /// Reads the next key and returns its name in Vim's manual. After `g`, `z` or `Z`, also reads the second key.
    mutating func name() throws(Vi.Failure) -> String {
        switch try next() {
        case .character(let key):
            return "gzZ".contains(key) ? "\(key)\(try character())" : String(key)
        case .control(let letter): return "Ctrl-\(letter.uppercased())"
        case .enter: return "+"
        case .tab: return "Ctrl-I"
        case .backspace: return "Backspace"
        case .delete: return "x"
        case .escape, .paste: return "Esc"
        case .up: return "k"
        case .down: return "j"
        case .left: return "h"
        case .right: return "l"
        case .home: return "0"
        case .end: return "$"
        case .pageUp: return "Ctrl-B"
        case .pageDown: return "Ctrl-F"
        }
    }
}

extension Character {
    var isBlank: Bool { self == " " || self == "\t" }
}

extension [Character] {
    var indent: ArraySlice<Character> { prefix(while: \.isBlank) }
}
