/// Types a learner's keys into a terminal, which has room for only a few thousand at a time.
///
/// **Invariants**
/// 1. A paste is typed whole or refused whole. Only Ctrl-C discards keys.
/// 2. Ctrl-C does not wait behind keys that the session is not reading.
/// 3. While readline is reading, Ctrl-C waits until readline has read all pending input and the end
///    marker of an interrupted paste. Ctrl-C makes the terminal discard unread input, so readline
///    would otherwise wait forever for the marker, or for bytes that it has counted but not read.
///
/// The caller calls `pump()` every `Defaults.keyMillis` while `isBusy`.
struct Keyboard {
    private static let interrupt: [UInt8] = [3]
    private static let pasteEnd = Array("\u{1B}[201~".utf8)
    /// In line mode, the kernel truncates a line that has more bytes. Source: termios(3).
    private static let lineBytes = 4095
    private static let settledPumps = 3

    private let terminal: PseudoTerminal
    private var waiting: ArraySlice<UInt8> = []
    /// The number of `pump()` calls in a row without unread input. The terminal reports new input late.
    private var quietPumps = Keyboard.settledPumps
    /// A delayed Ctrl-C: the bytes to type first, and the most `pump()` calls that it still waits.
    private var due: (ending: ArraySlice<UInt8>, pumps: Int)?

    init(_ terminal: PseudoTerminal) { self.terminal = terminal }

    var isBusy: Bool { !waiting.isEmpty || due != nil || quietPumps < Self.settledPumps }

    /// Takes a key or a whole paste.
    ///
    /// - Throws: If the paste is too long, or if too much earlier input is still waiting.
    mutating func type(_ keys: [UInt8]) throws(Refusal) {
        if keys == Self.interrupt { return interrupt() }
        guard keys.count <= Defaults.pasteBytes else {
            throw Refusal(
                "Nothing was pasted: a paste may have \(Defaults.pasteBytes / 1000) kB. Paste smaller parts.",
                "没有粘贴任何内容：一次最多粘贴 \(Defaults.pasteBytes / 1000) kB。请分段粘贴。"
            )
        }
        guard waiting.count + keys.count <= 2 * Defaults.pasteBytes else {
            throw Refusal(
                "Nothing was typed: earlier input is still waiting. Wait, or press Ctrl-C to discard it.",
                "没有输入任何内容：之前的输入还在等待。请稍候，或按 Ctrl-C 丢弃它。"
            )
        }
        waiting += keys
        feed()
    }

    /// Types as many of the waiting keys as the terminal can accept now.
    mutating func pump() {
        let isReading = !terminal.collectsLines
        quietPumps = isReading && terminal.hasUnreadInput ? 0 : quietPumps + 1
        if let (ending, pumps) = due {
            due = (type(from: ending), pumps - 1)
            let isRead = ending.isEmpty && quietPumps >= Self.settledPumps
            if isRead || !isReading || pumps == 0 { interruptNow() }
        }
        feed()
    }

    private mutating func feed() {
        guard due == nil, waiting.count < Self.lineBytes || !terminal.collectsLines else { return }
        waiting = type(from: waiting)
    }

    /// Writes `keys` to the terminal, and returns the keys that did not fit.
    private mutating func type(from keys: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        guard !keys.isEmpty else { return [] }
        quietPumps = 0
        let count = terminal.type(keys)
        return count == keys.count ? [] : keys.dropFirst(count)
    }

    private mutating func interrupt() {
        // If the end marker was partly typed, its remaining bytes are at the start of `waiting`.
        let isCut =
            waiting.contains(Self.pasteEnd)
            || waiting.prefix(Self.pasteEnd.count).contains(UInt8(ascii: "~"))
        let mustWait = isBusy && !terminal.collectsLines
        waiting = []
        guard mustWait else { return interruptNow() }
        due = due ?? (isCut ? Self.pasteEnd[...] : [], Defaults.interruptPumps)
    }

    private mutating func interruptNow() {
        due = nil
        if terminal.hasUnreadInput { terminal.discardInput() }
        _ = terminal.type(Self.interrupt[...])
    }
}
